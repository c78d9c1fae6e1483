/**
 * The zxids of the newest txns of `copse apply`. They outlast the changes in the history, so a
 * znode's mzxid still shows whether its value was deployed or changed by hand.
 */
import { RecentSet, type StoredRecentSet } from "../recent-set.ts";

const appliedTxnsMin = 4_096;

export function appliedTxnsOf(stored?: StoredRecentSet<number>): RecentSet<number> {
  return new RecentSet(appliedTxnsMin, () => 1, stored);
}
