/**
 * Finds the names or values below a path that contain a string, ignoring case.
 *
 * Invariants: one request looks at a limited number of znodes, so none blocks the loop for long.
 * The next continues after the last path, so nothing is kept between requests. In that cursor, a
 * hidden name is replaced by its rank among its siblings. A search in values is open to all, so it
 * neither reads nor counts what its caller may not read.
 */

import { type Fields, joinPath, type Refusal, type ReplyWriter, refuse } from "@copse/protocol";
import { isReservation } from "@copse/protocol/layouts";
import { type Caller, mayDo, statOf, type Tree, type Znode } from "@copse/tree";
import { publicValue } from "../following/shown-config.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { folded, type MatchingLine, matchIn, spellingsOf } from "./value-match.ts";

export interface Search {
  readonly path: string;
  readonly contains: string;
  readonly after: string | null;
  readonly limit: number | null;
  readonly reservations?: true;
}

export interface SearchResult {
  readonly paths: readonly string[];
  readonly looked: number;
  /** The position for the next request; null at the end. */
  readonly after: string | null;
}

/** Znodes checked by one request: some ms. */
const looksMax = 10_000;
/** UTF-16 units of names, or bytes of values, checked by one request. */
const unitsMax = 1_000_000;
/** The rules judge each znode of a search in values, so it checks fewer. */
const valueLooksMax = 2_000;
const pathsMax = 1_000;
const rankPattern = /^~rank-(\d+)$/;

interface Searcher {
  readonly visibility: VisibilityCheck;
  readonly caller: Caller;
  readonly isAdmin: boolean;
  readonly replies: ReplyWriter;
}

interface SearchLevel {
  readonly path: string;
  readonly children: Iterator<Znode, undefined>;
}

/** @param isShown false for a path that must not be revealed */
export function search(
  tree: Tree,
  { path, contains, after, limit, reservations }: Search,
  isShown: (path: string) => boolean,
): SearchResult {
  const wanted = folded(contains);
  const size = Math.min(limit ?? pathsMax, pathsMax);
  const paths: string[] = [];
  let looked = 0;
  let units = 0;
  const last = walk(levelsBehind(tree, path, after), (znode, at) => {
    units += znode.name.length;
    const isOfKind = !reservations || isReservation(at, statOf(znode));
    if (isOfKind && folded(znode.name).includes(wanted) && isShown(at)) paths.push(at);
    return ++looked < looksMax && units < unitsMax && paths.length < size;
  });
  return { paths, looked, after: last && cursorOf(tree, path, last, isShown) };
}

export function searchValues(
  tree: Tree,
  { path, contains, after, limit }: Search,
  { visibility, caller, isAdmin, replies }: Searcher,
): Fields | Refusal {
  const isShown = (at: string): boolean => visibility.isShown(at, caller);
  const mayList = ({ acl }: Znode): boolean => mayDo(acl, "read", caller);
  const top = tree.find(path);
  // Rules usually hide the root, and open some folders below it.
  if ((path !== "/" && !isShown(path)) || (top !== undefined && !mayList(top)))
    return refuse("NO_AUTH", "needs the permission to read", path);
  if (top === undefined) return refuse("NO_NODE", "the znode to search does not exist", path);
  // A made-up position among hidden names would reveal, by its rank, how those names sort.
  if (after !== null && namesHidden(tree, path, after, isShown))
    return refuse("BAD_ARGUMENTS", "after names a path that you may not read: search again");
  const levels = levelsBehind(tree, path, after, mayList);
  const wanted = spellingsOf(contains);
  const size = Math.min(limit ?? pathsMax, pathsMax);
  const found = { paths: [] as string[], lines: [] as MatchingLine[], looked: 0 };
  let visits = 0;
  let bytes = 0;
  const visit = (znode: Znode, at: string): boolean => {
    bytes += at.length;
    if (visibility.mayRead(at, znode.acl, caller)) {
      const value = isAdmin ? znode.value : publicValue(at, znode.value);
      found.looked++;
      bytes += znode.dataLength;
      const line = value && matchIn(value, wanted);
      if (line !== null) {
        found.paths.push(at);
        found.lines.push(line);
      }
    }
    return ++visits < valueLooksMax && bytes < unitsMax && found.paths.length < size;
  };
  if (after === null) visit(top, path);
  const last = walk(levels, visit, mayList);
  return replies.result("search", {
    ...found,
    ...(last && { after: cursorOf(tree, path, last, isShown) }),
  });
}

/**
 * Visits a znode, then all below it; siblings by code unit.
 * @returns the path at which `visit` has returned false, or null at the end
 */
function walk(
  levels: SearchLevel[],
  visit: (znode: Znode, path: string) => boolean,
  mayList: (znode: Znode) => boolean = () => true,
): string | null {
  for (let level = levels.at(-1); level !== undefined; level = levels.at(-1)) {
    const { done, value: znode } = level.children.next();
    if (done === true) {
      levels.pop();
      continue;
    }
    const path = joinPath(level.path, znode.name);
    if (!visit(znode, path)) return path;
    if (znode.children !== null && mayList(znode))
      levels.push({ path, children: znode.children.after(null) });
  }
  return null;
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

/** False for each position that `cursorOf` gives under the same rules. */
function namesHidden(
  tree: Tree,
  top: string,
  after: string,
  isShown: (path: string) => boolean,
): boolean {
  let path = top;
  let isOneHidden = false;
  for (const segment of namesBelow(top, after)) {
    path = joinPath(path, nameAt(tree.find(path), segment) ?? segment);
    isOneHidden ||= !rankPattern.test(segment) && !isShown(path);
  }
  return isOneHidden && !isShown(path);
}

function nameAt(folder: Znode | undefined, segment: string): string | undefined {
  const rank = Number(rankPattern.exec(segment)?.[1] ?? -1);
  return rank < 0 ? segment : folder?.children?.slice(rank, rank + 1)[0]?.name;
}

/** Returns the levels after a position, innermost last. */
function levelsBehind(
  tree: Tree,
  top: string,
  after: string | null,
  mayList: (znode: Znode) => boolean = () => true,
): SearchLevel[] {
  let znode = tree.find(top);
  if (znode === undefined) return [];
  if (after === null)
    return znode.children === null ? [] : [{ path: top, children: znode.children.after(null) }];
  const levels: SearchLevel[] = [];
  let path = top;
  for (const segment of namesBelow(top, after)) {
    if (znode?.children == null || !mayList(znode)) return levels;
    const name = nameAt(znode, segment);
    if (name === undefined) return levels;
    levels.push({ path, children: znode.children.after(name) });
    znode = znode.child(name);
    path = joinPath(path, name);
  }
  if (znode?.children != null && mayList(znode))
    levels.push({ path, children: znode.children.after(null) });
  return levels;
}
