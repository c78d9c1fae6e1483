/** A worker keeps its lock while its own work fills Node's thread pool. */
// @module-tag full

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { startHolder } from "../../support/bound-holder.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

afterEach(killAll);

it.each([
  ["the hub's name", []],
  ["one address for each name", ["--no-network-family-autoselection"]],
])("through a compressed change, a block and a lost connection, with %s", async (_, flags) => {
  const relay = Object.assign(new Relay(), { to: await freePort() });
  const urls = `ws://localhost:${await relay.listen()}`;
  // Otherwise the client would learn an address that needs no look-up.
  const hub = await serve(temporaryFolder("pool"), relay.to, "--advertise", urls);
  const operator = await connect(hub.url);
  await operator.create("/followed", "first");
  // One thread of hashes leaves the other core to the hub.
  const env = { UV_THREADPOOL_SIZE: "1" };
  const worker = await startHolder(
    { urls, sessionTimeoutMs: 4_000 },
    { env, node: [process.execPath, ...flags] },
  );
  await worker.does("follow /followed, hash 2000");
  await operator.set("/followed", "long ".repeat(1_200));
  await worker.printed(/follows 6000/);
  expect(await worker.does("block 5000, write")).toBe("held");
  await worker.begin("suspended, write");
  relay.cut();
  relay.mend();
  expect(await worker.outcome()).toBe("held");
  await operator.close();
  relay.close();
});
