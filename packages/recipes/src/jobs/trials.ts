/**
 * Finds out which job crashes its process. A crash interrupts all jobs of the process, so a job
 * that was in one has its last attempt as a *trial*: without the other jobs of its worker, and
 * without another trial in its client. Only a crash in a trial fails a job.
 *
 * Invariant: a worker holds its own jobs back for at most `pauseMs`, and reports that once.
 * Pauses begin at least that far apart. The ordinary jobs of other queues never wait.
 */
import { type Copse, CopseError } from "@copse/client";
import { onAbort } from "../waiting/joined.ts";
import type { JobLease } from "./lease.ts";

/** With the hub's tick and a reconnect, the work is back to normal within a minute. */
export const pauseMs = 55_000;
/** After this part of the pause, a trial no longer waits for jobs that were running before. */
const drainMs = 20_000;

interface ClientTrials {
  /** The start of each trial that is running. */
  readonly running: Map<JobLease, number>;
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
  /** This worker's trials, waiting or running, and its ordinary jobs that are running. */
  readonly #suspects: Set<JobLease> = new Set();
  readonly #ordinary: Set<JobLease> = new Set();
  #pause: AbortController | undefined;
  #pausedAt = Number.NEGATIVE_INFINITY;
  /** A trial has ended here. So even if the others share theirs and crash, the search goes on. */
  #hasProgressed = false;

  constructor(copse: Copse, warn: (error: CopseError) => void) {
    this.#copse = copse;
    this.#warn = warn;
    this.#client = byClient.get(copse) ?? { running: new Map(), waiting: new Set() };
    byClient.set(copse, this.#client);
  }

  /** Undefined unless ordinary jobs must wait. It aborts when they may go on. */
  readonly pause = (): AbortSignal | undefined => this.#pause?.signal;

  /** True if a pause has ended early. The rest of its time may be too short to protect a trial. */
  get isSpent(): boolean {
    const ageMs = this.#copse.clock.now() - this.#pausedAt;
    return this.#suspects.size === 0 && ageMs < pauseMs;
  }

  /** Call it when an ordinary job starts. */
  enter(lease: JobLease): void {
    this.#ordinary.add(lease);
  }

  /**
   * Resolves when the job may start, or must go back.
   * @param mayShare lets it start beside another trial in the end. A crash then decides nothing.
   */
  async admit(lease: JobLease, mayShare: boolean, ended: AbortSignal): Promise<TrialTurn> {
    const { clock } = this.#copse;
    const { running, waiting } = this.#client;
    // A trial that has outlasted its own pause is not worth another one.
    const isHopeless = [...running.values()].some((since) => clock.now() - since >= pauseMs);
    if (this.#suspects.size === 0 && !isHopeless) this.#beginPause(lease);
    this.#suspects.add(lease);
    const drainedAt = this.#pausedAt + drainMs;
    const stops: (() => void)[] = [];
    const admission = await new Promise<TrialTurn>((resolve) => {
      const look = (): void => {
        const isDrained = this.#ordinary.size === 0 || clock.now() >= drainedAt;
        const isAlone = running.size === 0 && isDrained;
        const isDecided = isAlone || ended.aborted || this.#pause === undefined;
        if (!isDecided || !waiting.delete(look)) return;
        resolve(ended.aborted ? "later" : this.#place(lease, isAlone || mayShare));
      };
      waiting.add(look);
      stops.push(onAbort(ended, look), onAbort(this.pause(), look));
      stops.push(clock.after(Math.max(0, drainedAt - clock.now()) + 1, look));
      look();
    });
    for (const stop of stops) stop();
    return admission;
  }

  #place(lease: JobLease, mayBeTried: boolean): TrialTurn {
    const { running } = this.#client;
    if (mayBeTried || this.#hasProgressed) {
      running.set(lease, this.#copse.clock.now());
      return "trial";
    }
    if ([...running.keys()].some((other) => this.#suspects.has(other))) return "later";
    // The trial of another queue may be waiting for this very job.
    this.enter(lease);
    return "ordinary";
  }

  /** Call it when the attempt of any job has ended. */
  leave(lease: JobLease): void {
    this.#ordinary.delete(lease);
    if (this.#client.running.delete(lease)) this.#hasProgressed = true;
    if (this.#suspects.delete(lease) && this.#suspects.size === 0) this.#endPause();
    for (const look of this.#client.waiting) look();
  }

  #beginPause({ job: { path } }: JobLease): void {
    const { clock } = this.#copse;
    this.#pause = new AbortController();
    this.#pausedAt = clock.now();
    const cancel = clock.after(pauseMs, () => this.#endPause());
    onAbort(this.#pause.signal, cancel);
    const why =
      "a process has crashed with this job, so its last attempt runs alone: the other jobs of this worker wait for up to a minute";
    this.#warn(new CopseError("THROTTLED", why, { path }));
  }

  #endPause(): void {
    const pause = this.#pause;
    this.#pause = undefined;
    pause?.abort();
  }
}
