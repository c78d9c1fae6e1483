/** The undo of a change after later changes, which stay if they concern other keys or lines. */
import type { HistoryChange, PastZnode } from "@copse/client/history";
import { aclOf, textOf } from "./change-lines.ts";
import { merge } from "./merge.ts";

export type LateUndo =
  | { readonly kind: "undone" | "conflict" }
  | { readonly kind: "merged"; readonly data: string };

/** @param present the znode after its newest change */
export function lateUndoOf({ was, is }: HistoryChange, present: PastZnode | null): LateUndo {
  const merged =
    was?.data === undefined || is?.data === undefined || present?.data === undefined
      ? null
      : merge(is.data, was.data, present.data);
  const isDataBack =
    (present && textOf(present)) === (was && textOf(was)) ||
    (merged !== null && merged.text === present!.data);
  const isAclLeft = was && is && aclOf(was) !== aclOf(is) && aclOf(was) !== aclOf(present);
  if (isDataBack && !isAclLeft) return { kind: "undone" };
  return merged === null || merged.hasConflict || isAclLeft
    ? { kind: "conflict" }
    : { kind: "merged", data: merged.text };
}
