/**
 * The record of a long run of tests, so that the next start goes on where this one ended.
 *
 * The record is a file of JSON lines: one for each attempt, followed by the events that
 * `test/support/progress.ts` appends as they happen, so a kill loses nothing.
 *
 * Invariants:
 * - A pass counts only for the same sources, selection, settings and seed. An edit of a test file
 *   takes back the pass of that file and of the tests that read tests, and an edit of a document
 *   the passes of the tests that may read documents. Any other edit takes back all passes.
 * - A file that has begun without passing is named by every later attempt, with its first error.
 * - A green run deletes its record, so the next run tests everything again.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join, posix } from "node:path";

/**
 * @typedef {{ sources: string | null, tests: Record<string, string> }} Hashes
 * @typedef {Hashes & { event: "attempt", at: number, seed: string }} Attempt
 * @typedef {{ event: "began", at: number, file: string }
 *   | { event: "passed" | "skipped", at: number, file: string, tests: number }
 *   | { event: "failed", at: number, file: string, error: string }} FileEvent
 */

export class LongRun {
  /** The file that the reporter appends to. */
  record;
  /** The seed of the first attempt, because a new seed would hide a random test's failure. */
  seed;
  /** @type {Map<string, number>} The files that need not run, with their numbers of tests. */
  passed = new Map();
  /** @type {Map<string, string>} The files that get another try, with their first errors. */
  retried = new Map();
  /** The duration of the earlier attempts. */
  earlierMs = 0;
  #root;
  #sources;

  /**
   * @param {string} root of the clone
   * @param {readonly string[]} selection all that decides which tests run, and how
   * @param {{ seed: string, mayResume: boolean }} terms
   */
  constructor(root, selection, { seed, mayResume }) {
    const folder = join(root, "test/.artifacts/runs");
    mkdirSync(folder, { recursive: true });
    this.record = join(folder, `${hashOf(JSON.stringify(selection))}.ndjson`);
    const hashes = hashesOf(root);
    this.#root = root;
    this.#sources = hashes.sources;
    const attempts = mayResume ? attemptsIn(this.record) : [];
    const first = attempts[0]?.attempt;
    const isResumed = hashes.sources !== null && first?.sources === hashes.sources;
    this.seed = isResumed ? first.seed : seed;
    if (isResumed) for (const one of attempts) this.#take(one.attempt, one.events, hashes.tests);
    else rmSync(this.record, { force: true });
    const attempt = { event: "attempt", at: Date.now(), seed: this.seed, ...hashes };
    // A full disk can leave half a line.
    appendFileSync(this.record, `\n${JSON.stringify(attempt)}\n`);
  }

  /**
   * After an edit during the run, nobody knows on which sources a file has passed.
   * @param {boolean} isGreen
   */
  end(isGreen) {
    if (isGreen || hashesOf(this.#root).sources !== this.#sources)
      rmSync(this.record, { force: true });
  }

  /** @type {(attempt: Attempt, events: FileEvent[], tests: Hashes["tests"]) => void} */
  #take(attempt, events, tests) {
    this.earlierMs += (events.at(-1)?.at ?? attempt.at) - attempt.at;
    for (const file of new Set(events.map((one) => one.file))) {
      const own = events.filter((one) => one.file === file);
      const failure = own.find((one) => one.event === "failed");
      const end = own.find((one) => "tests" in one);
      const error = failure?.error ?? (end === undefined ? "the run ended during this file" : null);
      this.passed.delete(file);
      if (error !== null) this.retried.set(file, this.retried.get(file) ?? error);
      else if (end?.event === "passed" && attempt.tests[file] === tests[file])
        this.passed.set(file, end.tests);
    }
  }
}

/** @param {string} record */
function attemptsIn(record) {
  /** @type {{ attempt: Attempt, events: FileEvent[] }[]} */
  const attempts = [];
  for (const line of String(contentOf(record)).split("\n")) {
    try {
      /** @type {Attempt | FileEvent} */
      const one = JSON.parse(line);
      if (one.event === "attempt") attempts.push({ attempt: one, events: [] });
      else attempts.at(-1)?.events.push(one);
    } catch {
      // Without its last line, a file counts as unfinished, and runs again.
    }
  }
  return attempts;
}

/**
 * By content, so a commit changes nothing. Without git, `sources` is null and nothing resumes.
 * @type {(root: string) => Hashes}
 */
function hashesOf(root) {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const git = spawnSync("git", list, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 26 });
  if (git.status !== 0 || git.stdout === "") return { sources: null, tests: {} };
  const files = [...new Set(git.stdout.split("\0"))]
    .filter((file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile())
    .sort()
    .map((file) => ({ file, content: contentOf(join(root, file)) }));
  const tests = files.filter(({ file }) => file.endsWith(".test.ts"));
  /** @param {typeof files} some */
  const hashOfAll = (some) =>
    hashOf(some.map(({ file, content }) => `${file} ${hashOf(content)}\n`).join(""));
  const documents = files.filter(({ file }) => isDocument(file));
  const [allTests, allDocuments] = [hashOfAll(tests), hashOfAll(documents)];
  const readers = documentReaders(files);
  /** @param {(typeof files)[number]} test */
  const hashOfTest = ({ file, content }) =>
    /\.test\.ts|readSources\(/.test(String(content))
      ? allTests + allDocuments
      : hashOf(content) + (readers.has(file) ? allDocuments : "");
  return {
    sources: hashOfAll(files.filter((one) => !tests.includes(one) && !documents.includes(one))),
    tests: Object.fromEntries(tests.map((test) => [test.file, hashOfTest(test)])),
  };
}

/**
 * The pages that the build copies or bundles count as sources.
 * @param {string} file
 */
function isDocument(file) {
  return (
    file.endsWith(".md") && !/^(apps\/docs\/(errors|inspector)|THIRD-PARTY-NOTICES)\./.test(file)
  );
}

/**
 * Returns the files of tests that may read a document: they name one, pack the repository, or
 * import or start such a file.
 * @param {{ file: string, content: Buffer }[]} files
 */
function documentReaders(files) {
  const code = files
    .filter(({ file }) => /(^|\/)test\/.*\.[jt]s$|\.test\.ts$/.test(file))
    .map(({ file, content }) => {
      const text = String(content).replace(/^\s*(\/\/|\/?\*).*/gm, "");
      const used = [...text.matchAll(/"([^"\s]+\.[jt]s)"/g)].flatMap(([, path = ""]) =>
        [posix.dirname(file), "test", "."].map((folder) => posix.join(folder, path)),
      );
      const reads = file.startsWith("test/packaging/") || /\.md["`$]|\bdocs["`/]/.test(text);
      return { file, used, reads };
    });
  const readers = new Set(code.filter(({ reads }) => reads).map(({ file }) => file));
  // The loop also visits the files that it adds.
  for (const reader of readers)
    for (const { file, used } of code) if (used.includes(reader)) readers.add(file);
  return readers;
}

/** @param {string} file */
function contentOf(file) {
  return statSync(file, { throwIfNoEntry: false }) ? readFileSync(file) : Buffer.alloc(0);
}

/** @param {string | Buffer} content */
function hashOf(content) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}
