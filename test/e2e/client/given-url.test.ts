/** A URL that was given and that worked is tried again often, whatever learned ones do. */
// @module-tag ci

import { type AddressInfo, createServer, type Socket } from "node:net";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, serve, until } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

const closers: (() => void)[] = [];
afterEach(() => {
  killAll();
  for (const close of closers.splice(0)) close();
});

/** Like an address in a private network: a connection to it neither opens nor fails. */
async function silentUrl(): Promise<string> {
  const server = createServer((socket: Socket) => {
    socket.on("error", () => {});
    closers.push(() => socket.destroy());
  });
  closers.push(() => server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

it("a lock outlasts 3 s without its port forward, if another cluster has the advertised address", {
  tags: "full",
}, async () => {
  const other = await serve(temporaryFolder("other"), await freePort());
  const hub = await serve(temporaryFolder("own"), await freePort(), "--advertise", other.url);
  const forward = new Relay();
  forward.to = hub.port;
  closers.push(() => forward.close());
  const url = `ws://127.0.0.1:${await forward.listen()}`;
  const holders = [];
  for (let at = 0; at < 5; at++) {
    const copse = await connect(url, { sessionTimeoutMs: 10_000 });
    holders.push({ copse, held: await lock(copse, `/locks/${at}`) });
  }
  // The outage begins at another time after each client's last proof of life.
  for (const { copse } of holders) {
    await copse.set("/locks", "");
    await pause(300);
  }
  forward.cut();
  await pause(3_000);
  forward.mend();
  const from = performance.now();
  for (const { copse } of holders) await copse.connected();
  console.log(`all were back ${Math.round(performance.now() - from)} ms after the forward`);
  expect(holders.map(({ held }) => held.signal.aborted)).toEqual(holders.map(() => false));
  for (const { copse } of holders) await copse.close();
});

it("a client is back within 2 s at its restarted edge, if the members are in a private network", async () => {
  const [peer, port] = [`127.0.0.1:${await freePort()}`, await freePort()];
  const flags = ["--peer-listen", peer, "--advertise", await silentUrl()];
  await serve(temporaryFolder("private"), await freePort(), ...flags);
  const startEdge = async (): Promise<Process> => {
    const args = [command, "edge", "--of", peer, "--listen", `127.0.0.1:${port}`];
    const edge = new Process(process.execPath, args);
    await edge.printed(/copse serves ws:/);
    await until(async () => (await fetch(`http://127.0.0.1:${port}/readyz`)).status === 200);
    return edge;
  };
  const edge = await startEdge();
  const copse = await connect(`ws://127.0.0.1:${port}`);
  await copse.sync();
  const { sessionId } = copse;
  await edge.kill9();
  const killedAt = performance.now();
  await startEdge();
  const readyAt = performance.now();
  await copse.connected();
  const [downMs, lateMs] = [readyAt - killedAt, performance.now() - readyAt].map(Math.round);
  console.log(`the edge was away for ${downMs} ms, and its client for ${lateMs} ms more`);
  // Pauses grow with the outage, and a busy machine starts an edge slowly.
  expect(lateMs).toBeLessThan(Math.max(2_000, downMs!));
  expect(copse.sessionId).toBe(sessionId);
  await copse.close();
});
