/**
 * `npm test`: installs, builds and tests, from a fresh clone.
 *
 *     --ci          the tests that CI runs after the quick ones
 *     --full        all tests, with the sizes of `test:full`
 *     --shard NAME  one part of the tests (`shards.js`)
 *     --fresh       a long run doesn't resume (`long-run.js`)
 *     --no-skips    a skipped test counts as failed, except for those of `skips.js`
 *
 * Other arguments go to vitest. The last line is `N passed, N failed`, followed by `, N skipped` if
 * tests were skipped. Formatting counts as one test, and so does each type check.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { prepare, root, toolOf } from "./bootstrap.js";
import { runChecks } from "./checks.js";
import { findChromium, installDebianChromium } from "./chromium.js";
import { LongRun } from "./long-run.js";
import { shareLock, takeLock } from "./run-lock.js";
import { pathsOf, shards } from "./shards.js";
import { excusedSkips } from "./skips.js";
import { needsBundles, needsChromium } from "./test-files.js";
import { filterFor } from "./tiers.js";

const given = process.argv.slice(2);
const asked = ["full", "ci"].filter((name) => take(`--${name}`, 1) !== undefined);
const isFresh = take("--fresh", 1) !== undefined;
const areSkipsFailures = take("--no-skips", 1) !== undefined;
const shard = take("--shard", 2);
if (asked.length > 1) refuse(`--${asked.join(" and --")} exclude each other`);
if (shard !== undefined && !shards.includes(shard))
  refuse(`--shard must be one of ${shards.join(", ")}`);
const isPart = given.some((argument) => !argument.startsWith("--"));
const tier = asked[0] ?? "quick";
const tiers = tiersToRun();
const isQuick = tiers.at(-1) === "quick";
const isLong = !isPart && !isQuick;
const startedAt = Date.now();
const artifacts = join(root, "test/.artifacts");
const lock = join(artifacts, "long-run.lock");
/** @type {{ passed: number, failed: string[], skipped: Record<string, number> }} */
const summary = { passed: 0, failed: [], skipped: {} };

const holder = isLong ? takeLock(lock) : null;
if (holder !== null)
  refuse(`process ${holder} is running long tests in this clone. If it isn't, delete ${lock}`);
const newSeed = process.env["COPSE_SEED"] ?? `${tier === "full" ? startedAt % 1_000_000_000 : 1}`;
// Before the build, so that an edit during the build can't pass for tested.
const run = isLong ? beginLongRun() : null;
const paths = shard === undefined ? [] : pathsOf(shard);
const mayInstall = needsChromium([...paths, ...given]);
const chromium = mayInstall ? installDebianChromium() : null;
prepare("all", shard !== undefined || needsBundles(given) ? "bundled" : "compiled");
await chromium;
if (!isPart && tier !== "ci" && (shard ?? "core") === "core") Object.assign(summary, runChecks());
await runTests();
const isGreen = printSummary();
run?.end(isGreen);
process.exit(isGreen ? 0 : 1);

/**
 * Removes a flag of this script from the arguments, and returns its last word.
 * @type {(flag: string, words: number) => string | undefined}
 */
function take(flag, words) {
  return given.includes(flag) ? given.splice(given.indexOf(flag), words).at(-1) : undefined;
}

/**
 * With a path or a shard, `npm test` runs all that CI runs there.
 * @returns {import("./tiers.js").Tier[]}
 */
function tiersToRun() {
  if (tier === "full") return ["quick", "ci", "full"];
  if (tier === "ci") return ["ci"];
  return isPart || shard !== undefined ? ["quick", "ci"] : ["quick"];
}

/** @param {string} reason */
function refuse(reason) {
  console.error(`copse: ${reason}`);
  process.exit(2);
}

