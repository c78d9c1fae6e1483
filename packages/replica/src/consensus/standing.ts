/** The members' progress, as the leader knows it. */
import type { MemberId, Raft } from "@copse/raft";

/** Entries that a learner may lack to vote. */
const caughtUpEntries = 1_000;

export function isOnlyVoter({ id, members: { voters } }: Raft): boolean {
  return voters[0].size === 1 && voters[1].size === 0 && voters[0].has(id);
}

export function isCaughtUp({ members, log }: Raft, member: MemberId): boolean {
  const progress = members.progress.get(member);
  return (
    progress?.state === "replicate" &&
    progress.isActive &&
    log.lastIndex - progress.match <= caughtUpEntries
  );
}

/** The newest committed entry that the member stored; 0 if this one does not lead. */
export function acknowledgedBy(raft: Raft, member: MemberId, own: MemberId): number {
  const { role, log, term, members } = raft;
  if (role !== "leader") return 0;
  const { match } = members.progress.get(member) ?? { match: 0 };
  // A new leader counts its whole log, but its own entries only once they are on disk.
  if (member === own && log.term(match) !== term) return 0;
  return Math.min(match, log.committed);
}

/** The active voter with the lowest cost, of those that have caught up if there are any. */
export function nextLeader(
  raft: Raft,
  costOf: (voter: MemberId) => number,
  among: readonly MemberId[] = [...raft.members.voters[0]],
): MemberId | undefined {
  const { progress } = raft.members;
  const active = among
    .filter((id) => id !== raft.id && progress.get(id)?.isActive === true)
    .sort((a, b) => progress.get(b)!.match - progress.get(a)!.match);
  const caughtUp = active.filter((id) => isCaughtUp(raft, id));
  return caughtUp.sort((a, b) => costOf(a) - costOf(b))[0] ?? active[0];
}
