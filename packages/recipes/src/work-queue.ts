/**
 * A work queue: each job is processed at least once, by one worker at a time.
 *
 * A job is deleted together with its lease, so a worker that has lost its lease can't finish it. If
 * a worker crashes, another gets the job when its session expires: pass `token` to the resources
 * that the job changes, or make the job safe to repeat.
 */
/// <reference lib="esnext.disposable" preserve="true" />

import {
  type CallOptions,
  type Copse,
  CopseError,
  type Data,
  type Guard,
  isCopseError,
  lookingSignal,
} from "@copse/client";
import { lock } from "./lock.ts";
import { type WaitOptions, withinTime } from "./waiting/acquire.ts";
import { joined, whileNone } from "./waiting/joined.ts";
import { createOwned, type OwnedOptions } from "./waiting/owned.ts";
import { ignoreFailure, removeOwn, vanished } from "./waiting/place.ts";
import { steadily } from "./waiting/steadily.ts";
import { untilSeen } from "./waiting/until-seen.ts";
import { wholeList } from "./waiting/whole-list.ts";

export interface WorkQueueOptions extends OwnedOptions {
  /** Default 10 000. Parallel calls of `put` may exceed it. */
  readonly jobsMax?: number;
  /** After this time a worker loses its job. Default: no limit. */
  readonly leaseMs?: number;
}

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

export interface WorkQueue {
  /** Returns the job's path. @throws CopseError QUOTA_EXCEEDED */
  put(data: Data, options?: CallOptions): Promise<string>;
  /** @throws CopseError TIMEOUT, SESSION_EXPIRED */
  take(options?: Pick<WaitOptions, "signal" | "waitMs">): Promise<Job>;
  /** Waiting and running jobs. */
  size(options?: CallOptions): Promise<number>;
}

/**
 * Returns the queue at `path`.
 * @example
 * const jobs = workQueue(copse, "/queues/resize");
 * await jobs.put("a.png");
 * const job = await jobs.take();
 * await job.done();
 */
export function workQueue(
  copse: Copse,
  path: string,
  { jobsMax = 10_000, leaseMs, acl = copse.acl }: WorkQueueOptions = {},
): WorkQueue {
  const jobs = `${path}/jobs`;
  const size = async (options: CallOptions = {}): Promise<number> =>
    (await copse.exists(jobs, options))?.numChildren ?? 0;
  return {
    size,
    put: async (data, options = {}) => {
      if ((await size(options)) >= jobsMax)
        throw new CopseError(
          "QUOTA_EXCEEDED",
          `the queue is full: ${jobsMax} jobs are waiting or running`,
          { path },
        );
      return (await createOwned(copse, `${jobs}/job-`, data, { ...options, acl, sequential: true }))
        .path;
    },
    take: (options = {}) =>
      withinTime(copse, path, options, async (signal) => {
        for (const parent of [jobs, `${path}/leases`])
          await steadily(copse, signal, () =>
            createOwned(copse, parent, null, { acl, signal }).catch(unlessThere),
          );
        const turn = await lock(copse, `${path}/takers`, { acl, signal });
        try {
          const tryLease = (ended: AbortSignal) => (): Promise<Job | null> =>
            leaseFirst(copse, path, { leaseMs, acl }, turn.guard, ended);
          return await whileNone([signal, turn.signal], (ended) =>
            untilSeen(copse, [jobs, `${path}/leases`], ended, tryLease(ended)),
          );
        } finally {
          turn.close().catch(ignoreFailure);
        }
      }),
  };
}

async function leaseFirst(
  copse: Copse,
  path: string,
  options: { readonly leaseMs: number | undefined; readonly acl: WorkQueueOptions["acl"] },
  turn: Guard,
  signal: AbortSignal,
): Promise<Job | null> {
  const { leaseMs, acl } = options;
  const leased = new Set(await wholeList(copse, `${path}/leases`, { signal }));
  // Includes a free job if one exists.
  const { children } = await copse.children(`${path}/jobs`, { signal, limit: leased.size + 1 });
  const name = children.find((candidate) => !leased.has(candidate));
  if (name === undefined) return null;
  const [job, lease] = [`${path}/jobs/${name}`, `${path}/leases/${name}`];
  const session = copse.sessionSignal;
  try {
    const { data, bytes, stat } = await copse.get(job, { signal });
    // The job's version counts the attempts.
    const ops = [
      { op: "create", path: lease, ephemeral: true, ...(acl && { acl }) },
      { op: "set", path: job, data: bytes ?? data, version: stat.version },
    ] as const;
    const [leasing] = await copse.multi(ops, { signal, guard: turn });
    const held = {
      path: job,
      data,
      bytes,
      attempt: stat.version + 1,
      guard: { path: lease, czxid: leasing.stat.czxid },
    };
    return hold(copse, held, session, leaseMs);
  } catch (error) {
    if (
      (["NO_NODE", "BAD_VERSION", "NODE_EXISTS"] as const).some((code) => isCopseError(error, code))
    ) {
      return leaseFirst(copse, path, options, turn, signal);
    }
    // The lease may have been created.
    if (signal.aborted && !session.aborted)
      copse.delete(lease, { guard: turn }).catch(ignoreFailure);
    throw error;
  }
}

function hold(
  copse: Copse,
  job: Pick<Job, "path" | "data" | "bytes" | "attempt" | "guard">,
  session: AbortSignal,
  leaseMs: number = Number.POSITIVE_INFINITY,
): Job {
  const { guard } = job;
  const ended = new AbortController();
  const until = copse.clock.now() + leaseMs;
  let isEnded = false;
  let cancel = (): void => {};
  const end = (code: "CLOSED" | "TIMEOUT" | "SESSION_EXPIRED", why: string): void => {
    isEnded = true;
    cancel();
    ended.abort(new CopseError(code, why, { path: job.path }));
  };
  let released: Promise<void> | undefined;
  const release = (): Promise<void> => (released ??= removeOwn(copse, guard, session));
  const late = (): void => {
    end("TIMEOUT", `the job's lease ended after ${leaseMs} ms`);
    release().catch(ignoreFailure);
  };
  if (Number.isFinite(leaseMs)) cancel = copse.clock.after(leaseMs, late);
  const checkDeadline = (): void => {
    if (!isEnded && copse.clock.now() >= until) late();
  };
  const { signal } = joined(session, lookingSignal(ended, checkDeadline));
  vanished(copse, guard.path, signal).then(
    () => end("SESSION_EXPIRED", "the lease was deleted"),
    // If the client is closed, the timer would keep its process running.
    () => signal.aborted && cancel(),
  );
  const close = (): Promise<void> => {
    end("CLOSED", "the job was released");
    return release();
  };
  return {
    ...job,
    token: guard.czxid,
    signal,
    done: async () => {
      signal.throwIfAborted();
      const ops = [
        { op: "delete", path: job.path },
        { op: "delete", path: guard.path },
      ] as const;
      await copse.multi(ops, { guard });
      released = Promise.resolve();
      end("CLOSED", "the job is done");
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

function unlessThere(error: unknown): void {
  if (!isCopseError(error, "NODE_EXISTS")) throw error;
}
