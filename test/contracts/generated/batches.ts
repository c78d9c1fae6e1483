/** Checks generated programs in batches. Each kind has its own test file, and so its own core. */
import * as fc from "fast-check";
import { expect } from "vitest";
import { hasCommit } from "../../support/missing.ts";
import { previousCommit } from "../../support/older-build.ts";
import { previousClient } from "../../support/previous-client.ts";
import { seed } from "../../support/seed.ts";
import { sized } from "../../support/sizes.ts";
import { programs } from "./program.ts";
import { run } from "./run.ts";
import * as build from "./this-build.ts";

/** A batch computes for up to 20 s, but shrinking a failure takes minutes. */
export const timeout = 600_000;
/** Shrinking ends in time to report the violation, which a timeout would hide. */
const shrinkingEndsMs = timeout - 120_000;

const batchSize = 10;
export const batches = Array.from({ length: sized(1, 34) }, (_, batch) => seed + batch);

export async function holdFor(hasFailures: boolean, seed: number): Promise<void> {
  if (!hasCommit("waiters of the previous release", previousCommit())) return;
  const released = await previousClient();
  const property = fc.property(programs(hasFailures), async (program) => {
    expect((await run(program, build, { released })).violations).toEqual({});
  });
  await fc.assert(property, {
    seed,
    numRuns: batchSize,
    plugins: [
      fc.unbiased(),
      fc.interruptAfterTimeLimit(shrinkingEndsMs, { failOnInterrupt: true }),
    ],
  });
}
