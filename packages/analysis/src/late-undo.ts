/**
 * The undo of a change after later changes, which stay if they concern other keys or lines.
 *
 * Invariant: a plan names the znode and the version that it has read, so it undoes nothing else.
 */
import { type Copse, type Guard, isCopseError } from "@copse/client";
import type { HistoryChange, PastZnode } from "@copse/client/history";
import { aclOf, textOf } from "./change-lines.ts";
import { merge } from "./merge.ts";

export type LateUndo =
  | { readonly kind: "undone" | "conflict" }
  | {
      readonly kind: "merged";
      readonly data: string;
      readonly version: number;
      readonly guard: Guard & { readonly czxid: number };
    };

/** @param newest the znode after its newest change */
export async function lateUndoOf(
  copse: Copse,
  { path, was, is }: Pick<HistoryChange, "path" | "was" | "is">,
  newest: PastZnode | null,
): Promise<LateUndo> {
  const merged =
    was?.data === undefined || is?.data === undefined || newest?.data === undefined
      ? null
      : merge(is.data, was.data, newest.data);
  const isDataBack =
    (newest && textOf(newest)) === (was && textOf(was)) ||
    (merged !== null && merged.text === newest!.data);
  const isAclLeft = was && is && aclOf(was) !== aclOf(is) && aclOf(was) !== aclOf(newest);
  if (isDataBack && !isAclLeft) return { kind: "undone" };
  if (merged === null || merged.hasConflict || isAclLeft) return { kind: "conflict" };
  // A set with the same data raises the version, but is not in the history.
  const present = await copse.get(path).catch((error: unknown) => {
    if (!isCopseError(error, "NO_NODE")) throw error;
  });
  if (present === undefined || present.data !== newest!.data) return { kind: "conflict" };
  const { version, czxid } = present.stat;
  return { kind: "merged", data: merged.text, version, guard: { path, czxid } };
}
