/**
 * The limits of the history: the data of the znode with the same path below `/copse/history`. The
 * nearest policy above a znode applies.
 */
import { documentIn, historyRoot, isWithin, type Value } from "@copse/protocol";
import { type Schemas, schemasFault } from "./schemas.ts";

export interface Policy {
  /** For each znode; 0 for no history. */
  readonly versions: number;
  readonly bytes: number;
  readonly schema: Schemas | null;
}

export const policiesMax = 1_000;
const textUnitsMax = 1_000;
export const schemaUnitsMax = 65_536;

const defaults: Policy = { versions: 100, bytes: 16_777_216, schema: null };
const wrong = "a policy is JSON with integers from 0 on: versions, bytes";

/**
 * Returns null without data, or the error.
 * @param mayHaveSchema false before the format `schemas`
 */
export function policyOf(value: Value | null, mayHaveSchema = true): Policy | null | string {
  if (value === null) return null;
  if (value.json.length > (mayHaveSchema ? schemaUnitsMax : textUnitsMax)) return wrong;
  const given = documentIn(value);
  if (typeof given !== "object" || given === null || Array.isArray(given)) return wrong;
  for (const [name, bound] of Object.entries(given)) {
    if (name === "schema" && mayHaveSchema) {
      const fault = schemasFault(bound);
      if (fault !== null) return fault;
      continue;
    }
    if (!Object.hasOwn(defaults, name))
      return `${wrong}; ${JSON.stringify(name).slice(0, 40)} is neither`;
    if (!Number.isSafeInteger(bound) || bound < 0 || Object.is(bound, -0)) return wrong;
  }
  return { ...defaults, ...given };
}

export function policyPath(path: string): string {
  return path === "/" ? historyRoot : historyRoot + path;
}

export function coveredBy(path: string): string {
  return path === historyRoot ? "/" : path.slice(historyRoot.length);
}

export function isPolicyPath(path: string): boolean {
  return isWithin(path, historyRoot);
}
