/**
 * The operations on one znode: first every check, in ZooKeeper's order (SPEC.md, O20), then the
 * change.
 *
 * Invariants:
 * - An operation that refuses has changed nothing.
 * - The text of a refusal is stored with its reply, so it changes only with a new format.
 */

import {
  type Check,
  type Create,
  type Delete,
  isRefusal,
  isReserved,
  joinPath,
  nameOf,
  parentOf,
  type Refusal,
  refuse,
  type SetAcl,
  type SetValue,
  type SingleWrite,
  StatReply,
  sequenceSuffix,
  type Value,
  type WriteResult,
} from "@copse/protocol";
import { type Acl, type Caller, expandAcl, mayDo } from "../access/acl.ts";
import { isAdmin, permits } from "../access/permission.ts";
import { type CreatorBudget, notesKeyOf } from "../creators.ts";
import { txnFormat } from "../formats.ts";
import { type ReservedSetting, reservedKindAt, settingAt } from "../reserved.ts";
import { wasSwept } from "../transient.ts";
import { kindOf, pathOf, persistent, room, statOf, transient, type Znode } from "../znode.ts";
import { asRequested, type CreateMode } from "./create-mode.ts";
import { isOfZookeeper, otherKindRefusal } from "./lock-kinds.ts";
import { dataRefusal, ruleRefusal } from "./rule-check.ts";
import { schemaRefusal } from "./schema-check.ts";
import type { Work } from "./work.ts";

const done: WriteResult = {};

export function operate(
  work: Work,
  write: SingleWrite,
  caller: Caller,
  session: string,
  mode: CreateMode = asRequested,
): WriteResult | Refusal {
  const refusal = ruleRefusal(work.tree, write, caller);
  if (refusal !== null) return refusal;
  switch (write.op) {
    case "create":
      return create(work, write, caller, session, mode);
    case "set":
      return set(work, write, caller);
    case "delete":
      return write.isRecursive
        ? deleteRecursively(work, write, caller)
        : remove(work, write, caller);
    case "setAcl":
      return setAcl(work, write, caller);
    case "check":
      return check(work, write, caller);
  }
}

const ancestorsMax = 10_000;

function create(
  work: Work,
  write: Create,
  caller: Caller,
  session: string,
  mode: CreateMode,
): WriteResult | Refusal {
  const { tree } = work;
  const pattern = write.isSequential ? `${write.path}0` : write.path;
  const setting = settingAt(pattern, work.format);
  const misplaced = isReserved(pattern) ? reservedRefusal(work, setting, pattern, write) : null;
  if (misplaced !== null) return misplaced;
  const given = write.acl === null ? null : expandAcl(write.acl, caller, write.path, work.format);
  if (given !== null && isRefusal(given)) return given;
  const parentPath = parentOf(pattern);
  const { znode: nearest, missing } = tree.findNearest(parentPath);
  if (missing.length > 0 && !write.parents)
    return wasSwept(tree.sweptFolders, parentPath, missing.length)
      ? operate(work, { ...write, parents: true }, caller, session, mode)
      : refuse("NO_NODE", "the parent does not exist", parentPath);
  if (!mayDo(nearest.acl, "create", caller)) return noAuth("create", write.path);
  const number =
    missing.length > 0
      ? tree.brokenLocks.firstNumberOf(parentPath)
      : nextNumberOf(mode, write, nearest);
  const path = write.isSequential
    ? write.path + sequenceSuffix(number) + (mode.suffix ?? "")
    : write.path;
  if (path === "/" || (missing.length === 0 && nearest.child(nameOf(path)) !== undefined))
    return refuse("NODE_EXISTS", "the znode exists", path);
  if (nearest.kind.owner !== null)
    return refuse("NO_CHILDREN_FOR_EPHEMERALS", "an ephemeral has no children", path);
  if (write.counter !== undefined && !isAdmin(tree, caller, work.isWorldAdmin))
    return refuse("NO_AUTH", "counter is for those who may administer the root", path);
  const { value, isEphemeral, isContainer, ttl } = write;
  const znodes = mode.needsNoRoom ? 0 : missing.length + 1;
  const bytes = mode.needsNoRoom ? 0 : (value?.bytes ?? 0);
  const checksKind =
    isEphemeral && work.format >= txnFormat.lockKinds && (mode.isOfLock || isOfZookeeper(session));
  const refusal =
    (checksKind ? otherKindRefusal(work, path, session) : null) ??
    limitRefusal(work, write, path, missing.length, session) ??
    (setting === null
      ? quotaRefusal(work, path, znodes, bytes)
      : settingRefusal(work, setting, path, value, caller)) ??
    dataRefusal(tree, path, "create", caller, { isEphemeral, value, bytesBefore: 0 }) ??
    creatorRefusal(work, write, path, znodes, bytes) ??
    (mode.skipsSchemas ? null : schemaRefusal(work, write.path, value, write.isSequential));
  if (refusal !== null) return refusal;
  if (missing.length === 0 && number > nearest.creations) tree.raiseCounter(nearest, number);
  const inherited = tree.acls.inherited(nearest.acl);
  const parent =
    missing.length > 0 ? createAncestors(work, nearest, missing, inherited, mode) : nearest;
  const { origin, revived } = mode;
  const items = revived?.acl.items ?? given;
  const acl = items === null ? inherited : tree.acls.of(items, revived?.acl.defaultItems ?? null);
  const kind = write.isRoom ? room : kindOf(isEphemeral ? session : null, ttl ?? 0, isContainer);
  const born = origin ? { value, acl, kind, ...origin } : { value, acl, kind };
  const isCopy = write.mtime !== undefined && work.format >= txnFormat.keptTimes;
  const time = isCopy ? Math.min(write.mtime, tree.time) : tree.time;
  const stat = work.create(path, parent, born, revived?.creations ?? write.counter, time);
  return new StatReply(work.zxid, path, stat);
}

