/**
 * Released tests, clients, examples and data work with this version's hub, except for the
 * differences listed here.
 */

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { run } from "../support/machine.ts";
import { hasCommit } from "../support/missing.ts";
import { buildCommit, previousCommit } from "../support/older-build.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";
import { releases } from "./record/records.ts";

const credential = "a hub that `origins` exposes refuses clients without a credential";
/** Tests of releases that fail on purpose, with the reason. */
const differences: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "2fcb366": {
    "[C6] comes once": credential,
    "[C6] [M1] may be followed at once by requests, in its own frame too": credential,
    "[C10] announces every limit": credential,
    "[C7] more unanswered requests than allowed close with 4429; as many as allowed do not":
      credential,
    "[C11] a reply over 16 MiB is TOO_LARGE, and pages fit": credential,
    "[C8] ancestors that parents creates are counted over the whole txn":
      "a path that is created has at most 256 segments",
  },
  "632986d": {
    "[C12] pathDepth: 2 is kept, and one more gets BAD_ARGUMENTS":
      "the limit applies to creation, so that deeper znodes can be read",
    "whenever they come and go, and whoever serves them, while the tree changes":
      "it calls the relay of tabs, which is no export",
  },
  df677e91: {
    "[V22] are refused if their check could take long": "`uniqueItems` is accepted",
    "[N5] has the permissions of the caller": "a caller without a credential gets 401, not 403",
  },
  "1b29ff18": {
    "[N11] keeps at most 16 MiB of answers": "it constructs a class that is no export",
  },
};
/** The same for the previous release's tests of programs. Empty it with each new record. */
const programDifferences: Readonly<Record<string, string>> = {
  "no document and no output has a command that could download the npm package copse":
    "it reads the repository's own documents, which are not copied",
  "the guide has the block of init, and apps/operations its unit":
    "it compares today's block with the guide of that release",
};
/** Its tests that use only what programs use, by the start of their paths. */
const ofPrograms = [
  ...[
    "arguments",
    "barrier",
    "cached-stores",
    "client",
    "counter",
    "cron",
    "double-barrier",
    "election",
    "failures",
    "feature-flags",
    "group",
    "job-attempts",
    "job-failures",
    "job-operations",
    "jobs",
    "live-values",
    "lock",
    "lock-per-key",
    "many-listeners",
    "multi-lock",
    "owners",
    "persistent-ephemeral",
    "presence",
    "read-write-lock",
    "reservations",
    "semaphore",
    "service-fetch",
    "services",
    "signals",
    "stale-readers",
    "testing",
    "tree-cache",
    "typed",
    "waiters",
  ].map((name) => `contracts/${name}.`),
  ...[
    "access-command",
    "host-files",
    "client-",
    "command",
    "config-in-git",
    "cron",
    "denied",
    "dev.",
    "folder",
    "foreign-text",
    "given-url",
    "history-command",
    "http-programs",
    "identity-files",
    "init.",
    "renewal",
    "rollouts",
    "sealed",
    "service-commands",
    "start-hub",
    "supervision",
    "typed",
    "work-commands",
    "workers",
  ].map((name) => `e2e/${name}`),
  ...["members", "snapshots", "transfer"].map((name) => `e2e/operations/${name}.`),
];
/** One test fills the disk of an audit log, which stops a hub by default. */
const ignored = "--dangerouslyIgnoreUnhandledErrors";

function repair(tests: string, name: string, part: RegExp, by: string): void {
  const file = join(tests, `test/${name}.test.ts`);
  const text = readFileSync(file, "utf8");
  const repaired = text.replace(part, by);
  expect(repaired).not.toBe(text);
  writeFileSync(file, repaired);
}

