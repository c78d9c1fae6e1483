/**
 * A worker thread that tries mutants one after the other. Each mutant runs only the tests that
 * reach it, the quickest first, until one fails.
 *
 * Invariants:
 * - No verdict depends on the machine's load: an endless loop is found by counting steps, and a
 *   promise that never settles by the empty event loop.
 * - A failure counts only if the same test then passes without the mutant.
 */
import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import * as fc from "fast-check";
import { newSuite } from "./suite.js";

/** @typedef {import("./suite.js").Test} Test */
/**
 * @typedef {{ at: number, name: string, ms: number, steps: number, reached: Uint8Array }} Profile
 */
/** @typedef {{ tests: Profile[], reachedByLoad: Uint8Array }} Coverage */
/** @typedef {{ id: number, lastKiller: string | undefined }} Job */
/** @typedef {{ code: string, count: number, jobs: Job[], coverage: Coverage | null }} Order */
/**
 * @typedef {{ coverage: Coverage } | { killer: string | null } | { failsAlone: string }} Finding
 */

/** @type {Order} */
const { code, count, jobs, coverage: known } = workerData;
const none = -1;
const stepsMin = 1_000_000;
let active = none;
let steps = 0;
let stepsMax = Number.POSITIVE_INFINITY;
/** @type {Uint8Array | null} */
let reached = null;
/** @type {(error: unknown) => void} */
let failTest = () => {};

function step() {
  if (++steps > stepsMax) throw new Error("an endless loop");
  return true;
}

/** @param {number} id */
function isActive(id) {
  return id === active && step();
}

/** @param {number[]} ids */
function reach(...ids) {
  step();
  if (reached !== null) for (const id of ids) reached[id] = 1;
}

const declareTests = compileFunction(code, ["require", "module", "__isActive", "__reach"]);
const require = createRequire(import.meta.url);

/** @param {number} mutant is active while the modules load */
function load(mutant) {
  const { vitest, tests } = newSuite();
  /** @type {Record<string, unknown>} */
  const provided = { vitest, "fast-check": fc };
  [active, steps, stepsMax] = [mutant, 0, 100 * stepsMin];
  declareTests((/** @type {string} */ id) => provided[id] ?? require(id), {}, isActive, reach);
  return tests;
}

/**
 * Returns the error, or null if the test passes.
 * @type {(test: Test | undefined, mutant: number, limit: number) => Promise<unknown>}
 */
function errorOf(test, mutant, limit) {
  [active, steps, stepsMax] = [mutant, 0, limit];
  return new Promise((resolve) => {
    // The delay lets unhandled rejections arrive, and keeps the event loop alive.
    failTest = (error) => void setImmediate(resolve, error ?? "failed");
    (async () => test?.run())().then(
      () => setImmediate(() => setImmediate(resolve, null)),
      failTest,
    );
  });
}

/** @returns {Promise<Coverage>} */
async function measure() {
  const reachedByLoad = new Uint8Array(count);
  reached = reachedByLoad;
  /** @type {Profile[]} */
  const profiles = [];
  for (const [at, test] of load(none).entries()) {
    reached = new Uint8Array(count);
    const start = performance.now();
    const error = await errorOf(test, none, Number.POSITIVE_INFINITY);
    if (error !== null) throw new Error(`"${test.name}" fails without a mutant`, { cause: error });
    profiles.push({ at, name: test.name, ms: performance.now() - start, steps, reached });
  }
  reached = null;
  return { tests: profiles.sort((one, other) => one.ms - other.ms), reachedByLoad };
}

/** @type {(job: Job) => Promise<string | null>} */
async function killerOf({ id, lastKiller }) {
  const isInLoad = coverage.reachedByLoad[id] === 1;
  let tests = loaded;
  try {
    if (isInLoad) tests = load(id);
  } catch {
    return "(loading the modules)";
  }
  const profiles = coverage.tests
    .filter((profile) => isInLoad || profile.reached[id] === 1)
    .sort((one, other) => Number(other.name === lastKiller) - Number(one.name === lastKiller));
  for (const { at, name, steps: usual } of profiles) {
    const limit = stepsMin + 10 * usual;
    if ((await errorOf(tests[at], id, limit)) === null) continue;
    if ((await errorOf(loaded[at], none, limit)) === null) return name;
    // A mutant has damaged the state of a module, or the test needs another test before it.
    loaded = load(none);
    if ((await errorOf(loaded[at], none, limit)) !== null) {
      parentPort?.postMessage({ failsAlone: name });
      process.exit(1);
    }
    if ((await errorOf(load(id)[at], id, limit)) !== null) return name;
  }
  return null;
}

/** The callbacks of a failed test must not run beside the next mutant. */
async function hasLeftovers() {
  for (let turn = 0; turn < 200; turn++) {
    await new Promise((resolve) => setImmediate(resolve));
    if (!process.getActiveResourcesInfo().includes("Immediate")) return false;
  }
  return true;
}

// Shrinking a counterexample would take most of the time.
fc.configureGlobal({ seed: 1, endOnFailure: true });
process.on("beforeExit", () => failTest("a promise never settles"));
process.on("unhandledRejection", (error) => failTest(error));
const coverage = known ?? (await measure());
if (known === null) parentPort?.postMessage({ coverage });
let loaded = load(none);
for (const job of jobs) {
  parentPort?.postMessage({ killer: await killerOf(job) });
  if (await hasLeftovers()) break;
}
process.exit(0);
