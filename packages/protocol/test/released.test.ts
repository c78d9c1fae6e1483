/** Calls that worked with released versions. */
import { expect, it } from "vitest";
import { encodeWrite, jsonReplies, madeValue, type Stat, StatReply } from "../src/index.ts";

it("encodeWrite can be given to map", () => {
  const set = { op: "set", path: "/a", value: madeValue("x", 1, false), version: -1 } as const;
  expect([set].map(encodeWrite)).toEqual(['{"op":"set","path":"/a","data":"x"}']);
});

it("jsonReplies returns the reply to a write as text", () => {
  const reply = new StatReply(7, null, { ephemeralOwner: null } as Stat);
  expect(jsonReplies.reply(1, jsonReplies.written(reply))).toBe(`{"id":1${reply.text}}`);
});
