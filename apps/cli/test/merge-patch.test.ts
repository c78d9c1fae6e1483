/** JSON Merge Patch gives the values of RFC 7396, and keeps the text that it doesn't name. */
// @module-tag ci

import { describe, expect, it } from "vitest";
import {
  type JsonObjectText,
  merged,
  nestingMax,
  objectIn,
  patchIn,
} from "../src/writing/merge-patch.ts";

const merge = (target: string, patch: string): string =>
  merged(objectIn(target) as JsonObjectText, patchIn(patch) as JsonObjectText);

/** From appendix A of RFC 7396, by P. Hoffman and J. Snell. Copyright (c) 2014 IETF Trust. */
const examples = [
  ['{"a":"b"}', '{"a":"c"}', '{"a":"c"}'],
  ['{"a":"b"}', '{"b":"c"}', '{"a":"b","b":"c"}'],
  ['{"a":"b"}', '{"a":null}', "{}"],
  ['{"a":"b","b":"c"}', '{"a":null}', '{"b":"c"}'],
  ['{"a":["b"]}', '{"a":"c"}', '{"a":"c"}'],
  ['{"a":"c"}', '{"a":["b"]}', '{"a":["b"]}'],
  ['{"a":{"b":"c"}}', '{"a":{"b":"d","c":null}}', '{"a":{"b":"d"}}'],
  ['{"a":[{"b":"c"}]}', '{"a":[1]}', '{"a":[1]}'],
  ['["a","b"]', '["c","d"]', '["c","d"]'],
  ['{"a":"b"}', '["c"]', '["c"]'],
  ['{"a":"foo"}', "null", "null"],
  ['{"a":"foo"}', '"bar"', '"bar"'],
  ['{"e":null}', '{"a":1}', '{"e":null,"a":1}'],
  ["[1,2]", '{"a":"b","c":null}', '{"a":"b"}'],
  ["{}", '{"a":{"bb":{"ccc":null}}}', '{"a":{"bb":{}}}'],
] as const;

describe.each(examples)("%s with the patch %s", (target, patch, result) => {
  it("gives the RFC's result, or is refused if one of them is no object", () => {
    const causes = [objectIn(target), patchIn(patch)].filter((one) => typeof one === "string");
    if (target.startsWith("{") && patch.startsWith("{")) expect(merge(target, patch)).toBe(result);
    else expect(causes[0]).toMatch(/^is (an array|null|a string), not a JSON object$/);
  });

  it("gives the RFC's result below a key", () => {
    const below = (text: string): string => `{"k":${text}}`;
    expect(merge(below(target), below(patch))).toBe(patch === "null" ? "{}" : below(result));
  });
});

it.each([
  ['{"2":1.0,"1":9007199254740993}', '{"0":1e400}', '{"2":1.0,"1":9007199254740993,"0":1e400}'],
  ['{"a":1}', '{ "a": [ 0.10, {"b": null} ] }', '{"a":[0.10,{"b":null}]}'],
  ['{"a": 1}', '{"b":"\\u00e9 \\" :"}', '{"a": 1, "b": "\\u00e9 \\" :"}'],
  [' { "a" : 1 , "b" : 2 }\n', '{"a":null}', ' { "b" : 2 }\n'],
  ['{"a":{ }}', '{"a":{"b":null}}', '{"a":{ }}'],
  ['{"\\u0061":1}', '{"a":2}', '{"\\u0061":2}'],
  ['{"a":1,"b":1,"b":2,"a":{"x":1}}', '{"a":{"y":2}}', '{"b":1,"b":2,"a":{"x":1,"y":2}}'],
  ['{"a":1,"a":2,"b":3}', '{"a":null}', '{"b":3}'],
  ['{"__proto__":{"a":1}}', '{"__proto__":{"b":2}}', '{"__proto__":{"a":1,"b":2}}'],
  ["{}", '{"__proto__":{"b":2},"toString":null}', '{"__proto__":{"b":2}}'],
])("keeps the text of %s and %s", (target, patch, result) => {
  expect(merge(target, patch)).toBe(result);
});

it.each([
  ["  ", "\n"],
  ["    ", "\n"],
  ["\t", "\r\n"],
])("lays out new values with the indentation %j and the line end %j", (indent, end) => {
  const laidOut = (value: object): string =>
    JSON.stringify(value, null, indent).replace(/\n/g, end);
  const target = laidOut({ gone: 1, a: { x: 1 }, empty: {}, b: 2 });
  const patch = { gone: null, a: { y: [1, { z: 2 }] }, empty: { c: 3 }, b: null, d: { e: {} } };
  expect(merge(target, JSON.stringify(patch))).toBe(
    laidOut({ a: { x: 1, y: [1, { z: 2 }] }, empty: { c: 3 }, d: { e: {} } }),
  );
});

it.each([
  ["", "is empty, not a JSON object"],
  ['{"a":1,\n}', "is not JSON: line 2, column 1"],
  ['{"a":1} // note', "is not JSON: line 1, column 9"],
  ["\ufeff{}", "is not JSON: it begins with a byte-order mark"],
  ['{"a":{"b":1,"b":2}}', 'repeats the key "b": line 1, column 13'],
])("refuses the patch %j", (text, cause) => {
  expect(patchIn(text)).toBe(cause);
});

it("merges up to the limit of nesting, and names it beyond", () => {
  const nested = (depth: number, leaf: string): string =>
    '{"a":'.repeat(depth) + leaf + "}".repeat(depth);
  const patch = nested(nestingMax, '"[[{{"');
  expect(merge(nested(nestingMax, "1"), patch)).toBe(patch);
  for (const text of [nested(nestingMax, "[]"), nested(100_000, "1")])
    expect(objectIn(text)).toBe("is nested deeper than the limit of 1000 levels");
});
