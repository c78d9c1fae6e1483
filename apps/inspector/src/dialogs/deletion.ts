/**
 * Plans the deletion of subtrees: what goes, what the user may not delete, and what Undo restores.
 *
 * Invariant: a plan is one txn that names each znode with its version. So it deletes nothing if a
 * znode has changed, or has got a child, since the plan was shown.
 */
import { type Copse, isCopseError, type Stat } from "@copse/client";
import { history } from "@copse/client/history";
import { joinPath } from "@copse/client/path";
import { historyBytesOf } from "../changes/history-policy.ts";
import { policyPathOf } from "../model/policies.ts";

/** Within a hub's default limits for a multi, its frame and its guards. */
const [znodesMax, pathBytesMax, guardsMax] = [10_000, 750_000, 256];
/** What a change counts in a history besides its path and data, with a usual ACL. */
const changeBytes = 320;
const raceCodes = ["BAD_VERSION", "NOT_EMPTY", "NO_NODE", "GUARD_FAILED"] as const;

interface DoomedZnode {
  readonly path: string;
  readonly stat: Stat;
  /** The selected znode that it is, or is below. */
  readonly top: string;
}

export interface DeletionPlan {
  /** Parents come before their children. */
  readonly znodes: readonly DoomedZnode[];
  /** Selected znodes that stay, because the user may not read or delete all of their subtree. */
  readonly refused: readonly string[];
  /** Says whether Undo can revert it. */
  readonly outlook: string;
}

/** Null if the subtrees are too large for one txn. */
export async function planDeletion(
  copse: Copse,
  tops: readonly string[],
): Promise<DeletionPlan | null> {
  const refused = new Set<string>();
  const all = await listSubtrees(copse, tops, refused);
  if (all === null) return null;
  await Promise.all(
    all.map(async ({ path, top }) => {
      if (top === "/copse" || !(await copse.explain(path, "delete")).allowed) refused.add(top);
    }),
  );
  const znodes = all.filter(({ top }) => !refused.has(top));
  return { znodes, refused: [...refused], outlook: await outlookOf(copse, znodes) };
}

/** Says whether Undo can revert the deletion of one subtree of any size. */
export async function subtreeOutlook(copse: Copse, top: string): Promise<string> {
  const refused = new Set<string>();
  const znodes = await listSubtrees(copse, [top], refused);
  return znodes === null || refused.size > 0 ? uncertain : outlookOf(copse, znodes);
}

export async function deletePlanned(copse: Copse, { znodes }: DeletionPlan): Promise<void> {
  const changed = "Nothing was deleted, because these znodes have changed. Check the list again.";
  // A znode that was created again may have its old version. Beyond the guards, a look has to do.
  const guard = znodes.slice(0, guardsMax).map(({ path, stat }) => ({ path, czxid: stat.czxid }));
  await Promise.all(
    znodes.slice(guardsMax).map(async ({ path, stat }) => {
      if ((await copse.exists(path))?.czxid !== stat.czxid) throw changed;
    }),
  );
  const ops = znodes.map(
    ({ path, stat }) => ({ op: "delete", path, version: stat.version }) as const,
  );
  await copse.multi(ops.reverse(), { guard }).catch((error: unknown) => {
    throw raceCodes.some((code) => isCopseError(error, code)) ? changed : error;
  });
}

/** Null if they are too large. Adds the tops that can't be read whole to `refused`. */
async function listSubtrees(
  copse: Copse,
  tops: readonly string[],
  refused: Set<string>,
): Promise<readonly DoomedZnode[] | null> {
  const skip =
    (top: string) =>
    (error: unknown): null => {
      if (isCopseError(error, "NO_AUTH")) refused.add(top);
      else if (!isCopseError(error, "NO_NODE")) throw error;
      return null;
    };
  const own = async (top: string): Promise<DoomedZnode[]> => {
    const stat = await copse.exists(top).catch(skip(top));
    return stat === null ? [] : [{ path: top, stat, top }];
  };
  const below = async ({ path, stat, top }: DoomedZnode): Promise<DoomedZnode[]> => {
    const listed =
      stat.numChildren === 0 ? null : await copse.childrenWithStats(path).catch(skip(top));
    if (listed === null) return [];
    if (listed.children.length < listed.stat.numChildren) refused.add(top);
    return listed.children.map((child) => ({
      path: joinPath(path, child.name),
      stat: child.stat,
      top,
    }));
  };
  const found: DoomedZnode[] = [];
  let level = (await Promise.all(tops.map(own))).flat();
  while (level.length > 0) {
    found.push(...level);
    if (level.reduce((sum, { stat }) => sum + stat.numChildren, found.length) > znodesMax)
      return null;
    level = (await Promise.all(level.map(below))).flat();
  }
  return new Blob([found.map(({ path }) => path).join("")]).size > pathBytesMax ? null : found;
}

const uncertain = "Undo may not be able to restore all of it.";

async function outlookOf(copse: Copse, znodes: readonly DoomedZnode[]): Promise<string> {
  const lasting = znodes.filter(
    ({ stat }) => stat.ephemeralOwner === null && stat.ttl === undefined && !stat.container,
  );
  const policies = new Map<string, string | null>();
  const look = async (top: string): Promise<boolean> => {
    policies.set(top, (await history(copse, top, { limit: 1, data: false })).policy);
    return !(await copse.exists(policyPathOf(top)))?.numChildren;
  };
  // A subtree may have further policies within it, or a history that this user may not see.
  const tops = [...new Set(lasting.map(({ top }) => top))];
  if ((await Promise.all(tops.map((top) => look(top).catch(() => false)))).includes(false))
    return uncertain;
  const needed = new Map<string | null, number>();
  for (const { path, stat, top } of lasting) {
    const policy = policies.get(top) ?? null;
    needed.set(policy, (needed.get(policy) ?? 0) + changeBytes + path.length + stat.dataLength);
  }
  const rooms = await Promise.all(
    [...needed.keys()].map((policy) => historyBytesOf(copse, policy)),
  );
  if (rooms.every((room) => room === 0)) return "No history is kept, so it is deleted permanently.";
  if (rooms.includes(0)) return uncertain;
  if ([...needed.values()].some((bytes, at) => bytes > rooms[at]!))
    return "This is too large for its history, so Undo can't restore it.";
  const rest =
    lasting.length < znodes.length ? ", except for ephemeral, container and TTL znodes" : "";
  return `One Undo in Changes restores it${rest}.`;
}
