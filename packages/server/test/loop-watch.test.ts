/** A blocked loop is reported, and a slow start is not. */
import { expect, it } from "vitest";
import { LoopWatch } from "../src/alarms/loop-watch.ts";

it("measures from the first tick", () => {
  const loop = new LoopWatch(50);
  loop.look(5_000);
  expect(loop.why).toBeNull();
  loop.look(7_050);
  expect(loop.why).toBe("the event loop was blocked for 2.0 s");
});
