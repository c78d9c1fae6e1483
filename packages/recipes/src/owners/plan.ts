/**
 * Decides which worker should own which key. Every worker computes the same plan from the same
 * lists, so none of them leads.
 *
 * Each key prefers the worker with which it has the highest hash (rendezvous hashing). So a worker
 * that comes or goes moves only its own share. A worker that is full passes a key to its next
 * choice.
 *
 * Invariant: the plan only spreads the keys. If two workers disagree, the key's lock decides.
 */

/** No worker gets more than this times the average. */
const loadMax = 1.25;

export function keysFor(
  worker: string,
  workers: readonly string[],
  keys: readonly string[],
): Set<string> {
  const average = keys.length / workers.length;
  const most = Math.max(Math.ceil(average), Math.floor(average * loadMax));
  const shares = [...workers].sort().map((id) => ({ id, hash: hashOf(id), count: 0 }));
  const own = new Set<string>();
  for (const key of [...keys].sort()) {
    const hash = hashOf(key);
    let best: (typeof shares)[number] | undefined;
    let highest = -1;
    for (const share of shares) {
      const score = share.count < most ? mixed(hash ^ share.hash) : -1;
      if (score > highest) [best, highest] = [share, score];
    }
    best!.count++;
    if (best!.id === worker) own.add(key);
  }
  return own;
}

/** FNV-1a over the UTF-16 units, then mixed. Stored partitions depend on it: never change it. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return mixed(hash);
}

/** The finalizer of MurmurHash3. */
function mixed(given: number): number {
  let hash = Math.imul(given ^ (given >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
