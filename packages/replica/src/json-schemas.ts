/** The validator of JSON Schemas (SPEC.md, V22) behind the port `SchemaCompiler`. */
import {
  compileSchema,
  finished,
  type PatternTotal,
  sentenceOf,
  violationIn,
} from "@copse/schemas";
import type { SchemaCheckInSteps, SchemaCompiler } from "./ports.ts";
import type { Steps } from "./steps.ts";

export const jsonSchemas: SchemaCompiler = {
  compile: (schema) => {
    const check = finished(compileInSteps(schema));
    return typeof check === "string" ? check : (value) => finished(check(value, { steps: 0 }));
  },
  compileInSteps,
};

function* compileInSteps(schema: object, total?: PatternTotal): Steps<SchemaCheckInSteps | string> {
  const root = yield* compileSchema(schema, total);
  if (typeof root === "string") return root;
  return function* (value, effort) {
    const violation = yield* violationIn(root, value, effort);
    return violation && sentenceOf(violation);
  };
}
