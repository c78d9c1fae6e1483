/**
 * A candidate or pre-candidate: counts the answers to its requests for votes (paper, section 5.2;
 * dissertation, section 9.6). It follows as soon as it hears a leader of its term.
 *
 * Invariant: only the first answer of each member counts.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Core, Role, StepResult } from "../core.ts";
import { nobody } from "../entry.ts";
import type { Message } from "../message.ts";
import { startCampaign } from "./campaign.ts";
import { acceptFromLeader, tickElection } from "./follower.ts";
import { broadcastAppend } from "./replication.ts";

export const candidate: Role = { step, tick: tickElection };

function step(core: Core, received: Message): StepResult {
  switch (received.kind) {
    case "propose":
      return "dropped";
    case "append":
    case "heartbeat":
    case "snapshot":
      core.becomeFollower(received.term, received.from);
      acceptFromLeader(core, received);
      return "done";
    case "vote-reply":
      if (core.role === "candidate") count(core, received);
      return "done";
    case "pre-vote-reply":
      if (core.role === "pre-candidate") count(core, received);
      return "done";
    default:
      return "done";
  }
}

function count(core: Core, { from, isRejected, commit, logTerm }: Message): void {
  // If both have the entry that one has committed, all before it is equal, too (R2).
  if (isRejected && core.log.term(commit) === logTerm) core.log.commitTo(commit);
  const result = core.countVote(from, !isRejected);
  // A refusal may have shown it the commit of its own removal.
  if (result === "lost" || !core.isPromotable) return core.becomeFollower(core.term, nobody);
  // Its own vote proves that the term is durable. Otherwise it could crash, win the same term
  // again, and give other entries the same places. A member whose disk hangs can't win either.
  if (result !== "won" || !core.votes.has(core.id)) return;
  if (core.role === "pre-candidate") return startCampaign(core, "election");
  core.becomeLeader();
  broadcastAppend(core);
}
