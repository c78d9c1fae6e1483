/**
 * Who decides. An electorate answers one question, what a majority has reached, and that settles
 * votes, commits, offers, reads and contact alike. It is immutable: a change returns another.
 *
 * Invariants:
 * - Every majority of an electorate shares a voter with every majority of the next (R7). That holds
 *   if one voter comes or goes. Any larger change passes through a joint electorate, which needs a
 *   majority of the former voters and a majority of the new voters (dissertation, 4.1 and 4.3).
 * - The result of a change depends on nothing else, so all members get the same, in every release.
 */
import {
  type Configuration,
  type MemberChange,
  type MemberId,
  type MembershipChange,
  nobody,
} from "./entry.ts";

/** The change is invalid, and has no effect on any member. */
export class MembershipError extends Error {
  override readonly name: string = "MembershipError";
}

export const endOfJoint: MembershipChange = { transition: "auto", changes: [] };

export function leavesJoint({ transition, changes }: MembershipChange): boolean {
  return transition === "auto" && changes.length === 0;
}

/** Returns null unless the change begins a joint configuration. */
export function jointWay(change: MembershipChange): { readonly autoLeave: boolean } | null {
  if (change.transition === "auto" && change.changes.length <= 1) return null;
  return { autoLeave: change.transition !== "explicit" };
}

export function ascending(members: Iterable<MemberId>): MemberId[] {
  return [...members].sort((a, b) => a - b);
}

/**
 * The highest value that more than half of the voters have reached. Without voters, nobody can
 * object. Voters are few, so counting is cheaper than sorting a copy.
 */
export function majorityReach(
  voters: readonly MemberId[],
  reachOf: (voter: MemberId) => number,
): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  let highest = 0;
  for (const voter of voters) {
    const value = reachOf(voter);
    if (value <= highest) continue;
    let count = 0;
    for (const other of voters) if (reachOf(other) >= value) count++;
    if (2 * count > voters.length) highest = value;
  }
  return highest;
}

export type VoteResult = "pending" | "lost" | "won";

export class Electorate {
  readonly configuration: Configuration;
  /** Voters and learners, ascending. */
  readonly members: readonly MemberId[];

  constructor({ voters, outgoing, learners, learnersNext, autoLeave }: Configuration) {
    this.configuration = {
      voters: ascending(voters),
      outgoing: ascending(outgoing),
      learners: ascending(learners),
      learnersNext: ascending(learnersNext),
      autoLeave: autoLeave && outgoing.length > 0,
    };
    this.members = ascending(new Set([...voters, ...outgoing, ...learners]));
  }

  get isJoint(): boolean {
    return this.configuration.outgoing.length > 0;
  }

  has(member: MemberId): boolean {
    return this.members.includes(member);
  }

  isVoter(member: MemberId): boolean {
    const { voters, outgoing } = this.configuration;
    return voters.includes(member) || outgoing.includes(member);
  }

  /** The highest value, such as an index or a round, that a majority has reached. */
  reached(reachOf: (voter: MemberId) => number): number {
    const { voters, outgoing } = this.configuration;
    return Math.min(majorityReach(voters, reachOf), majorityReach(outgoing, reachOf));
  }

  isMajority(counts: (voter: MemberId) => boolean): boolean {
    return this.reached((voter) => Number(counts(voter))) > 0;
  }

  /** An election is lost when even all missing answers could not win it. */
  resultOf(answers: ReadonlyMap<MemberId, boolean>): VoteResult {
    if (this.isMajority((voter) => answers.get(voter) === true)) return "won";
    return this.isMajority((voter) => answers.get(voter) !== false) ? "pending" : "lost";
  }

  /** @throws MembershipError */
  after(change: MembershipChange): Electorate {
    if (!leavesJoint(change)) return this.afterSteps(change.changes, jointWay(change));
    if (!this.isJoint) throw new MembershipError("there is no joint configuration to end");
    const { voters, learners, learnersNext } = this.configuration;
    return seated(voters, [], [...learners, ...learnersNext], false);
  }

  /** @param joint null if the steps take effect directly */
  afterSteps(steps: readonly MemberChange[], joint: ReturnType<typeof jointWay>): Electorate {
    if (this.isJoint) throw new MembershipError("the joint configuration must end first");
    const former = this.configuration.voters;
    const seats = new Map<MemberId, MemberChange["kind"]>(
      this.members.map((member) => [member, this.isVoter(member) ? "add-voter" : "add-learner"]),
    );
    for (const { kind, member } of steps)
      if (kind !== "update" && member !== nobody) seats.set(member, kind);
    const named = [...seats.keys()];
    const voters = named.filter((member) => seats.get(member) === "add-voter");
    const learners = named.filter((member) => seats.get(member) === "add-learner");
    if (voters.length === 0) throw new MembershipError("the change would leave no voter");
    if (joint !== null) {
      if (former.length === 0) throw new MembershipError("the first voter must be added alone");
      return seated(voters, former, learners, joint.autoLeave);
    }
    if (named.filter((member) => former.includes(member) !== voters.includes(member)).length > 1)
      throw new MembershipError("a change of more than one voter must be joint");
    return seated(voters, [], learners, false);
  }
}

/** An outgoing voter is still needed for its majority, so it becomes a learner only at the end. */
function seated(
  voters: readonly MemberId[],
  outgoing: readonly MemberId[],
  others: readonly MemberId[],
  autoLeave: boolean,
): Electorate {
  const learners = others.filter((member) => !outgoing.includes(member));
  const learnersNext = others.filter((member) => outgoing.includes(member));
  return new Electorate({ voters, outgoing, learners, learnersNext, autoLeave });
}
