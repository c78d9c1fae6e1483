/** Reads the part of a large folder that is in view. The hub finds positions, and filters. */
import type { Copse, Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import { type Child, ChildRows } from "./child-rows.ts";

export interface WindowWish {
  readonly from: number;
  readonly count: number;
  readonly filter: string;
  /** Their rows are needed wherever they are, and pass every filter. */
  readonly expanded: readonly string[];
  /** Their rows are needed wherever they are. */
  readonly pinned: readonly string[];
}

interface Matches {
  readonly filter: string;
  readonly cversion: number;
  readonly at: number;
  readonly names: string[];
  after: string | undefined;
  isWhole: boolean;
}

const matchesAhead = 500;
/** The hub looks at every name for a filter, so a busy folder isn't filtered at each change. */
const refilterMs = 5_000;

export class ChildWindow {
  readonly #copse: Copse;
  readonly #path: string;
  #matches: Matches | null = null;

  constructor(copse: Copse, path: string) {
    this.#copse = copse;
    this.#path = path;
  }

  async read(wish: WindowWish, folder: Stat): Promise<ChildRows> {
    if (wish.filter !== "") return this.#filtered(wish, folder);
    const pages = await Promise.all([
      this.#page({ offset: wish.from, limit: wish.count }),
      ...[...wish.expanded, ...wish.pinned].map((after) =>
        this.#page({ after, offset: -1, limit: 1 }),
      ),
    ]);
    return new ChildRows(
      pages[0].total,
      pages.flatMap(({ rows }) => rows),
    );
  }

  async #page(place: object): Promise<{ total: number; rows: [number, Child][] }> {
    const path = this.#path;
    const reply = await this.#copse.calls.read({ op: "children", path, stats: true, ...place }, {});
    const { offset = 0, total = reply.stat.numChildren } = reply;
    const children = reply.children as readonly Omit<Child, "path">[];
    return {
      total,
      rows: children.map((child, at) => [
        offset + at,
        { ...child, path: joinPath(path, child.name) },
      ]),
    };
  }

  async #filtered(
    { from, count, filter, expanded, pinned }: WindowWish,
    folder: Stat,
  ): Promise<ChildRows> {
    const names = [
      ...new Set([...(await this.#match(filter, from + count, folder)), ...expanded]),
    ].sort();
    const wanted = [...names.entries()].filter(
      ([at, name]) =>
        (at >= from && at < from + count) || expanded.includes(name) || pinned.includes(name),
    );
    const pages = await Promise.all(
      wanted.map(([, after]) => this.#page({ after, offset: -1, limit: 1 })),
    );
    const rows = wanted.flatMap(([at, name], index) => {
      const child = pages[index]!.rows[0]?.[1];
      return child?.name === name ? [[at, child] as const] : [];
    });
    return new ChildRows(names.length, rows);
  }

  /** Finds more names than are needed, so that the list grows as the user scrolls. */
  async #match(filter: string, needed: number, { cversion }: Stat): Promise<readonly string[]> {
    const at = performance.now();
    let matches = this.#matches;
    if (
      matches?.filter !== filter ||
      (matches.cversion !== cversion && at - matches.at > refilterMs)
    )
      matches = { filter, cversion, at, names: [], after: undefined, isWhole: false };
    this.#matches = matches;
    while (!matches.isWhole && matches.names.length <= needed) {
      const request = {
        op: "children",
        path: this.#path,
        contains: filter,
        after: matches.after,
        limit: matchesAhead,
      } as const;
      const { children, more, after } = await this.#copse.calls.read(request, {});
      matches.names.push(...(children as readonly string[]));
      matches.after = after ?? matches.names.at(-1);
      matches.isWhole = more !== true;
    }
    return matches.names;
  }
}
