/** The format of the entry that holds a txn. It is at least the one that the txn declares. */
import { newerFormat, type TxnFormat, txnFormat } from "./formats.ts";
import { isQuotaPath } from "./quota-paths.ts";
import type { Txn } from "./txn.ts";
import { type AnyWrite, opOf } from "./write-ops.ts";

export function formatOf(txn: Txn): number {
  const declared: TxnFormat = ("format" in txn ? txn.format : undefined) ?? txnFormat.first;
  if (txn.kind !== "write") return declared;
  // Only the fingerprints of large values are negative.
  if (txn.print < 0) return newerFormat(txnFormat.largePrints, declared);
  if (txn.write.op === "stepTime") return newerFormat(txnFormat.timeSteps, declared);
  return declared === txnFormat.first && touchesQuota(txn.write) ? txnFormat.quotas : declared;
}

export function touchesQuota(write: AnyWrite): boolean {
  return opOf(write)
    .named(write)
    .some(({ path }) => isQuotaPath(path));
}
