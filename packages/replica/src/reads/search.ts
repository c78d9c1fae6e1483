/**
 * Finds names below a path that contain a string, ignoring case.
 *
 * Invariants: one request looks at a limited number of znodes, so none blocks the loop for long.
 * The next continues after the last path, so nothing is kept between requests. In that cursor, a
 * hidden name is replaced by its rank among its siblings.
 */
import { joinPath } from "@copse/protocol";
import type { Tree, Znode } from "@copse/tree";

export interface Search {
  readonly path: string;
  readonly contains: string;
  readonly after: string | null;
  readonly limit: number | null;
}

export interface SearchResult {
  readonly paths: readonly string[];
  readonly looked: number;
  /** The position for the next request; null at the end. */
  readonly after: string | null;
}

/** Znodes checked by one request: some ms. */
const looksMax = 10_000;
/** UTF-16 units of names checked by one request. */
const unitsMax = 1_000_000;
const pathsMax = 1_000;
const rankPattern = /^~rank-(\d+)$/;

interface SearchLevel {
  readonly path: string;
  readonly children: Iterator<Znode, undefined>;
}

/** Order: a znode, then all below it; siblings by code unit. */
/** @param isShown false for a path that must not be revealed */
export function search(
  tree: Tree,
  { path, contains, after, limit }: Search,
  isShown: (path: string) => boolean,
): SearchResult {
  const wanted = contains.toLowerCase();
  const size = Math.min(limit ?? pathsMax, pathsMax);
  const paths: string[] = [];
  const levels = levelsBehind(tree, path, after);
  let looked = 0;
  let units = 0;
  let last = path;
  for (let level = levels.at(-1); level !== undefined; level = levels.at(-1)) {
    if (looked >= looksMax || units >= unitsMax || paths.length >= size)
      return { paths, looked, after: cursorOf(tree, path, last, isShown) };
    const { done, value: znode } = level.children.next();
    if (done === true) {
      levels.pop();
      continue;
    }
    looked++;
    units += znode.name.length;
    last = joinPath(level.path, znode.name);
    if (znode.name.toLowerCase().includes(wanted) && isShown(last)) paths.push(last);
    if (znode.children !== null) levels.push({ path: last, children: znode.children.after(null) });
  }
  return { paths, looked, after: null };
}

function namesBelow(top: string, path: string): readonly string[] {
  return path.slice(top === "/" ? 1 : top.length + 1).split("/");
}

function cursorOf(
  tree: Tree,
  top: string,
  last: string,
  isShown: (path: string) => boolean,
): string {
  const isLastShown = isShown(last);
  let path = top;
  let cursor = top;
  for (const name of namesBelow(top, last)) {
    const rank = tree.find(path)!.children!.countWhile((sibling) => sibling.name < name);
    path = joinPath(path, name);
    const isNamed = (isLastShown || isShown(path)) && !rankPattern.test(name);
    cursor = joinPath(cursor, isNamed ? name : `~rank-${rank}`);
  }
  return cursor;
}

/** Returns the levels after a position, innermost last. */
function levelsBehind(tree: Tree, top: string, after: string | null): SearchLevel[] {
  let znode = tree.find(top);
  if (znode === undefined) return [];
  if (after === null)
    return znode.children === null ? [] : [{ path: top, children: znode.children.after(null) }];
  const levels: SearchLevel[] = [];
  let path = top;
  for (const segment of namesBelow(top, after)) {
    if (znode?.children == null) return levels;
    const rank = Number(rankPattern.exec(segment)?.[1] ?? -1);
    const name: string | undefined =
      rank < 0 ? segment : znode.children.slice(rank, rank + 1)[0]?.name;
    if (name === undefined) return levels;
    levels.push({ path, children: znode.children.after(name) });
    znode = znode.child(name);
    path = joinPath(path, name);
  }
  if (znode?.children != null) levels.push({ path, children: znode.children.after(null) });
  return levels;
}
