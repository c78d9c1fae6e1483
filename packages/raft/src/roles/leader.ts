/**
 * A leader: orders and replicates proposals, and confirms that it leads (paper, sections 5.3, 5.4
 * and 8).
 *
 * Invariants:
 * - It only appends to its own log.
 * - It counts a majority only for an entry of its own term.
 * - At most one change of members is in the log and not applied.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Core, Role, StepResult } from "../core.ts";
import { type MembershipChange, nobody, type Proposal } from "../entry.ts";
import type { Message } from "../message.ts";
import { leavesJoint } from "../quorum/membership.ts";
import type { Progress } from "../quorum/progress.ts";
import { jointVoteResult, votersOf } from "../quorum/quorum.ts";
import { readableIndex, sendOffers } from "./early-commit.ts";
import {
  broadcastAppend,
  broadcastCommit,
  broadcastHeartbeat,
  maybeSendAppend,
  sendAppend,
} from "./replication.ts";

export const leader: Role = { step, tick };

function tick(core: Core): void {
  const { electionTicks, heartbeatTicks, checksQuorum } = core.options;
  core.heartbeatElapsed++;
  core.electionElapsed++;
  if (core.electionElapsed >= electionTicks) {
    core.electionElapsed = 0;
    if (checksQuorum) checkQuorum(core);
    // The transfer has failed.
    core.transferee = nobody;
  }
  if (core.role !== "leader" || core.heartbeatElapsed < heartbeatTicks) return;
  core.heartbeatElapsed = 0;
  broadcastHeartbeat(core, core.readIndex.newest);
}

/** Steps down without a quorum, so that clients look elsewhere (dissertation, section 6.2). */
function checkQuorum(core: Core): void {
  const active = new Map(
    [...core.members.progress].map(([member, { isActive }]) => [member, isActive]),
  );
  if (jointVoteResult(core.members.voters, active) !== "won")
    core.becomeFollower(core.term, nobody);
  for (const [member, progress] of core.members.progress)
    if (member !== core.id) progress.isActive = false;
}

function step(core: Core, received: Message): StepResult {
  switch (received.kind) {
    case "propose":
      return propose(core, received.proposals);
    case "read-index":
      readIndex(core, received);
      return "done";
    default: {
      const progress = core.progress(received.from);
      if (progress !== undefined) stepPeer(core, received, progress);
      return "done";
    }
  }
}

function propose(core: Core, proposals: readonly Proposal[]): StepResult {
  if (core.progress(core.id) === undefined || core.transferee !== nobody) return "dropped";
  const kept = proposals.map((proposal, at) => {
    if (proposal.change === null) return proposal;
    if (!core.options.skipsChangeValidation && !mayChange(core, proposal.change))
      return refusedChange;
    core.pendingChangeIndex = core.log.lastIndex + at + 1;
    return proposal;
  });
  if (!core.append(kept)) return "dropped";
  broadcastAppend(core);
  return "done";
}

/** Replaces a refused membership change. */
const refusedChange: Proposal = { kind: "normal", payload: "", change: null };

/** Allows one change at a time, and only the end of a joint configuration. */
function mayChange(core: Core, change: MembershipChange): boolean {
  if (core.pendingChangeIndex > core.log.applied) return false;
  return core.isJoint === leavesJoint(change);
}

function stepPeer(core: Core, received: Message, progress: Progress): void {
  switch (received.kind) {
    case "append-reply":
      progress.isActive = true;
      if (received.isRejected) receiveRejection(core, received, progress);
      else receiveAcknowledgement(core, received, progress);
      return;
    case "heartbeat-reply":
      return receiveHeartbeatReply(core, received, progress);
    case "snapshot-status":
      if (progress.state !== "snapshot") return;
      if (received.isRejected) progress.pendingSnapshot = 0;
      progress.becomeProbe();
      progress.isFlowPaused = true;
      return;
    case "unreachable":
      if (progress.state === "replicate") progress.becomeProbe();
      return;
    case "transfer-leader":
      return transfer(core, received, progress);
    default:
      return;
  }
}

function receiveRejection(
  core: Core,
  { from, index, hint, logTerm }: Message,
  progress: Progress,
): void {
  const probe = logTerm > 0 ? core.log.findConflict(hint, logTerm).index : hint;
  if (!progress.decrease(index, probe)) return;
  if (progress.state === "replicate") progress.becomeProbe();
  sendAppend(core, from);
}

function receiveAcknowledgement(core: Core, { from, index }: Message, progress: Progress): void {
  const { log } = core;
  if (!progress.update(index) && !(progress.match === index && progress.state === "probe")) return;
  if (progress.state === "probe") progress.becomeReplicate();
  else if (progress.state === "snapshot" && progress.match + 1 >= log.firstIndex) {
    // The log can continue from here.
    progress.becomeProbe();
    progress.becomeReplicate();
  } else if (progress.state === "replicate") progress.inflights.free(index);
  const hasCommitted = core.maybeCommit();
  if (from === core.id) sendOffers(core, progress.match);
  if (hasCommitted) {
    releaseWaitingReads(core);
    broadcastCommit(core);
  } else if (from !== core.id && progress.canBumpCommit(log.committed)) sendAppend(core, from);
  if (from === core.id) return;
  while (maybeSendAppend(core, from, false));
  if (from === core.transferee && progress.match === log.lastIndex) core.send("timeout-now", from);
}

function receiveHeartbeatReply(core: Core, received: Message, progress: Progress): void {
  const { from, context } = received;
  progress.isActive = true;
  progress.isFlowPaused = false;
  if (progress.match < core.log.lastIndex || progress.state === "probe") sendAppend(core, from);
  if (context === "") return;
  if (jointVoteResult(core.members.voters, core.readIndex.acknowledge(from, context)) !== "won")
    return;
  for (const { request, index } of core.readIndex.release(context))
    answerRead(core, request, index);
}

function transfer(core: Core, { from }: Message, progress: Progress): void {
  if (progress.isLearner || core.transferee === from) return;
  core.transferee = nobody;
  if (from === core.id) return;
  core.electionElapsed = 0;
  core.transferee = from;
  if (progress.match === core.log.lastIndex) core.send("timeout-now", from);
  else sendAppend(core, from);
}

function readIndex(core: Core, request: Message): void {
  // A leader knows the commit index only after an entry of its own term (paper, section 8). A
  // single member too may have restarted with uncommitted entries.
  if (core.log.term(core.log.committed) !== core.term) {
    core.waitingReads.push(request);
    return;
  }
  confirmWithQuorum(core, request);
}

function confirmWithQuorum(core: Core, request: Message): void {
  const voters = votersOf(core.members.voters);
  const isAlone = voters.length === 1 && voters[0] === core.id;
  if (isAlone || core.options.reads === "lease")
    return answerRead(core, request, readableIndex(core));
  core.readIndex.add(request, readableIndex(core), core.id);
  broadcastHeartbeat(core, request.context);
}

/** Call it only after `maybeCommit`, which commits only an entry of this term. */
function releaseWaitingReads(core: Core): void {
  if (core.waitingReads.length === 0) return;
  const waiting = core.waitingReads;
  core.waitingReads = [];
  for (const request of waiting) confirmWithQuorum(core, request);
}

function answerRead(core: Core, { from, context }: Message, index: number): void {
  if (from === nobody || from === core.id) core.readStates.push({ index, context });
  else core.send("read-index-reply", from, { index, context });
}
