/** Solid: `from` accepts a store directly. */
import type { Store } from "copse/client";
import { createComputed, from } from "solid-js";
import type { WebConfig } from "./web-config.ts";

export function Theme({ config }: { config: Store<WebConfig> }): HTMLElement {
  const web = from(config);
  const line = document.createElement("p");
  createComputed(() => {
    line.textContent = web()?.theme ?? "";
  });
  return line;
}
