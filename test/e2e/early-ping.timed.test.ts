/** On real sockets, a call without an answer tells a slow download from a silent member. */
import { randomBytes } from "node:crypto";
import { connect } from "@copse/client";
import { expect, it, onTestFinished } from "vitest";
import { hostPorts, hostTransport } from "../../packages/client/dist/transport/host-ports.js";
import { startHub } from "../support/hub.ts";
import { Relay } from "../support/relay.ts";

/** The early ping fails after 3 s, and the regular one after 7.5 s. */
const sessionTimeoutMs = 15_000;

/** A host whose WebSocket can't be created falls back to HTTP. */
class RefusedWebSocket {
  constructor() {
    throw new Error("no WebSockets here");
  }
}

async function behindRelay(way = "a WebSocket") {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const line = new Relay();
  onTestFinished(() => line.close());
  line.to = Number(new URL(hub.url).port);
  const ports = { ...hostPorts, transport: hostTransport(RefusedWebSocket as never) };
  const options = { sessionTimeoutMs, ...(way === "HTTP" && { ports }) };
  const copse = await connect(`ws://127.0.0.1:${await line.listen()}`, options);
  onTestFinished(() => copse.close());
  return { hub, line, copse };
}

it.each(["a WebSocket", "HTTP"])("keeps %s while a write waits behind a change", async (way) => {
  const { hub, line, copse } = await behindRelay(way);
  const states: string[] = [];
  copse.onState((state) => void (state === "suspended" && states.push(state)));
  const writer = await connect(hub.url);
  onTestFinished(() => writer.close());
  await writer.create("/large", "");
  const store = copse.store("/large");
  onTestFinished(store.subscribe(() => {}));
  await store.ready();
  line.downloadBytesPerSecond = 100_000;
  await writer.set("/large", randomBytes(400_000).toString("base64"));
  const startedAt = performance.now();
  await copse.create("/small", "");
  expect(performance.now() - startedAt).toBeGreaterThan(3_500);
  expect(states).toEqual([]);
});

it("keeps the connection if a download begins after the early ping", async () => {
  const { line, copse } = await behindRelay();
  await copse.create("/large", randomBytes(400_000).toString("base64"));
  line.delayMs = 800;
  const startedAt = performance.now();
  const download = copse.get("/large");
  line.downloadBytesPerSecond = 100_000;
  await download;
  expect(performance.now() - startedAt).toBeGreaterThan(3_500);
  expect(line.connections).toBe(1);
});

it("leaves a silent connection early, also after a download", async () => {
  const { line, copse } = await behindRelay();
  await copse.create("/large", randomBytes(400_000).toString("base64"));
  await copse.get("/large");
  line.changeAddress();
  const startedAt = performance.now();
  await copse.create("/small", "");
  expect(performance.now() - startedAt).toBeLessThan(5_000);
  expect(line.connections).toBe(2);
});
