/**
 * The store of one znode: it parses the data, keeps the cache, and reports to the hub. It also
 * subscribes once without a listener, to renew a cached value.
 *
 * Invariants:
 * - The cache never keeps a value that was rejected, or on which a listener has thrown.
 * - From a store of an earlier user, a new store takes only what the hub shows the present user.
 */
import type { Stat } from "@copse/protocol";
import { watchStaleReads } from "#web-socket";
import { warnOnce } from "../calls/arguments.ts";
import { CopseError, isCopseError } from "../errors.ts";
import {
  LiveStore,
  type NodeStore,
  type StoreJudge,
  type StoreSink,
  setOrigin,
} from "./live-store.ts";
import { mend, type NodeDefinition, parseOnce, textNode } from "./node-schema.ts";
import type { Reporter, ShownState, StoreReports } from "./reports.ts";
import type { CachedValue, LiveZnode, Observer } from "./subscriptions.ts";

export type { CachedValue } from "./subscriptions.ts";

/** Keeps last good values, so that a program can start without the hub. It must not throw. */
export interface ValueCache {
  /** Whose values it holds. A client with credentials needs this, unless the cache is private. */
  readonly user?: string;
  /** True if it belongs to one program, unlike a browser's storage, and so needs no `user`. */
  readonly isPrivate?: boolean;
  /** Returns an entry, or null. It should be synchronous, for the first paint. */
  read(key: string): CachedValue | null | Promise<CachedValue | null>;
  /** Stores an entry, or deletes it for null. */
  write(key: string, value: CachedValue | null): void;
}

/**
 * A value that the server has read for a page, with `liveValues` or `get`. Without a stat it has no
 * effect.
 */
export type HydratedValue =
  | CachedValue
  | {
      /** The parsed value. */
      readonly value: unknown;
      /** The znode's data. */
      readonly data?: string | null;
      /** The znode's metadata. */
      readonly stat: Stat | null;
    };

interface LooselyHydrated {
  readonly value: unknown;
  readonly data?: string | null;
  // biome-ignore lint/suspicious/noExplicitAny: programs pass null, and others read it unchecked
  readonly stat: any;
}

/** The options of a store. */
export interface StoreOptions<T> {
  /** The value until the hub has answered, and while the znode is missing. */
  readonly initial?: T;
  /**
   * What to show if the right to read is withdrawn: the last good value ("keep", the default), or
   * `initial`.
   */
  readonly whenDenied?: "keep" | "drop";
  /** Keeps the last good value for the next start, such as `localCache()`. Default: none. */
  readonly cache?: ValueCache;
  /** The value that the server has rendered, so that the first render in the browser matches. */
  readonly hydrated?: CachedValue | LooselyHydrated | undefined;
  /** Takes part in rollouts: `canaries()` of `@copse/client/canary`. */
  readonly rollout?: Rollout<T> | undefined;
}

/** Lets a store take part in rollouts. `canaries()` returns it. */
export interface Rollout<T> {
  /**
   * Returns a store that shows canaries in place of the stable value.
   * @param client the `Copse` of the store, or the internals of its reader
   */
  wrap<Own extends T>(
    stable: NodeStore<Own>,
    node: NodeDefinition<Own>,
    client: object,
  ): NodeStore<Own>;
}

export interface StorePlace {
  readonly url: string;
  /** Guards the caches that name no `user`. A reader has no credentials, and so needs no owner. */
  readonly owner?: { slot(cache: ValueCache, key: string): CacheSlot | undefined };
  readonly reports: StoreReports;
  /** Counts how often the client has lost an identity, as at a logout. A reader has none. */
  user?: number;
  readonly isWithheld?: (path: string) => boolean;
}

/** The entry of one path in a cache. */
export interface CacheSlot {
  /**
   * Returns the cached value, or null.
   * @param withdraw called if the hub refuses the new token for which the value was returned
   */
  read(withdraw?: () => void): ReturnType<ValueCache["read"]>;
  /** Stores a value, or deletes it for null. */
  write(value: CachedValue | null): void;
}

export function cacheSlot(
  cache: ValueCache | undefined,
  path: string,
  place: StorePlace,
): CacheSlot | undefined {
  if (!cache) return undefined;
  const key = `${place.url} ${path}`;
  if (place.owner && cache.user === undefined) return place.owner.slot(cache, key);
  return { read: () => cache.read(key), write: (value) => cache.write(key, value) };
}

