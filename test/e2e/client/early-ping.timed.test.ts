/** On real sockets, a call without an answer tells a slow download from a silent member. */
// @module-tag full

import { randomBytes } from "node:crypto";
import { connect } from "@copse/client";
import { expect, it, onTestFinished } from "vitest";
import { hostPorts, hostTransport } from "../../../packages/client/src/transport/host-ports.ts";
import { startHub } from "../../support/hub.ts";
import { Relay } from "../../support/relay.ts";

/** The early ping fails after 3 s, and the regular one after 7.5 s. */
const shortTimeoutMs = 15_000;

/** A host whose WebSocket can't be created falls back to HTTP. */
class RefusedWebSocket {
  constructor() {
    throw new Error("no WebSockets here");
  }
}

async function behindRelay(way = "a WebSocket", sessionTimeoutMs = shortTimeoutMs) {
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

it("leaves a silent connection early, after a download and beside another", async () => {
  const { line, copse } = await behindRelay();
  const other = await behindRelay();
  await other.copse.create("/large", randomBytes(700_000).toString("base64"));
  other.line.downloadBytesPerSecond = 100_000;
  other.copse.get("/large").catch(() => {});
  await copse.create("/large", randomBytes(400_000).toString("base64"));
  await copse.get("/large");
  line.changeAddress();
  const startedAt = performance.now();
  await copse.create("/small", "");
  expect(performance.now() - startedAt).toBeLessThan(5_000);
  expect(line.connections).toBe(2);
});

it("a download of 400 kB at 15 kB/s arrives over its first connection", async () => {
  const { line, copse } = await behindRelay("a WebSocket", 120_000);
  await copse.create("/large", randomBytes(400_000));
  line.downloadBytesPerSecond = 15_000;
  await Promise.all([copse.get("/large"), copse.create("/behind")]);
  expect(line.connections).toBe(1);
});

it("a download that can't fit into the session fails, and later calls go on", async () => {
  const { line, copse } = await behindRelay();
  await copse.create("/large", randomBytes(400_000));
  line.downloadBytesPerSecond = 15_000;
  const [read, behind] = [copse.get("/large"), copse.create("/behind")];
  await expect(read).rejects.toThrow("the link is too slow");
  await behind;
});
