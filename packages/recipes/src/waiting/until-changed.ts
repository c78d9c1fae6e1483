/** Waits for a change through a subscription. Unlike a watch, it also hears of lost rights. */
import { type Copse, CopseError, type LiveZnode, type Scope } from "@copse/client";
import { onAbort } from "./joined.ts";
import { withRetries } from "./retries.ts";

/**
 * @param hasChanged true if the first state differs from what the caller has read
 * @throws the signal's reason; CopseError NO_AUTH, CLOSED
 */
export function untilChanged(
  copse: Copse,
  path: string,
  scope: Scope,
  signal: AbortSignal,
  hasChanged: (znodes: readonly LiveZnode[]) => boolean,
): Promise<void> {
  return withRetries(copse, signal, async () => {
    signal.throwIfAborted();
    const stops: (() => void)[] = [];
    await new Promise<void>((resolve, failed) => {
      let states = 0;
      const state = (
        znodes: ReadonlyMap<string, LiveZnode>,
        _: number,
        isHidden: boolean,
      ): void => {
        if (isHidden || znodes.get(path)?.isDenied)
          failed(new CopseError("NO_AUTH", "needs the permission to read", { path }));
        else if (states++ > 0 || hasChanged([...znodes.values()])) resolve();
      };
      // With `brief` given, it shares no follower's mirror, which may be old.
      stops.push(
        copse.observe(path, { scope, brief: false }, { state, changes: () => resolve(), failed }),
        onAbort(signal, () => failed(signal.reason)),
      );
    }).finally(() => {
      for (const stop of stops) stop();
    });
  });
}
