/** Groups take turns under faults. `npm run simulate -- --tenants --seeds N` runs other seeds. */
// @module-tag ci

import { rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { bundle } from "../support/bundle.js";
import { hasCommit } from "../support/missing.ts";
import { previousCommit } from "../support/older-build.ts";
import { seed as seedOfRun } from "../support/seed.ts";
import { isFull, sized } from "../support/sizes.ts";
import { provideReleasedBuild, provideReleasedClient } from "./released-build.ts";
import { SeedProcess } from "./seed-process.js";

it("[L28] members of two releases choose the same job, and no group waits for two turns", {
  timeout: 600_000,
}, async () => {
  if (!hasCommit("members and workers of the last release", previousCommit())) return;
  await Promise.all([provideReleasedBuild(), provideReleasedClient()]);
  const file = await bundle("simulation/tenants.ts");
  const simulator = new SeedProcess(file);
  onTestFinished(() => {
    simulator.close();
    rmSync(file);
  });
  const first = isFull ? seedOfRun : 1;
  for (let seed = first; seed < first + sized(2, 32); seed++)
    expect(
      await simulator.run("runTenants", seed),
      `npm run simulate -- --tenants --seed ${seed}`,
    ).toBeNull();
});
