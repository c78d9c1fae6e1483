/**
 * `node test/guards/tool.js COMMIT [PATH…]` finds the guards that no test needs. A guard is an `if`
 * that returns, throws, continues or breaks, in the source that was added since COMMIT.
 *
 * A copy of HEAD is built once with a switch in each guard. One run of the tests in PATH notes
 * which test reaches which guard. Then each guard is switched off for the quickest of those tests,
 * so a slower test may still catch a survivor. A test catches a guard only if it passes again with
 * the guard on. The switches work in Node, in its children and in Chromium's pages.
 *
 * `test/.artifacts/guards.log` keeps the verdicts, and the next run skips the caught guards.
 */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseAst } from "vite";
import { root } from "../../scripts/bootstrap.js";
import { findChromium } from "../../scripts/chromium.js";

const [since, ...paths] = process.argv.slice(2);
const testsMsMax = Number(process.env.COPSE_GUARD_MS ?? 8_000);
const filesMax = 8;
const verdicts = join(root, "test/.artifacts/guards.log");
const sources = ["packages/*", "apps/cli", "apps/inspector"].map((folder) => `${folder}/src/*.ts`);
const folder = mkdtempSync(join(tmpdir(), "copse-guards-"));
const copy = join(folder, "copy");
let runs = 0;
process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
const run = (program, ...args) =>
  execFileSync(program, args, { cwd: copy, encoding: "utf8", maxBuffer: 2 ** 28 });

function* guardsIn(node) {
  const last = node.type === "IfStatement" && (node.consequent.body?.at?.(-1) ?? node.consequent);
  if (/^(Return|Throw|Continue|Break)/.test(last.type)) yield node.test;
  for (const child of Object.values(node).flat()) if (child?.type) yield* guardsIn(child);
}

/** Returns the condition of each guard, by its file and line. */
function addSwitches() {
  const guards = new Map();
  const diff = run("git", "diff", "-U0", since, "--", ...sources);
  for (const part of diff.split(/^\+\+\+ b\//m).slice(1)) {
    const file = part.slice(0, part.indexOf("\n"));
    const added = [...part.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))?/gm)];
    let text = readFileSync(join(copy, file), "utf8");
    const found = [...guardsIn(parseAst(text, { lang: "ts" }))].sort((a, b) => b.start - a.start);
    for (const { start, end } of found) {
      const line = text.slice(0, start).split("\n").length;
      if (!added.some(([, from, count = 1]) => line >= +from && line < +from + +count)) continue;
      const [id, condition] = [`${file}:${line}`, text.slice(start, end)];
      guards.set(id, condition.replace(/\s+/g, " "));
      text = `${text.slice(0, start)}(${condition}) && globalThis.isGuardOn?.("${id}") !== false${text.slice(end)}`;
    }
    if (text.includes("isGuardOn")) writeFileSync(join(copy, file), `// @ts-nocheck\n${text}`);
  }
  return guards;
}

/** `code` is null after the timeout. */
async function vitest(args, variables, timeout) {
  const report = join(folder, `report-${runs++}.json`);
  const env = {
    ...process.env,
    ...findChromium(),
    COPSE_TEST_REPORT: report,
    ...variables,
    NODE_OPTIONS: `--require ${join(copy, "test/guards/switch.cjs")}`,
  };
  const words = ["run", "--config", "test/vitest.config.ts", ...args];
  const child = spawn("node_modules/.bin/vitest", words, {
    cwd: copy,
    env,
    stdio: "ignore",
    detached: true,
  });
  // Without a guard, a worker may spin for ever, so the whole group is killed.
  const kill = () => spawnSync("kill", ["-KILL", "--", `-${child.pid}`]);
  const timer = timeout && setTimeout(kill, timeout);
  const [code] = await once(child, "exit");
  clearTimeout(timer);
  kill();
  const files = existsSync(report) ? JSON.parse(readFileSync(report, "utf8")).testResults : [];
  const tests = files.flatMap(({ name: file, assertionResults }) =>
    assertionResults.map((test) => ({ ...test, file })),
  );
  return { code, tests };
}

