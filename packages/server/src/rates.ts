/** Rate limits. */
import { performance } from "node:perf_hooks";

export interface Rate {
  readonly perSecond: number;
  readonly burst: number;
}

export class TokenBucket {
  readonly #rate: Rate;
  #tokens: number;
  #filledAt: number = performance.now();

  constructor(rate: Rate) {
    this.#rate = rate;
    this.#tokens = rate.burst;
  }

  get isEmpty(): boolean {
    this.#fill();
    return this.#tokens < 1;
  }

  acquire(tokens = 1): boolean {
    this.#fill();
    if (this.#tokens < tokens) return false;
    this.#tokens -= tokens;
    return true;
  }

  #fill(): void {
    const now = performance.now();
    const { perSecond, burst } = this.#rate;
    this.#tokens = Math.min(burst, this.#tokens + ((now - this.#filledAt) / 1_000) * perSecond);
    this.#filledAt = now;
  }
}

let turn = 0;
let isTurnEnding = false;

export function turnOfLoop(): number {
  if (!isTurnEnding)
    setImmediate(() => {
      turn++;
      isTurnEnding = false;
    });
  isTurnEnding = true;
  return turn;
}

export class TurnCount {
  readonly #most: number;
  #turn = 0;
  #count = 0;

  constructor(most: number) {
    this.#most = most;
  }

  /** Returns false after too many calls in this turn. */
  acquire(): boolean {
    const now = turnOfLoop();
    if (this.#turn !== now) this.#count = 0;
    this.#turn = now;
    return ++this.#count <= this.#most;
  }
}
