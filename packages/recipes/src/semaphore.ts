/**
 * A fair semaphore: at most `permits` clients have a lease at once. All must pass the same
 * `permits`.
 *
 * The hub grants each free permit to the next waiter. With an older hub, the first waiter keeps a
 * lock until it sees a free permit. Either way a release wakes one client. A holder that crashes
 * keeps its lease until its session expires.
 */
import { type Copse, isCopseError } from "@copse/client";
import { lock } from "./lock.ts";
import { notFree, reach, triesOnce, type WaitOptions, withinTime } from "./waiting/acquire.ts";
import { checkCall, waitOptions } from "./waiting/arguments.ts";
import type { TimedResult } from "./waiting/handle.ts";
import { holdingNote } from "./waiting/holdings.ts";
import { whileNone } from "./waiting/joined.ts";
import { ignoreFailure } from "./waiting/own-znode.ts";
import type { HeldPlace, JoinTerms, Place, PlaceKind } from "./waiting/place.ts";
import { lacksQueueOps } from "./waiting/queue-ops.ts";
import type { HoldOptions } from "./waiting/tenure.ts";
import { untilSeen } from "./waiting/until-seen.ts";
import { checkedList } from "./waiting/whole-list.ts";

/** The options of `semaphore`. */
export interface SemaphoreOptions extends WaitOptions, HoldOptions {
  /** How many holders there may be at the same time. All clients must pass the same number. */
  readonly permits: number;
}

const kind: PlaceKind = { prefix: "lease-", waitsFor: () => false };

/** Waits for one of a limited number of permits, and returns it. Release it with `close()`. */
export function semaphore<Stub>(
  copse: Copse,
  path: string,
  options: SemaphoreOptions & { readonly holdMs: number },
): Promise<TimedResult<HeldPlace, Stub>>;
/**
 * Waits for one of a limited number of permits, and returns it. Release it with `close()`.
 * @throws CopseError TIMEOUT, SESSION_EXPIRED; RangeError
 * @example
 * const lease = await semaphore(copse, "/locks/downloads", { permits: 3 });
 * await lease.close();
 */
export function semaphore<_Stub>(
  copse: Copse,
  path: string,
  options: SemaphoreOptions,
): Promise<HeldPlace>;
export async function semaphore(
  copse: Copse,
  path: string,
  options: SemaphoreOptions,
  extra?: unknown,
): Promise<HeldPlace> {
  checkCall("semaphore", copse, path, options, [...waitOptions, "permits"], extra);
  const { acl, data, permits, holdMs } = options ?? {};
  if (!Number.isSafeInteger(permits) || permits < 1)
    throw new RangeError(
      "permits must be a positive integer: semaphore(copse, path, { permits: 3 })",
    );
  const isOnce = triesOnce(options);
  const leases = `${path}/leases`;
  return await withinTime(copse, path, options, async (signal) => {
    const join = (terms: JoinTerms): Promise<Place | null> =>
      reach(copse, leases, kind, { ...options, signal, waitMs: undefined }, terms);
    const free = await join({ permits, awaitsPermit: !isOnce });
    if (free !== null) return free.hold(holdMs);
    if (isOnce && !lacksQueueOps(copse)) throw notFree(path, 0, holdingNote(copse, path));
    const turn = await lock(copse, `${path}/queue`, {
      acl,
      data,
      signal,
      waitMs: isOnce ? 0 : undefined,
    });
    try {
      await whileNone([signal, turn.signal], (ended) =>
        untilSeen(copse, [leases], ended, async () => {
          if ((await leaseCount(copse, leases, ended)) < permits) return true;
          if (isOnce) throw notFree(path, 0);
          return null;
        }),
      );
      return (await join({ guard: turn.guard }))!.hold(holdMs);
    } finally {
      turn.close().catch(ignoreFailure);
    }
  });
}

/** Other children are the folders of other locks. */
async function leaseCount(copse: Copse, leases: string, signal: AbortSignal): Promise<number> {
  try {
    const children = checkedList(leases, await copse.childrenWithStats(leases, { signal }));
    return children.filter(({ stat }) => stat.ephemeralOwner !== null).length;
  } catch (error) {
    if (isCopseError(error, "NO_NODE")) return 0;
    throw error;
  }
}
