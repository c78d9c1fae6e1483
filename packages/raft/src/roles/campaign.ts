/**
 * Begins an election (paper, section 5.2), or the pre-vote before it (dissertation, section 9.6).
 *
 * Invariant: a member does not campaign while it has a committed change of members that it has not
 * applied, because it could count the wrong majority.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Core } from "../core.ts";
import type { MemberId } from "../entry.ts";
import { transferContext } from "../message.ts";
import { votersOf } from "../quorum/quorum.ts";

export type Campaign = "pre-election" | "election" | "transfer";

export function hup(core: Core, campaign: Campaign): void {
  if (core.role === "leader" || !core.isPromotable) return;
  const { log } = core;
  if (log.slice(log.applied + 1, log.committed + 1).some(({ kind }) => kind !== "normal")) return;
  startCampaign(core, campaign);
}

export function startCampaign(core: Core, campaign: Campaign): void {
  if (campaign === "pre-election") core.becomePreCandidate();
  else core.becomeCandidate();
  const isPre = campaign === "pre-election";
  const term = isPre ? core.term + 1 : core.term;
  const requestVote = (voter: MemberId): void => {
    if (voter === core.id) {
      // Its own vote counts once it is durable.
      core.send(isPre ? "pre-vote-reply" : "vote-reply", voter, { term });
      return;
    }
    const { lastIndex: index, lastTerm: logTerm } = core.log;
    core.send(isPre ? "pre-vote" : "vote", voter, {
      term,
      index,
      logTerm,
      context: campaign === "transfer" ? transferContext : "",
    });
  };
  for (const voter of votersOf(core.members.voters)) requestVote(voter);
}
