/** A member with the same recorded inputs sends the same messages and reaches the same state. */
import type { Input } from "@copse/replica";
import { digestOf } from "@copse/tree";
import { expect, it } from "vitest";
import { asked, RecordedMember } from "../../support/recorded-member.ts";

it("returns the same messages for the same inputs", async () => {
  const first = new RecordedMember();
  let at = 0;
  const tick = (): Promise<void> => {
    at += 100;
    return first.give(at, { kind: "tick" });
  };
  for (let ticks = 0; ticks < 5; ticks++) await tick();
  for (const connection of [1, 2]) {
    await first.give(at, { kind: "opened", connection, address: "127.0.0.1" });
    await first.give(at, asked(connection, { id: 1, op: "connect" }));
  }
  await first.give(at, asked(2, { id: 2, op: "subscribe", path: "/", scope: "tree" }));
  for (let id = 2; id < 60; id++) {
    const path = "/job-";
    await first.give(
      at,
      asked(1, { id, op: "create", path, sequential: true, ephemeral: id % 3 === 0 }),
    );
    if (id % 10 === 0) await tick();
  }
  await first.give(at, { kind: "closed", connection: 1 });
  for (let ticks = 0; ticks < 400; ticks++) await tick();
  expect(first.sent.join("\n")).toContain('"change":"deleted"');

  const second = new RecordedMember();
  for (const recorded of first.inputs)
    await second.give(recorded.at, JSON.parse(recorded.input) as Input);
  expect(second.sent).toEqual(first.sent);
  expect(digestOf(second.member.tree)).toBe(digestOf(first.member.tree));
});

it("[M2] a read does not see later writes, however short turns are", async () => {
  const member = new RecordedMember(2);
  for (let ticks = 1; ticks < 30; ticks++) await member.give(ticks * 100, { kind: "tick" });
  await member.give(3_000, { kind: "opened", connection: 1, address: "127.0.0.1" });
  await member.give(3_000, asked(1, { id: 1, op: "connect" }));
  await member.give(
    3_000,
    asked(1, [
      { id: 2, op: "create", path: "/a", data: "first" },
      { id: 3, op: "get", path: "/a" },
      { id: 5, op: "set", path: "/a", data: "second" },
      { id: 6, op: "create", path: "/b" },
    ]),
  );
  for (let ticks = 31; ticks < 40; ticks++) await member.give(ticks * 100, { kind: "tick" });
  const replies = member.sent.join("\n");
  expect(replies).toMatch(/"id":3,[^}]*"data":"first"/);
  expect(replies).toMatch(/"id":6,/);
});
