/** The types of `skips.js`, for its test. */
export function excusedSkips(
  skipped: Readonly<Record<string, number>>,
  hasOracles: boolean,
  hasUws?: boolean,
): number;
