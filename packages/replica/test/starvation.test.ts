import { expect, it } from "vitest";
import { Starvation } from "../src/pace/starvation.ts";

it.each([
  { what: "a tight CPU limit", gapMs: () => 408, cpuMs: 8, pauseMs: 358 },
  { what: "a member that is only busy", gapMs: () => 408, cpuMs: 300, pauseMs: 0 },
  {
    what: "one long pause",
    gapMs: (at: number) => (at === 25 ? 60_000 : 50),
    cpuMs: 1,
    pauseMs: 0,
  },
  { what: "late timers", gapMs: () => 70, cpuMs: 1, pauseMs: 0 },
])("measures $pauseMs ms for $what", ({ gapMs, cpuMs, pauseMs }) => {
  const starvation = new Starvation(50);
  let now = 0;
  const measured = Array.from({ length: 40 }, (_, at) => {
    now += gapMs(at);
    starvation.tick(now, at * cpuMs);
    return starvation.endPeriod();
  });
  expect(Math.max(...measured)).toBe(pauseMs);
});
