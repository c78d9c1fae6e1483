/** UTF-8, base64 and JSON nesting give the same results as the host's implementations. */
import { Buffer } from "node:buffer";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { base64Decode, base64Encode, bytesIn, isBase64 } from "../src/text/base64.ts";
import { fingerprint, fingerprintOfUtf8 } from "../src/text/fingerprint.ts";
import { nestsWithin } from "../src/text/text.ts";
import { utf8Decode, utf8Encode, utf8Length } from "../src/text/utf8.ts";

const units = fc
  .array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 40 })
  .map((codes) => String.fromCharCode(...codes));
const bytes = fc.uint8Array({ maxLength: 60 });

describe("text", () => {
  it("counts UTF-8 as the host does, lone surrogates included", async () => {
    await fc.assert(
      fc.property(
        units,
        (text) => void expect(utf8Length(text)).toBe(Buffer.byteLength(text, "utf8")),
      ),
    );
  });

  it("decodes UTF-8 strictly", { tags: "ci" }, async () => {
    const strict = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    const host = (input: Uint8Array): string | null => {
      try {
        return strict.decode(input);
      } catch {
        return null;
      }
    };
    await fc.assert(
      fc.property(bytes, (input) => void expect(utf8Decode(input)).toBe(host(input))),
      { numRuns: 2_000 },
    );
    await fc.assert(
      fc.property(
        fc.string({ unit: "binary" }),
        (text) => void expect(utf8Decode(Buffer.from(text))).toBe(Buffer.from(text).toString()),
      ),
    );
    for (const long of ["aé水🌲".repeat(5_000), "\ufeffx", `${"x".repeat(4_095)}🌲y`]) {
      expect(utf8Decode(Buffer.from(long))).toBe(long);
      expect(Buffer.from(utf8Encode(long)).toString()).toBe(long);
    }
    for (const bad of [
      [0xc0, 0x80],
      [0xe0, 0x80, 0x80],
      [0xed, 0xa0, 0x80],
      [0xf4, 0x90, 0x80, 0x80],
      [0xf5, 0x80, 0x80, 0x80],
      [0xe2, 0x82],
    ]) {
      expect(utf8Decode(Uint8Array.from(bad))).toBeNull();
    }
  });

  it("reads and writes base64 as the host does, and accepts only canonical base64", async () => {
    const check = (input: Uint8Array): void => {
      const text = Buffer.from(input).toString("base64");
      expect(isBase64(text)).toBe(true);
      expect(bytesIn(text)).toBe(input.length);
      expect(Buffer.from(base64Decode(text)).equals(input)).toBe(true);
      expect(base64Encode(input)).toBe(text);
    };
    await fc.assert(fc.property(bytes, check));
    for (const digit of "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
      for (const text of [`Y${digit}==`, `YW${digit}=`])
        expect(isBase64(text)).toBe(Buffer.from(text, "base64").toString("base64") === text);
    for (const length of [3_071, 3_072, 3_073, 10_000])
      check(Uint8Array.from({ length }, (_, at) => at % 251));
    for (const bad of [
      "a",
      "ab",
      "abc",
      "====",
      "ab=c",
      "YR==",
      "YWJ=",
      "a b=",
      "YQ==YQ==",
      "YWJj\n",
      "é===",
    ])
      expect(isBase64(bad)).toBe(false);
  });

  it("limits nesting, whatever strings contain", async () => {
    const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
    expect(nestsWithin(nested(64), 64)).toBe(true);
    expect(nestsWithin(nested(65), 64)).toBe(false);
    expect(nestsWithin(nested(200_000), 64)).toBe(false);
    expect(nestsWithin(JSON.stringify(["[".repeat(300), '\\"[[['.repeat(100)]), 64)).toBe(true);
    const value = fc.letrec((tie) => ({
      any: fc.oneof(
        { maxDepth: 6 },
        fc.string(),
        fc.array(tie("any")),
        fc.dictionary(fc.string(), tie("any")),
      ),
    })).any;
    const depthOf = (given: unknown): number =>
      typeof given !== "object" || given === null
        ? 0
        : 1 + Math.max(0, ...Object.values(given).map(depthOf));
    await fc.assert(
      fc.property(value, fc.integer({ min: 1, max: 5 }), (given, max) => {
        const text = JSON.stringify(given);
        // Short text is not checked, because its depth is at most half its length.
        if (text.length >= 2 * max) expect(nestsWithin(text, max)).toBe(depthOf(given) <= max);
      }),
    );
  });

  it("gives different requests different fingerprints", () => {
    const seen = new Set<number>();
    for (let number = 0; number < 50_000; number++)
      seen.add(fingerprint(`{"op":"set","path":"/a","data":"${number}"}`));
    expect(seen.size).toBe(50_000);
    expect([...seen].every(Number.isSafeInteger)).toBe(true);
  });

  it("gives a text and its UTF-8 the same fingerprint", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (text) => {
        const bytes = Buffer.from(`${text}and more`);
        expect(fingerprintOfUtf8(bytes, Buffer.byteLength(text))).toBe(fingerprint(text));
      }),
    );
  });

  it("has the same fingerprints as all older builds, because logs and snapshots contain them", () => {
    expect(
      ["", '{"op":"set"}', "x".repeat(1_023), "x".repeat(1_024), "é😀".repeat(1_000)].map(
        fingerprint,
      ),
    ).toEqual([
      8984380980191534, 1801798105431770, 8802670134917800, 595795328750508, 8666171358184309,
    ]);
    const pieces = Array.from({ length: 300 }, (_, at) => `piece ${at}, `);
    expect(fingerprint(pieces.reduce((text, piece) => text + piece, ""))).toBe(
      fingerprint(pieces.join("")),
    );
  });
});
