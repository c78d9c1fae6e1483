/** Nine fixed seeds, which cover all special situations. `seeds.timed.test.ts` runs more. */
// @module-tag full

import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { bundle } from "../support/bundle.js";
import { SeedProcess } from "./seed-process.js";

let file: string;
let simulator: SeedProcess;
beforeAll(async () => {
  file = await bundle("simulation/main.ts");
  simulator = new SeedProcess(file);
});
afterAll(() => {
  simulator.close();
  rmSync(file);
});

it.each([16, 17, 18, 19, 20, 21, 22, 23, 27])(
  "pnpm simulate --seed %i keeps every invariant",
  async (seed) => {
    expect(await simulator.run("runSeed", seed)).toBeNull();
  },
);
