/**
 * The members as a host sees them, and functions over that view. Consensus decides nothing from
 * this file: each function passes its question to `electorate`.
 */
import { ascending, type Electorate, majorityReach } from "./electorate.ts";
import type { MemberId } from "./entry.ts";

export type Voters = ReadonlySet<MemberId>;
/** Voters of the new and, while it is joint, of the old configuration. */
export type JointVoters = readonly [Voters, Voters];
export type AckedIndexOf = (member: MemberId) => number | undefined;

export type ProgressState = "probe" | "replicate" | "snapshot";

/** What is known about a member. A leader shows its cursors instead, which have these fields. */
export class Progress {
  readonly state: ProgressState = "probe";
  /** The member's durable log equals the leader's up to this index. */
  readonly match: number = 0;
  /** The first entry of the next append. */
  readonly next: number = 1;
  /** True if the member has answered since the leader last checked its contact (R6). */
  readonly isActive: boolean = false;
  readonly isLearner: boolean = false;
  /** True if the member has no credit for more entries. */
  readonly isPaused: boolean = false;

  constructor(known: Partial<Progress>) {
    Object.assign(this, known);
  }
}

export interface Members {
  readonly voters: JointVoters;
  readonly learners: ReadonlySet<MemberId>;
  readonly learnersNext: ReadonlySet<MemberId>;
  readonly autoLeave: boolean;
  /** Has every member, but only a leader keeps the figures up to date. */
  readonly progress: ReadonlyMap<MemberId, Progress>;
}

export function viewOf(
  { configuration, members }: Electorate,
  progressOf: (member: MemberId, isLearner: boolean) => Progress,
): Members {
  const learners = new Set(configuration.learners);
  return {
    voters: [new Set(configuration.voters), new Set(configuration.outgoing)],
    learners,
    learnersNext: new Set(configuration.learnersNext),
    autoLeave: configuration.autoLeave,
    progress: new Map(members.map((id) => [id, progressOf(id, learners.has(id))])),
  };
}

export function votersOf(voters: JointVoters): MemberId[] {
  return ascending(new Set([...voters[0], ...voters[1]]));
}

export function committedBy(voters: Voters, acked: AckedIndexOf): number {
  return majorityReach([...voters], (voter) => acked(voter) ?? 0);
}

export function jointCommitted(voters: JointVoters, acked: AckedIndexOf): number {
  return Math.min(committedBy(voters[0], acked), committedBy(voters[1], acked));
}
