/**
 * One round of asking for votes (paper, 5.2). A pre-candidate only asks whether it would get them
 * in the next term, so a member that can't win disturbs nobody (R6; dissertation, 9.6).
 *
 * Invariant: a candidate wins only after its disk has answered (R1). Otherwise it could lead,
 * crash, forget the term, and win that term again with another log. A pre-candidate waits too,
 * because it could not win while its disk hangs.
 */
import type { VoteResult } from "../electorate.ts";
import { type MemberId, nobody } from "../entry.ts";
import type { LocalState } from "../local-state.ts";
import type { Message, StepResult } from "../message.ts";
import { ElectionTimer, mayStand } from "./election.ts";

export class CandidateRole {
  readonly name: "pre-candidate" | "candidate";
  readonly lead: MemberId = nobody;
  readonly timer: ElectionTimer;
  /** A candidate writes no entries. */
  readonly written: number = 0;
  readonly #local: LocalState;
  /** The term that this member wants to lead. */
  readonly #term: number;
  readonly #answers: Map<MemberId, boolean> = new Map();

  constructor(local: LocalState, name: CandidateRole["name"], context = "") {
    const { id, log, electorate } = local;
    this.name = name;
    this.timer = new ElectionTimer(local.options);
    this.#local = local;
    this.#term = local.term + 1;
    if (name === "candidate") {
      local.enterTerm(this.#term);
      local.vote = id;
    }
    const request = { term: this.#term, index: log.lastIndex, logTerm: log.last.term, context };
    for (const member of electorate.members)
      if (member !== id && electorate.isVoter(member)) local.send(this.#question, member, request);
  }

  get #question(): "vote" | "pre-vote" {
    return this.name === "candidate" ? "vote" : "pre-vote";
  }

  /** A refusal can bring a change of members, so the right to stand is checked again. */
  get result(): VoteResult {
    const local = this.#local;
    const result = local.isVoter ? local.electorate.resultOf(this.#answers) : "lost";
    const mayWin = this.#answers.has(local.id) && mayStand(local);
    return result === "won" && !mayWin ? "pending" : result;
  }

  receive({ kind, from, term, isRejected, commit, logTerm }: Message): StepResult {
    if (kind === `${this.#question}-reply`) {
      if (isRejected) this.#local.log.commitIfPresent({ index: commit, term: logTerm });
      // A late grant of a pre-vote may be for the term that has begun since.
      const isCurrent = isRejected || term === this.#term;
      if (isCurrent && !this.#answers.has(from)) this.#answers.set(from, !isRejected);
    }
    return kind === "propose" ? "dropped" : "done";
  }

  synced(): void {
    this.#answers.set(this.#local.id, true);
  }
}
