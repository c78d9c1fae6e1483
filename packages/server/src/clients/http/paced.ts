/**
 * Paces scrapes. Even sending a cached answer takes time from clients, so a caller that asks
 * without a pause has to wait, and all that wait share one result.
 *
 * Invariant: a result is never older than its request.
 */
import { setTimeout as after } from "node:timers/promises";
import { type Rate, TokenBucket } from "../../rates.ts";

const withoutWait: Rate = { perSecond: 1, burst: 20 };
const waitMs = 250;
const waitingMax = 256;

/** The function that it returns gives null if too many callers wait. */
export function paced<T>(work: () => Promise<T>): () => Promise<T> | null {
  const bucket = new TokenBucket(withoutWait);
  let next: Promise<T> | null = null;
  let waiting = 0;
  return () => {
    if (next === null && bucket.acquire()) return work();
    next ??= after(waitMs).then(() => {
      next = null;
      waiting = 0;
      return work();
    });
    return ++waiting > waitingMax ? null : next;
  };
}
