/** Long objects are compared by their changed fields alone. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { differencesOf } from "../src/differences.ts";

const padding = `"padding":"${'\\\\,{[\\"'.repeat(1_000)}"`;
const fields = fc.array(
  fc.tuple(fc.constantFrom("a", "b,", 'c"}', "d"), fc.jsonValue({ maxDepth: 2 })),
  { maxLength: 4 },
);
const textOf = (pairs: [string, unknown][], ...more: string[]): string =>
  `{ ${[...pairs.map((pair) => pair.map((one) => JSON.stringify(one)).join(": ")), ...more].join(",\n")} }`;

it("a long field that both sides share changes no difference, also with repeated keys", {
  tags: "ci",
}, async () => {
  await fc.assert(
    fc.property(fields, fields, fields, (shared, before, after) => {
      const [was, is] = [
        [...before, ...shared],
        [...shared, ...after],
      ];
      const byPlace = (found: ReturnType<typeof differencesOf>) =>
        found!.map((one) => JSON.stringify(one)).sort();
      const long = differencesOf(textOf(was, padding), textOf(is, padding));
      expect(byPlace(long)).toEqual(byPlace(differencesOf(textOf(was), textOf(is))));
    }),
    { numRuns: 500 },
  );
});
