/**
 * Makes room for a *trial*, the last attempt of a suspect, because any crash in it fails the job.
 *
 * Invariant: a worker pauses only within `holdMs` of the first trial of a series, and no other
 * worker does.
 */
import type { Clock } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import type { JobLease } from "./lease.ts";
import { holdMs, type SuspectSeries } from "./suspects.ts";

/** How long a trial waits for jobs that were running before it. */
const drainMs = 20_000;

export class Trials {
  readonly #clock: Clock;
  /** This worker's leases, including those that it has only asked for. */
  #leases = 0;
  #onDrained: () => void = () => {};
  #pause: AbortSignal | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Undefined unless the worker must take no job. It aborts when the worker may go on. */
  get pause(): AbortSignal | undefined {
    return this.#pause?.aborted ? undefined : this.#pause;
  }

  /** Call it before each take. */
  track({ tenure }: JobLease): void {
    this.#leases++;
    tenure.atEnd(() => {
      if (--this.#leases === 1) this.#onDrained();
    });
  }

  /** Resolves when the trial may start, its lease has ended, or the worker stops. */
  async makeRoom(
    { tenure }: JobLease,
    series: SuspectSeries,
    stopping: AbortSignal,
    leaseMs: number = Number.POSITIVE_INFINITY,
  ): Promise<void> {
    const clock = this.#clock;
    series.pausesEndAt ??= clock.now() + holdMs;
    // The job may need a new job of its queue in order to finish in time.
    const leftMs = Math.min(series.pausesEndAt - clock.now(), leaseMs / 2);
    if (leftMs <= 0) return;
    const pause = new AbortController();
    const resume = (): void => pause.abort();
    this.#pause = pause.signal;
    onAbort(pause.signal, clock.after(leftMs, resume));
    tenure.atEnd(resume);
    if (this.#leases === 1) return;
    let stops: readonly (() => void)[] = [];
    await new Promise<void>((start) => {
      this.#onDrained = start;
      stops = [clock.after(drainMs, start), onAbort(pause.signal, start), onAbort(stopping, start)];
    });
    for (const stop of stops) stop();
  }
}
