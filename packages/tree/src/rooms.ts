/**
 * Rooms: folders of presence, which are deleted like containers unless something would be lost.
 *
 * Invariant: in all else a room is a persistent znode, also in its stat, so that a program that
 * knows no rooms copies and restores it whole.
 */
import { txnFormat } from "./formats.ts";
import type { Tree } from "./tree.ts";
import { pathOf, room, type Znode } from "./znode.ts";

/** A history records no reap, so it could not explain why the room is gone. */
export function isKeptRoom({ history }: Tree, znode: Znode, format: number): boolean {
  if (znode.kind !== room) return false;
  if (znode.dataLength > 0 || znode.aversion > 0) return true;
  const coverage = history.covering(pathOf(znode));
  return coverage !== null && (format < txnFormat.unrecordedRooms || coverage.policy.versions > 0);
}
