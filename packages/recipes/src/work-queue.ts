/**
 * A work queue: each job is processed at least once, by one worker at a time.
 *
 * If a worker crashes, another gets the job when its session expires: pass `token` to the resources
 * that the job changes, or make the job safe to repeat.
 */
import {
  type AclItem,
  type CallOptions,
  type Copse,
  CopseError,
  type Data,
  isMasked,
} from "@copse/client";
import type { Job } from "./jobs/lease.ts";
import { Taker } from "./jobs/taker.ts";
import { type QueueWorker, WorkLoops, type WorkOptions } from "./jobs/worker.ts";
import { triesOnce, type WaitOptions, withinTime } from "./waiting/acquire.ts";
import { unlessAborted } from "./waiting/joined.ts";
import { ignoreFailure } from "./waiting/own-znode.ts";
import { createOwned, type OwnedOptions } from "./waiting/owned.ts";
import { ifSupported } from "./waiting/queue-ops.ts";

export type { Job, QueueWorker, WorkOptions };

export interface WorkQueueOptions extends OwnedOptions {
  /** Waiting and running jobs. Default 10 000. */
  readonly jobsMax?: number;
  /** After this time a worker loses its job. Default: no limit. */
  readonly leaseMs?: number;
}

export interface WorkQueue {
  /** Returns the job's path. @throws CopseError QUOTA_EXCEEDED */
  put(data: Data, options?: CallOptions): Promise<string>;
  /** @throws CopseError TIMEOUT, SESSION_EXPIRED */
  take(options?: Pick<WaitOptions, "signal" | "waitMs">): Promise<Job>;
  /** Waiting and running jobs. */
  size(options?: CallOptions): Promise<number>;
}

export interface Workable {
  /**
   * Calls `run` for each job. The job is done when it returns. If it throws, the job is tried again
   * later, and moves to `PATH/failed` after the last attempt.
   * @throws RangeError
   */
  work(run: (job: Job) => unknown, options?: WorkOptions): QueueWorker;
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
): WorkQueue & Workable {
  const taker = new Taker({ copse, path, leaseMs, acl });
  const size = async (options: CallOptions = {}): Promise<number> =>
    (await copse.exists(`${path}/jobs`, options))?.numChildren ?? 0;
  const putByCreate = async (data: Data, options: CallOptions): Promise<{ path: string }> => {
    if ((await size(options)) < jobsMax)
      return createOwned(copse, `${path}/jobs/job-`, data, { ...options, acl, sequential: true });
    const why = `the queue is full: ${jobsMax} jobs are waiting or running`;
    throw new CopseError("QUOTA_EXCEEDED", why, { path });
  };
  // The wire has only integers, and no bound means any number of jobs.
  const bound = jobsMax > Number.MAX_SAFE_INTEGER ? undefined : Math.max(0, Math.ceil(jobsMax));
  return {
    size,
    put: async (data, options = {}) => {
      const request = {
        op: "putJob",
        path,
        ...copse.calls.encodeData(data ?? null),
        acl,
        jobsMax: bound,
      } as const;
      const put = await ifSupported(copse, () => copse.calls.write(request, options));
      return (put ?? (await putByCreate(data, options))).path;
    },
    take: (options = {}) =>
      withinTime(copse, path, options, async (signal) => {
        const taking = taker.take(signal, triesOnce(options));
        const lease = await unlessAborted(signal, taking).catch((error: unknown) => {
          // A job that arrives after the abort must go to another worker.
          taking.then((late) => late?.release()).catch(ignoreFailure);
          throw error;
        });
        if (lease === null) throw new CopseError("TIMEOUT", "no job is free", { path });
        return lease.job;
      }),
    work: (run, options = {}) => new WorkLoops(copse, taker, run, options),
  };
}

/**
 * Puts a failed job back at the end of its queue, with no attempts. Returns its new path.
 * @param name a child of `PATH/failed`
 * @throws CopseError NO_NODE
 * @example
 * const failed = await copse.children("/queues/resize/failed").catch(() => ({ children: [] }));
 * for (const name of failed.children) await retryJob(copse, "/queues/resize", name);
 */
export async function retryJob(copse: Copse, path: string, name: string): Promise<string> {
  const failed = `${path}/failed/${name}`;
  const { data, bytes, stat } = await copse.get(failed);
  const { acl } = await copse.getAcl(failed);
  // Others can't give an ACL whose secrets they don't see, so the client's own one applies.
  const kept = acl.some(isMasked) ? {} : { acl: acl as readonly AclItem[] };
  const [, created] = await copse.multi(
    [
      { op: "delete", path: failed, recursive: true },
      {
        op: "create",
        path: `${path}/jobs/job-`,
        data: bytes ?? data,
        sequential: true,
        parents: true,
        ...kept,
      },
    ],
    { guard: { path: failed, czxid: stat.czxid } },
  );
  return created.path;
}
