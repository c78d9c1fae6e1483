/** Many requests of one command, within the limits of its connection. */
import { setTimeout as sleep } from "node:timers/promises";
import { isCopseError } from "@copse/client";

/** Well below the limit of unanswered requests, and enough to share the disk's syncs. */
const batchSize = 200;
const throttledMs = 100;

/** Returns the results in the order of the items. A request that is throttled is repeated. */
export async function inBatches<Item, Result>(
  items: readonly Item[],
  call: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const patiently = (item: Item): Promise<Result> =>
    call(item).catch(async (error: unknown) => {
      if (!isCopseError(error, "THROTTLED")) throw error;
      await sleep(throttledMs);
      return patiently(item);
    });
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += batchSize)
    results.push(...(await Promise.all(items.slice(at, at + batchSize).map(patiently))));
  return results;
}
