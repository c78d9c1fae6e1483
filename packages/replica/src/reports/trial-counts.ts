/**
 * Counts the participants of all members and edges in the two groups of a rollout.
 *
 * Invariants:
 * - A participant that is present anywhere is not lost, and its trouble on any member counts.
 * - A voter counts once in each group, with the trouble of all its participants.
 */
import type { GroupCounts, ShownCanary, ShownTrial } from "@copse/protocol";
import { buckets } from "@copse/protocol/internal";
import type { Steps } from "../steps.ts";
import { mark, type ParticipantLine } from "./participants.ts";
import { Reasons } from "./reasons.ts";

export interface TrialCounts {
  readonly shown: ShownCanary;
  readonly trial: Omit<ShownTrial, "answered" | "reasons">;
  /** The reasons of the canary group. */
  readonly reasons: Reasons;
}

/** About one ms. */
const linesPerStep = 1_024;
const troubles = mark.rejected | mark.failed | mark.failedBefore | mark.lost;

export function* countTrial(
  lists: Iterable<readonly ParticipantLine[]>,
  share: number,
  lowestWanted: number,
): Steps<TrialCounts> {
  /** The marks of each voter. */
  const canary = new Map<string, number>();
  const control = new Map<string, number>();
  /** The lowest bucket of each voter that is present. */
  const lowest = new Map<string, number>();
  const reasons = new Reasons();
  const hasReason = new Set<string>();
  let highest: number | null = null;
  let lines = 0;
  for (const [id, bucket, marks, address, reason, client] of yield* merged(lists)) {
    if (++lines % linesPerStep === 0) yield;
    const voter = address === "" ? id : address;
    const group = bucket < share ? canary : control;
    group.set(voter, (group.get(voter) ?? 0) | marks);
    if (group === canary && reason !== undefined && !hasReason.has(voter)) {
      hasReason.add(voter);
      reasons.add({ reason, count: 1, clients: [client ?? ""] });
    }
    if ((marks & mark.present) === 0) continue;
    lowest.set(voter, Math.min(bucket, lowest.get(voter) ?? bucket));
    highest = Math.max(highest ?? bucket, bucket);
  }
  yield;
  const { total, ...trouble } = countsOf(canary);
  return {
    shown: {
      share: Math.round((share / buckets) * 10_000) / 100,
      showing: count(canary, mark.showing),
      ...trouble,
      control: countsOf(control),
    },
    trial: {
      canary: { total, ...trouble },
      present: lowest.size,
      content: count(canary, mark.patient, troubles),
      lowest: [...Uint32Array.from(lowest.values()).sort().subarray(0, lowestWanted)],
      highest,
    },
    reasons,
  };
}

function* merged(lists: Iterable<readonly ParticipantLine[]>): Steps<Iterable<ParticipantLine>> {
  const byId = new Map<string, ParticipantLine>();
  for (const list of lists)
    for (const [at, line] of list.entries()) {
      if (at % linesPerStep === linesPerStep - 1) yield;
      const other = byId.get(line[0]);
      byId.set(line[0], other === undefined ? line : bothOf(line, other));
    }
  return byId.values();
}

function bothOf(one: ParticipantLine, other: ParticipantLine): ParticipantLine {
  const [id, bucket, , voter, ...reason] = one[4] === undefined ? other : one;
  // It is lost only if the member that saw it last reports that.
  const lost = one[2] & other[2] & mark.lost;
  return [id, bucket, ((one[2] | other[2]) & ~mark.lost) | lost, voter, ...reason];
}

function countsOf(group: ReadonlyMap<string, number>): GroupCounts {
  return {
    total: group.size,
    rejected: count(group, mark.rejected),
    failed: count(group, mark.failed),
    lost: count(group, mark.lost),
  };
}

function count(group: ReadonlyMap<string, number>, wanted: number, unwanted = 0): number {
  let found = 0;
  for (const marks of group.values())
    if ((marks & wanted) !== 0 && (marks & unwanted) === 0) found++;
  return found;
}