/** No change has this data, so its stat must not make the hub leave out the stored data. */
export function mendedValue<T>(definition: NodeDefinition<T>, value: T, stat: Stat): CachedValue {
  return { data: definition.format(value), stat: { ...stat, mtime: 0 } };
}

/** @throws unless the data is known, and all its parts are valid */
function parseWhole<T>(definition: NodeDefinition<T>, data?: string | null): T {
  if (data === undefined) throw new Error("no data");
  const value = definition.parse(data);
  const mended = mend(definition, value, undefined);
  if (mended) throw mended.error;
  return value;
}

/** The definition and the initial value of a store. A plain path stands for a string. */
export function storeArguments(
  node: string | NodeDefinition<unknown>,
  { initial }: StoreOptions<unknown>,
): readonly [NodeDefinition<unknown>, unknown] {
  if (typeof node !== "string") return [node, initial];
  initial ??= "";
  if (typeof initial !== "string")
    warnOnce("initial must be a string", "Use store(defineNode(path))");
  return [textNode(node), initial];
}

export function createStore<T>(
  definition: NodeDefinition<T>,
  options: StoreOptions<T> & { readonly initial: T },
  observe: (observer: Observer, known?: CachedValue) => () => void,
  place: StorePlace,
): NodeStore<T> {
  const { path } = definition;
  const { initial, whenDenied } = options;
  const { reports, user } = place;
  const cacheUser = options.cache?.user;
  const isWithheld = user && place.isWithheld!(path);
  const isRejected = (reports.rejected.get(path)?.mzxid ?? -1) === options.hydrated?.stat?.mzxid;
  // The server may have rendered it for the earlier user.
  const hydrated = isWithheld || isRejected ? undefined : options.hydrated;
  const cache = cacheSlot(options.cache, path, place);
  /** A cached value may belong to another user. */
  let isFirst = true;
  let known: CachedValue | undefined;
  /** The same data must return the same value. */
  let parsed: { readonly data: string | null; readonly value: T } | null = null;
  let mzxid = 0;
  const dataOf: ShownState["dataOf"] = new WeakMap();
  const reporter: Reporter = {
    get shown(): ShownState {
      return { store: store as LiveStore<unknown>, definition, dataOf, user, cacheUser };
    },
    mzxid: () => mzxid,
    reason: () => store.reason,
    revert: (rejection) => {
      if (store.stat?.mzxid !== rejection.mzxid) return;
      cache?.write(null);
      store.revert(rejection.error, rejection.mzxid);
    },
  };
  const judge: StoreJudge = {
    faulted: () => {
      // With an error, the store and its cache have an earlier value.
      if (store.error === null) cache?.write(null);
      reports.send(path);
    },
    rejected: (error, shown) => {
      const rejection = { error, mzxid: shown };
      if (shown >= mzxid) reports.rejected.set(path, rejection);
      for (const one of [reporter, ...reports.of(path)]) one.revert(rejection);
    },
  };
  /** Another store of the path may share the cache, and its listener may have thrown already. */
  const keep = (value: CachedValue | null): void => {
    const hasThrown = (other: Reporter): unknown =>
      other !== reporter && other.mzxid() === mzxid && other.reason() && !other.shown?.store.error;
    cache?.write(reports.of(path).some(hasThrown) ? null : value);
  };
  const follow = (sink: StoreSink<T>): (() => void) => {
    const accept = (znode: LiveZnode | null, isHidden = false): void => {
      const isShown = znode !== null && !isHidden && !znode.isDenied;
      const isDropped = isFirst || whenDenied === "drop";
      isFirst = false;
      mzxid = znode?.stat.mzxid ?? 0;
      known = isShown && znode.data ? znode : undefined;
      if (!isShown) cache?.write(null);
      if (isHidden || znode?.isDenied === true) return sink.denied(path, isDropped);
      if (znode === null) return sink.missing();
      const rejection = reports.rejected.get(path);
      if (rejection?.mzxid === mzxid) {
        cache?.write(null);
        return store.revert(rejection.error, mzxid, "live");
      }
      reports.rejected.delete(path);
      try {
        // For binary values, `data` is always null.
        if (parsed?.data !== znode.data || znode.bytes !== null)
          parsed = { data: znode.data, value: parseOnce(definition, znode.stat, znode.data) };
        const mended = mend(definition, parsed.value, store.get());
        if (mended) {
          const kept = mendedValue(definition, mended.value, znode.stat);
          dataOf.set(znode.stat, kept.data);
          keep(kept);
          return store.showMended(mended.value, mended.error, znode.stat);
        }
        dataOf.set(znode.stat, znode.data);
        keep(znode.bytes === null ? { data: znode.data, stat: znode.stat } : null);
        sink.live(parsed.value, znode.stat);
      } catch (error) {
        sink.invalid(
          isCopseError(error) ? error : new CopseError("SCHEMA", String(error), { path }),
        );
      }
    };
    const observer: Observer = {
      state: (znodes, _zxid, isHidden) => accept(znodes.get(path) ?? null, isHidden),
      changes: (changes) => {
        const newest = changes.filter(
          (change) =>
            change.path === path &&
            (change.kind === "created" || change.kind === "changed" || change.kind === "deleted"),
        );
        if (newest.length > 0) accept(newest[newest.length - 1]!.znode);
      },
      failed: (error) => {
        leave();
        sink.failed(error);
      },
      retrying: (error) => sink.failed(error, true),
    };
    const leave = reports.add(path, reporter);
    const stop = observe(observer, known);
    return () => {
      leave();
      stop();
    };
  };
  const store: LiveStore<T> = new LiveStore(initial, follow, judge);
  watchStaleReads(store, path);
  // It comes from storage, and the hub would refuse other numbers.
  const know = (value: CachedValue): void => {
    if ([value.stat?.mzxid, value.stat?.mtime].every((n) => Number.isSafeInteger(n) && n >= 0))
      known = value;
  };
  const show = (cached: CachedValue | null): void => {
    if (cached === null || !isFirst) return;
    try {
      store.remember(definition.parse(cached.data), cached.stat);
      dataOf.set(cached.stat, cached.data);
      know(cached);
      // If rendering this value throws, nobody subscribes, and each visit would show it again.
      if (cached !== hydrated) store.load().catch(() => {});
    } catch {
      cache?.write(null);
    }
  };
  if (hydrated?.stat && hydrated.data === undefined) {
    // A typed `get` has no data, so the hub sends it.
    know({ data: null, stat: { ...hydrated.stat, mtime: 0 } });
    store.remember((hydrated as { value: T }).value, hydrated.stat);
  } else if (hydrated?.stat) show(hydrated as CachedValue);
  const adopt = (other: ShownState): boolean => {
    const { status, stat, error } = other.store;
    const isForeign =
      other.user !== user || (cacheUser ?? other.cacheUser) !== (other.cacheUser ?? cacheUser);
    if (isForeign && (isWithheld || error || status === "cached")) return false;
    const isDropped = status === "denied" && whenDenied === "drop";
    // A server may have rendered a newer value than the client has received.
    const isBehind = (stat?.mtime ?? 0) < (store.stat?.mtime ?? 0) && status !== "missing";
    if (status === "waiting" || status === "failed" || isDropped || isBehind) return false;
    try {
      store.adopt(other.store, (value, at) => {
        if (isForeign && at !== stat) throw new Error("denied");
        const data = other.dataOf.get(at!);
        if (data !== undefined) dataOf.set(at!, data);
        return other.definition === definition ? (value as T) : parseWhole(definition, data);
      });
    } catch {
      return false;
    }
    if (dataOf.has(stat!)) parsed = { data: dataOf.get(stat!)!, value: store.get() };
    isFirst = status === "cached";
    return true;
  };
  const catchUp = (): void => {
    const others = reports.of(path).flatMap(({ shown }) => shown ?? []);
    // A component may create its definition in each render, so other definitions count, too.
    [...others.filter((other) => other.definition === definition), ...others].some(adopt);
  };
  const rendered = { value: store.get(), stat: store.stat };
  setOrigin(store, { place, path, isAwaited: false, ...rendered, catchUp, stable: store });
  const cached = hydrated?.stat ? null : (cache?.read(() => store.forget()) ?? null);
  if (cached instanceof Promise) void cached.then(show, () => {});
  else show(cached);
  return store;
}
