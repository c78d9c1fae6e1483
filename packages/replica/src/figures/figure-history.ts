/** The last hour's figures, in memory only. */
import type { MemberSample } from "@copse/protocol";
import type { Histogram, Tally } from "../tally.ts";
import type { Figures } from "./figures.ts";

export const sampleEveryMs = 10_000;
const samplesMax = 360;

interface FormerCounts {
  readonly at: number;
  readonly requests: number;
  readonly requestMs: number;
  readonly syncs: number;
  readonly syncMs: number;
  readonly zxid: number;
}

export class FigureHistory {
  readonly #samples: MemberSample[] = [];
  readonly #tally: Tally;
  #before: FormerCounts | null = null;

  constructor(tally: Tally) {
    this.#tally = tally;
  }

  isDue(now: number): boolean {
    return this.#before === null || now - this.#before.at >= sampleEveryMs;
  }

  /** @param time the wall clock, in ms since the epoch */
  note({ connections, sessions, pending, zxid }: Figures, now: number, time: number): void {
    const requests = [...this.#tally.requests.values()];
    const { syncs } = this.#tally;
    const counted = {
      at: now,
      requests: requests.reduce((sum, one) => sum + countOf(one), 0),
      requestMs: requests.reduce((sum, { sumMs }) => sum + sumMs, 0),
      syncs: countOf(syncs),
      syncMs: syncs.sumMs,
      zxid,
    };
    const before = this.#before;
    this.#before = counted;
    if (before === null) return;
    const seconds = (now - before.at) / 1_000;
    const answered = counted.requests - before.requests;
    const synced = counted.syncs - before.syncs;
    this.#samples.push({
      time,
      requests: answered / seconds,
      answerMs: answered === 0 ? 0 : (counted.requestMs - before.requestMs) / answered,
      // A snapshot from another member advances the state at once.
      txns: Math.max(0, counted.zxid - before.zxid) / seconds,
      syncMs: synced === 0 ? 0 : (counted.syncMs - before.syncMs) / synced,
      connections,
      sessions,
      pending,
    });
    if (this.#samples.length > samplesMax) this.#samples.shift();
  }

  after(time: number): readonly MemberSample[] {
    return this.#samples.filter((sample) => sample.time > time);
  }
}

function countOf({ counts }: Histogram): number {
  return counts.reduce((sum, count) => sum + count, 0);
}
