/** Typed znodes, stored as JSON. */
import { acrossCopies } from "../across-copies.ts";
import { CopseError } from "../errors.ts";
import { isSame, revised } from "./revised.ts";

/** A schema of Zod, Valibot, ArkType or another library that follows Standard Schema 1. */
export interface StandardSchema<T> {
  /** The schema's validator and types. */
  readonly "~standard": {
    /** The version of the standard. */
    readonly version: 1;
    /** The name of the library. */
    readonly vendor: string;
    /** Returns the value, or its issues. */
    readonly validate: (value: unknown) => SchemaResult<T> | Promise<SchemaResult<T>>;
    /** Only for the compiler. */
    readonly types?:
      | {
          /** The type that it accepts. */
          readonly input: unknown;
          /** The type that it returns. */
          readonly output: T;
        }
      | undefined;
  };
}

type SchemaResult<T> =
  | { readonly value: T; readonly issues?: undefined }
  | { readonly issues: readonly { readonly message: string }[] };

/** A path with the type of its value, from `defineNode` or `textNode`. */
export interface NodeDefinition<T> {
  /** The znode's path. */
  readonly path: string;
  /**
   * Converts the znode's data to a value.
   * @throws CopseError SCHEMA
   */
  parse(data: string | null): T;
  /** Converts a value to the znode's data. */
  format(value: T): string;
}

/** A definition's `parse` may have this, if the parts of its value are independent. */
export interface Mending<T> {
  /**
   * Replaces invalid parts with those of the last value. A store shows the result, and reports the
   * error. Null if all parts are valid.
   */
  mend(value: T, last: T | undefined): { readonly value: T; readonly error: CopseError } | null;
}

/** A definition's `parse` may have this, if it demands more of a canary than of a stable value. */
export interface Vetting<T> {
  /**
   * Throws to reject the canary before it is shown.
   * @param reject rejects it later
   */
  vet(canary: T, stable: T | undefined, reject: (error: unknown) => void): void;
}

const parsedValues: WeakMap<object, WeakMap<object, unknown>> = new WeakMap();

/**
 * Gives all stores of a definition the same object for one version of a znode.
 * @param version an object that exists once for this data in a client
 */
export function parseOnce<T>(
  definition: NodeDefinition<T>,
  version: object,
  data: string | null,
): T {
  const values = parsedValues.get(version) ?? new WeakMap();
  if (!values.has(definition))
    parsedValues.set(version, values.set(definition, definition.parse(data)));
  return values.get(definition) as T;
}

export function mend<T>(
  { parse }: NodeDefinition<T>,
  value: T,
  last: T | undefined,
): ReturnType<Mending<T>["mend"]> {
  return (parse as Partial<Mending<T>>).mend?.(value, last) ?? null;
}

/**
 * Returns the data to store, and the value that readers will get. Parts that `value` leaves
 * unchanged stay as in `data`, which is null if there is nothing to keep.
 */
type Revise<T> = (data: string | null, value: T) => readonly [data: string, value: T];

/** A modified copy has no entry, so its own `format` is used. */
const revisions: WeakMap<
  object,
  readonly [
    schema: unknown,
    read: (data: string, prepare: (json: string) => string) => unknown,
    checkRoundTrip: (text: string, value: unknown) => string,
  ]
> = /* @__PURE__ */ acrossCopies("revisions", new WeakMap());

/** Apart from `defineNode`, so that a page that only reads doesn't load it. */
export function revisionOf<T>(definition: NodeDefinition<T>): Revise<T> | undefined {
  const parts = revisions.get(definition);
  if (parts === undefined) return undefined;
  const [schema, read, checkRoundTrip] = parts;
  const merge = (data: string, before: T, after: T): string => {
    // As marked strings, numbers keep digits that JavaScript would lose.
    const mark = Math.random();
    const stored = read(data, (json) =>
      json.replace(stringOrNumber, (text) => (text[0] === '"' ? text : `"${mark}${text}${mark}"`)),
    );
    const text = JSON.stringify(revised(stored, before, after));
    return text.replace(new RegExp(`"?${mark}"?`, "g"), "");
  };
  return (data, value) => {
    const text =
      data === null ? definition.format(value) : merge(data, definition.parse(data), value);
    if (schema === undefined) return [text, value];
    const normal = definition.parse(text);
    if (data === null || isSame(normal, value)) return [text, normal];
    // A schema that trims is harmless. One that multiplies would do so at each read and write.
    return [checkRoundTrip(merge(text, value, normal), normal), normal];
  };
}

/**
 * Defines a znode that holds JSON, with an optional schema. The schema must be synchronous.
 * @example
 * const limits = defineNode<{ limit: number }>("/config/limits");
 * await copse.update(limits, (value = { limit: 20 }) => ({ limit: value.limit + 1 }));
 */
export function defineNode<T = unknown>(
  path: string,
  schema?: StandardSchema<T>,
): NodeDefinition<T> {
  const check = (value: unknown): T => {
    if (schema === undefined) return value as T;
    const result = schema["~standard"].validate(value);
    if (result instanceof Promise) throw new TypeError("defineNode needs a synchronous schema");
    if (result.issues === undefined) return result.value;
    throw new CopseError("SCHEMA", result.issues[0]?.message ?? "does not fit the schema", {
      path,
      issues: result.issues,
    });
  };
  const read = (data: string | null, prepare: (json: string) => string = String): unknown => {
    if (data === null) throw new CopseError("SCHEMA", "the znode has no text data", { path });
    try {
      return JSON.parse(prepare(data.replace(/^\ufeff/, "")));
    } catch {
      throw new CopseError("SCHEMA", "the data is not JSON", { path });
    }
  };
  const checkRoundTrip = (text: string, value: unknown): string => {
    if (schema === undefined || isSame(check(JSON.parse(text)), value)) return text;
    throw new CopseError("SCHEMA", "the schema would alter the value at each write", {
      path,
    });
  };
  const definition: NodeDefinition<T> = {
    path,
    parse: (data) => check(read(data)),
    format: (value) => {
      const checked = check(value);
      return checkRoundTrip(JSON.stringify(checked), checked);
    },
  };
  revisions.set(definition, [schema, read, checkRoundTrip]);
  return definition;
}

const stringOrNumber = /"[^"\\]*(\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Defines a znode that holds a plain string.
 * @example const { value } = await copse.get(textNode("/config/title"));
 */
export function textNode(path: string): NodeDefinition<string> {
  return { path, parse: (data) => data ?? "", format: (value) => value };
}
