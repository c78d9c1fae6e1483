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

/** What a budget or quota counts. */
export interface CountedZnodes {
  readonly top: string;
  /** `bytes`, `ephemerals`, or else znodes. */
  readonly unit: string | undefined;
  readonly isCounted: (znode: Znode) => boolean;
}

/** The deepest folder with over half of the use, or else the fullest folder at the top. */
export function* fullestFolder(tree: Tree, counted: CountedZnodes): Steps<string | null> {
  const { unit, isCounted } = counted;
  const top = tree.find(counted.top);
  if (top === undefined) return null;
  const weigh = (znode: Znode): number => {
    if (!isCounted(znode) || (unit === "ephemerals" && znode.kind.owner === null)) return 0;
    return unit === "bytes" ? znode.dataLength : 1;
  };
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
  let path = counted.top;
  for (let at = all.fullest; at && (at.used > all.used / 2 || path === "/"); at = at.fullest)
    path = joinPath(path, at.name);
  return all.used === 0 ? null : path;
}

/** What the budget or quota of a refusal counts. */
export function countedBy(
  tree: Tree,
  { reason, session, path = "/", creator }: FullBudget,
): CountedZnodes {
  const { kind, unit, quota } = refusalDetails(reason);
  if (quota !== undefined)
    return { top: quota, unit: fullerUnit(tree, quota), isCounted: () => true };
  if (kind === "session-budget")
    return { top: "/", unit, isCounted: (znode) => znode.kind.owner === session };
  const key = kind === "creator-budget" ? tree.find(path)?.creator?.key : creator;
  return { top: "/", unit, isCounted: (znode) => znode.creator?.key === key };
}

function fullerUnit(tree: Tree, path: string): "bytes" | "znodes" {
  const value = tree.find(quotaPath(path))?.value;
  const none = Number.POSITIVE_INFINITY;
  const { count = none, bytes = none }: Record<string, number> = Object(value && documentIn(value));
  const { subtreeBytes = 0, descendants = 0 } = tree.find(path) ?? {};
  return subtreeBytes / bytes > descendants / count ? "bytes" : "znodes";
}
