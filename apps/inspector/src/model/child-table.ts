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

export const sortedMax = 5_000;
const pageRows = 50;
const valueBytesMax = 1_024;
const readMax = 500;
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
  /** With the names that pass the filter, on all pages. Null if the folder is too large. */
  readonly sorted: (SortedNames & { readonly order: ChildOrder }) | null;
}

type UnreadChild = Omit<ChildRow, "value">;

export class ChildTable {
  readonly #copse: Copse;
  readonly #path: string;
  readonly #values: Map<string, { mzxid: number; value: string | null }> = new Map();
  #kept: { order: ChildOrder; pzxid: number; until: number; sorted: SortedNames } | null = null;

  constructor(copse: Copse, path: string) {
    this.#copse = copse;
    this.#path = path;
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
    return {
      children,
      total,
      queue,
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
    const isCurrent = order.by === "name" && kept?.pzxid === pzxid;
    if (kept?.order === order && (isCurrent || performance.now() < kept.until)) return kept.sorted;
    const sorted = await this.#sort(order);
    this.#kept = {
      order,
      pzxid,
      sorted,
      until: performance.now() + numChildren * keptMsPerChild[order.by],
    };
    return sorted;
  }

  async #sort({ by, key, isDescending }: ChildOrder): Promise<SortedNames> {
    const sign = isDescending ? -1 : 1;
    if (by === "name") {
      const { children } = await this.#copse.children(this.#path);
      const names = children.toSorted((one, other) => sign * compareNaturally(one, other));
      return { names, unread: 0 };
    }
    const { children } = await this.#copse.childrenWithStats(this.#path);
    const rows = by === "time" ? [] : await this.#withValues(children);
    const unread = rows.filter(({ stat, value }) => value === null && stat.dataLength > 0).length;
    const ranked =
      by === "time"
        ? children.map(({ name, stat }) => ({ name, rank: stat.mzxid }))
        : rows.map(({ name, value }) => ({ name, rank: rankOf(value, key) }));
    const names = ranked
      .sort(
        (one, other) =>
          compareRanks(one.rank, other.rank, sign) || compareNaturally(one.name, other.name),
      )
      .map(({ name }) => name);
    return { names, unread };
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
      if (values.get(name)?.mzxid !== stat.mzxid) values.delete(name);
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
          values.set(asked[at]!.name, { mzxid: znode.stat.mzxid, value: znode.data });
    }
    return children.map((child) => ({ ...child, value: values.get(child.name)?.value ?? null }));
  }
}

type ValueRank = number | string | null;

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
