/** What one visitor does with many connections or questions does not take the hub from others. */
// @module-tag ci

import { once } from "node:events";
import { constants, deflateRawSync } from "node:zlib";
import { afterEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { type Hub, openIdentityFile, startHub } from "../../support/hub.ts";
import { until } from "../../support/processes.ts";
import { type Message, RawClient } from "../../support/raw-client.ts";
import { frame, upgraded } from "../../support/raw-socket.ts";

const hubs: Hub[] = [];
const sockets: { destroy(): void }[] = [];
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const hub of hubs.splice(0)) await hub.destroy();
});

async function hubWith(settings: Parameters<typeof startHub>[0] = {}): Promise<Hub> {
  hubs.push(await startHub({ uws: null, ...settings }));
  return hubs.at(-1)!;
}

/**
 * A hub behind a proxy, on which visitors may write. It is founded on loopback, with an open root.
 */
async function exposed(settings: Parameters<typeof startHub>[0] = {}): Promise<Hub> {
  const first = await startHub({ uws: null });
  await (await RawClient.connect(first.url)).ask({ op: "close" });
  await first.stop();
  const behindProxy = { trustProxy: ["127.0.0.1"], identityFile: openIdentityFile(), uws: null };
  hubs.push(await startHub({ ...behindProxy, ...settings }, first.data));
  return hubs.at(-1)!;
}

const from = (address: string) => ({ "X-Forwarded-For": address });

async function clientAt({ url }: Hub, address: string, terms: Message = {}): Promise<RawClient> {
  const options = { headers: from(address), origin: "http://localhost" };
  // Like a browser, it compresses every message.
  const socket = new WebSocket(url, { ...options, perMessageDeflate: { threshold: 0 } });
  const client = await RawClient.over(socket);
  client.session = await client.ask({ op: "connect", ...terms });
  sockets.push({ destroy: () => socket.terminate() });
  return client.answering();
}

describe("[Y1] [Y5] questions to all members", () => {
  it("about a reserved znode are for admins", async () => {
    const visitor = await clientAt(await exposed(), "192.0.2.1", { readOnly: true });
    const asked = Array.from({ length: 300 }, () => ({ op: "subscribers", path: "/copse/config" }));
    const replies = await Promise.all(visitor.sendAll(asked).map((id) => visitor.reply(id)));
    expect(new Set(replies.map(({ error }) => error?.code))).toEqual(new Set(["NO_AUTH"]));
  });

  it("of one caller leave room for the others", async () => {
    const hub = await exposed();
    const [greedy, other] = [await clientAt(hub, "192.0.2.1"), await clientAt(hub, "192.0.2.2")];
    await greedy.ask({ op: "create", path: "/shop" });
    // It promises reports and sends none, so each question stays open.
    const silent = await clientAt(hub, "192.0.2.3", { reports: true });
    await silent.ask({ op: "subscribe", path: "/shop", scope: "node" });
    const question = { op: "subscribers", path: "/shop" };
    const ids = greedy.sendAll(Array.from({ length: 300 }, () => question));
    expect(await greedy.reply(ids.at(-1)!)).toMatchObject({ error: { code: "THROTTLED" } });
    expect(await other.ask(question)).toMatchObject({ silent: 1 });
  });
});

describe("[C4] [C13] messages of 2 kB that inflate to 2 MB", () => {
  const text = JSON.stringify({ id: 2, op: "exists", path: "/", more: "é".repeat(1_000_000) });
  const blocks = deflateRawSync(text, { finishFlush: constants.Z_SYNC_FLUSH }).subarray(0, -4);
  const connect = frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}'));
  const asPage = { Origin: "http://localhost", "Sec-WebSocket-Extensions": "permessage-deflate" };

  /** Returns a function that counts the messages that were answered. */
  async function sendFrom100(hub: Hub, address: string): Promise<() => number> {
    const headers = { ...asPage, ...from(address) };
    const all = await Promise.all(Array.from({ length: 100 }, () => upgraded(hub.port, headers)));
    sockets.push(...all);
    await Promise.all(all.map((socket) => socket.write(connect) && once(socket, "data")));
    let answered = 0;
    for (const socket of all) {
      socket.on("error", () => {}).once("data", () => answered++);
      socket.write(frame(1, blocks, { rsv: 0x40 }));
    }
    return () => answered;
  }

  it.each([
    ["a long write from another address", "192.0.2.2", "x".repeat(100_000)],
    ["a short write from the same address", "192.0.2.1", "x"],
  ])("take turns with %s", async (_what, address, data) => {
    const hub = await exposed({ budgets: { bytesPerSecond: 1e12, bytesBurst: 1e12 } });
    const editor = await clientAt(hub, address);
    const answered = await sendFrom100(hub, "192.0.2.1");
    expect(await editor.ask({ op: "create", path: "/shop", data })).toHaveProperty("stat");
    expect(answered()).toBeLessThan(50);
    await until(async () => answered() === 100);
  });

  it("wait when their address has used its bytes for the second", async () => {
    const hub = await exposed({ budgets: { bytesPerSecond: 100_000, bytesBurst: 5_000_000 } });
    const editor = await clientAt(hub, "192.0.2.2");
    const answered = await sendFrom100(hub, "192.0.2.1");
    await until(async () => answered() === 3);
    for (let count = 0; count < 30; count++)
      await editor.ask({ op: "create", path: `/${count}`, data: "x".repeat(20_000) });
    expect(answered()).toBeLessThan(6);
  });
});

