/**
 * Finds the settings of a subtree that its copy or its export would lack. They are stored by path
 * below `/copse`, so a copy has only those that its new place has already.
 */
import { type Copse, isCopseError } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { absolutePath, joinPath, parentOf, relativePath } from "@copse/client/path";
import { type CarriedZnode, readSubtree } from "@copse/client/subtree";
import { isFields, type JsonFields } from "@copse/protocol/layouts";
import { parsed } from "./kinds.ts";

const [policyRoot, quotaRoot] = ["/copse/history", "/copse/quota"];
const defaultLimits = { versions: 100, bytes: 16_777_216 };

/** `schemaFor` of the package `tree`, which a page loads on demand. */
export type SchemaLookup = (
  schemas: Readonly<Record<string, object | boolean>>,
  top: string,
  path: string,
) => unknown;

/** For each kind of setting, the first path that would lose it. */
export interface LeftBehind {
  readonly schema: string | undefined;
  readonly history: string | undefined;
  readonly quota: string | undefined;
}

/** By the paths that they concern. */
type SettingsByPath = ReadonlyMap<string, JsonFields>;

/** @param top null for an export, which lacks only the history settings inside its subtree */
export async function leftBehind(
  copse: Copse,
  source: string,
  top: string | null,
  znodes: readonly CarriedZnode[],
  schemaFor: SchemaLookup,
): Promise<LeftBehind> {
  const none: SettingsByPath = new Map();
  const [policies, quotas, newPolicies, newQuotas] = await Promise.all([
    settingsAround(copse, policyRoot, source),
    settingsAround(copse, quotaRoot, source),
    top === null ? none : settingsAround(copse, policyRoot, top),
    top === null ? none : settingsAround(copse, quotaRoot, top),
  ]);
  const isOwn = (path: string): boolean => `${path}/`.startsWith(joinPath(source, ""));
  const moved = (path: string): string => absolutePath(top ?? source, relativePath(source, path));
  const paths = [
    ...znodes.map(({ path }) => absolutePath(source, path)),
    // Settings also concern znodes that don't exist yet.
    ...[...policies].flatMap((policy) => namedBy(policy, source)).filter(isOwn),
  ];
  const losesSchema = (path: string): boolean => {
    const was = schemaAt(policies, path, schemaFor);
    return was !== undefined && !isSame(was, schemaAt(newPolicies, moved(path), schemaFor));
  };
  const losesHistory = (path: string): boolean => {
    const [was, is] = [limitsAt(policies, path), limitsAt(newPolicies, moved(path))];
    return policies.has(path) ? !isSame(was, is) : top !== null && was !== null && is === null;
  };
  const losesQuota = (path: string): boolean =>
    isOwn(path) && !isSame(quotas.get(path), newQuotas.get(moved(path)));
  return {
    schema: paths.find(losesSchema),
    history: paths.find(losesHistory),
    quota: [...quotas.keys()].find(losesQuota),
  };
}

/** Such as "the schema of /shop and the quota of /shop", or "". */
export function lossesOf(
  { schema, history, quota }: LeftBehind,
  shown: (path: string) => string = (path) => path,
): string {
  const all = Object.entries({ schema, "history settings": history, quota });
  return new Intl.ListFormat("en").format(
    all.flatMap(([what, path]) => (path === undefined ? [] : `the ${what} of ${shown(path)}`)),
  );
}

/** False if no schema judges what is written to this path, which need not exist. */
export async function hasSchema(
  copse: Copse,
  path: string,
  schemaFor: SchemaLookup,
): Promise<boolean> {
  return schemaAt(await settingsAround(copse, policyRoot, path), path, schemaFor) !== undefined;
}

/** The path of a policy, and those of its schemas as they continue below `source`. */
function namedBy([at, { schema }]: readonly [string, JsonFields], source: string): string[] {
  const depth = wayOf(source).length - 1;
  const paths = Object.keys(isFields(schema) ? schema : {}).map((key) =>
    absolutePath(at, key).split("/").filter(Boolean).slice(depth).reduce(joinPath, source),
  );
  return [at, ...paths];
}

function schemaAt(policies: SettingsByPath, path: string, schemaFor: SchemaLookup): unknown {
  const top = wayOf(path).find((at) => isFields(policies.get(at)?.["schema"]));
  return top && schemaFor(policies.get(top)!["schema"] as Parameters<SchemaLookup>[0], top, path);
}

/** Null if no history is kept. */
function limitsAt(policies: SettingsByPath, path: string): JsonFields | null {
  const top = wayOf(path).find((at) => policies.has(at));
  if (top === undefined) return null;
  const { versions, bytes } = { ...defaultLimits, ...policies.get(top) };
  return versions === 0 ? null : { versions, bytes };
}

/** The settings above, at and below a path that this client may read. */
async function settingsAround(copse: Copse, root: string, path: string): Promise<SettingsByPath> {
  const znodeOf = (at: string): string => (at === "/" ? root : root + at);
  const above = await inBatches(wayOf(path).slice(1), (at) =>
    copse.get(znodeOf(at)).then(({ data }) => [{ path: znodeOf(at), data }], orUnseen),
  );
  const below = await readSubtree(copse, znodeOf(path)).catch(orUnseen);
  return new Map(
    [...above.flat(), ...below].flatMap(({ path: at, data }) => {
      const settings = parsed(data);
      return isFields(settings) ? [[at.slice(root.length) || "/", settings]] : [];
    }),
  );
}

/** The path and its ancestors, the nearest first. */
function wayOf(path: string): readonly string[] {
  return path === "/" ? [path] : [path, ...wayOf(parentOf(path))];
}

/** Ignores the order of keys. */
function isSame(one: unknown, other: unknown): boolean {
  const sorted = (_: string, value: unknown): unknown =>
    isFields(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return JSON.stringify(one, sorted) === JSON.stringify(other, sorted);
}

function orUnseen(error: unknown): never[] {
  // The settings of a path near the limit of length would have a path beyond it.
  const codes = ["NO_NODE", "NO_AUTH", "BAD_ARGUMENTS"] as const;
  if (codes.some((code) => isCopseError(error, code))) return [];
  throw error;
}
