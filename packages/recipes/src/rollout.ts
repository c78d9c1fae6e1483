/**
 * Tries new values on a few subscribers first, and withdraws them if those are in more trouble than
 * the others (SPEC.md, part Y). The caller's session holds the canaries, so they end with it.
 *
 * Invariants:
 * - A step passes only at the end of its hold, and only on positive answers.
 * - However this function ends, it has promoted all values in one txn, or none.
 */

import {
  type ClientPorts,
  type Copse,
  CopseError,
  isCopseError,
  type MultiOp,
} from "@copse/client";
import type { GroupCounts, ShownReason } from "@copse/client/subscribers";
import { Canaries, type CanaryCounts, CanaryGone, type RolloutValue } from "./rollouts/canaries.ts";
import {
  answersNeeded,
  buckets,
  type CountedZnode,
  clearTrouble,
  defaultMin,
  defaultMinMax,
  hasOwnTrouble,
  shareFor,
} from "./rollouts/verdict.ts";
import { joined } from "./waiting/joined.ts";
import { sleep } from "./waiting/sleep.ts";

export type { RolloutValue } from "./rollouts/canaries.ts";

export interface RolloutOptions {
  /** Rising percentages. Default: 1, 10, 50. */
  readonly steps?: readonly number[] | undefined;
  /** For each step. Default: a minute. */
  readonly holdMs?: number | undefined;
  /**
   * Participants that the canary group of each znode must have. Default: a tenth of them, at least
   * 1 and at most 10. With 0, a znode without participants passes.
   */
  readonly min?: number | undefined;
  readonly why?: string | undefined;
  /** Withdraws the rollout. */
  readonly signal?: AbortSignal | undefined;
  /** Called early in each hold. */
  readonly onStep?: ((step: RolloutStep) => void) | undefined;
  /** Further ops for the txn of the promotion. */
  readonly atPromotion?: readonly MultiOp[] | undefined;
}

export interface RolloutStep {
  /** The step's. The groups are larger if `min` needs it. */
  readonly percent: number;
  /** 0, unless the step holds again. */
  readonly repeat: number;
  /** Why it holds again. */
  readonly because: string | null;
  readonly znodes: readonly {
    readonly path: string;
    readonly canary: GroupCounts;
    readonly control: GroupCounts;
  }[];
}

export interface RolloutResult {
  readonly outcome: "promoted" | "withdrawn" | "overwritten";
  readonly reason: string;
  /** The canary group's own texts, the most frequent first. */
  readonly reasons: readonly ShownReason[];
}

const repeatsMax = 3;
/** Milliseconds between looks at the counts, and until the first one of a hold. */
const lookMs = 1_000;
const firstLookMs = 250;
/** Milliseconds that a participant may need to fetch and check the canary. */
const slackMsMax = 2_000;
const saltsMax = 6;
const minMax = 10_000;

class Withdrawal extends Error {}

/**
 * @throws CopseError what a `set` of the values would throw; NODE_EXISTS if another rollout runs
 * @example
 * const { rollout } = await import("@copse/recipes/rollout");
 * const values = [{ path: "/app/title", data: "New" }];
 * const { outcome, reason } = await rollout(copse, values, { holdMs: 10, min: 0 });
 */
export async function rollout(
  copse: Copse,
  values: readonly RolloutValue[],
  options: RolloutOptions = {},
): Promise<RolloutResult> {
  const { steps = [1, 10, 50], holdMs = 60_000, min, signal, atPromotion = [] } = options;
  checkOptions(steps, holdMs, min);
  await copse.connected(signal);
  const { signal: ended, stop } = joined(copse.sessionSignal, signal);
  const canaries = new Canaries(copse, options.why);
  const driver = new Driver(copse, canaries, { ...options, holdMs }, ended);
  try {
    await driver.begin(values);
    for (const percent of values.length === 0 ? [] : steps) await driver.pass(percent);
    ended.throwIfAborted();
    await canaries.promote(atPromotion);
    return { outcome: "promoted", reason: "every step has passed", reasons: [] };
  } catch (error) {
    const result = await resultOf(error, canaries, signal).catch(() => null);
    await canaries.withdraw(`withdrawn: ${whyOf(result?.reason ?? "the driver has failed")}`);
    if (result === null) throw error;
    return { ...result, reasons: driver.reasons };
  } finally {
    stop();
  }
}

