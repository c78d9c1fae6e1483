/** The size of a reply to a write is known before it is written. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  jsonReplies,
  keptReply,
  MultiReply,
  type Stat,
  StatReply,
  type WriteResult,
  writeDone,
} from "../src/index.ts";
import { encodeReply } from "../src/replies/reply.ts";

const integer = fc.oneof(
  fc.maxSafeInteger(),
  fc.constantFrom(0, 9, 10, 99, 100, -1, -9, -10, 999_999_999_999_999, Number.MAX_SAFE_INTEGER),
);
const text = fc.oneof(fc.string({ unit: "binary" }), fc.string());
const numbers = [
  "czxid",
  "mzxid",
  "pzxid",
  "ctime",
  "mtime",
  "version",
  "cversion",
  "aversion",
  "dataLength",
  "numChildren",
] as const;

const stats = fc.record({
  ...(Object.fromEntries(numbers.map((name) => [name, integer])) as Record<
    (typeof numbers)[number],
    typeof integer
  >),
  ephemeralOwner: fc.option(text),
});

it("a reply to one op counts its size correctly", { tags: "ci" }, async () => {
  const kinds = fc.constantFrom<Pick<Stat, "ttl" | "container">>(
    {},
    { ttl: 1 },
    { ttl: 60_000 },
    { container: true },
  );
  await fc.assert(
    fc.property(integer, fc.option(text), stats, kinds, (zxid, path, stat, kind) => {
      const reply = new StatReply(zxid, path, { ...stat, ...kind });
      expect(reply.units).toBe(reply.text.length);
      expect(keptReply(reply.text)).toMatchObject({ text: reply.text, units: reply.units });
      expect(JSON.parse(encodeReply(1, reply.text))).toEqual({
        id: 1,
        zxid,
        ...(path === null ? {} : { path }),
        stat: { ...stat, ...kind },
      });
    }),
    { numRuns: 2_000 },
  );
});

it("a reply to a batch counts its size correctly, and is the same if written in slices", async () => {
  const result = fc.oneof(
    fc
      .tuple(fc.option(text), stats)
      .map(([path, stat]) => new StatReply(7, path, stat) as WriteResult),
    fc.constantFrom<WriteResult>({}, { deleted: 12 }),
  );
  await fc.assert(
    fc.property(integer, fc.array(result, { maxLength: 300 }), (zxid, results) => {
      const reply = new MultiReply(zxid, results);
      expect(writeDone(zxid, { results })).toMatchObject({ text: reply.text, units: reply.units });
      expect(reply.units).toBe(reply.text.length);
      let looks = 0;
      // Every second check ends the turn.
      const turn = {
        get isOver(): boolean {
          return ++looks % 2 === 1;
        },
      };
      const writer = jsonReplies.results(reply);
      let body = writer.write(turn);
      while (body === null) body = writer.write(turn);
      expect(body).toBe(reply.text);
      expect(looks).toBe(2 * Math.ceil(results.length / 64));
    }),
    { numRuns: 300 },
  );
});

it("a stored reply is text only if that is shorter than its values", () => {
  const checks = writeDone(7, { results: Array.from({ length: 10_000 }, () => ({})) });
  expect(checks).not.toBeInstanceOf(MultiReply);
  expect(checks.units).toBe(checks.text.length);
});

it("each op of a batch has a result of its own", () => {
  const stat = {
    ...Object.fromEntries(numbers.map((name) => [name, 1])),
    ephemeralOwner: null,
  } as Stat;
  const reply = writeDone(7, { results: [new StatReply(7, "/a", stat), {}, { deleted: 3 }] });
  expect(JSON.parse(encodeReply(2, reply.text))).toMatchObject({
    id: 2,
    zxid: 7,
    results: [{ path: "/a", stat: { czxid: 1 } }, {}, { deleted: 3 }],
  });
  expect(encodeReply(3, writeDone(8, {}).text)).toBe('{"id":3,"zxid":8}');
});