function repairAll(tests: string, commit: string): void {
  // M5 counts the events of two clients after the writes of one, but those of the other may be
  // late.
  const waiting =
    "$1const theirs = client.sendAll(writes);\n$2$1await client.reply(theirs[theirs.length - 1]!);\n";
  if (["2fcb366", "632986d"].includes(commit))
    repair(tests, "protocol/messages", /^( +)client\.sendAll\(writes\);\n(.*\n)/m, waiting);
  // The hub cuts a socket 5 s after its close, and fifty scrapes may take longer.
  const answered = `if (name === "unsentBytes") await new Promise((resolve) => {
    let left = past.length;
    hub.member.tally.listener = () => --left === 0 && resolve();
  });`;
  if (["632986d", "df677e91"].includes(commit))
    repair(tests, "protocol/limits", /for \(let turn = 0; turn < 50;.*/, answered);
  // A4 expects that three connections take less time than the hub needs to allow a fourth.
  if (["2fcb366", "632986d", "df677e91"].includes(commit))
    repair(tests, "protocol/security", /perSecond: 5(?=, burst: 3)/, "perSecond: 1");
  // Replies may have more members than in the release, but none less and no other values.
  repair(tests, "protocol/inspection", /\.toEqual\((?=[[{])/g, ".toMatchObject(");
}

/** Runs tests of a release with this build, and returns the titles of those that fail. */
function failuresOf(commit: string, paths: readonly string[]): string[] {
  // Below the tests, so that their packages and this version's sources are found.
  const tests = join(root, "test/.artifacts/released", commit);
  // Later runs would take them for tests of this version.
  onTestFinished(() => rmSync(tests, { recursive: true, force: true }));
  mkdirSync(tests, { recursive: true });
  const parts = "test tsconfig.json apps/docs";
  run("sh", "-c", `git -C '${root}' archive ${commit} ${parts} | tar -x -C '${tests}'`);
  for (const part of ["apps/cli", "apps/examples", "packages"])
    symlinkSync(join(root, part), join(tests, part));
  // Some tests build a still older client, with paths from the top of the repository.
  const history = run("git", "-C", root, "rev-parse", "--absolute-git-dir");
  writeFileSync(join(tests, ".git"), `gitdir: ${history}`);
  repairAll(tests, commit);
  const report = join(tests, "report.json");
  const env = Object.entries(process.env).filter(
    ([name]) => !name.startsWith("VITEST") && !/^COPSE_(FULL|TEST_)/.test(name),
  );
  const options = ["--config", "test/vitest.config.ts", "--project", "of a release", ignored];
  const files = paths.map((path) => `${commit}/test/${path}`);
  spawnSync(
    join(root, "node_modules/.bin/vitest"),
    ["run", ...options, "--reporter=json", ...files],
    {
      cwd: root,
      env: {
        ...Object.fromEntries(env),
        COPSE_TEST_REPORT: report,
        COPSE_RELEASED_TESTS: `test/.artifacts/released/${commit}/test`,
      },
    },
  );
  const { testResults } = JSON.parse(readFileSync(report, "utf8")) as {
    testResults: {
      message: string;
      assertionResults: { title: string; status: string; failureMessages: string[] }[];
    }[];
  };
  const results = testResults.flatMap(({ assertionResults }) => assertionResults);
  expect(results.filter(({ status }) => status === "passed").length).toBeGreaterThan(100);
  const failed = results.filter(({ status }) => status === "failed");
  for (const { title, failureMessages } of failed)
    console.log(title, failureMessages[0]?.slice(0, 600));
  // A file whose set-up fails has its error here, and none in its tests.
  expect(testResults.flatMap(({ message }) => message || [])).toEqual([]);
  return [...new Set(failed.map(({ title }) => title))].sort();
}

afterEach(killAll);

describe.each(releases())("release %s", { timeout: 900_000 }, (commit) => {
  const isHere = hasCommit("is built", commit);
  let command = "";
  let folder = "";

  beforeAll(() => {
    if (!isHere) return;
    command = buildCommit(commit);
    folder = join(command, "../../../..");
  }, 900_000);
  afterAll(() => {
    if (isHere && process.env["COPSE_BUILDS"] === undefined)
      rmSync(folder, { recursive: true, force: true });
  });

  it.runIf(isHere)("its tests of the protocol pass, except for listed differences", () => {
    const failed = failuresOf(commit, ["protocol/", "exactly-once/"]);
    expect(failed).toEqual(Object.keys(differences[commit] ?? {}).sort());
  });

  // They find changes of behaviour that recorded names can't show.
  if (commit === previousCommit())
    it.runIf(isHere)("so do those of its client, recipes and command", () => {
      expect(failuresOf(commit, ofPrograms)).toEqual(Object.keys(programDifferences).sort());
    });

  it.runIf(isHere)("its client, recipes and example run on this hub", async () => {
    const hub = await serve(temporaryFolder("released"), await freePort());
    expect(await suiteOf(folder, hub)).toBe("done");
    const file = join(temporaryFolder("released-worker"), "counter.json");
    const worker = join(folder, "apps/examples/dist/lock-worker.js");
    const workers = ["a", "b"].map(
      (name) =>
        new Process(process.execPath, [
          ...[worker, "--name", name, "--file", file],
          ...["--url", hub.url, "--turns", "20"],
        ]),
    );
    expect(await Promise.all(workers.map(({ exited }) => exited))).toEqual([0, 0]);
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ count: 40 });
  });

  it.runIf(isHere)("its data can be used here, and then by the release again", async () => {
    const data = temporaryFolder("released-data");
    const port = await freePort();
    const old = await serveOld(command, data, port);
    expect(await suiteOf(folder, old)).toBe("done");
    for (const [path, text] of [
      ["/text", "漢 \u0001\u0002".repeat(2_000)],
      ["/text/below", ""],
    ] as const)
      expect((await copse(old.url, "create", path, text)).code).toBe(0);
    expect((await copse(old.url, "quota", "set", "/text", "--count", "9")).code).toBe(0);
    const exported = (await copse(old.url, "export", "/", "--format", "1")).out;
    await old.process.kill9();
    const copied = temporaryFolder("released-copy");
    // A killed hub leaves its socket behind.
    const isFile = (path: string): boolean => !path.endsWith(".sock");
    cpSync(data, copied, { recursive: true, filter: isFile });

    const hub = await serve(data, port);
    expect((await copse(hub.url, "export", "/", "--format", "1")).out).toBe(exported);
    expect((await copse(hub.url, "quota", "list")).out).toContain("/text");
    await hub.process.kill9();
    // The guide's downgrade: the old version on a copy of its data directory.
    const back = await serveOld(command, copied, port);
    expect((await copse(back.url, "export", "/", "--format", "1")).out).toBe(exported);
  });
});

async function suiteOf(folder: string, { url }: Pick<ServedHub, "url">): Promise<string> {
  const script = `import { runSuite } from ${JSON.stringify(join(folder, "test/packaging/suite.js"))};
    await runSuite(${JSON.stringify(url)}); console.log("done");`;
  const suite = new Process(process.execPath, ["--input-type=module", "--eval", script]);
  const code = await suite.exited;
  return code === 0 ? suite.out.trim() : `${code}: ${suite.err}`;
}

async function serveOld(
  command: string,
  data: string,
  port: number,
): Promise<Pick<ServedHub, "process" | "url">> {
  const hub = new Process(process.execPath, [
    ...[command, "serve", "--data", data],
    ...["--listen", `127.0.0.1:${port}`],
  ]);
  await hub.printed(/copse serves ws:/);
  await until(async () => (await fetch(`http://127.0.0.1:${port}/readyz`)).status === 200);
  return { process: hub, url: `ws://127.0.0.1:${port}` };
}
