/**
 * The canaries of one rollout on the hub: the calls that begin, count, widen and end them.
 *
 * Invariant: each write is guarded by this rollout's own znodes, so it never touches a rollout that
 * another driver has begun meanwhile.
 */
import { type Copse, type Guard, isCopseError, type MultiOp } from "@copse/client";
import {
  canaryName,
  type RolloutAuthor,
  type ShownSubscribers,
  type ShownTrial,
} from "@copse/client/subscribers";
import { isGone, repeatCleanUp } from "../waiting/own-znode.ts";
import { patiently, withRetries } from "../waiting/retries.ts";

/** A new value for `rollout`. */
export interface RolloutValue {
  /** The znode's path. */
  readonly path: string;
  /** The new data. */
  readonly data: string;
  /** The rollout does not begin if the znode has another version. */
  readonly version?: number;
}

/** The command's merges add the `czxid` that they have read, because a name is no identity. */
type GuardedValue = RolloutValue & { readonly czxid?: number };

export type CanaryCounts = ShownSubscribers & {
  readonly canary: NonNullable<ShownSubscribers["canary"]>;
  readonly trial: ShownTrial;
};

interface BegunCanary extends RolloutValue {
  readonly guard: Guard;
  readonly aversion: number | undefined;
  /** Of its step. */
  holds: number;
}

/** The hub's limit for one write. */
const guardsMax = 16;

/** A canary was removed by someone else. */
export class CanaryGone extends Error {}

export class Canaries {
  readonly #copse: Copse;
  readonly #why: string | undefined;
  readonly #ended: AbortSignal;
  #begun: BegunCanary[] = [];
  /** The zxid of the first canary, also after a new start with other groups. */
  #since = 0;

  constructor(copse: Copse, why: string | undefined, ended: AbortSignal) {
    this.#ended = ended;
    this.#copse = copse;
    this.#why = why;
  }