/** The folder of another lock may have the name that the next place would get. */
function nextNumberOf({ skipsTakenNames }: CreateMode, { path }: Create, parent: Znode): number {
  let number = parent.creations;
  while (skipsTakenNames && parent.child(nameOf(path) + sequenceSuffix(number))) number++;
  return number;
}

/** @param path with a digit in place of the number of a sequential znode */
function reservedRefusal(
  { format }: Work,
  setting: ReservedSetting | null,
  path: string,
  write: Create,
): Refusal | null {
  if (setting === null) return reserved(write.path);
  const faulty = (fault: string): Refusal => refuse("BAD_ARGUMENTS", fault, write.path);
  const { value, isEphemeral, isSequential, isContainer, ttl } = write;
  if (isEphemeral || isSequential || isContainer || write.isRoom || ttl !== null)
    return faulty(setting.notPlain);
  if (isReserved(path.slice(reservedKindAt(path)!.root.length)))
    return faulty(setting.forReservedPath);
  const fault = setting.dataFault(value, format);
  return fault === null ? null : faulty(fault);
}

function limitRefusal(
  work: Work,
  { isEphemeral }: Create,
  path: string,
  ancestors: number,
  session: string,
): Refusal | null {
  const { sessions, limits } = work.tree;
  if (isEphemeral && (sessions.get(session)?.ephemerals.size ?? 0) >= limits.ephemerals)
    return refuse("QUOTA_EXCEEDED", `a session has at most ${limits.ephemerals} ephemerals`, path);
  return work.ancestors + ancestors > ancestorsMax
    ? refuse("TOO_LARGE", `parents creates at most ${ancestorsMax} ancestors in one txn`, path)
    : null;
}

function quotaRefusal(work: Work, path: string, znodes: number, bytes: number): Refusal | null {
  const full = work.tree.quotas.exceeded(path, znodes, bytes);
  return full === null ? null : refuse("QUOTA_EXCEEDED", `the quota of ${full} is used up`, path);
}

/** A znode without data is only the way to settings below it, and does not count. */
function settingRefusal(
  work: Work,
  setting: ReservedSetting,
  path: string,
  value: Value | null,
  caller: Caller,
): Refusal | null {
  return (
    setting.permissionRefusal(work, path, caller) ??
    (value === null ? null : setting.countRefusal(work, path))
  );
}

function creatorRefusal(
  { tree, budget }: Work,
  { isEphemeral }: Create,
  path: string,
  znodes: number,
  bytes: number,
): Refusal | null {
  if (budget === null) return null;
  const beyond = tree.creators.exceeded(budget, { znodes, bytes, ephemerals: isEphemeral ? 1 : 0 });
  return beyond === null ? null : refuse("QUOTA_EXCEEDED", `the creator has ${beyond}`, path);
}

/** Returns the last one. */
function createAncestors(
  work: Work,
  top: Znode,
  names: readonly string[],
  acl: Acl,
  { hasTransientAncestors, topFolder }: CreateMode,
): Znode {
  work.ancestors += names.length;
  let [parent, path] = [top, pathOf(top)];
  for (const name of names) {
    path = joinPath(path, name);
    const kind = hasTransientAncestors && path !== topFolder ? transient : persistent;
    work.create(path, parent, { value: null, acl, kind });
    parent = parent.child(name)!;
  }
  return parent;
}

