/**
 * `npm test`: installs, builds and tests, from a fresh clone.
 *
 *     --rest        the tests that CI runs after the quick ones
 *     --full        all tests, with the sizes of `test:full`
 *     --shard NAME  one part of the tests (`shards.js`)
 *     --no-skips    a skipped test counts as failed, unless it needs a missing ../shared/oracles
 *
 * Other arguments go to vitest. The last line is `N passed, N failed`, followed by `, N skipped` if
 * tests were skipped. Formatting counts as one test, and so does each of the three type checks.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import { prepare, root, toolOf } from "./bootstrap.js";
import { findChromium, installDebianChromium } from "./chromium.js";
import { pathsOf, shards } from "./shards.js";
import { excusedSkips } from "./skips.js";

const given = process.argv.slice(2);
const isFull = take("--full", 1) !== undefined;
const isRest = take("--rest", 1) !== undefined;
const areSkipsFailures = take("--no-skips", 1) !== undefined;
const shard = take("--shard", 2);
if (shard !== undefined && !shards.includes(shard)) {
  console.error(`copse: --shard must be one of ${shards.join(", ")}`);
  process.exit(2);
}
const isPart = given.some((argument) => !argument.startsWith("--"));
const tier = isRest ? "rest" : isFull || isPart || shard !== undefined ? undefined : "quick";
const startedAt = Date.now();
/** @type {{ passed: number, failed: string[], skipped: Record<string, number> }} */
const summary = { passed: 0, failed: [], skipped: {} };

const chromium = installDebianChromium();
prepare();
await chromium;
// One after the other, because each uses all cores.
if (!isPart && !isRest && (shard ?? "core") === "core") await runChecks();
await runTests();
process.exit(printSummary() ? 0 : 1);

/**
 * Removes a flag of this script from the arguments, and returns its last word.
 * @type {(flag: string, words: number) => string | undefined}
 */
function take(flag, words) {
  return given.includes(flag) ? given.splice(given.indexOf(flag), words).at(-1) : undefined;
}

async function runChecks() {
  await check("format and lint", "@biomejs/biome", ["check", "."]);
  await check("types of the tests", "typescript", ["-p", "test"]);
  await check("types of the inspector", "typescript", ["-p", "apps/inspector"]);
  await check("types of the scripts", "typescript", ["-p", "scripts"]);
}

/**
 * Prints the program's output in one piece, and only if it fails.
 * @type {(name: string, program: string, args: readonly string[]) => Promise<void>}
 */
async function check(name, program, args) {
  const child = spawn(process.execPath, [toolOf(program), ...args], { cwd: root });
  let printed = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text) => {
      printed += text;
    });
  const [code] = await once(child, "close");
  if (code === 0) summary.passed++;
  else {
    summary.failed.push(name);
    console.log(`\nFAILED: ${name}\n${printed}`);
  }
}

async function runTests() {
  const artifacts = join(root, "test/.artifacts");
  const counts = join(artifacts, `summary-${process.pid}.json`);
  mkdirSync(artifacts, { recursive: true });
  const paths = shard === undefined ? [] : pathsOf(shard);
  const tests = spawn(
    process.execPath,
    [toolOf("vitest"), "run", "--config", "test/vitest.config.ts", ...paths, ...given],
    {
      cwd: root,
      stdio: "inherit",
      env: {
        ...process.env,
        // Debian puts nginx and others there, and leaves them out of an ordinary user's PATH.
        PATH: [process.env.PATH, "/usr/sbin", "/sbin"].join(delimiter),
        COPSE_TEST_REPORT: join(artifacts, "report.json"),
        COPSE_TEST_SUMMARY: counts,
        COPSE_TEST_TIER: tier,
        ...findChromium(),
        ...(isPart ? {} : { COPSE_TEST_BRIEF: "1" }),
        ...(isFull ? { COPSE_FULL: "1" } : {}),
      },
    },
  );
  await once(tests, "close");
  if (!existsSync(counts)) return void summary.failed.push("the tests did not report");
  const { passed, failed, skipped } = JSON.parse(readFileSync(counts, "utf8"));
  rmSync(counts);
  if (passed + failed.length + Object.keys(skipped).length === 0) failed.push("no test ran");
  summary.passed += passed;
  summary.failed.push(...failed);
  summary.skipped = skipped;
}

/** Returns true if the run is green. */
function printSummary() {
  const { passed, failed, skipped } = summary;
  const skips = Object.values(skipped).reduce((sum, count) => sum + count, 0);
  const hasOracles = existsSync(join(root, "../shared/oracles"));
  const allowed = areSkipsFailures ? excusedSkips(skipped, hasOracles) : skips;
  const failures = failed.length + skips - allowed;
  const seconds = Math.round((Date.now() - startedAt) / 1_000);
  console.log();
  for (const name of failed) console.log(`failed: ${name}`);
  for (const [need, count] of Object.entries(skipped))
    console.log(`${count} skipped, ${count === 1 ? "which needs" : "which need"} ${need}`);
  const more = tier === "quick" ? "; `npm run test:rest` runs the other tests of CI" : "";
  console.log(`took ${Math.floor(seconds / 60)} min ${seconds % 60} s${more}`);
  const third = allowed === 0 ? "" : `, ${allowed} skipped`;
  console.log(`${passed} passed, ${failures} failed${third}`);
  return failures === 0;
}
