/**
 * Random scripts of a ZooKeeper client get the same replies, errors, stats and events from
 * ZooKeeper 3.8 and copse.
 */
// @module-tag ci

import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startHub, zookeeperOn } from "../support/hub.ts";
import { freePort, killAll } from "../support/processes.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { play } from "./play.ts";
import { type Step, scriptsOf } from "./script.ts";
import type { Store } from "./store.ts";
import { hasZooKeeper, startZooKeeper } from "./zookeeper-server.ts";
import { ZooKeeperStore } from "./zookeeper-store.ts";

const operationsMin = sized(900, 7_000);
const stepsMin = 150;
const reapMs = 3_600_000;
const isHere = hasZooKeeper();
let stores: readonly [Store, Store];

beforeAll(async () => {
  if (!isHere) return;
  const port = await freePort();
  const zookeeper = zookeeperOn(port, { words: ["srvr"] });
  const hub = await startHub({ timeoutMsMin: 300, reapMs, zookeeper });
  stores = [
    new ZooKeeperStore(await startZooKeeper(reapMs)),
    new ZooKeeperStore({ port, stop: () => hub.destroy() }, "copse"),
  ];
});
afterAll(async () => {
  for (const store of stores ?? []) await store.stop();
  killAll();
});

/** [Z9] [Z11] [Z14] [Z15] [Z24] */
describe("copse is a ZooKeeper for its clients", () => {
  it.runIf(isHere)("after a multi whose create2 gets a stat only from copse", async () => {
    const create = (path: string) => ({ op: "create", path, ephemeral: true });
    const steps: Step[] = [
      { kind: "ask", session: 0, request: { op: "multi", ops: [create("/a")] } },
      { kind: "ask", session: 1, request: create("/b") },
      { kind: "ask", session: 1, request: { op: "get", path: "/a" } },
    ];
    expect(await play(steps, stores)).toBe(3);
  });

  for (const about of ["watches", "access"] as const) {
    it(`in random scripts about ${about}`, { tags: "full", timeout: 3_600_000 }, async () => {
      if (!isHere) return;
      let operations = 0;
      const property = fc.property(scriptsOf(about), async (steps) => {
        operations += await play(steps, stores);
      });
      const numRuns = Math.ceil(operationsMin / 2 / stepsMin);
      await fc.assert(property, {
        seed,
        numRuns,
        plugins: [fc.interruptAfterTimeLimit(3_000_000)],
      });
      console.log(`${operations} operations about ${about} agree; again with COPSE_SEED=${seed}`);
      expect(operations).toBeGreaterThanOrEqual(operationsMin / 2);
    });
  }
});
