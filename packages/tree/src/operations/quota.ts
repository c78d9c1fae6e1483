/**
 * Quotas: the most znodes in a subtree, and bytes of their data.
 *
 * The quota for a path is the data of the znode with the same path below `/copse/quota`, so it is
 * replicated, watched and restored like other data. This table only finds quotas by the path that
 * they limit; the znodes themselves count the usage.
 *
 * Invariant: the table equals the data of those znodes, or it is empty and is rebuilt at the next
 * use. So it is not part of the state.
 */
import { depthOf, documentIn, joinPath, quotaRoot, type Value } from "@copse/protocol";
import { PathTrie } from "../collections/path-trie.ts";
import { SortedList } from "../collections/sorted-list.ts";
import { notesRoot } from "../note-znodes.ts";
import { governedBy } from "../quota-paths.ts";
import type { Znode } from "../znode.ts";

/** Soft limits only warn. A znode counts itself. */
export interface Quota {
  readonly count: number | null;
  readonly bytes: number | null;
  readonly softCount: number | null;
  readonly softBytes: number | null;
}

export interface QuotaUse {
  readonly path: string;
  readonly quota: Quota;
  readonly used: { readonly count: number; readonly bytes: number };
}

interface Finder {
  find(path: string): Znode | undefined;
}

export const quotasMax = 10_000;
const textUnitsMax = 1_000;
const names = ["count", "bytes", "softCount", "softBytes"] as const;

/** Returns null if there is none, or the error. */
export function quotaOf(value: Value | null): Quota | null | string {
  if (value === null) return null;
  const wrong = `a quota is JSON with integers from 0 on: ${names.join(", ")}`;
  if (value.json.length > textUnitsMax) return wrong;
  const given = documentIn(value);
  if (typeof given !== "object" || given === null || Array.isArray(given)) return wrong;
  const read = Object.entries(given);
  for (const [name, bound] of read) {
    if (!(names as readonly string[]).includes(name))
      return `${wrong}; ${JSON.stringify(name).slice(0, 40)} is none of them`;
    if (bound !== null && (!Number.isSafeInteger(bound) || bound < 0 || Object.is(bound, -0)))
      return wrong;
  }
  const {
    count = null,
    bytes = null,
    softCount = null,
    softBytes = null,
  } = given as Partial<Quota>;
  return { count, bytes, softCount, softBytes };
}

export function quotaPath(path: string): string {
  return path === "/" ? quotaRoot : quotaRoot + path;
}

const lookedAtMax = 1_000;

interface QuotaPlace {
  readonly path: string;
  readonly depth: number;
  readonly quota: Quota;
}

export class QuotaTable {
  readonly #tree: Finder;
  #held: PathTrie<QuotaPlace> | null = null;
  #sorted: SortedList<QuotaPlace> = sortedQuotas();
  /** The progress of a check of soft limits, and the last result. */
  #look: { after: string | null; found: number } = { after: null, found: 0 };
  #overSoftBound = 0;

  constructor(tree: Finder) {
    this.#tree = tree;
  }

  forget(): void {
    this.#held = null;
  }

  /** Returns a function that undoes the update. */
  note(path: string, value: Value | null): () => void {
    const held = this.#held;
    if (held === null) return () => this.forget();
    const at = governedBy(path);
    const before = held.get(at)?.quota ?? null;
    const quota = quotaOf(value);
    this.#put(held, at, typeof quota === "string" ? null : quota);
    return () => this.#put(held, at, before);
  }

