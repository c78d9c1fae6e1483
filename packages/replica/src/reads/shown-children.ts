/**
 * The children of a znode that a caller may know of.
 *
 * Invariant: the result doesn't depend on the names of hidden children. If a page ended after a
 * number of hidden names, a caller could find those names by trying values of `after`.
 */
import { type Children, isReserved, joinPath } from "@copse/protocol";
import type { Tree, Znode } from "@copse/tree";
import { specialNamesAt } from "@copse/tree/internal";
import type { Reader } from "./reader.ts";

export interface ShownChildren {
  /** In the order of their names. */
  readonly znodes: Znode[];
  /** At most this many names were checked. */
  readonly checks: number;
}

export function shownChildren(
  tree: Tree,
  { children }: Znode,
  { path, after }: Pick<Children, "path" | "after">,
  { visibility, caller }: Reader,
  most: number,
): ShownChildren {
  if (children === null) return { znodes: [], checks: 0 };
  const isShown = ({ name }: Znode): boolean => visibility.isShown(joinPath(path, name), caller);
  // These folders have limits on their size, and ACLs may hide their names too.
  if (isReserved(path))
    return { znodes: firstWhere(children.after(after), isShown, most), checks: children.size };
  if (tree.rules === null) return { znodes: children.copyAfter(after, most), checks: 0 };

  const special = specialNamesAt(tree, path, caller);
  const checks = special.size + 1;
  const [ordinary] = firstWhere(children.after(null), ({ name }) => !special.has(name), 1);
  if (ordinary !== undefined && isShown(ordinary)) {
    const isListed = (child: Znode): boolean => !special.has(child.name) || isShown(child);
    return { znodes: firstWhere(children.after(after), isListed, most), checks };
  }
  const names = [...special].filter((name) => after === null || name > after).sort();
  const existing = names.flatMap((name) => children.get(name) ?? []);
  return { znodes: firstWhere(existing, isShown, most), checks };
}

export interface PageStart {
  readonly after: string | null;
  readonly offset: number;
  readonly total: number;
}

/** Finds the start of a page with an `offset`, without visiting the children before it. */
export function pageStartOf(
  tree: Tree,
  znode: Znode,
  { path, after, offset: moved = 0 }: Children,
  reader: Reader,
): PageStart {
  const { children } = znode;
  const isEarly = ({ name }: Znode): boolean => after !== null && name <= after;
  const isShown = ({ name }: Znode): boolean =>
    reader.visibility.isShown(joinPath(path, name), reader.caller);
  const special =
    tree.rules === null ? new Set<string>() : specialNamesAt(tree, path, reader.caller);
  const [ordinary] = firstWhere(children?.after(null) ?? [], ({ name }) => !special.has(name), 1);
  if (children === null || isReserved(path) || ordinary === undefined || !isShown(ordinary)) {
    const few = shownChildren(tree, znode, { path, after: null }, reader, znode.numChildren).znodes;
    const offset = Math.max(0, Math.min(few.filter(isEarly).length + moved, few.length));
    return { after: few[offset - 1]?.name ?? null, offset, total: few.length };
  }
  const hidden = [...special]
    .sort()
    .flatMap((name) => children.get(name) ?? [])
    .filter((child) => !isShown(child));
  const total = children.size - hidden.length;
  const early = children.countWhile(isEarly) - hidden.filter(isEarly).length;
  const offset = Math.max(0, Math.min(early + moved, total));
  if (offset === 0) return { after: null, offset, total };
  // Each hidden name before the page moves its start by one.
  const candidates = children.slice(offset - 1, offset + hidden.length);
  let skipped = 0;
  for (const { name } of hidden) if (name <= candidates[skipped]!.name) skipped++;
  return { after: candidates[skipped]!.name, offset, total };
}

function firstWhere(
  all: Iterable<Znode>,
  isWanted: (znode: Znode) => boolean,
  most: number,
): Znode[] {
  const found: Znode[] = [];
  for (const znode of all) {
    if (found.length === most) break;
    if (isWanted(znode)) found.push(znode);
  }
  return found;
}
