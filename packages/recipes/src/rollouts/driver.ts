/**
 * Takes a rollout through its holds: it looks at the hub's evidence each second, and acts on the
 * verdict.
 *
 * Invariants:
 * - A step passes only at the end of its hold, and only on positive answers.
 * - The share is not raised while there is an objection to the value.
 */
import type { ClientPorts, Copse } from "@copse/client";
import type { GroupCounts, ShownEvidence, ShownReason } from "@copse/client/subscribers";
import { sleep } from "../waiting/sleep.ts";
import type { Canaries, RolloutValue } from "./canaries.ts";
import { buckets, defaultMinMax, shareFor, sum, voting, wholeHoldMs } from "./verdict.ts";
import { objectionInWords, spaced } from "./wording.ts";
import { ZnodeTrial } from "./znode-trial.ts";

/** The subscribers of a znode at the start of its rollout. */
export interface RolloutAudience {
  /** The znode's path. */
  readonly path: string;
  /** The number of its subscribers. */
  readonly total: number;
  /** How many of them can't take part, and so get the value untried at the promotion. */
  readonly outside: number;
}

/** The progress of a rollout. */
export interface RolloutStep {
  /** The share of clients in this step. The groups are larger if `min` needs it. */
  readonly percent: number;
  /** How often this step has been repeated. */
  readonly repeat: number;
  /** Why it is repeated. */
  readonly because: string | null;
  /** The participants of each znode. */
  readonly znodes: readonly {
    /** The znode's path. */
    readonly path: string;
    /** The participants with the new value. */
    readonly canary: GroupCounts;
    /** The participants with the stable value. */
    readonly control: GroupCounts;
    /** The subscribers that can't take part, if there are any. */
    readonly outside?: number;
    /** Both groups by kind, and their trouble by cause since the rollout began. */
    readonly evidence?: readonly ShownEvidence[];
  }[];
}

export interface DriverOptions {
  readonly steps: readonly number[];
  readonly holdMs: number;
  readonly min?: number | undefined;
  readonly onStart?: ((znodes: readonly RolloutAudience[]) => void) | undefined;
  readonly onStep?: ((step: RolloutStep) => void) | undefined;
  readonly onHeld?: ((step: RolloutStep) => void) | undefined;
}

export class Withdrawal extends Error {
  /** The message of the participants' error. It is a stranger's text, so it is never logged. */
  readonly uncaught: string;

  constructor(message: string, uncaught = "") {
    super(message);
    this.uncaught = uncaught;
  }
}

const repeatsMax = 3;
/** Milliseconds between looks at the counts, and until the first one of a hold. */
const lookMs = 1_000;
const firstLookMs = 250;
/** The hub gives a participant 1.5 s to reconnect, or to load its next page. */
const settlingMs = 1_600;
/** A page fetches the canary, and may then wait 3 s for a reader before it rejects it. */
const decidingMs = 4_000;
const saltsMax = 6;

export class Driver {
  readonly #copse: Copse;
  readonly #canaries: Canaries;
  readonly #options: DriverOptions;
  readonly #signal: AbortSignal;
  /** For each znode. The hub counts them only when it asks all subscribers. */
  #outside: readonly number[] = [];
  #trials: readonly ZnodeTrial[] = [];
  #share = 0;
  /** The last that there were, because a member may take them with it. */
  reasons: readonly ShownReason[] = [];

  constructor(copse: Copse, canaries: Canaries, options: DriverOptions, signal: AbortSignal) {
    this.#copse = copse;
    this.#canaries = canaries;
    this.#options = options;
    this.#signal = signal;
  }

