import { type Message, message } from "@copse/raft";
import { expect, it } from "vitest";
import { RepeatedAcks } from "../src/consensus/repeated-acks.ts";

const ack = (more: Partial<Message> = {}) =>
  message("append-reply", { to: 1, term: 2, index: 7, ...more });

it("delays a repetition until the tick, because the first may be lost", () => {
  const acks = new RepeatedAcks();
  expect([ack(), ack(), ack()].map((one) => acks.delay(one))).toEqual([false, true, true]);
  expect([acks.release(), acks.release()]).toEqual([ack(), null]);
  expect(acks.delay(ack())).toBe(false);
});

it("sends all news at once, in place of the repetition", () => {
  for (const news of [{ index: 8 }, { term: 3 }, { to: 2 }, { isRejected: true }]) {
    const acks = new RepeatedAcks();
    const delayed = [ack(), ack(), ack(news), ack()].map((one) => acks.delay(one));
    expect([news, delayed, acks.release()]).toEqual([news, [false, true, false, false], null]);
  }
});
