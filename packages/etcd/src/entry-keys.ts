/**
 * The keys of the shared log's entries. etcd reads a whole range for each request that sorts or
 * filters by revision, so keys are read page by page in their own order.
 *
 * Invariant: an author appends in order, so its keys sort like their revisions, and a part of the
 * log is one range for each author.
 */
import { type Etcd, endOf } from "./etcd.ts";
import type { Keys } from "./keys.ts";

const pageKeys = 10_000;

export interface EntryKey {
  /** AUTHOR/NUMBER. */
  readonly name: string;
  readonly revision: number;
}

export interface EntryRange {
  readonly author: string;
  readonly first: string;
  last: string;
}

/** @param revision absent for the newest of each page */
export async function* entryKeys(
  etcd: Etcd,
  { entries }: Keys,
  revision?: number,
): AsyncGenerator<readonly EntryKey[]> {
  for (let key = entries; ;) {
    const { kvs, more } = await etcd.range({
      key,
      range_end: endOf(entries),
      limit: pageKeys,
      keys_only: true,
      ...(revision === undefined ? {} : { revision }),
    });
    const names = kvs.map((kv) => kv.key.toString());
    yield kvs.map(({ mod_revision }, at) => ({
      name: names[at]!.slice(entries.length),
      revision: mod_revision,
    }));
    if (!more || names.length === 0) return;
    key = `${names.at(-1)}\0`;
  }
}

export function rangesOf(keys: readonly EntryKey[]): readonly EntryRange[] {
  const ranges = new Map<string, EntryRange>();
  for (const { name } of keys) {
    const author = authorOf(name);
    const range = ranges.get(author);
    if (range === undefined) ranges.set(author, { author, first: name, last: name });
    else range.last = name;
  }
  return [...ranges.values()];
}

export function authorOf(name: string): string {
  return name.slice(0, name.lastIndexOf("/"));
}
