// @module-tag ci

import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { runCachedPages } from "./cached-pages.ts";

const seeds = sized(2, 10);

it(`pages with a cache show true data, and only to users who may read it: seeds 1 to ${seeds}`, async () => {
  let [fromCache, fromHub] = [0, 0];
  for (let seed = 1; seed <= seeds; seed++) {
    const { failure, cached, live } = await runCachedPages(seed);
    expect([seed, failure]).toEqual([seed, null]);
    fromCache += cached;
    fromHub += live;
  }
  console.log(`shown from a cache: ${fromCache}, from the hub: ${fromHub}`);
  expect(Math.min(fromCache, fromHub)).toBeGreaterThan(seeds);
});
