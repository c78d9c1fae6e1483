/**
 * Barriers for linearizable reads and for pings. They are requested from the leader in batches, and
 * again if the answer is late. Pings have a lane of their own, because a read may wait for a disk.
 *
 * Invariants:
 * - In each lane, one request is open at a time, and later tickets wait for the next.
 * - A ticket is confirmed by the answer to any attempt that was sent after it, when this member has
 *   all entries up to the answer's index. An earlier answer could miss a write that the client has
 *   seen.
 * - Each attempt has a new context. Otherwise the leader could count a late acknowledgement of the
 *   first attempt for reads that arrived after it.
 * - The request names the active sessions, which the leader marks before it answers.
 */
import type { Clock } from "../ports.ts";

export interface BarrierRequest {
  readonly context: string;
  readonly touched: readonly string[];
}

interface Ticket {
  readonly number: number;
  readonly touched: readonly string[];
  /** The first attempt whose answer counts for it. */
  attempt: number;
}

/** Marks in a context. */
const pingMark = "ping ";
const aliveMark = " alive";
/** The wait for an answer doubles with each attempt, up to this multiple. */
const backoffMax = 8;

export function isOfPings(context: string): boolean {
  return context.startsWith(pingMark);
}

/** The context for the answer to pings that need no entries, because their sessions are alive. */
export function markedAlive(context: string): string {
  return context + aliveMark;
}

export class Barriers {
  readonly #reads: BarrierLane;
  readonly #pings: BarrierLane;

  /** @param prefix different for each start of each member */
  constructor(prefix: string, clock: Clock, patienceMs: number) {
    this.#reads = new BarrierLane(`${prefix}.`, clock, patienceMs);
    this.#pings = new BarrierLane(`${pingMark}${prefix}.`, clock, patienceMs);
  }

  get isIdle(): boolean {
    return this.#reads.isIdle && this.#pings.isIdle;
  }

  add(number: number, touched: readonly string[], isPing: boolean): void {
    (isPing ? this.#pings : this.#reads).add({ number, touched, attempt: 0 });
  }

  /** Sends the requests that are due. If `send` returns false, the request stays due. */
  ask(send: (request: BarrierRequest) => boolean): void {
    this.#reads.ask(send);
    this.#pings.ask(send);
  }

  /** For a request that was just sent. */
  touchedBy(context: string): readonly string[] {
    return this.#laneOf(context).touchedBy(context);
  }

  answered(context: string, index: number): void {
    this.#laneOf(context).answered(context, context.endsWith(aliveMark) ? 0 : index);
  }

  /** Returns the tickets confirmed by entries up to `given`. */
  confirmed(given: number): number[] {
    return this.#reads.confirmed(given).concat(this.#pings.confirmed(given));
  }

  /**
   * Asks again for all tickets, after a change of leader. An answer may name an entry that was only
   * offered, and the log of the next leader may never get that long.
   */
  restart(): void {
    this.#reads.restart();
    this.#pings.restart();
  }

  tick(): void {
    this.#reads.tick();
    this.#pings.tick();
  }

  #laneOf(context: string): BarrierLane {
    return isOfPings(context) ? this.#pings : this.#reads;
  }
}

class BarrierLane {
  readonly #prefix: string;
  readonly #clock: Clock;
  readonly #patienceMs: number;
  #waiting: Ticket[] = [];
  #asked: Ticket[] = [];
  #answered: { readonly index: number; readonly tickets: readonly Ticket[] }[] = [];
  #attempts = 0;
  #newest: BarrierRequest | null = null;
  #askedAt = 0;
  #backoff = 1;
  #isLate = false;

  constructor(prefix: string, clock: Clock, patienceMs: number) {
    this.#prefix = prefix;
    this.#clock = clock;
    this.#patienceMs = patienceMs;
  }

  get isIdle(): boolean {
    return !this.#isDue && this.#answered.length === 0;
  }

  get #isDue(): boolean {
    return this.#asked.length > 0 ? this.#isLate : this.#waiting.length > 0;
  }

  add(ticket: Ticket): void {
    this.#waiting.push(ticket);
  }

  ask(send: (request: BarrierRequest) => boolean): void {
    if (!this.#isDue) return;
    const tickets = this.#asked.concat(this.#waiting);
    const touched = [...new Set(tickets.flatMap((ticket) => ticket.touched))];
    this.#newest = { context: this.#prefix + ++this.#attempts, touched };
    if (!send(this.#newest)) return;
    for (const ticket of this.#waiting) ticket.attempt = this.#attempts;
    // New tickets must not pay for the bad luck of older ones.
    this.#backoff = this.#waiting.length > 0 ? 1 : Math.min(backoffMax, 2 * this.#backoff);
    this.#waiting = [];
    this.#asked = tickets;
    this.#askedAt = this.#clock.now();
    this.#isLate = false;
  }

  touchedBy(context: string): readonly string[] {
    return this.#newest?.context === context ? this.#newest.touched : [];
  }

  answered(context: string, index: number): void {
    if (!context.startsWith(this.#prefix)) return;
    const number = Number.parseInt(context.slice(this.#prefix.length), 10);
    const tickets = this.#asked.filter(({ attempt }) => attempt <= number);
    if (tickets.length === 0) return;
    this.#answered.push({ index, tickets });
    this.#asked = this.#asked.slice(tickets.length);
  }

  confirmed(given: number): number[] {
    if (this.#answered.length === 0) return [];
    const over = this.#answered.filter(({ index }) => index <= given);
    if (over.length > 0) this.#answered = this.#answered.filter(({ index }) => index > given);
    return over.flatMap(({ tickets }) => tickets.map(({ number }) => number));
  }

  restart(): void {
    const answered = this.#answered.flatMap(({ tickets }) => tickets);
    this.#waiting = [...answered, ...this.#asked, ...this.#waiting];
    this.#asked = [];
    this.#answered = [];
  }

  tick(): void {
    const backoff = this.#waiting.length > 0 ? 1 : this.#backoff;
    this.#isLate = this.#clock.now() - this.#askedAt >= this.#patienceMs * backoff;
  }
}
