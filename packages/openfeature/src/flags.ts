/**
 * What the providers for browsers and servers share: a store of the flags, and OpenFeature's
 * events.
 *
 * Invariant: flags from `hydrated` or a cache are used as soon as the provider is set.
 */

import {
  type Copse,
  CopseError,
  type NodeStore,
  type Rollout,
  type Store,
  type StoreOptions,
} from "@copse/client";
import {
  type AnyProviderEvent,
  type EvaluationContext,
  type JsonValue,
  ClientProviderEvents as Occasion,
  ParseError,
  type ProviderEventEmitter,
  type ResolutionDetails,
} from "@openfeature/core";
import { evaluate, type FlagSet, flagSet, unbroken } from "./flag-set.ts";

export interface FlagOptions extends Pick<StoreOptions<FlagSet>, "hydrated" | "cache"> {
  /** Default 15 000. */
  readonly startMs?: number;
  /** Takes part in rollouts: `canaries()` of `@copse/client/canary`. */
  readonly rollout?: Rollout<FlagSet>;
}

export abstract class Flags<Events extends ProviderEventEmitter<AnyProviderEvent>> {
  readonly metadata = { name: "copse" } as const;
  readonly events: Events;
  readonly #copse: Copse;
  readonly #store: NodeStore<FlagSet>;
  /** Below a canary. Null if the provider takes no part in rollouts. */
  #stable: Store<FlagSet> | null = null;
  readonly #startMs: number;
  #stop: () => void = () => {};

  constructor(
    copse: Copse,
    path: string,
    events: Events,
    { startMs = 15_000, rollout, ...kept }: FlagOptions,
  ) {
    this.events = events;
    this.#startMs = startMs;
    this.#copse = copse;
    const wrap: Rollout<FlagSet>["wrap"] = (stable, node, client) => {
      this.#stable = stable;
      // The rollout parses only canaries.
      const parse = (data: string | null) => unbroken(node.parse(data), stable.get());
      return rollout!.wrap(stable, { ...node, parse }, client);
    };
    this.#store = copse.store(flagSet(path), {
      ...kept,
      initial: {},
      rollout: rollout && { wrap },
    });
  }

  /** @throws CopseError NO_AUTH; TIMEOUT, unless it has kept flags */
  async initialize(): Promise<void> {
    let known: FlagSet | null = null;
    let hasFailed = false;
    const stopFollowing = this.#store.subscribe((flags) => {
      const before = known;
      const { status } = this.#store;
      if (status !== "live" && status !== "missing" && status !== "cached") return;
      known = flags;
      if (before === null) {
        // The SDKs ask no provider before it is ready, and would wait for `initialize`.
        if (hasFailed || status === "cached") this.events.emit(Occasion.Ready);
        return;
      }
      const names = new Set([...Object.keys(before), ...Object.keys(flags)]);
      const flagsChanged = [...names].filter(
        (name) => JSON.stringify(before[name]) !== JSON.stringify(flags[name]),
      );
      if (flagsChanged.length > 0)
        this.events.emit(Occasion.ConfigurationChanged, { flagsChanged });
    });
    let isStale = false;
    const stopLooking = this.#copse.onState((state) => {
      if ((state !== "connected") === isStale) return;
      isStale = !isStale;
      this.events.emit(isStale ? Occasion.Stale : Occasion.Ready);
    });
    this.#stop = () => {
      stopFollowing();
      stopLooking();
    };
    const { promise, cancel } = this.#late();
    try {
      await Promise.race([this.#store.ready(), promise]);
    } catch (error) {
      // The kept flags serve until the hub answers.
      if (this.#store.status === "cached") return void this.events.emit(Occasion.Stale);
      hasFailed = true;
      throw error;
    } finally {
      cancel();
    }
  }

  #late(): { readonly promise: Promise<never>; readonly cancel: () => void } {
    let cancel = (): void => {};
    const promise = new Promise<never>((_, reject) => {
      const late = new CopseError(
        "TIMEOUT",
        `the flags were not loaded within ${this.#startMs} ms`,
      );
      cancel = this.#copse.clock.after(this.#startMs, () => reject(late));
    });
    return { promise, cancel };
  }

  async onClose(): Promise<void> {
    this.#stop();
  }

  protected resolve<T extends JsonValue>(
    name: string,
    like: T,
    context: EvaluationContext,
  ): ResolutionDetails<T> {
    const { error, stat } = this.#store;
    // No valid flags were ever received.
    if (error?.code === "SCHEMA" && stat === null) throw new ParseError(error.message);
    try {
      return evaluate(this.#store.get(), name, like, context);
    } catch (error) {
      if (!this.#store.isCanary) throw error;
      // The SDK catches errors, so no rollout would hear of them. This throws if both values fail.
      const stable = evaluate(this.#stable!.get(), name, like, context);
      this.#store.reject(error);
      return stable;
    }
  }
}
