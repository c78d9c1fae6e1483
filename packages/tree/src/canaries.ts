/** Finds the canary of a znode. `operations/canary` has its invariants. */
import { textOf } from "@copse/protocol";
import {
  type CanaryStep,
  canaryName,
  canaryRoot,
  pathOfCanary,
  rolloutRoot,
} from "@copse/protocol/internal";
import type { Znode } from "./znode.ts";

interface WithRollouts {
  readonly rollouts: Znode | null;
}

export interface Canary extends CanaryStep {
  /** The child of `rolloutRoot`. Its czxid names the rollout, and its version counts the holds. */
  readonly znode: Znode;
}

export function hasCanaries({ rollouts }: WithRollouts): boolean {
  return rollouts !== null && rollouts.numChildren > 0;
}

export function canaryOf({ rollouts }: WithRollouts, path: string): Canary | null {
  const znode = rollouts?.child(canaryName(path));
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
