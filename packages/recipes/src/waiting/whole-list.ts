/** Complete lists of children. */
import { type Copse, CopseError, type ReadOptions, type Stat } from "@copse/client";

interface WholeList<Child> {
  readonly children: readonly Child[];
  readonly stat: Stat;
}

/** @throws CopseError as `checkedList` */
export async function wholeList(
  copse: Copse,
  path: string,
  options: ReadOptions,
): Promise<readonly string[]> {
  return checkedList(path, await copse.children(path, options));
}

/**
 * @throws CopseError NO_AUTH if rules hide some: a waiter that can't see the places before it would
 * believe that it is first
 */
export function checkedList<Child>(
  path: string,
  { children, stat }: WholeList<Child>,
): readonly Child[] {
  if (children.length === stat.numChildren) return children;
  throw new CopseError(
    "NO_AUTH",
    "rules hide some of the children, and the recipe must see all of them",
    { path },
  );
}