function checkOptions(steps: readonly number[], holdMs: number, min = 0): void {
  const refuse = (why: string): never => {
    throw new CopseError("BAD_ARGUMENTS", why);
  };
  const isRising = steps.every((step, at) => step > (steps[at - 1] ?? 0) && step <= 100);
  if (steps.length === 0 || !isRising)
    refuse("steps must be rising percentages above 0, up to 100");
  if (!(holdMs > 0 && Number.isFinite(holdMs))) refuse("the hold must be longer than 0");
  if (!Number.isInteger(min) || min < 0 || min > minMax)
    refuse(`min must be an integer from 0 to ${minMax}`);
}

/** The hub refuses a longer one. */
function whyOf(reason: string): string {
  return [...reason].slice(0, 450).join("");
}

/** Returns null for an error that is the caller's. */
async function resultOf(
  error: unknown,
  canaries: Canaries,
  signal: AbortSignal | undefined,
): Promise<Omit<RolloutResult, "reasons"> | null> {
  const outcome = "withdrawn";
  if (error instanceof Withdrawal) return { outcome, reason: error.message };
  if (signal?.aborted === true && error === signal.reason)
    return { outcome, reason: "the driver was stopped" };
  // If its reply was lost, a promotion may have happened.
  if (isCopseError(error, "SESSION_EXPIRED") && error.outcome !== "unknown")
    return { outcome, reason: "the driver's session has expired" };
  if (!(error instanceof CanaryGone)) return null;
  const path = await canaries.overwritten();
  return path === null
    ? { outcome, reason: "someone else has withdrawn it" }
    : { outcome: "overwritten", reason: `${path} was written directly` };
}

class Driver {
  readonly #copse: Copse;
  readonly #canaries: Canaries;
  readonly #options: RolloutOptions & { readonly holdMs: number };
  readonly #signal: AbortSignal;
  /** The newest, for each znode. */
  #counts: readonly CanaryCounts[] = [];
  #share = 0;
  #mayWiden = true;
  /** The last that there were: a crashed participant is forgotten with its hold. */
  reasons: readonly ShownReason[] = [];

  constructor(
    copse: Copse,
    canaries: Canaries,
    options: RolloutOptions & { readonly holdMs: number },
    signal: AbortSignal,
  ) {
    this.#copse = copse;
    this.#canaries = canaries;
    this.#options = options;
    this.#signal = signal;
  }

