/** `mutations/reads.js` has the bugs that these seeds catch. */
// @module-tag ci

import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { runDeposedLeader } from "./deposed-leader.ts";

it("[R9] a leader that was replaced answers no read with its old state", async () => {
  for (let seed = 1; seed <= sized(4, 70); seed++)
    expect((await runDeposedLeader(seed)).failure, `seed ${seed}`).toBeNull();
});
