/**
 * The refusals of a write that this member decides before it proposes anything: they depend on its
 * configuration or memory, so they can't be decided when the txn is applied.
 *
 * Invariant: only a new write is refused here. A repeated one may have been applied before, and
 * must get its first reply.
 */
import {
  isWithin,
  type Refusal,
  type Request,
  refuse,
  type SingleWrite,
  withUniqueAcls,
} from "@copse/protocol";
import { expandedFault, isPolicyPath, type Session, type Tree, touchesQuota } from "@copse/tree";
import { mayWrite, opOf } from "@copse/tree/internal";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { changesOf, isRecursiveDelete } from "../order/txn-cost.ts";
import { growthRefusal } from "./growth.ts";

export interface WriteBoundsState {
  readonly tree: Tree;
  readonly visibility: VisibilityCheck;
  readonly budgets: Pick<Budgets, "keepsTooMuch" | "refusalToKeep" | "pressures" | "refused">;
  readonly reservedRoot?: string;
}

export type WriteOpRequest = Extract<Request, { readonly kind: "write" }>;

/** Comes before all other work for a write, also before its single writes are searched. */
export function hiddenRefusal(
  { tree, visibility }: WriteBoundsState,
  { caller }: Connection,
  { write, guards }: WriteOpRequest,
): Refusal | null {
  const op = opOf(write);
  for (const { path } of guards)
    if (visibility.isAboutHidden(path, caller))
      return refuse("NO_AUTH", "a guard needs the permission to read", path);
  const named = op.named(write);
  for (let index = 0; index < named.length; index++) {
    const { op: name, path } = named[index]!;
    if (name !== "check" && !isPolicyPath(path)) continue;
    // The tree would let anyone lock the admins out of a policy.
    if (name === "setAcl" ? visibility.isAdmin(caller) : !visibility.isAboutHidden(path, caller))
      continue;
    const refusal =
      name === "check"
        ? refuse("NO_AUTH", "needs the permission to read", path)
        : refuse("NO_AUTH", "needs the permission to admin", "/");
    return write.op === "multi" ? { ...refusal, index } : refusal;
  }
  if (
    named.length === 0 &&
    "path" in write &&
    write.path !== null &&
    visibility.isAboutHidden(write.path, caller)
  )
    return refuse("NO_AUTH", "needs the permission to read", write.path);
  return op.found?.ruleRefusal(tree, write, caller) ?? null;
}

/** @param writes its single writes */
export function boundsRefusal(
  { tree, budgets, reservedRoot }: WriteBoundsState,
  connection: Connection,
  { write, ack }: WriteOpRequest,
  writes: readonly SingleWrite[],
): Refusal | null {
  const { addressAccount, session, holder, caller } = connection;
  // Quotas are limited in number, so strangers can't create them on an exposed server.
  const isStranger =
    holder?.kind === "anonymous" && holder.limits.changesPerTxn < Number.POSITIVE_INFINITY;
  return (
    growthRefusal(writes, tree, budgets) ??
    tooManyChanges(writes, connection, tree, budgets) ??
    (isStranger && touchesQuota(write) ? strangersQuota : null) ??
    (reservedRoot === undefined ? null : createdWithin(reservedRoot, writes)) ??
    (budgets.keepsTooMuch(addressAccount)
      ? budgets.refusalToKeep(
          keptWith(opOf(write).named(write), ack, tree.sessions.get(session!.id)),
        )
      : null) ??
    expandedFault(withUniqueAcls(write), caller)
  );
}

const strangersQuota = refuse("NO_AUTH", "anonymous clients may not change quotas");

function tooManyChanges(
  writes: readonly SingleWrite[],
  { holder, caller }: Connection,
  tree: Tree,
  budgets: WriteBoundsState["budgets"],
): Refusal | null {
  const most = holder?.limits.changesPerTxn ?? Number.POSITIVE_INFINITY;
  if (most === Number.POSITIVE_INFINITY || changesOf(writes, tree) <= most) return null;
  // The size of a subtree is no business of a client that may not delete it.
  const denied = writes.find((one) => isRecursiveDelete(one) && !mayWrite(tree, one, caller));
  if (denied !== undefined) return refuse("NO_AUTH", "needs the permission to delete", denied.path);
  budgets.refused("changesPerTxn");
  return refuse("TOO_LARGE", `this identity may change at most ${most} znodes in one txn`);
}

function createdWithin(root: string, writes: readonly SingleWrite[]): Refusal | null {
  return writes.some(({ op, path }) => op === "create" && isWithin(path, root))
    ? refuse("BAD_ARGUMENTS", `${root} is reserved for ZooKeeper clients on this hub`, root)
    : null;
}

/** UTF-16 units of a result in a reply, besides the path. */
const unitsOfResult = 200;

/** Estimates the size of the session's replies after a write. */
function keptWith(
  named: readonly SingleWrite[],
  ack: number,
  session: Pick<Session, "replies"> | undefined,
): number {
  const own = named.reduce((sum, { path }) => sum + unitsOfResult + path.length, 0);
  const kept = session?.replies.filter(({ id }) => id > ack) ?? [];
  return kept.reduce((sum, { reply }) => sum + reply.units, Math.max(own, unitsOfResult));
}