  /**
   * Returns the path of the quota, or null.
   * @param created number of new znodes: `path` and its nearest ancestors
   */
  exceeded(path: string, created: number, bytes: number): string | null {
    const held = this.#all();
    if (held.size === 0) return null;
    const above: QuotaPlace[] = [];
    held.visitWay(path, (quota) => above.push(quota));
    const depth = above.length === 0 ? 0 : depthOf(path);
    for (const { path: at, depth: depthAt, quota } of above.reverse()) {
      // Counts only the new znodes at or below the quota's path.
      if (this.#isPast(at, quota, Math.min(created, depth - depthAt + 1), bytes)) return at;
    }
    return null;
  }

  /** Returns the path of a quota at or above `path` that lacks this much room, or null. */
  lackingRoom(path: string, znodes: number, bytes: number): string | null {
    let found: string | null = null;
    this.#all().visitWay(path, ({ path: at, quota }) => {
      if (this.#isPast(at, quota, znodes, bytes)) found = at;
    });
    return found;
  }

  *after(path: string | null): Generator<QuotaUse, undefined> {
    this.#all();
    for (const held of this.#sorted.after(path))
      yield { path: held.path, quota: held.quota, used: this.#used(held.path) };
  }

  all(): QuotaUse[] {
    return [...this.after(null)];
  }

  /** With very many quotas, the result of the last complete check. */
  get overSoftBound(): number {
    if (this.size <= lookedAtMax) this.look();
    return this.#overSoftBound;
  }

  /** Checks some of the quotas; the next call continues. */
  look(): void {
    this.#all();
    const { after } = this.#look;
    let looked = 0;
    for (const { path, quota } of this.#sorted.after(after)) {
      if (looked++ === lookedAtMax) return;
      const { count, bytes } = this.#used(path);
      const { softBytes, softCount } = quota;
      if ((softBytes !== null && bytes > softBytes) || (softCount !== null && count > softCount))
        this.#look.found++;
      this.#look.after = path;
    }
    this.#overSoftBound = this.#look.found;
    this.#look = { after: null, found: 0 };
  }

  has(path: string): boolean {
    return this.#all().get(path) !== undefined;
  }

  get size(): number {
    return this.#all().size;
  }

  #isPast(path: string, { count, bytes }: Quota, created: number, added: number): boolean {
    const used = this.#used(path);
    if (count !== null && created > 0 && used.count + created > count) return true;
    return bytes !== null && added > 0 && used.bytes + added > bytes;
  }

  #used(path: string): QuotaUse["used"] {
    const all = this.#sizeOf(path);
    if (path !== "/") return all;
    const notes = this.#sizeOf(notesRoot);
    return { count: all.count - notes.count, bytes: all.bytes - notes.bytes };
  }

  #sizeOf(path: string): QuotaUse["used"] {
    const znode = this.#tree.find(path);
    return znode === undefined
      ? { count: 0, bytes: 0 }
      : { count: znode.descendants + 1, bytes: znode.subtreeBytes };
  }

  #put(held: PathTrie<QuotaPlace>, path: string, quota: Quota | null): void {
    held.delete(path);
    this.#sorted.delete(path);
    if (quota === null) return;
    const one = { path, depth: depthOf(path), quota };
    held.set(path, one);
    this.#sorted.insert(path, one);
  }

  #all(): PathTrie<QuotaPlace> {
    if (this.#held !== null) return this.#held;
    const held = new PathTrie<QuotaPlace>();
    this.#sorted = sortedQuotas();
    const root = this.#tree.find(quotaRoot);
    for (const { path, znode } of root === undefined ? [] : below(quotaRoot, root)) {
      const quota = quotaOf(znode.value);
      if (typeof quota !== "string") this.#put(held, governedBy(path), quota);
    }
    this.#held = held;
    return held;
  }
}

function sortedQuotas(): SortedList<QuotaPlace> {
  return new SortedList((path, held) => (path < held.path ? -1 : path === held.path ? 0 : 1));
}

function* below(
  path: string,
  top: Znode,
): Iterable<{ readonly path: string; readonly znode: Znode }> {
  const stack = [{ path, znode: top }];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    yield next;
    for (const child of next.znode.children?.after(null) ?? [])
      stack.push({ path: joinPath(next.path, child.name), znode: child });
  }
}
