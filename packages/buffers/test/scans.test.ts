/** The scans that work by words agree with `JSON.parse` and `JSON.stringify`, at each alignment. */
import { bufferKeeper, frameOf } from "@copse/buffers";
import { CutFrame, decodeFrame } from "@copse/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { large, shown } from "./odd-frames.ts";

/** The bytes of "ܢ" are a backslash and a quote with their highest bit set. */
const plain = ["a", "n", "!", "#", "[", "]", "ܢ", "¢", "😀"];
const textOf = (...units: string[]): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...units), maxLength: 60, size: "max" });
const alignments = [0, 1, 2, 3];

/** The frame lies between bytes that would end or continue its literal. */
function frameAt(offset: number, text: string): string | CutFrame {
  const memory = Buffer.from(
    new Uint8Array(Buffer.from(`${'"'.repeat(offset)}${text}"\\"\\"`)).buffer,
  );
  return frameOf(memory.subarray(offset, -5)) as string | CutFrame;
}

it("keeps each text with short escapes, with its length in bytes and in units", {
  tags: "ci",
}, async () => {
  const part = fc.oneof(textOf('"', ...plain), textOf('"', '"', "\\", "\n", ...plain));
  await fc.assert(
    fc.property(part, part, (before, after) => {
      for (const offset of alignments) {
        const data = `${before}${large}${"a".repeat(offset)}${after}`;
        const text = JSON.stringify([data, '"'].map((data) => ({ id: 1, op: "set", data })));
        const { members } = decodeFrame(frameAt(offset, text)).messages[0]!;
        const json = JSON.stringify(data);
        const bytes = Buffer.byteLength(data);
        expect(members["data"]).toMatchObject({ json, bytes });
        const kept = bufferKeeper.literalOfData(Buffer.from(data))!;
        expect([String(kept), kept.length, kept.data?.bytes]).toEqual([json, json.length, bytes]);
      }
    }),
    { numRuns: 500 },
  );
});

it("accepts and refuses the same literals as JSON.parse, also in a frame that is cut short", {
  tags: "ci",
}, async () => {
  const valid = textOf('\\"', '\\"', "\\\\", "\\n", ...plain);
  const odd = fc.constantFrom("", '"', "\\", "\\/", "\\u0041", "\\u12", "\\x", "\n", "\0");
  const ending = fc.constantFrom('"}', '"}', '","a":"\\""}', '"', "", "\\");
  const seen = new Set<string>();
  await fc.assert(
    fc.property(valid, odd, valid, ending, fc.boolean(), (one, fault, other, end, isFirst) => {
      for (const offset of alignments) {
        const [part, rest] = [`${one}${fault}${other}`, `${large}${"a".repeat(offset)}`];
        const text = `{"id":1,"op":"set","data":"\\"${isFirst ? part + rest : rest + part}${end}`;
        const frame = frameAt(offset, text);
        const { messages, fault: refusal } = decodeFrame(frame);
        expect(refusal).toBe(decodeFrame(text).fault);
        if (refusal === null) expect(shown(messages[0]!.members)).toEqual(shown(JSON.parse(text)));
        else expect(() => JSON.parse(text)).toThrow();
        seen.add(refusal !== null ? "refused" : frame instanceof CutFrame ? "kept" : "parsed");
      }
    }),
    { numRuns: 1_000 },
  );
  expect(seen).toEqual(new Set(["refused", "kept", "parsed"]));
});
