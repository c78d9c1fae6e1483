/**
 * The rules of an election that hold in every role: when a member stands, and how it votes.
 *
 * Invariant: a member votes for one candidate in a term, and only for a log that is at least as new
 * as its own. Any two majorities share a voter, so a term has at most one leader (R1), and that
 * leader has every committed entry (R3).
 */
import { type EntryId, type MemberId, nobody } from "../entry.ts";
import type { LocalState } from "../local-state.ts";
import type { Message } from "../message.ts";
import type { RaftOptions } from "../options.ts";

/** The wait before a campaign. It is random, so that members rarely split the vote (paper, 5.2). */
export class ElectionTimer {
  elapsedTicks = 0;
  timeoutTicks: number;

  constructor({ electionTicks, random }: RaftOptions) {
    this.timeoutTicks = electionTicks + random(electionTicks);
  }

  get hasExpired(): boolean {
    return this.elapsedTicks >= this.timeoutTicks;
  }

  restart(): void {
    this.elapsedTicks = 0;
  }
}

/**
 * A log has at most one change that its member doesn't know to be committed, because the next
 * change arrives with that commit. So a member that has applied all committed changes is at most
 * one electorate behind its log, and its majorities overlap with the newest (R7).
 */
export function mayStand({ isVoter, log, backlog }: LocalState): boolean {
  if (!isVoter || backlog.awaitsSnapshot) return false;
  return log.read(backlog.applied + 1, log.committed).every(({ change }) => change === null);
}

/** Compares two logs by their last entries: first the term, then the length (paper, 5.4.1). */
export function isAtLeastAsNew(one: EntryId, other: EntryId): boolean {
  return (one.term - other.term || one.index - other.index) >= 0;
}

/**
 * Answers a request for a vote or a pre-vote, and returns true if it has given its vote. Even a
 * learner answers, because the candidate may know of a promotion that the learner has not applied.
 */
export function answerCandidate(local: LocalState, lead: MemberId, request: Message): boolean {
  const { kind, from, term, logTerm, index } = request;
  // Only a pre-vote can be for a later term, in which this member has not voted yet.
  const isFree = term > local.term || (local.vote === nobody && lead === nobody);
  const isNewEnough = isAtLeastAsNew({ index, term: logTerm }, local.log.last);
  if (!(isFree || local.vote === from) || !isNewEnough) {
    refuseCandidate(local, request);
    return false;
  }
  if (kind === "vote") local.vote = from;
  local.sendAfterStore(replyKind(request), from, { term });
  return kind === "vote";
}

/**
 * A member that has lost its vote never stands. If its log is the longest, it would block for ever
 * a candidate that still counts on that vote. So it tells the candidate what is committed (R7).
 */
export function refuseCandidate(local: LocalState, request: Message): void {
  const { log } = local;
  const news = local.isVoter ? {} : { commit: log.committed, logTerm: log.termAt(log.committed)! };
  local.sendAfterStore(replyKind(request), request.from, { isRejected: true, ...news });
}

function replyKind({ kind }: Message): "vote-reply" | "pre-vote-reply" {
  return kind === "vote" ? "vote-reply" : "pre-vote-reply";
}
