/**
 * The simulator finds each known bug, with the seed that found it before or one of the next. If the
 * product's timing has changed, `pnpm mutations` finds new seeds for the list. `pnpm test:full`
 * tries all bugs, `npm test` every 25th, except those that need many seeds.
 */
import { describe, expect, it } from "vitest";
import { mutations } from "./list.js";
import { fitsSources, tryMutation } from "./run.js";

const neighbours = 70;
const isFull = process.env["COPSE_FULL"] !== undefined;

it("each known bug has its own name, and fits the sources", () => {
  expect(mutations.filter((one) => !fitsSources(one)).map(({ name }) => name)).toEqual([]);
  expect(new Set(mutations.map(({ name }) => name)).size).toBe(mutations.length);
});

describe("the simulator", () => {
  for (const [at, mutation] of mutations.entries()) {
    const { name, what, seed } = mutation;
    if (seed === null || (!isFull && (at % 25 !== 0 || seed > neighbours))) continue;
    it(`finds ${name}: ${what}`, async () => {
      const caught =
        (await tryMutation(mutation, seed, 1)) ?? (await tryMutation(mutation, 1, neighbours));
      expect(caught).toMatchObject({ seed: expect.any(Number), failure: expect.any(String) });
    });
  }
});
