/**
 * Simulated ensembles keep every invariant, for as many seeds as fit into the time. It has the
 * machine to itself, with one process for each core. `pnpm simulate` runs other seeds.
 */
// @module-tag ci

import { rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { expect, it, onTestFinished } from "vitest";
import { bundle } from "../support/bundle.js";
import { seed as seedOfRun } from "../support/seed.ts";
import { isFull, sized } from "../support/sizes.ts";
import { SeedProcess } from "./seed-process.js";

const seconds = sized(0, 120);
/** CI runs exactly these, and a slow machine does not test less. */
const seedsMin = 43;

const failedOnce = [
  8, 14, 53, 68, 69, 80, 101, 135, 137, 149, 172, 219, 225, 890, 1010, 1027, 1052, 1077, 1106, 2078,
  5008, 5091, 10_010, 10_022, 10_051, 10_143, 10_244, 10_336, 10_358, 10_420, 100_200, 930_912,
  50_000_060, 110_000_400, 820_000_506,
];
/** New seeds every night find rare failures earlier. Eight cover all special situations. */
const lowest = 1_000_000 + (isFull ? seedOfRun : 0);
const first = [...Array.from({ length: 8 }, (_, step) => lowest + step), ...failedOnce];

it("simulated ensembles keep every invariant under faults", {
  timeout: seconds * 1_000 + 600_000,
}, async ({ annotate }) => {
  const file = await bundle("simulation/main.ts");
  onTestFinished(() => rmSync(file));
  const end = performance.now() + seconds * 1_000;
  const failures: string[] = [];
  let count = 0;
  const work = async (): Promise<void> => {
    const process = new SeedProcess(file);
    while (count < seedsMin || performance.now() < end) {
      const seed = first[count] ?? 10_000 + count - first.length;
      count++;
      const failure = await process.run("runSeed", seed);
      if (failure !== null) failures.push(`pnpm simulate --seed ${seed}: ${failure}`);
    }
    process.close();
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  await annotate(`the simulator ran ${count} seeds`);
  expect(failures).toEqual([]);
});
