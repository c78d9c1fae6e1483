/** Sizes and cases that differ between CI and `test:full`. */

export const isFull = process.env["COPSE_FULL"] !== undefined;

/** A count for CI, and one for `test:full`, which `COPSE_SCALE` multiplies. */
export function sized(short: number, full: number): number {
  return isFull ? Math.ceil(full * Number(process.env["COPSE_SCALE"] ?? 1)) : short;
}

/**
 * The cases of an `each` whose variants repeat one idea: CI runs the case at `kept`, and
 * `test:full` runs all.
 */
export function sampled<Case>(cases: readonly Case[], kept = 0): Case[] {
  return cases.filter((_, at) => isFull || at === kept);
}
