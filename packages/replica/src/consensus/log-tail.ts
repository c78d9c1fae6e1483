/**
 * Decides how much of the applied log stays in memory, so that followers that are a little behind
 * need no snapshot.
 */
import type { MemberId, Raft } from "@copse/raft";
import { entryBytes } from "../heap-room.ts";

/** A leader keeps this many tails for a follower that is away. */
const awayTails = 4;

/** Returns the index before the entries up to `end` that fill `units`. */
function beforeTail({ log }: Raft, end: number, units: number, unitsEach: number): number {
  let index = end;
  for (let sum = 0; index >= log.firstIndex && sum < units; index--)
    sum += log.slice(index, index + 1)[0]!.payload.length + unitsEach;
  return index;
}

/** The last entry of each follower. Only a leader knows them. */
function followerEnds(raft: Raft, counts: (member: MemberId) => boolean = () => true): number[] {
  if (raft.role !== "leader") return [];
  return [...raft.members.progress]
    .filter(([id]) => id !== raft.id && counts(id))
    .map(([, { match }]) => match);
}

/** Returns the last entry to drop, after a snapshot that has the entries up to `end`. */
export function droppedAfterSnapshot(raft: Raft, end: number, tailUnits: number): number {
  if (raft.members.progress.size <= 1) return end;
  const usual = beforeTail(raft, end, tailUnits, 0);
  const behind = followerEnds(raft).filter((match) => match < usual);
  if (behind.length === 0) return usual;
  const oldest = beforeTail(raft, end, awayTails * tailUnits, 0);
  return Math.min(usual, ...behind.filter((match) => match >= oldest));
}

/**
 * Returns the last entry to drop without a snapshot, to keep about `bytes`. A linked follower keeps
 * its entries: if it waits for a snapshot, it needs all those after it, or it would never catch up.
 */
export function droppedForRoom(
  raft: Raft,
  bytes: number,
  isLinked: (member: MemberId) => boolean,
): number {
  const usual = beforeTail(raft, raft.log.applied, bytes, entryBytes);
  return Math.min(usual, ...followerEnds(raft, isLinked));
}
