/**
 * A server whose link is too slow for the load reports that its values are old. The news that it is
 * behind would arrive through the same link, so it must notice that by itself.
 */
// @module-tag full

import { connect, hostPorts } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { startEdge } from "../../support/edge.ts";
import { connectError } from "../../support/enough-time.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, type ServedHub, serve, until } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

const linkBytesPerSecond = 50_000;
/** Ten of these are written each second: twice what the link carries. */
const valueBytes = 10_000;
/** Five seconds behind, two until clients are told, and some for a busy machine. */
const ageMsMax = 12_000;

const relays: Relay[] = [];
afterEach(() => {
  killAll();
  for (const relay of relays.splice(0)) relay.close();
});

async function relayTo(port: number): Promise<string> {
  const relay = new Relay();
  relay.to = port;
  relays.push(relay);
  return `127.0.0.1:${await relay.listen()}`;
}

const hubWith = async (...flags: string[]): Promise<ServedHub> =>
  serve(temporaryFolder("slow-link"), await freePort(), ...flags);

const readiness = async (port: number): Promise<string> => {
  const answer = await fetch(`http://127.0.0.1:${port}/readyz`);
  return `${answer.status} ${await answer.text()}`;
};
const ready = (port: number): Promise<true> =>
  until(async () => (await readiness(port)).startsWith("200"));

/** Slows all relays down while `quick` gets writes, and watches `slow`. */
async function expectReport(quick: ServedHub, slow: { readonly port: number }): Promise<void> {
  await Promise.all([ready(quick.port), ready(slow.port)]);
  const writer = await connect(quick.url);
  const write = (): Promise<unknown> => writer.set("/", `${Date.now()} `.padEnd(valueBytes, "x"));
  await write();
  // It learns no other address, so it stays with the slow server.
  const url = `ws://127.0.0.1:${slow.port}`;
  const transport: typeof hostPorts.transport = (_, events) =>
    hostPorts.transport(`${url}/v1`, events);
  const reader = await connect(url, { readOnly: true, ports: { ...hostPorts, transport } });
  await reader.get("/", { atLeast: writer.zxid });
  const store = reader.store("/");
  store.subscribe(() => {});
  await store.ready();
  const ageMs = (): number => Date.now() - Number.parseInt(store.get(), 10);

  for (const relay of relays) relay.downloadBytesPerSecond = linkBytesPerSecond;
  const load = setInterval(() => void write().catch(() => {}), 100);
  try {
    // Near the limit, each batch that arrives makes the server ready again for a moment.
    const answer = await until(async () => {
      const text = await readiness(slow.port);
      return (text.startsWith("503") || ageMs() > ageMsMax) && text;
    });
    const unreadyAtMs = ageMs();
    expect(answer, `at ${unreadyAtMs} ms`).toMatch(/^503 .*behind the other members/s);
    await until(async () => reader.status.get().isStale === true || ageMs() > ageMsMax);
    console.log(`values were ${unreadyAtMs} ms old when unready, ${ageMs()} ms when marked stale`);
    expect(reader.status.get().isStale).toBe(true);
    const ports = { ...hostPorts, transport };
    expect((await connectError(url, { ports })).message).toContain("behind");
    expect(await readiness(quick.port)).toMatch(/^200/);

    for (const relay of relays) relay.downloadBytesPerSecond = Number.POSITIVE_INFINITY;
    await ready(slow.port);
    await until(async () => reader.state === "connected" && !reader.status.get().isStale);
    await until(async () => ageMs() < 1_000);
  } finally {
    clearInterval(load);
    await Promise.all([reader.close(), writer.close()]);
  }
}

it("[S16] a member on a slow link is not ready, and tells its readers", async () => {
  const ports = [await freePort(), await freePort(), await freePort()];
  const direct = ports.map((port) => `127.0.0.1:${port}`);
  const member = (at: number, addresses: readonly string[]): Promise<ServedHub> => {
    const peers = addresses.map((address, index) => `${index + 1}=${address}`).join(",");
    return hubWith("--id", `${at + 1}`, "--peer-listen", direct[at]!, "--peers", peers, "--found");
  };
  // The member with the higher id dials. Member 1 is behind a relay, and so is 2, but only the
  // links of member 3 are slowed down.
  const relayed = [await relayTo(ports[0]!), await relayTo(ports[1]!), direct[2]!];
  const [first] = await Promise.all([member(0, relayed), member(1, relayed)]);
  await ready(first.port);
  for (const relay of relays) relay.spareOpen();
  await expectReport(first, await member(2, relayed));
});

it("[S16] so does an edge on a slow link, and one that it feeds", { tags: "full" }, async () => {
  const peer = await freePort();
  const hub = await hubWith("--peer-listen", `127.0.0.1:${peer}`);
  const edge = await startEdge([await relayTo(peer)]);
  await expectReport(hub, await startEdge([edge.peer]));
});

it("[S16] so does a member with a slow link to etcd", { tags: "full" }, async () => {
  if (!hasEtcd("a slow link to etcd")) return;
  const { endpoints } = await EtcdProcesses.start(1);
  const on = (id: string, endpoint: string): Promise<ServedHub> =>
    hubWith("--id", id, "--order", `etcd://${endpoint}`, "--cluster", "slow");
  const quick = await on("1", endpoints);
  await ready(quick.port);
  await expectReport(quick, await on("2", await relayTo(Number(endpoints.split(":")[1]))));
});
