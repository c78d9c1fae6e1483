/** Finds the canary of a znode. `operations/canary` has its invariants. */
import { nameOf, reservedRoot, textOf } from "@copse/protocol";
import {
  type CanaryStep,
  canaryName,
  canaryRoot,
  pathOfCanary,
  rolloutRoot,
} from "@copse/protocol/internal";
import type { Znode } from "./znode.ts";

interface Rooted {
  readonly root: Znode;
}

export interface Canary extends CanaryStep {
  /** The child of `rolloutRoot`. Its czxid names the rollout, and its version counts the holds. */
  readonly znode: Znode;
}

const reservedName = nameOf(reservedRoot);
const rolloutName = nameOf(rolloutRoot);

/** Every txn asks, so this makes no path. */
export function hasCanaries(tree: Rooted): boolean {
  return (stepsOf(tree)?.numChildren ?? 0) > 0;
}

export function canaryOf(tree: Rooted, path: string): Canary | null {
  const znode = stepsOf(tree)?.child(canaryName(path));
  if (znode === undefined) return null;
  return { ...(JSON.parse(textOf(znode.value!)!) as CanaryStep), znode };
}

export function canaryPaths(path: string): { readonly value: string; readonly step: string } {
  const name = canaryName(path);
  return { value: `${canaryRoot}/${name}`, step: `${rolloutRoot}/${name}` };
}

/** The znode that a path below one of the two roots concerns; null for a root itself. */
export function triedAt(path: string, root: string): string | null {
  if (path === root) return null;
  const tried = pathOfCanary(path.slice(root.length + 1));
  return tried.startsWith("/") ? tried : "/";
}

function stepsOf({ root }: Rooted): Znode | undefined {
  return root.child(reservedName)?.child(rolloutName);
}
