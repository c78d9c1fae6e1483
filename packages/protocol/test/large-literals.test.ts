/** Frames with large values are decoded as by `JSON.parse`. */

import { cutLargeValues, decodeFrame, decodeWrite, noLimits } from "@copse/protocol";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { large, oddFrames, parsed, shown } from "./odd-frames.ts";

function decoded(frame: string): unknown {
  const { messages, fault } = decodeFrame(frame);
  return fault ?? messages.map(({ members }) => shown(members));
}

describe("large values in a frame", () => {
  it("are cut out before parsing, and put back", () => {
    for (const frame of [
      `{"id":1,"op":"set","path":"/a","data":"${large}"}`,
      `[{"id":1,"op":"set","path":"/a","data":"${large}","ack":3},{"id":2,"op":"create","path":"/b","data":"${large}y"}]`,
      `{"id":1,"op":"multi","ops":[{"op":"set","path":"/a","data":"${large}"},{"op":"set","path":"/b","data":"small"}]}`,
      `{"id":1,"op":"set","path":"/a","data":"first","data":"${large}"}`,
      `{"id":1,"op":"set","path":"/a","data":"${large}","data":"last"}`,
      `{"id":1,"op":"set","path":"/a","more":{"data":"${large}"},"data":"#1"}`,
    ]) {
      expect(decoded(frame)).toEqual(parsed(frame));
    }
    expect(cutLargeValues(`{"id":1,"op":"set","path":"/a","data":"${large}"}`)?.text).toBe(
      '{"id":1,"op":"set","path":"/a","data":"#0"}',
    );
  });

  it("are left to the parser if a path looks like a placeholder, or if escapes are unusual", () => {
    for (const [name, value] of [
      ["#0", large],
      ["\\u00230", large],
      ["\\u00230", large],
      ["/a", `${large}\\/`],
      ["/a", `${large}\\u0041`],
      ["/a", `${large}\\u0001`],
      ["/a", `${large}\\x`],
      ["/a", `${large}\u0001`],
      ["/a", `${large}\ud800`],
    ]) {
      const frame = `{"id":1,"op":"set","path":"${name}","data":"${value}"}`;
      expect([cutLargeValues(frame), decoded(frame)]).toEqual([null, parsed(frame)]);
    }
  });

  it("are cut out with their escapes and multi-byte characters", () => {
    const document = JSON.stringify({
      quoted: 'a"b\\c',
      lines: "\n\r\t\b\f",
      more: "éß€😀\u2028\u007f",
      filler: large,
    });
    for (const text of [
      document,
      `${document}\\`,
      `\\${document}`,
      `"${document}"`,
      `${"é".repeat(3_000)}${"😀".repeat(3_000)}`,
    ]) {
      const frame = JSON.stringify({ id: 1, op: "set", path: "/a", data: text });
      expect(cutLargeValues(frame)?.text).toBe('{"id":1,"op":"set","path":"/a","data":"#0"}');
      expect(decoded(frame)).toEqual(parsed(frame));
    }
  });

  it("are cut out if they are base64, and left to the parser if not", () => {
    const base64 = (bytes: Buffer): string => bytes.toString("base64");
    for (const data64 of [
      base64(Buffer.from(large)),
      base64(Buffer.alloc(100_000, 1)),
      base64(Buffer.alloc(100_000, 0xff)),
    ]) {
      const frame = `{"id":1,"op":"set","path":"/a","data64":"${data64}"}`;
      expect(cutLargeValues(frame)?.text).toBe('{"id":1,"op":"set","path":"/a","data64":"#0"}');
      expect(decoded(frame)).toEqual(parsed(frame));
      for (const other of [
        frame.replace('"}', '="}'),
        frame.replace('64":"', '64":"AAA\\/'),
        frame.replace('"}', '","data":"#0"}'),
        frame.slice(0, -2),
      ])
        expect([cutLargeValues(other), decoded(other)]).toEqual([null, parsed(other)]);
    }
  });

  it("never change what a frame means", () => {
    fc.assert(
      fc.property(oddFrames, (text) => {
        const expected = parsed(text);
        if (expected === "not JSON") expect(decodeFrame(text).fault).toBe("not JSON");
        else if (!(expected as { id?: unknown }[]).every(({ id }) => id === 1))
          expect(decodeFrame(text).fault).toContain("must be a positive integer");
        else expect(decoded(text)).toEqual(expected);
      }),
      { numRuns: 2_000 },
    );
  });

  it("are refused over the limit, and outside of data", () => {
    const write = (frame: string, dataBytes: number): unknown =>
      decodeWrite(decodeFrame(frame).messages[0]!.members, { ...noLimits, dataBytes });
    expect(write(`{"id":1,"op":"set","path":"/a","data":"${large}"}`, 4_999)).toMatchObject({
      code: "TOO_LARGE",
    });
    expect(write(`{"id":1,"op":"set","path":"/a","data":"${large}"}`, 5_000)).toMatchObject({
      op: "set",
    });
    expect(
      write(`{"id":1,"op":"set","path":"/a","data":"${large}","data64":"AAAA"}`, 9_999),
    ).toMatchObject({ code: "BAD_ARGUMENTS" });
  });
});
