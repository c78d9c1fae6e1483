/**
 * Finds the subschemas that `$ref` can name: by `$id`, by an anchor, or by a JSON Pointer. Nothing
 * is ever fetched, so a reference to another document leads to nothing.
 *
 * The walk keeps its own stack, because a schema may be nested deeper than the host's stack.
 */

import { isJsonObject, type JsonRecord, pointerSegment } from "./part.ts";
import type { Pausing } from "./task.ts";

/** Every host has it, and it does no I/O. The core compiles without the host's types. */
declare const URL: {
  canParse(url: string, base: string): boolean;
  new (url: string, base: string): { readonly href: string };
};

/** Later drafts have greater numbers. */
export type Draft = 4 | 6 | 7 | 2019 | 2020;

/** A schema with an `$id`, or the root. */
export interface SchemaResource {
  readonly uri: string;
  readonly draft: Draft;
  /** An anchor of `$recursiveAnchor` has the name "". */
  readonly dynamicAnchors: Map<string, Subschema>;
}

export interface Subschema {
  readonly json: unknown;
  /** A JSON Pointer from the root. */
  readonly place: string;
  readonly resource: SchemaResource;
}

/** Subschemas within each other. */
export const schemaDepthMax = 1_000;

const subschemasPerPause = 256;
/** The base of a schema without an `$id`. Its path lets relative references resolve. */
const rootUri = "copse:/schema";

/** Keywords with a schema or a list of schemas, and those with schemas by name. */
export const unnamed: ReadonlySet<string> = new Set([
  "additionalItems",
  "additionalProperties",
  "allOf",
  "anyOf",
  "contains",
  "else",
  "if",
  "items",
  "not",
  "oneOf",
  "prefixItems",
  "propertyNames",
  "then",
  "unevaluatedItems",
  "unevaluatedProperties",
]);
const named: ReadonlySet<string> = new Set([
  "$defs",
  "definitions",
  "dependencies",
  "dependentSchemas",
  "patternProperties",
  "properties",
]);

const drafts: Readonly<Record<string, Draft>> = {
  "draft-04/": 4,
  "draft-06/": 6,
  "draft-07/": 7,
  "draft/2019-09/": 2019,
  "draft/2020-12/": 2020,
  // Helm's charts often name no draft.
  "": 2020,
};
const metaSchema = /^https?:\/\/(?:www\.)?json-schema\.org\/(|draft[-/][\d-]+\/)schema\/?#?$/;

/** Thrown while a schema is compiled, and caught by `compileSchema`. */
export class SchemaFault extends Error {
  constructor(place: string, fault: string) {
    // The reason must survive when a long message is cut.
    const shown = place.length > 120 ? `${place.slice(0, 60)}…${place.slice(-59)}` : place;
    super(`${shown === "" ? "the schema" : shown} ${fault}`);
  }
}

export class SchemaResources {
  readonly #byJson: Map<unknown, Subschema> = new Map();
  /** By `uri` and by `uri#anchor`. */
  readonly #byName: Map<string, Subschema> = new Map();

  /** Returns the root. */
  *read(root: object): Pausing<Subschema> {
    const resource: SchemaResource = { uri: rootUri, draft: 2020, dynamicAnchors: new Map() };
    const stack = [{ json: root as unknown, place: "", resource, depth: 0 }];
    for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
      const { json, place, depth } = next;
      if (!isJsonObject(json)) continue;
      if (depth > schemaDepthMax)
        throw new SchemaFault(place, `is nested deeper than ${schemaDepthMax} schemas`);
      const added = this.#add(json, place, next.resource);
      for (const [below, part] of subschemasOf(json))
        stack.push({ ...added, json: part, place: place + below, depth: depth + 1 });
      if (this.#byJson.size % subschemasPerPause === 0) yield;
    }
    return this.#byJson.get(root) ?? { json: root, place: "", resource };
  }

  /** After `read`: also those that no reference reaches. */
  get all(): Iterable<Subschema> {
    return this.#byJson.values();
  }

  /** The subschema at one or two keys below another. */
  below({ place, resource }: Subschema, json: unknown, ...keys: (string | number)[]): Subschema {
    return (
      this.#byJson.get(json) ?? { json, place: place + keys.map(pointerSegment).join(""), resource }
    );
  }

