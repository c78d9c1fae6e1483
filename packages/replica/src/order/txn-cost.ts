/**
 * The cost of a txn, in znodes that it changes. A txn can't be divided, and blocks the loop of
 * every member while it is applied.
 */
import { type AclItem, demanded, depthOf, type SingleWrite } from "@copse/protocol";
import type { Tree, Txn } from "@copse/tree";
import { type AnyWrite, opOf } from "@copse/tree/internal";

const identitiesPerChange = 4;

export function changesOf(writes: readonly SingleWrite[], tree: Tree): number {
  let sum = 0;
  for (const write of writes) sum += changesOfOne(write, tree);
  return Math.max(1, sum);
}

function changesOfOne(write: SingleWrite, tree: Tree): number {
  switch (write.op) {
    case "create":
      return (write.parents ? depthOf(write.path) : 1) + identitiesIn(write.acl);
    case "setAcl":
      return 1 + identitiesIn(write.acl, write.defaultAcl);
    case "delete":
      return 1 + (write.isRecursive ? (tree.find(write.path)?.descendants ?? 0) : 0);
    case "set":
    case "check":
      return 1;
  }
}

/** In znodes: a few identities take as long as one. */
function identitiesIn(acl: readonly AclItem[] | null, defaults: typeof acl = null): number {
  let count = 0;
  if (acl !== null) for (const item of acl) count += demanded(item).length;
  if (defaults !== null) for (const item of defaults) count += demanded(item).length;
  return Math.floor(count / identitiesPerChange);
}

/** True if the number of changes depends on the state after earlier writes. */
export function findsItsChanges(write: AnyWrite): boolean {
  const op = opOf(write);
  return op.found !== null || op.named(write).some(isRecursiveDelete);
}

export function isRecursiveDelete(write: SingleWrite): boolean {
  return write.op === "delete" && write.isRecursive;
}

/** For filling an entry. The end of a session also deletes its ephemerals. */
export function changesIn(txn: Txn, tree: Tree): number {
  if (txn.kind === "skip") return 1;
  if (txn.kind !== "write")
    return "session" in txn ? 1 + (tree.sessions.get(txn.session)?.ephemerals.size ?? 0) : 1;
  const op = opOf(txn.write);
  // The search would cost as much as the txn, so such a txn simply ends its entry.
  return op.found === null ? changesOf(op.named(txn.write), tree) : Number.POSITIVE_INFINITY;
}
