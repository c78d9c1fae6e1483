/** A violation has its place and its bound as fields, so that no caller parses a message. */

import { compileSchema, finished, sentenceOf, violationIn } from "@copse/schemas";
import { expect, it } from "vitest";
import type { Violation } from "../src/violation.ts";

function violationOf(schema: object, value: unknown): Violation {
  const root = finished(compileSchema(schema));
  if (typeof root === "string") throw new Error(root);
  return finished(violationIn(root, value, { steps: 0 }))!;
}

it("names keys and indexes as they are, and the bound of a number", () => {
  const schema = { additionalProperties: { items: { exclusiveMinimum: 0 } } };
  const violation = violationOf(schema, { "a/b must be": [1, 0] });
  expect(violation).toEqual({
    place: ["a/b must be", 1],
    problem: "must be > 0",
    bound: { sign: ">", limit: 0 },
  });
  expect(sentenceOf(violation)).toBe("/a~1b must be/1 must be > 0");
});

it("cuts a long key only in the sentence", () => {
  const key = "k".repeat(1_000);
  const violation = violationOf({ additionalProperties: { type: "null" } }, { [key]: 1 });
  expect(violation.place).toEqual([key]);
  expect(sentenceOf(violation)).toBe(`/${"k".repeat(159)}… must be null`);
});
