/**
 * Checks JSON Schemas with Ajv. Patterns run on re2js, which takes linear time, but knows neither
 * look-around nor back-references.
 */
import { Ajv, type ErrorObject } from "ajv";
import { Ajv2020 } from "ajv/dist/2020.js";
import { RE2JS } from "re2js";
import type { SchemaCompiler } from "./ports.ts";

const linear = Object.assign(
  (pattern: string) => {
    const compiled = RE2JS.compile(RE2JS.translateRegExp(pattern));
    return { test: (text: string) => compiled.test(text), toString: () => pattern };
  },
  { code: "" },
);
const options = { strict: false, validateFormats: false, code: { regExp: linear } } as const;

type SchemaDraft = typeof Ajv | typeof Ajv2020;

/** Cached: creating one takes 7 ms. */
const checkers: Map<SchemaDraft, Ajv | Ajv2020> = new Map();

function checkerOf(Validator: SchemaDraft): Ajv | Ajv2020 {
  const checker = checkers.get(Validator) ?? new Validator(options);
  checkers.set(Validator, checker);
  return checker;
}

export const jsonSchemas: SchemaCompiler = {
  compile: (schema) => {
    const { $schema = "" } = schema as { readonly $schema?: unknown };
    const Validator = String($schema).includes("draft-07") ? Ajv : Ajv2020;
    const checker = checkerOf(Validator);
    if (checker.validateSchema(schema) !== true) return `schema${messageOf(checker.errors?.[0])}`;
    try {
      // A validator keeps its schemas, so each has its own.
      const own = new Validator({ ...options, meta: false, validateSchema: false });
      const { $schema: _, ...rest } = schema as { readonly $schema?: unknown };
      const check = own.compile(rest);
      return (value) => (check(value) ? null : messageOf(check.errors?.[0]));
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  },
};

function messageOf(error: ErrorObject | undefined): string {
  if (error === undefined) return "does not fit the schema";
  const { instancePath, message = "does not fit", params } = error;
  const name = (params as { readonly additionalProperty?: string }).additionalProperty;
  const place = name === undefined ? instancePath : `${instancePath}/${name}`;
  return `${place === "" ? "the value" : place} ${message}`;
}
