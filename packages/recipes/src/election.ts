/**
 * Leader election. Each turn of the loop is a term, and leaving the loop withdraws. `lead` runs a
 * function in each term instead.
 *
 * A term's signal aborts before another candidate can lead. A crashed leader leads until its
 * session expires.
 */
import {
  type Copse,
  compareSequences,
  isCopseError,
  type LiveZnode,
  type OutageOptions,
  reportOutages,
} from "@copse/client";
import { nameOf } from "@copse/client/path";
import { checkCall, checkOptions, placeOptions } from "./waiting/arguments.ts";
import { Backoff } from "./waiting/backoff.ts";
import { campaign, candidateKind } from "./waiting/campaign.ts";
import type { Naming } from "./waiting/naming.ts";
import { ignoreFailure } from "./waiting/own-znode.ts";
import { childrenOf, type HeldPlace, type PlaceOptions } from "./waiting/place.ts";
import { accepted, patiently, withRetries } from "./waiting/retries.ts";
import { untilChanged } from "./waiting/until-changed.ts";

export { type Candidate, type Leadership, type LeadOptions, lead } from "./elections/lead.ts";

/** The options of `election`. */
export interface ElectionOptions extends PlaceOptions, OutageOptions {
  /** How the znodes are named. Default: "copse". "curator" campaigns with Curator's LeaderLatch. */
  readonly naming?: Naming | undefined;
}

/** The time for which this client is the leader. */
export interface Term extends HeldPlace {
  /** Ends the term, so that the next candidate leads. */
  resign(): Promise<void>;
}

/** The current leader of an election. */
export interface Leader {
  /** The path of the leader's znode. */
  readonly path: string;
  /** The leader's option `data`, such as its address. */
  readonly data: string | null;
  /** The fencing token of its term. */
  readonly token: number;
}

/** A loop whose terms end within this time, and without `resign`, spins against the hub. */
const spinMs = 50;
const spinsMax = 5;
const [pauseMs, pauseMsMax] = [100, 1_000];
/** It outlives a loop, because a body that throws ends the loop, and its caller begins again. */
const lastRuns: WeakMap<Copse, Map<string, ShortTerms>> = new WeakMap();
/** For each client. */
const rememberedPathsMax = 1_000;

interface ShortTerms {
  readonly count: number;
  readonly endedAt: number;
}

const neverAborts: AbortSignal = new AbortController().signal;

/**
 * Campaigns at `path` again and again, until the loop is left, the signal aborts or the client is
 * closed. A loop that spins without resigning is slowed down to a term each second.
 * @throws CopseError NO_AUTH, or another error that waiting does not cure
 * @example
 * for await (const term of election(copse, "/election/cron", { data: "host-a" })) {
 *   console.log("leads", term.token);
 *   break; // resigns
 * }
 */
export function election(
  copse: Copse,
  path: string,
  options?: ElectionOptions,
): AsyncGenerator<Term, void>;
export function election(
  copse: Copse,
  path: string,
  ...rest: [(ElectionOptions | undefined)?]
): AsyncGenerator<Term, void> {
  refuseFunction("election takes no function: call lead(copse, path, fn)", rest);
  return terms(copse, path, ...rest);
}

/** A generator would throw only in a loop, and a caller who passes a function has none. */
function refuseFunction(message: string, given: readonly unknown[]): void {
  if (given.some((one) => typeof one === "function")) throw new TypeError(message);
}

