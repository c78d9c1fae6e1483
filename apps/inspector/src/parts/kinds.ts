/**
 * Recognizes values that have a view of their own: feature flags, as `@copse/openfeature` reads
 * them, and the state of a cron job, as `@copse/recipes/cron` writes it.
 */
import { nameOf } from "@copse/client/path";
import {
  type CronState,
  cronStateIn,
  flagKindOf,
  isFields,
  isJobPath,
  type JsonFields,
  lastRunOf,
} from "@copse/protocol/layouts";

/** Longer values are only text for this page. */
export const jsonUnitsMax = 262_144;

export { type CronState, flagKindOf, isFields, isJobPath, type JsonFields, lastRunOf };

/** Views are drawn often, and ask about the same text. */
let last: { text: string | null; value: unknown } = { text: null, value: undefined };

/** Undefined unless the text is JSON of a moderate size. */
export function parsed(text: string | null): unknown {
  if (text === last.text) return last.value;
  last = { text, value: undefined };
  try {
    if (text !== null && text.length <= jsonUnitsMax) last.value = JSON.parse(text);
  } catch {
    // The value stays undefined.
  }
  return last.value;
}

/** `String` throws for an object whose `toString` a client has set. */
export function textIn(field: unknown): string {
  return typeof field === "object" || field === undefined ? "" : String(field);
}

/** True for one boolean, and for an object that has flags by its content or by its name. */
export function hasFlags(path: string, value: unknown): boolean {
  if (!isFields(value)) return typeof value === "boolean";
  const flags = Object.values(value);
  return (
    /(^|[-_.])(flags|features|toggles)($|[-_.])/i.test(nameOf(path)) ||
    flags.some((flag) => flagKindOf(flag) !== null) ||
    (flags.length > 0 && flags.every((flag) => typeof flag === "boolean"))
  );
}

/** A longer value without a schema is easier to read as JSON. */
const settingsUnitsMax = 16_384;

/** True for a plain object that people may want to edit; programs write cron jobs and queues. */
export function isSettings(path: string, data: string | null, value: unknown): boolean {
  if (!isFields(value) || isCronState(value) || isJobPath(path)) return false;
  return Object.keys(value).length > 0 && data!.length <= settingsUnitsMax;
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
