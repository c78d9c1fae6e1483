/**
 * locks --prune: removes the empty folders that locks of older clients have left.
 *
 * Invariant: it removes only what a lock would create again in the same form, and each folder only
 * if it is still empty and unchanged.
 */
import { type Copse, isCopseError, type LiveZnode } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { joinPath, nameOf, parentOf } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import { note, print, printAll, type SharedFlags, withClient } from "../terminal.ts";

export async function pruneLocks(
  path: string,
  isConfirmed: boolean,
  shared: SharedFlags,
): Promise<void> {
  await withClient(shared, { readOnly: !isConfirmed }, async (copse) => {
    const znodes = await readSubtree(copse, path, { data: false });
    const kept = await settingsOf(copse);
    // Only the folders that would go are asked for their ACL, and one that stays keeps its
    // ancestors.
    for (const own of await withOwnAcl(copse, emptyFolders(znodes, kept).flat())) kept.add(own);
    const levels = emptyFolders(znodes, kept);
    const folders: string[] = [];
    for (const level of levels) {
      const outcomes = isConfirmed
        ? await inBatches(level, (folder) => remove(copse, folder))
        : null;
      for (const [at, folder] of level.entries())
        if (outcomes?.[at] !== false) folders.push(folder.path);
    }
    folders.sort();
    if (shared.output === "json") return print(JSON.stringify({ folders, removed: isConfirmed }));
    const count = `${folders.length} empty folder${folders.length === 1 ? "" : "s"}`;
    if (isConfirmed) return print(`removed ${count} below ${path}`);
    printAll(folders);
    note(`${count} below ${path}${folders.length === 0 ? "" : ": --yes removes them"}`);
  });
}

/**
 * The folders below the top that have had children, and have none that stays: the deepest first. A
 * znode that never had a child is not the folder of a lock, but perhaps a marker or a key.
 */
function emptyFolders(
  [, ...znodes]: readonly LiveZnode[],
  kept: ReadonlySet<string>,
): LiveZnode[][] {
  const byPath = new Map(znodes.map((znode) => [znode.path, znode]));
  const emptyChildren = new Map<string, number>();
  const levels: LiveZnode[][] = [];
  // Parents come first in a subtree, so this visits children first.
  for (const znode of znodes.toReversed()) {
    const { path, stat } = znode;
    const isPlain =
      stat.dataLength + stat.version + stat.aversion === 0 && stat.ephemeralOwner === null;
    const isEmpty = stat.cversion !== 0 && stat.numChildren === (emptyChildren.get(path) ?? 0);
    if (!isPlain || !isEmpty || kept.has(path) || isInUse(path, byPath)) continue;
    emptyChildren.set(parentOf(path), (emptyChildren.get(parentOf(path)) ?? 0) + 1);
    const depth = path.split("/").length;
    levels[depth] ??= [];
    levels[depth].push(znode);
  }
  return levels.filter(Array.isArray).reverse();
}

/** Released workers and waiters fail if these vanish between two of their reads. */
function isInUse(path: string, znodes: ReadonlyMap<string, LiveZnode>): boolean {
  const beside = (name: string): LiveZnode | undefined =>
    znodes.get(joinPath(parentOf(path), name));
  const name = nameOf(path);
  if (isOfOwners(path, znodes) || isOfOwners(parentOf(path), znodes)) return true;
  if (["jobs", "leases", "takers", "failed"].includes(name) && beside("jobs") !== undefined)
    return name !== "jobs" || beside("leases") !== undefined;
  if (name === "participants") return beside("round") !== undefined;
  return name === "leases" && (beside("queue")?.stat.numChildren ?? 0) > 0;
}

/** True for the folder with the keys of `own`. At the top, its `workers` are out of sight. */
function isOfOwners(path: string, znodes: ReadonlyMap<string, LiveZnode>): boolean {
  if (nameOf(path) !== "keys") return false;
  return !znodes.has(path) || znodes.has(joinPath(parentOf(path), "workers"));
}

/** The paths that have a quota or a policy. */
async function settingsOf(copse: Copse): Promise<Set<string>> {
  const paths = new Set<string>();
  for (const root of ["/copse/quota", "/copse/history"]) {
    const znodes = await readSubtree(copse, root, { data: false }).catch((error: unknown) => {
      if (isCopseError(error, "NO_NODE") || isCopseError(error, "NO_AUTH")) return [];
      throw error;
    });
    for (const { path, stat } of znodes)
      if (stat.dataLength > 0) paths.add(path.slice(root.length));
  }
  return paths;
}

/** The folders whose ACL is not the one that a new folder there would get. */
async function withOwnAcl(copse: Copse, folders: readonly LiveZnode[]): Promise<string[]> {
  const paths = [...new Set(folders.flatMap(({ path }) => [path, parentOf(path)]))];
  const found = await inBatches(paths, (path) => unlessGone(copse.getAcl(path)));
  const acls = new Map(paths.map((path, at) => [path, found[at]]));
  const isOwn = (path: string): boolean => {
    const { acl = [] } = acls.get(path) ?? {};
    const inherited = acls.get(parentOf(path))?.default;
    if (inherited !== undefined) return JSON.stringify(acl) !== JSON.stringify(inherited);
    return acl.length !== 1 || acl[0]!.scheme !== "world" || acl[0]!.perms.length < 5;
  };
  return folders.map(({ path }) => path).filter(isOwn);
}

/** False if a client has used the folder meanwhile. */
async function remove(copse: Copse, { path, stat }: LiveZnode): Promise<boolean> {
  const removed = copse.delete(path, { version: 0, guard: { path, czxid: stat.czxid } });
  return (await unlessGone(removed)) !== undefined;
}

async function unlessGone<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    const codes = ["NO_NODE", "NOT_EMPTY", "BAD_VERSION", "GUARD_FAILED"] as const;
    if (codes.some((code) => isCopseError(error, code))) return undefined;
    throw error;
  }
}
