/**
 * Schemas that people write, and that a plain reading of the standard makes too costly or useless.
 */
import { jsonSchemas } from "@copse/replica/json-schemas";
import { finished, ignoredConstraintsIn, withoutAnnotations } from "@copse/schemas";
import * as fc from "fast-check";
import { expect, it } from "vitest";

function judged(schema: object, value: unknown): { fault: string | null; steps: number } {
  const check = finished(jsonSchemas.compileInSteps!(schema));
  if (typeof check === "string") throw new Error(check);
  const effort = { steps: 0 };
  return { fault: finished(check(value, effort)), steps: effort.steps };
}

const operators = ["and", "or", "not", "eq", "lt", "gt", "in", "add"];
const args = { type: "array", items: { $ref: "#/$defs/expression" } };

it.each([
  ["a constant", (op: string) => ({ properties: { args, op: { const: op } } })],
  ["a pattern", (op: string) => ({ properties: { args, op: { pattern: `^${op}$` } } })],
  [
    "an allOf",
    (op: string) => ({
      allOf: [{ properties: { args } }, { properties: { op: { const: op } } }],
      unevaluatedProperties: false,
    }),
  ],
])("[V24] the order of keys has no effect on a recursive oneOf that chooses by %s", (_, branch) => {
  const branches = operators.map((op) => ({ type: "object", ...branch(op) }));
  const expression = { oneOf: [{ type: "number" }, ...branches] };
  const schema = { $ref: "#/$defs/expression", $defs: { expression } };
  const nested = (leaf: unknown, isOpFirst: boolean): unknown =>
    Array.from({ length: 12 }).reduce(
      (inner) => (isOpFirst ? { op: "add", args: [inner] } : { args: [inner], op: "add" }),
      leaf,
    );
  expect(judged(schema, nested(1, false))).toEqual({
    ...judged(schema, nested(1, true)),
    fault: null,
  });
  expect(judged(schema, nested("1", false))).toEqual(judged(schema, nested("1", true)));
  expect(judged(schema, nested("1", false)).fault).toMatch(/^\/args\/0\/args.* must match/);
});

it("[V24] 20 000 rows pass under a oneOf of 250 constants", () => {
  const oneOf = Array.from({ length: 250 }, (_, at) => ({ const: `c${at}`, title: `${at}` }));
  const schema = { items: { type: "object", properties: { country: { oneOf } } } };
  const rows = Array.from({ length: 20_000 }, (_, at) => ({ country: `c${at % 250}` }));
  expect(judged(schema, rows).fault).toBeNull();
  expect(judged(schema, [{ country: "c250" }]).fault).toMatch(/^\/0\/country must match exactly/);
});

it("[V22] a pattern may have counts above 1 000, also as a product", { tags: "ci" }, async () => {
  const forms = [
    ["^.{1,2048}$", "é", [0, 1, 999, 1_000, 1_001, 2_001, 2_002, 2_048, 2_049]],
    ["^[a-z\\]]{2500}$", "]", [2_499, 2_500, 2_501]],
    ["^\\u{41}{1500,}?$", "A", [1_499, 1_500, 9_000]],
    ["^\\x41{0,3000}$", "A", [0, 3_000, 3_001]],
    ["^(?:[a-z]{1,63}\\.){2,127}$", "abc.", [1, 2, 15, 16, 17, 127, 128]],
    ["^(a|bc){1200,1300}$", "bc", [1_199, 1_200, 1_300, 1_301]],
  ] as const;
  for (const [pattern, unit, counts] of forms) {
    const check = jsonSchemas.compile({ pattern }) as (value: unknown) => string | null;
    const texts = counts.map((count) => unit.repeat(count));
    expect([pattern, texts.map((text) => check(text) === null)]).toEqual([
      pattern,
      texts.map((text) => new RegExp(pattern, "u").test(text)),
    ]);
  }
  const bound = fc.nat(2_600);
  await fc.assert(
    fc.property(bound, bound, fc.integer({ min: -1, max: 1 }), (min, more, beyond) => {
      const check = jsonSchemas.compile({ pattern: `^a{${min},${min + more}}$` }) as typeof String;
      for (const length of [min + beyond, min + more + beyond].filter((one) => one >= 0))
        expect(check("a".repeat(length)) === null).toBe(length >= min && length <= min + more);
    }),
    { numRuns: 20 },
  );
  expect(judged({ pattern: "^.{1,2048}$" }, "a".repeat(2_048)).steps).toBeLessThan(5_000);
  expect(jsonSchemas.compile({ pattern: "(a{1000}){1000}" })).toMatch(/over 70000 times/);
});

it("[V22] names the constraints that a draft ignores", () => {
  const port = { $ref: "#/definitions/count", maximum: 65_535, description: "a port" };
  const schema = { definitions: { count: {} }, properties: { port }, unevaluatedProperties: false };
  const $schema = "http://json-schema.org/draft-07/schema#";
  expect(ignoredConstraintsIn({ $schema, ...schema })).toEqual([
    "/unevaluatedProperties is ignored, because draft-07 does not have it",
    expect.stringMatching(/^\/properties\/port\/maximum is ignored.*allOf$/),
  ]);
  expect(ignoredConstraintsIn(schema)).toEqual([]);
});

it("removes annotations, but no property or constant with such a name", () => {
  const kept = { title: { const: { description: "a" } }, list: { items: {} } };
  const properties = {
    ...kept,
    list: { description: "…", items: { examples: [1], "x-doc": "…" } },
  };
  expect(withoutAnnotations({ title: "…", properties })).toEqual({ properties: kept });
});
