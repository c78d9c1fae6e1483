/**
 * Barriers for linearizable reads. They are requested from the leader in batches, and again if the
 * answer seems lost.
 *
 * Invariants:
 * - One request is open at a time, and later tickets wait for the next.
 * - A ticket is confirmed only by the answer to a request that was sent after it, when this member
 *   has all entries up to the answer's index. An earlier answer could miss a write that the client
 *   has seen.
 * - The request names the active sessions, which the leader marks before it answers.
 */
import type { Clock } from "../ports.ts";

export interface BarrierRequest {
  readonly context: string;
  readonly touched: readonly string[];
}

interface OpenBarriers extends BarrierRequest {
  readonly tickets: readonly Ticket[];
  readonly at: number;
}

interface Ticket {
  readonly number: number;
  readonly touched: readonly string[];
}

export class Barriers {
  readonly #prefix: string;
  readonly #clock: Clock;
  readonly #patienceMs: number;
  #waiting: Ticket[] = [];
  #asked: OpenBarriers | null = null;
  #answered: { readonly index: number; readonly tickets: readonly Ticket[] }[] = [];
  #count = 0;

  /** @param prefix different for each start of each member */
  constructor(prefix: string, clock: Clock, patienceMs: number) {
    this.#prefix = prefix;
    this.#clock = clock;
    this.#patienceMs = patienceMs;
  }

  get isIdle(): boolean {
    return this.#waiting.length === 0 && this.#answered.length === 0;
  }

  add(number: number, touched: readonly string[]): void {
    this.#waiting.push({ number, touched });
  }

  /** Returns the next request, which then counts as sent. */
  next(): BarrierRequest | null {
    if (this.#asked !== null || this.#waiting.length === 0) return null;
    const tickets = this.#waiting;
    this.#waiting = [];
    const touched = [...new Set(tickets.flatMap((ticket) => ticket.touched))];
    this.#asked = {
      context: `${this.#prefix}.${++this.#count}`,
      touched,
      tickets,
      at: this.#clock.now(),
    };
    return this.#asked;
  }

  touchedBy(context: string): readonly string[] {
    return this.#asked?.context === context ? this.#asked.touched : [];
  }

  answered(context: string, index: number): void {
    if (this.#asked?.context !== context) return;
    this.#answered.push({ index, tickets: this.#asked.tickets });
    this.#asked = null;
  }

  /** Returns the tickets confirmed by entries up to `given`. */
  confirmed(given: number): number[] {
    if (this.#answered.length === 0) return [];
    const over = this.#answered.filter(({ index }) => index <= given);
    if (over.length > 0) this.#answered = this.#answered.filter(({ index }) => index > given);
    return over.flatMap(({ tickets }) => tickets.map(({ number }) => number));
  }

  /**
   * Asks again for all tickets, after a change of leader. An answer may name an entry that was only
   * offered, and the log of the next leader may never get that long.
   */
  restart(): void {
    this.again();
    this.#waiting = [...this.#answered.flatMap(({ tickets }) => tickets), ...this.#waiting];
    this.#answered = [];
  }

  /** Repeats the open request. */
  again(): void {
    if (this.#asked === null) return;
    this.#waiting = [...this.#asked.tickets, ...this.#waiting];
    this.#asked = null;
  }

  tick(): void {
    if (this.#asked !== null && this.#clock.now() - this.#asked.at >= this.#patienceMs)
      this.again();
  }
}
