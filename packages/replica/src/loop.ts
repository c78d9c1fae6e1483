/**
 * The turns of a member: inputs are queued, and each turn handles them within a time limit. The
 * loop controls the timing and knows nothing of the work.
 *
 * Invariant: inputs are handled in the order of their submission, and never within the call that
 * submits them.
 */

import { longFrameUnits } from "@copse/protocol/internal";
import type { Input } from "./input.ts";
import type { Clock } from "./ports.ts";
import type { Histogram } from "./tally.ts";
import { slowTurnMs, type Trace } from "./trace.ts";

export interface TurnPhases {
  begin(ms: number): void;
  receive(input: Input): void;
  flush(): void;
  /** True if connections have work left. */
  isWaiting(): boolean;
  work(): void;
  send(): void;
  /** True if work remains without a new input. */
  hasWork(): boolean;
}

/** Makes inputs when their turn comes, so that a long replay takes one place. Ends with null. */
export type InputSource = () => Input | null;

export interface LoopOptions {
  readonly clock: Clock;
  readonly schedule: (run: () => void) => void;
  readonly trace: Trace | null;
}

/** Milliseconds of a turn for inputs. Then the host can do other work. */
const turnMsMax = 8;
/** More milliseconds, for connections with work from the turn before. */
const waitingMsMax = 4;
const inputsPerLook = 64;

/** A long frame or an entry counts as many inputs: it may change a thousand znodes. */
function weightOf(input: Input): number {
  const isLong =
    input.kind === "ordered" || (input.kind === "frame" && input.text.length > longFrameUnits);
  return isLong ? inputsPerLook : 1;
}

export class Loop {
  readonly #options: LoopOptions;
  #member: TurnPhases | null = null;
  /** The places before `#taken` are null. */
  #queue: (Input | InputSource | null)[] = [];
  #taken = 0;
  #isScheduled = false;
  #longestTurnMs = 0;
  /** The time of all turns since the start. */
  busyMs = 0;
  readonly #turns: Pick<Histogram, "note">;

  constructor(options: LoopOptions, turns: Pick<Histogram, "note">) {
    this.#options = options;
    this.#turns = turns;
  }

  connect(member: TurnPhases): void {
    this.#member = member;
  }

  submit(input: Input | InputSource): void {
    this.#queue.push(input);
    this.#wake();
  }

  /** Returns and resets the longest time without a break, garbage collection included. */
  resetLongestTurnMs(): number {
    const longest = this.#longestTurnMs;
    this.#longestTurnMs = 0;
    return longest;
  }

  measure<T>(work: () => T): T {
    const startedAt = this.#options.clock.now();
    const result = work();
    const ms = this.#options.clock.now() - startedAt;
    this.#longestTurnMs = Math.max(this.#longestTurnMs, ms);
    this.busyMs += ms;
    this.#turns.note(ms);
    if (ms >= slowTurnMs) this.#options.trace?.tell({ kind: "slow-turn", ms: Math.round(ms) });
    return result;
  }

  /**
   * The flag stays set during a turn, so an input that the turn submits and handles itself
   * schedules no other turn. An empty turn would cost a lone write as much as a full one.
   */
  #wake(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#options.schedule(() => {
      const member = this.#member!;
      try {
        this.measure(() => this.#turn(member));
      } finally {
        this.#isScheduled = false;
      }
      if (this.#queue.length > 0 || member.hasWork()) this.#wake();
    });
  }

  #turn(member: TurnPhases): void {
    const { clock } = this.#options;
    const startedAt = clock.now();
    const wasWaiting = member.isWaiting();
    member.begin(turnMsMax);
    do {
      this.#receive(member, startedAt);
      member.flush();
    } while (this.#queue.length > 0 && clock.now() - startedAt < turnMsMax);
    // Work from the turn before gets time of its own, so that it ends.
    if (wasWaiting && member.isWaiting()) {
      member.begin(waitingMsMax);
      member.work();
      member.flush();
    }
    member.send();
  }

  #receive(member: TurnPhases, startedAt: number): void {
    const { clock } = this.#options;
    const queue = this.#queue;
    const end = queue.length;
    let unlooked = 0;
    while (this.#taken < end) {
      if (unlooked >= inputsPerLook) {
        if (clock.now() - startedAt >= turnMsMax) break;
        unlooked = 0;
      }
      const next = queue[this.#taken]!;
      const input = typeof next === "function" ? next() : next;
      if (input === next || input === null) queue[this.#taken++] = null;
      if (input === null) continue;
      unlooked += weightOf(input);
      member.receive(input);
    }
    // A copy in each turn would take quadratic time for a long queue.
    if (this.#taken * 2 < queue.length) return;
    this.#queue = queue.slice(this.#taken);
    this.#taken = 0;
  }
}