/** Returns the tests that pass, the quickest first, and the lines of `switch.cjs`. */
async function survey() {
  const log = join(folder, "reached.log");
  writeFileSync(log, "");
  chmodSync(log, 0o666);
  const { tests } = await vitest(paths, { GUARD_LOG: log });
  for (const { status, file, title } of tests)
    if (status === "failed") console.log(`fails anyway  ${file}  ${title}`);
  return {
    tests: tests
      .filter(({ status }) => status === "passed")
      .sort((a, b) => a.duration - b.duration),
    reached: new Set(readFileSync(log, "utf8").split("\n")),
  };
}

function runTests(tests, variables) {
  const files = new Set(tests.map(({ file }) => file));
  const titles = tests.map(({ title }) => title.replace(/[^\w ]/g, "."));
  const ms = tests.reduce((sum, { duration }) => sum + duration, 0);
  const args = [...files, "-t", titles.join("|"), "--bail", "1", "--maxWorkers", "1"];
  return vitest(args, variables, 20_000 + 2 * ms);
}

/** Tests with the name of the guard's file come first, because they usually aim at it. */
function testsFor(id, { tests, reached }) {
  const [, name] = /([^/]+)\.ts:/.exec(id);
  const reaching = tests.filter(
    ({ file, title }) => reached.has(`${id} ${file} ${title}`) || reached.has(`${id} ${file} *`),
  );
  const [files, chosen] = [new Set(), []];
  let ms = 0;
  for (const test of new Set([
    ...reaching.filter(({ file }) => file.includes(name)),
    ...reaching,
  ])) {
    if (ms > testsMsMax) break;
    if (files.size === filesMax && !files.has(test.file)) continue;
    ms += test.duration;
    files.add(test.file);
    chosen.push(test);
  }
  return chosen;
}

const controls = new Map();

async function verdictOf(id, chosen) {
  if (chosen.length === 0) return "unreached";
  const { code, tests } = await runTests(chosen, { GUARD_OFF: id });
  if (code === 0) return "survived";
  const failed = tests.filter(({ status }) => status === "failed");
  const suspects = failed.length > 0 ? failed : chosen;
  const key = suspects.map(({ file, title }) => file + title).join();
  if (!controls.has(key)) controls.set(key, runTests(suspects, {}));
  return (await controls.get(key)).code === 0 ? "caught" : "unclear";
}

// Some tests run the command as another user.
chmodSync(folder, 0o755);
mkdirSync(copy);
symlinkSync(join(root, "../shared"), join(folder, "shared"));
run("git", "clone", "--quiet", root, ".");
const guards = addSwitches();
appendFileSync(
  join(copy, "test/support/leftovers.ts"),
  'await (await import("../guards/setup.js")).setUp();',
);
run("npm", "run", "build");
mkdirSync(dirname(verdicts), { recursive: true });
const earlier = existsSync(verdicts) ? readFileSync(verdicts, "utf8") : "";
const open = [...guards].filter(
  ([id, condition]) => !earlier.includes(`caught  ${id}  ${condition}\n`),
);
const counts = { caught: guards.size - open.length };
console.log(`${guards.size} guards, ${counts.caught} caught before`);
const surveyed = await survey();
const queue = open.values();
await Promise.all(
  Array.from({ length: availableParallelism() + 1 }, async () => {
    for (const [id, condition] of queue) {
      const verdict = await verdictOf(id, testsFor(id, surveyed));
      counts[verdict] = (counts[verdict] ?? 0) + 1;
      console.log(`${verdict}  ${id}  ${condition}`);
      appendFileSync(verdicts, `${verdict}  ${id}  ${condition}\n`);
    }
  }),
);
console.log(counts);