  /** Returns null if the reference leads to nothing. */
  target({ resource }: Subschema, reference: string): Subschema | null {
    const [address, fragment] = partsOfUri(reference);
    const uri = resolved(address, resource.uri);
    if (uri === null) return null;
    if (fragment !== "" && !fragment.startsWith("/"))
      return this.#byName.get(`${uri}#${fragment}`) ?? null;
    let found = this.#byName.get(uri);
    for (const segment of fragment.split("/").slice(1)) {
      const key = segment.replaceAll("~1", "/").replaceAll("~0", "~");
      const json = found?.json;
      if (typeof json !== "object" || json === null || !Object.hasOwn(json, key)) return null;
      found = this.below(found!, (json as JsonRecord)[key], key);
    }
    return found ?? null;
  }

  #add(json: JsonRecord, place: string, outer: SchemaResource): Subschema {
    const isRoot = place === "";
    const startsResource = isRoot || typeof json["$id"] === "string";
    const draft = startsResource ? draftOf(json, place, outer.draft) : outer.draft;
    const [address, fragment] = partsOfUri(idOf(json, draft));
    const uri = resolved(address, outer.uri);
    if (uri === null) throw new SchemaFault(`${place}/$id`, "must be a URI");
    const resource =
      isRoot || uri !== outer.uri ? { uri, draft, dynamicAnchors: new Map() } : outer;
    const subschema: Subschema = { json, place, resource };
    this.#byJson.set(json, subschema);
    // Generators repeat an `$id` in each copy of a subschema. The outermost one is found first.
    if (!this.#byName.has(uri)) this.#byName.set(uri, subschema);
    const { $anchor, $dynamicAnchor, $recursiveAnchor } = json;
    for (const anchor of [fragment, $anchor, $dynamicAnchor])
      if (typeof anchor === "string" && anchor !== "")
        this.#byName.set(`${uri}#${anchor}`, subschema);
    if (typeof $dynamicAnchor === "string") resource.dynamicAnchors.set($dynamicAnchor, subschema);
    if ($recursiveAnchor === true && resource !== outer) resource.dynamicAnchors.set("", subschema);
    return subschema;
  }
}

/** Returns the address and the decoded fragment. */
export function partsOfUri(uri: string): readonly [address: string, fragment: string] {
  const at = uri.indexOf("#");
  if (at < 0) return [uri, ""];
  const fragment = uri.slice(at + 1);
  try {
    return [uri.slice(0, at), decodeURIComponent(fragment)];
  } catch {
    // A percent sign that begins no escape is an ordinary character.
    return [uri.slice(0, at), fragment];
  }
}

function resolved(address: string, base: string): string | null {
  if (address === "") return base;
  return URL.canParse(address, base) ? new URL(address, base).href : null;
}

function draftOf({ $schema }: JsonRecord, place: string, inherited: Draft): Draft {
  if ($schema === undefined) return inherited;
  const name = typeof $schema === "string" ? metaSchema.exec($schema)?.[1] : undefined;
  const draft = name === undefined ? undefined : drafts[name];
  if (draft !== undefined) return draft;
  const known = "must name draft-04, draft-06, draft-07, 2019-09 or 2020-12 of json-schema.org";
  throw new SchemaFault(`${place}/$schema`, known);
}

function idOf(json: JsonRecord, draft: Draft): string {
  const id = draft === 4 ? (json["id"] ?? json["$id"]) : json["$id"];
  // Up to draft-07, `$ref` hides the keywords beside it.
  return typeof id === "string" && (draft > 7 || json["$ref"] === undefined) ? id : "";
}

export function* subschemasOf(
  json: JsonRecord,
): Generator<readonly [place: string, json: unknown]> {
  for (const [keyword, value] of Object.entries(json)) {
    const isList = unnamed.has(keyword) && Array.isArray(value);
    if (isList || (named.has(keyword) && isJsonObject(value))) {
      for (const [key, part] of Object.entries(value as object))
        yield [`/${keyword}${pointerSegment(key)}`, part];
    } else if (unnamed.has(keyword)) yield [`/${keyword}`, value];
  }
}
