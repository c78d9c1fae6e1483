/**
 * A validator of JSON Schemas that can pause, and that stops at a limit of work (SPEC.md of the
 * protocol, V22). DECISIONS.md explains why it is our own.
 */
export { compileSchema, type PatternTotal } from "./compile.ts";
export { violationIn } from "./evaluate.ts";
export { ignoredConstraintsIn, withoutAnnotations } from "./inert.ts";
export { finished, type SchemaEffort } from "./task.ts";
export { sentenceOf } from "./violation.ts";
