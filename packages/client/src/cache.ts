/** Browser caches of last good values, shown before a page is connected. */
import { checkNames } from "./calls/arguments.ts";
import type { CachedValue, ValueCache } from "./following/store.ts";
import { isCount } from "./session/received.ts";

export type { CachedValue, ValueCache } from "./following/store.ts";

const prefix = "copse:";
/** The fields of a stat that are numbers. */
const counts = /^([cmp]zxid|[cm]time|[ca]?version|dataLength|numChildren)$/;

type KeyPrefixes = readonly [own: string] | readonly [own: string, shared: string];

/** The methods of `localStorage` that a cache needs. */
export type ValueStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

/** A cache of last good values in `localStorage`. */
export interface LocalCache extends ValueCache {
  /** Deletes the cached values, for example at a logout. */
  clear(): void;
}

/** A cache of last good values in IndexedDB. */
export interface IdbCache extends ValueCache {
  /** Deletes the cached values, for example at a logout. */
  clear(): Promise<void>;
}

/**
 * Keeps values in `localStorage`, for the first paint.
 * @param user owner of the values; required for a client with `auth`
 * @example
 * const copse = open(url);
 * const title = copse.store("/config/title", { cache: localCache({ user: "ann" }) });
 * console.log(title.get());
 * await copse.close();
 */
export function localCache(
  options: { readonly user?: string; readonly storage?: ValueStorage } = {},
): LocalCache {
  checkNames("localCache", options, ["user", "storage"]);
  const { user, storage } = options;
  const prefixes = prefixesOf(user);
  const withStorage = <T>(use: (kept: ValueStorage) => T, otherwise: T): T => {
    try {
      if (storage === undefined && lacksStorageFile()) return otherwise;
      return use(storage ?? globalThis.localStorage);
    } catch {
      return otherwise;
    }
  };
  return {
    ...(user == null ? {} : { user }),
    read: (key) =>
      withStorage((kept) => {
        for (const own of prefixes) {
          const text = kept.getItem(own + key);
          const value = parseCached(text);
          if (value !== null) return value;
          if (text !== null) kept.removeItem(own + key);
        }
        return null;
      }, null),
    write: (key, value) =>
      withStorage((kept) => {
        const [own, shared] = prefixes;
        if (shared) kept.removeItem(shared + key);
        try {
          if (value !== null) return kept.setItem(own + key, JSON.stringify(value));
        } catch {
          // The storage is full. The older value must go, or each visit would begin with it.
        }
        kept.removeItem(own + key);
      }, undefined),
    clear: () =>
      withStorage((kept) => {
        const keys = Array.from({ length: kept.length }, (_, at) => kept.key(at) ?? "");
        for (const key of keys) if (hasPrefix(key, prefixes)) kept.removeItem(key);
      }, undefined),
  };
}

/** Without `--localstorage-file`, Node hides its `localStorage`, and warns if it is read. */
function lacksStorageFile(): boolean {
  const isListed = Object.getOwnPropertyDescriptor(globalThis, "localStorage")?.enumerable;
  return !isListed && /^Node\.js/.test(globalThis.navigator?.userAgent);
}

/** The functions of the package idb-keyval that `idbCache` needs. */
export interface KeyValueStore {
  /** Reads an entry. */
  readonly get: (key: string) => Promise<unknown>;
  /** Writes an entry. */
  readonly set: (key: string, value: unknown) => Promise<void>;
  /** Deletes an entry. */
  readonly del: (key: string) => Promise<void>;
  /** Deletes several entries. */
  readonly delMany: (keys: IDBValidKey[]) => Promise<void>;
  /** Lists the keys of all entries. */
  readonly keys: () => Promise<IDBValidKey[]>;
}

/**
 * Keeps values in IndexedDB, which has space for large ones.
 * @example
 * const idb = await import("idb-keyval");
 * const map = copse.store("/config/map", { cache: idbCache(idb, { user: "ann" }) });
 */
export function idbCache(idb: KeyValueStore, options: { readonly user?: string } = {}): IdbCache {
  checkNames("idbCache", options, ["user"]);
  const { user } = options;
  const prefixes = prefixesOf(user);
  const attempt = async <T>(use: () => Promise<T>): Promise<T | null> => {
    try {
      return await use();
    } catch {
      return null;
    }
  };
  return {
    ...(user == null ? {} : { user }),
    read: async (key) => {
      for (const own of prefixes) {
        const value = await attempt(() => idb.get(own + key));
        if (isCached(value)) return value;
        if (value != null) void attempt(() => idb.del(own + key));
      }
      return null;
    },
    write: (key, value) => {
      const [own, shared] = prefixes;
      if (shared) void attempt(async () => (await idb.get(shared + key)) && idb.del(shared + key));
      const remove = (): Promise<void> => idb.del(own + key);
      void attempt(() => (value === null ? remove() : idb.set(own + key, value).catch(remove)));
    },
    clear: async () => {
      await attempt(async () => {
        const keys = await idb.keys();
        await idb.delMany(
          keys.filter((key) => typeof key === "string" && hasPrefix(key, prefixes)),
        );
      });
    },
  };
}

function parseCached(text: string | null): CachedValue | null {
  try {
    const value: unknown = JSON.parse(text ?? "null");
    return isCached(value) ? value : null;
  } catch {
    return null;
  }
}

function isCached(value: unknown): value is CachedValue {
  const { data, stat } = (value ?? {}) as Record<string, unknown>;
  if ((data !== null && typeof data !== "string") || typeof stat !== "object" || stat === null)
    return false;
  return Object.entries(stat).every(([name, field]) => !counts.test(name) || isCount(field));
}

/**
 * A name is quoted, so that no user's prefix begins another user's keys. Releases up to 0.10 gave
 * the user "" and the anonymous visitor one `shared` prefix, which is read but never written.
 */
function prefixesOf(user: string | undefined): KeyPrefixes {
  const quoted = `${prefix}${JSON.stringify(user ?? "")}:`;
  return (user ?? "") !== ""
    ? [quoted]
    : [`${prefix}${user === "" ? "unnamed" : "anonymous"}:`, quoted];
}

function hasPrefix(key: string, prefixes: KeyPrefixes): boolean {
  return prefixes.some((own) => key.startsWith(own));
}
