/**
 * `history on` and `history off`. A policy also has schemas, and replaces the limits of the policy
 * above it. Both commands change only what the user has named.
 */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { parentOf } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import { note, shellWord } from "../terminal/terminal.ts";

interface HistoryLimits {
  readonly versions?: number | undefined;
  readonly bytes?: number | undefined;
}

export interface StoredPolicy {
  /** Null if the znode is only an ancestor of other policies. */
  readonly settings:
    | (HistoryLimits & { readonly schema?: Readonly<Record<string, object | boolean>> })
    | null;
  readonly version: number;
  readonly hasChildren: boolean;
}

export async function turnHistoryOn(
  copse: Copse,
  path: string,
  named: HistoryLimits,
): Promise<void> {
  const own = await policyAt(copse, path);
  const before = own?.settings ?? (await limitsAbove(copse, path));
  // A stored limit of 0 means "off".
  const data = JSON.stringify({
    versions: named.versions ?? (before?.versions || undefined),
    bytes: named.bytes ?? (before?.bytes || undefined),
    schema: own?.settings?.schema,
  });
  if (own === null) await copse.create(policyPathOf(path), data, { parents: true });
  else await copse.set(policyPathOf(path), data, { version: own.version });
  for (const [top, settings] of await policiesWithin(copse, path))
    if (settings?.versions === 0)
      note(`${top} keeps no versions; to keep them: copse history on ${shellWord(top)}`);
}

/** @throws CopseError NO_NODE if the path has no policy of its own */
export async function turnHistoryOff(copse: Copse, path: string): Promise<void> {
  const at = policyPathOf(path);
  const own = await policyAt(copse, path);
  const isCovered = ((await limitsAbove(copse, path)) ?? { versions: 0 }).versions !== 0;
  if (own?.settings == null) {
    const hint = isCovered
      ? `; to exclude it: copse history on ${shellWord(path)} --versions 0`
      : "";
    throw new CopseError("NO_NODE", `the history was not turned on at ${path}${hint}`, {
      path: at,
    });
  }
  const { settings, version, hasChildren } = own;
  if (settings.schema !== undefined || isCovered)
    await copse.set(at, JSON.stringify({ ...settings, versions: 0 }), { version });
  else if (hasChildren) await copse.set(at, null, { version });
  else await copse.delete(at, { version });
  if (settings.schema !== undefined) note(`its schemas still apply: they are in ${at}`);
  if (hasChildren)
    note(`subtrees with their own settings keep them: copse tree ${shellWord(at)} --data`);
}

/** False if the policy may not be read. */
export async function isHistoryOff(copse: Copse, path: string): Promise<boolean> {
  const policy = await policyAt(copse, path).catch(() => null);
  return policy?.settings?.versions === 0;
}

/** Returns the remedy if a path keeps no history, or else null. `history` reports its `policy`. */
export async function missingHistoryOf(
  copse: Copse,
  path: string,
  policy: string | null,
): Promise<string | null> {
  const isOff = policy === null || (await isHistoryOff(copse, policy));
  return isOff ? `no history is kept here; to keep one: copse history on ${shellWord(path)}` : null;
}

/** Returns the zxid at which the policy was created, or 0 if it may not be read. */
export async function historyStartOf(copse: Copse, path: string): Promise<number> {
  return (await copse.exists(policyPathOf(path)).catch(() => null))?.czxid ?? 0;
}

export function policyPathOf(path: string): string {
  return path === "/" ? "/copse/history" : `/copse/history${path}`;
}

export async function policyAt(copse: Copse, path: string): Promise<StoredPolicy | null> {
  try {
    const { data, stat } = await copse.get(policyPathOf(path));
    const settings = JSON.parse(data ?? "null") as StoredPolicy["settings"];
    return { settings, version: stat.version, hasChildren: stat.numChildren > 0 };
  } catch (error) {
    if (isCopseError(error, "NO_NODE")) return null;
    throw error;
  }
}

/** The settings that the caller may read at and below a path, by the paths that they concern. */
export async function policiesWithin(
  copse: Copse,
  path: string,
): Promise<Map<string, StoredPolicy["settings"]>> {
  const znodes = await readSubtree(copse, policyPathOf(path)).catch((error: unknown) => {
    if (isCopseError(error, "NO_NODE") || isCopseError(error, "NO_AUTH")) return [];
    throw error;
  });
  const { length } = policyPathOf("/");
  return new Map(
    znodes.map(({ path: at, data }) => [at.slice(length) || "/", JSON.parse(data ?? "null")]),
  );
}

async function limitsAbove(copse: Copse, path: string): Promise<HistoryLimits | null> {
  if (path === "/") return null;
  const parent = parentOf(path);
  return (await policyAt(copse, parent))?.settings ?? limitsAbove(copse, parent);
}
