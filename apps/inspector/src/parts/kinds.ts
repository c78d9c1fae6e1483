/**
 * Recognizes values that have a view of their own: feature flags, as `copse/openfeature` reads
 * them, and the state of a cron job, as `copse/recipes/cron` writes it.
 */

import { hasFlags, parsed, textIn } from "@copse/analysis/kinds";
import type { LiveZnode } from "@copse/client";
import {
  type CronState,
  cronStateIn,
  flagKindOf,
  isFields,
  isJobPath,
  type JsonFields,
  lastRunOf,
} from "@copse/protocol/layouts";

export { hasFlags, jsonUnitsMax, parsed, textIn } from "@copse/analysis/kinds";
export { type CronState, flagKindOf, isFields, isJobPath, type JsonFields, lastRunOf };

/** A longer value without a schema is easier to read as JSON. */
const settingsUnitsMax = 16_384;

/** True for a plain object that people may want to edit; programs write cron jobs and queues. */
export function isSettings(path: string, data: string | null, value: unknown): boolean {
  if (!isFields(value) || isCronState(value) || isJobPath(path)) return false;
  return Object.keys(value).length > 0 && data!.length <= settingsUnitsMax;
}

/** An empty znode that is named like flags gets their form, unless it is a folder. */
export function holdsFlags({ path, data, stat }: LiveZnode): boolean {
  return hasFlags(path, !data && stat.numChildren === 0 ? {} : parsed(data));
}

export function isCronState(value: unknown): value is CronState {
  const state = cronStateIn(value);
  // A worker would add a missing `attempt`, but until then the value may be a user's own.
  return state !== null && state.attempt === (value as JsonFields)["attempt"];
}

/** The error of the last run that has ended, or null. */
export function failureOf(state: CronState): string | null {
  const run = lastRunOf(state);
  return run?.outcome === "failed" ? textIn(run.error) : null;
}
