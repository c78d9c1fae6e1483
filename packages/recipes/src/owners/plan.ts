/**
 * Decides which worker should own which key. Every worker computes the same plan from the same
 * lists, so none of them leads.
 *
 * Each key prefers the worker with which it has the highest hash (rendezvous hashing). So a worker
 * that comes or goes moves only its own share. A worker that is full passes a key to its next
 * choice.
 *
 * A key that a worker holds or waits for stays there, unless that worker has too many.
 *
 * Invariant: the plan only spreads the keys. If two workers disagree, the key's lock decides.
 */
import { hashOf, mixedHash } from "../layouts.ts";

/** No worker gets more than this times the average. */
const loadMax = 1.25;

/** @param claims the worker of each key that should stay where it is */
export function keysFor(
  worker: string,
  workers: readonly string[],
  keys: readonly string[],
  claims: ReadonlyMap<string, string> = new Map(),
): Set<string> {
  const average = keys.length / workers.length;
  const most = Math.max(Math.ceil(average), Math.floor(average * loadMax));
  const shares = [...workers].sort().map((id) => ({ id, hash: hashOf(id), count: 0 }));
  const byId = new Map<string | undefined, (typeof shares)[number]>(
    shares.map((one) => [one.id, one]),
  );
  const own = new Set<string>();
  const free: string[] = [];
  for (const key of [...keys].sort()) {
    const share = byId.get(claims.get(key));
    if (share === undefined || share.count >= Math.ceil(average * loadMax)) free.push(key);
    else {
      share.count++;
      if (share.id === worker) own.add(key);
    }
  }
  for (const key of free) {
    const hash = hashOf(key);
    let best: (typeof shares)[number] | undefined;
    let highest = -1;
    for (const share of shares) {
      const score = share.count < most ? mixedHash(hash ^ share.hash) : -1;
      if (score > highest) [best, highest] = [share, score];
    }
    best!.count++;
    if (best!.id === worker) own.add(key);
  }
  return own;
}
