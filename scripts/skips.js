/** Which skipped tests `--no-skips` excuses. */

/**
 * Counts the tests that were skipped because the clone has no suites of other projects beside it.
 * @param {Readonly<Record<string, number>>} skipped the number of tests, by what they need
 * @param {boolean} hasOracles whether `../shared/oracles` exists
 */
export function excusedSkips(skipped, hasOracles) {
  return Object.entries(skipped)
    .filter(([need]) => !hasOracles && need.includes("shared/oracles"))
    .reduce((sum, [, count]) => sum + count, 0);
}
