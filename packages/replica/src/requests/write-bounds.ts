/**
 * Limits of a write that depend on this member's configuration, and so can't be checked when it is
 * applied.
 */
import { isWithin, type Refusal, refuse, type Write } from "@copse/protocol";
import { type Authenticate, type Session, type Tree, touchesQuota } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import { changesOf } from "../order/changes.ts";

export function tooManyChanges(
  write: Write | Authenticate,
  { holder }: Pick<Connection, "holder">,
  tree: Tree,
): Refusal | null {
  const most = holder?.limits.changesPerTxn ?? Number.POSITIVE_INFINITY;
  return most < Number.POSITIVE_INFINITY && changesOf(write, tree) > most
    ? refuse("TOO_LARGE", `this identity may change at most ${most} znodes in one txn`)
    : null;
}

/** Quotas are limited in number, so strangers can't create them on an exposed server. */
export function strangersQuota(
  write: Write | Authenticate,
  { holder }: Pick<Connection, "holder">,
): Refusal | null {
  const isStranger =
    holder?.kind === "anonymous" && holder.limits.changesPerTxn < Number.POSITIVE_INFINITY;
  return isStranger && touchesQuota(write)
    ? refuse("NO_AUTH", "anonymous clients may not change quotas")
    : null;
}

export function createdWithin(root: string, write: Write | Authenticate): Refusal | null {
  const ops = write.op === "multi" ? write.ops : [write];
  const created = ops.find((op) => op.op === "create" && isWithin(op.path, root));
  return created === undefined
    ? null
    : refuse("BAD_ARGUMENTS", `${root} is reserved for ZooKeeper clients on this hub`, root);
}

/** UTF-16 units of a change in a reply, besides the path. */
const unitsOfResult = 200;

/** Estimates the size of the session's replies after this write. */
export function keptWith(
  write: Write | Authenticate,
  ack: number,
  session: Pick<Session, "replies"> | undefined,
): number {
  const ops = write.op === "multi" ? write.ops : [write];
  const own = ops.reduce((sum, op) => sum + unitsOfResult + ("path" in op ? op.path.length : 0), 0);
  const kept = session?.replies.filter(({ id }) => id > ack) ?? [];
  return kept.reduce((sum, { reply }) => sum + reply.units, own);
}
