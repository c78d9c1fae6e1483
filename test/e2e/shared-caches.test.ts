/** The guide's settings for caches, with the real nginx and Varnish. */
import { setTimeout as pause } from "node:timers/promises";
import { connect } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { expect, it, onTestFinished } from "vitest";
import { HttpProxy } from "../support/http-proxy.ts";
import { startHub } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { freePort } from "../support/processes.ts";
import { startCache } from "../support/shared-cache.js";
import { long } from "../support/sizes.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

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

it("nginx merges the requests of readers, and serves a visitor while the hub is down", async () => {
  mayUse("nginx", ["nginx", "nginx"]);
  await carriesReaders("nginx", 4_000);
});

long("Varnish does the same", async () => {
  mayUse("Varnish", ["varnishd", "varnish"]);
  await carriesReaders("varnish", 14_000);
});
