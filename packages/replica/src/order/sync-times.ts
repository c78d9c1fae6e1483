/** Times of the newest log writes, so that operators notice a slow disk before it fails. */

const kept = 512;
const recent = 31;
/** A quiet hub adds no samples, so they must also expire by age. */
const recentMs = 60_000;

export class SyncTimes {
  readonly #ms: number[] = [];
  readonly #endedAt: number[] = [];
  #count = 0;

  note(ms: number, now: number): void {
    this.#endedAt[this.#count % kept] = now;
    this.#ms[this.#count++ % kept] = ms;
  }

  recentMedian(now: number): number | null {
    const length = Math.min(recent, this.#count);
    const newest = Array.from({ length }, (_, back) => (this.#count - 1 - back) % kept)
      .filter((at) => now - this.#endedAt[at]! < recentMs)
      .map((at) => this.#ms[at]!);
    return newest.sort((a, b) => a - b)[Math.floor(newest.length / 2)] ?? null;
  }

  p99(): number | null {
    const sorted = [...this.#ms].sort((a, b) => a - b);
    return sorted[Math.floor(sorted.length * 0.99)] ?? null;
  }
}
