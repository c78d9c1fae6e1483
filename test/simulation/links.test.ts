/** The client meets slow links and faults at least as well as the client of the last release. */
// @module-tag ci

import { describe, expect, it } from "vitest";
import { hasCommit } from "../support/missing.ts";
import { previousCommit } from "../support/older-build.ts";
import { sized } from "../support/sizes.ts";
import { clientOf } from "./links/builds.ts";
import { lossIn } from "./links/comparison.ts";
import { play } from "./links/play.ts";
import { type Scene, sceneOf } from "./links/scene.ts";

const previous = previousCommit();
const failedOnce = [272, 852];

describe.runIf(hasCommit("the client of the last release", previous))("a client", () => {
  it("finishes what the last release finishes", { tags: "full", timeout: 3_600_000 }, async () => {
    const seeds = Array.from({ length: sized(200, 2_500) }, (_, step) => 1 + step);
    const losses = [];
    for (const scene of [...seeds, ...failedOnce].map(sceneOf)) {
      const older = await clientOf(previous);
      losses.push(await lossIn(scene, older, await clientOf(null)));
    }
    expect(losses.filter((loss) => loss !== null)).toEqual([]);
  });
});

const plain: Scene = {
  ...sceneOf(1),
  host: "node",
  fault: "none",
  lookUpMs: 0,
  idleMs: 0,
  urls: "one",
  lock: "session",
};

it.each([30_000, 120_000])(
  "with a timeout of %i ms, a slow upload isn't cut",
  async (timeoutMs) => {
    const calls = [{ op: "put", bytes: 15_000, limitMs: 13_000, atMs: 0 }] as const;
    const scene = { ...plain, timeoutMs, upBytesPerMs: 2, delayMs: 400, calls };
    const outcome = await play(await clientOf(null), scene);
    expect(outcome).toMatchObject({ calls: [{ code: "ok" }], dials: 0 });
    expect(outcome.calls[0]!.ms).toBeLessThan(8_500);
  },
);

it("reaches another member if its only URL is gone, and a connect takes 1.6 of 2 s", async () => {
  const calls = [{ op: "exists", bytes: 0, atMs: 0 }] as const;
  const scene = { ...plain, timeoutMs: 6_000, fault: "vanished", delayMs: 400, calls } as const;
  const outcome = await play(await clientOf(null), scene);
  expect(outcome.calls).toMatchObject([{ code: "ok" }]);
  expect(outcome.dials).toBeLessThan(8);
});
