/**
 * The hub's ops for locks and work queues. An older hub lacks them, and so does one that is being
 * upgraded. The recipes then use plain writes and watches on the same znodes.
 */
import { type Copse, isCopseError } from "@copse/client";

/** An upgrade may end without a new connection, so the client asks again. */
const askAgainMs = 60_000;

const lacksUntil: WeakMap<Copse, number> = new WeakMap();

export function lacksQueueOps(copse: Copse): boolean {
  return (lacksUntil.get(copse) ?? Number.NEGATIVE_INFINITY) > copse.clock.now();
}

/** Returns undefined if the hub lacks the op. */
export async function ifSupported<T>(copse: Copse, call: () => Promise<T>): Promise<T | undefined> {
  if (lacksQueueOps(copse)) return undefined;
  try {
    return await call();
  } catch (error) {
    if (!isCopseError(error, "UNIMPLEMENTED")) throw error;
    lacksUntil.set(copse, copse.clock.now() + askAgainMs);
    return undefined;
  }
}
