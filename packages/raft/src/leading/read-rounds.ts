/**
 * Reads that wait for proof that their leader still leads (R9; dissertation, 6.4). Heartbeats go
 * out in numbered rounds, and replies echo the number. If a majority has answered a round in this
 * term, no later leader had been elected when that round began.
 *
 * Invariant: a read waits for a round that begins after it has arrived. The read's own context
 * plays no part, so a repeated request can't profit from the replies to the first.
 */
import type { MemberId } from "../entry.ts";
import type { LocalState } from "../local-state.ts";

/** Further reads are dropped, and their hosts repeat them. */
export const waitingReadsMax = 16_384;

interface UnconfirmedRead {
  readonly author: MemberId;
  readonly context: string;
  readonly index: number;
  readonly round: number;
}

export class ReadRounds {
  readonly #local: LocalState;
  /** Names the term, so that the context of no other leader looks like a round. */
  readonly #prefix: string;
  /** Oldest first. */
  readonly #waiting: UnconfirmedRead[] = [];
  /** The newest round that each member has answered. */
  readonly #answered: Map<MemberId, number> = new Map();
  #round = 0;

  constructor(local: LocalState) {
    this.#local = local;
    this.#prefix = `${local.term}#`;
    this.#answered.set(local.id, Number.POSITIVE_INFINITY);
  }

  add(author: MemberId, context: string, index: number): void {
    if (this.#waiting.length < waitingReadsMax)
      this.#waiting.push({ author, context, index, round: this.#round + 1 });
  }

  get needsRound(): boolean {
    return this.#waiting.at(-1)?.round === this.#round + 1;
  }

  /** Returns the context for heartbeats that leave now. */
  beginRound(): string {
    return this.#waiting.length === 0 ? "" : this.#prefix + ++this.#round;
  }

  echoed(member: MemberId, context: string): void {
    if (!context.startsWith(this.#prefix)) return;
    const round = Number(context.slice(this.#prefix.length));
    if (round <= this.#round) this.#answered.set(member, Math.max(this.#roundOf(member), round));
  }

  readonly #roundOf = (member: MemberId): number => this.#answered.get(member) ?? 0;

  answerConfirmed(): void {
    const local = this.#local;
    if (this.#waiting.length === 0) return;
    const hasLease = local.options.reads === "lease";
    const confirmed = hasLease ? Number.POSITIVE_INFINITY : local.electorate.reached(this.#roundOf);
    while (this.#waiting.length > 0 && this.#waiting[0]!.round <= confirmed) {
      const { author, index, context } = this.#waiting.shift()!;
      if (author === local.id) local.reads.push({ index, context });
      else local.send("read-index-reply", author, { index, context });
    }
  }
}
