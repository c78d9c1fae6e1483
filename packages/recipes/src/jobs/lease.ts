/**
 * The lease of one job: an ephemeral with the job's name.
 *
 * Invariant: a job is deleted only together with its lease, so a worker that has lost its lease
 * can't finish the job or declare it failed.
 */
/// <reference lib="esnext.disposable" preserve="true" />
import type { Copse, Guard } from "@copse/client";
import { OwnNotices } from "../waiting/own-notices.ts";
import { ignoreFailure, removeOwn } from "../waiting/own-znode.ts";
import type { OwnedOptions } from "../waiting/owned.ts";
import { nameOf } from "../waiting/paths.ts";
import { ifSupported } from "../waiting/queue-ops.ts";
import { withRetries } from "../waiting/retries.ts";
import { Tenure } from "../waiting/tenure.ts";

export interface Job {
  readonly path: string;
  readonly data: string | null;
  readonly bytes: Uint8Array | null;
  readonly attempt: number;
  readonly token: number;
  /** Aborts before another worker can get the job. */
  readonly signal: AbortSignal;
  /** Writes succeed only while the lease is held. */
  readonly guard: Guard;
  /** Deletes the job. @throws CopseError GUARD_FAILED if the lease was lost */
  done(): Promise<void>;
  /** Returns the job to the queue. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface QueueTerms extends OwnedOptions {
  readonly copse: Copse;
  readonly path: string;
  readonly leaseMs: number | undefined;
}

export type JobFacts = Pick<Job, "path" | "data" | "bytes" | "attempt">;

export class JobLease {
  readonly tenure: Tenure = new Tenure();
  readonly notices: OwnNotices;
  readonly #queue: QueueTerms;
  #own: { readonly guard: Guard; readonly session: AbortSignal } | null = null;
  #job: Job | null = null;
  #released: Promise<void> | undefined;

  constructor(queue: QueueTerms) {
    this.#queue = queue;
    this.notices = new OwnNotices(queue.copse, `${queue.path}/leases`, this.tenure);
  }

  /** Exists after `hold`. */
  get job(): Job {
    return this.#job!;
  }

  /** Call it as soon as the znode exists. */
  begin(guard: Guard): void {
    const session = this.#queue.copse.sessionSignal;
    this.#own = { guard, session };
    this.tenure.endWith(session);
    this.notices.begin(guard);
  }

  hold(facts: JobFacts): this {
    const { tenure } = this;
    const { copse, leaseMs } = this.#queue;
    const { guard } = this.#own!;
    const close = (): Promise<void> => this.release();
    this.notices.keep();
    tenure.limit(copse.clock, leaseMs, facts.path, () => close().catch(ignoreFailure));
    this.#job = {
      ...facts,
      guard,
      token: guard.czxid,
      get signal() {
        return tenure.signal;
      },
      done: () => this.#done(),
      close,
      [Symbol.asyncDispose]: close,
    };
    return this;
  }

  /** Also resolves when the session ends. */
  release(): Promise<void> {
    this.#end("the job was released");
    if (this.#own !== null)
      this.#released ??= removeOwn(this.#queue.copse, this.#own.guard, this.#own.session);
    return this.#released ?? Promise.resolve();
  }

  /** Ends the attempt, but keeps the lease until `release`, so that no worker repeats it yet. */
  async postpone(error: string): Promise<void> {
    this.#end("the attempt has failed");
    const { guard } = this.#own!;
    // Only operators read it, so a full quota may refuse it.
    await this.#queue.copse
      .set(guard.path, JSON.stringify({ error }), { guard })
      .catch(ignoreFailure);
  }

  /** Moves the job to the failed ones. */
  async fail(error: string): Promise<void> {
    const { copse, path, acl } = this.#queue;
    const { guard } = this.#own!;
    const { path: job, data, bytes, attempt: attempts } = this.job;
    this.#end("the job has failed");
    const name = nameOf(job);
    const request = { op: "failJob", path, name, error, acl } as const;
    const failed = `${path}/failed/${name}`;
    const ops = [
      ...this.#deletions,
      { op: "create", path: failed, data: bytes ?? data, acl, parents: true },
      { op: "create", path: `${failed}/error`, data: JSON.stringify({ error, attempts }), acl },
    ] as const;
    await withRetries(copse, undefined, async () => {
      const moved = await ifSupported(copse, () => copse.calls.write(request, { guard }));
      if (moved === undefined) await copse.multi(ops, { guard });
    });
    this.#released = Promise.resolve();
  }

  get #deletions(): readonly { readonly op: "delete"; readonly path: string }[] {
    return [
      { op: "delete", path: this.job.path },
      { op: "delete", path: this.#own!.guard.path },
    ];
  }

  async #done(): Promise<void> {
    const { copse } = this.#queue;
    this.tenure.check();
    await withRetries(copse, undefined, () => {
      // No other worker can get the job by this write, and the worker keeps it if it is refused.
      this.notices.isDeleting = true;
      const deleted = copse.multi(this.#deletions, { guard: this.#own!.guard });
      this.notices.isDeleting = false;
      return deleted;
    });
    this.#released = Promise.resolve();
    this.#end("the job is done");
  }

  #end(why: string): void {
    this.tenure.fail("CLOSED", why, this.#job?.path ?? this.#queue.path);
  }
}
