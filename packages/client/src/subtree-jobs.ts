/**
 * Keeps the delays and the order of jobs while a work queue is copied beside running workers.
 *
 * Invariants:
 * - A worker never sees a job without its delay, because both are written in one txn.
 * - A job that waits for its retry arrives before the rest of its group, and holds it up again.
 */
import { jobDelayedAt, jobSuffixIn } from "@copse/protocol/layouts";
import type { MultiOp } from "./calls/call.ts";
import type { CarriedZnode } from "./calls/carried.ts";
import { nameOf, parentOf } from "./path.ts";

/** The relative path of the job, if this znode is a job's delay. */
export function delayedJobOf({ path, kind }: CarriedZnode): string | undefined {
  return kind?.ttl === undefined ? undefined : jobDelayedAt(`/${path}`)?.slice(1);
}

/**
 * The relative paths of the jobs that wait for a retry, and can hold up a group or a key. Only the
 * delay of a retry has data.
 */
export function retryingJobsIn(znodes: readonly CarriedZnode[]): ReadonlySet<string> {
  const jobs = znodes.flatMap((znode) => (znode.data !== null && delayedJobOf(znode)) || []);
  return new Set(jobs.filter((job) => jobSuffixIn(nameOf(job)) !== ""));
}

/**
 * Parents still come first, and each delay comes directly before its job. A second call changes
 * nothing, also for the rest of an interrupted transfer.
 */
export function inWritingOrder(znodes: readonly CarriedZnode[]): readonly CarriedZnode[] {
  const delays = new Map<string | undefined, CarriedZnode>();
  for (const znode of znodes) delays.set(delayedJobOf(znode), znode);
  delays.delete(undefined);
  if (delays.size === 0) return znodes;
  // A znode with children is no real delay, and must stay in front of them.
  const parents = new Set(znodes.map(({ path }) => parentOf(`/${path}`)));
  for (const [job, { path }] of delays) if (parents.has(`/${path}`)) delays.delete(job);
  const retrying = retryingJobsIn(znodes);
  const paired = new Set(znodes.flatMap(({ path }) => delays.get(path) ?? []));
  // A delay needs the folder `leases`, so these jobs follow all znodes outside their folder.
  const folders = new Set([...delays.keys()].map((job) => parentOf(`/${job}`)));
  const depthOf = (path: string): number =>
    path === "/" ? 0 : depthOf(parentOf(path)) + Number(folders.has(parentOf(path)));
  return znodes
    .filter((znode) => !paired.has(znode))
    .map((znode) => ({ znode, rank: 2 * depthOf(`/${znode.path}`) - +retrying.has(znode.path) }))
    .sort((one, other) => one.rank - other.rank)
    .flatMap(({ znode }) => [delays.get(znode.path) ?? [], znode].flat());
}

/** A job holds up its group only if its version shows an attempt, so a `set` writes its data. */
export function opsOfCreate(
  create: Extract<MultiOp, { readonly op: "create" }>,
  isRetrying: boolean,
): MultiOp[] {
  if (!isRetrying) return [create];
  const { path, data = null } = create;
  return [
    { ...create, data: null },
    { op: "set", path, data },
  ];
}
