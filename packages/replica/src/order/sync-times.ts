/** Times of the newest log writes, so that operators notice a slow disk before it fails. */

const kept = 512;
const recent = 31;

export class SyncTimes {
  readonly #ms: number[] = [];
  #count = 0;

  note(ms: number): void {
    this.#ms[this.#count++ % kept] = ms;
  }

  recentMedian(): number | null {
    const length = Math.min(recent, this.#count);
    const newest = Array.from({ length }, (_, back) => this.#ms[(this.#count - 1 - back) % kept]!);
    return newest.sort((a, b) => a - b)[Math.floor(length / 2)] ?? null;
  }

  p99(): number | null {
    const sorted = [...this.#ms].sort((a, b) => a - b);
    return sorted[Math.floor(sorted.length * 0.99)] ?? null;
  }
}
