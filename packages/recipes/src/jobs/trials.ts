/**
 * Finds out which job crashes its process. A crash interrupts all jobs of the process, so a job
 * that was in one is a *suspect*, and has its last attempt as a *trial*: without the other jobs of
 * its worker, and without another trial in its client. Only a crash in a trial fails a job.
 *
 * Invariants:
 * - A worker holds its ordinary jobs back only during a *round* of `roundMs`, which it reports
 *   once. Those of other queues never wait. Its suspects also wait for the end of a final trial.
 * - A trial is withdrawn before a job of its worker starts beside it, unless it is *final*.
 *   Without that exception, a job that crashes later than a round lasts would never fail.
 */
import { type Copse, CopseError } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import type { JobLease } from "./lease.ts";

/** With the hub's tick and a reconnect, the work is back to normal within a minute. */
export const roundMs = 55_000;
/** How long a trial waits for jobs that were running before it. */
const drainMs = 20_000;

interface RunningTrial {
  readonly lease: JobLease;
  readonly isFinal: boolean;
  readonly since: number;
}

interface ClientTrials {
  running?: RunningTrial | undefined;
  /** Each checks whether its trial may start. */
  readonly waiting: Set<() => void>;
}

/** `ordinary` is an attempt without isolation. */
export type TrialTurn = "trial" | "ordinary" | "later";

const byClient: WeakMap<Copse, ClientTrials> = new WeakMap();

export class Trials {
  readonly #copse: Copse;
  readonly #warn: (error: CopseError) => void;
  readonly #client: ClientTrials;
  /** This worker's suspects, waiting or running, and its attempts without isolation. */
  readonly #suspects: Set<JobLease> = new Set();
  readonly #ordinary: Set<JobLease> = new Set();
  #roundEndsAt = Number.NEGATIVE_INFINITY;
  /** One final trial for each crash ends the search. More would make good jobs wait in line. */
  #hasTried = false;
  #pause: AbortController | undefined;

  constructor(copse: Copse, warn: (error: CopseError) => void) {
    this.#copse = copse;
    this.#warn = warn;
    this.#client = byClient.get(copse) ?? { waiting: new Set() };
    byClient.set(copse, this.#client);
  }

  /** Undefined unless ordinary jobs must wait. It aborts when they may go on. */
  readonly pause = (): AbortSignal | undefined => this.#pause?.signal;

  /** Call it, and await its result, before an attempt without isolation. */
  enter(lease: JobLease): Promise<void> | undefined {
    this.#ordinary.add(lease);
    const { running } = this.#client;
    if (running === undefined || running.isFinal) return undefined;
    const isRival = this.#suspects.has(running.lease) || this.#suspects.has(lease);
    return isRival ? running.lease.endIsolation() : undefined;
  }

  /**
   * Resolves when the suspect may start, or must go back.
   * @param isExtra its last attempt has ended in a crash that decided nothing
   */
  async admit(lease: JobLease, isExtra: boolean, ended: AbortSignal): Promise<TrialTurn> {
    const { clock } = this.#copse;
    const { running, waiting } = this.#client;
    // A trial that has outlasted its own round is not worth another one.
    const isHopeless = running !== undefined && clock.now() - running.since >= roundMs;
    if (this.#suspects.size === 0 && !isHopeless) this.#beginPause(lease);
    this.#suspects.add(lease);
    const stops: (() => void)[] = [];
    const admission = await new Promise<TrialTurn>((resolve) => {
      let hasWaited = false;
      const look = (): void => {
        const turn = ended.aborted ? "later" : this.#turn(hasWaited);
        if (turn === undefined || !waiting.delete(look)) return;
        if (turn === "trial") {
          this.#client.running = { lease, isFinal: isExtra && !this.#hasTried, since: clock.now() };
          this.#hasTried = true;
        }
        resolve(turn);
      };
      const stopWaiting = (): void => {
        hasWaited = true;
        look();
      };
      waiting.add(look);
      stops.push(onAbort(ended, look), onAbort(this.pause(), look));
      stops.push(clock.after(drainMs, stopWaiting));
      look();
    });
    for (const stop of stops) stop();
    return admission;
  }

  /** Call it when the attempt of any job has ended. */
  leave(lease: JobLease): void {
    this.#ordinary.delete(lease);
    if (this.#client.running?.lease === lease) this.#client.running = undefined;
    if (this.#suspects.delete(lease) && this.#suspects.size === 0) this.#endPause();
    for (const look of this.#client.waiting) look();
  }

  /** Undefined while a suspect must wait. */
  #turn(hasWaited: boolean): TrialTurn | undefined {
    const { running } = this.#client;
    if (this.#pause !== undefined)
      return running === undefined && (hasWaited || this.#ordinary.size === 0)
        ? "trial"
        : undefined;
    // The trial of another queue may be waiting for this very job.
    return running?.isFinal && this.#suspects.has(running.lease) ? "later" : "ordinary";
  }

  #beginPause(lease: JobLease): void {
    const { clock } = this.#copse;
    const now = clock.now();
    if (now >= this.#roundEndsAt) {
      this.#roundEndsAt = now + roundMs;
      const why =
        "a process has crashed with this job, so its last attempt runs alone: the other jobs of this worker wait for up to a minute";
      this.#warn(new CopseError("THROTTLED", why, { path: lease.job.path }));
    }
    this.#pause = new AbortController();
    const cancel = clock.after(this.#roundEndsAt - now, () => this.#endPause());
    onAbort(this.#pause.signal, cancel);
  }

  #endPause(): void {
    const pause = this.#pause;
    this.#pause = undefined;
    pause?.abort();
  }
}
