/** Checks values by schemas without a hub, with the hub's own validator. */
import { CopseError } from "@copse/client";
import { jsonSchemas } from "@copse/replica/json-schemas";
import { ignoredConstraintsIn } from "@copse/schemas";
import { schemaFor } from "@copse/tree";
import { UsageError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";
import type { FileData } from "./file-values.ts";
import type { FolderContent, GivenSchema } from "./folder-reading.ts";

/** Returns the fault, or null. */
export type DataCheck = (data: FileData) => string | null;

/** @throws UsageError if the hub would refuse the schema */
export function checkOf({ file, schema }: GivenSchema): DataCheck {
  const check = typeof schema === "boolean" ? schema : jsonSchemas.compile(schema);
  if (typeof check === "string") throw new UsageError(`${file}: ${check}`);
  for (const words of typeof schema === "boolean" ? [] : ignoredConstraintsIn(schema))
    note(`warning: ${file}: ${words}`);
  return (data) => {
    let document: unknown;
    try {
      document = JSON.parse(typeof data === "string" ? data : Buffer.from(data).toString());
    } catch {
      return "the data is not JSON";
    }
    if (typeof check === "boolean") return check ? null : "no data is allowed here";
    return check(document);
  };
}

export interface FolderVerdict {
  /** The schema of each value that has one, by the value's path. */
  readonly checked: ReadonlyMap<string, GivenSchema>;
  readonly faults: readonly CopseError[];
}

/** @throws UsageError if the hub would refuse a schema */
export function checkValues({ values, schemas }: FolderContent): FolderVerdict {
  const checks = new Map([...schemas.values()].map((given) => [given, checkOf(given)]));
  const byPath = Object.fromEntries(schemas);
  const checked = new Map<string, GivenSchema>();
  const faults: CopseError[] = [];
  for (const [path, value] of values) {
    const given = schemaFor(byPath, "/", path === "." ? "/" : `/${path}`) as
      | GivenSchema
      | undefined;
    if (value === null || given === undefined) continue;
    checked.set(path, given);
    const fault = checks.get(given)!(value.data);
    if (fault !== null)
      faults.push(new CopseError("SCHEMA", `${fault}; ${value.file} does not fit ${given.file}`));
  }
  return { checked, faults };
}
