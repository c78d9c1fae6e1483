/** A change of two voters survives a partition between the former and the new majority. */
// @module-tag ci

import { expect, it } from "vitest";
import { runSplitChange } from "./split-change.ts";

it.each([1, 2, 3, 4])("[R7] only one side commits, and the change ends: seed %i", async (seed) => {
  expect(await runSplitChange(seed)).toEqual({ failure: null });
});
