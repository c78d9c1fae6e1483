/**
 * The parts of a schema that have no effect on a value: annotations, and keywords that its draft
 * ignores.
 */

import { introduced } from "./keywords.ts";
import { isJsonObject, type JsonRecord } from "./part.ts";
import { SchemaFault, SchemaResources, subschemasOf, unnamed } from "./resources.ts";
import { finished } from "./task.ts";

const annotations: ReadonlySet<string> = new Set([
  "$comment",
  "defaultSnippets",
  "deprecationMessage",
  "description",
  "enumDescriptions",
  "examples",
  "markdownDescription",
  "markdownEnumDescriptions",
  "title",
]);

const constraints: ReadonlySet<string> = new Set([
  ...unnamed,
  ...introduced.keys(),
  ...["type", "const", "enum", "multipleOf", "pattern", "uniqueItems", "required"],
  ...["maximum", "minimum", "exclusiveMaximum", "exclusiveMinimum"],
  ...["maxLength", "minLength", "maxItems", "minItems", "maxProperties", "minProperties"],
  ...["properties", "patternProperties", "dependencies"],
]);

/** Returns a copy that judges every value alike. A property that is named `title` stays. */
export function withoutAnnotations(schema: object): object {
  const copy = JSON.parse(JSON.stringify(schema)) as object;
  const stack: unknown[] = [copy];
  while (stack.length > 0) {
    const json = stack.pop();
    if (!isJsonObject(json)) continue;
    for (const [keyword, value] of Object.entries(json))
      if (annotations.has(keyword) || (keyword.startsWith("x-") && typeof value === "string"))
        delete (json as Record<string, unknown>)[keyword];
    for (const [, below] of subschemasOf(json)) stack.push(below);
  }
  return copy;
}

/** Returns a sentence for each constraint that guards nothing, with its place. */
export function ignoredConstraintsIn(schema: object): string[] {
  const resources = new SchemaResources();
  try {
    finished(resources.read(schema));
  } catch (error) {
    // Compiling the schema reports it.
    if (error instanceof SchemaFault) return [];
    throw error;
  }
  return [...resources.all].flatMap(({ json, place, resource: { draft } }) => {
    const name = draft > 7 ? "2019-09" : `draft-0${draft}`;
    const isHidden = draft <= 7 && (json as JsonRecord)["$ref"] !== undefined;
    return Object.keys(json as JsonRecord).flatMap((keyword) => {
      if (isHidden && constraints.has(keyword))
        return `${place}/${keyword} is ignored, because ${name} ignores all beside $ref: put the $ref into an allOf`;
      const isLater = (introduced.get(keyword) ?? 0) > draft;
      return isLater ? `${place}/${keyword} is ignored, because ${name} does not have it` : [];
    });
  });
}
