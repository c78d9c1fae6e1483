/** The GETs of a simulated reader fail as real GETs do. */
import type { ClientPorts } from "@copse/client";
import { type TestEnsemble, testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

function get(hub: TestEnsemble, query: string, signal: AbortSignal): Promise<Response> {
  const ports = hub.openReader().clock as ClientPorts;
  return ports.fetch!(`http://member-1/v1/znodes/${query}`, { signal });
}

it("a GET fails while its member is down", async () => {
  await using hub = await testEnsemble();
  hub.kill("1");
  await expect(hub.until(get(hub, "", new AbortController().signal))).rejects.toThrow(
    "fetch failed",
  );
});

it("a GET that is aborted on its way holds no connection of the member", async () => {
  await using hub = await testEnsemble();
  const counts: number[] = [];
  for (const isAborted of [true, false]) {
    const caller = new AbortController();
    // The abort or the end of the hub rejects it.
    get(hub, "none?wait=20s", caller.signal).catch(() => {});
    if (isAborted) caller.abort();
    await hub.advance(1_000);
    counts.push(hub.member().figures.connections);
  }
  expect(counts).toEqual([0, 1]);
});
