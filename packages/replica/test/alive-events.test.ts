import { expect, it } from "vitest";
import { AliveEvents } from "../src/sessions/alive-events.ts";

it("[S17] a crowd that is due at once gets its events over several ticks, one each", () => {
  const events = new AliveEvents({ tree: { zxid: 1 }, clock: { now: () => 0 } } as never);
  const sent: number[] = [];
  for (let number = 0; number < 5_000; number++)
    events.add({ send: () => sent.push(number) } as never);
  const counts = [9_000, 9_250, 9_500, 9_750].map((now) => {
    events.tick(now);
    return sent.length;
  });
  expect(counts).toEqual([2_048, 4_096, 5_000, 5_000]);
  expect(new Set(sent).size).toBe(5_000);
});
