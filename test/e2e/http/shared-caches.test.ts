/** The guide's settings for caches, with the real nginx and Varnish. */
// @module-tag ci

import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createConnection } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { connect } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { expect, it, onTestFinished } from "vitest";
import { HttpProxy } from "../../support/http-proxy.ts";
import { nativeUws, startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { startCache } from "../../support/shared-cache.js";
import { transports } from "../../support/transports.ts";
import { asSuper, forVisitors } from "../../support/visitors.ts";
import { copseOffline } from "../../support/written-hub.ts";

async function carriesReaders(kind: "nginx" | "varnish", keptMs: number): Promise<void> {
  const origins = ["https://a.example.com", "https://b.example.com"];
  const hub = await startHub({ ...forVisitors, sharedCacheMs: 2_000, origins });
  const [counter, port] = [new HttpProxy(hub.port), await freePort()];
  onTestFinished(await startCache(kind, port, await counter.listen()));
  const url = `http://127.0.0.1:${port}`;
  const writer = await connect(url, asSuper);
  expect(counter.passed).toBe(1);
  await writer.create("/web", "0");
  const visit = () => {
    const reader = openReader(url, { transport: "http" });
    onTestFinished(reader.close);
    const store = reader.store("/web");
    store.subscribe(() => {});
    return store;
  };
  const stores = Array.from({ length: 100 }, visit);
  const allShow = (text: string) =>
    expect.poll(() => stores.every((store) => store.get() === text)).toBe(true);
  await allShow("0");
  const large = "long ".repeat(2_000);
  for (const text of ["1", "", "2", "", large]) {
    const before = counter.urls.length;
    await (text === "" ? writer.delete("/web") : writer.update("/web", () => text));
    await allShow(text);
    expect(counter.urls.length - before).toBeLessThanOrEqual(20);
  }
  const waiting = { headers: { "If-None-Match": '"1"' }, signal: AbortSignal.timeout(20_000) };
  expect(await (await fetch(`${url}/v1/znodes/web?wait=50s`, waiting)).text()).toBe(large);
  const first = (headers = {}) => fetch(`${url}/v1/znodes/web?after=`, { headers });
  await expect.poll(async () => (await (await first()).json()).data).toBe(large);
  for (const Origin of origins)
    expect((await first({ Origin })).headers.get("access-control-allow-origin")).toBe("*");
  expect((await first({ "Accept-Encoding": "identity" })).headers.has("content-encoding")).toBe(
    false,
  );
  await writer.close();
  counter.close();
  await hub.destroy();
  // Only time makes the kept answer stale.
  await pause(keptMs);
  const late = visit();
  await late.ready();
  expect(late.get()).toBe(large);
}

it("nginx merges the requests of readers, and serves a visitor while the hub is down", {
  tags: "full",
}, async () => {
  mayUse("nginx", ["nginx", "nginx"]);
  await carriesReaders("nginx", 4_000);
});

it("Varnish does the same", { tags: "full" }, async () => {
  mayUse("Varnish", ["varnishd", "varnish"]);
  await carriesReaders("varnish", 14_000);
});

/** Returns the cache's port. */
async function cacheFor(kind: "nginx" | "varnish", hubPort: number): Promise<number> {
  mayUse(kind, kind === "nginx" ? ["nginx", "nginx"] : ["varnishd", "varnish"]);
  const port = await freePort();
  onTestFinished(await startCache(kind, port, hubPort));
  return port;
}

/** The statuses that ten new visitors get at one time. */
async function statusesAt(port: number): Promise<number[]> {
  const visit = async (): Promise<number> => {
    const signal = AbortSignal.timeout(10_000);
    const answer = await fetch(`http://127.0.0.1:${port}/v1/znodes/config?after=`, { signal });
    await answer.text();
    return answer.status;
  };
  return [...new Set(await Promise.all(Array.from({ length: 10 }, visit)))];
}

async function withdrawsRight(
  kind: "nginx" | "varnish",
  statedMs: number,
  openPages: number,
): Promise<void> {
  const hub = await startHub({ ...forVisitors, sharedCacheMs: 1_000 });
  const writer = await connect(hub.url, asSuper);
  onTestFinished(() => writer.close().then(hub.destroy));
  await writer.create("/config", "public");
  const port = await cacheFor(kind, hub.port);
  const stores = Array.from({ length: openPages }, () => {
    const reader = openReader(`http://127.0.0.1:${port}`, { transport: "http" });
    onTestFinished(reader.close);
    return reader.store("/config");
  });
  for (const store of stores) store.subscribe(() => {});
  if (openPages > 0) await expect.poll(() => hub.member.figures.watches).toBeGreaterThan(1);
  expect(await statusesAt(port)).toEqual([200]);
  await writer.setAcl("/config", [{ scheme: "world", id: "anyone", perms: ["admin"] }]);
  // The guide promises a time.
  await pause(statedMs + 100);
  for (let wave = 0; wave < 5; wave++) expect(await statusesAt(port)).toEqual([401]);
  const notDenied = (): number => stores.filter(({ status }) => status !== "denied").length;
  await expect.poll(notDenied, { timeout: 60_000 - statedMs }).toBe(0);
}

it("behind nginx, new visitors lose a withdrawn right in the stated time", () =>
  withdrawsRight("nginx", 2_000, 0));
it("so do open pages", { tags: "full" }, () => withdrawsRight("nginx", 2_000, 100));
it("so do both behind Varnish", { tags: "full" }, () => withdrawsRight("varnish", 11_000, 100));

it("Varnish serves all visitors while the hub hangs", { tags: "full" }, async () => {
  onTestFinished(killAll);
  const [folder, hubPort] = [temporaryFolder("hanging"), await freePort()];
  await copseOffline("init", folder, "--advertise", "wss://copse.example.com");
  const config = join(folder, "copse.json");
  const settings = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(config, JSON.stringify({ ...settings, sharedCacheMs: 1_000 }));
  const hub = await serve(
    join(folder, "data"),
    hubPort,
    "--config",
    config,
    "--admin-listen",
    "127.0.0.1:0",
  );
  const port = await cacheFor("varnish", hubPort);
  await expect.poll(() => statusesAt(port)).toEqual([200]);
  hub.process.child.kill("SIGSTOP");
  // Beyond the usual grace of 10 s.
  for (let second = 0; second < 16; second++) {
    await pause(1_000);
    expect(await statusesAt(port), `after ${second} s`).toEqual([200]);
  }
});

for (const transport of transports)
  it(`Varnish closes a pipe that ${transport} has not upgraded`, { tags: "full" }, async () => {
    const hub = await startHub({
      ...forVisitors,
      uws: transport === "uws" ? await nativeUws() : null,
    });
    onTestFinished(hub.destroy);
    const port = await cacheFor("varnish", hub.port);
    const client = await connect(`ws://127.0.0.1:${port}`, { readOnly: true });
    expect(hub.member.figures.connections).toBe(1);
    await client.close();
    for (const path of ["/v1", "/v1/znodes/web"])
      for (const connection of ["keep-alive", "upgrade"]) {
        const socket = createConnection(port, "127.0.0.1").on("error", () => {});
        const closed = new Promise((resolve) => socket.on("close", resolve));
        const head = `GET ${path} HTTP/1.1\r\nHost: localhost\r\n`;
        let received = "";
        socket.on("data", (chunk) => (received += chunk));
        socket.write(`${head}Upgrade: websocket\r\nConnection: ${connection}\r\n\r\n`);
        await once(socket, "data");
        socket.write(`${head}X-Forwarded-For: 192.0.2.1\r\nConnection: close\r\n\r\n`);
        await closed;
        expect(received.match(/HTTP\/1.1 \d+/g), `${path} with ${connection}`).toHaveLength(1);
      }
  });
