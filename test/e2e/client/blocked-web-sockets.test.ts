/** A client uses HTTP in a network that blocks WebSockets, and later a WebSocket again. */
// @module-tag ci

import { type Copse, connect, type SessionState } from "@copse/client";
import { withLock } from "@copse/recipes/lock";
import { afterAll, beforeAll, expect, it } from "vitest";
import { HttpProxy } from "../../support/http-proxy.ts";
import { type Hub, startHub } from "../../support/hub.ts";
import { isFull } from "../../support/sizes.ts";

let hub: Hub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.destroy());

function stateOf(client: Copse, wanted: SessionState): Promise<void> {
  return new Promise((resolve) => {
    client.status.subscribe(({ state }) => state === wanted && resolve());
  });
}

async function behind(settings: Partial<HttpProxy>): Promise<{ proxy: HttpProxy; url: string }> {
  const proxy = Object.assign(new HttpProxy(hub.port), settings);
  return { proxy, url: `ws://127.0.0.1:${await proxy.listen()}` };
}

const proxies: [string, Partial<HttpProxy>][] = [
  ["refuses them", { upgrades: "refuse" }],
  ["never answers them", { upgrades: "swallow" }],
  ["refuses them and holds answers back", { upgrades: "refuse", isBuffering: true }],
];

it.each(isFull ? proxies : proxies.slice(0, 1))(
  "through a proxy that %s, everything works",
  async (what, settings) => {
    const { proxy, url } = await behind(settings);
    const copse = await connect(url, { sessionTimeoutMs: 15_000, connectTimeoutMs: 60_000 });
    const other = await connect(hub.url);
    const path = `/${what.replaceAll(" ", "-")}`;
    await copse.create(path, "0");
    const seen: string[] = [];
    const stop = copse.store(path).subscribe((value) => seen.push(value));
    await expect.poll(() => seen.at(-1)).toBe("0");
    for (let value = 1; value <= 50; value++) await other.set(path, String(value));
    await expect.poll(() => seen.at(-1)).toBe("50");
    expect(seen.map(Number)).toEqual([...seen].map(Number).sort((a, b) => a - b));
    const token = await withLock(copse, `${path}/lock`, {}, async (lock) => {
      expect((await other.children(`${path}/lock`)).children).toHaveLength(1);
      return lock.token;
    });
    expect(token).toBeGreaterThan(0);
    expect(proxy.passed).toBe(0);
    stop();
    await copse.close();
    await other.close();
    proxy.close();
  },
);

it("after a frame has reached another member, the client reconnects and keeps its lock", async () => {
  const { proxy, url } = await behind({ upgrades: "refuse" });
  const copse = await connect(url, { sessionTimeoutMs: 10_000 });
  await copse.create("/stray");
  await withLock(copse, "/stray-lock", {}, async ({ guard }) => {
    proxy.strays = 2;
    await Promise.all(["1", "2", "3"].map((value) => copse.set("/stray", value, { guard })));
  });
  expect(await copse.get("/stray")).toMatchObject({ data: "3", stat: { version: 3 } });
  expect(proxy.strays).toBe(0);
  expect(proxy.urls.length).toBeLessThan(30);
  await copse.close();
  proxy.close();
});

it("a new client does not wait for WebSockets that an earlier one had", {
  tags: "full",
}, async () => {
  const { proxy, url } = await behind({});
  await (await connect(url)).close();
  proxy.upgrades = "refuse";
  // A client that has lost a WebSocket tries nothing else for 30 s.
  const copse = await connect(url, { connectTimeoutMs: 25_000 });
  expect(await copse.exists("/")).not.toBeNull();
  expect(proxy.passed).toBe(1);
  await copse.close();
  proxy.close();
});