  /** Subscribers that could not take part, of the znode that has the most. */
  get outside(): number {
    return Math.max(0, ...this.#outside);
  }

  async begin(values: readonly RolloutValue[]): Promise<void> {
    const { clock } = this.#copse;
    for (let salts = 1; ; salts++) {
      const salt = (clock as ClientPorts).random().toString(36).slice(2, 14) || "0";
      await this.#canaries.begin(values, salt);
      await this.#takeCensus();
      if (this.#tooFew() !== null) {
        // Pages may be loading just now.
        await sleep(clock, Math.min(settlingMs, this.#options.holdMs), this.#signal);
        await this.#takeCensus();
      }
      if (salts === 1) this.#options.onStart?.(this.#trials.map(audienceOf));
      const tooFew = this.#tooFew();
      if (tooFew !== null) throw new Withdrawal(tooFew);
      if (this.#isSaltGood() || salts === saltsMax) return;
      await this.#canaries.withdraw("begins again with other groups");
    }
  }

  async pass(step: number): Promise<void> {
    let because: string | null = null;
    for (const trial of this.#trials) trial.beginStep(this.#copse.clock.now());
    for (let repeat = 0; repeat <= repeatsMax; repeat++) {
      because = await this.#hold(step, repeat, because);
      if (because === null) return;
    }
    throw new Withdrawal(`${because}, in the last of ${repeatsMax + 1} holds`);
  }

  async #takeCensus(): Promise<void> {
    const { holdMs, min } = this.#options;
    this.#trials = (await this.#count(true)).map(
      (counts) => new ZnodeTrial(counts, holdMs, min, this.#copse.clock.now()),
    );
  }

  #tooFew(): string | null {
    const empty = this.#trials.filter(({ present, min }) => present === 0 && min > 0);
    if (empty.length > 0)
      return `${empty.map(({ counts }) => counts.path).join(", ")} has no participants`;
    const few = this.#trials.find(({ present, min }) => 2 * present < min);
    if (few === undefined) return null;
    const participants = `${spaced(few.present)} participant${few.present === 1 ? "" : "s"}`;
    return `${few.counts.path} has ${participants}, fewer than half of min (${few.min})`;
  }

  /**
   * All znodes and kinds have one share. The control group of one znode may leave another without
   * canaries, and the only worker may come after most of the pages.
   */
  #isSaltGood(): boolean {
    const znodes = this.#trials.map((trial) => trial.counted(false));
    const first = shareFor(0, znodes);
    const most = Math.max(first, (buckets * Math.max(50, ...this.#options.steps)) / 100);
    return znodes.every(({ kinds }) => {
      const lowest = kinds.flatMap(({ lowest }) => lowest.slice(0, 1));
      return lowest.length === 0 || (Math.min(...lowest) < first && Math.max(...lowest) < most);
    });
  }

  /** Returns why the step has not passed, or null. */
  async #hold(step: number, repeat: number, because: string | null): Promise<string | null> {
    const { steps, holdMs, onStep, onHeld } = this.#options;
    const { clock } = this.#copse;
    const percent = steps[step]!;
    const isLastStep = step === steps.length - 1;
    const shown = (): RolloutStep => ({
      percent,
      repeat,
      because,
      znodes: this.#trials.map((trial, at) => groupsOf(trial, this.#outside[at])),
    });
    const widen = (ms: number): Promise<void> =>
      this.#canaries.widen(this.#share, Math.ceil(ms), `step ${step + 1} of ${steps.length}`);
    const wanted = (): number => {
      const znodes = this.#trials.map((trial) => trial.counted(isLastStep));
      return Math.max(this.#share, shareFor(Math.round((percent / 100) * buckets), znodes));
    };
    for (const trial of this.#trials) trial.beginHold();
    this.#share = wanted();
    await widen(holdMs);
    const end = clock.now() + holdMs;
    const decidedAt = clock.now() + decidingMs;
    try {
      for (let looks = 0; ; looks++) {
        const leftMs = Math.max(0, end - clock.now());
        const pauseMs = looks === 0 ? Math.min(firstLookMs, holdMs / 2) : lookMs;
        const isLast = looks > 0 && leftMs <= pauseMs;
        await sleep(clock, Math.min(pauseMs, leftMs), this.#signal);
        await this.#look(isLast);
        if (looks === 0) onStep?.(shown());
        this.#judge(false);
        if (isLast) break;
        if (!this.#needsRefill() || wanted() === this.#share || clock.now() >= end) continue;
        // The other znodes must first confirm the time that they have had.
        await this.#look(true);
        if (!this.#needsRefill()) continue;
        for (const trial of this.#trials) trial.keepTime();
        this.#share = wanted();
        await widen(Math.max(0, end - clock.now()));
      }
      while (clock.now() < decidedAt && this.#trials.some((one) => one.mayHaveUndecidedPages)) {
        await sleep(clock, firstLookMs, this.#signal);
        await this.#look(false);
        this.#judge(false);
      }
      if (this.#trials.some(({ isUnsettled }) => isUnsettled)) {
        await sleep(clock, settlingMs, this.#signal);
        await this.#look(true);
      }
      this.#judge(true);
    } catch (error) {
      if (error instanceof Withdrawal) onHeld?.(shown());
      throw error;
    }
    onHeld?.(shown());
    for (const trial of this.#trials) trial.keepTime();
    for (const trial of this.#trials) {
      if (trial.gone !== undefined) return `${trial.gone} went missing`;
      const shortfall = trial.shortfall(isLastStep);
      if (shortfall !== null) return this.#about(trial) + shortfall;
    }
    return null;
  }

  #needsRefill(): boolean {
    const trials = this.#trials;
    return trials.some((one) => one.needsRefill) && trials.every((one) => one.objection === null);
  }

  #judge(isHoldOver: boolean): void {
    for (const trial of this.#trials) {
      const { objection } = trial;
      if (objection !== null && (objection.isFinal || isHoldOver))
        throw new Withdrawal(
          this.#about(trial) + objectionInWords(objection),
          objection.cause.message,
        );
    }
  }

  #about({ counts }: ZnodeTrial): string {
    return this.#trials.length > 1 ? `${counts.path}: ` : "";
  }

  async #look(ask: boolean): Promise<void> {
    const counts = await this.#count(ask);
    for (const [at, trial] of this.#trials.entries())
      trial.look(counts[at]!, this.#copse.clock.now());
    const reasons = counts.flatMap(({ trial }) => trial.reasons);
    // The hub counts an address once, so this is the order of the votes.
    if (reasons.length > 0) this.reasons = reasons.sort((a, b) => b.count - a.count);
  }

  /** @param ask false uses only what the participants have reported by themselves */
  async #count(ask: boolean): ReturnType<Canaries["count"]> {
    const { holdMs, min } = this.#options;
    const wish = { ask, shownMs: wholeHoldMs(holdMs), lowest: Math.max(2, min || defaultMinMax) };
    const counts = await this.#canaries.count(wish, this.#signal);
    if (ask) this.#outside = counts.map(({ trial }) => trial.outside);
    return counts;
  }
}

function audienceOf({ counts: { path, total, trial } }: ZnodeTrial): RolloutAudience {
  return { path, total, outside: trial.outside };
}

/** The sizes are those of the verdict: a visitor who opens many pages is one participant. */
function groupsOf(
  { counts, shownEvidence: evidence }: ZnodeTrial,
  outside = 0,
): RolloutStep["znodes"][number] {
  const kinds = voting(evidence);
  return {
    path: counts.path,
    canary: { ...counts.trial.canary, total: sum(kinds, ({ canary }) => canary) },
    control: { ...counts.canary.control, total: sum(kinds, ({ control }) => control) },
    ...(outside > 0 ? { outside } : {}),
    evidence,
  };
}
