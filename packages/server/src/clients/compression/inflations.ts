/**
 * Decompresses the messages of all clients of a listener. Browsers compress every message, and 2 kB
 * can inflate to 2 MB, so work is measured in inflated bytes.
 *
 * Invariants:
 * - Every decompression has its limit before it begins, and stops there.
 * - One turn of the loop inflates `turnBytesMax` of short messages and as much of long ones, and at
 *   most one message beyond each. So long messages never delay short ones.
 * - Addresses take turns.
 * - An address whose long messages exceed its rate waits. Nothing is refused for that.
 */

import { accountKey } from "@copse/replica";
import { FairQueue } from "@copse/replica/internal";
import { type Rate, turnOfLoop } from "../../rates.ts";
import { inflateBlocks } from "./message-blocks.ts";

/** Each message gets this limit first, because only inflating it shows its length. */
const shortBytesMax = 16_384;
const turnBytesMax = 262_144;
/** What a message costs at least: zlib needs 11 µs to begin. */
const messageBytesMin = 512;
/** Between looks at addresses that are over their rate. */
const pauseMs = 20;

export type Inflated = Buffer | "too large" | "invalid" | "unwanted";

export interface Inflation {
  readonly blocks: Buffer;
  readonly sender: { readonly address: string; readonly isOpen: boolean };
  readonly done: (inflated: Inflated) => void;
}

interface InflationJob extends Inflation {
  readonly account: string;
  readonly isLong: boolean;
}

interface InflationLane {
  /** By address. */
  readonly jobs: FairQueue<string, InflationJob>;
  turnBytes: number;
}

export class Inflations {
  readonly #frameBytes: number;
  readonly #rate: Rate;
  readonly #short: InflationLane = { jobs: new FairQueue(), turnBytes: 0 };
  readonly #long: InflationLane = { jobs: new FairQueue(), turnBytes: 0 };
  /** By address: when its rate will have covered its long messages. The last to send comes last. */
  readonly #paidAt: Map<string, number> = new Map();
  #turn = 0;
  #isDue = false;
  #pause: NodeJS.Timeout | undefined;

  /** @param rate inflated bytes of one address */
  constructor(frameBytes: number, rate: Rate) {
    this.#frameBytes = frameBytes;
    this.#rate = rate;
  }

  /** Never calls `done` within this call. */
  add(inflation: Inflation): void {
    const account = accountKey(inflation.sender.address);
    this.#short.jobs.add(account, { ...inflation, account, isLong: false });
    this.#workAt(process.nextTick);
  }

  #workAt(later: (work: () => void) => unknown): void {
    if (this.#isDue) return;
    this.#isDue = true;
    later(() => {
      this.#isDue = false;
      this.#work();
    });
  }

  #work(): void {
    clearTimeout(this.#pause);
    const [turn, now] = [turnOfLoop(), performance.now()];
    const lanes = [this.#short, this.#long];
    if (turn !== this.#turn) for (const lane of lanes) lane.turnBytes = 0;
    this.#turn = turn;
    for (const lane of lanes)
      while (lane.turnBytes < turnBytesMax) {
        const job = lane.jobs.next((one) => this.#mayRun(one, now));
        if (job === null) break;
        this.#run(job, now);
      }
    const waiting = lanes.filter(({ jobs }) => jobs.size > 0);
    if (waiting.some(({ turnBytes }) => turnBytes >= turnBytesMax)) this.#workAt(setImmediate);
    else if (waiting.length > 0) this.#pause = setTimeout(() => this.#work(), pauseMs).unref();
  }

  #mayRun({ account, isLong, sender }: InflationJob, now: number): boolean {
    const paidAt = isLong && sender.isOpen ? this.#paidAt.get(account) : undefined;
    return paidAt === undefined || paidAt - now < this.#msFor(this.#rate.burst);
  }

  #run(job: InflationJob, now: number): void {
    if (!job.sender.isOpen) return job.done("unwanted");
    const bytesMax = job.isLong ? this.#frameBytes : Math.min(shortBytesMax, this.#frameBytes);
    // With zlib's own 16 kB, each ping would get a buffer outside of Node's pool.
    const chunkSize = job.isLong ? 131_072 : 1_024;
    const { plain: inflated, workBytes } = inflateBlocks(job.blocks, bytesMax, chunkSize);
    // A long input can be empty blocks, which take time and yield nothing.
    const made = Math.max(workBytes, job.blocks.length);
    (job.isLong ? this.#long : this.#short).turnBytes += Math.max(made, messageBytesMin);
    if (job.isLong) this.#charge(job.account, made, now);
    if (inflated !== "too large" || bytesMax === this.#frameBytes) job.done(inflated);
    else this.#long.jobs.add(job.account, { ...job, isLong: true });
  }

  #charge(account: string, bytes: number, now: number): void {
    if (this.#rate.perSecond === Number.POSITIVE_INFINITY) return;
    const paidAt = Math.max(this.#paidAt.get(account) ?? now, now) + this.#msFor(bytes);
    this.#paidAt.delete(account);
    for (const [other, at] of this.#paidAt) {
      if (at > now) break;
      this.#paidAt.delete(other);
    }
    this.#paidAt.set(account, paidAt);
  }

  #msFor(bytes: number): number {
    return (1_000 * bytes) / this.#rate.perSecond;
  }
}
