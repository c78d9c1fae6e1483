/**
 * Makes room for a *trial*, the last attempt of a suspect, because any crash in it fails the job.
 *
 * Invariants:
 * - Suspects that follow each other are a *series*, which is logged once.
 * - A worker pauses only within `pauseMs` of the first trial of a series, and no other worker does.
 */
import { type Clock, CopseError } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import { warn } from "../waiting/report.ts";
import type { JobLease } from "./lease.ts";

/** With the hub's tick and a reconnect, new jobs start again within a minute. */
const pauseMs = 55_000;
/** How long a trial waits for jobs that were running before it. */
const drainMs = 20_000;

export class Trials {
  readonly #clock: Clock;
  /** This worker's leases, including those that it has only asked for. */
  #leases = 0;
  #onDrained: () => void = () => {};
  #seriesEndsAt = Number.NEGATIVE_INFINITY;
  #pausesEndAt: number | undefined;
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

  /** Call it for each suspect. */
  announce({ job, tenure }: JobLease): void {
    if (this.#clock.now() >= this.#seriesEndsAt) {
      this.#pausesEndAt = undefined;
      const why =
        "this job was in a crash and is using up its attempts, so it runs alone: other interrupted jobs wait for it, and new jobs for up to a minute";
      // Not to `onError`: programs take its errors for a failed attempt or an outage, and may exit.
      warn(undefined, new CopseError("THROTTLED", why, { path: job.path }));
    }
    tenure.atEnd(() => (this.#seriesEndsAt = this.#clock.now() + pauseMs));
  }

  /** Resolves when the trial may start, its lease has ended, or the worker stops. */
  async makeRoom(
    { tenure }: JobLease,
    stopping: AbortSignal,
    leaseMs: number = Number.POSITIVE_INFINITY,
  ): Promise<void> {
    const clock = this.#clock;
    this.#pausesEndAt ??= clock.now() + pauseMs;
    // The job may need a new job of its queue in order to finish in time.
    const leftMs = Math.min(this.#pausesEndAt - clock.now(), leaseMs / 2);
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
