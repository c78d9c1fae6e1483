/** Exports for copse's own packages. These names may change in any release. */
export { checkRolloutOptions } from "./rollouts/option-limits.ts";
export { backoffMs } from "./waiting/backoff.ts";
export { keepObserving } from "./waiting/observing.ts";
