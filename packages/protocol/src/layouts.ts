/**
 * The znodes of the recipes: their names, types and parsers, for the hub, the recipes, the command
 * and the inspector alike (`packages/recipes/SPEC.md`). These names may change in any release.
 *
 * Invariants:
 * - Any client may have written the data, so a parser accepts any value and never throws.
 * - These files import only each other, because the build copies them into packages for pages.
 */

export * from "./layouts/canaries.ts";
export * from "./layouts/clients.ts";
export * from "./layouts/cron.ts";
export * from "./layouts/fallbacks.ts";
export { fieldsOf, isFields, type JsonFields, jsonIn } from "./layouts/fields.ts";
export { flagFaultOf } from "./layouts/flag-faults.ts";
export * from "./layouts/flag-values.ts";
export { flagKindOf, hasFlags, isDisabled } from "./layouts/flags.ts";
export * from "./layouts/folders.ts";
export * from "./layouts/hash.ts";
export {
  errorPatternOf,
  forgivenStopsMax,
  isJobPath,
  type JobNote,
  jobDelayedAt,
  jobErrorName,
  jobFailureIn,
  jobGroupIn,
  jobKeyIn,
  jobNumberIn,
  jobSuffix,
  jobSuffixIn,
  suffixParts,
  tombstonePrefix,
} from "./layouts/jobs.ts";
export * from "./layouts/limit-settings.ts";
export { isNestedTooDeeply } from "./layouts/nesting.ts";
export {
  fleetIn,
  fleetText,
  partitionsMax,
  type WorkerDescription,
  type WorkerPhase,
  workerDescriptionIn,
} from "./layouts/owners.ts";
export { refusalDetails, withoutCounts } from "./layouts/refusal-details.ts";
export * from "./layouts/reservations.ts";
export * from "./layouts/services.ts";
export * from "./layouts/write-mistakes.ts";
