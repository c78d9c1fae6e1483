/**
 * Reports a run: a progress line, each failure at once (a stopped run never reaches its end), and
 * the counts for the summary of `npm test`, in the file that `COPSE_TEST_SUMMARY` names. In a long
 * run, it also appends what happens to each file to `COPSE_TEST_RECORD` (`scripts/long-run.js`).
 */
import { appendFileSync, writeFileSync } from "node:fs";
import { basename, relative } from "node:path";
import type { SerializedError, UserConsoleLog } from "vitest";
import type { Reporter, TestCase, TestModule, TestSpecification, Vitest } from "vitest/node";
import { type Tier, tierOf } from "../../scripts/tiers.js";

const outputCharactersMax = 4_000;
const recordedCharactersMax = 1_000;
/** Without a terminal, each update is a new line. */
const updateMs = process.stdout.isTTY ? 1_000 : 30_000;
const clearLine = process.stdout.isTTY ? "\r\x1b[K" : "";

/** A failed property has its reason in `cause`. */
function textOf({ message, stacks, cause, diff }: SerializedError): string {
  const places = (stacks ?? []).map(({ file, line }) => `    ${file}:${line}`);
  const because = cause ? [`because ${textOf(cause)}`] : [];
  return [message, ...(typeof diff === "string" ? [diff] : []), ...places, ...because].join("\n");
}

function record(event: string, file: string, more: object = {}): void {
  const path = process.env["COPSE_TEST_RECORD"];
  if (path !== undefined)
    appendFileSync(path, `${JSON.stringify({ event, at: Date.now(), file, ...more })}\n`);
}

function recordFailure(file: string, lines: readonly string[]): void {
  record("failed", file, { error: lines.join("\n").slice(0, recordedCharactersMax) });
}

function needIn(errors: readonly SerializedError[] = []): string | undefined {
  return errors.find(({ name }) => name === "Missing")?.message;
}

function noteOf(test: TestCase): string | undefined {
  const result = test.result();
  return result.state === "skipped" ? result.note : needIn(result.errors);
}

export class Progress implements Reporter {
  readonly #isBrief: boolean;
  readonly #tiers: readonly Tier[];
  readonly #startedAt = Date.now();
  readonly #failed: string[] = [];
  /** The number of tests for each reason. */
  readonly #skipped: Record<string, number> = {};
  /** The end of each running test's console output, which is shown only if the test fails. */
  readonly #output = new Map<string, string>();
  /** The files that have begun and not ended, oldest first. */
  readonly #running = new Set<string>();
  #passed = 0;
  #files = 0;
  #filesDone = 0;
  #isByName = false;
  #root = "";
  #timer: NodeJS.Timeout | undefined;

  /** @param isBrief true if no other reporter prints */
  constructor(isBrief: boolean, tiers: readonly Tier[]) {
    this.#tiers = tiers;
    this.#isBrief = isBrief;
  }

  onInit({ config }: Vitest): void {
    this.#isByName = config.testNamePattern !== undefined;
    this.#root = config.root;
  }

  /**
   * Reporters hear of errors outside the tests only at the end, which a killed run doesn't reach.
   * An error that names no file counts against all that are running.
   */
  recordUnhandled(error: Error | SerializedError): void {
    const path = (error as SerializedError)["VITEST_TEST_PATH"];
    const files = typeof path === "string" ? [relative(this.#root, path)] : this.#running;
    for (const file of files) recordFailure(file, ["an error outside the tests", error.message]);
  }

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#files = files.length;
    if (this.#isBrief) this.#timer = setInterval(() => this.#showProgress(), updateMs).unref();
  }

  onTestModuleQueued(file: TestModule): void {
    this.#running.add(file.relativeModuleId);
    record("began", file.relativeModuleId);
  }

  onUserConsoleLog({ taskId, content }: UserConsoleLog): void {
    if (!this.#isBrief || taskId === undefined) return;
    const text = (this.#output.get(taskId) ?? "") + content;
    this.#output.set(taskId, text.slice(-outputCharactersMax));
  }

  /** A figure that a test wants everyone to see. */
  onTestCaseAnnotate(_: TestCase, { message }: { readonly message: string }): void {
    process.stdout.write(`${clearLine}${message}\n`);
  }

  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result();
    if (state === "passed") this.#passed++;
    if (state === "failed" && needIn(errors) === undefined) {
      this.#fail(`${test.module.relativeModuleId} > ${test.fullName}`, errors, test.id);
      recordFailure(test.module.relativeModuleId, [test.fullName, ...errors.map(textOf)]);
    }
    this.#output.delete(test.id);
  }

  onTestModuleEnd(file: TestModule): void {
    this.#filesDone++;
    const name = file.relativeModuleId;
    this.#running.delete(name);
    // Vitest reports the tests of other tiers as skipped.
    const tests = [...file.children.allTests()].filter(({ tags }) =>
      this.#tiers.includes(tierOf(tags)),
    );
    const errors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
    const need = needIn(errors);
    if (need === undefined && errors.length > 0) {
      this.#fail(name, errors, file.id);
      recordFailure(name, errors.map(textOf));
      return;
    }
    if (need !== undefined && tests.length === 0) this.#skip(need);
    // `runIf` leaves no note, but the `missing` call before it does.
    let latest = need;
    for (const test of tests) {
      const note = noteOf(test);
      latest = note ?? latest;
      const isLeftOut = test.result().state === "skipped" && !this.#isByName;
      if (note !== undefined || isLeftOut) this.#skip(latest ?? `a reason: ${name} gives none`);
    }
    const states = tests.map((test) => test.result().state);
    if (states.includes("pending")) return;
    // A file with a skipped test runs again, because the machine may have what it lacked.
    const isWhole = need === undefined && states.every((state) => state === "passed");
    record(isWhole ? "passed" : "skipped", name, { tests: tests.length });
  }

  onTestRunEnd(_: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    clearInterval(this.#timer);
    for (const error of unhandled) this.#fail("an error outside the tests", [error]);
    if (this.#filesDone < this.#files)
      this.#fail(`${this.#files - this.#filesDone} files did not finish`, []);
    process.stdout.write(clearLine);
    const file = process.env["COPSE_TEST_SUMMARY"];
    const summary = { passed: this.#passed, failed: this.#failed, skipped: this.#skipped };
    if (file !== undefined) writeFileSync(file, JSON.stringify(summary));
  }

  #skip(need: string): void {
    this.#skipped[need] = (this.#skipped[need] ?? 0) + 1;
  }

  #fail(name: string, errors: readonly SerializedError[], id = ""): void {
    this.#failed.push(name);
    const lines = [`FAILED: ${name}`, ...errors.map(textOf), this.#output.get(id) ?? ""];
    process.stdout.write(`${clearLine}${lines.join("\n")}\n`);
  }

  #showProgress(): void {
    const seconds = Math.round((Date.now() - this.#startedAt) / 1_000);
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    const counts = `${this.#passed} tests, ${this.#failed.length} failures`;
    // If a run hangs, this is where.
    const [oldest] = this.#running;
    const waiting = oldest === undefined ? "" : `; ${basename(oldest, ".test.ts")}`;
    const line = `${time}  ${this.#filesDone} of ${this.#files} files, ${counts}${waiting}`;
    process.stdout.write(process.stdout.isTTY ? clearLine + line : `${line}\n`);
  }
}
