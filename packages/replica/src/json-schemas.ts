/** The validator of JSON Schemas (SPEC.md, V22). DECISIONS.md explains why it is our own. */
import type { SchemaCheckInSteps, SchemaCompiler } from "./ports.ts";
import { compileSchema } from "./schemas/compile.ts";
import { faultIn } from "./schemas/evaluate.ts";
import { finished, type Steps } from "./steps.ts";

export { ignoredConstraintsIn, withoutAnnotations } from "./schemas/inert.ts";

export const jsonSchemas: SchemaCompiler = {
  compile: (schema) => {
    const check = finished(compileInSteps(schema));
    return typeof check === "string" ? check : (value) => finished(check(value, { steps: 0 }));
  },
  compileInSteps,
};

function* compileInSteps(schema: object): Steps<SchemaCheckInSteps | string> {
  const root = yield* compileSchema(schema);
  return typeof root === "string" ? root : (value, effort) => faultIn(root, value, effort);
}
