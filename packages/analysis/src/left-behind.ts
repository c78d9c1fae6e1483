/**
 * Finds the settings of a subtree that its copy would lack. They are stored by path below `/copse`,
 * and a history's past versions can't be given another path.
 */
import { type Copse, isCopseError } from "@copse/client";
import { history } from "@copse/client/history";
import { absolutePath, parentOf } from "@copse/client/path";
import { type CarriedZnode, readSubtree } from "@copse/client/subtree";
import { policyPathOf, schemasAt } from "../model/policies.ts";
import { isFields, parsed } from "../parts/kinds.ts";
import { spelledOut } from "../parts/names.ts";

const quotaRoot = "/copse/quota";

export interface LeftBehind {
  /** Such as "the quota of /shop". */
  readonly settings: readonly string[];
  readonly hasHistory: boolean;
}

export async function leftBehind(
  copse: Copse,
  source: string,
  top: string,
  znodes: readonly CarriedZnode[],
): Promise<LeftBehind> {
  const [policies, quotas, schemaOfOld, schemaOfNew, hasHistory, keepsHistory, { policy }] =
    await Promise.all([
      settingsWithin(copse, policyPathOf("/"), source),
      settingsWithin(copse, quotaRoot, source),
      schemasAt(copse, source),
      schemasAt(copse, top),
      isRecorded(copse, source),
      isRecorded(copse, top),
      history(copse, source, { scope: "tree", limit: 1, data: false }),
    ]);
  const unchecked = znodes.find(({ path }) => {
    const [was, is] = [
      schemaOfOld(absolutePath(source, path)),
      schemaOfNew(absolutePath(top, path)),
    ];
    return was !== null && was !== is && JSON.stringify(was) !== JSON.stringify(is);
  });
  const isHidden =
    policy !== null && (await copse.exists(policyPathOf(policy)).catch(nullIfUnseen)) === null;
  const withSchema = unchecked
    ? absolutePath(source, unchecked.path)
    : policies.find(([, one]) => isFields(one) && "schema" in one)?.[0];
  const withHistory = policies[0]?.[0] ?? (hasHistory && !keepsHistory ? source : undefined);
  const named = (what: string, path?: string): string[] =>
    path === undefined ? [] : [`${what} of ${spelledOut(path)}`];
  const settings = [
    ...named("the schema", withSchema),
    ...named("the history settings", withHistory),
    ...named("the quota", quotas[0]?.[0]),
    ...named("the settings, which you may not read,", isHidden ? policy : undefined),
  ];
  return { settings, hasHistory };
}

/** By the paths that they concern. */
async function settingsWithin(
  copse: Copse,
  root: string,
  path: string,
): Promise<readonly (readonly [string, unknown])[]> {
  const znodes = (await readSubtree(copse, root + path).catch(nullIfUnseen)) ?? [];
  return znodes
    .filter(({ data, isDenied }) => data !== null || isDenied)
    .map((znode) => [znode.path.slice(root.length), parsed(znode.data)] as const);
}

/** By the nearest policy. The path need not exist. */
async function isRecorded(copse: Copse, path: string): Promise<boolean> {
  const policy = parsed((await copse.get(policyPathOf(path)).catch(nullIfUnseen))?.data ?? null);
  if (isFields(policy)) return policy["versions"] !== 0;
  return path !== "/" && isRecorded(copse, parentOf(path));
}

function nullIfUnseen(error: unknown): null {
  if (isCopseError(error, "NO_NODE") || isCopseError(error, "NO_AUTH")) return null;
  throw error;
}
