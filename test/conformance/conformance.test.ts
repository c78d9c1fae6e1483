/**
 * Random scripts get the same replies, errors, stats and events from ZooKeeper 3.8 and copse.
 *
 * COPSE_SEED repeats a run. A failing script is shortened as far as possible.
 */
// @module-tag ci

import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { killAll } from "../support/processes.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { CopseStore } from "./copse-store.ts";
import { play } from "./play.ts";
import { scriptsOf } from "./script.ts";
import type { Store } from "./store.ts";
import { hasZooKeeper, startZooKeeper } from "./zookeeper-server.ts";
import { ZooKeeperStore } from "./zookeeper-store.ts";

const operationsMin = sized(1_200, 7_000);
const stepsMin = 150;
/** After this time, the script is shown as it is. */
const shrinkMs = 60_000;
/** Longer than any run; `directed.test.ts` tests deletions by time. */
const reapMs = 3_600_000;
const isHere = hasZooKeeper();
let stores: readonly [Store, Store];

beforeAll(async () => {
  if (isHere)
    stores = [new ZooKeeperStore(await startZooKeeper(reapMs)), await CopseStore.start(reapMs)];
});
afterAll(async () => {
  for (const store of stores ?? []) await store.stop();
  killAll();
});

describe("copse answers like ZooKeeper", () => {
  for (const about of ["watches", "access"] as const) {
    it(`in random scripts about ${about}`, { timeout: 3_600_000 }, async () => {
      if (!isHere) return;
      let operations = 0;
      let failedAt: number | null = null;
      const property = fc.property(scriptsOf(about), async (steps) => {
        if (failedAt !== null && performance.now() - failedAt > shrinkMs) return;
        try {
          operations += await play(steps, stores);
        } catch (error) {
          failedAt ??= performance.now();
          throw error;
        }
      });
      await fc.assert(property, { seed, numRuns: Math.ceil(operationsMin / 2 / stepsMin) });
      console.log(
        `conformance: ${operations} operations about ${about} agree; seed ${seed} (again with COPSE_SEED=${seed})`,
      );
      expect(operations).toBeGreaterThanOrEqual(operationsMin / 2);
    });
  }
});
