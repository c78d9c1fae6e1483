/** The validator agrees with the official suite, with zod and with the host's patterns. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { jsonSchemas } from "@copse/replica/json-schemas";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hasOracle } from "../../../test/support/missing.ts";

const folder = join(import.meta.dirname, "../../../../shared/oracles/json-schema");

function checkOf(schema: object): (value: unknown) => string | null {
  const check = jsonSchemas.compile(schema);
  if (typeof check === "string") throw new Error(check);
  return check;
}

interface Group {
  readonly description: string;
  readonly schema: object | boolean;
  readonly tests: readonly { description: string; data: unknown; valid: boolean }[];
}

describe("the JSON Schema Test Suite", () => {
  if (!hasOracle("gets no wrong answer", folder)) return;
  it("[V22] gets no wrong answer, and only schemas that need another document are refused", {
    tags: "ci",
  }, () => {
    const counts = { agree: 0, refused: 0 };
    const wrong: string[] = [];
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".json")))
      for (const group of JSON.parse(readFileSync(join(folder, file), "utf8")) as Group[]) {
        const { schema, tests } = group;
        const check = jsonSchemas.compile(
          typeof schema === "boolean" ? { allOf: [schema] } : schema,
        );
        if (typeof check === "string") {
          expect(check, group.description).toMatch(/leads to nothing|\$schema must name/);
          expect(JSON.stringify(schema)).toMatch(/localhost:1234|"\$ref":"https:\/\/json-schema/);
          counts.refused += tests.length;
        } else
          for (const { data, valid, description } of tests)
            if ((check(data) === null) === valid) counts.agree++;
            else wrong.push(`${file}: ${group.description}: ${description}`);
      }
    console.log(`JSON Schema Test Suite: ${JSON.stringify({ ...counts, wrong: wrong.length })}`);
    expect(wrong).toEqual([]);
    expect(counts.agree).toBeGreaterThan(1_300);
  });
});

describe("a schema", () => {
  it.each([
    "http://json-schema.org/draft-04/schema#",
    "http://json-schema.org/draft-06/schema#",
    "https://json-schema.org/draft-07/schema#",
    "http://json-schema.org/draft-07/schema",
    "https://json-schema.org/draft/2019-09/schema",
    "http://json-schema.org/draft/2020-12/schema#",
    "http://json-schema.org/schema#",
  ])("[V22] may name %s", ($schema) => {
    const check = checkOf({ $schema, items: [{ type: "integer" }], additionalItems: false });
    expect([[1], ["a"], [1, 2]].map(check)).toEqual([
      null,
      "/0 must be integer",
      "/1 is not allowed",
    ]);
  });

  it("[V22] has the meaning of its draft", () => {
    const draft = (name: string): object => ({ $schema: `http://json-schema.org/${name}/schema#` });
    const below = checkOf({
      ...draft("draft-04"),
      maximum: 3,
      exclusiveMaximum: true,
      not: { const: 1 },
    });
    expect([1, 2, 3].map(below)).toEqual([
      "the value must NOT be valid",
      null,
      "the value must be < 3",
    ]);
    const beside = { definitions: { any: true }, $ref: "#/definitions/any", type: "string" };
    expect(checkOf({ ...draft("draft-07"), ...beside })(1)).toBeNull();
    expect(checkOf(beside)(1)).toBe("the value must be string");
    const tree = { $recursiveAnchor: true, type: "array", items: { $recursiveRef: "#" } };
    expect(checkOf({ ...draft("draft/2019-09"), ...tree })([[], [[1]]])).toBe(
      "/1/0/0 must be array",
    );
  });

  it("may have what generators for Helm and editors write", () => {
    const name = { $id: "#/properties/name", type: "string", nullable: true, form: true };
    const check = checkOf({
      $id: "http://example.com/example.json",
      properties: { name, other: { ...name }, tag: { pattern: "(?i)^v[[:digit:]]+$" } },
      $defs: { unused: { $ref: "./library.json" } },
      $async: true,
      markdownDescription: "*",
    });
    expect(check({ name: null, other: "a", tag: "V1" })).toBeNull();
    expect(check({ name: 1 })).toBe("/name must be string");
  });

  it.each([
    [{ properties: { "a/b": { type: "text" } } }, /^\/properties\/a~1b\/type must be one or more/],
    [{ items: { minLength: "3" } }, /^\/items\/minLength must be an integer/],
    [{ anyOf: [true, { required: true }] }, /^\/anyOf\/1\/required must be an array/],
    [{ not: 3 }, /^\/not must be an object, true or false/],
    [{ items: { $ref: "./library.json" } }, /^\/items\/\$ref leads to nothing.*library\.json/],
    [{ $schema: "https://example.org/own" }, /^\/\$schema must name draft-04/],
    [{ allOf: [{ $ref: "#" }] }, /is recursive without descending/],
    [{ patternProperties: { "a(?=b)": true } }, /^\/patternProperties\/a\(\?=b\) has look-around/],
    [{ pattern: "^(?i)a(?=b)" }, /^\/pattern has look-around/],
    [{ pattern: "^a(?=b(?!c))" }, /^\/pattern has look-around/],
    [{ pattern: "(?<a>x)\\k<a>" }, /^\/pattern has a back-reference/],
    [{ pattern: "(" }, /^\/pattern is no pattern/],
    [JSON.parse(`${'{"not":'.repeat(1_500)}{}${"}".repeat(1_500)}`), /deeper than 1000 schemas$/],
  ])("[V22] is refused with the place of its fault (%#)", (schema, fault) => {
    expect(jsonSchemas.compile(schema)).toMatch(fault);
  });

  it("reads only own keys, and divides decimal numbers", () => {
    expect(checkOf({ enum: [{ a: 1 }] })({ valueOf: 1 })).toMatch(/must be equal to one of/);
    expect(checkOf({ required: ["constructor"] })({})).toMatch(/required property/);
    const cents = checkOf({ multipleOf: 0.01 });
    expect([19.99, 0.07, 1e21, 19.991].map((value) => cents(value) === null)).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });

  it("names the fault of the branch that came deepest", () => {
    const check = checkOf({ anyOf: [{ type: "null" }, { properties: { a: { maximum: 1 } } }] });
    expect(check({ a: 2 })).toBe("/a must be <= 1");
  });
});

describe("a pattern", () => {
  const atom = fc.constantFrom(
    ...String.raw`a b . \s \S \w \W \d [ab] [^a] [\s] [^\s] [\Sa] [\s\-] \p{L} \P{Letter} \u00a0 \uD83D\uDE00 [\b] [^] \n \. [.]`.split(
      " ",
    ),
  );
  const { sequence } = fc.letrec<{ sequence: string; term: string }>((tie) => ({
    sequence: fc.array(tie("term"), { maxLength: 3 }).map((terms) => terms.join("")),
    term: fc.oneof(
      { maxDepth: 3 },
      fc
        .tuple(atom, fc.constantFrom("", "", "*", "+", "?", "{2}", "+?"))
        .map((all) => all.join("")),
      fc.constantFrom("^", "$", "\\b"),
      fc.tuple(tie("sequence"), tie("sequence")).map(([one, other]) => `(${one}|${other})*`),
    ),
  }));
  const start = fc.oneof(
    fc.constant(""),
    fc.tuple(sequence, sequence).map(([one, other]) => `^(?!${one})(?=${other})`),
    fc
      .tuple(sequence, sequence, sequence)
      .map(([one, two, three]) => `^${one}(?:(?=${two})|b(?!${three})a?)+`),
  );
  const text = fc.string({
    unit: fc.constantFrom(..."aab1 -.\n\r\b\u00a0\u2028é😀"),
    maxLength: 6,
  });

  it("[V22] matches what the host's own expressions match", { tags: "ci" }, async () => {
    await fc.assert(
      fc.property(start, sequence, fc.array(text, { minLength: 10 }), (first, rest, texts) => {
        const pattern = first + rest;
        const check = checkOf({ pattern });
        // The host also tries a match in the middle of a surrogate pair, unless it is anchored.
        const own = new RegExp(`^[^]*?(?:${pattern})`, "u");
        for (const one of texts) expect(check(one) === null).toBe(own.test(one));
      }),
      { numRuns: 1_000 },
    );
  });
});

describe("a check", () => {
  const consts = Array.from({ length: 400 }, (_, at) => ({ const: at }));
  const list = (length: number, item: (at: number) => unknown): unknown[] =>
    Array.from({ length }, (_, at) => item(at));
  const steps = /needs more than 5000000 steps to check \(schemaStepsMax\)/;

  it.each([
    [{ contains: { anyOf: consts } }, () => list(100_000, () => -1), steps],
    [{ pattern: "(a|aa){500}b" }, () => "a".repeat(1e6), steps],
    [{ pattern: "^a*(?=.*b)" }, () => "a".repeat(1e6), steps],
    [
      { allOf: [{ items: { $ref: "#" } }, { items: { $ref: "#" } }] },
      () => JSON.parse("[".repeat(40) + "]".repeat(40)),
      steps,
    ],
    [
      { items: { $ref: "#" } },
      () => JSON.parse("[".repeat(5e4) + "]".repeat(5e4)),
      /schemaNestingMax/,
    ],
    [{ uniqueItems: true }, () => list(50_000, (at) => ({ at })), null],
    [{ pattern: "^[a-z]*$" }, () => "a".repeat(1e6), null],
    [{ items: { properties: { at: { minimum: 0 } } } }, () => list(80_000, (at) => ({ at })), null],
  ])(
    "[V24] pauses after few steps, and ends at its limit (%#)",
    { tags: "ci" },
    (schema, value, fault) => {
      const compiling = jsonSchemas.compileInSteps!(schema);
      let compiled = compiling.next();
      while (compiled.done !== true) compiled = compiling.next();
      if (typeof compiled.value === "string") throw new Error(compiled.value);
      const effort = { steps: 0 };
      const checking = compiled.value(value(), effort);
      for (let before = 0; ; before = effort.steps) {
        const next = checking.next();
        expect(effort.steps - before).toBeLessThan(4_096);
        if (next.done !== true) continue;
        expect(next.value).toEqual(fault === null ? null : expect.stringMatching(fault));
        return;
      }
    },
  );
});
