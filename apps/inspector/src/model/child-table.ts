/**
 * Reads a page of a folder's children in the order that the user has chosen. The hub knows only
 * the order of code units, so any other order needs all children.
 *
 * Invariant: a folder is sorted whole, or not at all.
 */

import { fieldTextsOf } from "@copse/analysis/json-text";
import type { Copse, Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import { compareNaturally } from "../parts/natural-order.ts";
import { before } from "./child-rows.ts";
import { childPage, includesText } from "./finding.ts";
import { findQueue, isPlaceOf, type QueueRow } from "./queues.ts";
import { revisionOf } from "./values.ts";

export const sortedMax = 5_000;
const pageRows = 50;
const valueBytesMax = 1_024;
const readMax = 500;
/** Changed children that are corrected one by one in an order that is kept. */
const touchedMax = 100;
/** A large folder keeps its order for longer, which bounds the traffic. Stats cost more. */
const keptMsPerChild = { name: 2, value: 10, time: 10 };

export interface ChildOrder {
  readonly by: "name" | "value" | "time";
  /** Sorts by this key of the values. */
  readonly key?: string;
  readonly isDescending: boolean;
}

export interface ChildRow {
  readonly name: string;
  readonly stat: Stat;
  /** Null if it is too long, binary, or may not be read. */
  readonly value: string | null;
}

/** A position in a sorted folder, or the name after which a page of a larger folder begins. */
export type ChildCursor = number | string;

interface SortedNames {
  readonly names: readonly string[];
  /** The number of values that the order needed, but that were not read. */
  readonly unread: number;
}

export interface ChildrenPage {
  /** Without the places of the queue. */
  readonly children: readonly ChildRow[];
  readonly total: number;
  readonly next: ChildCursor | undefined;
  readonly queue: QueueRow | null;
  /** The folder changes faster than it is sorted. */
  readonly isBehind?: boolean;
  /** With the names that pass the filter, on all pages. Null if the folder is too large. */
  readonly sorted: (SortedNames & { readonly order: ChildOrder }) | null;
}

interface KeptOrder {
  readonly order: ChildOrder;
  readonly pzxid: number;
  readonly until: number;
  readonly children: Map<string, RankedChild>;
  sorted: SortedNames;
  /** More children have changed than were corrected. */
  isBehind: boolean;
}

interface RankedChild {
  readonly name: string;
  readonly rank: ValueRank;
  readonly isUnread: boolean;
}

type UnreadChild = Omit<ChildRow, "value">;

export class ChildTable {
  readonly #copse: Copse;
  readonly #path: string;
  readonly #values: Map<string, { revision: string; value: string | null }> = new Map();
  #kept: KeptOrder | null = null;
  /** The children that have changed since the order was made or corrected. */
  readonly #touched: Set<string> = new Set();

  constructor(copse: Copse, path: string) {
    this.#copse = copse;
    this.#path = path;
  }

  /** @param name a child that has changed; null if changes may have been missed */
  touch(name: string | null): void {
    if (name !== null && this.#touched.size < touchedMax) this.#touched.add(name);
    else if (this.#kept !== null) this.#kept.isBehind = true;
  }

  /** A new `order` object sorts again at once. */
  async read(order: ChildOrder, filter: string, start?: ChildCursor): Promise<ChildrenPage> {
    const { stat } = await this.#copse.children(this.#path, { limit: 1 });
    const total = stat.numChildren;
    if (total > sortedMax) return this.#unsorted(filter, start);
    const { names: all, unread } = await this.#names(order, stat);
    const queue = await findQueue(this.#copse, this.#path, all);
    const names = all.filter(
      (name) => includesText(name, filter) && !(queue && isPlaceOf(queue, name)),
    );
    const from = typeof start === "number" ? start : 0;
    const to = from + pageRows;
    const children = await this.#withValues(await this.#withStats(names.slice(from, to)));
    // The whole page was deleted, and the order doesn't know it yet.
    if (children.length === 0 && from < names.length && this.#kept!.pzxid !== stat.pzxid) {
      this.#kept = null;
      return this.read(order, filter, start);
    }
    return {
      children,
      total,
      queue,
      isBehind: this.#kept!.isBehind,
      next: to < names.length ? to : undefined,
      sorted: { order, names, unread },
    };
  }

  async #unsorted(filter: string, start?: ChildCursor): Promise<ChildrenPage> {
    const after = typeof start === "string" ? start : undefined;
    const page = await childPage(this.#copse, this.#path, filter, after, pageRows);
    const queue = await findQueue(
      this.#copse,
      this.#path,
      page.children.map(({ name }) => name),
    );
    const others = page.children.filter(({ name }) => !(queue && isPlaceOf(queue, name)));
    return { ...page, children: await this.#withValues(others), queue, sorted: null };
  }

  async #names(order: ChildOrder, { pzxid, numChildren }: Stat): Promise<SortedNames> {
    const kept = this.#kept;
    const touched = [...this.#touched];
    this.#touched.clear();
    if (kept?.order === order && order.by === "name" && kept.pzxid === pzxid) {
      kept.isBehind = false;
      return kept.sorted;
    }
    if (kept?.order === order && performance.now() < kept.until) {
      if (touched.length === 0) return kept.sorted;
      const found = await this.#ranked(order, await this.#withStats(touched));
      for (const name of touched) kept.children.delete(name);
      for (const child of found) kept.children.set(child.name, child);
      kept.sorted = sortedBy(order, [...kept.children.values()]);
      return kept.sorted;
    }
    const all =
      order.by === "name"
        ? (await this.#copse.children(this.#path)).children.map((name) => ({
            name,
            rank: null,
            isUnread: false,
          }))
        : await this.#ranked(order, (await this.#copse.childrenWithStats(this.#path)).children);
    this.#kept = {
      order,
      pzxid,
      until: performance.now() + numChildren * keptMsPerChild[order.by],
      children: new Map(all.map((child) => [child.name, child])),
      sorted: sortedBy(order, all),
      isBehind: false,
    };
    return this.#kept.sorted;
  }

  async #ranked(
    { by, key }: ChildOrder,
    children: readonly UnreadChild[],
  ): Promise<readonly RankedChild[]> {
    if (by !== "value")
      return children.map(({ name, stat }) => ({ name, rank: stat.mzxid, isUnread: false }));
    return (await this.#withValues(children)).map(({ name, stat, value }) => ({
      name,
      rank: rankOf(value, key),
      isUnread: value === null && stat.dataLength > 0,
    }));
  }

  async #withStats(names: readonly string[]): Promise<readonly UnreadChild[]> {
    const found = names.map(async (name) => {
      const stat = await this.#copse.exists(joinPath(this.#path, name)).catch(async () => {
        // The folder also lists the stat of a child that may not be read.
        const { children } = await childPage(this.#copse, this.#path, "", before(name), 1);
        return children.find((one) => one.name === name)?.stat;
      });
      return stat ? [{ name, stat }] : [];
    });
    return (await Promise.all(found)).flat();
  }

  async #withValues(children: readonly UnreadChild[]): Promise<readonly ChildRow[]> {
    const values = this.#values;
    if (values.size > 2 * sortedMax) values.clear();
    for (const { name, stat } of children)
      if (values.get(name)?.revision !== revisionOf(stat)) values.delete(name);
    const unread = children.filter(
      ({ name, stat }) => stat.dataLength <= valueBytesMax && !values.has(name),
    );
    while (unread.length > 0) {
      const asked = unread.splice(0, readMax);
      const read = await this.#copse.read(
        asked.map(({ name }) => ({ op: "get", path: joinPath(this.#path, name) }) as const),
      );
      for (const [at, znode] of read.entries())
        if (!(znode instanceof Error))
          values.set(asked[at]!.name, { revision: revisionOf(znode.stat), value: znode.data });
    }
    return children.map((child) => ({ ...child, value: values.get(child.name)?.value ?? null }));
  }
}

type ValueRank = number | string | null;

function sortedBy({ by, isDescending }: ChildOrder, children: readonly RankedChild[]): SortedNames {
  const sign = isDescending ? -1 : 1;
  const sorted = children.toSorted((one, other) =>
    by === "name"
      ? sign * compareNaturally(one.name, other.name)
      : compareRanks(one.rank, other.rank, sign) || compareNaturally(one.name, other.name),
  );
  const unread = children.filter(({ isUnread }) => isUnread).length;
  return { names: sorted.map(({ name }) => name), unread };
}

function rankOf(value: string | null, key: string | undefined): ValueRank {
  const text =
    key === undefined
      ? value
      : fieldTextsOf(value ?? "")
          ?.get(key)
          ?.replace(/^"|"$/g, "");
  if (!text?.trim()) return null;
  return Number.isFinite(Number(text)) ? Number(text) : text;
}

/** Numbers come before texts. Values that aren't shown come last in both directions. */
function compareRanks(one: ValueRank, other: ValueRank, sign: number): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  if (typeof one === "number") return sign * (typeof other === "number" ? one - other : -1);
  return sign * (typeof other === "number" ? 1 : compareNaturally(one, other));
}
