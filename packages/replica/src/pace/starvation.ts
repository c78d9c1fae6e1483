/**
 * Measures for how long the system keeps pausing this process, as a tight CPU limit does. Round
 * trips don't show that, because some message always arrives just before the process runs.
 *
 * Invariants: a late tick counts only if the process used little CPU time meanwhile, so load is no
 * starvation. Most of the recent periods must have such a tick, so a single pause is none either.
 */
import { samplesKept } from "./pace.ts";

/** Shorter delays are the noise of timers on a shared machine. */
const pauseMsMin = 40;
/** Above this share of CPU time, the process has delayed the tick itself. */
const workingShare = 1 / 3;

export class Starvation {
  readonly #tickMs: number;
  /** The longest pause of each recent period, oldest first. */
  readonly #pausesMs: number[] = new Array<number>(samplesKept).fill(0);
  #longestMs = 0;
  #tickedAt = Number.POSITIVE_INFINITY;
  #cpuMs = 0;

  constructor(tickMs: number) {
    this.#tickMs = tickMs;
  }

  /** @param cpuMs the total since the start */
  tick(now: number, cpuMs: number): void {
    const gapMs = now - this.#tickedAt;
    if (cpuMs - this.#cpuMs < gapMs * workingShare)
      this.#longestMs = Math.max(this.#longestMs, gapMs - this.#tickMs);
    this.#tickedAt = now;
    this.#cpuMs = cpuMs;
  }

  /** Returns the median pause of the recent periods, or 0 if the process isn't starved. */
  endPeriod(): number {
    this.#pausesMs.shift();
    this.#pausesMs.push(this.#longestMs);
    this.#longestMs = 0;
    const ms = [...this.#pausesMs].sort((a, b) => b - a)[samplesKept / 2] ?? 0;
    return ms < pauseMsMin ? 0 : Math.round(ms);
  }
}
