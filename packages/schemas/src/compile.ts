/**
 * Turns a JSON Schema into parts. Only subschemas that the root can reach are read, so an unused
 * definition may have any content.
 *
 * Invariant: no part applies to the same value as itself, except through a dynamic reference.
 *
 * Validation messages are taken from Ajv (MIT): see THIRD-PARTY-NOTICES.md.
 */

import { assertionsOf } from "./assertions.ts";
import { Keywords } from "./keywords.ts";
import {
  type Choices,
  failure,
  isComposite,
  isJsonObject,
  type Pattern,
  pointerSegment,
  SchemaPart,
} from "./part.ts";
import { compilePattern } from "./pattern.ts";
import { atomsOf } from "./pattern-syntax.ts";
import {
  partsOfUri,
  SchemaFault,
  type SchemaResource,
  SchemaResources,
  type Subschema,
} from "./resources.ts";
import type { Pausing } from "./task.ts";

/** Parts that apply to one value, with references expanded. */
const partsMax = 10_000;
const partsPerPause = 64;
/** One pattern is compiled without a pause, and all those of a policy stay in memory. */
const patternAtomsMax = 300_000;
const policyAtomsMax = 2_000_000;

/** Counts and limits the patterns of a new policy. A stored one must work whatever its size. */
export interface PatternTotal {
  atoms: number;
}

/** Returns the root, or the fault with its place in the schema. */
export function* compileSchema(schema: object, total?: PatternTotal): Pausing<SchemaPart | string> {
  try {
    return yield* new Compilation(total).of(schema);
  } catch (error) {
    if (error instanceof SchemaFault) return error.message;
    throw error;
  }
}

class Compilation {
  readonly #resources = new SchemaResources();
  /** By their places. A part is listed before it is filled, which ends recursion. */
  readonly #parts = new Map<string, readonly [SchemaPart, Subschema]>();
  readonly #anchors = new Map<SchemaResource, ReadonlyMap<string, SchemaPart>>();
  readonly #patterns = new Map<string, Pattern>();
  readonly #total: PatternTotal | undefined;

  constructor(total: PatternTotal | undefined) {
    this.#total = total;
  }

