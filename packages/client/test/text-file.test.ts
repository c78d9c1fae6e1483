/** Imported text files: encodings, positions of errors, and formatted exports. */
import { describe, expect, it } from "vitest";
import type { CarriedZnode } from "../src/subtree.ts";
import {
  decodeText,
  formatJson,
  formatSubtree,
  jsonFaultAt,
  parseSubtree,
  placeIn,
} from "../src/subtree-text.ts";

const text = '{"path":"café"}';

describe("a text file", () => {
  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a byte-order mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16 with a byte-order mark", Buffer.from(`\ufeff${text}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
  ])("is read as %s", (_, bytes) => {
    expect(decodeText(bytes)).toBe(text);
  });

  it.each([
    ["UTF-16 without a byte-order mark", Buffer.from("{}", "utf16le")],
    ["such UTF-16 that begins in Cyrillic", Buffer.from("Да ", "utf16le")],
    ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 0x31, 0, 0, 0])],
  ])("in %s is refused, with the way to save it", (_, bytes) => {
    expect(() => decodeText(bytes)).toThrow(/zero bytes.*save it as UTF-8/);
  });

  it("that is marked as UTF-8 keeps its zero bytes, and a second mark", () => {
    expect(decodeText(Buffer.from("\ufeff\ufeffa\0"))).toBe("\ufeffa\0");
  });

  it("that is not UTF-8 is refused, with the position of the first bad character", () => {
    expect(() => decodeText(Buffer.from(`\n${text}`, "latin1"))).toThrow("line 2, column 13");
  });
});

describe("the position of an error in JSON", () => {
  it.each([
    ['{"a":[1,-2.5e3,"x\\n",null],"b":{}}', -1],
    ["[]", -1],
    ['{"a":1,}', 7],
    ["{'a':1}", 1],
    ['{"a" 1}', 5],
    ['{"a":1 "b":2}', 7],
    ["[1,]", 3],
    ['{"a":tru}', 5],
    ['{"a":1', 6],
    ["{} {}", 3],
    ["", 0],
    ["01", 0],
    ["[1 /* one */]", 3],
    ['"a\nb"', 0],
  ])("%j", (json, offset) => {
    expect(jsonFaultAt(json)).toBe(offset);
    let isJson = true;
    try {
      JSON.parse(json);
    } catch {
      isJson = false;
    }
    expect(isJson).toBe(offset === -1);
  });

  it("has a line and a column", () => {
    expect(placeIn('{\n  "a": x', 9)).toBe("line 2, column 8");
  });
});

describe("an export", () => {
  const znodes: readonly CarriedZnode[] = [
    { path: ".", data: "top" },
    { path: "a", data: '{"x": "}{"}' },
    { path: "b", data: new Uint8Array([255]), kind: { container: true } },
  ];
  const lines = [...formatSubtree(znodes, "salt")];
  const all = lines.map((line) => JSON.parse(line) as object);
  const sorted = (one: object): object => Object.fromEntries(Object.entries(one).sort());

  it.each([
    ["jq . of an array", JSON.stringify(all, null, 2)],
    ["jq . of lines", all.map((one) => JSON.stringify(one, null, 2)).join("\n")],
    ["jq -c . of an array", JSON.stringify(all)],
    ["jq -S", JSON.stringify(all.map(sorted))],
    ["tabs and Windows' ends of lines", JSON.stringify(all, null, "\t").replaceAll("\n", "\r\n")],
    ["objects that begin where others end", JSON.stringify(all, null, 2).replace(/,\n +{/g, ", {")],
  ])("is read as printed by %s", (_, printed) => {
    expect(parseSubtree(printed.split("\n")).znodes.map(({ path }) => path)).toEqual([
      ".",
      "a",
      "b",
    ]);
    expect(() => parseSubtree(printed.replace("top", "tip").split("\n"))).toThrow("altered");
  });

  it("without a salt has format 1, and keeps null data apart from empty data", () => {
    const plain = [
      { path: "a", data: null },
      { path: "b", data: "" },
    ];
    const written = [...formatSubtree(plain, null)];
    expect(written).toEqual(['{"path":"a"}', '{"path":"b","data":""}']);
    expect(parseSubtree(written)).toMatchObject({ znodes: plain, salt: null });
  });

  it.each([
    ["no last lines", lines.slice(0, 2), "its first or last line is missing"],
    ["no first line", lines.slice(1), "its first or last line is missing"],
    ["neither first nor last line", lines.slice(1, -1), "its first or last line is missing"],
    ["a second export behind it", [...lines, ...lines], "line 6 comes after the end"],
    ["a newer format", lines.with(0, '{"copse":"subtree","format":3}'), "has format 3"],
  ])("with %s is refused", (_, damaged, fault) => {
    expect(() => parseSubtree(damaged)).toThrow(fault);
  });

  it.each([
    ["null", "line 3 has no path"],
    ['{"data":"x"}', "line 3 has no path"],
    ['{"path":"b","data":{}}', "line 3: data is not text"],
    ['{"path":"b","data64":1234}', "line 3: data64 is not text"],
    ['{"path":"b","acl":null}', "line 3: an ACL is not an array"],
    ['{"path":"b","default":{}}', "line 3: an ACL is not an array"],
    ['{"path":"b","ttl":"1s"}', "line 3: ttl or counter is not an integer"],
    ['{"path":"b","counter":1.5}', "line 3: ttl or counter is not an integer"],
  ])("with the znode %s is refused, with its line in the array", (line, fault) => {
    const array = ["[", '{"path":"a"},', line, "]"];
    expect(() => parseSubtree(array, { isUnchecked: true })).toThrow(fault);
  });

  it("with an error is refused, with line and column", () => {
    const printed = '[\n  {\n    "path": "a",\n    "data": x\n  }\n]';
    expect(() => parseSubtree(printed.split("\n"))).toThrow("line 4 is not JSON: column 13");
  });
});

describe("JSON is formatted", () => {
  it.each([
    {},
    [],
    { a: [], b: {}, c: [1, "x, y: {[", null, true, { d: -1.5e-7 }], 'e\\"}': "\\" },
    "text",
    7,
  ])("as JSON.stringify formats %j", (value) => {
    const [short, long] = [JSON.stringify(value), JSON.stringify(value, null, 2)];
    for (const text of [short, long, long.replaceAll("\n", "\r\n")])
      expect([formatJson(text, 0), formatJson(text)]).toEqual([short, long]);
  });

  it("without changing long numbers", () => {
    expect(formatJson('{ "id": 9007199254740993, "price": 1.0 }', 0)).toBe(
      '{"id":9007199254740993,"price":1.0}',
    );
  });
});
