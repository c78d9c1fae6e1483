import { expect, it } from "vitest";
import { Loop } from "../src/loop.ts";

it("asks a source for each input when its turn comes, and keeps later inputs behind it", () => {
  const turns: (() => void)[] = [];
  const received: number[] = [];
  const clock = { now: () => received.length, wall: () => 0 };
  const loop = new Loop({ clock, schedule: (run) => turns.push(run), trace: null }, { note() {} });
  const idle = () => false;
  loop.connect({
    ...{ begin: idle, flush: idle, isWaiting: idle, work: idle, send: idle, hasWork: idle },
    receive: (input) => received.push(input.kind === "performed" ? input.number : -1),
  });
  let made = 0;
  loop.submit(() => (made < 500 ? { kind: "performed", number: made++ } : null));
  for (let number = 500; number < 1_000; number++) loop.submit({ kind: "performed", number });
  turns.shift()!();
  expect([made, received.length]).toEqual([64, 64]);
  while (turns.length > 0) turns.shift()!();
  expect(received).toEqual(Array.from({ length: 1_000 }, (_, at) => at));
});
