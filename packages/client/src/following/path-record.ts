/**
 * What a client knows of one znode, for one user: the hub's answer, and the newest versions.
 * Stores, hooks and `liveValues` are views of this record, so they agree.
 *
 * The versions are data, because a definition can be new in each render, request or hot reload.
 * Each definition chooses the newest version that it can parse and that nobody has rejected.
 *
 * Invariant: a definition never loses its last good version to what other definitions accept.
 */
import type { Stat } from "@copse/protocol";
import { CopseError, isCopseError } from "../errors.ts";
import { deepFreeze, type StoreStatus } from "./live-store.ts";
import type { Mending, NodeDefinition } from "./node-schema.ts";
import type { CachedValue } from "./subscriptions.ts";

export interface DataVersion {
  /** Undefined if a server has passed only its parsed value. */
  readonly data: string | null | undefined;
  stat: Stat;
  readonly parsed?: readonly [definition: object, value: unknown] | false;
  /** It is from a cache or a server's HTML, and may have been read with other rights. */
  readonly isAssumed?: true;
  readonly cacheUser?: string | undefined;
  rejection?: CopseError | undefined;
  /** A listener has thrown on it. */
  hasThrown?: true;
  /** Kept for all definitions that mend, because it depends on versions that may be forgotten. */
  mended?: { readonly from: CachedValue; readonly error?: CopseError };
}

interface GoodValue {
  readonly version: DataVersion;
  /** The data of `value`. */
  readonly from: CachedValue;
  readonly value: unknown;
}

export interface ValueChoice {
  readonly good?: GoodValue | undefined;
  /** Why `good` isn't the newest version as it is stored. */
  readonly error?: CopseError | undefined;
  readonly among: readonly DataVersion[];
}

/** Beyond it, the oldest version goes that no definition has chosen lately. */
const versionsMax = 4;

export class PathRecord {
  /** `waiting` also while no view follows the znode. */
  status: Exclude<StoreStatus, "failed"> = "waiting";
  /** The newest first. Each change replaces the list, which outdates all choices. */
  versions: readonly DataVersion[] = [];
  /** Each shows the record again. */
  readonly views: Set<() => void> = new Set();
  #choices: WeakMap<object, ValueChoice> = new WeakMap();
  /** The versions that definitions have chosen since the last one arrived. */
  #chosen: Set<DataVersion> = new Set();

  /** Each view passes on what the hub has sent. */
  accept(znode: CachedValue | null | undefined, isDenied?: boolean): void {
    this.status = isDenied ? "denied" : znode ? "live" : "missing";
    if (isDenied || !znode) {
      const kept = this.versions.filter(({ isAssumed }) => isDenied && !isAssumed);
      if (kept.length < this.versions.length) this.#choices = new WeakMap();
      this.versions = kept;
      return;
    }
    const { data, stat } = znode;
    const [newest] = this.versions;
    const isSame = newest?.stat.mzxid === stat.mzxid;
    if (isSame && !newest.isAssumed && newest.data === data) {
      newest.stat = stat;
      return;
    }
    const kept = this.versions.filter((one, at) => at < versionsMax - 1 || this.#chosen.has(one));
    this.versions = [{ data, stat, rejection: isSame ? newest.rejection : undefined }, ...kept];
    this.#chosen = new Set();
  }

  /** Takes what a view has known before it followed this record. Returns whether that is news. */
  inherit({ status, versions }: Pick<PathRecord, "status" | "versions">): boolean {
    const known = this.versions;
    const older = versions.filter(
      ({ stat, isAssumed }) =>
        !(isAssumed && this.status === "denied") &&
        known.every((one) => one.stat.mzxid !== stat.mzxid),
    );
    if (this.status === "missing" || !older[0]) return false;
    if (this.status === "waiting") this.status = status;
    this.versions = [...known, ...older];
    return true;
  }

  showAll(): void {
    for (const view of [...this.views]) view();
  }

  reject(mzxid: number, error: CopseError): void {
    for (const one of this.versions) if (one.stat.mzxid === mzxid) one.rejection = error;
    this.versions = [...this.versions];
  }

  /** @param initial mends the first version */
  choose(node: NodeDefinition<unknown>, initial?: unknown): ValueChoice {
    const among = this.versions;
    let choice = this.#choices.get(node);
    if (choice?.among !== among) {
      const before = choice?.good;
      const all = before && !among.includes(before.version) ? [...among, before.version] : among;
      choice = { ...firstGood(node, all, before, initial), among };
      this.#choices.set(node, choice);
    }
    if (choice.good) this.#chosen.add(choice.good.version);
    return choice;
  }
}

/** @param before its value stays the same object for the same data */
function firstGood(
  node: NodeDefinition<unknown>,
  [version, ...older]: readonly DataVersion[],
  before: GoodValue | undefined,
  initial: unknown,
): Omit<ValueChoice, "among"> {
  const next = (versions = older) => firstGood(node, versions, before, initial);
  if (!version) return {};
  const { data, stat, parsed, rejection } = version;
  if (rejection) return { ...next(older.filter(({ hasThrown }) => !hasThrown)), error: rejection };
  if (parsed && parsed[0] !== node) return next();
  const parse = (text: string | null): unknown =>
    before?.from.data === text ? before.value : deepFreeze(node.parse(text));
  try {
    const raw = { data: data!, stat };
    const value = parsed ? deepFreeze(parsed[1]) : parse(raw.data);
    const { mend } = node.parse as Partial<Mending<unknown>>;
    if (mend && !parsed && !version.mended) {
      const result = mend(value, next().good?.value ?? initial);
      // No change has mended data, so its stat must not make the hub leave out the stored data.
      version.mended = result
        ? {
            from: { data: result.data, stat: { ...stat, mtime: 0 } },
            error: result.error,
          }
        : { from: raw };
    }
    const { from = raw, error } = (mend && version.mended) || {};
    return { good: { version, from, value: error ? parse(from.data) : value }, error };
  } catch (cause) {
    const error = isCopseError(cause)
      ? cause
      : new CopseError("SCHEMA", String(cause), { path: node.path });
    return { ...next(), error };
  }
}
