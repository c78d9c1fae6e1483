/** Random frames neither stop a hub nor slow down its other clients. */
// @module-tag ci

import { afterEach, describe, expect, it } from "vitest";
import { killAll } from "../support/processes.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { fuzz } from "./fuzz.ts";

afterEach(killAll);

const frames = sized(15_000, 200_000);
/** The goal is twice as slow; a test allows more. */
const slowerMax = 10;
/** A shorter wait in milliseconds may come from other tests on the same cores. */
const busyMs = 20;
/**
 * A read may wait for one frame of each of the eight attackers. The largest frames take 20 to 40 ms
 * to parse, and a garbage collection after them takes 100 ms.
 */
const rareWaitMsMax = 1_500;
const growthBytesMax = 16_000_000;

describe("rubbish", () => {
  it(`of ${frames} frames stops no server, leaks no memory, and slows down no other client`, {
    timeout: 1_800_000,
  }, async () => {
    const report = await fuzz(frames, seed);
    console.log(`fuzz: ${JSON.stringify(report)} (again with COPSE_SEED=${seed})`);
    expect(report.frames).toBeGreaterThanOrEqual(frames);
    expect(report.errors["INTERNAL"]).toBeUndefined();
    for (const code of ["BAD_ARGUMENTS", "NO_NODE", "UNIMPLEMENTED", "BAD_VERSION", "GUARD_FAILED"])
      expect(report.errors[code]).toBeGreaterThan(0);
    expect(report.statuses["500"]).toBeUndefined();
    for (const status of ["400", "404", "405"]) expect(report.statuses[status]).toBeGreaterThan(0);
    for (const code of ["4400", "1003"]) expect(report.closed[code]).toBeGreaterThan(0);
    for (const kind of ["held", "deaf", "networks", "subscriber"] as const)
      expect(report.strangers[kind]).toBeGreaterThan(0);
    const { good, rubbish } = report.waitsMs;
    expect(rubbish.p90).toBeLessThan(slowerMax * Math.max(good.p90, busyMs));
    expect(rubbish.p99).toBeLessThan(rareWaitMsMax);
    expect(report.heapBytes.late - report.heapBytes.early).toBeLessThan(growthBytesMax);
  });
});
