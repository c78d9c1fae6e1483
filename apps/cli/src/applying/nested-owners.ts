/**
 * The folders that are applied above or below a subtree, and have some of its znodes.
 *
 * Invariant: a znode that two records list belongs to the newer record. So taking a znode over
 * changes no other record, and the former owner is refused from then on.
 */
import type { Copse } from "@copse/client";
import { absolutePath, nameOf, parentOf, relativePath } from "@copse/client/path";
import { type AppliedCommit, commitOfRecord, ownedAmong } from "../folders/applied-commit.ts";
import type { ComparedFolder } from "../folders/drift.ts";
import type { GitFolder } from "../folders/git-folder.ts";
import { mayDo } from "../writing/dry-run.ts";
import { policiesWithin, policyAt, policyPathOf } from "../writing/history-policy.ts";
import { recordName } from "../writing/stored-schemas.ts";

export interface NestedOwner {
  /** Its `--to`. */
  readonly top: string;
  readonly applied: AppliedCommit;
  /** Its znodes that this folder has too, or would prune. Below this folder's top. */
  readonly paths: readonly string[];
}

export async function nestedOwnersOf(
  copse: Copse,
  { to, values, present, wanted, prune }: ComparedFolder,
  git: GitFolder | null,
  own: AppliedCommit | null,
): Promise<readonly NestedOwner[]> {
  const claimed = [...values].flatMap(([path, given]) => (given === null ? [] : path));
  if (prune) for (const path of present.keys()) if (!wanted.has(path)) claimed.push(path);
  const owners: NestedOwner[] = [];
  for (const [top, record] of await recordsAround(copse, to)) {
    const inside = claimed
      .map((path) => absolutePath(to, path))
      .filter((path) => isWithin(path, top));
    const applied = inside.length === 0 ? null : await commitOfRecord(copse, top, record);
    if (applied === null) continue;
    const asked = inside.map((path) => relativePath(top, path));
    // If its files are unknown, the inner folder has its whole subtree.
    const owned = ownedAmong(applied, asked, git) ?? (isWithin(top, to) ? asked : []);
    const shared = owned.map((path) => relativePath(to, absolutePath(top, path)));
    const taken = new Set(
      own !== null && own.zxid > applied.zxid ? ownedAmong(own, shared, git) : [],
    );
    const paths = shared.filter((path) => !taken.has(path));
    if (paths.length > 0) owners.push({ top, applied, paths });
  }
  return owners;
}

/** By their tops: the records above and below `to` that the caller may read. */
async function recordsAround(copse: Copse, to: string): Promise<ReadonlyMap<string, unknown>> {
  const policies = await policiesWithin(copse, to);
  for (let top = to; top !== "/";) {
    top = parentOf(top);
    // A refused read would be in the audit log.
    if (await mayDo(copse, "read", policyPathOf(top)))
      policies.set(top, (await policyAt(copse, top))?.settings ?? null);
  }
  const records = new Map<string, unknown>();
  for (const [at, settings] of policies)
    for (const [key, record] of Object.entries(settings?.schema ?? {})) {
      const path = absolutePath(at, key);
      const top = parentOf(path);
      if (nameOf(path) === recordName && top !== to && (isWithin(top, to) || isWithin(to, top)))
        records.set(top, record);
    }
  return records;
}

/** The protocol's own function is in the server's part of the bundle, which loads slowly. */
function isWithin(path: string, top: string): boolean {
  return top === "/" || `${path}/`.startsWith(`${top}/`);
}
