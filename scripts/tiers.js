/**
 * The three tiers of tests. Only tags decide a test's tier: without a tag it is `quick`, and the
 * tags `ci` and `full` move it to a later tier. A file's module tag applies to all of its tests.
 *
 * Invariant: each test is in exactly one tier, the latest that its tags name.
 */

/** @typedef {"quick" | "ci" | "full"} Tier */

/** @type {Readonly<Record<Tier, string>>} */
const filters = { quick: "(!ci && !full)", ci: "(ci && !full)", full: "full" };

/** @type {(tags: readonly string[]) => Tier} */
export function tierOf(tags) {
  return tags.includes("full") ? "full" : tags.includes("ci") ? "ci" : "quick";
}

/** @type {(tiers: readonly Tier[]) => string} the value of vitest's `--tags-filter` */
export function filterFor(tiers) {
  return tiers.map((tier) => filters[tier]).join(" || ");
}

/**
 * The tiers of a test file, by its text. Vitest would load a file to learn that none of its tests
 * is wanted, and some files install or build something when they are loaded.
 * @type {(text: string) => Tier[]}
 */
export function tiersIn(text) {
  const ofFile = text.match(/(?<=^\/\/ @module-tag )\w+/gm) ?? [];
  const ofTests = ["ci", "full"].filter((name) => text.includes(`"${name}"`));
  return [...new Set([tierOf(ofFile), ...ofTests.map((name) => tierOf([...ofFile, name]))])];
}
