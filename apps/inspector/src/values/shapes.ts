/**
 * The parts of a JSON Schema that a form needs. This is a guide for choosing controls and no
 * validator: a keyword that it does not know leaves the value to the JSON editor.
 */
import { isFields, type JsonFields } from "../parts/kinds.ts";

/** References and `allOf` within each other, and subschemas that one shape is made of. */
const depthMax = 8;
const partsMax = 64;

/** zod gives its types of numbers these bounds, which tell a person nothing. */
const technicalBounds: ReadonlySet<number> = new Set([
  ...[2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1, Number.MAX_SAFE_INTEGER],
  ...[3.4028234663852886e38, Number.MAX_VALUE],
]);

export interface FormChoice {
  readonly json: string;
  readonly title: string;
}

export interface FieldShape {
  readonly keywords: JsonFields;
  /** Undefined if the schema names none, or several. */
  readonly type: string | undefined;
  readonly choices: readonly FormChoice[] | null;
  readonly properties: ReadonlyMap<string, unknown>;
  readonly required: readonly unknown[];
}

export function shapeOf(schema: unknown, root: unknown): FieldShape {
  const parts: JsonFields[] = [];
  const gather = (part: unknown, depth: number): void => {
    if (!isFields(part) || depth > depthMax || parts.length >= partsMax) return;
    parts.push(part);
    gather(referred(part["$ref"], root), depth + 1);
    for (const one of listOf(part["allOf"])) gather(one, depth + 1);
    // zod and pydantic write a value that may be null like this.
    const options = optionsOf(part).filter((one) => !isFields(one) || one["type"] !== "null");
    if (options.length === 1) gather(options[0], depth + 1);
  };
  gather(schema, 0);
  const keywords: JsonFields = Object.fromEntries(parts.toReversed().flatMap(Object.entries));
  const properties = new Map(
    parts.flatMap((part) =>
      isFields(part["properties"]) ? Object.entries(part["properties"]) : [],
    ),
  );
  const types = [keywords["type"]]
    .flat()
    .filter((type) => typeof type === "string" && type !== "null");
  const type = types.length === 1 ? String(types[0]) : properties.size > 0 ? "object" : undefined;
  const required = parts.flatMap((part) => listOf(part["required"]));
  return { keywords, type, choices: choicesOf(keywords), properties, required };
}

/** For a value without a schema: its own types. New items of a list are like the first. */
export function schemaLike(value: unknown, depth = 0): JsonFields {
  if (depth > depthMax || value === null) return {};
  if (Array.isArray(value)) {
    const items = schemaLike(
      value.every(isFields) ? Object.assign({}, ...value) : value[0],
      depth + 1,
    );
    return {
      type: "array",
      items: value.length === 0 ? { type: "string" } : { ...items, required: [] },
    };
  }
  if (!isFields(value)) return { type: typeof value };
  const properties = Object.entries(value).map(([key, one]) => [key, schemaLike(one, depth + 1)]);
  return {
    type: "object",
    properties: Object.fromEntries(properties),
    required: Object.keys(value),
  };
}

export function numberIn({ keywords }: FieldShape, keyword: string): number | undefined {
  const given = keywords[keyword];
  const isTechnical =
    /^(minimum|maximum)$/.test(keyword) && technicalBounds.has(Math.abs(Number(given)));
  return typeof given === "number" && !isTechnical ? given : undefined;
}

export function isNullable({ keywords }: FieldShape): boolean {
  return [keywords, ...optionsOf(keywords)].some(
    (part) => isFields(part) && [part["type"]].flat().includes("null"),
  );
}

export function textIn({ keywords }: FieldShape, keyword: string): string | undefined {
  const given = keywords[keyword];
  return typeof given === "string" ? given : undefined;
}

/** The bounds of a number in words, or "". */
export function boundsOf(shape: FieldShape): string {
  const bound = (name: string, exclusive: string, open: string, closed: string): string[] => {
    const [at, beyond] = [numberIn(shape, name), numberIn(shape, exclusive)];
    if (beyond !== undefined) return [`${open} ${beyond}`];
    return at === undefined ? [] : [`${shape.keywords[exclusive] === true ? open : closed} ${at}`];
  };
  return [
    ...bound("minimum", "exclusiveMinimum", "above", "at least"),
    ...bound("maximum", "exclusiveMaximum", "below", "at most"),
  ]
    .join(", ")
    .replace(/^at least (.*), at most/, "$1 to");
}

function choicesOf(keywords: JsonFields): readonly FormChoice[] | null {
  const choice = (value: unknown, title?: unknown): FormChoice => {
    const json = JSON.stringify(value);
    const own = typeof value === "string" && value !== "" ? value : json;
    return { json, title: typeof title === "string" ? title : own };
  };
  if (Array.isArray(keywords["enum"])) return keywords["enum"].map((value) => choice(value));
  if ("const" in keywords) return [choice(keywords["const"])];
  const options = optionsOf(keywords);
  const constants = options.filter(isFields).filter((one) => "const" in one);
  if (options.length === 0 || constants.length < options.length) return null;
  return constants.map((one) => choice(one["const"], one["title"]));
}

function optionsOf(keywords: JsonFields): readonly unknown[] {
  return listOf(keywords["oneOf"] ?? keywords["anyOf"]);
}

function listOf(given: unknown): readonly unknown[] {
  return Array.isArray(given) ? given : [];
}

/** Follows only JSON Pointers from the root. */
function referred(reference: unknown, root: unknown): unknown {
  if (typeof reference !== "string" || !/^#(\/|$)/.test(reference)) return undefined;
  return reference
    .split("/")
    .slice(1)
    .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"))
    .reduce((at, name) => (isFields(at) && Object.hasOwn(at, name) ? at[name] : undefined), root);
}
