/**
 * Finds the folder that uses most of a full budget or quota. The refused request is rarely the
 * cause: a leak in one folder makes the locks in another folder fail.
 *
 * Invariant: a step visits a limited number of znodes, and the tree may change between steps.
 */
import { documentIn, joinPath } from "@copse/protocol";
import { refusalDetails } from "@copse/protocol/layouts";
import { quotaPath, type Tree, type Znode } from "@copse/tree";
import type { Steps } from "../steps.ts";

const visitsPerStep = 20_000;
const pageSize = 1_000;
/** Deeper znodes are left out, which bounds the recursion. */
const depthMax = 256;

interface FullBudget {
  readonly reason: string;
  readonly session: string | null;
  readonly path?: string | undefined;
  readonly creator?: string | undefined;
}

interface FolderUse {
  readonly name: string;
  used: number;
  fullest: FolderUse | null;
}

/** The deepest folder with over half of the use, or else the fullest folder at the top. */
export function* fullestFolder(tree: Tree, full: FullBudget): Steps<string | null> {
  const { quota } = refusalDetails(full.reason);
  const top = tree.find(quota ?? "/");
  if (top === undefined) return null;
  const weigh = quota === undefined ? budgetWeight(tree, full) : quotaWeight(tree, quota, top);
  let visits = 0;
  function* measure(folder: Znode, depth: number): Steps<FolderUse> {
    const use: FolderUse = { name: folder.name, used: weigh(folder), fullest: null };
    const after = (name: string | null): Znode[] =>
      folder.children?.copyAfter(name, pageSize) ?? [];
    for (let page = after(null); page.length > 0; page = after(page.at(-1)!.name))
      for (const child of page) {
        if (++visits % visitsPerStep === 0) yield;
        const inner =
          child.numChildren > 0 && depth < depthMax ? yield* measure(child, depth + 1) : null;
        use.used += inner?.used ?? weigh(child);
        if (inner !== null && inner.used > (use.fullest?.used ?? 0)) use.fullest = inner;
      }
    return use;
  }
  const all = yield* measure(top, 0);
  let path = quota ?? "/";
  for (let at = all.fullest; at && (at.used > all.used / 2 || path === "/"); at = at.fullest)
    path = joinPath(path, at.name);
  return all.used === 0 ? null : path;
}

function budgetWeight(
  tree: Tree,
  { reason, session, path = "/", creator }: FullBudget,
): (znode: Znode) => number {
  const { kind: budget, unit } = refusalDetails(reason);
  if (budget === "session-budget") return ({ kind }) => Number(kind.owner === session);
  const key = budget === "creator-budget" ? tree.find(path)?.creator?.key : creator;
  return (znode) => {
    if (znode.creator?.key !== key || (unit === "ephemerals" && znode.kind.owner === null))
      return 0;
    return unit === "bytes" ? znode.dataLength : 1;
  };
}

function quotaWeight(tree: Tree, path: string, top: Znode): (znode: Znode) => number {
  const value = tree.find(quotaPath(path))?.value;
  const none = Number.POSITIVE_INFINITY;
  const { count = none, bytes = none }: Record<string, number> = Object(value && documentIn(value));
  return top.subtreeBytes / bytes > top.descendants / count ? (znode) => znode.dataLength : () => 1;
}
