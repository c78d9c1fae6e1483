/**
 * Refuses JSON Schemas that need more than linear time: `uniqueItems`, recursive references, and
 * very large expansions.
 */

/** Subschemas after all references are expanded. */
const subschemasMax = 10_000;
/** Keywords with a schema, a list of schemas, or an object with schemas. */
const single = [
  ...["additionalItems", "additionalProperties", "contains", "else", "if", "items", "not"],
  ...["propertyNames", "then", "unevaluatedItems", "unevaluatedProperties"],
];
const lists = ["allOf", "anyOf", "items", "oneOf", "prefixItems"];
const named = ["dependencies", "dependentSchemas", "patternProperties", "properties"];
const refused = ["$anchor", "$dynamicRef", "$id", "$recursiveRef", "uniqueItems"];

type SchemaObject = Readonly<Record<string, unknown>>;

/** Returns why a policy can't have it, or null. */
export function schemaFault(root: object | boolean): string | null {
  let count = 0;
  return faultIn(root, []);

  /** @param references those that lead here */
  function faultIn(schema: unknown, references: readonly string[]): string | null {
    if (!isObject(schema)) return null;
    if (++count > subschemasMax) return `has over ${subschemasMax} parts, with references expanded`;
    for (const keyword of refused)
      if (Object.hasOwn(schema, keyword) && schema[keyword] !== false)
        return `${keyword} is not supported`;
    const { $ref } = schema;
    if ($ref !== undefined) {
      if (references.includes(String($ref))) return `$ref ${String($ref)} is recursive`;
      const target = typeof $ref === "string" ? targetOf(root, $ref) : undefined;
      if (target === undefined) return `$ref ${String($ref)} leads to nothing in this schema`;
      const fault = faultIn(target, [...references, String($ref)]);
      if (fault !== null) return fault;
    }
    for (const part of partsOf(schema)) {
      const fault = faultIn(part, references);
      if (fault !== null) return fault;
    }
    return null;
  }
}

function partsOf(schema: SchemaObject): unknown[] {
  const listed = lists.flatMap((keyword) =>
    Array.isArray(schema[keyword]) ? schema[keyword] : [],
  );
  const members = named.flatMap((keyword) => {
    const value = schema[keyword];
    return isObject(value) ? Object.values(value) : [];
  });
  return [...single.map((keyword) => schema[keyword]), ...(listed as unknown[]), ...members];
}

/** Finds the target of a reference such as `#/$defs/port`. */
function targetOf(root: unknown, reference: string): unknown {
  if (reference !== "#" && !reference.startsWith("#/")) return undefined;
  let place = root;
  for (const part of reference.split("/").slice(1)) {
    const name = decodePart(part).replaceAll("~1", "/").replaceAll("~0", "~");
    if (typeof place !== "object" || place === null || !Object.hasOwn(place, name))
      return undefined;
    place = (place as SchemaObject)[name];
  }
  return place;
}

function decodePart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    // A percent sign that begins no escape is an ordinary character.
    return part;
  }
}

function isObject(value: unknown): value is SchemaObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
