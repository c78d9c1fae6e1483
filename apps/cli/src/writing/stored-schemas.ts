/**
 * The schemas of a hub, by the paths that they concern. They are part of the history's policies.
 *
 * Invariant: a new schema hides no other, and changes no history. It joins the nearest policy with
 * schemas, or else the nearest policy; only without any is one made, and that keeps no versions.
 *
 * A policy has a limited length, and most of a long schema is documentation. So the longest schemas
 * are stored without their annotations if the policy would not fit otherwise.
 */
import { type Copse, isCopseError, type MultiOp } from "@copse/client";
import { absolutePath, nameOf, parentOf, relativePath } from "@copse/client/path";
import { HeldError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";
import { policiesWithin, policyAt, policyPathOf, type StoredPolicy } from "./history-policy.ts";

export type JsonSchema = object | boolean;

export interface SchemaPlace {
  /** The path that the policy concerns. */
  readonly top: string;
  /** Null if its znode is missing. */
  readonly policy: StoredPolicy | null;
}

export interface SchemaChanges {
  readonly paths: readonly string[];
  readonly ops: readonly MultiOp[];
  /** Puts the former policies back, unless another client has changed them since. */
  revert(): Promise<void>;
  /** Plans again if another client has changed the policies, but none of these schemas. */
  replanned(): Promise<SchemaChanges | null>;
}

/** The znode whose schema is the record of the applied commit. It never exists. */
export const recordName = ".copse-apply";

/** One writer of a policy wins each round. */
const attemptsMax = 50;

/** Of a policy, as a JSON string (SPEC.md, V20). */
export const policyUnitsMax = 65_536;

export function policyUnitsOf(
  settings: object,
  schemas: ReadonlyMap<string, JsonSchema | undefined>,
): number {
  return JSON.stringify(JSON.stringify({ ...settings, schema: Object.fromEntries(schemas) }))
    .length;
}

/**
 * Shortens `schemas` until they fit into a policy, or nothing more can go.
 * @param keys those that may be changed
 * @returns the keys of the shortened schemas
 */
export async function shortenToFit(
  settings: object,
  schemas: Map<string, JsonSchema | undefined>,
  keys: Iterable<string>,
): Promise<ReadonlySet<string>> {
  const unitsOf = (key: string): number => JSON.stringify(schemas.get(key) ?? null).length;
  const shortened = new Set<string>();
  for (const key of [...keys].sort((one, other) => unitsOf(other) - unitsOf(one))) {
    const schema = schemas.get(key);
    if (typeof schema !== "object" || policyUnitsOf(settings, schemas) <= policyUnitsMax) break;
    // Lazy: the validator loads slowly.
    schemas.set(key, (await import("@copse/schemas")).withoutAnnotations(schema));
    shortened.add(key);
  }
  return shortened;
}

export function beforeWildcard(path: string): string {
  return path.replace(/\/\*(\/.*)?$/, "") || "/";
}

/** Returns the policy that has, or would get, the schema of this path. It may contain `*`. */
export async function schemaPlaceOf(
  copse: Copse,
  path: string,
): Promise<SchemaPlace & { readonly hasUnreadable: boolean }> {
  const fixed = beforeWildcard(path);
  const places: SchemaPlace[] = [];
  let hasUnreadable = false;
  for (let top = fixed; ; top = parentOf(top)) {
    const policy = await policyAt(copse, top).catch((error: unknown) => {
      // A policy is as readable as its path, and rules that list znodes don't name a record.
      const isNeeded = top === fixed && nameOf(top) !== recordName;
      if (!isCopseError(error, "NO_AUTH") || isNeeded) throw error;
      hasUnreadable = true;
      return null;
    });
    places.push({ top, policy });
    if (top === "/" || policy?.settings?.schema !== undefined) break;
  }
  const nearest =
    places.find(({ policy }) => policy?.settings?.schema !== undefined) ??
    places.find(({ policy }) => policy?.settings != null);
  // One policy for all below a child of the root, so that later schemas join it.
  return { ...(nearest ?? places.at(-2) ?? places[0]!), hasUnreadable };
}

/** Only the nearest policy with schemas applies, so it hides a wildcard of a policy above it. */
async function noteIfHidden(
  copse: Copse,
  path: string,
  edits: ReadonlyMap<string, { readonly schemas: ReadonlyMap<string, JsonSchema | undefined> }>,
): Promise<void> {
  const [fixed, names] = [beforeWildcard(path), path.split("/")];
  if (fixed === path) return;
  const policies = await policiesWithin(copse, fixed);
  for (const top of new Set([...policies.keys(), ...edits.keys()])) {
    const [own, edit] = [top.split("/"), edits.get(top)];
    const isMatch = own.every((name, at) => names[at] === name || names[at] === "*");
    const schemas = edit ? Object.fromEntries(edit.schemas) : policies.get(top)?.schema;
    const key = names.slice(own.length).join("/") || ".";
    if (isMatch && top.length > fixed.length && schemas && !Object.hasOwn(schemas, key))
      note(
        `warning: the schema of ${path} does not apply in ${top}, which has its own schemas: set it for ${absolutePath(top, key)} too`,
      );
  }
}

/** @param wanted undefined removes a schema */
export async function planSchemas(
  copse: Copse,
  wanted: ReadonlyMap<string, JsonSchema | undefined>,
): Promise<SchemaChanges> {
  type SchemaEdit = SchemaPlace & { schemas: Map<string, JsonSchema | undefined>; keys: string[] };
  const edits = new Map<string, SchemaEdit>();
  for (const [path, schema] of wanted) {
    const place = await schemaPlaceOf(copse, path);
    const stored = Object.entries(place.policy?.settings?.schema ?? {});
    const edit = edits.get(place.top) ?? {
      ...place,
      schemas: new Map(stored),
      keys: [] as string[],
    };
    const key = relativePath(place.top, path);
    edit.schemas.set(key, schema);
    edit.keys.push(key);
    edits.set(place.top, edit);
  }
  for (const [path, schema] of wanted)
    if (schema !== undefined) await noteIfHidden(copse, path, edits);
  const paths: string[] = [];
  for (const { top, policy, schemas, keys } of edits.values()) {
    const shortened = await shortenToFit(policy?.settings ?? { versions: 0 }, schemas, keys);
    const stored = new Map(Object.entries(policy?.settings?.schema ?? {}));
    const changed = keys.filter(
      (key) => JSON.stringify(stored.get(key)) !== JSON.stringify(schemas.get(key)),
    );
    if (changed.length === 0) edits.delete(top);
    paths.push(...changed.map((key) => absolutePath(top, key)));
    for (const key of changed.filter((one) => shortened.has(one)))
      note(
        `the schema of ${absolutePath(top, key)} is long, so the hub gets it without its descriptions`,
      );
  }
  const writes = [...edits.values()].map(({ top, policy, schemas }): [MultiOp, MultiOp] => {
    const path = policyPathOf(top);
    const left = [...schemas].filter(([, schema]) => schema !== undefined);
    const schema = left.length === 0 ? undefined : Object.fromEntries(left);
    const data = JSON.stringify({ ...(policy?.settings ?? { versions: 0 }), schema });
    const before = policy?.settings == null ? null : JSON.stringify(policy.settings);
    return [
      policy === null
        ? { op: "create", path, data, parents: true }
        : { op: "set", path, data, version: policy.version },
      { op: "set", path, data: before, version: policy === null ? 0 : policy.version + 1 },
    ];
  });
  return {
    paths,
    ops: writes.map(([write]) => write),
    revert: async () => void (await copse.multi(writes.map(([, opposite]) => opposite))),
    replanned: async () => {
      let isOutdated = false;
      for (const { top, policy, keys } of edits.values()) {
        const now = await policyAt(copse, top);
        isOutdated ||= now?.version !== policy?.version;
        const [was, is] = [policy, now].map((one) =>
          JSON.stringify(keys.map((key) => one?.settings?.schema?.[key])),
        );
        if (was !== is)
          throw new HeldError(
            "nothing was applied, because another apply was faster: run it again",
          );
      }
      return isOutdated ? planSchemas(copse, wanted) : null;
    },
  };
}

/**
 * Subtrees share a policy, so parallel jobs may write it at once. Returns what was sent.
 * @throws CopseError, HeldError
 */
export async function sendSchemas(
  changes: SchemaChanges,
  send: (ops: readonly MultiOp[]) => Promise<unknown>,
  attemptsLeft: number = attemptsMax,
): Promise<SchemaChanges> {
  try {
    await send(changes.ops);
    return changes;
  } catch (error) {
    // A deployer's write of an outdated version gets NO_AUTH.
    const mayBeOutdated =
      isCopseError(error) && ["BAD_VERSION", "NODE_EXISTS", "NO_AUTH"].includes(error.code);
    const again = mayBeOutdated && attemptsLeft > 1 ? await changes.replanned() : null;
    if (again === null) throw error;
    return sendSchemas(again, send, attemptsLeft - 1);
  }
}
