/** Generated programs with groups and replacements, through deploys, crashes and partitions. */
// @module-tag ci

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { hasCommit } from "../../support/missing.ts";
import { previousCommit } from "../../support/older-build.ts";
import { previousClient } from "../../support/previous-client.ts";
import { sized } from "../../support/sizes.ts";
import { timeout } from "./batches.ts";
import { programs } from "./program.ts";
import { run } from "./run.ts";
import * as build from "./this-build.ts";

const nothingElse = {
  owners: null,
  cron: null,
  election: null,
  lead: null,
  service: null,
  carts: null,
  locks: null,
  others: [],
};

it.runIf(hasCommit("the previous release's workers", previousCommit())).each([false, true])(
  "G7: a group's jobs run one at a time, in order and in turns, and none is lost (failures: %s)",
  { timeout },
  async (hasFailures) => {
    const released = await previousClient();
    let [done, turns] = [0, 0];
    const holds = fc.asyncProperty(programs(hasFailures), async (program) => {
      const outcome = await run({ ...program, ...nothingElse }, build, {
        released,
        hasGroups: true,
      });
      expect(outcome.violations).toEqual({});
      done += outcome.done["groups"] ?? 0;
      turns += outcome.done["turns"] ?? 0;
    });
    await fc.assert(holds, { numRuns: sized(15, 200), endOnFailure: true });
    expect(done).toBeGreaterThan(100);
    expect(turns).toBeGreaterThan(0);
  },
);
