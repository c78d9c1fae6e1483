/** Counts leader changes and elections, for metrics. */
import { type MemberId, type Message, nobody, type Raft, transferContext } from "@copse/raft";
import type { Tally } from "../tally.ts";

export class LeaderCount {
  readonly #tally: Pick<Tally, "leaderChanges" | "handOvers" | "elections"> | undefined;
  #ledBy: MemberId = nobody;
  #stoodIn = 0;
  /** The newest term whose election a leader has asked for. */
  #plannedTerm = 0;

  constructor(tally: Pick<Tally, "leaderChanges" | "handOvers" | "elections"> | undefined) {
    this.#tally = tally;
  }

  heard({ kind, term, context }: Message): void {
    if (kind === "timeout-now") this.#plannedTerm = term + 1;
    else if (kind === "vote" && context === transferContext) this.#plannedTerm = term;
  }

  /** @param isVoter an observer hears no election, so it leaves their judgement to the voters */
  note({ lead, term, role }: Pick<Raft, "lead" | "term" | "role">, isVoter: boolean): void {
    if (this.#tally === undefined) return;
    if (lead !== nobody && lead !== this.#ledBy) {
      this.#tally.leaderChanges++;
      if (term === this.#plannedTerm || !isVoter) this.#tally.handOvers++;
      this.#ledBy = lead;
    }
    if ((role === "candidate" || role === "leader") && term > this.#stoodIn) {
      this.#tally.elections++;
      this.#stoodIn = term;
    }
  }
}
