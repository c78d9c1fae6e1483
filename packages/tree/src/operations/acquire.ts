/**
 * Joins the queue of a lock, and answers whether the new place has to wait (SPEC.md, part L).
 *
 * Invariant: the place is an ordinary ephemeral sequential znode, and passes all checks of a
 * create. So clients that read the queue themselves can share it.
 */

import {
  type Create,
  isRefusal,
  nameOf,
  parentOf,
  type Refusal,
  type Results,
  refuse,
} from "@copse/protocol";
import { type Acquire, folderName } from "@copse/protocol/internal";
import type { Caller } from "../access/acl.ts";
import { permits } from "../access/permission.ts";
import { mayWrite } from "../access/single-write.ts";
import { txnFormat } from "../formats.ts";
import { besides } from "../queues.ts";
import { isTransientPlace, sweptFoldersOf, topFolderOf } from "../transient.ts";
import { createOf, createOwned } from "./owned.ts";
import type { Work } from "./work.ts";

export function placeCreateOf({ path, value, acl }: Acquire): Create {
  return createOf(path, { value, acl, isEphemeral: true, isSequential: true });
}

export function acquire(
  work: Work,
  write: Acquire,
  caller: Caller,
  session: string,
  isFull: boolean = hasNoPermit(work, write),
): Results["acquire"] | Refusal {
  const { tree } = work;
  const folder = parentOf(write.path);
  const create = placeCreateOf(write);
  const blocker = tree.queues.at(folder)?.blockerOf(write.lane);
  const { znode, missing } = tree.findNearest(folder);
  // A client that has lost its connection reads the queue, so it must be able to.
  const acl = missing.length === 0 ? znode.acl : tree.acls.inherited(znode.acl);
  const isOwnAcl = missing.length > 0 && write.acl !== null;
  if (!isOwnAcl && !permits(tree, "read", folder, acl, caller))
    return refuse("NO_AUTH", "needs the permission to read", folder);
  if (tree.rules?.grants(blocker?.path ?? `${write.path}0`, "read", caller) === false)
    return refuse("NO_AUTH", "rules hide some of the children, and a waiter must see all", folder);
  if ((write.isTry && blocker !== undefined) || isFull)
    return mayWrite(tree, create, caller)
      ? {}
      : refuse("NO_AUTH", "needs the permission to create", write.path);
  const hasTransientAncestors = write.acl === null && isTransientPlace(nameOf(write.path));
  const isRevised = hasTransientAncestors && work.format >= txnFormat.recentSets;
  const topFolder = isRevised ? topFolderOf(folder) : null;
  const mode = { hasTransientAncestors, topFolder, skipsTakenNames: true, isOfLock: true };
  const created = createOwned(work, create, caller, session, mode);
  if (isRefusal(created)) return created;
  if (isRevised) tree.sweptFolders ??= sweptFoldersOf();
  // An earlier lock may have created it as a transient folder.
  if (topFolder !== null) tree.persist(tree.find(topFolder)!);
  const place = { path: created.path!, czxid: work.zxid };
  return blocker === undefined ? place : { ...place, waitsFor: blocker.znode.name };
}

/** Whoever holds the semaphore's own lock may already have seen the free permit. */
function hasNoPermit({ tree: { queues } }: Work, { path, permits }: Acquire): boolean {
  if (permits === null) return false;
  const leases = parentOf(path);
  const waiting = queues.at(besides(leases, folderName.turns))?.count("lock") ?? 0;
  return waiting > 0 || (queues.at(leases)?.count("lease") ?? 0) >= permits;
}
