/** Calls that worked with released versions. */
import { expect, it } from "vitest";
import {
  decodeWrite,
  encodeWrite,
  jsonReplies,
  madeValue,
  noLimits,
  type Stat,
  StatReply,
  type Write,
} from "../src/index.ts";

it("encodeWrite can be given to map", () => {
  const set = { op: "set", path: "/a", value: madeValue("x", 1, false), version: -1 } as const;
  expect([set].map(encodeWrite)).toEqual(['{"op":"set","path":"/a","data":"x"}']);
});

it("writes have the same text, on which stored fingerprints depend", () => {
  const acl = '[{"perms":["read"],"scheme":"world","id":"anyone"}]';
  const ops = [
    `{"op":"create","path":"/é","data":"a\\"b","ephemeral":true,"sequential":true,"acl":${acl},"parents":true}`,
    '{"op":"create","path":"/a","container":true,"counter":3}',
    '{"op":"create","path":"/a","data64":"/w==","ttl":5}',
    '{"op":"set","path":"/a","data":"","version":0}',
    '{"op":"delete","path":"/a","recursive":true,"version":2}',
    `{"op":"setAcl","path":"/a","acl":${acl},"default":${acl},"version":1}`,
    '{"op":"check","path":"/a"}',
  ];
  for (const text of [...ops, `{"op":"multi","ops":[${ops.join()}]}`])
    expect(encodeWrite(decodeWrite(JSON.parse(text), noLimits) as Write)).toBe(text);
});

it("jsonReplies returns the reply to a write as text", () => {
  const reply = new StatReply(7, null, { ephemeralOwner: null } as Stat);
  expect(jsonReplies.reply(1, jsonReplies.written(reply))).toBe(`{"id":1${reply.text}}`);
});
