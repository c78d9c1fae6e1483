/**
 * The part of Vitest's interface that the tests of `targets.js` use. It collects the tests as plain
 * functions, because Vitest needs a second to run a file again, and most mutants fail in a
 * millisecond. The assertions are Vitest's own.
 */
import { format } from "node:util";
import { expect, vi } from "vitest";

/** @typedef {(...row: unknown[]) => unknown} Body */
/** @typedef {{ name: string, run: () => unknown }} Test */

/** @returns {{ vitest: object, tests: Test[] }} */
export function newSuite() {
  /** @type {Test[]} */
  const tests = [];
  /** @type {string[]} */
  const path = [];
  /** @type {(name: string, body: Body) => void} */
  const describe = (name, body) => {
    path.push(name);
    body();
    path.pop();
  };
  /** @type {(name: string, first: Body | { tags?: string }, second?: Body) => void} */
  const it = (name, first, second) => {
    const body =
      typeof first === "function" ? first : first.tags !== undefined ? undefined : second;
    if (body === undefined) return;
    tests.push({ name: `${[...path, name].join(" ")}`, run: () => body({ skip }) });
  };
  const TestRunner = { getCurrentTest: () => undefined };
  return {
    vitest: { describe: withEach(describe), it: withEach(it), expect, vi, TestRunner },
    tests,
  };
}

/**
 * Without a skipped test, the mutants that only it notices would look like survivors.
 * @param {string} need
 */
function skip(need) {
  throw new Error(`it needs ${need}`);
}

/** @param {(name: string, body: Body) => void} declare */
function withEach(declare) {
  /** @type {(rows: readonly unknown[]) => (name: string, body: Body) => void} */
  const each = (rows) => (name, body) => {
    for (const [at, row] of rows.entries()) {
      const values = Array.isArray(row) ? row : [row];
      declare(format("%s (row %d)", name, at + 1), () => body(...values));
    }
  };
  return Object.assign(declare, { each });
}
