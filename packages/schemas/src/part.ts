/**
 * A compiled schema is a graph of parts, one for each subschema that its root can reach.
 * `compile.ts` fills the parts, and nothing changes them afterwards.
 */
import type { SchemaEffort, SchemaTask } from "./task.ts";

export type JsonRecord = Readonly<Record<string, unknown>>;

export function isComposite(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

export function isJsonObject(value: unknown): value is JsonRecord {
  return isComposite(value) && !Array.isArray(value);
}

/** Escapes a key for a JSON Pointer. */
export function pointerSegment(key: string | number): string {
  return `/${String(key).replaceAll("~", "~0").replaceAll("/", "~1")}`;
}

/** A valid number compares with `limit` as `sign` says. */
export interface NumberBound {
  readonly sign: "<" | "<=" | ">" | ">=";
  readonly limit: number;
}

/**
 * A value that does not fit. A part reports it without a place, and each array and object around it
 * adds its key, so a value that fits pays nothing for its place.
 */
export interface KeywordFailure {
  readonly message: string;
  /** Only at depth 0. */
  readonly bound?: NumberBound;
  readonly depth: number;
  readonly at: { readonly key: string | number; readonly below: KeywordFailure } | null;
}

export function failure(message: string): KeywordFailure {
  return { message, depth: 0, at: null };
}

export function failureAt(key: string | number, below: KeywordFailure): KeywordFailure {
  return { message: below.message, depth: below.depth + 1, at: { key, below } };
}

/** A keyword that needs no subschema, and no more time than one pass over a string. */
export interface Assertion {
  readonly holds: (value: unknown, effort: SchemaEffort) => boolean;
  readonly failure: KeywordFailure;
}

export interface Pattern {
  test(text: string, effort: SchemaEffort): SchemaTask<boolean>;
  readonly failure: KeywordFailure;
}

/** `const` or `enum`. */
export interface Choices {
  readonly scalars: ReadonlySet<unknown>;
  readonly composites: readonly object[];
  readonly failure: KeywordFailure;
}

export class SchemaPart {
  /** A JSON Pointer into the schema, for messages. */
  readonly place: string;
  assertions: Assertion[] = [];
  /** False if the assertions decide, so that no task is needed. */
  needsTask = false;
  /** True at both ends of a reference. Only there can several branches reach one part. */
  isLinked = false;
  /** Those of the resource that contains this part, by their names. */
  dynamicAnchors: ReadonlyMap<string, SchemaPart> | null = null;

  // These apply to the value itself.
  choices: Choices[] = [];
  /** Also the target of `$ref`. */
  allOf: SchemaPart[] = [];
  anyOf: SchemaPart[] = [];
  oneOf: SchemaPart[] = [];
  not: SchemaPart | null = null;
  condition: SchemaPart | null = null;
  ifMet: SchemaPart | null = null;
  ifNotMet: SchemaPart | null = null;
  /** `fallback` applies if no resource on the way here has the anchor. */
  dynamic: { readonly anchor: string; readonly fallback: SchemaPart } | null = null;

  pattern: Pattern | null = null;

  prefixItems: SchemaPart[] = [];
  items: SchemaPart | null = null;
  contains: { readonly part: SchemaPart; readonly min: number; readonly max: number } | null = null;
  hasUniqueItems = false;
  unevaluatedItems: SchemaPart | null = null;

  /** `because` is the key whose presence requires it, or null for `required`. */
  required: { readonly key: string; readonly because: string | null }[] = [];
  minProperties = 0;
  maxProperties: number = Number.POSITIVE_INFINITY;
  properties: Map<string, SchemaPart> = new Map();
  patternProperties: (readonly [Pattern, SchemaPart])[] = [];
  additionalProperties: SchemaPart | null = null;
  propertyNames: SchemaPart | null = null;
  dependentSchemas: (readonly [key: string, SchemaPart])[] = [];
  unevaluatedProperties: SchemaPart | null = null;

  constructor(place: string) {
    this.place = place;
  }

  /** The parts that apply to the same value as this one. */
  get beside(): readonly SchemaPart[] {
    const single = [this.not, this.condition, this.ifMet, this.ifNotMet, this.dynamic?.fallback];
    const dependent = this.dependentSchemas.map(([, part]) => part);
    return [...this.allOf, ...this.anyOf, ...this.oneOf, ...dependent, ...single].filter(
      (part) => part != null,
    );
  }
}