  /** No client shows them before the first `widen`. */
  async begin(values: readonly GuardedValue[], salt: string): Promise<void> {
    const copse = this.#copse;
    for (const value of values) {
      const { path, data, version, czxid } = value;
      const before = await withRetries(copse, undefined, () => copse.exists(path));
      const message = { op: "rollout", path, data, version, salt } as const;
      const options = { why: this.#why, guard: czxid === undefined ? undefined : { path, czxid } };
      const { stat } = await withRetries(copse, this.#ended, () =>
        copse.calls.write(message, { ...options, ...patiently }),
      );
      const guard = { path: `/copse/rollout/${canaryName(path)}`, czxid: stat.czxid };
      this.#since ||= stat.czxid;
      this.#begun.push({ ...value, guard, aversion: before?.aversion, holds: 0 });
    }
    // A write ends a canary only once that exists, so it may have slipped in between.
    const hasGap = this.#begun.some(({ guard }) => guard.czxid > this.#since);
    if (hasGap && (await withRetries(copse, undefined, () => this.overwritten())) !== null)
      throw new CanaryGone();
  }

  /** Begins a hold. */
  async widen(share: number, holdMs: number, why: string): Promise<void> {
    const steps = this.#begun.map(async (begun) => {
      const { path, guard } = begun;
      const message = { op: "rolloutStep", path, share, holdMs } as const;
      const { stat } = await withRetries(this.#copse, this.#ended, () =>
        this.#copse.calls.write(message, { guard, why, ...patiently }),
      );
      begun.holds = stat.version;
    });
    await Promise.all(steps).catch(throwIfGone);
  }

  /** @param wish see the op `subscribers` */
  count(
    wish: { readonly ask: boolean; readonly shownMs: number; readonly lowest: number },
    signal: AbortSignal,
  ): Promise<readonly CanaryCounts[]> {
    const copse = this.#copse;
    const counts = this.#begun.map(async ({ path, guard }) => {
      const read = (): Promise<ShownSubscribers & { readonly trial?: ShownTrial }> =>
        copse.calls.read({ op: "subscribers", path, ...wish }, { signal });
      const counted = await withRetries(copse, signal, read).catch(throwIfGone);
      const isForeign = (counted.story?.rollout ?? 0) > guard.czxid;
      if (counted.trial === undefined || isForeign) throw new CanaryGone();
      return counted as CanaryCounts;
    });
    return Promise.all(counts);
  }

  /**
   * A write has room for few guards. Each further canary is looked at just before, and the txn
   * checks the version of its step: a rival that replaced it since then would have had no holds
   * yet.
   */
  async promote(also: readonly MultiOp[]): Promise<void> {
    const copse = this.#copse;
    const guards = this.#begun.map(({ guard }) => guard);
    const further = this.#begun.slice(guardsMax);
    const looks = further.map(async ({ guard }) => {
      const stat = await withRetries(copse, undefined, () => copse.exists(guard.path));
      if (stat?.czxid !== guard.czxid) throw new CanaryGone();
    });
    await Promise.all(looks).catch(throwIfGone);
    const checks = further.map(
      ({ guard, holds }): MultiOp => ({ op: "check", path: guard.path, version: holds }),
    );
    const sets = this.#begun.map(({ path, data }): MultiOp => ({ op: "set", path, data }));
    const options = { guard: guards.slice(0, guardsMax), why: this.#why, ...patiently };
    const ops = [...checks, ...sets, ...also];
    await withRetries(copse, this.#ended, () => copse.multi(ops, options)).catch((error) => {
      if (isCopseError(error) && (error.index ?? -1) < checks.length) throwIfGone(error);
      throw error;
    });
  }

  /** It never throws. A refused withdrawal is repeated while the session lives. */
  async withdraw(why: string): Promise<void> {
    const begun = this.#begun.splice(0);
    const timeoutMs = this.#copse.sessionTimeoutMs;
    const [copse, session] = [this.#copse, this.#copse.sessionSignal];
    const calls = begun.map(({ path, guard }) => {
      const attempt = (): Promise<unknown> =>
        copse.calls.write({ op: "withdraw", path }, { guard, why, timeoutMs });
      return withRetries(copse, session, attempt).catch((error: unknown) => {
        if (!isGone(error)) void repeatCleanUp(copse, session, attempt);
      });
    });
    await Promise.all(calls);
  }

  /** Returns who has withdrawn one of them, if a member remembers it. */
  async withdrawer(): Promise<RolloutAuthor | null> {
    const timeoutMs = this.#copse.sessionTimeoutMs;
    for (const { path, guard } of this.#begun) {
      const question = { op: "subscribers", path, ask: false, shownMs: 0 } as const;
      const shown = await this.#copse.calls.read(question, { timeoutMs }).catch(() => null);
      if (shown?.story?.rollout === guard.czxid && shown.story.withdrawn)
        return shown.story.withdrawn;
    }
    return null;
  }

  /** Returns the reason if a znode or the access to it has changed since the rollout began. */
  async overwritten(): Promise<string | null> {
    const timeoutMs = this.#copse.sessionTimeoutMs;
    for (const { path, aversion } of this.#begun) {
      const stat = await this.#copse.exists(path, { timeoutMs }).catch((error) => {
        if (isCopseError(error, "NO_AUTH")) return "denied" as const;
        throw error;
      });
      if (stat === "denied") return `the driver may no longer read ${path}`;
      if (stat === null || stat.mzxid > this.#since || stat.aversion !== aversion)
        return `${path} was written directly`;
    }
    return null;
  }
}

function throwIfGone(error: unknown): never {
  const codes = ["GUARD_FAILED", "BAD_VERSION", "NO_NODE", "NO_AUTH"] as const;
  throw codes.some((code) => isCopseError(error, code))
    ? new CanaryGone("", { cause: error })
    : error;
}
