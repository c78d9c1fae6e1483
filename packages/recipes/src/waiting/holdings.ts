/**
 * The queues in which each client holds a place. Locks are not reentrant, so a timeout says when a
 * call has waited for its own client.
 */
import type { Copse } from "@copse/client";

const counts: WeakMap<Copse, Map<string, number>> = new WeakMap();

/** Returns a function that ends the holding. */
export function addHolding(copse: Copse, queue: string): () => void {
  const held = counts.get(copse) ?? new Map<string, number>();
  counts.set(copse, held.set(queue, (held.get(queue) ?? 0) + 1));
  return () => {
    const left = held.get(queue)! - 1;
    if (left > 0) held.set(queue, left);
    else held.delete(queue);
  };
}

/** The end of a timeout's message, or "" if the client holds nothing at `path`. */
export function holdingNote(copse: Copse, path: string): string {
  const held = counts.get(copse);
  if (held?.has(path)) return `: this client itself holds ${path}, and locks are not reentrant`;
  const permits = held?.get(`${path}/leases`);
  return permits === undefined ? "" : `: this client itself holds ${permits} of its permits`;
}
