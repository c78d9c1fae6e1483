/**
 * A revocation replaces the former one of its identity, so an earlier time would make revoked
 * tokens valid again. The member that proposes it therefore takes the later time.
 */
import type { Revoke } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import { issuedAheadMsMax } from "@copse/tree/internal";

/** @param wall ms since the epoch */
export function withLaterTime(write: Revoke, { revocations }: Tree, wall: number): Revoke {
  const former = revocations.of(write.identity);
  if (former === undefined || write.before === 0) return write;
  // A time after a revocation without a time only shortens its margin for clocks.
  const hasMargin = former.before === former.at + issuedAheadMsMax;
  const earliest = hasMargin ? former.at : former.before;
  const isLater = (write.before ?? wall + issuedAheadMsMax) >= earliest;
  return isLater ? write : { ...write, before: former.before };
}
