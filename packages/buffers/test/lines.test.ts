/** A frame with a table of its long values reads like one without. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { BufferText } from "../src/buffer-text.ts";
import { bytesOfLines, describedLinesOf, linesOf, type PartedLine, tableOf } from "../src/lines.ts";

const value = fc.tuple(fc.constantFrom("x", "é", "😀", '"', "\n"), fc.constantFrom(1, 9_000));
const line = fc
  .array(value, { maxLength: 3 })
  .map((values) => JSON.stringify(values.map(([text, times]) => ({ data: text.repeat(times) }))));

const factsOf = (one: PartedLine) =>
  typeof one === "string"
    ? [one, one.length, []]
    : [
        one.parts.join(""),
        one.length,
        one.parts.flatMap((part) => (part instanceof BufferText ? [[part.data, part.crc32]] : [])),
      ];
const frameOf = (lines: PartedLine[]): Buffer => {
  const body = bytesOfLines(lines);
  return typeof body === "string"
    ? Buffer.from(body)
    : Buffer.concat([...tableOf(lines, body), ...body]);
};

it("has the same lines, lengths and values", async () => {
  await fc.assert(
    fc.property(fc.array(line, { minLength: 1, maxLength: 4 }), (texts) => {
      const lines = linesOf(Buffer.from(texts.join("\n")));
      expect(describedLinesOf(frameOf(lines)).map(factsOf)).toEqual(lines.map(factsOf));
    }),
  );
});

it("is refused if the table doesn't fit", () => {
  const frame = frameOf(linesOf(Buffer.from(JSON.stringify({ data: "x".repeat(9_000) }))));
  expect(() => describedLinesOf(frame.subarray(0, -100))).toThrow("does not fit");
});
