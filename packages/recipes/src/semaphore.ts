/**
 * A fair semaphore: at most `permits` clients have a lease at once. All must pass the same
 * `permits`.
 *
 * A client keeps a lock until a lease is free, so a release wakes one client. One that crashes
 * keeps its lease until its session expires.
 */
import type { Copse } from "@copse/client";
import { lock } from "./lock.ts";
import { type WaitOptions, withinTime } from "./waiting/acquire.ts";
import { whileNone } from "./waiting/joined.ts";
import { exclusive } from "./waiting/naming.ts";
import { type HeldPlace, ignoreFailure, joinQueue } from "./waiting/place.ts";
import { untilSeen } from "./waiting/until-seen.ts";
import { wholeList } from "./waiting/whole-list.ts";

export interface SemaphoreOptions extends WaitOptions {
  /** A positive integer. */
  readonly permits: number;
}

const kind = exclusive("lease")();

/**
 * Waits for a lease at `path`.
 * @throws CopseError TIMEOUT, SESSION_EXPIRED; RangeError
 * @example
 * const lease = await semaphore(copse, "/locks/downloads", { permits: 3 });
 * await lease.close();
 */
export async function semaphore(
  copse: Copse,
  path: string,
  options: SemaphoreOptions,
): Promise<HeldPlace> {
  const { acl, permits } = options;
  if (!Number.isSafeInteger(permits) || permits < 1)
    throw new RangeError("permits must be a positive integer");
  return withinTime(copse, path, options, async (signal) => {
    const turn = await lock(copse, `${path}/queue`, { acl, signal });
    try {
      await whileNone([signal, turn.signal], (ended) =>
        hasRoom(copse, `${path}/leases`, permits, ended),
      );
      const lease = await joinQueue(copse, `${path}/leases`, kind, {
        ...options,
        signal,
        guard: turn.guard,
      });
      return lease.hold();
    } finally {
      turn.close().catch(ignoreFailure);
    }
  });
}

function hasRoom(copse: Copse, path: string, permits: number, signal: AbortSignal): Promise<true> {
  return untilSeen(copse, [path], signal, async () => {
    if ((await copse.exists(path, { signal })) === null) return true;
    return (await wholeList(copse, path, { signal })).length < permits ? true : null;
  });
}
