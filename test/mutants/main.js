/**
 * `npm run test:mutants -- PATH… [--survivors]`: changes the sources below each path in small ways,
 * and prints the changes that no quick test notices. See "Mutants" in test/README.md.
 *
 * Invariant: it fails for a survivor that `survivors.txt` doesn't list, and for an entry that
 * doesn't survive.
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { root } from "../../scripts/bootstrap.js";
import { artifacts, bundle, mutate } from "./bundle.js";
import { listedIn } from "./survivors.js";
import { ignoredTests, targets } from "./targets.js";

/** @typedef {import("./bundle.js").Mutant} Mutant */
/** @typedef {import("./trial.js").Order} Order */

/** For loops outside the mutated files. It is CPU time, so a busy machine kills no mutant. */
const mutantCpuMsMax = 30_000;
const crash = "(a crash or an endless loop)";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { survivors: { type: "boolean", default: false } },
});
const paths = positionals.map((path) => posix.normalize(path));
const listed = listedIn(readFileSync(join(import.meta.dirname, "survivors.txt"), "utf8"));
/** The test that killed each mutant last time runs first. */
const killersFile = join(artifacts, "killers.json");
/** @type {Record<string, string | null>} */
const killers = existsSync(killersFile) ? JSON.parse(readFileSync(killersFile, "utf8")) : {};

/** @type {(mutant: Mutant) => string} */
const keyOf = ({ file, name }) => `${file} ${name}`;
/** @type {(file: string) => boolean} */
const isChosen = (file) => paths.some((path) => file.startsWith(path));

/** @type {(path: string, ending: string) => string[]} */
function filesAt(path, ending) {
  if (statSync(join(root, path)).isFile()) return [path];
  return readdirSync(join(root, path), { recursive: true, encoding: "utf8" })
    .map((file) => `${path}/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(ending))
    .sort();
}

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Removes mutants from `waiting` as they are decided. If the thread ends early, an earlier mutant
 * may be the cause, so only the end of a new thread kills a mutant.
 * @type {(order: Omit<Order, "jobs">, waiting: Mutant[]) => Promise<void>}
 */
function tryInThread(order, waiting) {
  const jobs = waiting.map((one) => ({ id: one.id, lastKiller: killers[keyOf(one)] ?? undefined }));
  const worker = new Worker(new URL("trial.js", import.meta.url), {
    workerData: { ...order, jobs },
    resourceLimits: { maxOldGenerationSizeMb: 1_024, maxYoungGenerationSizeMb: 96 },
  });
  let since = cpuMs();
  /** @param {string | null} killer */
  const decide = (killer) => {
    const mutant = waiting.shift();
    if (mutant !== undefined) killers[keyOf(mutant)] = killer;
  };
  const watchdog = setInterval(() => {
    if (order.coverage !== null && cpuMs() - since > mutantCpuMsMax) void worker.terminate();
  }, 1_000);
  return new Promise((resolve, reject) => {
    worker.on("message", (/** @type {import("./trial.js").Finding} */ finding) => {
      since = cpuMs();
      if ("coverage" in finding) order.coverage = finding.coverage;
      else if ("killer" in finding) decide(finding.killer);
      else reject(new Error(`"${finding.failsAlone}" fails alone, so it can't judge a mutant`));
    });
    worker.on("error", (error) => order.coverage === null && reject(error));
    worker.on("exit", () => {
      clearInterval(watchdog);
      if (order.coverage === null) return reject(new Error("the tests ended without a mutant"));
      if (waiting.length === jobs.length) decide(crash);
      resolve();
    });
  });
}

/** @type {(file: string, mutants: Mutant[]) => string[]} */
function report(file, mutants) {
  const survivors = mutants.filter((mutant) => killers[keyOf(mutant)] === null);
  const keys = new Set(survivors.map(keyOf));
  const unlisted = survivors.filter((mutant) => !listed.has(keyOf(mutant)));
  const stale = [...listed].filter((key) => key.startsWith(`${file} `) && !keys.has(key));
  console.log(
    `${file}: ${mutants.length} mutants, ${survivors.length} survive, ${unlisted.length} unlisted`,
  );
  // No test has confirmed these kills.
  for (const { line, name } of mutants.filter((mutant) => killers[keyOf(mutant)] === crash))
    console.log(`  line ${line}: ${name} was killed only by ${crash.slice(1, -1)}`);
  return [
    ...unlisted.map(({ line, name }) => `  line ${line}: ${name}`),
    ...stale.map((key) => `  listed, but no survivor: ${key.slice(file.length + 1)}`),
  ];
}

/** @type {string[]} */
const tried = [];
for (const target of targets) {
  const files = target.sources.flatMap((path) => filesAt(path, ".ts")).filter(isChosen);
  if (files.length === 0) continue;
  tried.push(...files);
  const tests = target.tests
    .flatMap((path) => filesAt(path, ".test.ts"))
    .filter((file) => !ignoredTests.includes(file));
  const { mutants, texts } = await mutate(files);
  // The ids have gaps.
  const count = mutants.reduce((most, { id }) => Math.max(most, id + 1), 0);
  const order = { code: await bundle(tests, texts), count, coverage: null };
  const waiting = mutants.filter((mutant) => {
    const killer = killers[keyOf(mutant)];
    if (!values.survivors || killer === undefined) return true;
    return (killer === null) !== listed.has(keyOf(mutant));
  });
  while (waiting.length > 0) await tryInThread(order, waiting);
  writeFileSync(killersFile, JSON.stringify(killers, null, 1));
  for (const file of files) {
    const own = mutants.filter((mutant) => mutant.file === file);
    for (const problem of report(file, own)) {
      console.log(problem);
      process.exitCode = 1;
    }
  }
}
for (const file of new Set([...listed].map((key) => key.slice(0, key.indexOf(" ")))))
  if (isChosen(file) && !tried.includes(file)) {
    console.log(`${file} is listed, but is no target`);
    process.exitCode = 1;
  }
const isUnused = (/** @type {string} */ path) => !tried.some((file) => file.startsWith(path));
if (tried.length === 0 || paths.some(isUnused)) {
  const sources = targets.flatMap((target) => target.sources);
  console.error(`Name a file or folder in or above:\n  ${sources.join("\n  ")}`);
  process.exitCode = 2;
}