function set(work: Work, write: SetValue, caller: Caller): WriteResult | Refusal {
  const znode = settable(work, write, caller);
  if (isRefusal(znode)) return znode;
  return new StatReply(work.zxid, null, work.setValue(write.path, znode, write.value));
}

/** All checks of a set but that of the rules' permission. */
export function settable(work: Work, write: SetValue, caller: Caller): Znode | Refusal {
  const { path, version, value } = write;
  const setting = settingAt(path, work.format);
  if (setting === null && isReserved(path)) return reserved(path);
  const fault = setting?.dataFault(value, work.format) ?? null;
  if (fault !== null) return refuse("BAD_ARGUMENTS", fault, path);
  const znode = work.tree.find(path);
  if (znode === undefined) return noNode(path);
  if (!mayDo(znode.acl, "write", caller)) return noAuth("write", path);
  if (version !== -1 && version !== znode.version) return badVersion(work, path, znode, caller);
  const longer = (value?.bytes ?? 0) - znode.dataLength;
  const full =
    setting === null
      ? quotaRefusal(work, path, 0, longer)
      : settingRefusal(work, setting, path, value, caller);
  if (full !== null) return full;
  const dataFault = dataRefusal(work.tree, path, "write", caller, {
    isEphemeral: false,
    value,
    bytesBefore: znode.dataLength,
  });
  if (dataFault !== null) return dataFault;
  const budget = ownBudgetOf(work, znode);
  const beyond =
    budget && work.tree.creators.exceeded(budget, { znodes: 0, bytes: longer, ephemerals: 0 });
  if (beyond !== null) return refuse("QUOTA_EXCEEDED", `its creator has ${beyond}`, path);
  return schemaRefusal(work, path, value) ?? znode;
}

/** Null if the znode counts for another creator than the writer. */
function ownBudgetOf({ budget }: Work, { creator }: Znode): CreatorBudget | null {
  if (budget === null || creator === null) return null;
  if (creator.key === budget.creator) return budget;
  return creator.key === notesKeyOf(budget.creator) ? { ...budget, creator: creator.key } : null;
}

function setAcl(work: Work, write: SetAcl, caller: Caller): WriteResult | Refusal {
  const { path, version } = write;
  if (isReserved(path) && settingAt(path, work.format) === null) return reserved(path);
  const { acls } = work.tree;
  const items = write.acl === null ? null : expandAcl(write.acl, caller, path, work.format);
  if (items !== null && isRefusal(items)) return items;
  const given = write.defaultAcl ?? null;
  const defaults =
    given === null || given.length === 0
      ? null
      : expandAcl(given, caller, path, Math.max(work.format, txnFormat.stricterChecks));
  if (defaults !== null && isRefusal(defaults)) return defaults;
  const znode = work.tree.find(path);
  if (znode === undefined) return noNode(path);
  if (!mayDo(znode.acl, "admin", caller)) return noAuth("admin", path);
  if (version !== -1 && version !== znode.aversion) return badVersion(work, path, znode, caller);
  const acl = acls.of(items ?? znode.acl.items, given === null ? znode.acl.defaultItems : defaults);
  if (path === "/" && work.format >= txnFormat.stricterChecks && !mayDo(acl, "admin", caller)) {
    return refuse("BAD_ARGUMENTS", "acl: the caller would lose admin on the root", path);
  }
  return new StatReply(work.zxid, null, work.setAcl(path, znode, acl));
}

function check(work: Work, write: Check, caller: Caller): WriteResult | Refusal {
  const { path, version } = write;
  const znode = work.tree.find(path);
  if (znode === undefined) return noNode(path);
  if (!mayDo(znode.acl, "read", caller)) return noAuth("read", path);
  return version !== -1 && version !== znode.version ? badVersion(work, path, znode, caller) : done;
}

function deletable(work: Work, write: Delete, caller: Caller): Znode | Refusal {
  const { path, version } = write;
  const setting = settingAt(path, work.format);
  // The root of a kind stays, because clients can't change the children of `/copse`.
  const isWritable = setting !== null && path !== reservedKindAt(path)?.root;
  if (path === "/" || (isReserved(path) && !isWritable)) return reserved(path);
  const parent = work.tree.find(parentOf(path));
  if (parent === undefined) return noNode(path);
  if (!mayDo(parent.acl, "delete", caller)) return noAuth("delete", path);
  const znode = parent.child(nameOf(path));
  if (znode === undefined) return noNode(path);
  const refusal = setting?.permissionRefusal(work, path, caller) ?? null;
  if (refusal !== null) return refusal;
  return version !== -1 && version !== znode.version
    ? badVersion(work, path, znode, caller)
    : znode;
}

