/**
 * Keeps the look-up of the hub's name from using up the default of `--timeout`. Both take 5 s if
 * the first name server is down.
 */
import { lookup } from "node:dns/promises";
import { type ConnectOptions, type Copse, connect, isCopseError } from "@copse/client";

/** A connect that takes longer has its look-up timed, and a look-up that takes longer is slow. */
const slowMs = 1_000;

/** Like `connect`, but it tries once more after a timeout if look-ups are slow and succeed. */
export async function connectPatiently(urls: string[], options: ConnectOptions): Promise<Copse> {
  let isSlow = Promise.resolve(false);
  const timer = setTimeout(() => (isSlow = isSlowName(urls[0]!)), slowMs);
  try {
    return await connect(urls, options).finally(() => clearTimeout(timer));
  } catch (error) {
    if (isCopseError(error, "TIMEOUT") && (await isSlow)) return connect(urls, options);
    throw error;
  }
}

async function isSlowName(url: string): Promise<boolean> {
  const startedAt = performance.now();
  try {
    await lookup(new URL(url).hostname.replace(/^\[|\]$/g, ""));
    return performance.now() - startedAt > slowMs;
  } catch {
    // The connect reports the failure.
    return false;
  }
}
