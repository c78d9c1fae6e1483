// @module-tag ci

import { expect, it } from "vitest";
import { runLateGreetings } from "./late-greetings.ts";

it("a stored reply to a repeated write does not extend the session", async () => {
  for (let seed = 1; seed <= 30; seed++) {
    const { failure } = await runLateGreetings(seed);
    expect(failure, `seed ${seed}`).toBeNull();
  }
});
