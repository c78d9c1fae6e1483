/** Reads the keywords of one subschema. A keyword of the wrong form is a fault with its place. */
import { isJsonObject, type JsonRecord } from "./part.ts";
import { type Draft, SchemaFault, type Subschema } from "./resources.ts";

/**
 * The draft that introduced a keyword. Earlier drafts ignore it, like every unknown keyword.
 * `const` is not listed, because many schemas use it under draft-04 and other validators honour it
 * there.
 */
export const introduced: ReadonlyMap<string, Draft> = new Map([
  ["contains", 6],
  ["propertyNames", 6],
  ["if", 7],
  ["$recursiveRef", 2019],
  ["dependentRequired", 2019],
  ["dependentSchemas", 2019],
  ["maxContains", 2019],
  ["minContains", 2019],
  ["unevaluatedItems", 2019],
  ["unevaluatedProperties", 2019],
  ["$dynamicRef", 2020],
  ["prefixItems", 2020],
]);

export class Keywords {
  readonly subschema: Subschema;
  readonly #json: JsonRecord;

  constructor(subschema: Subschema, json: JsonRecord) {
    this.subschema = subschema;
    const { $ref } = json;
    // Up to draft-07, `$ref` hides the keywords beside it.
    this.#json = subschema.resource.draft <= 7 && $ref !== undefined ? { $ref } : json;
  }

  /** Returns undefined if the keyword is absent. */
  any(keyword: string): unknown {
    const isKnown = (introduced.get(keyword) ?? 0) <= this.subschema.resource.draft;
    return isKnown ? this.#json[keyword] : undefined;
  }

  number(keyword: string): number | undefined {
    return this.#checked(keyword, Number.isFinite, "a number");
  }

  count(keyword: string): number | undefined {
    const isCount = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0;
    return this.#checked(keyword, isCount, "an integer from 0 on");
  }

  boolean(keyword: string): boolean | undefined {
    return this.#checked(keyword, (value) => typeof value === "boolean", "true or false");
  }

  string(keyword: string): string | undefined {
    return this.#checked(keyword, (value) => typeof value === "string", "a string");
  }

  list(keyword: string): readonly unknown[] | undefined {
    return this.#checked(keyword, Array.isArray, "an array");
  }

  entries(keyword: string): readonly (readonly [string, unknown])[] {
    return Object.entries(this.#checked<JsonRecord>(keyword, isJsonObject, "an object") ?? {});
  }

  /** @param below a JSON Pointer from this subschema, without the first slash */
  fault(below: string, fault: string): SchemaFault {
    return new SchemaFault(`${this.subschema.place}/${below}`, fault);
  }

  #checked<Value>(
    keyword: string,
    fits: (value: unknown) => boolean,
    form: string,
  ): Value | undefined {
    const value = this.any(keyword);
    if (value === undefined || fits(value)) return value as Value | undefined;
    throw this.fault(keyword, `must be ${form}`);
  }
}
