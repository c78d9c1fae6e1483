/** Messages that are written as bytes equal their text. */

import { BufferWriter } from "@copse/buffers";
import {
  ByteWriter,
  chunk,
  decodeWrite,
  encodeWrite,
  fingerprint,
  framesOf,
  noLimits,
  type Stat,
  StatMessage,
  StatReply,
  type Write,
  writeOperation,
} from "@copse/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sendable } from "../src/clients/sendable.ts";

const powers = Array.from({ length: 16 }, (_, digits) => 10 ** digits);
const edges = [...powers, 2 ** 31, 2 ** 32, 9e15, 2 ** 53 - 2].flatMap((at) => [
  at - 1,
  at,
  at + 1,
  -at,
]);
const integer = fc.oneof(fc.maxSafeInteger(), fc.integer(), fc.constantFrom(...edges));
const text = fc
  .tuple(fc.oneof(fc.string({ unit: "binary" }), fc.string()), fc.constantFrom(1, 1, 10, 900))
  .map(([part, times]) => part.repeat(times));
const numbers = "czxid mzxid pzxid ctime mtime version cversion aversion dataLength numChildren";
const stat = fc
  .tuple(
    fc.record(Object.fromEntries(numbers.split(" ").map((name) => [name, integer]))),
    fc.option(text),
    fc.constantFrom({}, { ttl: 60_000 }, { container: true }),
  )
  .map(
    ([counts, ephemeralOwner, kind]) => ({ ...counts, ephemeralOwner, ...kind }) as unknown as Stat,
  );
const reply = fc
  .tuple(integer, integer, fc.option(text), stat)
  .map(([id, ...parts]) => new StatMessage(id, new StatReply(...parts)));

describe.each(Object.entries({ ByteWriter, BufferWriter }))("%s", (_name, Writer) => {
  const writer = new Writer();

  it("writes integers of every length", () => {
    expect(edges.map((edge) => writer.integer(edge).end())).toEqual(edges.map(String));
  });

  it("writes texts and replies, and keeps earlier results unchanged", async () => {
    await fc.assert(
      fc.property(fc.array(fc.oneof(text, reply)), (pieces) => {
        for (const piece of pieces) writer.piece(piece);
        const written = writer.end();
        writer.text("other").end();
        expect(String(written)).toBe(pieces.join(""));
        expect(written.length).toBe(pieces.reduce((sum, { length }) => sum + length, 0));
      }),
    );
  });

  it("moves the content of another writer", async () => {
    const [from, to] = [new Writer(), new Writer()];
    await fc.assert(
      fc.property(text, text, (first, second) => {
        expect(String(to.text(first).move(from.text(second)).text("!").end())).toBe(
          `${first}${second}!`,
        );
        expect(from.length).toBe(0);
      }),
    );
  });

  it("writes an operation with the fingerprint of its text", async () => {
    const set = fc.record({
      op: fc.constant("set"),
      path: fc.constantFrom("/a", "/é😀"),
      data: text,
    });
    const multi = fc.array(set, { maxLength: 3 }).map((ops) => ({ op: "multi", ops }));
    await fc.assert(
      fc.property(fc.oneof(set, multi), (message) => {
        const write = decodeWrite(message, noLimits) as Write;
        writeOperation(write, writer);
        expect(writer.fingerprint).toBe(fingerprint(encodeWrite(write)));
        expect(String(writer.end())).toBe(encodeWrite(write));
      }),
    );
  });

  it("works after a text that is longer than the memory it keeps", () => {
    const long = "€".repeat(1_500_000);
    expect(String(writer.integer(1).text(long).end()) === `1${long}`).toBe(true);
    expect(writer.integer(25).end()).toBe("25");
  });
});

it("frames with replies and other messages have all of them, in order", async () => {
  const other = text.map((data) => JSON.stringify({ data }));
  await fc.assert(
    fc.property(fc.array(fc.oneof(other, reply)), (messages) => {
      const frames = framesOf(messages.map(chunk), 2_000).map((one) => String(sendable(one)));
      const parse = (one: unknown) => JSON.parse(String(one));
      expect(frames.flatMap(parse)).toEqual(messages.map(parse));
    }),
  );
});
