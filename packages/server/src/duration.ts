/**
 * Durations as people write them: `500ms`, `30s`, `1.5h`. This file is an entry point and imports
 * nothing, so that the commands for clients can use it without loading the server.
 */

const unitMs = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;

/** A duration with its unit, for JSON schemas. */
export const durationPattern = "^\\d+(\\.\\d+)?(ms|s|m|h|d)$";

type DurationUnit = keyof typeof unitMs;

/**
 * Returns whole milliseconds, or null if the text is no duration.
 * @param bareUnit of a number without a unit; null demands one
 */
export function durationMs(text: string, bareUnit: DurationUnit | null): number | null {
  const [, count, unit = bareUnit] = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)?$/.exec(text.trim()) ?? [];
  if (count === undefined || unit === null) return null;
  const ms = Math.round(Number(count) * unitMs[unit as DurationUnit]);
  return Number.isSafeInteger(ms) ? ms : null;
}
