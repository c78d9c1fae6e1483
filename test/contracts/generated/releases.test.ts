/** Generated programs keep the property G7 of the recipes' SPEC.md. */
import fc from "fast-check";
import { expect } from "vitest";
import { hasCommit } from "../../support/missing.ts";
import { releasedClient } from "../../support/released-client.js";
import { long, sized } from "../../support/sizes.ts";
import { type Program, programs } from "./program.ts";
import { run } from "./run.ts";
import * as build from "./this-build.ts";

/** Without the calls that 0.6 lacks, and without a hand-back, whose delay is intended. */
function forReleases(program: Program): Program {
  const plain = (put: Program["backlog"]): Program["backlog"] => ({
    ...put,
    // Otherwise a release would win by failing long jobs, which makes room for short ones.
    ms: program.backlog.ms,
    key: undefined,
    delayMs: 0,
    body: put.body === "hands back once" ? "works" : put.body,
  });
  const steps = program.steps.filter((step) => !("which" in step));
  return {
    ...program,
    // Whether a deploy stops the present holder, who then cleans up, is chance.
    cleanupMs: 0,
    jobs: { ...program.jobs, leaseMs: undefined },
    carts: program.carts && { articles: 2 },
    lead: null,
    service: null,
    locks: null,
    others: [],
    backlog: plain(program.backlog),
    steps: steps.map((step) => (step.do === "put" ? plain(step) : step)),
  };
}

for (const commit of ["1175efa0", "1b29ff18"])
  long(`G7: the release ${commit} gets no more work done`, async () => {
    if (!hasCommit("its recipes", commit)) return;
    const released = (await releasedClient(commit))!;
    const property = fc.asyncProperty(programs(false).map(forReleases), async (program) => {
      const { done } = await run(program, build, { finishes: false });
      const before = await run(program, released, { finishes: false });
      // Which worker gets which job is chance, and a deploy may interrupt one batch more.
      const chance = program.jobs.concurrency ?? 1;
      for (const [what, count] of Object.entries(before.done))
        expect((done[what] ?? 0) + chance + 1, what).toBeGreaterThanOrEqual(0.9 * count);
    });
    await fc.assert(property, { numRuns: sized(3, 10), unbiased: true, endOnFailure: true });
  });
