import * as fc from "fast-check";
import { expect, it } from "vitest";
import { nestedLiteral } from "../src/text/literal.ts";

it("a JSON string inside a JSON string is escaped like by the host", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => {
      const json = JSON.stringify(text);
      expect(nestedLiteral(json)).toBe(JSON.stringify(json));
    }),
  );
});