it("a short proxy error costs no connection, and during a long one the client waits between requests", {
  tags: "full",
}, async () => {
  const { proxy, url } = await behind({ upgrades: "refuse" });
  const copse = await connect(url, { sessionTimeoutMs: 60_000 });
  await copse.create("/moment", "0");
  const { opened } = proxy;
  // The client repeats a request twice before it asks whether the server has received it.
  for (const failures of [2, 3, 4]) {
    proxy.failures = failures;
    for (let value = 1; value <= 5; value++) await copse.set("/moment", String(value));
    expect([proxy.failures, proxy.opened]).toEqual([0, opened]);
    expect((await copse.get("/moment")).data).toBe("5");
  }
  proxy.failures = Number.POSITIVE_INFINITY;
  const written = copse.set("/moment", "6");
  const lost = new Promise<void>((resolve) => {
    copse.onState((state) => state === "suspended" && resolve());
  });
  await lost;
  const { failed } = proxy;
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  expect(proxy.failed - failed).toBeLessThan(60);
  proxy.failures = 0;
  await written;
  expect((await copse.get("/moment")).stat.version).toBe(16);
  await copse.close();
  proxy.close();
});

it("a proxy that refuses large bodies fails only those requests", { tags: "full" }, async () => {
  const { proxy, url } = await behind({ upgrades: "refuse", bodyBytesMax: 1_000_000 });
  const copse = await connect(url);
  await copse.create("/bodies", "0");
  const small = Array.from({ length: 30 }, (_, at) =>
    copse.create(`/bodies/${at}`, "x".repeat(60_000)),
  );
  const large = copse.set("/bodies", "x".repeat(1_020_000));
  const after = copse.set("/bodies", "after");
  await expect(large).rejects.toMatchObject({ code: "TOO_LARGE", outcome: "none" });
  expect((await after).version).toBe(1);
  expect(await Promise.all(small)).toHaveLength(30);
  expect(copse.state).toBe("connected");
  await copse.close();
  proxy.close();
});

it("two clients use WebSockets, also after a restart of the server", { tags: "full" }, async () => {
  const { proxy, url } = await behind({});
  const clients = await Promise.all([connect(url), connect(url), connect(url)]);
  proxy.pause();
  await Promise.all(clients.map((client) => stateOf(client, "suspended")));
  const failing = clients.map(
    ({ status }) =>
      new Promise<void>((resolve) => {
        // It may use the address that the hub advertises.
        status.subscribe(({ attempt, state }) => {
          if (attempt > 4 || state === "connected") resolve();
        });
      }),
  );
  await Promise.all(failing);
  proxy.resume();
  await Promise.all(clients.map((client) => client.connected()));
  expect(proxy.opened).toBe(0);
  for (const client of clients) await client.close();
  proxy.close();
});

it("when WebSockets work again, the client uses one, and keeps its session", async () => {
  const { proxy, url } = await behind({ upgrades: "refuse" });
  const copse = await connect(url);
  const session = copse.sessionId;
  await copse.create("/back", "x", { ephemeral: true });
  proxy.upgrades = "pass";
  await expect.poll(() => proxy.passed).toBe(2);
  expect((await copse.get("/back")).data).toBe("x");
  expect([copse.state, copse.sessionId]).toEqual(["connected", session]);
  await copse.close();
  proxy.close();
});

it("a proxy that closes silent connections after 20 s closes none", { tags: "full" }, async () => {
  const { proxy, url } = await behind({ idleMs: 20_000 });
  // By default, it sends a ping after 40 s.
  const copse = await connect(url, { sessionTimeoutMs: 120_000 });
  await copse.exists("/");
  const { pieces } = proxy;
  // There are no requests, so these messages only keep the connection open.
  await expect.poll(() => proxy.pieces).toBeGreaterThan(pieces);
  expect(proxy.passed).toBe(1);
  await copse.close();
  proxy.close();
});

it("HTTP takes over if no frame arrives, until a WebSocket delivers one", {
  tags: "full",
}, async () => {
  const { proxy, url } = await behind({ upgrades: "mute" });
  const copse = await connect(url, { readOnly: true, sessionTimeoutMs: 6_000 });
  const states: string[] = [];
  copse.onState((state) => states.push(state));
  await expect.poll(() => proxy.passed).toBe(2);
  expect(await copse.exists("/")).not.toBeNull();
  expect([states, proxy.opened]).toEqual([[], 1]);
  proxy.upgrades = "pass";
  await expect.poll(() => states).toEqual(["suspended", "connected"]);
  expect(proxy.opened).toBe(1);
  await copse.close();
  proxy.close();
});
