/**
 * Injects a known bug, and searches for a seed that catches it.
 *
 * A seed catches a bug only if an invariant that the bug names fails; a crash is no catch.
 * `seeds.json` has the seed that caught each bug last. It only saves time: a change of the product
 * or of a workload shifts what a seed does, and the search then goes on with other seeds.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { bundle, inAnyLayout } from "../../support/bundle.js";
import { SeedProcess } from "../seed-process.js";
import { mutations } from "./list.js";

const seedsFile = new URL("seeds.json", import.meta.url);
const seeds = JSON.parse(readFileSync(seedsFile, "utf8"));

/** True if each patch finds its text exactly once. */
export function fitsSources({ patches }) {
  return patches.every(({ file, from }) => {
    const source = readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8");
    return source.match(inAnyLayout(from))?.length === 1;
  });
}

/** Returns the seed that catches the bug, or null, and the last failure that was seen. */
export async function catchMutation(mutation, triesMax) {
  const { name, violates, runs = "runSeed", among: [first, step] = [1, 1] } = mutation;
  const others = Array.from({ length: triesMax }, (_, at) => first + at * step);
  const tried = [...new Set([seeds[name] ?? first, ...others])].slice(0, triesMax);
  const file = await bundle("simulation/main.ts", mutation);
  const process = new SeedProcess(file);
  let failure = null;
  try {
    for (const seed of tried) {
      failure = (await process.run(runs, seed))?.split("\n")[0] ?? failure;
      if (failure !== null && violates.test(failure)) return { seed, failure };
    }
    return { seed: null, failure };
  } finally {
    process.close();
    rmSync(file, { force: true });
  }
}

/** Saves the seeds that it finds. Returns true if all bugs were caught. */
export async function runMutations({ seedsMax, only }) {
  const unknown = only.filter((name) => !mutations.some((one) => one.name === name));
  if (unknown.length > 0) throw new Error(`there is no mutation ${unknown.join(", ")}`);
  const left = mutations.filter(({ name }) => only.length === 0 || only.includes(name));
  let caught = 0;
  let missed = 0;
  const work = async () => {
    for (let mutation = left.shift(); mutation !== undefined; mutation = left.shift()) {
      const { name, what, foundBy } = mutation;
      const print = (result) => console.log(`${name.padEnd(4)} ${what.padEnd(62)} ${result}`);
      if (foundBy !== undefined) {
        print(`is left to ${foundBy}`);
        continue;
      }
      const { seed, failure } = await catchMutation(mutation, seedsMax);
      if (seed === null) {
        missed++;
        print(`NOT CAUGHT in ${seedsMax} seeds${failure === null ? "" : `; only ${failure}`}`);
        continue;
      }
      caught++;
      print(`seed ${String(seed).padStart(4)}  ${failure}`);
      seeds[name] = seed;
      writeFileSync(seedsFile, `${JSON.stringify(seeds, null, 2)}\n`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  console.log(`${caught} caught, ${missed} missed`);
  return missed === 0;
}
