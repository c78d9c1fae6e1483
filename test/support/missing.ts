/**
 * The one way to skip a test: say what the machine lacks. The summary of a run counts skipped
 * tests, with a line for each reason, and `.ci/run` counts them as failed, except those of
 * `scripts/skips.js`.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { it, TestRunner } from "vitest";

const root = join(import.meta.dirname, "../..");

/**
 * Inside a test, ends that test as skipped. Outside, adds a skipped test named `what` and returns
 * false, for `it.runIf` and `describe.runIf`. Hooks throw `Missing` instead.
 * @param need what to install or do, as the words after "needs"
 */
export function missing(what: string, need: string): false {
  TestRunner.getCurrentTest()?.context.skip(need);
  it(what, ({ skip }) => skip(need));
  return false;
}

/** Skips the test, suite or file that it ends. Its message is the `need` of `missing`. */
export class Missing extends Error {
  override readonly name = "Missing";
}

/** Test data that others wrote is kept beside the clone, in `../shared/oracles`. */
export function hasOracle(what: string, path: string): boolean {
  return existsSync(path) || missing(what, `the suite ${relative(root, path)} (test/README.md)`);
}

export function hasCommit(what: string, commit: string): boolean {
  const isHere = spawnSync("git", ["-C", root, "cat-file", "-e", commit]).status === 0;
  return isHere || missing(what, "the history of the repository: git fetch --unshallow");
}
