/** A process may pause between its connect and the reply, for longer than the new session lasts. */
import { type ClientPorts, Copse } from "@copse/client";
import { testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { ownPorts } from "../../support/own-ports.ts";

const timeoutMs = 4_000;

it.each(["first", "second"])("a client outlasts a pause in its %s connect", async (which) => {
  const hub = await testEnsemble();
  const link = ownPorts((await hub.connect()).clock as ClientPorts, 10);
  let mustFreeze = which === "first";
  const transport: ClientPorts["transport"] = (url, events) =>
    link.ports.transport(url, {
      ...events,
      opened: () => {
        events.opened();
        if (mustFreeze) link.freeze();
        mustFreeze = false;
      },
    });
  const ports = { ...link.ports, transport };
  const copse = new Copse(["ws://member-1"], { ports, sessionTimeoutMs: timeoutMs });
  // A look at the state is what finds the session's end.
  copse.addEventListener("identities", () => copse.state);
  if (which === "second") {
    await hub.until(copse.connected());
    link.unplug();
    await hub.advance(timeoutMs);
    mustFreeze = true;
    link.heal();
  }
  const states: string[] = [];
  copse.onState((state) => states.push(state));
  let isAnswered = false;
  void copse.get("/").then(() => (isAnswered = true));
  await hub.advance(10 * timeoutMs);
  expect([link.isFrozen, states]).toEqual([true, []]);
  link.heal();
  await hub.advance(10 * timeoutMs);
  expect(isAnswered).toBe(true);
  expect(states).toEqual(which === "first" ? ["expired", "connected"] : ["connected"]);
  await hub.until(copse.close());
});

it("a client keeps its new session if keep.save reads the state", async () => {
  const hub = await testEnsemble();
  const { ports } = ownPorts((await hub.connect()).clock as ClientPorts);
  await hub.advance(timeoutMs);
  const saved: unknown[] = [];
  const keep = { load: () => null, save: (key: unknown) => void saved.push([key, copse.state]) };
  const copse: Copse = new Copse(["ws://member-1"], { ports, keep });
  await hub.advance(timeoutMs);
  expect([copse.state, saved.length]).toEqual(["connected", 1]);
  await hub.until(copse.close());
});
