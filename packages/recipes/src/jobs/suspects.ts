/**
 * Keeps the jobs of a crash apart. A crash interrupts all jobs of a process, so together they would
 * all use up their attempts. A job that was in a crash and has used half of them is a *suspect*.
 *
 * Invariants:
 * - Only a take that has the *turn* can get a suspect. A worker has one turn at a time, and so has
 *   its client, apart from turns that are older than `apartMs`.
 * - The other suspects stay in the queue, where they lose no attempt and any worker can take them.
 */
import type { Copse } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import type { JobAttempt } from "./attempt.ts";
import type { JobLease } from "./lease.ts";

/** The hub counts crashes up to this number, so a take that allows as many skips no job. */
export const crashesMax = 2;
/** A suspect may be waiting for one of another queue, so it can't hold that back for ever. */
const apartMs = 600_000;
/** Without it, a job with endless attempts would never get away from one that crashes. */
const sharedAttemptsMax = 10;

interface TakeTerms {
  readonly interruptionsMax: number;
  readonly trialAt?: number | undefined;
}

/** Aborts when another worker of the client may have a turn. */
const clientTurns: WeakMap<Copse, AbortSignal> = new WeakMap();

export class Suspects {
  readonly #copse: Copse;
  readonly #attemptsMax: number;
  /** A job with at most this many crashes is no suspect. */
  readonly #harmless: number;
  #turn: { readonly lease: JobLease; readonly over: AbortController } | undefined;
  #areWaiting = false;

  constructor(copse: Copse, attemptsMax: number) {
    this.#copse = copse;
    this.#attemptsMax = attemptsMax;
    this.#harmless = attemptsMax > 2 ? 1 : 0;
  }

  /** Gives the take the turn, if that is free and a job waits for it. */
  termsFor(lease: JobLease): TakeTerms {
    if (!this.nextTurn?.aborted) return { interruptionsMax: this.#harmless };
    const [over, shared] = [new AbortController(), new AbortController()];
    const share = (): void => shared.abort();
    this.#turn = { lease, over };
    clientTurns.set(this.#copse, shared.signal);
    onAbort(shared.signal, this.#copse.clock.after(apartMs, share));
    onAbort(over.signal, share);
    lease.tenure.atEnd(() => this.#endTurn(lease));
    const trialAt = Number.isSafeInteger(this.#attemptsMax) ? this.#attemptsMax : undefined;
    return { interruptionsMax: crashesMax, trialAt };
  }

  /** Call it with the answer to each take. */
  hear({ note }: JobLease, hasSkipped: boolean): void {
    this.#areWaiting = hasSkipped || (note.crashes ?? 0) > this.#harmless;
  }

  /** Undefined unless the hub has skipped a job. It aborts when a take can get that job. */
  get nextTurn(): AbortSignal | undefined {
    if (!this.#areWaiting) return undefined;
    return this.#turn?.over.signal ?? clientTurns.get(this.#copse) ?? AbortSignal.abort();
  }

  /** Returns true for a suspect, which keeps the turn until its lease ends. */
  keep({ lease, count }: JobAttempt): boolean {
    const isShort = count - 1 >= Math.min(this.#attemptsMax / 2, sharedAttemptsMax);
    const isSuspect = isShort && (lease.note.crashes ?? 0) > this.#harmless;
    if (!isSuspect) this.#endTurn(lease);
    return isSuspect;
  }

  #endTurn(lease: JobLease): void {
    const turn = this.#turn;
    if (turn?.lease !== lease) return;
    this.#turn = undefined;
    turn.over.abort();
  }
}
