/**
 * Runs a function for each job, repeats a job that throws, and gives it up after the last attempt.
 *
 * Invariant: a job that waits for its next attempt keeps its lease, but no slot. So other jobs go
 * first, released workers respect the delay too, and a crash only makes it shorter.
 */
/// <reference lib="esnext.disposable" preserve="true" />
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { type JoinedSignal, joined, whileNone } from "../waiting/joined.ts";
import { ignoreFailure } from "../waiting/own-znode.ts";
import { backoffMs, messageOf, report } from "../waiting/report.ts";
import { sleep } from "../waiting/sleep.ts";
import type { Job, JobLease } from "./lease.ts";
import type { Taker } from "./taker.ts";

export interface WorkOptions {
  /** Jobs at the same time. Default 1. */
  readonly concurrency?: number | undefined;
  /** An attempt that a crash or an outage interrupts counts too. Default 5. */
  readonly attemptsMax?: number | undefined;
  /** The delay after the first attempt. It doubles each time, up to five minutes. Default 1 000. */
  readonly retryMs?: number | undefined;
  /** Receives the error of each attempt, and those of the hub without a job. Default: logged. */
  readonly onError?: ((error: unknown, job: Job | undefined) => void) | undefined;
  /** Has the effect of `close()`. It does not abort running jobs. */
  readonly signal?: AbortSignal | undefined;
}

export interface QueueWorker {
  /** Takes no further job, and resolves when the running ones have ended. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

const retryMsMax = 300_000;
/** After a take that the hub has refused. */
const [takePauseMs, takePauseMsMax] = [100, 10_000];

export class WorkLoops implements QueueWorker {
  readonly #copse: Copse;
  readonly #taker: Taker;
  readonly #run: (job: Job) => unknown;
  readonly #attemptsMax: number;
  readonly #retryMs: number;
  readonly #onError: WorkOptions["onError"];
  readonly #closing: AbortController = new AbortController();
  readonly #over: JoinedSignal;
  readonly #postponed: Set<Promise<void>> = new Set();
  readonly #ended: Promise<void>;

  constructor(copse: Copse, taker: Taker, run: (job: Job) => unknown, options: WorkOptions) {
    const { concurrency = 1, attemptsMax = 5, retryMs = 1_000 } = options;
    if (!Number.isSafeInteger(concurrency) || concurrency < 1)
      throw new RangeError("concurrency must be a positive integer");
    if (!(attemptsMax >= 1)) throw new RangeError("attemptsMax must be at least 1");
    if (!(retryMs >= 0)) throw new RangeError("retryMs must not be negative");
    this.#copse = copse;
    this.#taker = taker;
    this.#run = run;
    this.#attemptsMax = attemptsMax;
    this.#retryMs = retryMs;
    this.#onError = options.onError;
    this.#over = joined(options.signal, this.#closing.signal);
    this.#ended = this.#runAll(concurrency);
  }

  close(): Promise<void> {
    this.#closing.abort(new CopseError("CLOSED", "the worker was closed"));
    return this.#ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #runAll(concurrency: number): Promise<void> {
    await Promise.all(Array.from({ length: concurrency }, () => this.#loop()));
    await Promise.all(this.#postponed);
    this.#over.stop();
  }

  async #loop(): Promise<void> {
    const { signal } = this.#over;
    for (let failures = 0; !signal.aborted; ) {
      try {
        await this.#attempt((await this.#taker.take(signal, false))!);
        failures = 0;
      } catch (error) {
        if (signal.aborted || isCopseError(error, "CLOSED")) return;
        if (!isCopseError(error) || !error.retryable) report(this.#onError, error, undefined);
        if (this.#copse.state === "closed") return;
        const pauseMs = backoffMs(takePauseMs, ++failures, takePauseMsMax);
        await sleep(this.#copse.clock, pauseMs, signal).catch(ignoreFailure);
      }
    }
  }

  async #attempt(lease: JobLease): Promise<void> {
    const { job, tenure } = lease;
    const isSpent = job.attempt > this.#attemptsMax;
    try {
      if (isSpent) throw new Error(`none of its ${job.attempt - 1} attempts has finished`);
      if (!tenure.isOver) await this.#run(job);
    } catch (error) {
      report(this.#onError, error, job);
      return this.#settle(lease, () => this.#failed(lease, messageOf(error)));
    }
    return this.#settle(lease, job.done);
  }

  /** Unless the function has ended the lease itself, or it is lost. */
  async #settle(lease: JobLease, end: () => Promise<void>): Promise<void> {
    try {
      await (lease.tenure.isOver ? lease.release() : end());
    } catch (error) {
      report(this.#onError, error, lease.job);
      // Otherwise a write that is refused for good would repeat the job without a pause.
      this.#postpone(lease, messageOf(error));
    }
  }

  async #failed(lease: JobLease, error: string): Promise<void> {
    if (lease.job.attempt >= this.#attemptsMax) await lease.fail(error);
    else this.#postpone(lease, error);
  }

  #postpone(lease: JobLease, error: string): void {
    const { clock, sessionSignal } = this.#copse;
    const delayMs = backoffMs(this.#retryMs, lease.job.attempt, retryMsMax);
    const waited = whileNone([this.#over.signal, sessionSignal], async (ended) => {
      await Promise.all([lease.postpone(error), sleep(clock, delayMs, ended)]);
    });
    const release = (): Promise<void> => lease.release().catch(ignoreFailure);
    const released = waited.then(release, release).finally(() => this.#postponed.delete(released));
    this.#postponed.add(released);
  }
}
