/**
 * Decides whether the txn that ends a session gives its jobs a note of a crash (SPEC.md, L19).
 *
 * Invariant: the end of a session without leases never raises the format of the log.
 */
import type { Tree } from "@copse/tree";
import { hasLeases, txnFormat } from "@copse/tree/internal";
import type { Roster } from "../ensemble/roster.ts";

export interface CrashFormatState {
  readonly tree: Tree;
  readonly roster: Pick<Roster, "canUse">;
}

/** The field for that txn. */
export function formatOfCrash(
  { tree, roster }: CrashFormatState,
  id: string,
): { readonly format?: typeof txnFormat.jobNotes } {
  const session = tree.sessions.get(id);
  const isNoted = session !== undefined && hasLeases(session) && roster.canUse(txnFormat.jobNotes);
  return isNoted ? { format: txnFormat.jobNotes } : {};
}