describe("[U4] [C13] connections that subscribe to a large tree and never read", () => {
  async function fill(hub: Hub): Promise<RawClient> {
    const writer = await clientAt(hub, "192.0.2.2");
    await writer.ask({ op: "create", path: "/big" });
    for (let at = 0; at < 5_000; at += 1_000) {
      const paths = Array.from({ length: 1_000 }, (_, more) => `/big/${at + more}`);
      await writer.ask({ op: "multi", ops: paths.map((path) => ({ op: "create", path })) });
    }
    return writer;
  }
  const whole = { op: "subscribe", path: "/big", scope: "tree" };

  async function subscribeUnread(hub: Hub, count: number): Promise<RawClient> {
    const client = await clientAt(hub, "192.0.2.1", { readOnly: true });
    client.socket.pause();
    client.sendAll(Array.from({ length: count }, () => whole));
    return client;
  }

  it("hold little more than the low mark each, while another client gets its state", async () => {
    const hub = await hubWith({ isInsecure: true });
    const writer = await fill(hub);
    for (let count = 0; count < 6; count++) await subscribeUnread(hub, 900);
    await until(async () => hub.member.figures.subscriptions === 5_400);
    await writer.ask(whole);
    await writer.until((message) => message["nodes"]?.at(-1)?.path === "/big/999");
    expect(hub.member.figures.unsentBytes).toBeLessThan(6 * 1_300_000);
  });

  it("count their unfinished states against their address, and get them all if they read", async () => {
    const hub = await exposed({ budgets: { followedBytesPerAddress: 40_000 } });
    const writer = await fill(hub);
    const client = await subscribeUnread(hub, 30);
    expect(await writer.ask(whole)).toHaveProperty("sub");
    client.socket.resume();
    expect(await client.reply(31)).toMatchObject({ error: { code: "QUOTA_EXCEEDED" } });
    const accepted = client.received.filter(({ id, sub }) => id > 1 && sub !== undefined);
    expect(accepted.length).toBeGreaterThan(8);
    for (const { sub } of accepted)
      await client.until((one) => one["sub"] === sub && one["nodes"]?.at(-1)?.path === "/big/999");
  });
});

it.each([
  ["Java's HttpClient", 16_384],
  ["gorilla/websocket", 4_096],
])("[C5] 1 MiB in the fragments of %s is stored", async (_who, bytes) => {
  const client = await RawClient.connect((await hubWith()).url);
  const text = JSON.stringify({ id: 2, op: "create", path: "/a", data: "x".repeat(1_048_576) });
  for (let at = 0; at < text.length; at += bytes)
    client.socket.send(text.slice(at, at + bytes), { fin: at + bytes >= text.length });
  expect(await client.reply(2)).toMatchObject({ stat: { dataLength: 1_048_576 } });
});

it("[C2] an origin without a scheme is completed, and one with a path or a long port is refused", async () => {
  const { page } = await hubWith({
    origins: ["App.example.com"],
    identityFile: openIdentityFile(),
  });
  const answerTo = async (Origin: string, path = "/v1/znodes/"): Promise<unknown> => {
    const { status, headers } = await fetch(page + path, { headers: { Origin } });
    return [status, headers.get("access-control-allow-origin")];
  };
  expect(await answerTo("https://app.example.com")).toEqual([200, "https://app.example.com"]);
  expect(await answerTo("http://app.example.com")).toEqual([403, null]);
  const long = ["http://localhost/X", "http://localhost:X80", "http://X@localhost"];
  for (const origin of long.map((form) => form.replace("X", "0".repeat(5_000))))
    for (const path of ["/v1/znodes/", "/v1/http"])
      expect(await answerTo(origin, path)).toEqual([403, null]);
});
