/**
 * Rooms: folders that are deleted once they are empty, unless they were given data or an ACL. A
 * room is stored as a TTL znode, so every released build reads it.
 *
 * Invariant: only the coordinator's choice of what to propose depends on this file, and no txn.
 */
import type { Znode } from "./znode.ts";

/**
 * The TTL that marks a room. It is no round number, so that programs don't choose it by chance. It
 * also refuses a removal that was proposed just before the room got its data.
 */
export const roomTtlMs = 997;

/** Until its first child it is an ordinary TTL znode, such as a reservation. */
export function isRoom({ kind, creations }: Znode): boolean {
  return kind.ttl === roomTtlMs && creations > 0;
}

export function isKeptRoom(znode: Znode): boolean {
  return isRoom(znode) && (znode.dataLength > 0 || znode.aversion > 0);
}
