/**
 * Rooms: folders that are deleted once they are empty, unless they were given data or an ACL. A
 * room is stored as a TTL znode, so every released build reads it.
 *
 * Invariant: no txn of a format before `txnFormat.rooms` depends on this file.
 */
import { roomTtlMs } from "@copse/protocol/layouts";
import type { Znode } from "./znode.ts";

/** Until its first child it is an ordinary TTL znode, such as a reservation. */
export function isRoom({ kind, creations }: Znode): boolean {
  return kind.ttl === roomTtlMs && creations > 0;
}

export function isKeptRoom(znode: Znode): boolean {
  return isRoom(znode) && (znode.dataLength > 0 || znode.aversion > 0);
}
