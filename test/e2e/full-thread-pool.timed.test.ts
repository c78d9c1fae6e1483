/** A worker keeps its lock while its own work fills Node's thread pool. */
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { startHolder } from "../support/bound-holder.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";
import { Relay } from "../support/relay.ts";

afterAll(killAll);

it("through a compressed change, a block and a lost connection, with the hub's name", async () => {
  const hub = await serve(temporaryFolder("pool"), await freePort());
  const operator = await connect(hub.url);
  await operator.create("/followed", "first");
  const relay = Object.assign(new Relay(), { to: hub.port });
  const urls = `ws://localhost:${await relay.listen()}`;
  // One thread of hashes leaves the other core to the hub.
  const env = { UV_THREADPOOL_SIZE: "1" };
  const worker = await startHolder({ urls, sessionTimeoutMs: 4_000 }, { env });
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
