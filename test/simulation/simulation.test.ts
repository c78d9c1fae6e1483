/** Seeds that failed once pass, two of them each day. Other seeds are in gate-*.test.ts. */
import { describe, expect, it } from "vitest";
import { expectNoFailure } from "./gate.ts";
import { runSeed } from "./run.ts";

const failedOnce = [
  8, 14, 53, 68, 69, 80, 101, 135, 137, 149, 172, 219, 225, 890, 1010, 1027, 1052, 1077, 1106, 2078,
  5008, 5091, 10_010, 10_051, 10_143, 10_244, 10_420, 100_200, 930_912, 50_000_060, 110_000_400,
];

const day = Math.floor(Date.now() / 86_400_000);
const isDue = (at: number): boolean => process.env["COPSE_FULL"] === "1" || (at + day) % 14 === 0;

describe("simulated ensembles", () => {
  it("pass the seeds that failed once", () =>
    expectNoFailure(failedOnce.filter((_, at) => isDue(at))));

  it("repeat the same run for the same seed", async () => {
    expect(await runSeed(7)).toEqual(await runSeed(7));
  });
});
