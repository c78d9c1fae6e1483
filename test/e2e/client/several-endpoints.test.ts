/** A client has several URLs, and some servers accept connections but never answer. */
// @module-tag ci

import { createServer, type Server } from "node:net";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

const silent: Server[] = [];

async function silentUrl(): Promise<string> {
  const port = await freePort();
  const server = createServer(() => {});
  silent.push(server);
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  return `ws://127.0.0.1:${port}`;
}

afterAll(async () => {
  for (const server of silent) server.close();
  await killAll();
});

it("a client with dead URLs connects in seconds, and keeps its lock when its connection breaks", async () => {
  const hub = await serve(temporaryFolder("several"), await freePort());
  const relay = new Relay();
  relay.to = hub.port;
  const live = `ws://127.0.0.1:${await relay.listen()}`;
  const dead = [await silentUrl(), await silentUrl(), await silentUrl()];
  const begun = performance.now();
  const client = await connect([...dead, live]);
  const held = await lock(client, "/locks/a");
  // It may soon be connected again, at the address that it learned from the hub.
  const suspended = new Promise<void>((resolve) => {
    client.onState((state) => state === "suspended" && resolve());
  });
  relay.cut();
  await suspended;
  relay.mend();
  await client.connected();
  expect(held.signal.aborted).toBe(false);
  expect(performance.now() - begun).toBeLessThan(25_000);
  await client.close();
  relay.close();
});
