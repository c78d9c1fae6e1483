/** Values have the same JSON and size as the host gives them. */
import { Buffer } from "node:buffer";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { noLimits } from "../src/limits.ts";
import { isRefusal } from "../src/replies/error-code.ts";
import { LongText } from "../src/text/long-text.ts";
import {
  decodeValue,
  encodeData,
  madeValue,
  shownData,
  textOf,
  textValue,
  type Value,
} from "../src/text/value.ts";

/** Any UTF-16 units, with lone surrogates and many escapes. */
const texts = fc.oneof(
  fc
    .array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 40 })
    .map((codes) => String.fromCharCode(...codes)),
  fc
    .array(fc.integer({ min: 0, max: 0x100 }), { maxLength: 80 })
    .map((codes) => String.fromCharCode(...codes)),
  fc
    .array(fc.integer({ min: 0, max: 0x24 }), { maxLength: 100 })
    .map((codes) => String.fromCharCode(...codes)),
);

function valueIn(message: Record<string, unknown>): Value {
  const value = decodeValue(message, noLimits.dataBytes);
  if (value === null || isRefusal(value)) throw new Error(JSON.stringify(value));
  return value;
}

const joined = (value: Value): string => {
  const shown = shownData(value);
  return typeof shown === "string" ? shown : shown.pieces.join("");
};
const fieldsOf = ({ json, isBase64, bytes }: Value): unknown => ({ json, isBase64, bytes });

describe("a value", () => {
  it("knows its size, and is refused over the limit or with a lone surrogate", async () => {
    const bytesMax = 64;
    const check = (text: string): void => {
      const bytes = Buffer.byteLength(text, "utf8");
      const value = textValue(text, bytesMax);
      if (bytes > bytesMax) expect(value).toMatchObject({ code: "TOO_LARGE" });
      else if (!text.isWellFormed()) expect(value).toMatchObject({ code: "BAD_ARGUMENTS" });
      else expect(value).toMatchObject({ bytes });
    };
    await fc.assert(fc.property(texts, check), { numRuns: 5_000 });
    for (let unit = 0; unit < 0x300; unit++) check(String.fromCharCode(unit));
    for (const text of [
      "x".repeat(bytesMax),
      "x".repeat(bytesMax + 1),
      "é".repeat(bytesMax / 2),
      "é".repeat(bytesMax / 2 + 1),
      "\ud800",
    ])
      check(text);
  });

  it("is the same from every source, and after the log or a snapshot", {
    tags: "ci",
  }, async () => {
    const check = (text: string): void => {
      const value = valueIn({ data: text });
      expect(joined(value)).toBe(`,"data":${JSON.stringify(text)}`);
      expect(textOf(value)).toBe(text);
      const data64 = Buffer.from(text).toString("base64");
      const kept = JSON.parse(`{${encodeData(value).slice(1)}}`) as Record<string, unknown>;
      const stored = madeValue(JSON.parse(value.json) as string, value.bytes, value.isBase64);
      for (const same of [valueIn({ data64 }), valueIn(kept), stored])
        expect(fieldsOf(same)).toEqual(fieldsOf(value));
    };
    await fc.assert(
      fc.property(
        texts.filter((text) => text.isWellFormed()),
        check,
      ),
      { numRuns: 5_000 },
    );
    // Longer than one part, with characters across every border.
    for (const filler of ["", "x", "xy"])
      for (const unit of ["\u0001", "\u0001é", "水", "🌲\u0000\u0000\u0000\u0000\u0000", "a\n"])
        check(filler + unit.repeat(60_000));
  });

  it("needs at most a third more memory than its bytes if JSON escapes it, or twice as much", () => {
    for (const unit of ["\u0001", '"', "\u0001x", "\u0000é"]) {
      const { json, bytes } = valueIn({ data: unit.repeat(10_000) });
      expect(json.length).toBeLessThanOrEqual(2 * bytes + 66);
    }
    const zeros = valueIn({ data: "\0".repeat(200_000) });
    expect(zeros.json.length).toBe(266_670);
    const shown = shownData(zeros) as LongText;
    expect(shown).toBeInstanceOf(LongText);
    expect(shown.bytes).toBe(Buffer.byteLength(shown.pieces.join("")));
  });

  it("is base64 if its bytes are not UTF-8, wherever the fault is", () => {
    const good = Buffer.from("é\u0001".repeat(30_000));
    for (const [at, bad] of [
      [0, [0xff]],
      [43_008, [0x80]],
      [43_007, [0xe6, 0xb0]],
      [good.length, [0x80, 0x80, 0x80, 0x80]],
    ] as const) {
      const bytes = Buffer.concat([good.subarray(0, at), Buffer.from(bad), good.subarray(at)]);
      const data64 = bytes.toString("base64");
      const value = valueIn({ data64 });
      expect([joined(value), textOf(value)]).toEqual([`,"data64":"${data64}"`, null]);
    }
    expect(decodeValue({ data64: "AAA" }, 9)).toMatchObject({ code: "BAD_ARGUMENTS" });
    expect(decodeValue({ data64: "AAAAAAAAAAAAAA==" }, 9)).toMatchObject({ code: "TOO_LARGE" });
  });
});