  async begin(values: readonly RolloutValue[]): Promise<void> {
    const { random } = this.#copse.clock as ClientPorts;
    for (let salts = 1; ; salts++) {
      await this.#canaries.begin(values, random().toString(36).slice(2, 14) || "0");
      await this.#count(true);
      const znodes = this.#znodes();
      const empty = this.#counts.filter(
        ({ trial }, at) => trial.present === 0 && znodes[at]!.min > 0,
      );
      if (empty.length > 0)
        throw new Withdrawal(`${empty.map(({ path }) => path).join(", ")} has no participants`);
      // All znodes have one share. The control group of one may leave another without canaries.
      const share = shareFor(0, znodes, true);
      const fits = znodes.every(({ lowest, min }) => min === 0 || lowest[0]! < share);
      if (fits || salts === saltsMax) return;
      await this.#canaries.withdraw("begins again with other groups");
    }
  }

  async pass(percent: number): Promise<void> {
    let because: string | null = null;
    for (let repeat = 0; repeat <= repeatsMax; repeat++) {
      because = await this.#hold({ percent, repeat, because });
      if (because === null) return;
    }
    throw new Withdrawal(`${because}, in the last of ${repeatsMax + 1} holds`);
  }

  /** Returns why the step has not passed, or null. */
  async #hold(step: Omit<RolloutStep, "znodes">): Promise<string | null> {
    const { holdMs, onStep } = this.#options;
    const { clock } = this.#copse;
    const znodes = this.#znodes();
    const least = Math.max(this.#share, Math.round((step.percent / 100) * buckets));
    this.#share = shareFor(least, znodes, this.#mayWiden);
    const before = this.#counts;
    await this.#canaries.widen(this.#share, Math.ceil(holdMs));
    const end = clock.now() + holdMs;
    let gone: string | undefined;
    for (let looks = 0, isLast = false; !isLast; looks++) {
      const leftMs = Math.max(0, end - clock.now());
      const pauseMs = looks === 0 ? Math.min(firstLookMs, holdMs / 2) : lookMs;
      isLast = looks > 0 && leftMs <= pauseMs;
      await sleep(clock, Math.min(pauseMs, leftMs), this.#signal);
      await this.#count(isLast);
      gone ??= goneSince(before, this.#counts);
      if (looks === 0) onStep?.({ ...step, znodes: this.#counts.map(groupsOf) });
      this.#judge();
    }
    for (const { canary, control } of this.#counts.map(groupsOf))
      if (hasOwnTrouble(canary, control)) this.#mayWiden = false;
    if (gone !== undefined) return `${gone} went missing`;
    for (const [at, counts] of this.#counts.entries()) {
      const { content, canary } = counts.trial;
      const needed = answersNeeded(znodes[at]!.min);
      const lost = canary.lost > 0 ? `; ${canary.lost} lost` : "";
      if (content < needed)
        return `${this.#about(counts)}${content} of the ${needed} needed have shown it for a whole hold without trouble${lost}`;
    }
    return null;
  }

  #judge(): void {
    for (const counts of this.#counts) {
      const { canary, control } = groupsOf(counts);
      const kind = clearTrouble(canary, control);
      if (kind === null) continue;
      const verb = { rejected: "rejected it", failed: "failed", lost: "were lost" }[kind];
      const own = `${spaced(canary[kind])} of ${spaced(canary.total)} ${verb}`;
      const others = `${spaced(control[kind])} of ${spaced(control.total)} others`;
      throw new Withdrawal(`${this.#about(counts)}${own}, and ${others}`);
    }
  }

  #about({ path }: CanaryCounts): string {
    return this.#counts.length > 1 ? `${path}: ` : "";
  }

  /** @param ask false uses only what the participants have reported by themselves */
  async #count(ask: boolean): Promise<void> {
    const { holdMs, min = defaultMinMax } = this.#options;
    const shownMs = Math.floor(holdMs - Math.min(slackMsMax, holdMs / 2));
    this.#counts = await this.#canaries.count(
      { ask, shownMs, lowest: Math.max(1, min) },
      this.#signal,
    );
    const reasons = this.#counts.flatMap(({ trial }) => trial.reasons);
    if (reasons.length > 0) this.reasons = reasons.sort((a, b) => b.count - a.count);
  }

  #znodes(): readonly CountedZnode[] {
    const { min } = this.#options;
    return this.#counts.map(({ trial }) => ({ ...trial, min: min ?? defaultMin(trial.present) }));
  }
}

function groupsOf({ path, trial, canary }: CanaryCounts): RolloutStep["znodes"][number] {
  return { path, canary: trial.canary, control: canary.control };
}

/** Returns a member or edge that has stopped answering or has restarted: its counts are lost. */
function goneSince(
  before: readonly CanaryCounts[],
  now: readonly CanaryCounts[],
): string | undefined {
  for (const [at, { trial, missing }] of now.entries()) {
    const run = before[at]!.trial.answered.find((one) => !trial.answered.includes(one));
    const id = run?.split(" ")[0] ?? missing.find((one) => !before[at]!.missing.includes(one));
    if (id !== undefined) return /^\d/.test(id) ? `member ${id}` : id;
  }
  return undefined;
}

function spaced(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, " ");
}
