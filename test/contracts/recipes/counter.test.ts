/** A counter loses no addition. */

import { counter } from "@copse/recipes/counter";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf } from "../../support/recipe-clients.ts";

describe("a counter", () => {
  it("loses no addition, however many clients add, and refuses data that is not an integer", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    const numbers = clients.map((copse) => counter(copse, "/stats/visits"));
    expect(await numbers[0]!.get()).toBe(0);
    const adding = Promise.all(
      numbers.map(async (number, at) =>
        Promise.all(Array.from({ length: 10 }, () => number.add(at - 1))),
      ),
    );
    let isOver = false;
    adding.finally(() => {
      isOver = true;
    });
    while (!isOver) await hub.advance(50);
    await adding;
    expect(await numbers[3]!.get()).toBe(20);
    await expect(numbers[0]!.add(0.5)).rejects.toMatchObject({ code: "SCHEMA" });
    await expect(numbers[0]!.add(Number.MAX_SAFE_INTEGER)).rejects.toMatchObject({
      code: "SCHEMA",
    });
    await clients[0]!.set("/stats/visits", "many");
    await expect(numbers[1]!.get()).rejects.toMatchObject({ code: "SCHEMA" });
    await expect(numbers[1]!.add(1)).rejects.toMatchObject({ code: "SCHEMA" });
  });
});
