import { expect, it } from "vitest";
import { Intake } from "../src/connections/intake.ts";
import { Turn } from "../src/connections/turn.ts";

it("each turn serves some of a crowd that waits, the longest waiting first", () => {
  let now = 0;
  const clock = { now: () => now, wall: () => now };
  const turn = new Turn(clock);
  const intake = new Intake({ clock, turn } as never);
  const served: number[] = [];
  const crowd = Array.from({ length: 20_000 }, (_, number) => number);
  for (const number of crowd)
    intake.later({
      // A look at a connection takes half a microsecond, and its request twenty.
      get unanswered() {
        now += 0.000_5;
        return { inbox: [] };
      },
      pump: () => {
        now += 0.02;
        served.push(number);
      },
    } as never);
  for (let turns = 0; turns < 150; turns++) {
    turn.begin(4);
    intake.work();
  }
  expect(served).toEqual(crowd);
});
