/** Under `copse dev`, a watcher kills the worker at each save. That is no crash loop. */
import type { Copse } from "@copse/client";

export function isDevelopmentHub(copse: Copse, signal: AbortSignal): Promise<boolean> {
  return copse.calls.read({ op: "whoami" }, { signal }).then(
    ({ development }) => development === true,
    () => false,
  );
}
