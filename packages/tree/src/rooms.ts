/**
 * Rooms: folders of presence, which are deleted like containers unless something would be lost.
 *
 * Invariant: in all else a room is a persistent znode, also in its stat, so that a program that
 * knows no rooms copies and restores it whole.
 */
import type { Tree } from "./tree.ts";
import { pathOf, room, type Znode } from "./znode.ts";

/** A history records no reap, so it could not explain why the room is gone. */
export function isKeptRoom({ history }: Tree, znode: Znode): boolean {
  if (znode.kind !== room) return false;
  return znode.dataLength > 0 || znode.aversion > 0 || history.covering(pathOf(znode)) !== null;
}
