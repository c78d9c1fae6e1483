/** Counts the znodes that a txn changes. It can't be divided, and blocks every member's loop. */
import {
  type AclItem,
  demanded,
  depthOf,
  isWithin,
  type SingleWrite,
  type Undo,
  type Write,
} from "@copse/protocol";
import type { Authenticate, Tree, Txn } from "@copse/tree";

const identitiesPerChange = 4;

export function changesOf(write: Write | SingleWrite | Authenticate, tree: Tree): number {
  switch (write.op) {
    case "multi":
      return changesOfAll(write.ops, tree);
    case "create":
      return (write.parents ? depthOf(write.path) : 1) + identitiesIn(write.acl);
    case "setAcl":
      return 1 + identitiesIn(write.acl, write.defaultAcl);
    case "delete":
      return 1 + (write.isRecursive ? (tree.find(write.path)?.descendants ?? 0) : 0);
    case "undo":
      return undoneBy(write, tree);
    case "set":
    case "check":
    case "reconfig":
    case "stepTime":
    case "auth":
    case "logout":
    case "revoke":
    case "endSession":
    case "forget":
      return 1;
  }
}

function changesOfAll(ops: readonly SingleWrite[], tree: Tree): number {
  return ops.reduce((sum, op) => sum + changesOf(op, tree), 0);
}

function undoneBy({ path, scope, since, until }: Undo, { history, limits }: Tree): number {
  let count = 0;
  history.visit({ path, isTree: scope === "tree", since, until }, (change) => {
    if (isWithin(change.path, path)) count++;
    return count <= limits.recursiveDeletes;
  });
  return Math.max(1, count);
}

/** In znodes: a few identities take as long as one. */
function identitiesIn(acl: readonly AclItem[] | null, defaults: typeof acl = null): number {
  let count = 0;
  if (acl !== null) for (const item of acl) count += demanded(item).length;
  if (defaults !== null) for (const item of defaults) count += demanded(item).length;
  return Math.floor(count / identitiesPerChange);
}

/** True if the number of changes depends on the state after earlier writes. */
export function findsItsChanges(write: Write | SingleWrite): boolean {
  return write.op === "multi"
    ? write.ops.some(findsItsChanges)
    : write.op === "undo" || (write.op === "delete" && write.isRecursive);
}

/** The end of a session also deletes its ephemerals. */
export function changesIn(txn: Txn, tree: Tree): number {
  if (txn.kind === "write") return changesOf(txn.write, tree);
  return "session" in txn ? 1 + (tree.sessions.get(txn.session)?.ephemerals.size ?? 0) : 1;
}
