/**
 * Feature flags in one znode. Users keep their side of a share.
 *
 * Variants have the form of flagd's definitions. Keys with which other products restrict a flag,
 * such as `targeting`, are not evaluated here, so the caller gets an error and its default. All
 * other keys are notes.
 */
import {
  type Copse,
  CopseError,
  type NodeDefinition,
  type NodeStore,
  type Rollout,
  type Store,
} from "@copse/client";
import {
  type AnyProviderEvent,
  type EvaluationContext,
  FlagNotFoundError,
  type JsonValue,
  ClientProviderEvents as Occasion,
  ParseError,
  type ProviderEventEmitter,
  type ResolutionDetails,
  StandardResolutionReasons,
  TargetingKeyMissingError,
  TypeMismatchError,
} from "@openfeature/core";

interface Variants {
  readonly variants: Readonly<Record<string, JsonValue>>;
  /** Null: the caller's default. */
  readonly defaultVariant?: string | null;
}

interface Share {
  /** Percent of the users, by `targetingKey`. */
  readonly share: number;
  readonly on: JsonValue;
  readonly off: JsonValue;
}

type FlagSet = Readonly<Record<string, JsonValue | Variants | Share>>;

const restrictingKeys = ["targeting", "rules", "segments", "conditions", "strategies", "enabled"];

export interface FlagOptions {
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
    { startMs = 15_000, rollout }: FlagOptions,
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
    this.#store = copse.store(flagSet(path), { initial: {}, rollout: rollout && { wrap } });
  }

  /** @throws CopseError NO_AUTH, TIMEOUT */
  async initialize(): Promise<void> {
    let known: FlagSet | null = null;
    let hasFailed = false;
    const stopFollowing = this.#store.subscribe((flags) => {
      const before = known;
      if (this.#store.status !== "live" && this.#store.status !== "missing") return;
      known = flags;
      if (before === null) {
        if (hasFailed) this.events.emit(Occasion.Ready);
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
    { targetingKey }: EvaluationContext,
  ): ResolutionDetails<T> {
    const { error, stat } = this.#store;
    // No valid flags were ever received.
    if (error?.code === "SCHEMA" && stat === null) throw new ParseError(error.message);
    try {
      return evaluate(this.#store.get(), name, like, targetingKey);
    } catch (error) {
      if (!this.#store.isCanary) throw error;
      // The SDK catches errors, so no rollout would hear of them. This throws if both values fail.
      const stable = evaluate(this.#stable!.get(), name, like, targetingKey);
      this.#store.reject(error);
      return stable;
    }
  }
}

function evaluate<T extends JsonValue>(
  flags: FlagSet,
  name: string,
  like: T,
  targetingKey: string | undefined,
): ResolutionDetails<T> {
  const flag = Object.hasOwn(flags, name) ? flags[name] : undefined;
  if (flag === undefined) throw new FlagNotFoundError(`there is no flag ${name}`);
  const { value, ...details } = resolveFlag(name, flag, like, targetingKey);
  if (typeof value !== typeof like)
    throw new TypeMismatchError(`flag ${name} is a ${typeof value}, not a ${typeof like}`);
  return { value: value as T, ...details };
}

/**
 * Checks each flag of a canary, also those that nobody reads during the rollout.
 * @throws if a flag that was readable is not, or has another type
 */
function unbroken<T extends FlagSet>(canary: T, stable: FlagSet): T {
  for (const name of Object.keys(stable).filter((name) => Object.hasOwn(canary, name))) {
    let before: JsonValue;
    try {
      before = resolveFlag(name, stable[name]!, null, "").value;
    } catch {
      continue; // It was broken before.
    }
    // A disabled flag gives the caller's default, of any type.
    if (before === null) resolveFlag(name, canary[name]!, null, "");
    else evaluate(canary, name, before, "");
  }
  return canary;
}

function resolveFlag(
  name: string,
  flag: FlagSet[string],
  otherwise: JsonValue,
  targetingKey: string | undefined,
): ResolutionDetails<JsonValue> {
  const { STATIC, SPLIT, DISABLED, DEFAULT } = StandardResolutionReasons;
  if (!hasVariants(flag) && !isShare(flag)) return { value: flag, reason: STATIC };
  if (!isEnabled(name, flag)) return { value: otherwise, reason: DISABLED };
  checkKeys(name, flag);
  if (hasVariants(flag)) {
    const variant = flag.defaultVariant;
    if (typeof variant !== "string") return { value: otherwise, reason: DEFAULT };
    return { value: flag.variants[variant]!, reason: STATIC, variant };
  }
  if (targetingKey === undefined)
    throw new TargetingKeyMissingError(`flag ${name} is on for ${flag.share} % of the users`);
  const variant = percentOf(`${name} ${targetingKey}`) < flag.share ? "on" : "off";
  return { value: flag[variant], reason: SPLIT, variant };
}

/** @throws ParseError */
function isEnabled(name: string, flag: object): boolean {
  const { state = "ENABLED" } = flag as { readonly state?: unknown };
  if (state === "ENABLED" || state === "DISABLED") return state === "ENABLED";
  throw new ParseError(`the state of flag ${name} must be "ENABLED" or "DISABLED"`);
}

/** @throws ParseError */
function checkKeys(name: string, flag: object): void {
  for (const [key, value] of Object.entries(flag)) {
    // Tools for flagd write an empty rule for a flag without one.
    const isEmptyRule = key === "targeting" && JSON.stringify(value) === "{}";
    if (restrictingKeys.includes(key) && !isEmptyRule)
      throw new ParseError(`flag ${name} has "${key}", which copse does not evaluate`);
  }
}

/** From 0 to below 100. */
function percentOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32) * 100;
}

function flagSet(path: string): NodeDefinition<FlagSet> {
  return {
    path,
    format: (flags) => JSON.stringify(flags),
    parse: (data) => {
      let flags: unknown;
      try {
        flags = JSON.parse((data ?? "").replace(/^\ufeff/, ""));
      } catch {
        throw new CopseError("SCHEMA", "the flags are not JSON", { path });
      }
      if (!isObject(flags))
        throw new CopseError("SCHEMA", "flags must be an object of names and values", { path });
      for (const [name, flag] of Object.entries(flags)) {
        if (isShare(flag) && !(flag.share >= 0 && flag.share <= 100))
          throw new CopseError("SCHEMA", `flag ${name} must have a share from 0 to 100`, { path });
        if (!hasVariants(flag) || typeof flag.defaultVariant !== "string") continue;
        if (!Object.hasOwn(flag.variants, flag.defaultVariant))
          throw new CopseError("SCHEMA", `flag ${name} has no variant ${flag.defaultVariant}`, {
            path,
          });
      }
      return flags as FlagSet;
    },
  };
}

function hasVariants(flag: unknown): flag is Variants {
  if (!isObject(flag) || !isObject(flag["variants"])) return false;
  const { defaultVariant, state } = flag;
  // Without either key, it is the value of an object flag.
  return typeof defaultVariant === "string" || state === "ENABLED" || state === "DISABLED";
}

function isShare(flag: unknown): flag is Share {
  return isObject(flag) && typeof flag["share"] === "number" && "on" in flag && "off" in flag;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
