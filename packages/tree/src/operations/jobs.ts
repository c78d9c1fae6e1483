/**
 * The writes of a work queue (SPEC.md, part L). A job is a child of `jobs`, and its lease the
 * ephemeral with the same name in `leases`.
 *
 * Invariants:
 * - The znodes are those that released clients use, so old and new workers share a queue. The
 *   version of a job counts its attempts.
 * - A full quota never keeps a queue from draining. What is exempt is bounded by the jobs, which
 *   the quota has admitted: one lease or one error for each.
 */
import {
  type Create,
  type Guard,
  isRefusal,
  joinPath,
  nameOf,
  parentOf,
  type Refusal,
  refuse,
  type SingleWrite,
  textValue,
  type Value,
  type WriteResult,
} from "@copse/protocol";
import {
  type FailJob,
  folderName,
  jobPrefix,
  type PutJob,
  type TakeJob,
} from "@copse/protocol/internal";
import type { Caller } from "../access/acl.ts";
import { permits } from "../access/permission.ts";
import { mayWrite } from "../access/single-write.ts";
import { besides } from "../queues.ts";
import type { Tree } from "../tree.ts";
import type { Znode } from "../znode.ts";
import { operate } from "./operation.ts";
import { allOrNothing, createOf, createOwned } from "./owned.ts";
import type { Work } from "./work.ts";

const { jobs, leases, failed, takers } = folderName;

export function jobCreateOf({ path, value, acl }: PutJob): Create {
  return createOf(`${path}/${jobs}/${jobPrefix}`, { value, acl, isSequential: true });
}

/** For the audit log. It needs no room, so it also passes when memory is short. */
export function jobsCheckOf({ path }: TakeJob | FailJob): SingleWrite {
  return { op: "check", path: `${path}/${jobs}`, version: -1 };
}

export function putJob(
  work: Work,
  write: PutJob,
  caller: Caller,
  session: string,
): WriteResult | Refusal {
  const { path, jobsMax } = write;
  const create = jobCreateOf(write);
  const size = work.tree.find(parentOf(create.path))?.numChildren ?? 0;
  if (jobsMax !== null && size >= jobsMax && mayWrite(work.tree, create, caller))
    return refuse(
      "QUOTA_EXCEEDED",
      `the queue is full: ${jobsMax} jobs are waiting or running`,
      path,
    );
  const created = createOwned(work, create, caller, session);
  return isRefusal(created) ? created : { path: created.path! };
}

/** The oldest job without a lease. It visits each job with a lease before that one. */
export function freeJobOf(tree: Tree, queue: string): Znode | undefined {
  const top = tree.find(queue);
  const leased = top?.child(leases);
  for (const job of top?.child(jobs)?.children?.after(null) ?? [])
    if (leased?.child(job.name) === undefined) return job;
  return undefined;
}

export function takeJob(
  work: Work,
  { path, acl }: TakeJob,
  caller: Caller,
  session: string,
): WriteResult | Refusal {
  const { tree } = work;
  const folder = `${path}/${jobs}`;
  const { znode, missing } = tree.findNearest(folder);
  const folderAcl = missing.length === 0 ? znode.acl : tree.acls.inherited(znode.acl);
  if (!permits(tree, "read", folder, folderAcl, caller)) return noAuth("read", folder);
  const job = freeJobOf(tree, path);
  if (job === undefined) return {};
  const at = joinPath(folder, job.name);
  for (const permission of ["read", "write"] as const)
    if (!permits(tree, permission, at, job.acl, caller)) return noAuth(permission, folder);
  work.isExempt = true;
  const lease = createOf(`${path}/${leases}/${job.name}`, { acl, isEphemeral: true });
  const created = createOwned(work, lease, caller, session);
  if (isRefusal(created)) return created;
  return { path: at, czxid: work.zxid, attempt: work.setValue(at, job, job.value).version };
}

export function failJob(
  work: Work,
  { path, name, error, acl }: FailJob,
  caller: Caller,
  session: string,
): WriteResult | Refusal {
  const [at, lease] = [`${path}/${jobs}/${name}`, `${path}/${leases}/${name}`];
  const run = (write: SingleWrite): Refusal | null => {
    const result = operate(work, write, caller, session);
    return isRefusal(result) ? result : null;
  };
  const remove = (gone: string): Refusal | null =>
    run({ op: "delete", path: gone, version: -1, isRecursive: false });
  const job = work.tree.find(at);
  work.isExempt = true;
  return allOrNothing(work, () => {
    const refusal = run({ op: "check", path: at, version: -1 }) ?? remove(lease) ?? remove(at);
    if (refusal !== null) return refusal;
    const copy = { value: job!.value, acl, isSequential: true };
    const moved = createOwned(
      work,
      createOf(`${path}/${failed}/${jobPrefix}`, copy),
      caller,
      session,
    );
    if (isRefusal(moved)) return moved;
    const text = JSON.stringify({ error, attempts: job!.version });
    const value = textValue(text, Number.POSITIVE_INFINITY) as Value;
    return run(createOf(`${moved.path}/error`, { value, acl })) ?? { path: moved.path! };
  });
}

export function isLeasePath(path: string): boolean {
  return path.includes(`/${leases}/${jobPrefix}`);
}

/**
 * A released worker that gives up a `take` deletes the lease that it may have created, guarded only
 * by the takers' lock. Workers with `takeJob` do not pass that lock, so the lease may be theirs.
 */
export function foreignLeaseRefusal(
  tree: Tree,
  lease: string,
  guards: readonly Guard[],
  session: string,
): Refusal | null {
  const folder = parentOf(lease);
  const isOfTaker = guards.some(({ path }) => parentOf(path) === besides(folder, takers));
  const owner = isOfTaker && nameOf(folder) === leases ? tree.find(lease)?.kind.owner : null;
  return owner == null || owner === session
    ? null
    : refuse("GUARD_FAILED", "another worker has the lease", lease);
}

function noAuth(permission: string, path: string): Refusal {
  return refuse("NO_AUTH", `needs the permission to ${permission}`, path);
}
