/**
 * A follower: accepts its leader's entries, and campaigns if it hears no leader (paper, sections
 * 5.1 to 5.3).
 *
 * Invariant: it accepts entries only after an entry on which both logs agree, and an append never
 * commits beyond its own last entry.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Core, Role, StepResult } from "../core.ts";
import { nobody, type SnapshotHead } from "../entry.ts";
import type { Message } from "../message.ts";
import { restoreMembers } from "../quorum/membership.ts";
import { hup } from "./campaign.ts";
import { receiveOffer } from "./early-commit.ts";
import { switchMembers } from "./replication.ts";

export const follower: Role = { step, tick: tickElection };

export function tickElection(core: Core): void {
  core.electionElapsed++;
  if (!core.isPromotable || core.electionElapsed < core.electionTimeout) return;
  core.electionElapsed = 0;
  hup(core, core.options.preVotes ? "pre-election" : "election");
}

function step(core: Core, received: Message): StepResult {
  switch (received.kind) {
    case "propose":
      if (core.lead === nobody) return "dropped";
      core.forward(received, core.lead);
      return "done";
    case "append":
    case "heartbeat":
    case "snapshot":
      core.electionElapsed = 0;
      core.lead = received.from;
      acceptFromLeader(core, received);
      return "done";
    case "commit-offer":
      receiveOffer(core, received);
      return "done";
    case "transfer-leader":
      if (core.lead !== nobody) core.forward({ ...received, term: core.term }, core.lead);
      return "done";
    case "forget-leader":
      // With lease reads, the leader relies on its followers' memory.
      if (core.options.reads !== "lease") core.lead = nobody;
      return "done";
    case "timeout-now":
      // The leader requested this election: no pre-vote is needed.
      hup(core, "transfer");
      return "done";
    case "read-index":
      if (core.lead !== nobody) core.forward(received, core.lead);
      return "done";
    case "read-index-reply":
      core.readStates.push({ index: received.index, context: received.context });
      return "done";
    default:
      return "done";
  }
}

export function acceptFromLeader(core: Core, received: Message): void {
  if (received.kind === "append") acceptAppend(core, received);
  else if (received.kind === "snapshot") acceptSnapshot(core, received);
  else {
    core.log.commitTo(received.commit);
    core.send("heartbeat-reply", received.from, { context: received.context });
  }
}

function acceptAppend(core: Core, { from, index, logTerm, entries, commit }: Message): void {
  const { log } = core;
  if (index < log.committed) return core.send("append-reply", from, { index: log.committed });
  const last = log.maybeAppend(logTerm, index, entries, commit);
  if (last !== null) return core.send("append-reply", from, { index: last });
  // The hint saves the leader a probe for each entry of an unknown term.
  const hint = log.findConflict(Math.min(index, log.lastIndex), logTerm);
  core.send("append-reply", from, {
    index,
    isRejected: true,
    hint: hint.index,
    logTerm: hint.term,
  });
}

function acceptSnapshot(core: Core, { from, snapshot }: Message): void {
  if (snapshot !== null) restore(core, snapshot);
  core.send("append-reply", from, { index: core.log.committed });
}

/** Ignores a snapshot that is old or not for this member. */
function restore(core: Core, snapshot: SnapshotHead): void {
  const { log, id, options } = core;
  const { index, term, configuration } = snapshot;
  if (index <= log.committed) return;
  const known = [...configuration.voters, ...configuration.learners, ...configuration.outgoing];
  if (!known.includes(id)) return;
  if (log.matches(term, index)) return log.commitTo(index);
  log.restore(snapshot);
  switchMembers(core, restoreMembers(configuration, log.lastIndex, options.window));
}
