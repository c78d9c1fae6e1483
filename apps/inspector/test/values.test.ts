/** The inspector's work on texts: changes in JSON, differences in words, and merges. */
// @module-tag ci

import { differencesOf } from "@copse/analysis/differences";
import { switchedOff } from "@copse/analysis/flag-switch";
import { withValue } from "@copse/analysis/json-text";
import { merge } from "@copse/analysis/merge";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";

const records = fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 2 }), { maxKeys: 5 });
const indents = fc.constantFrom(0, 2, "\t");

describe("a change in JSON", () => {
  it("sets, adds and removes one key, and keeps all others", async () => {
    await fc.assert(
      fc.property(records, indents, fc.nat(6), fc.option(fc.json()), (record, indent, at, json) => {
        const text = JSON.stringify(record, null, indent);
        const key = Object.keys(record)[at] ?? "another key";
        const wanted = new Map(Object.entries(JSON.parse(text) as object));
        if (json === null) wanted.delete(key);
        else wanted.set(key, JSON.parse(json));
        const changed = JSON.parse(withValue(text, [key], json)) as object;
        expect(new Map(Object.entries(changed))).toEqual(wanted);
      }),
    );
  });

  it.each([
    ['{"id":9007199254740993,"a":1.0}', ["b"], "2", '{"id":9007199254740993,"a":1.0,"b": 2}'],
    ['{\r\n\t"a": 1\r\n}\r\n', ["b"], "2", '{\r\n\t"a": 1,\r\n\t"b": 2\r\n}\r\n'],
    ['{"a":1,"a":2}', ["a"], "3", '{"a":1,"a":3}'],
    ['{"__proto__":1}', ["constructor"], "2", '{"__proto__":1,"constructor": 2}'],
    ["[1,2]", [1], null, "[1]"],
    ["[1,2]", [0], null, "[2]"],
    ["", ["a", "b", 0], "1", '{"a": {"b": [1]}}'],
    ['{"a":null}', ["a", "b"], "1", '{"a":{"b": 1}}'],
  ])("%j at %j", (text, place, json, expected) => {
    expect(withValue(text, place, json)).toBe(expected);
  });
});

describe("a difference", () => {
  it.each([
    ['{"a":{"b":true}}', '{"a":{"b":false}}', ["a.b", "on", "off"]],
    ['{"a":"1"}', '{"a":1}', ["a", '"1"', "1"]],
    ['{"a":"x"}', '{"a":"x "}', ["a", "x", '"x "']],
    ["[9007199254740993]", "[9007199254740992]", ["[0]", "9007199254740993", "9007199254740992"]],
    ['["a","b","c"]', '["b","c"]', ["[0]", "a", null]],
    ["plain", "text", ["", "plain", "text"]],
  ])("%s → %s", (was, is, expected) => {
    expect(differencesOf(was, is)?.map(Object.values)).toEqual([expected]);
  });

  it("is found exactly if the values differ, and its sides never read the same", async () => {
    const long = fc.string().map((end) => JSON.stringify("x".repeat(200) + end));
    const texts = fc.oneof(fc.json({ maxDepth: 2 }), long);
    await fc.assert(
      fc.property(texts, texts, (one, other) => {
        const found = differencesOf(one, other)!;
        if (found.length === 0) expect(JSON.parse(one)).toEqual(JSON.parse(other));
        for (const { was, is } of found) expect(was).not.toBe(is);
      }),
    );
  });
});

describe("a merge", () => {
  it("gives the other side if one side has changed nothing, or both the same", async () => {
    const texts = fc.array(fc.constantFrom("a", "b", "c", "")).map((lines) => lines.join("\n"));
    await fc.assert(
      fc.property(texts, texts, (base, text) => {
        const merged = [merge(base, text, base), merge(base, base, text), merge(base, text, text)];
        expect(merged).toEqual(Array(3).fill({ text, hasConflict: false }));
      }),
    );
  });

  it("keeps changes of neighbouring flags, and marks two insertions at one place", () => {
    const flags = (a: boolean, b: boolean): string => JSON.stringify({ a, b });
    expect(merge(flags(false, false), flags(true, false), flags(false, true))).toEqual({
      text: flags(true, true),
      hasConflict: false,
    });
    expect(merge("a\nz", "a\nb\nz", "a\nc\nz").text).toBe(
      "a\n<<<<<<< mine\nb\n=======\nc\n>>>>>>> theirs\nz",
    );
  });

  it("handles a mebibyte of equal lines", () => {
    const base = "line of text\n".repeat(80_000);
    expect(merge(base, `first\n${base}`, `${base}last`).text === `first\n${base}last`).toBe(true);
  });
});

describe("the difference of a flag that is off", () => {
  const flags = (fields: object): string =>
    JSON.stringify({ f: { variants: { on: 1, off: 0, beta: 2 }, ...fields } });
  const wordsOf = (was: object, is: object): unknown =>
    differencesOf(flags(was), flags(is))?.map(Object.values);

  it("names no variant that it does not get", () => {
    expect(wordsOf({ defaultVariant: "on" }, { defaultVariant: "off" })).toEqual([
      ["f", "on", "off"],
    ]);
    expect(wordsOf({ defaultVariant: "beta" }, { defaultVariant: "off" })).toContainEqual([
      "f.defaultVariant",
      "beta",
      '"off"',
    ]);
  });

  it("shows that it is disabled, also beside another change", () => {
    const was = { defaultVariant: "off", state: "ENABLED", description: "old" };
    expect(wordsOf(was, { ...was, state: "DISABLED", description: "new" })).toContainEqual([
      "f.state",
      "ENABLED",
      "DISABLED",
    ]);
  });
});

describe("a key that occurs twice", () => {
  it("is removed whole, so its earlier value does not return", () => {
    expect(withValue('{"a":true,"b":1,"a":false}', ["a"], null)).toBe('{"b":1}');
    expect(withValue("[1,1]", [0], null)).toBe("[1]");
  });
});

it.each([
  ["on", (source: string) => source],
  ["off", switchedOff],
])("names a listed id of 18 digits exactly, in a flag that is %s", (_, turned) => {
  const listing = (ids: string) =>
    `{"cart":${turned(`{"share":0,"on":true,"off":false,"for":{"targetingKey":[${ids}]}}`)}}`;
  const [one, other] = ["123456789012345678", "123456789012345679"];
  const place = "cart, always on for";
  expect(differencesOf(listing(`${one},${other}`), listing(one))).toEqual([
    { place, was: other, is: null },
  ]);
  expect(differencesOf(listing(one), listing(other))).toEqual([{ place, was: one, is: other }]);
  expect(differencesOf(listing(one), "{}")![0]!.was).toContain(one);
});
