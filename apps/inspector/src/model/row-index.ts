/** The rows of the tree, computed on demand. The cost does not depend on the number of siblings. */
import type { Stat } from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import type { ChildList } from "./child-list.ts";
import type { ChildRows } from "./child-rows.ts";

export interface TreeRow {
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  readonly stat: Stat;
  readonly isExpanded: boolean;
  readonly isLoading: boolean;
  readonly isHidden: boolean;
  /** Among the visible siblings, starting with 1. */
  readonly position: number;
  readonly siblings: number;
}

interface RowLevel {
  readonly path: string;
  readonly depth: number;
  readonly list: ChildList;
  readonly children: ChildRows;
  readonly expanded: readonly { readonly at: number; readonly level: RowLevel }[];
  readonly size: number;
}

export class RowIndex {
  readonly #root: RowLevel | null;
  readonly #rootStat: Stat | null;

  constructor(rootStat: Stat | null, lists: ReadonlyMap<string, ChildList>) {
    this.#rootStat = rootStat;
    const below = new Map<string, string[]>();
    for (const path of lists.keys()) {
      if (path === "/") continue;
      const parent = parentOf(path);
      below.set(parent, [...(below.get(parent) ?? []), path]);
    }
    const levelOf = (path: string, depth: number): RowLevel | null => {
      const list = lists.get(path);
      if (list === undefined) return null;
      const children = list.rows;
      const expanded = (below.get(path) ?? []).flatMap((child) => {
        const at = children.indexOf(nameOf(child));
        const level = at >= 0 ? levelOf(child, depth + 1) : null;
        return level === null ? [] : [{ at, level }];
      });
      expanded.sort((a, b) => a.at - b.at);
      return {
        path,
        depth,
        list,
        children,
        expanded,
        size: expanded.reduce((sum, { level }) => sum + level.size, children.length),
      };
    };
    this.#root = levelOf("/", 0);
  }

  get length(): number {
    return this.#rootStat === null ? 0 : 1 + (this.#root?.size ?? 0);
  }

  /** Undefined for a row of a large folder that has not arrived yet. */
  at(index: number): TreeRow | undefined {
    if (this.#rootStat === null || index < 0 || index >= this.length) return undefined;
    if (index === 0) return placeOf("/", "/", 0, this.#rootStat, this.#root, 1, 1);
    const { level, at } = locate(this.#root!, index - 1);
    const child = level.children.at(at);
    if (child === undefined) return undefined;
    const inner = level.expanded.find((one) => one.at === at)?.level ?? null;
    return placeOf(
      child.path,
      child.name,
      level.depth + 1,
      child.stat,
      inner,
      at + 1,
      level.children.length,
    );
  }

  /** The positions that these rows have in their lists. */
  positionsOf(first: number, count: number): ReadonlyMap<ChildList, readonly number[]> {
    const positions = new Map<ChildList, number[]>();
    for (let index = Math.max(1, first); index < Math.min(first + count, this.length); index++) {
      const { level, at } = locate(this.#root!, index - 1);
      positions.set(level.list, [...(positions.get(level.list) ?? []), at]);
    }
    return positions;
  }

  /** -1 without a row. */
  indexOf(path: string): number {
    if (path === "/") return this.#rootStat === null ? -1 : 0;
    let level = this.#root;
    let index = 1;
    const names = path.slice(1).split("/");
    for (const [depth, name] of names.entries()) {
      if (level === null) return -1;
      const at = level.children.indexOf(name);
      if (at < 0) return -1;
      index += at;
      for (const { at: before, level: inner } of level.expanded)
        if (before < at) index += inner.size;
      if (depth === names.length - 1) return index;
      level = level.expanded.find((one) => one.at === at)?.level ?? null;
      index++;
    }
    return -1;
  }

  /** The last loaded row before the place of a path that has no row. */
  indexBefore(path: string): number {
    // A znode's descendants come before its next sibling, so the slash must sort first.
    const keyOf = (one: string): string => one.replaceAll("/", "\0");
    const key = keyOf(path);
    let before = 0;
    for (let index = 1; index < this.length; index++) {
      const row = this.at(index);
      if (row === undefined) continue;
      if (keyOf(row.path) > key) break;
      before = index;
    }
    return before;
  }

  /** To the end, then from the start. */
  *from(index: number): Generator<TreeRow> {
    const { length } = this;
    for (let step = 0; step < length; step++) {
      const place = this.at((index + step) % length);
      if (place !== undefined) yield place;
    }
  }
}

function locate(level: RowLevel, index: number): { level: RowLevel; at: number } {
  let left = index;
  for (const { at, level: inner } of level.expanded) {
    if (left <= at) break;
    if (left <= at + inner.size) return locate(inner, left - at - 1);
    left -= inner.size;
  }
  return { level, at: left };
}

function placeOf(
  path: string,
  name: string,
  depth: number,
  stat: Stat,
  inner: RowLevel | null,
  position: number,
  siblings: number,
): TreeRow {
  const { isLoading = false, isHidden = false } = inner?.list ?? {};
  return {
    path,
    name,
    depth,
    stat,
    isExpanded: inner !== null,
    isLoading,
    isHidden,
    position,
    siblings,
  };
}
