/** Node warns above ten listeners of a signal, but a worker may have eleven locks. */
import { setMaxListeners } from "node:events";

export function expectListeners(signal: EventTarget | undefined): void {
  try {
    if (signal !== undefined) setMaxListeners(0, signal);
  } catch {
    // Not Node's own signal.
  }
}
