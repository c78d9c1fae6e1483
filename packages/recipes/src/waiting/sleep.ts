/** A pause on the client's clock, which tests control. */
import type { Clock } from "@copse/client";
import { onAbort } from "./joined.ts";

/** Rejects with the signal's reason. */
export function sleep(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => {
      stop();
      resolve();
    });
    const stop = onAbort(signal, () => {
      cancel();
      reject(signal.reason);
    });
  });
}
