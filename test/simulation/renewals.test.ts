// @module-tag ci

import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { runRenewals } from "./renewals.ts";

it("a renewed token interrupts nothing", async () => {
  for (let seed = 1; seed <= sized(3, 10); seed++) {
    const { failure, renewals } = await runRenewals(seed);
    expect(failure, `seed ${seed}`).toBeNull();
    expect(renewals, `seed ${seed}`).toBeGreaterThan(1);
  }
});
