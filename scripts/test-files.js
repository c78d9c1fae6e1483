/** Finds test files, and what they need built or installed. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, isAbsolute, join, normalize, relative } from "node:path";
import { root } from "./bootstrap.js";
import { tiersIn } from "./tiers.js";

/** @returns {string[]} paths from the root */
export function testFiles() {
  return ["test", "packages", "apps"].flatMap(testsIn);
}

/** @param {readonly import("./tiers.js").Tier[]} tiers */
export function filesOutside(tiers) {
  return testFiles().filter(
    (file) => !tiersIn(readFileSync(join(root, file), "utf8")).some((tier) => tiers.includes(tier)),
  );
}

/** @type {(folder: string) => string[]} */
function testsIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (!entry.isDirectory()) return path.endsWith(".test.ts") ? path : [];
    return /^(\.|node_modules$|dist$|src$)/.test(entry.name) ? [] : testsIn(path);
  });
}

/**
 * A test needs the bundles of the command and the pages if its imports lead to `fresh-build.ts`.
 * True if in doubt, because a stale bundle would let a test pass on old code.
 * @param {readonly string[]} words the arguments of vitest
 */
export function needsBundles(words) {
  return reachedBy(words)?.has(join(root, "test/support/fresh-build.ts")) ?? true;
}

/**
 * A test needs Chromium if its imports lead to a file that reads its path. True if in doubt.
 * @param {readonly string[]} words the arguments of vitest
 */
export function needsChromium(words) {
  const reached = reachedBy(words);
  const variable = /"COPSE_(HEADLESS_)?CHROMIUM"/;
  return reached === null || [...reached].some((file) => variable.test(readFileSync(file, "utf8")));
}

/**
 * Returns the tests that may run and all that they import, or null if any test may run.
 * @param {readonly string[]} words the arguments of vitest
 */
function reachedBy(words) {
  const all = testFiles().map((file) => join(root, file));
  /** @type {Set<string>} */
  const reached = new Set();
  let hasPath = false;
  for (const [at, word] of words.entries()) {
    const before = words[at - 1] ?? "";
    if (word.startsWith("-") || before === "-t") continue;
    const path = normalize(word.replace(/:\d+$/, "")).toLowerCase();
    const files = all.filter((file) =>
      (isAbsolute(path) ? file : relative(root, file)).toLowerCase().includes(path),
    );
    for (const file of files) reached.add(file);
    // After a flag, the word may be its value instead of a path.
    if (/^-[^=]*$/.test(before)) continue;
    if (files.length === 0) return null;
    hasPath = true;
  }
  if (!hasPath) return null;
  for (const file of reached)
    for (const [, path = ""] of readFileSync(file, "utf8").matchAll(/"(\.\.?\/[^"]+\.[jt]s)"/g)) {
      const imported = join(dirname(file), path);
      if (existsSync(imported)) reached.add(imported);
    }
  return reached;
}
