/**
 * Leader election. Each turn of the loop is a term, and leaving the loop withdraws.
 *
 * A term's signal aborts before another candidate can lead. A crashed leader leads until its
 * session expires.
 */
import { type Copse, compareSequences, isCopseError } from "@copse/client";
import { acquire } from "./waiting/acquire.ts";
import { exclusive, type Naming } from "./waiting/naming.ts";
import { ignoreFailure, vanished } from "./waiting/own-znode.ts";
import { childrenOf, type HeldPlace, type PlaceOptions } from "./waiting/place.ts";
import { withRetries } from "./waiting/retries.ts";
import { untilSeen } from "./waiting/until-seen.ts";

export interface ElectionOptions extends PlaceOptions {
  /** `curator` campaigns together with Curator's LeaderLatch. */
  readonly naming?: Naming | undefined;
}

export interface Term extends HeldPlace {
  resign(): Promise<void>;
}

export interface Leader {
  readonly path: string;
  readonly data: string | null;
  readonly token: number;
}

const kindOf = exclusive("candidate", "latch");
const neverAborts: AbortSignal = new AbortController().signal;

/**
 * Campaigns at `path` again and again, until the loop is left, the signal aborts or the client is
 * closed.
 * @example
 * for await (const term of election(copse, "/election/cron", { data: "host-a" })) {
 *   console.log("leads", term.token);
 *   break; // resigns
 * }
 */
export async function* election(
  copse: Copse,
  path: string,
  options: ElectionOptions = {},
): AsyncGenerator<Term, void> {
  const { acl, data, naming, policy, signal } = options;
  const isWithdrawn = (): boolean => signal?.aborted === true;
  while (!isWithdrawn()) {
    let held: HeldPlace;
    try {
      // Throws the reason.
      if (copse.state === "closed") await copse.connected();
      held = await acquire(copse, path, kindOf(naming), { acl, data, policy, signal });
    } catch (error) {
      if (isWithdrawn() || isCopseError(error, "CLOSED")) return;
      if (!isCopseError(error) || !error.retryable) throw error;
      await copse.connected(signal).catch(ignoreFailure);
      continue;
    }
    try {
      yield Object.assign(held, { resign: held.close });
    } finally {
      await held.close();
    }
  }
}

/**
 * Iterates over the leaders at `path`; null if there is none.
 * @example
 * for await (const leader of observeLeader(copse, "/election/cron", { signal }))
 *   console.log(leader?.data);
 */
export async function* observeLeader(
  copse: Copse,
  path: string,
  { signal = neverAborts }: { readonly signal?: AbortSignal | undefined } = {},
): AsyncGenerator<Leader | null, void> {
  try {
    for (;;) {
      let leader = await leaderAt(copse, path, signal);
      if (leader === null) {
        yield null;
        leader = await untilSeen(copse, [path], signal, () => leaderAt(copse, path, signal));
      }
      yield leader;
      await vanished(copse, leader.path, signal);
    }
  } catch (error) {
    if (!signal.aborted && !isCopseError(error, "CLOSED")) throw error;
  }
}

async function leaderAt(copse: Copse, path: string, signal: AbortSignal): Promise<Leader | null> {
  const names = (await childrenOf(copse, path, signal)).filter(kindOf().waitsFor);
  for (const name of names.sort(compareSequences)) {
    const first = `${path}/${name}`;
    try {
      const { data, stat } = await withRetries(copse, signal, () => copse.get(first, { signal }));
      // The folder of a lock may have the name of a candidate.
      if (stat.ephemeralOwner !== null) return { path: first, data, token: stat.czxid };
    } catch (error) {
      if (!isCopseError(error, "NO_NODE")) throw error;
      return leaderAt(copse, path, signal);
    }
  }
  return null;
}
