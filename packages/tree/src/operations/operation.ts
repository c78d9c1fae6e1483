/**
 * First every check, in ZooKeeper's order (SPEC.md), then the change. An operation that refuses has
 * changed nothing.
 */
import {
  type Check,
  type Create,
  type Delete,
  historyRoot,
  isRefusal,
  isReserved,
  joinPath,
  nameOf,
  parentOf,
  quotaRoot,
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
import { isPolicyPath, policiesMax, policyOf } from "../history/policy.ts";
import { kindOf, pathOf, persistent, statOf, type Znode } from "../znode.ts";
import { governedBy, isQuotaPath, quotaOf, quotasMax } from "./quota.ts";
import { dataRefusal, ruleRefusal } from "./rule-check.ts";
import { schemaRefusal } from "./schema-check.ts";
import type { Work } from "./work.ts";

const done: WriteResult = {};

export function operate(
  work: Work,
  write: SingleWrite,
  caller: Caller,
  session: string,
): WriteResult | Refusal {
  const refusal = ruleRefusal(work.tree, write, caller);
  if (refusal !== null) return refusal;
  switch (write.op) {
    case "create":
      return create(work, write, caller, session);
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

/** Znodes below the reserved root that clients may create. */
type ReservedKind = "quota" | "policy";

function create(work: Work, write: Create, caller: Caller, session: string): WriteResult | Refusal {
  const { tree } = work;
  const pattern = write.isSequential ? `${write.path}0` : write.path;
  const setting = isReserved(pattern) ? settingAt(work, pattern, write) : null;
  if (setting !== null && typeof setting !== "string") return setting;
  const given = write.acl === null ? null : expandAcl(write.acl, caller, write.path, work.format);
  if (given !== null && isRefusal(given)) return given;
  const parentPath = parentOf(pattern);
  const { znode: nearest, missing } = tree.findNearest(parentPath);
  if (missing.length > 0 && !write.parents)
    return refuse("NO_NODE", "the parent does not exist", parentPath);
  if (!mayDo(nearest.acl, "create", caller)) return noAuth("create", write.path);
  const path = write.isSequential
    ? write.path + sequenceSuffix(missing.length > 0 ? 0 : nearest.creations)
    : write.path;
  if (path === "/" || (missing.length === 0 && nearest.child(nameOf(path)) !== undefined))
    return refuse("NODE_EXISTS", "the znode exists", path);
  if (nearest.kind.owner !== null)
    return refuse("NO_CHILDREN_FOR_EPHEMERALS", "an ephemeral has no children", path);
  if (write.counter !== undefined && !isAdmin(tree, caller, work.isWorldAdmin))
    return refuse("NO_AUTH", "counter is for those who may administer the root", path);
  const { value, isEphemeral, isContainer, ttl } = write;
  const refusal =
    limitRefusal(work, write, path, missing.length, session) ??
    roomRefusal(work, setting, path, value, missing.length + 1, caller) ??
    dataRefusal(tree, path, "create", caller, { isEphemeral, value, bytesBefore: 0 }) ??
    creatorRefusal(work, write, path, missing.length + 1) ??
    schemaRefusal(work, write.path, value, write.isSequential);
  if (refusal !== null) return refusal;
  const inherited = tree.acls.inherited(nearest.acl);
  const parent = missing.length > 0 ? createAncestors(work, nearest, missing, inherited) : nearest;
  const acl = given === null ? inherited : tree.acls.of(given, null);
  const kind = kindOf(isEphemeral ? session : null, ttl ?? 0, isContainer);
  const stat = work.create(path, parent, { value, acl, kind }, write.counter);
  return new StatReply(work.zxid, path, stat);
}

function settingAt(work: Work, path: string, write: Create): ReservedKind | Refusal {
  const isQuota = isQuotaPath(path);
  if (!isQuota && !isWritablePolicy(work, path)) return reserved(write.path);
  const fault = isQuota ? quotaFault(write) : policyFault(write, work.format);
  if (fault !== null) return refuse("BAD_ARGUMENTS", fault, write.path);
  return isQuota ? "quota" : "policy";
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

function roomRefusal(
  work: Work,
  setting: ReservedKind | null,
  path: string,
  value: Value | null,
  znodes: number,
  caller: Caller,
): Refusal | null {
  if (setting === "quota") return quotaRefusal(work, path, value, caller);
  if (setting === "policy") return policyRefusal(work, path, value, caller);
  const full = work.tree.quotas.exceeded(path, znodes, value?.bytes ?? 0);
  return full === null ? null : quotaExceeded(path, full);
}

function creatorRefusal(
  { tree, budget }: Work,
  { value, isEphemeral }: Create,
  path: string,
  znodes: number,
): Refusal | null {
  if (budget === null) return null;
  const more = { znodes, bytes: value?.bytes ?? 0, ephemerals: isEphemeral ? 1 : 0 };
  const beyond = tree.creators.exceeded(budget, more);
  return beyond === null ? null : refuse("QUOTA_EXCEEDED", `the creator has ${beyond}`, path);
}

/** Returns the last one. */
function createAncestors(work: Work, top: Znode, names: readonly string[], acl: Acl): Znode {
  work.ancestors += names.length;
  let [parent, path] = [top, pathOf(top)];
  for (const name of names) {
    path = joinPath(path, name);
    work.create(path, parent, { value: null, acl, kind: persistent });
    parent = parent.child(name)!;
  }
  return parent;
}

function set(work: Work, write: SetValue, caller: Caller): WriteResult | Refusal {
  const { path, version, value } = write;
  const isPolicy = isWritablePolicy(work, path);
  if (isReserved(path) && !isQuotaPath(path) && !isPolicy) return reserved(path);
  const setting = isQuotaPath(path)
    ? quotaOf(value)
    : isPolicy
      ? policyOf(value, work.format >= 11)
      : null;
  if (typeof setting === "string") return refuse("BAD_ARGUMENTS", setting, path);
  const znode = work.tree.find(path);
  if (znode === undefined) return noNode(path);
  if (!mayDo(znode.acl, "write", caller)) return noAuth("write", path);
  if (version !== -1 && version !== znode.version) return badVersion(work, path, znode, caller);
  const longer = (value?.bytes ?? 0) - znode.dataLength;
  const full = isQuotaPath(path)
    ? quotaRefusal(work, path, value, caller)
    : isPolicy
      ? policyRefusal(work, path, value, caller)
      : work.tree.quotas.exceeded(path, 0, longer);
  if (full !== null) return typeof full === "string" ? quotaExceeded(path, full) : full;
  const dataFault = dataRefusal(work.tree, path, "write", caller, {
    isEphemeral: false,
    value,
    bytesBefore: znode.dataLength,
  });
  if (dataFault !== null) return dataFault;
  const isOwn = work.budget !== null && znode.creator?.key === work.budget.creator;
  const beyond = isOwn
    ? work.tree.creators.exceeded(work.budget, { znodes: 0, bytes: longer, ephemerals: 0 })
    : null;
  if (beyond !== null) return refuse("QUOTA_EXCEEDED", `its creator has ${beyond}`, path);
  const misfit = schemaRefusal(work, path, value);
  if (misfit !== null) return misfit;
  return new StatReply(work.zxid, null, work.setValue(path, znode, write.value));
}

function setAcl(work: Work, write: SetAcl, caller: Caller): WriteResult | Refusal {
  const { path, version } = write;
  if (isReserved(path) && !isQuotaPath(path) && !isWritablePolicy(work, path))
    return reserved(path);
  const { acls } = work.tree;
  const items = write.acl === null ? null : expandAcl(write.acl, caller, path, work.format);
  if (items !== null && isRefusal(items)) return items;
  const given = write.defaultAcl ?? null;
  const defaults =
    given === null || given.length === 0
      ? null
      : expandAcl(given, caller, path, Math.max(work.format, 3));
  if (defaults !== null && isRefusal(defaults)) return defaults;
  const znode = work.tree.find(path);
  if (znode === undefined) return noNode(path);
  if (!mayDo(znode.acl, "admin", caller)) return noAuth("admin", path);
  if (version !== -1 && version !== znode.aversion) return badVersion(work, path, znode, caller);
  const acl = acls.of(items ?? znode.acl.items, given === null ? znode.acl.defaultItems : defaults);
  if (path === "/" && work.format >= 3 && !mayDo(acl, "admin", caller)) {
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
  // Clients can't change the znodes above the roots of quotas and policies.
  const isWritable =
    (isQuotaPath(path) && path !== quotaRoot) ||
    (isWritablePolicy(work, path) && path !== historyRoot);
  if (path === "/" || (isReserved(path) && !isWritable)) return reserved(path);
  const parent = work.tree.find(parentOf(path));
  if (parent === undefined) return noNode(path);
  if (!mayDo(parent.acl, "delete", caller)) return noAuth("delete", path);
  const znode = parent.child(nameOf(path));
  if (znode === undefined) return noNode(path);
  if (isQuotaPath(path) && !mayGovern(work, path, caller)) return noAuth("admin", governedBy(path));
  if (isPolicyPath(path) && !isAdmin(work.tree, caller, work.isWorldAdmin))
    return noAuth("admin", "/");
  return version !== -1 && version !== znode.version
    ? badVersion(work, path, znode, caller)
    : znode;
}

function remove(work: Work, write: Delete, caller: Caller): WriteResult | Refusal {
  const znode = deletable(work, write, caller);
  if (isRefusal(znode)) return znode;
  if (znode.numChildren > 0) return refuse("NOT_EMPTY", "the znode has children", write.path);
  work.remove(write.path, znode);
  return done;
}

function deleteRecursively(work: Work, write: Delete, caller: Caller): WriteResult | Refusal {
  const { path } = write;
  const top = deletable(work, write, caller);
  if (isRefusal(top)) return top;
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
        work.format >= 3 ? visiblePath(work, znode, top, path, caller) : pathOf(znode),
      );
    }
    doomed.push(znode);
    stack.pop();
  }
  const paths = doomed.map(pathOf);
  const kept = isQuotaPath(path) ? paths.find((at) => !mayGovern(work, at, caller)) : undefined;
  if (kept !== undefined) return noAuth("admin", governedBy(kept));
  for (const [at, znode] of doomed.entries()) work.remove(paths[at]!, znode);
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

function quotaFault(write: Create): string | null {
  const { path, value, isEphemeral, isSequential, isContainer, ttl } = write;
  if (isEphemeral || isSequential || isContainer || ttl !== null) return "a quota is a plain znode";
  if (isReserved(path.slice(quotaRoot.length))) return "what is reserved has no quota";
  const quota = quotaOf(value);
  return typeof quota === "string" ? quota : null;
}

function isWritablePolicy({ format }: Work, path: string): boolean {
  return format >= 10 && isPolicyPath(path);
}

function policyFault(write: Create, format: number): string | null {
  const { path, value, isEphemeral, isSequential, isContainer, ttl } = write;
  if (isEphemeral || isSequential || isContainer || ttl !== null)
    return "a policy is a plain znode";
  if (isReserved(path.slice(historyRoot.length))) return "reserved paths have no history";
  const policy = policyOf(value, format >= 11);
  return typeof policy === "string" ? policy : null;
}

function policyRefusal(
  work: Work,
  path: string,
  value: Value | null,
  caller: Caller,
): Refusal | null {
  const { tree, isWorldAdmin } = work;
  if (!isAdmin(tree, caller, isWorldAdmin)) return noAuth("admin", "/");
  const isNew = value !== null && (tree.find(path)?.value ?? null) === null;
  return isNew && tree.history.policies + work.policies >= policiesMax
    ? refuse("QUOTA_EXCEEDED", `there are at most ${policiesMax} history policies`, path)
    : null;
}

/** Quotas themselves are not limited. */
function mayGovern({ tree }: Work, path: string, caller: Caller): boolean {
  const governed = governedBy(path);
  return permits(tree, "admin", governed, tree.findNearest(governed).znode.acl, caller);
}

function quotaRefusal(
  work: Work,
  path: string,
  value: Value | null,
  caller: Caller,
): Refusal | null {
  if (!mayGovern(work, path, caller)) return noAuth("admin", governedBy(path));
  const { quotas } = work.tree;
  const isNew = value !== null && !quotas.has(governedBy(path));
  return isNew && quotas.size >= quotasMax
    ? refuse("QUOTA_EXCEEDED", `there are at most ${quotasMax} quotas`, path)
    : null;
}

function quotaExceeded(path: string, full: string): Refusal {
  return refuse("QUOTA_EXCEEDED", `the quota of ${full} is used up`, path);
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

export function removeEphemerals(work: Work, paths: Iterable<string>): void {
  for (const path of [...paths]) {
    const znode = work.tree.find(path);
    if (znode !== undefined) work.remove(path, znode);
  }
}
