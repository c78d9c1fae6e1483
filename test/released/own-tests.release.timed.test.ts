/**
 * The releases' own tests pass with this build, except for the differences listed here.
 *
 * The previous release's tests all run. A test of an older release runs unless a later release has
 * the same test with the same helpers (`test-prints.ts`). They have the machine to themselves,
 * because their own workers use all cores.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { run } from "../support/machine.ts";
import { hasCommit } from "../support/missing.ts";
import { previousCommit, releasesByAge } from "../support/older-build.ts";
import { root } from "../support/processes.ts";
import { releases } from "./record/records.ts";
import { TestPrints } from "./test-prints.ts";

/** Below the tests, so that their packages and this version's sources are found. */
const top = join(root, "test/.artifacts/released");
const ofProtocol = ["protocol/", "exactly-once/"];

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
/** The same for the previous release's tests of programs. Check it with each new record. */
const programDifferences: Readonly<Record<string, string>> = {
  "no document and no output has a command that could download the npm package copse":
    "it reads the repository's own documents, which are not copied",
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

/** Returns the folder with a release's tests. */
function unpack(commit: string): string {
  const tests = join(top, commit);
  // A killed run leaves it behind.
  rmSync(tests, { recursive: true, force: true });
  mkdirSync(tests, { recursive: true });
  const parts = "test tsconfig.json apps/docs";
  run("sh", "-c", `git -C '${root}' archive ${commit} ${parts} | tar -x -C '${tests}'`);
  for (const part of ["apps/cli", "apps/examples", "packages"])
    symlinkSync(join(root, part), join(tests, part));
  // Some tests build a still older client, with paths from the top of the repository.
  const history = run("git", "-C", root, "rev-parse", "--absolute-git-dir");
  writeFileSync(join(tests, ".git"), `gitdir: ${history}`);
  repairAll(tests, commit);
  return join(tests, "test");
}

/** Deletes the tests of the protocol that are among `later`, and returns the prints of all. */
function deleteRepeated(tests: string, later: ReadonlySet<string>): string[] {
  const prints = new TestPrints(tests);
  const files = ofProtocol.flatMap((part) =>
    readdirSync(join(tests, part))
      .filter((name) => name.endsWith(".test.ts") && !/\.(full|release)\./.test(name))
      .map((name) => join(tests, part, name)),
  );
  // Some releases import their tests again, to run them over HTTP.
  const areImported = files.some((file) => readFileSync(file, "utf8").includes(".test.ts"));
  return files
    .map((file) => ({ file, all: prints.of(file) }))
    .flatMap(({ file, all }) => {
      const code = readFileSync(file, "utf8");
      // A print doesn't know the pages of the guide that a test reads.
      const repeated = all.filter(
        ({ print, start, end }) =>
          later.has(print) && !code.slice(start, end).includes("apps/docs"),
      );
      const rest = repeated.reduceRight(
        (text, { start, end }) => `${text.slice(0, start)};${text.slice(end)}`,
        code,
      );
      if (!areImported && all.length > 0 && repeated.length === all.length) rmSync(file);
      else writeFileSync(file, rest);
      return all.map(({ print }) => print);
    });
}

/** Runs unpacked tests with this build, and returns the titles of those that fail, by release. */
function failuresOf(
  commits: readonly string[],
  paths: readonly string[],
): { passed: number; failed: Record<string, string[]> } {
  const report = join(top, "report.json");
  const env = Object.entries(process.env).filter(
    ([name]) => !name.startsWith("VITEST") && !/^COPSE_(FULL|SEED|TEST_)/.test(name),
  );
  const options = ["--config", "test/vitest.config.ts", "--project", "of a release", ignored];
  const files = commits.flatMap((commit) => paths.map((path) => `${commit}/test/${path}`));
  spawnSync(
    join(root, "node_modules/.bin/vitest"),
    ["run", ...options, "--reporter=json", ...files],
    {
      cwd: root,
      maxBuffer: 2 ** 26,
      env: {
        ...Object.fromEntries(env),
        COPSE_TEST_REPORT: report,
        COPSE_RELEASED_TESTS: "test/.artifacts/released/*/test",
      },
    },
  );
  const { testResults } = JSON.parse(readFileSync(report, "utf8")) as {
    testResults: {
      name: string;
      message: string;
      assertionResults: { title: string; status: string; failureMessages: string[] }[];
    }[];
  };
  const results = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map((one) => ({ ...one, commit: relative(top, name).split("/")[0]! })),
  );
  const failed: Record<string, string[]> = {};
  for (const { commit, title, status, failureMessages } of results) {
    if (status !== "failed") continue;
    console.log(commit, title, failureMessages[0]?.slice(0, 600));
    failed[commit] = [...new Set([...(failed[commit] ?? []), title])].sort();
  }
  // A file whose set-up fails has its error here, and none in its tests.
  expect(testResults.flatMap(({ message }) => message || [])).toEqual([]);
  return { passed: results.filter(({ status }) => status === "passed").length, failed };
}

afterEach(() => rmSync(top, { recursive: true, force: true }));

const isHere = releases().every((commit) => hasCommit("the releases' own tests", commit));

describe.runIf(isHere)("with this build", { timeout: 1_800_000 }, () => {
  it("the releases' tests of the protocol pass, except for listed differences", async ({
    annotate,
  }) => {
    const later = new Set<string>();
    let count = 0;
    for (const commit of releasesByAge())
      for (const print of deleteRepeated(unpack(commit), later)) {
        later.add(print);
        count++;
      }
    await annotate(`the releases have ${count} tests of the protocol, and ${later.size} differ`);
    const { passed, failed } = failuresOf(releases(), ofProtocol);
    const listed = Object.entries(differences).map(([commit, all]) => [
      commit,
      Object.keys(all).sort(),
    ]);
    expect(failed).toEqual(Object.fromEntries(listed));
    // Tables and loops make several tests of one.
    expect(passed).toBeGreaterThan(later.size);
  });

  // They find changes of behaviour that recorded names can't show.
  it("so do the previous release's tests of its client, recipes and command", () => {
    const commit = previousCommit();
    unpack(commit);
    const { passed, failed } = failuresOf([commit], ofPrograms);
    expect(failed[commit] ?? []).toEqual(Object.keys(programDifferences).sort());
    expect(passed).toBeGreaterThan(100);
  });
});
