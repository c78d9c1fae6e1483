/**
 * Keeps the jobs of a crash apart. A crash interrupts all jobs of a process, so together they would
 * all use up their attempts. A job that was in more than one crash is a *suspect*, and so is one
 * that has only two attempts and was in any.
 *
 * Invariants:
 * - Only a take that has the *turn* can get a suspect. A worker has one turn at a time, and so has
 *   its client, apart from turns that are older than `apartMs`.
 * - The other suspects stay in the queue, where they lose no attempt and any worker can take them.
 * - Turns that follow each other are a *series*, which is logged once.
 * - Until it has used half of its attempts or crashes, a suspect holds back only jobs of its own
 *   worker, and only in the first `holdMs` of a series.
 */
import { type Copse, CopseError } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import { warn } from "../waiting/report.ts";
import type { AttemptTerms, JobAttempt } from "./attempt.ts";
import type { JobLease } from "./lease.ts";

/** The hub sorts jobs by up to this many crashes, so a take that allows as many skips no job. */
export const interruptionsMax = 2;
/** With the hub's tick and a reconnect, the jobs that were held back start within a minute. */
export const holdMs = 55_000;
/** A suspect may be waiting for one of another queue, so it can't hold that back for ever. */
const apartMs = 600_000;
/** Without it, a job with endless attempts would never get away from one that crashes. */
const sharedAttemptsMax = 10;

interface TakeTerms {
  readonly interruptionsMax: number;
  readonly trialAt?: number | undefined;
}

export interface SuspectSeries {
  readonly startedAt: number;
  /** Unless another suspect is taken before. */
  endsAt: number;
  /** Set by its first trial. */
  pausesEndAt?: number;
}

interface SuspectTurn {
  readonly lease: JobLease;
  readonly over: AbortController;
  /** Lets the client's other workers have a turn. */
  readonly share: () => void;
}

/**
 * Names a signal that aborts when another worker of the client may have a turn. It is kept on the
 * client, because its workers may come from two copies of this package.
 */
const turnKey = Symbol.for("copse turn of suspects");

function turnOf(copse: Copse): AbortSignal | undefined {
  return Reflect.get(copse, turnKey);
}

export class Suspects {
  readonly #copse: Copse;
  readonly #attemptsMax: number;
  readonly #crashesMax: number;
  /** A job with at most this many crashes is no suspect. */
  readonly #harmless: number;
  #turn: SuspectTurn | undefined;
  #series: SuspectSeries | undefined;
  #areWaiting = false;

  constructor(copse: Copse, { attemptsMax, crashesMax }: AttemptTerms) {
    this.#copse = copse;
    this.#attemptsMax = attemptsMax;
    this.#crashesMax = crashesMax;
    this.#harmless = attemptsMax > 2 ? 1 : 0;
  }

  /** Gives the take the turn, if that is free and a job waits for it. */
  termsFor(lease: JobLease): TakeTerms {
    if (!this.nextTurn?.aborted) return { interruptionsMax: this.#harmless };
    const [over, shared] = [new AbortController(), new AbortController()];
    const share = (): void => shared.abort();
    this.#turn = { lease, over, share };
    Reflect.set(this.#copse, turnKey, shared.signal);
    onAbort(shared.signal, this.#copse.clock.after(apartMs, share));
    onAbort(over.signal, share);
    lease.tenure.atEnd(() => this.#endTurn(lease));
    // These terms make the hub count the job's crashes (L29).
    if (this.#crashesMax < this.#attemptsMax)
      return { interruptionsMax: this.#crashesMax - 1, trialAt: this.#crashesMax };
    const trialAt = Number.isSafeInteger(this.#attemptsMax) ? this.#attemptsMax : undefined;
    return { interruptionsMax, trialAt };
  }

  /** Call it with the answer to each take. */
  hear({ note }: JobLease, hasSkipped: boolean): void {
    this.#areWaiting = hasSkipped || (note.crashes ?? 0) > this.#harmless;
  }

  /** Undefined unless the hub has skipped a job. It aborts when a take can get that job. */
  get nextTurn(): AbortSignal | undefined {
    if (!this.#areWaiting) return undefined;
    return this.#turn?.over.signal ?? turnOf(this.#copse) ?? AbortSignal.abort();
  }

  /** Returns the series of a suspect. Any other job gives up the turn. */
  keep(
    { lease, count }: JobAttempt,
    leaseMs: number = Number.POSITIVE_INFINITY,
  ): SuspectSeries | undefined {
    const { clock } = this.#copse;
    const turn = this.#turn;
    if (turn?.lease !== lease) return undefined;
    const endTurn = (): void => this.#endTurn(lease);
    if ((lease.note.crashes ?? 0) <= this.#harmless) return void endTurn();
    const series = this.#seriesFor(lease);
    onAbort(turn.over.signal, () => (series.endsAt = clock.now() + holdMs));
    if (count - 1 >= Math.min(this.#attemptsMax / 2, sharedAttemptsMax)) return series;
    if (lease.crashes >= this.#crashesMax / 2) return series;
    turn.share();
    // The job may need another suspect in order to finish in time.
    const leftMs = Math.max(0, series.startedAt + Math.min(holdMs, leaseMs / 2) - clock.now());
    onAbort(turn.over.signal, clock.after(leftMs, endTurn));
    return series;
  }

  #seriesFor({ job }: JobLease): SuspectSeries {
    const now = this.#copse.clock.now();
    if (this.#series !== undefined && now < this.#series.endsAt) return this.#series;
    const why =
      "this job was in a crash, so interrupted jobs may be retried one at a time, and a last attempt runs alone for up to a minute. A higher attemptsMax avoids long waits";
    // Not to `onError`: programs take its errors for a failed attempt or an outage, and may exit.
    warn(undefined, new CopseError("THROTTLED", why, { path: job.path }));
    this.#series = { startedAt: now, endsAt: now + holdMs };
    return this.#series;
  }

  #endTurn(lease: JobLease): void {
    const turn = this.#turn;
    if (turn?.lease !== lease) return;
    this.#turn = undefined;
    turn.over.abort();
  }
}