  *of(schema: object): Pausing<SchemaPart> {
    const root = this.#partOf(yield* this.#resources.read(schema));
    let filled = 0;
    // The iterator also visits the parts that are added meanwhile.
    for (const [part, subschema] of this.#parts.values()) {
      yield* this.#fill(part, subschema);
      if (++filled % partsPerPause === 0) yield;
    }
    yield* checkExpansion([...this.#parts.values()].map(([part]) => part));
    return root;
  }

  #partOf(subschema: Subschema): SchemaPart {
    const { place } = subschema;
    if (!this.#parts.has(place)) this.#parts.set(place, [new SchemaPart(place), subschema]);
    return this.#parts.get(place)![0];
  }

  *#fill(part: SchemaPart, subschema: Subschema): Pausing<void> {
    const { json, place, resource } = subschema;
    if (json === false) part.assertions = [{ holds: () => false, failure: forbidden(place) }];
    if (typeof json === "boolean") return;
    if (!isJsonObject(json)) throw new SchemaFault(place, "must be an object, true or false");
    const keywords = new Keywords(subschema, json);
    part.assertions = assertionsOf(keywords);
    part.dynamicAnchors = this.#anchorsOf(resource);
    readChoices(part, keywords);
    this.#readReferences(part, keywords);
    this.#readLogic(part, keywords);
    this.#readItems(part, keywords);
    this.#readDependencies(part, keywords);
    yield* this.#readProperties(part, keywords);
    const pattern = keywords.string("pattern");
    if (pattern !== undefined) part.pattern = yield* this.#pattern(keywords, "pattern", pattern);
    part.needsTask = needsTask(part);
  }

  #anchorsOf(resource: SchemaResource): ReadonlyMap<string, SchemaPart> | null {
    if (resource.dynamicAnchors.size === 0) return null;
    const anchors =
      this.#anchors.get(resource) ??
      new Map(Array.from(resource.dynamicAnchors, ([name, at]) => [name, this.#partOf(at)]));
    this.#anchors.set(resource, anchors);
    return anchors;
  }

  #below(keywords: Keywords, json: unknown, ...keys: (string | number)[]): SchemaPart {
    return this.#partOf(this.#resources.below(keywords.subschema, json, ...keys));
  }

  #one(keywords: Keywords, keyword: string): SchemaPart | null {
    const json = keywords.any(keyword);
    return json === undefined ? null : this.#below(keywords, json, keyword);
  }

  #list(keywords: Keywords, keyword: string): SchemaPart[] {
    const list = keywords.list(keyword);
    if (list?.length === 0) throw keywords.fault(keyword, "must have at least one schema");
    return list?.map((json, at) => this.#below(keywords, json, keyword, at)) ?? [];
  }

  #readReferences(part: SchemaPart, keywords: Keywords): void {
    for (const keyword of ["$ref", "$dynamicRef", "$recursiveRef"]) {
      const reference = keywords.string(keyword);
      if (reference === undefined) continue;
      const target = this.#resources.target(keywords.subschema, reference);
      if (target === null)
        throw keywords.fault(keyword, `leads to nothing in this schema: ${quoted(reference)}`);
      part.isLinked = true;
      this.#partOf(target).isLinked = true;
      const [, anchor] = partsOfUri(reference);
      const isDynamic = keyword !== "$ref" && target.resource.dynamicAnchors.get(anchor) === target;
      if (isDynamic) part.dynamic = { anchor, fallback: this.#partOf(target) };
      else part.allOf.push(this.#partOf(target));
    }
  }

  #readLogic(part: SchemaPart, keywords: Keywords): void {
    part.allOf = [...part.allOf, ...this.#list(keywords, "allOf")];
    part.anyOf = this.#list(keywords, "anyOf");
    part.oneOf = this.#list(keywords, "oneOf");
    part.not = this.#one(keywords, "not");
    part.condition = this.#one(keywords, "if");
    if (part.condition === null) return;
    part.ifMet = this.#one(keywords, "then");
    part.ifNotMet = this.#one(keywords, "else");
  }

  #readItems(part: SchemaPart, keywords: Keywords): void {
    // Before 2020-12, a list under `items` is the prefix. It has no other meaning in any draft.
    const isOlder = Array.isArray(keywords.any("items"));
    const prefix = isOlder ? "items" : "prefixItems";
    // zod writes an empty list for an empty tuple.
    if (keywords.list(prefix)?.length !== 0) part.prefixItems = this.#list(keywords, prefix);
    part.items = this.#one(keywords, isOlder ? "additionalItems" : "items");
    part.unevaluatedItems = this.#one(keywords, "unevaluatedItems");
    part.hasUniqueItems = keywords.boolean("uniqueItems") ?? false;
    const contained = this.#one(keywords, "contains");
    if (contained === null) return;
    part.contains = {
      part: contained,
      min: keywords.count("minContains") ?? 1,
      max: keywords.count("maxContains") ?? Number.POSITIVE_INFINITY,
    };
  }

  /** `dependencies` is both later keywords in one, and many newer schemas still use it. */
  #readDependencies(part: SchemaPart, keywords: Keywords): void {
    const demand = (keys: unknown, because: string | null, below: string): void => {
      if (!Array.isArray(keys) || keys.some((key) => typeof key !== "string"))
        throw keywords.fault(below, "must be an array of strings");
      for (const key of keys as string[]) part.required.push({ key, because });
    };
    demand(keywords.list("required") ?? [], null, "required");
    for (const keyword of ["dependencies", "dependentRequired", "dependentSchemas"])
      for (const [key, json] of keywords.entries(keyword)) {
        const isKeys =
          keyword === "dependencies" ? Array.isArray(json) : keyword === "dependentRequired";
        if (isKeys) demand(json, key, keyword + pointerSegment(key));
        else part.dependentSchemas.push([key, this.#below(keywords, json, keyword, key)]);
      }
  }

  *#readProperties(part: SchemaPart, keywords: Keywords): Pausing<void> {
    part.minProperties = keywords.count("minProperties") ?? 0;
    part.maxProperties = keywords.count("maxProperties") ?? Number.POSITIVE_INFINITY;
    for (const [key, json] of keywords.entries("properties"))
      part.properties.set(key, this.#below(keywords, json, "properties", key));
    for (const [source, json] of keywords.entries("patternProperties")) {
      const below = `patternProperties${pointerSegment(source)}`;
      const pattern = yield* this.#pattern(keywords, below, source);
      const matched = this.#below(keywords, json, "patternProperties", source);
      part.patternProperties.push([pattern, matched]);
    }
    part.additionalProperties = this.#one(keywords, "additionalProperties");
    part.propertyNames = this.#one(keywords, "propertyNames");
    part.unevaluatedProperties = this.#one(keywords, "unevaluatedProperties");
  }

  *#pattern(keywords: Keywords, below: string, source: string): Pausing<Pattern> {
    if (this.#total !== undefined && !this.#patterns.has(source)) {
      const atoms = atomsOf(source);
      this.#total.atoms += atoms;
      if (!(atoms <= patternAtomsMax && this.#total.atoms <= policyAtomsMax)) {
        const most = `${patternAtomsMax} characters, or ${policyAtomsMax} in the policy`;
        throw keywords.fault(below, `has counts that expand to over ${most}: use maxLength`);
      }
    }
    const pattern = this.#patterns.get(source) ?? (yield* compilePattern(source));
    if (typeof pattern === "string") throw keywords.fault(below, pattern);
    this.#patterns.set(source, pattern);
    return pattern;
  }
}

function readChoices(part: SchemaPart, keywords: Keywords): void {
  const constant = keywords.any("const");
  const lists = [
    [constant === undefined ? undefined : [constant], "must be equal to constant"],
    [keywords.list("enum"), "must be equal to one of the allowed values"],
  ] as const;
  for (const [values, message] of lists) {
    if (values === undefined) continue;
    const composites = (values as readonly unknown[]).filter(isComposite);
    const choices: Choices = { scalars: new Set(values), composites, failure: failure(message) };
    if (composites.length > 0) part.choices.push(choices);
    else part.assertions.push({ holds: (value) => choices.scalars.has(value), ...choices });
  }
}

function needsTask(part: SchemaPart): boolean {
  const lists = [part.beside, part.choices, part.prefixItems, part.required];
  const others = [
    part.pattern,
    part.items,
    part.contains,
    part.unevaluatedItems,
    part.additionalProperties,
    part.propertyNames,
    part.unevaluatedProperties,
  ];
  return (
    lists.some((list) => list.length > 0) ||
    others.some((other) => other !== null) ||
    part.properties.size + part.patternProperties.length + part.minProperties > 0 ||
    part.maxProperties < Number.POSITIVE_INFINITY ||
    part.hasUniqueItems
  );
}

/** The message for the schema `false`, by the keyword that has it. */
function forbidden(place: string): ReturnType<typeof failure> {
  const kind = /\/(additional|unevaluated)Properties$/.exec(place)?.[1];
  return failure(kind === undefined ? "is not allowed" : `must NOT have ${kind} properties`);
}

/** Refuses a schema that would never end on one value, or that doubles with each reference. */
function* checkExpansion(parts: readonly SchemaPart[]): Pausing<void> {
  /** 0 while a part is on the way from the start to the present one. */
  const sizes = new Map<SchemaPart, number>();
  const stack = parts.map((part) => ({ part, isLeaving: false }));
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { part, isLeaving } = next;
    if (isLeaving) {
      const size = part.beside.reduce((sum, other) => sum + sizes.get(other)!, 1);
      if (size > partsMax)
        throw new SchemaFault(part.place, `has over ${partsMax} parts, with references expanded`);
      sizes.set(part, size);
    } else if (sizes.get(part) === 0) {
      throw new SchemaFault(part.place, "is recursive without descending into the value");
    } else if (!sizes.has(part)) {
      sizes.set(part, 0);
      stack.push({ part, isLeaving: true });
      for (const other of part.beside) stack.push({ part: other, isLeaving: false });
      if (sizes.size % partsPerPause === 0) yield;
    }
  }
}

function quoted(text: string): string {
  return JSON.stringify(text.slice(0, 100));
}
