/**
 * The members as a host sees them, and functions over that view. Consensus decides nothing from
 * this file: each function passes its question to `electorate`.
 */
import { ascending, Electorate, endOfJoint, majorityReach, type VoteResult } from "./electorate.ts";
import {
  type Configuration,
  emptyConfiguration,
  type MemberChange,
  type MemberId,
  type MembershipChange,
} from "./entry.ts";
import type { Window } from "./options.ts";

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

function newProgress(lastIndex: number, isLearner: boolean): Progress {
  return new Progress({ next: Math.max(lastIndex, 1), isLearner });
}

export function restoreMembers(from: Configuration, lastIndex: number, _window?: Window): Members {
  return viewOf(new Electorate(from), (_, isLearner) => newProgress(lastIndex, isLearner));
}

export const noMembers: Members = restoreMembers(emptyConfiguration, 0);

export function configurationOf(members: Members): Configuration {
  return {
    voters: ascending(members.voters[0]),
    outgoing: ascending(members.voters[1]),
    learners: ascending(members.learners),
    learnersNext: ascending(members.learnersNext),
    autoLeave: members.autoLeave,
  };
}

export function isJoint({ voters }: Members): boolean {
  return voters[1].size > 0;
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

export function voteResult(voters: Voters, votes: ReadonlyMap<MemberId, boolean>): VoteResult {
  return jointVoteResult([voters, new Set()], votes);
}

export function jointVoteResult(
  voters: JointVoters,
  votes: ReadonlyMap<MemberId, boolean>,
): VoteResult {
  return new Electorate(configurationOf({ ...noMembers, voters })).resultOf(votes);
}

/** Shows what a change would do. Each method throws a MembershipError for an invalid change. */
export class Changer {
  readonly #electorate: Electorate;
  readonly #progressOf: (member: MemberId, isLearner: boolean) => Progress;

  constructor(members: Members, lastIndex: number, _window?: Window) {
    this.#electorate = new Electorate(configurationOf(members));
    this.#progressOf = (member, isLearner) => {
      const { state, match, next, isActive, isPaused } =
        members.progress.get(member) ?? newProgress(lastIndex, isLearner);
      return new Progress({ state, match, next, isActive, isPaused, isLearner });
    };
  }

  change(change: MembershipChange): Members {
    return viewOf(this.#electorate.after(change), this.#progressOf);
  }

  simple(changes: readonly MemberChange[]): Members {
    return viewOf(this.#electorate.afterSteps(changes, null), this.#progressOf);
  }

  enterJoint(autoLeave: boolean, changes: readonly MemberChange[]): Members {
    return viewOf(this.#electorate.afterSteps(changes, { autoLeave }), this.#progressOf);
  }

  leaveJoint(): Members {
    return this.change(endOfJoint);
  }
}
