/** Fingerprints are those of the first release, so that a repeated write finds its reply. */
import { decodeWrite, isRefusal, noLimits, type Write } from "@copse/protocol";
import { encodeOperation, printOf } from "@copse/tree";
import { expect, it } from "vitest";
import { olderPrints } from "../src/requests/older-prints.ts";

const controls = (count: number): string => "\u0001".repeat(count);

/** Results of build 2fcb366. */
const released: readonly (readonly [number, Record<string, unknown>])[] = [
  [8549441460657913, { op: "create", path: "/a", data: controls(100) }],
  [8951590731779320, { op: "set", path: "/a", data: controls(5_000), version: 3 }],
  [
    713098080215670,
    { op: "set", path: "/a", data64: Buffer.from(controls(100)).toString("base64") },
  ],
  [
    8077024364740213,
    {
      op: "multi",
      ops: [
        { op: "create", path: "/m", data: controls(100) },
        { op: "set", path: "/m", data: "x" },
      ],
    },
  ],
  [7757270218494298, { op: "set", path: "/a", data: "x".repeat(5_000) }],
  [2234212206438713, { op: "set", path: "/a", data64: "/w==" }],
];

it.each(released)("finds the reply of a write: %i", (print, message) => {
  const write = decodeWrite(message, noLimits);
  expect(isRefusal(write)).toBe(false);
  expect(olderPrints(write as Write, [])).toContain(print);
});

it("finds the reply of an auth by the identity that its credential proves", () => {
  const identities = [{ scheme: "digest", id: "ann:x" }];
  expect(olderPrints({ op: "auth", identities }, [])).toEqual([6704440639921605]);
});

it("finds the reply of a returnJob that a build without the field crashed has stored", () => {
  const plain = { op: "returnJob", path: "/q", name: "job-0000000000" };
  const stored = printOf(encodeOperation(decodeWrite(plain, noLimits) as Write), []);
  const repeated = decodeWrite({ ...plain, crashed: true }, noLimits) as Write;
  expect(olderPrints(repeated, [])).toContain(stored);
});