/** True if the hub has only been faster than a client that cleans up after its lock. */
function deleteSwept(work: Work, { path, version }: Delete, caller: Caller): boolean {
  const { znode, missing } = work.tree.findNearest(path);
  if (version > 0 || !wasSwept(work.tree.sweptFolders, path, missing.length)) return false;
  if (!mayDo(znode.acl, "delete", caller)) return false;
  work.forgetSwept(path);
  return true;
}

function remove(work: Work, write: Delete, caller: Caller): WriteResult | Refusal {
  const znode = deletable(work, write, caller);
  if (isRefusal(znode)) return deleteSwept(work, write, caller) ? done : znode;
  if (znode.numChildren > 0) return refuse("NOT_EMPTY", "the znode has children", write.path);
  work.remove(write.path, znode);
  if (znode.kind.owner === null) work.forgetSwept(write.path);
  return done;
}

function deleteRecursively(work: Work, write: Delete, caller: Caller): WriteResult | Refusal {
  const { path } = write;
  const top = deletable(work, write, caller);
  if (isRefusal(top)) return deleteSwept(work, write, caller) ? { deleted: 1 } : top;
  const count = top.descendants + 1;
  const max = work.tree.limits.recursiveDeletes;
  if (count > max)
    return refuse(
      "TOO_LARGE",
      `a recursive delete removes at most ${max} znodes; this one would delete ${count}`,
      path,
    );
  const doomed: Znode[] = [];
  const stack: { readonly znode: Znode; readonly items: Iterator<Znode, undefined> | null }[] = [
    unvisited(top),
  ];
  while (stack.length > 0) {
    const { znode, items } = stack[stack.length - 1]!;
    const next = items?.next();
    if (next !== undefined && !next.done) {
      stack.push(unvisited(next.value));
      continue;
    }
    if (znode.numChildren > 0 && !mayDo(znode.acl, "delete", caller)) {
      return noAuth(
        "delete",
        work.format >= txnFormat.stricterChecks
          ? visiblePath(work, znode, top, path, caller)
          : pathOf(znode),
      );
    }
    doomed.push(znode);
    stack.pop();
  }
  const paths = doomed.map(pathOf);
  const setting = settingAt(path, work.format);
  for (const at of setting === null ? [] : paths) {
    const refusal = setting!.permissionRefusal(work, at, caller);
    if (refusal !== null) return refusal;
  }
  for (const [at, znode] of doomed.entries()) work.remove(paths[at]!, znode);
  for (const at of paths) work.forgetSwept(at);
  return { deleted: count };
}

/** Cuts the path after the last name that the caller may list. */
function visiblePath(
  { tree }: Work,
  znode: Znode,
  top: Znode,
  path: string,
  caller: Caller,
): string {
  let visible = znode;
  for (let at = znode; at !== top; at = at.parent!) {
    const isListed =
      mayDo(at.parent!.acl, "read", caller) &&
      tree.rules?.grants(pathOf(at), "read", caller) !== false;
    if (!isListed) visible = at.parent!;
  }
  return visible === top ? path : pathOf(visible);
}

function unvisited(znode: Znode): {
  readonly znode: Znode;
  readonly items: Iterator<Znode, undefined> | null;
} {
  return { znode, items: znode.children === null ? null : znode.children.after(null) };
}

function noNode(path: string): Refusal {
  return refuse("NO_NODE", "the znode does not exist", path);
}

function noAuth(permission: string, path: string): Refusal {
  return refuse("NO_AUTH", `needs the permission to ${permission}`, path);
}

function reserved(path: string): Refusal {
  return refuse("BAD_ARGUMENTS", "the path is reserved", path);
}

function badVersion({ tree }: Work, path: string, znode: Znode, caller: Caller): Refusal {
  const refusal = refuse("BAD_VERSION", "the znode has another version", path);
  return permits(tree, "read", path, znode.acl, caller)
    ? { ...refusal, stat: statOf(znode) }
    : refusal;
}

export function removeEphemerals(work: Work, paths: readonly string[]): void {
  for (const path of paths) {
    const znode = work.tree.find(path);
    if (znode !== undefined) work.remove(path, znode);
  }
}
