/**
 * The schemas of a hub, by the paths that they concern. They are part of the history's policies.
 *
 * Invariant: a new schema hides no other, and changes no history. It joins the nearest policy with
 * schemas, or else the nearest policy; only without any is one made, and that keeps no versions.
 */
import { type Copse, isCopseError, type MultiOp } from "@copse/client";
import { parentOf, relativePath } from "@copse/client/path";
import { policyAt, policyPathOf, type StoredPolicy } from "./commands/history-policy.ts";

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
}

export function beforeWildcard(path: string): string {
  return path.replace(/\/\*(\/.*)?$/, "") || "/";
}

/** Returns the policy that has, or would get, the schema of this path. It may contain `*`. */
export async function schemaPlaceOf(copse: Copse, path: string): Promise<SchemaPlace> {
  const fixed = beforeWildcard(path);
  const places: SchemaPlace[] = [];
  for (let top = fixed; ; top = parentOf(top)) {
    const policy = await policyAt(copse, top).catch((error: unknown) => {
      // A policy is as readable as its path.
      if (isCopseError(error, "NO_AUTH") && top !== fixed) return null;
      throw error;
    });
    places.push({ top, policy });
    if (top === "/" || policy?.settings?.schema !== undefined) break;
  }
  const nearest =
    places.find(({ policy }) => policy?.settings?.schema !== undefined) ??
    places.find(({ policy }) => policy?.settings != null);
  // One policy for all below a child of the root, so that later schemas join it.
  return nearest ?? places.at(-2) ?? places[0]!;
}

/** @param wanted undefined removes a schema */
export async function planSchemas(
  copse: Copse,
  wanted: ReadonlyMap<string, JsonSchema | undefined>,
): Promise<SchemaChanges> {
  const edits = new Map<string, SchemaPlace & { schemas: Map<string, JsonSchema | undefined> }>();
  const paths: string[] = [];
  for (const [path, schema] of wanted) {
    const place = await schemaPlaceOf(copse, path);
    const stored = Object.entries(place.policy?.settings?.schema ?? {});
    const edit = edits.get(place.top) ?? { ...place, schemas: new Map(stored) };
    const key = relativePath(place.top, path);
    if (JSON.stringify(edit.schemas.get(key)) === JSON.stringify(schema)) continue;
    edit.schemas.set(key, schema);
    edits.set(place.top, edit);
    paths.push(path);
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
  };
}
