/** Exports for copse's own packages. These names may change in any release. */
export { forEachJob } from "./jobs/many-jobs.ts";
export { checkRolloutOptions } from "./rollouts/option-limits.ts";
export { backoffMs } from "./waiting/backoff.ts";
export { keepObserving } from "./waiting/observing.ts";
