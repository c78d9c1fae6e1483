import { frameOf } from "@copse/buffers";
import { CutFrame, decodeFrame, decodeWrite, noLimits } from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { large, oddFrames, parsed, shown } from "./odd-frames.ts";

function decoded(text: string): unknown {
  const frame = frameOf(Buffer.from(text));
  if (typeof frame !== "string" && !(frame instanceof CutFrame)) throw new Error("no frame");
  const { messages, fault } = decodeFrame(frame);
  return fault ?? messages.map(({ members }) => shown(members));
}

const set = (data: string): string => `{"id":1,"op":"set","path":"/a","data":"${data}"}`;

describe("a frame from bytes", () => {
  it("keeps long texts as they arrived, with their escapes", () => {
    for (const data of [large, `${large}é😀`, `${large}\\n`, `\\"a\\"${large}\\\\`]) {
      const frame = frameOf(Buffer.from(set(data)));
      expect(frame).toBeInstanceOf(CutFrame);
      expect((frame as CutFrame).text).toBe(set("#0"));
      expect(decoded(set(data))).toEqual(parsed(set(data)));
    }
  });

  it("is a string if a text is short, or escaped in an unusual way", () => {
    for (const data of ["short", `${large}é\t`, `${large}\\/`, `${large}\\u0041`, `${large}\t`])
      expect(frameOf(Buffer.from(set(data)))).toBe(set(data));
    expect(frameOf(Buffer.from(`{"data":"${large}`))).toBe(`{"data":"${large}`);
  });

  it("keeps a long value beside short ones with escapes", () => {
    const text = `[${set('\\"short\\"')},${set(large)}]`;
    expect(frameOf(Buffer.from(text))).toMatchObject({ text: text.replace(large, "#0") });
    expect(decoded(text)).toEqual(parsed(text));
  });

  it("keeps base64 only if it is valid and no text", () => {
    const bytes = "/+9z".repeat(1_500);
    const text = Buffer.from(`a${"😀".repeat(1_500)}`).toString("base64");
    const kept = [bytes, `${bytes}AA==`, `${bytes}AAA=`];
    for (const data of [
      ...kept,
      text,
      `${bytes}AB==`,
      `${bytes}A`,
      `${bytes}AA==AAAA`,
      `-${bytes}AAA`,
    ]) {
      const frame = set(data).replace("data", "data64");
      expect(frameOf(Buffer.from(frame)) instanceof CutFrame).toBe(kept.includes(data));
      expect(decoded(frame)).toEqual(parsed(frame));
    }
  });

  it("is left to the parser if a path looks like a placeholder", () => {
    for (const path of ["#0", "\\u00230"]) {
      const text = set(large).replace("/a", path);
      expect([frameOf(Buffer.from(text)), decoded(text)]).toEqual([text, parsed(text)]);
    }
  });

  it("has values that are refused over the limit", () => {
    const { members } = decodeFrame(frameOf(Buffer.from(set(large))) as CutFrame).messages[0]!;
    const write = (dataBytes: number): unknown => decodeWrite(members, { ...noLimits, dataBytes });
    expect([write(4_999), write(5_000)]).toMatchObject([{ code: "TOO_LARGE" }, { op: "set" }]);
  });

  it("means the same as its text", { tags: "ci" }, async () => {
    await fc.assert(
      fc.property(oddFrames, (text) => {
        const frame = frameOf(Buffer.from(text));
        const whole = decodeFrame(text);
        const { messages, fault } = decodeFrame(frame as string | CutFrame);
        expect(fault).toBe(whole.fault);
        const members = (of: typeof messages): unknown => of.map((one) => shown(one.members));
        expect(members(messages)).toEqual(members(whole.messages));
      }),
      { numRuns: 2_000 },
    );
  });
});
