/** Which skipped tests `--no-skips` excuses: those that need something that no registry has. */

/**
 * Counts the tests that were skipped because the clone lacks the suites of other projects, or
 * uWebSockets.js. If that is installed but doesn't load, nothing is excused.
 * @param {Readonly<Record<string, number>>} skipped the number of tests, by what they need
 * @param {boolean} hasOracles whether `../shared/oracles` exists
 * @param {boolean} hasUws whether uWebSockets.js is installed
 */
export function excusedSkips(skipped, hasOracles, hasUws = true) {
  /** @param {string} need */
  const isExcused = (need) =>
    (!hasOracles && need.includes("shared/oracles")) ||
    (!hasUws && need.includes("uWebSockets.js"));
  return Object.entries(skipped)
    .filter(([need]) => isExcused(need))
    .reduce((sum, [, count]) => sum + count, 0);
}