function beginLongRun() {
  const settings = Object.entries(process.env).filter(([name]) => name.startsWith("COPSE_"));
  const selection = [process.version, tiers, shard ?? "", ...given, ...settings.sort().flat()];
  const mayResume = !isFresh && !process.env["CI"];
  const begun = new LongRun(root, selection.map(String), { seed: newSeed, mayResume });
  if (begun.earlierMs > 0)
    console.log(`copse: resuming after ${begun.passed.size} passed files; --fresh starts again`);
  return begun;
}

async function runTests() {
  const counts = join(artifacts, `summary-${process.pid}.json`);
  const passedFiles = join(artifacts, `passed-${process.pid}.json`);
  mkdirSync(artifacts, { recursive: true });
  writeFileSync(passedFiles, JSON.stringify([...(run?.passed.keys() ?? [])]));
  const seed = run?.seed ?? newSeed;
  if (tier === "full") console.log(`copse: COPSE_SEED=${seed} repeats the random tests`);
  const flags = ["--config", "test/vitest.config.ts", `--tags-filter=${filterFor(tiers)}`];
  const tests = spawn(process.execPath, [toolOf("vitest"), "run", ...flags, ...paths, ...given], {
    cwd: root,
    stdio: "inherit",
    env: {
      ...process.env,
      // Debian puts nginx and others there, and leaves them out of an ordinary user's PATH.
      PATH: [process.env.PATH, "/usr/sbin", "/sbin"].join(delimiter),
      COPSE_TEST_REPORT: join(artifacts, "report.json"),
      COPSE_TEST_SUMMARY: counts,
      COPSE_TEST_TIERS: tiers.join(" "),
      COPSE_TEST_PASSED: passedFiles,
      COPSE_TEST_RECORD: run?.record,
      ...findChromium({ mayInstall }),
      ...(isPart ? {} : { COPSE_TEST_BRIEF: "1" }),
      ...(tier === "full" ? { COPSE_FULL: "1", COPSE_SEED: seed } : {}),
    },
  });
  if (isLong) shareLock(lock, tests.pid);
  await once(tests, "close");
  rmSync(passedFiles);
  for (const count of run?.passed.values() ?? []) summary.passed += count;
  if (!existsSync(counts)) return void summary.failed.push("the tests did not report");
  const { passed, failed, skipped } = JSON.parse(readFileSync(counts, "utf8"));
  rmSync(counts);
  if (passed + failed.length + Object.keys(skipped).length + (run?.passed.size ?? 0) === 0)
    failed.push("no test ran");
  summary.passed += passed;
  summary.failed.push(...failed);
  summary.skipped = skipped;
}

/** Returns true if the run is green. */
function printSummary() {
  const { passed, failed, skipped } = summary;
  const skips = Object.values(skipped).reduce((sum, count) => sum + count, 0);
  const hasOracles = existsSync(join(root, "../shared/oracles"));
  const hasUws = existsSync(join(root, "node_modules/uWebSockets.js"));
  const allowed = areSkipsFailures ? excusedSkips(skipped, hasOracles, hasUws) : skips;
  const failures = failed.length + skips - allowed;
  console.log();
  for (const [file, error] of run?.retried ?? [])
    console.log(`needed another try: ${file}\n${error.replace(/^/gm, "  ")}`);
  for (const name of failed) console.log(`failed: ${name}`);
  for (const [need, count] of Object.entries(skipped))
    console.log(`${count} skipped, ${count === 1 ? "which needs" : "which need"} ${need}`);
  const earlier = run?.earlierMs ? `, after ${minutesOf(run.earlierMs)} of earlier attempts` : "";
  const more = isQuick ? "; `npm run test:ci` runs the other tests of CI" : "";
  console.log(`took ${minutesOf(Date.now() - startedAt)}${earlier}${more}`);
  const third = allowed === 0 ? "" : `, ${allowed} skipped`;
  console.log(`${passed} passed, ${failures} failed${third}`);
  return failures === 0;
}

/** @param {number} ms */
function minutesOf(ms) {
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
