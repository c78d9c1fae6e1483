// @module-tag ci

import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { runCanaries } from "./canaries.ts";

it("[Y10] [Y12] [Y13] under faults, a canary ends everywhere and reaches no stranger", async () => {
  for (let seed = 1; seed <= sized(1, 4); seed++) {
    const { failure, shown } = await runCanaries(seed);
    expect(failure, `seed ${seed}`).toBeNull();
    expect(shown, `seed ${seed}`).toBeGreaterThan(0);
  }
}, 900_000);
