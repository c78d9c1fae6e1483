/**
 * Majorities, simple and joint. A joint decision needs both halves (dissertation, section 4.3).
 *
 * Invariant: an empty half agrees to everything, so a simple configuration is a joint one with an
 * empty half.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { MemberId } from "../entry.ts";

export type Voters = ReadonlySet<MemberId>;
/** Voters of the new and, while it is joint, of the old configuration. */
export type JointVoters = readonly [Voters, Voters];
export type AckedIndexOf = (member: MemberId) => number | undefined;
export type VoteResult = "pending" | "lost" | "won";

export function ascending(members: Iterable<MemberId>): MemberId[] {
  return [...members].sort((a, b) => a - b);
}

export function votersOf([incoming, outgoing]: JointVoters): MemberId[] {
  return ascending(new Set([...incoming, ...outgoing]));
}

export function committedBy(voters: Voters, acked: AckedIndexOf): number {
  if (voters.size === 0) return Number.POSITIVE_INFINITY;
  const indexes: number[] = [];
  // For so few, insertion is quicker than `sort`.
  for (const member of voters) {
    const index = acked(member) ?? 0;
    let at = indexes.length;
    for (; at > 0 && indexes[at - 1]! > index; at--) indexes[at] = indexes[at - 1]!;
    indexes[at] = index;
  }
  return indexes[voters.size - (Math.floor(voters.size / 2) + 1)]!;
}

export function jointCommitted([incoming, outgoing]: JointVoters, acked: AckedIndexOf): number {
  return Math.min(committedBy(incoming, acked), committedBy(outgoing, acked));
}

export function voteResult(voters: Voters, votes: ReadonlyMap<MemberId, boolean>): VoteResult {
  if (voters.size === 0) return "won";
  let yes = 0;
  let missing = 0;
  for (const member of voters) {
    const vote = votes.get(member);
    if (vote === undefined) missing++;
    else if (vote) yes++;
  }
  const quorum = Math.floor(voters.size / 2) + 1;
  if (yes >= quorum) return "won";
  return yes + missing >= quorum ? "pending" : "lost";
}

export function jointVoteResult(
  [incoming, outgoing]: JointVoters,
  votes: ReadonlyMap<MemberId, boolean>,
): VoteResult {
  const [first, second] = [voteResult(incoming, votes), voteResult(outgoing, votes)];
  if (first === second) return first;
  return first === "lost" || second === "lost" ? "lost" : "pending";
}
