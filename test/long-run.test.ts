/** A long run of tests resumes, names what it tries again, and has its clone to itself. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { LongRun } from "../scripts/long-run.js";
import { takeLock } from "../scripts/run-lock.js";
import { needsBundles, needsChromium, testFiles } from "../scripts/test-files.js";
import { temporaryFolder } from "./support/hub.ts";
import { run } from "./support/machine.ts";

const root = join(import.meta.dirname, "..");

function newClone(files: Record<string, string>) {
  const folder = temporaryFolder("long-run");
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  run("git", "init", "-q", folder);
  write(".gitignore", "node_modules\ntest\nrepaired\n");
  for (const [name, text] of Object.entries(files)) write(name, text);
  const begin = (seed = "1", mayResume = true, selection = "full") =>
    new LongRun(folder, [selection], { seed, mayResume });
  return { folder, write, begin };
}

describe("a record", () => {
  function afterFirstAttempt() {
    const clone = newClone({
      "source.ts": "1",
      "good.test.ts": "1",
      "bad.test.ts": "1",
      "reads.test.ts": 'import "./bad.test.ts"',
    });
    const events = [
      { event: "passed", file: "good.test.ts", tests: 3 },
      { event: "passed", file: "reads.test.ts", tests: 1 },
      { event: "failed", file: "bad.test.ts", error: "first" },
    ];
    const lines = events.map((one) => `${JSON.stringify({ ...one, at: Date.now() })}\n`);
    writeFileSync(clone.begin("7").record, `${lines.join("")}{"event":"pas`, { flag: "a" });
    return clone;
  }

  it("keeps its passes, its seed and the first error, also over a commit", () => {
    const { folder, begin } = afterFirstAttempt();
    run("git", "-C", folder, "add", ".");
    run("git", "-C", folder, "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-m", "all");
    const again = { event: "failed", at: Date.now(), file: "bad.test.ts", error: "second" };
    writeFileSync(begin("8").record, JSON.stringify(again), { flag: "a" });
    const { passed, retried, seed } = begin("9");
    expect([Object.fromEntries(passed), Object.fromEntries(retried), seed]).toEqual([
      { "good.test.ts": 3, "reads.test.ts": 1 },
      { "bad.test.ts": "first" },
      "7",
    ]);
  });

  it.each([
    ["bad.test.ts", ["good.test.ts"]],
    ["good.test.ts", []],
    ["source.ts", []],
    ["THIRD-PARTY-NOTICES.md", []],
    ["untracked.ts", []],
    ["repaired", ["good.test.ts", "reads.test.ts"]],
  ])("after an edit of %s, counts as passed: %j", (file, wanted) => {
    const { write, begin } = afterFirstAttempt();
    write(file, "2");
    expect([...begin().passed.keys()]).toEqual(wanted);
  });

  it("after an edit of a document, repeats only the tests that may read documents", () => {
    const tests = {
      "plain.test.ts": '// See "guide.md".',
      "names.test.ts": 'read("guide.md")',
      "imports.test.ts": 'import "./steps.test.ts"',
      "helped.test.ts": 'import "./test/outer.ts"',
    };
    const { folder, write, begin } = newClone({
      ...tests,
      "guide.md": "1",
      ".gitignore": ".artifacts",
    });
    mkdirSync(join(folder, "test"));
    write("test/outer.ts", 'import "./inner.ts"');
    write("test/inner.ts", 'read("apps/docs", page)');
    const passes = Object.keys(tests).map((file) => ({ event: "passed", at: 1, file, tests: 1 }));
    appendFileSync(begin().record, passes.map((one) => `${JSON.stringify(one)}\n`).join(""));
    expect(begin().passed.size).toBe(4);
    write("guide.md", "2");
    expect([...begin().passed.keys()]).toEqual(["plain.test.ts"]);
  });

  it.each([
    ["red", false, "1", 2],
    ["green", true, "1", 0],
    ["red with an edit that is taken back later", false, "2", 0],
  ])("after a run that ends %s", (_, isGreen, source, passes) => {
    const { write, begin } = afterFirstAttempt();
    const second = begin();
    write("source.ts", source);
    second.end(isGreen);
    write("source.ts", "1");
    expect(begin().passed.size).toBe(passes);
  });

  it("serves no other selection, no fresh run, and no folder without git", () => {
    expect(afterFirstAttempt().begin("1", true, "release").passed.size).toBe(0);
    expect(afterFirstAttempt().begin("1", false)).toMatchObject({ passed: new Map(), seed: "1" });
    const { folder, begin } = afterFirstAttempt();
    rmSync(join(folder, ".git"), { recursive: true });
    expect(begin().passed.size).toBe(0);
  });
});

it("vitest's reporter records all that a killed run has seen", { tags: "ci" }, async () => {
  const test = (code: string) => `import { it } from "vitest"; it("a test", ${code});`;
  const { folder, begin } = newClone({
    "1.test.js": test("() => {}"),
    "2.test.js": test('() => { throw new Error("a rare fault"); }'),
    "3.test.js": test("({ skip }) => skip('a program')"),
    "4.test.js": test(`async () => {
      Promise.reject(new Error("unhandled"));
      await new Promise((resolve) => setTimeout(resolve));
    }`),
    "5.test.js": test("() => new Promise(() => {}), 60_000"),
    "vitest.config.js": `import { BaseSequencer } from "vitest/node";
      import { Progress } from ${JSON.stringify(join(root, "test/support/progress.ts"))};
      const progress = new Progress(true, ["quick"]);
      class ByName extends BaseSequencer {
        sort = (files) => files.sort((a, b) => a.moduleId.localeCompare(b.moduleId));
      }
      export default { test: {
        env: {}, maxWorkers: 1, pool: "threads", sequence: { sequencer: ByName }, reporters: [progress],
        onUnhandledError: (error) => progress.recordUnhandled(error),
      } };`,
  });
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  const { record } = begin();
  const vitest = spawn(process.execPath, ["node_modules/vitest/vitest.mjs", "run", "--no-cache"], {
    cwd: folder,
    env: { COPSE_TEST_RECORD: record },
    stdio: "ignore",
  });
  try {
    await expect.poll(() => readFileSync(record, "utf8")).toMatch(/"began".*"5.test.js"/);
  } finally {
    vitest.kill("SIGKILL");
  }
  const { passed, retried } = begin();
  expect([Object.fromEntries(passed), Object.fromEntries(retried)]).toEqual([
    { "1.test.js": 1 },
    {
      "2.test.js": expect.stringMatching(/^a test\na rare fault\n.*2.test.js:1/),
      "4.test.js": "an error outside the tests\nunhandled",
      "5.test.js": "the run ended during this file",
    },
  ]);
});

it("the lock holds while a process of its run lives, and no longer", async () => {
  const lock = join(temporaryFolder("lock"), "long-run.lock");
  const script = `import { takeLock } from ${JSON.stringify(join(root, "scripts/run-lock.js"))};
    console.log(takeLock(${JSON.stringify(lock)})); process.stdin.resume();`;
  const start = async () => {
    const child = spawn(process.execPath, ["--input-type=module", "--eval", script]);
    expect(String(await once(child.stdout, "data"))).toBe("null\n");
    return child;
  };
  const killed = await start();
  expect(takeLock(lock)).toBe(killed.pid);
  killed.kill("SIGKILL");
  await once(killed, "close");
  const next = await start();
  next.stdin.end();
  await once(next, "close");
  expect(existsSync(lock)).toBe(false);
});

it("a build waits for the build of another process, but not for its exit", async () => {
  const lock = join(temporaryFolder("lock"), "build.lock");
  const script = `import { readSync, writeSync } from "node:fs";
    import { whileLocked } from ${JSON.stringify(join(root, "scripts/run-lock.js"))};
    const untilTold = () => readSync(0, Buffer.alloc(1));
    whileLocked(${JSON.stringify(lock)}, (holder) => writeSync(1, "waits for " + holder), () => {
      writeSync(1, "builds");
      untilTold();
    });
    untilTold();`;
  const start = () => spawn(process.execPath, ["--input-type=module", "--eval", script]);
  const first = start();
  expect(String(await once(first.stdout, "data"))).toBe("builds");
  const second = start();
  expect(String(await once(second.stdout, "data"))).toBe(`waits for ${first.pid}`);
  first.stdin.write("x");
  expect(String(await once(second.stdout, "data"))).toBe("builds");
  first.stdin.end();
  await once(first, "close");
  expect(takeLock(lock)).toBe(second.pid);
  second.stdin.end();
  await once(second, "close");
});

it.each([
  [["contracts/locks/barrier"], false],
  [["contracts/locks/barrier", "e2e/command/command."], true],
  [["browser/flags"], true],
  [["contracts/locks/barrier.test.ts:12"], false],
  [["contracts/locks/barrier", "--silent", "browser/flags"], true],
  [["contracts/locks/barrier", "-t", "flags"], false],
  [["--project", "all"], true],
  [[], true],
])("the tests %j need the bundles: %s", (filters, wanted) => {
  expect(needsBundles(filters)).toBe(wanted);
});

it.each([
  [["packages/"], false],
  [["./packages/raft/test/commit.test.ts:12", "--reporter=verbose"], false],
  [["e2e/command/command."], false],
  [["packages/raft/", "browser/flags"], true],
  [["guide/production"], true],
  [["--exclude", "packages/raft/"], true],
  [[], true],
])("the tests %j need Chromium: %s", (filters, wanted) => {
  expect(needsChromium(filters)).toBe(wanted);
});

it("each package has a script `test` that selects tests, because pnpm passes without it", () => {
  const files = testFiles();
  const manifests = ["packages", "apps"]
    .flatMap((folder) =>
      readdirSync(join(root, folder)).map((name) => join(root, folder, name, "package.json")),
    )
    .filter((manifest) => existsSync(manifest));
  for (const manifest of manifests) {
    const { scripts } = JSON.parse(readFileSync(manifest, "utf8"));
    const [, script, ...paths] = String(scripts?.test).split(" ");
    const unmatched = paths.filter((path) => !files.some((file) => file.startsWith(path)));
    expect([script, unmatched], manifest).toEqual(["../../scripts/test.js", []]);
  }
});
