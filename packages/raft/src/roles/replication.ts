/**
 * A leader's appends, snapshots and heartbeats, and the effect of a new configuration on them
 * (paper, sections 5.3 and 7).
 *
 * Invariant: only a follower's progress decides what it gets next. A heartbeat commits no further
 * than the follower's `match`, because the follower's later entries may differ.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Core } from "../core.ts";
import { type Configuration, type MemberId, nobody, type SnapshotHead } from "../entry.ts";
import type { Members } from "../quorum/membership.ts";
import type { Progress } from "../quorum/progress.ts";

/** May send an append without entries. */
export function sendAppend(core: Core, to: MemberId): void {
  maybeSendAppend(core, to, true);
}

export function maybeSendAppend(core: Core, to: MemberId, evenEmpty: boolean): boolean {
  const progress = core.progress(to)!;
  if (progress.isPaused) return false;
  const { log, options } = core;
  const index = progress.next - 1;
  const logTerm = log.term(index);
  if (logTerm === null) return maybeSendSnapshot(core, to, progress);
  const mayCarry = !progress.inflights.isFull;
  const entries = mayCarry ? log.slice(progress.next, undefined, options.appendBytesMax) : [];
  if (entries.length === 0 && !evenEmpty) return false;
  core.send("append", to, { index, logTerm, entries, commit: log.committed });
  progress.sent(
    entries.length,
    entries.reduce((sum, { payload }) => sum + payload.length, 0),
  );
  progress.sentCommit = log.committed;
  return true;
}

function maybeSendSnapshot(core: Core, to: MemberId, progress: Progress): boolean {
  // A silent member would not accept a snapshot.
  if (!progress.isActive) return false;
  const snapshot: SnapshotHead = core.options.snapshot();
  progress.becomeSnapshot(snapshot.index);
  core.send("snapshot", to, { snapshot });
  return true;
}

export function broadcastAppend(core: Core): void {
  for (const member of core.members.progress.keys())
    if (member !== core.id) sendAppend(core, member);
}

/** A follower with an offer needs no notice. If the offer is lost, a heartbeat has the commit. */
export function broadcastCommit(core: Core): void {
  for (const [member, { offered }] of core.members.progress)
    if (member !== core.id) maybeSendAppend(core, member, offered < core.log.committed);
}

export function broadcastHeartbeat(core: Core, context: string): void {
  for (const [member, progress] of core.members.progress) {
    if (member === core.id) continue;
    const commit = Math.min(progress.match, core.log.committed);
    core.send("heartbeat", member, { commit, context });
    progress.sentCommit = commit;
  }
}

export function switchMembers(core: Core, members: Members): Configuration {
  core.members = members;
  const { configuration } = core;
  const own = core.progress(core.id);
  if ((own === undefined || own.isLearner) && core.role === "leader") {
    if (core.options.stepsDownOnRemoval) core.becomeFollower(core.term, nobody);
    return configuration;
  }
  if (core.role !== "leader") return configuration;
  if (core.maybeCommit()) broadcastAppend(core);
  else
    for (const member of members.progress.keys())
      if (member !== core.id) maybeSendAppend(core, member, false);
  const isVoter = members.voters[0].has(core.transferee) || members.voters[1].has(core.transferee);
  if (!isVoter) core.transferee = nobody;
  return configuration;
}
