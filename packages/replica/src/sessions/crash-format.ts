/**
 * Decides whether a txn that ends a session, or returns a job, can note a crash (SPEC.md, L19).
 *
 * Invariant: the end of a session without leases never raises the format of the log.
 */
import type { Tree } from "@copse/tree";
import { hasLeases, type TxnFormat, txnFormat } from "@copse/tree/internal";
import type { Roster } from "../ensemble/roster.ts";

export interface CrashFormatState {
  readonly tree: Tree;
  readonly roster: Pick<Roster, "canUse">;
}

/** The field for the txn that ends a session. */
export function formatOfCrash(
  { tree, roster }: CrashFormatState,
  id: string,
): { readonly format?: typeof txnFormat.jobNotes } {
  const session = tree.sessions.get(id);
  const isNoted = session !== undefined && hasLeases(session) && roster.canUse(txnFormat.jobNotes);
  return isNoted ? { format: txnFormat.jobNotes } : {};
}

/** @param client the worker's name, which by default ends with its version */
export function formatOfReturn(roster: CrashFormatState["roster"], client: string): TxnFormat {
  // A worker of 0.8 counts the eleventh stop itself. Only a crash spares its other jobs then.
  const forgivesTen = / copse\/0\.8\.\d+$/.test(client);
  if (!forgivesTen && roster.canUse(txnFormat.crashedReturns)) return txnFormat.crashedReturns;
  return roster.canUse(txnFormat.limitedReturns) ? txnFormat.limitedReturns : txnFormat.jobNotes;
}
