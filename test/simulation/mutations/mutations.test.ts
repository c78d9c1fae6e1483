/** The simulator catches each known bug. CI tries a few, and `test:full` tries all. */
// @module-tag ci

import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { root } from "../../support/processes.ts";
import { isFull } from "../../support/sizes.ts";
import { mutations } from "./list.js";
import { catchMutation, fitsSources } from "./run.js";

const triesMax = 300;

it("each known bug has its own name, fits the sources, and says what catches it", () => {
  expect(mutations.filter((one) => !fitsSources(one)).map(({ name }) => name)).toEqual([]);
  expect(new Set(mutations.map(({ name }) => name)).size).toBe(mutations.length);
  const unguarded = mutations.filter(({ violates, foundBy }) =>
    foundBy === undefined ? violates === undefined : !existsSync(join(root, foundBy)),
  );
  expect(unguarded.map(({ name }) => name)).toEqual([]);
});

it("a crash of the process does not count as a catch", { tags: "full" }, async () => {
  const from = "const world = new World(seed);";
  const patches = [{ file: "test/simulation/run.ts", from, to: `process.exit(1); ${from}` }];
  const crash = { name: "crash", what: "", violates: /^S1:/, patches };
  expect(await catchMutation(crash, 2)).toEqual({
    seed: null,
    failure: expect.stringContaining("crashed"),
  });
});

describe("the simulator", () => {
  const simulated = mutations.filter(({ foundBy }) => foundBy === undefined);
  for (const mutation of simulated.filter(({ isAlwaysTried }) => isFull || isAlwaysTried))
    it(`catches ${mutation.name}: ${mutation.what}`, { timeout: 1_200_000 }, async () => {
      const { seed, failure } = await catchMutation(mutation, triesMax);
      expect(seed, `no seed broke ${mutation.violates}; last failure: ${failure}`).not.toBeNull();
    });
});
