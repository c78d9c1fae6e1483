/** A barrier holds clients until it is lowered. */

import { barrier } from "@copse/recipes/barrier";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, peek, quiet } from "../../support/recipe-clients.ts";

describe("a barrier", () => {
  it("holds all clients until it is lowered, and an ephemeral one ends with its session", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    const gate = barrier(clients[0]!, "/gates/a");
    await gate.passed();
    expect([await gate.raise(), await gate.raise()]).toEqual([true, false]);
    const passed = clients.slice(1).map((copse) => barrier(copse, "/gates/a").passed());
    const states = passed.map((promise) => peek(promise.then(() => "through")));
    await quiet(clients);
    expect(states.map((state) => state())).toEqual([null, null, null]);
    await expect(hub.until(gate.passed({ waitMs: 1 }))).rejects.toMatchObject({ code: "TIMEOUT" });
    expect([await gate.lower(), await gate.lower()]).toEqual([true, false]);
    await Promise.all(passed);
    await gate.raise();
    const leaving = barrier(clients[3]!, "/gates/a").passed();
    await quiet(clients.slice(0, 3));
    await clients[3]!.close();
    // A wait that ends earlier does not pass.
    await expect(leaving).rejects.toMatchObject({
      code: expect.stringMatching(/CLOSED|SESSION_EXPIRED/),
    });
    await gate.lower();
    await gate.raise({ ephemeral: true });
    const last = barrier(clients[1]!, "/gates/a").passed();
    await clients[0]!.close();
    await last;
  });
});

describe("a wait", () => {
  it("at a barrier ignores that it was lowered earlier, during a lost connection", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const gate = barrier(other, "/gate");
    await gate.raise();
    await copse.sync();
    hub.dropConnections(copse);
    hub.cutOff(copse);
    await gate.lower();
    await gate.raise();
    const passed = peek(
      barrier(copse, "/gate")
        .passed()
        .then(() => "passed"),
    );
    hub.heal();
    await hub.until(copse.connected());
    await quiet([copse]);
    expect(passed()).toBeNull();
    await gate.lower();
    await quiet([copse]);
    expect(passed()).toBe("passed");
  });
});
