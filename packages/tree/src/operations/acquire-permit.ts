/**
 * Takes a permit of a semaphore, or joins its waiters (SPEC.md, L22).
 *
 * Invariant: a newcomer leaves a permit for every waiter, so it never takes one that a waiter has
 * been promised.
 */
import { type Guard, isRefusal, parentOf, type Refusal, type Results } from "@copse/protocol";
import { type Acquire, folderName } from "@copse/protocol/internal";
import type { Caller } from "../access/acl.ts";
import { besides } from "../queues.ts";
import { acquire } from "./acquire.ts";
import { schemaRefusal } from "./schema-check.ts";
import type { Work } from "./work.ts";

/** The two places that it may create. */
export function acquiresOf(lease: Acquire): [lease: Acquire, turn: Acquire] {
  const path = `${besides(parentOf(lease.path), folderName.turns)}/lock-`;
  return [lease, { ...lease, path, lane: "lock", permits: null }];
}

/** @param guards have been checked. The session's own place among them becomes the lease */
export function acquirePermit(
  work: Work,
  write: Acquire,
  guards: readonly Guard[],
  caller: Caller,
  session: string,
): Results["acquire"] | Refusal {
  const { tree } = work;
  const [lease, turn] = acquiresOf(write);
  const turns = parentOf(turn.path);
  const own = guards.find(
    ({ path }) => tree.find(path)!.kind.owner === session && parentOf(path) === turns,
  );
  const claims = tree.queues.leasesBeside(turns) + (tree.queues.at(turns)?.count("lock") ?? 0);
  const isFull = own === undefined && claims >= write.permits!;
  const taken = acquire(work, lease, caller, session, isFull);
  if (isRefusal(taken)) return taken;
  if (own !== undefined) work.remove(own.path, tree.find(own.path)!);
  if (!isFull) return taken;
  // The check of schemas ends at its first fault, so the lease's fault must refuse the place too.
  const misfit = schemaRefusal(work, lease.path, write.value, true);
  if (misfit !== null) return misfit;
  work.op = 1;
  const joined = acquire(work, turn, caller, session);
  return isRefusal(joined) ? joined : { ...joined, waitsFor: folderName.leases };
}
