/**
 * The recipes keep their promises under faults. `pnpm simulate --recipes --seeds N` runs other
 * seeds.
 */
// @module-tag ci

import { beforeAll, describe, expect, it } from "vitest";
import { hasCommit } from "../support/missing.ts";
import { previousCommit } from "../support/older-build.ts";
import { sized } from "../support/sizes.ts";
import { runRecipes } from "./recipes.ts";
import { provideReleasedClient } from "./released-build.ts";

const seedsMax = sized(5, 20);
const batch = 5;

beforeAll(async () => {
  if (hasCommit("clients of the last release", previousCommit())) await provideReleasedClient();
}, 120_000);

describe("recipes under faults", () => {
  for (let first = 1; first <= seedsMax; first += batch) {
    it(`have one holder, growing tokens, no orphaned znode and no client that waits forever: seeds ${first} to ${first + batch - 1}`, async () => {
      for (let seed = first; seed < first + batch; seed++) {
        const { failure } = await runRecipes(seed);
        expect([seed, failure]).toEqual([seed, null]);
      }
    });
  }

  it("repeat the same run for the same seed", { tags: "full" }, async () => {
    for (let seed = 1; seed <= sized(3, 17); seed++)
      expect(await runRecipes(seed), `seed ${seed}`).toEqual(await runRecipes(seed));
  });
});
