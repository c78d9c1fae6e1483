/** Reverts changes with writes that a client could send. If one is refused, none is applied. */
import {
  comparePaths,
  type Forget,
  isRefusal,
  isSameValue,
  isWithin,
  type Refusal,
  refuse,
  type SingleWrite,
  type Undo,
  type Value,
  type WriteResult,
} from "@copse/protocol";
import type { Caller } from "../access/acl.ts";
import { permits } from "../access/permission.ts";
import {
  isSameState,
  stateOf,
  type ZnodeChange,
  type ZnodeHistory,
  type ZnodeState,
} from "../history/change.ts";
import type { HistorySelection } from "../history/history-store.ts";
import { couldRead, mayFollow } from "../history/sight.ts";
import type { Tree } from "../tree.ts";
import { operate } from "./operation.ts";
import type { Work } from "./work.ts";

interface ZnodeRevert {
  /** The states before the first change, and after the last. */
  to: ZnodeState | null;
  readonly from: ZnodeState | null;
  readonly zxid: number;
}

export function undo(
  work: Work,
  { path, scope, since, until }: Undo,
  caller: Caller,
  session: string,
): WriteResult | Refusal {
  const { tree } = work;
  const found = select(tree, { path, isTree: scope === "tree", since, until }, caller);
  if (isRefusal(found)) return found;
  if (tree.history.hasSchemas && newestOf(found) > (work.schemas?.zxid ?? 0)) {
    work.isUnchecked = true;
    return refuse("SCHEMA", "a change is newer than the check", path);
  }
  for (const [{ path: at }, { from }] of found) {
    const znode = tree.find(at);
    const now = znode === undefined ? null : stateOf(znode);
    if (!isSameState(now, from)) return refuse("BAD_VERSION", "the znode has changed since", at);
  }
  let refusal: Refusal | null = null;
  tree.atomically(() => {
    refusal = revert(work, found, caller, session);
    return refusal === null;
  });
  return refusal ?? { znodes: found.size };
}

function newestOf(found: ReadonlyMap<ZnodeHistory, ZnodeRevert>): number {
  let newest = 0;
  for (const { zxid } of found.values()) newest = Math.max(newest, zxid);
  return newest;
}

export function undoneData(
  tree: Tree,
  { path, scope, since, until }: Undo,
  caller: Caller,
): readonly (readonly [path: string, value: Value | null])[] {
  const found = select(tree, { path, isTree: scope === "tree", since, until }, caller);
  if (isRefusal(found)) return [];
  return Array.from(found, ([znode, { to }]) => [znode.path, to?.value ?? null]);
}

function select(
  tree: Tree,
  selection: HistorySelection,
  caller: Caller,
): ReadonlyMap<ZnodeHistory, ZnodeRevert> | Refusal {
  const { path, isTree, since, until } = selection;
  const { history } = tree;
  const found = new Map<ZnodeHistory, ZnodeRevert>();
  const isCovered = history.covering(path) !== null;
  const { recursiveDeletes } = tree.limits;
  let count = 0;
  let refusal: Refusal | null = null;
  history.visit(selection, (change, { isPartial }) => {
    const { znode, was, is } = change;
    const known = found.get(znode);
    if (known === undefined && !isWithin(znode.path, path)) return true;
    refusal =
      !isCovered && isPartial
        ? noHistory(path, "one of the txns also changed znodes without a history")
        : refusalOf(tree, change, caller, known !== undefined);
    if (++count > recursiveDeletes)
      refusal = refuse("TOO_LARGE", `an undo reverts at most ${recursiveDeletes} changes`, path);
    if (known === undefined) found.set(znode, { from: is, to: was, zxid: change.zxid });
    else known.to = was;
    return refusal === null;
  });
  if (refusal !== null) return refusal;
  if (found.size === 0) return noHistory(path, "there is no such change");
  // Only a single txn shows which of its changes were dropped.
  if (until > since + 1 && history.isIncomplete(path, isTree, since))
    return noHistory(path, "some of the changes are no longer kept");
  return found;
}

function refusalOf(
  tree: Tree,
  change: ZnodeChange,
  caller: Caller,
  isFollowed: boolean,
): Refusal | null {
  const { path, was, is } = change;
  if (!change.isKept) return noHistory(path, "a change is no longer kept");
  if (!(isFollowed || mayFollow(tree, path, caller)) || !couldRead(tree, change, caller))
    return refuse("NO_AUTH", "may not see a change", path);
  return was?.isForgotten === true || is?.isForgotten === true
    ? noHistory(path, "the data was forgotten")
    : null;
}

/** Creates parents before their children, and deletes them after. */
function revert(
  work: Work,
  found: ReadonlyMap<ZnodeHistory, ZnodeRevert>,
  caller: Caller,
  session: string,
): Refusal | null {
  const reverted = Array.from(found, ([{ path }, { to }]) => ({ path, to }));
  const sorted = reverted.sort((one, other) => comparePaths(one.path, other.path));
  const deleted = sorted.filter(({ to }) => to === null).reverse();
  for (const { path } of deleted) {
    if (work.tree.find(path) === undefined) continue;
    const refusal = run({ op: "delete", path, version: -1, isRecursive: false });
    if (refusal !== null) return refusal;
  }
  for (const { path, to } of sorted) {
    const refusal = to === null ? null : bringBack(path, to);
    if (refusal !== null) return refusal;
  }
  return null;

  function run(write: SingleWrite): Refusal | null {
    const result = operate(work, write, caller, session);
    return isRefusal(result) ? result : null;
  }

  function bringBack(path: string, { value, acl, creations }: ZnodeState): Refusal | null {
    const znode = work.tree.find(path);
    if (znode !== undefined) {
      const refusal = isSameValue(znode.value, value)
        ? null
        : run({ op: "set", path, value, version: -1 });
      if (refusal !== null || znode.acl.key === acl.key) return refusal;
      const defaultAcl = acl.defaultItems ?? [];
      return run({ op: "setAcl", path, acl: acl.items, defaultAcl, version: -1 });
    }
    const plain = { isEphemeral: false, isSequential: false, isContainer: false, ttl: null };
    work.revived = { path, acl, creations };
    return run({ ...plain, op: "create", path, value, acl: acl.items, parents: false });
  }
}

export function forget(work: Work, { path, until }: Forget, caller: Caller): WriteResult | Refusal {
  const { tree } = work;
  const znode = tree.find(path);
  const acl = znode?.acl ?? tree.history.newestOf(path)?.was?.acl;
  if (acl === undefined)
    return refuse("NO_NODE", "the znode does not exist and has no history", path);
  if (!permits(tree, "admin", path, acl, caller))
    return refuse("NO_AUTH", "needs the permission to admin", path);
  // The state still has the index of the previous entry.
  tree.history.forgottenIndex = tree.index + 1;
  tree.history.forget(path, until ?? work.zxid, znode === undefined ? null : stateOf(znode));
  return {};
}

function noHistory(path: string, why: string): Refusal {
  return refuse("NO_HISTORY", why, path);
}
