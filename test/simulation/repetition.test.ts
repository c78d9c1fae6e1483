/** A failure can be examined because its seed repeats it. */
// @module-tag ci

import { expect, it } from "vitest";
import { runSeed } from "./run.ts";

it("a simulated ensemble repeats the same run for the same seed", async () => {
  expect(await runSeed(7)).toEqual(await runSeed(7));
});
