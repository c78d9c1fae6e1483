/**
 * `node test/guards/tool.js COMMIT [PATH…]` finds the guards that no test needs. A guard is an `if`
 * that returns, throws, continues or breaks, in the source that was added since COMMIT.
 *
 * A copy of HEAD is built once with a switch in each guard. One run of the tests in PATH notes
 * which test reaches which guard. Then each guard is switched off for the quickest of those tests,
 * so a slower test may still catch a survivor. The switches work in Node and its children, not in
 * pages. Use a quiet machine, because load turns verdicts into timeouts.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseAst } from "vite";
import { root } from "../../scripts/bootstrap.js";

const [since, ...paths] = process.argv.slice(2);
const testsMsMax = Number(process.env.COPSE_GUARD_MS ?? 4_000);
const filesMax = 4;
const copy = mkdtempSync(join(tmpdir(), "copse-guards-"));
process.once("exit", () => rmSync(copy, { recursive: true, force: true }));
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
  const diff = run("git", "diff", "-U0", since, "--", "packages/*/src/*.ts", "apps/cli/src/*.ts");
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
    writeFileSync(join(copy, file), `// @ts-nocheck\n${text}`);
  }
  return guards;
}

/** Resolves with the exit code, or with null after the timeout. */
async function vitest(args, variables, timeout) {
  const env = {
    ...process.env,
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
  const timer = timeout && setTimeout(() => process.kill(-child.pid, "SIGKILL"), timeout);
  const [code] = await once(child, "exit");
  clearTimeout(timer);
  return code;
}

/** Returns the tests that pass, the quickest first, and the lines of `switch.cjs`. */
async function survey() {
  const [log, report] = [join(copy, "reached.log"), join(copy, "report.json")];
  await vitest(paths, { GUARD_LOG: log, COPSE_TEST_REPORT: report });
  const tests = JSON.parse(readFileSync(report, "utf8")).testResults.flatMap(
    ({ name: file, assertionResults }) => assertionResults.map((test) => ({ ...test, file })),
  );
  for (const { status, file, title } of tests)
    if (status === "failed") console.log(`fails anyway  ${file}  ${title}`);
  return {
    tests: tests
      .filter(({ status }) => status === "passed")
      .sort((a, b) => a.duration - b.duration),
    reached: new Set(readFileSync(log, "utf8").split("\n")),
  };
}

async function verdictOf(id, { tests, reached }) {
  const [files, titles] = [new Set(), []];
  let ms = 0;
  for (const { file, title, duration } of tests) {
    if (!reached.has(`${id} ${file} ${title}`) || (files.size === filesMax && !files.has(file)))
      continue;
    if (ms > testsMsMax) break;
    ms += duration;
    files.add(file);
    titles.push(title.replace(/[^\w ]/g, "."));
  }
  if (files.size === 0) return "unreached";
  const args = [...files, "-t", titles.join("|"), "--bail", "1", "--maxWorkers", "1"];
  const code = await vitest(args, { GUARD_OFF: id }, 20_000 + 2 * ms);
  return code === 0 ? "survived" : code === null ? "timed out" : "caught";
}

run("git", "clone", "--quiet", root, ".");
const guards = addSwitches();
appendFileSync(
  join(copy, "test/support/leftovers.ts"),
  `(await import("vitest")).beforeEach(({ task }) => {
    process.env.GUARD_TEST = task.file.filepath + " " + task.name;
  });`,
);
run("npm", "run", "build");
console.log(`${guards.size} guards`);
const surveyed = await survey();
const counts = {};
for (const [id, condition] of guards) {
  const verdict = await verdictOf(id, surveyed);
  counts[verdict] = (counts[verdict] ?? 0) + 1;
  console.log(`${verdict}  ${id}  ${condition}`);
}
console.log(counts);
