/** Requests for thousands of znodes, which exceed the rate that a hub allows one session. */
import { isCopseError } from "@copse/client";

/** A hub closes the connection after 1 000 throttled requests in a row. */
const batchSize = 500;
const throttledMs = 100;

/** Repeats a call that is throttled. That is safe also for a write, because nothing was done. */
export async function patiently<Result>(call: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!isCopseError(error, "THROTTLED")) throw error;
      await new Promise((resolve) => setTimeout(resolve, throttledMs));
    }
  }
}

/** Returns the results in the order of the items. */
export async function inBatches<Item, Result>(
  items: readonly Item[],
  call: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += batchSize) {
    const batch = items.slice(at, at + batchSize);
    results.push(...(await Promise.all(batch.map((item) => patiently(() => call(item))))));
  }
  return results;
}
