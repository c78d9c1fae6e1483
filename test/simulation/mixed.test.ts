/** Upgrades and downgrades during faults and changes of members. */
// @module-tag ci

import { rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { bundle } from "../support/bundle.js";
import { hasCommit } from "../support/missing.ts";
import { previousCommit } from "../support/older-build.ts";
import { seed as seedOfRun } from "../support/seed.ts";
import { isFull, sized } from "../support/sizes.ts";
import { provideReleasedBuild } from "./released-build.ts";
import { SeedProcess } from "./seed-process.js";

const failedOnce = [840_000_490];

it("members of two releases keep every invariant", { timeout: 600_000 }, async () => {
  if (!hasCommit("members of the last release", previousCommit())) return;
  await provideReleasedBuild();
  const file = await bundle("simulation/mixed.ts");
  const simulator = new SeedProcess(file);
  onTestFinished(() => {
    simulator.close();
    rmSync(file);
  });
  const first = isFull ? seedOfRun : 8;
  const seeds = Array.from({ length: sized(8, 32) }, (_, step) => first + step);
  for (const seed of [...seeds, ...failedOnce])
    expect(
      await simulator.run("runMixed", seed),
      `pnpm simulate --mixed --seed ${seed}`,
    ).toBeNull();
});
