/**
 * The hub's ops for locks and work queues. An older hub lacks them, and so does one that is being
 * upgraded. The recipes then use plain writes and watches on the same znodes.
 */
import { type Copse, isCopseError } from "@copse/client";

/** An upgrade may end without a new connection, so the client asks again. */
const askAgainMs = 60_000;

/** The groups of ops, in the order in which hubs got them. */
export type OpGroup = "queues" | "delays" | "notes";

const lacksUntil: Readonly<Record<OpGroup, WeakMap<Copse, number>>> = {
  queues: new WeakMap(),
  delays: new WeakMap(),
  notes: new WeakMap(),
};

export function lacksQueueOps(copse: Copse, group: OpGroup = "queues"): boolean {
  return (lacksUntil[group].get(copse) ?? Number.NEGATIVE_INFINITY) > copse.clock.now();
}

/** Returns undefined if the hub lacks the op. */
export async function ifSupported<T>(
  copse: Copse,
  call: () => Promise<T>,
  group: OpGroup = "queues",
): Promise<T | undefined> {
  if (lacksQueueOps(copse, group)) return undefined;
  try {
    return await call();
  } catch (error) {
    if (!isCopseError(error, "UNIMPLEMENTED")) throw error;
    lacksUntil[group].set(copse, copse.clock.now() + askAgainMs);
    return undefined;
  }
}
