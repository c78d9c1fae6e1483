/** Asks an `Electorate` in the terms of etcd's test data and of the model of quorums. */
import { ascending, Electorate, endOfJoint, type VoteResult } from "../src/electorate.ts";
import {
  type Configuration,
  emptyConfiguration,
  type MemberChange,
  type MemberId,
  type MembershipChange,
} from "../src/entry.ts";
import { type JointVoters, type Members, Progress, type Voters, viewOf } from "../src/members.ts";

function newProgress(lastIndex: number, isLearner: boolean): Progress {
  return new Progress({ next: Math.max(lastIndex, 1), isLearner });
}

export function restoreMembers(from: Configuration, lastIndex: number): Members {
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

  constructor(members: Members, lastIndex: number) {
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