async function* terms(
  copse: Copse,
  path: string,
  options: ElectionOptions = {},
): AsyncGenerator<Term, void> {
  checkCall("election", copse, path, options, [...placeOptions, "naming", "onError"]);
  const { signal, onError } = options;
  const isWithdrawn = (): boolean => signal?.aborted === true;
  const outages = reportOutages(copse, `the election ${path}`, onError);
  const refusals = new Backoff(copse);
  const runs = lastRuns.get(copse) ?? new Map<string, ShortTerms>();
  lastRuns.set(copse, runs);
  try {
    while (!isWithdrawn()) {
      const last = runs.get(path);
      const count = last && copse.clock.now() - last.endedAt < pauseMsMax ? last.count : 0;
      if (count >= spinsMax)
        await new Backoff(copse, pauseMs, pauseMsMax).wait(signal, count - spinsMax + 1);
      let held: HeldPlace;
      try {
        held = await campaign(copse, path, options);
      } catch (error) {
        if (isWithdrawn() || isCopseError(error, "CLOSED")) return;
        // `outages` has reported that already.
        if (isCopseError(error, "AUTH_FAILED") && copse.state !== "closed") {
          await copse.connected(signal).catch(ignoreFailure);
          continue;
        }
        const isFull = isCopseError(error, "QUOTA_EXCEEDED") && copse.state !== "closed";
        if (!isFull && !(isCopseError(error) && error.retryable)) throw error;
        outages.failed(error);
        await (isFull ? refusals.wait(signal) : copse.connected(signal).catch(ignoreFailure));
        continue;
      }
      outages.worked();
      refusals.reset();
      const begunAt = copse.clock.now();
      try {
        yield Object.assign(held, { resign: held.close });
      } finally {
        const endedAt = copse.clock.now();
        runs.delete(path);
        if (runs.size >= rememberedPathsMax) runs.clear();
        if (held.isHeld && endedAt - begunAt < spinMs)
          runs.set(path, { count: count + 1, endedAt });
        await held.close();
      }
    }
  } finally {
    outages.close();
  }
}

/**
 * Iterates over the leaders at `path`; null if there is none.
 * @throws CopseError NO_AUTH, also if the client loses the right to see the election later
 * @example
 * for await (const leader of observeLeader(copse, "/election/cron", { signal }))
 *   console.log(leader?.data);
 */
export function observeLeader(
  copse: Copse,
  path: string,
  options: { readonly signal?: AbortSignal | undefined } = {},
): AsyncGenerator<Leader | null, void> {
  refuseFunction("observeLeader takes no function: use for await", [options]);
  checkOptions("observeLeader", options, ["signal"]);
  return leaders(copse, path, options);
}

async function* leaders(
  copse: Copse,
  path: string,
  { signal = neverAborts }: { readonly signal?: AbortSignal | undefined },
): AsyncGenerator<Leader | null, void> {
  checkCall("observeLeader", copse, path);
  try {
    for (let last: Leader | null | undefined; ;) {
      const leader = await leaderAt(copse, path, signal);
      if (last === undefined || leader?.token !== last?.token) yield leader;
      last = leader;
      const isCandidate = ({ path: at, stat }: LiveZnode): boolean =>
        stat.ephemeralOwner !== null && candidateKind(copse).waitsFor(nameOf(at));
      await (leader === null
        ? untilChanged(copse, path, "children", signal, (znodes) =>
            znodes.some((one) => one.path !== path && isCandidate(one)),
          )
        : untilChanged(
            copse,
            leader.path,
            "node",
            signal,
            ([own]) => own?.stat.czxid !== leader.token,
          ));
    }
  } catch (error) {
    if (!signal.aborted && !isCopseError(error, "CLOSED")) throw error;
  }
}

async function leaderAt(copse: Copse, path: string, signal: AbortSignal): Promise<Leader | null> {
  if (copse.state !== "connected") await accepted(copse, signal);
  const names = (await childrenOf(copse, path, signal)).filter(candidateKind(copse).waitsFor);
  for (const name of names.sort(compareSequences)) {
    const first = `${path}/${name}`;
    try {
      const { data, stat } = await withRetries(copse, signal, () =>
        copse.get(first, { signal, ...patiently }),
      );
      // The folder of a lock may have the name of a candidate.
      if (stat.ephemeralOwner !== null) return { path: first, data, token: stat.czxid };
    } catch (error) {
      if (!isCopseError(error, "NO_NODE")) throw error;
      return leaderAt(copse, path, signal);
    }
  }
  return null;
}
