/** A page uses HTTP in a network that blocks WebSockets. */
// @module-tag full

import { connect } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { openWindow, type Window } from "../support/devtools.ts";
import { HttpProxy } from "../support/http-proxy.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { serveModulePage } from "../support/module-page.ts";

declare const page: { readonly seen: string[]; readonly token: number };

let hub: Hub;
let window: Window;
beforeAll(async () => {
  hub = await startHub();
  window = await openWindow();
});
afterAll(async () => {
  await window?.close();
  await hub?.destroy();
});

it.each([
  ["goes over HTTP", false],
  ["polls where answers are held back", true],
])("it %s, from another origin", async (_, isBuffering) => {
  const proxy = Object.assign(new HttpProxy(hub.port), { upgrades: "refuse", isBuffering });
  const path = `/held-${isBuffering}`;
  const served = await serveModulePage(`
    import { connect } from "copse/client";
    import { lock } from "copse/recipes/lock";
    const seen = [];
    const copse = await connect("ws://127.0.0.1:${await proxy.listen()}", { connectTimeoutMs: 30_000 });
    await copse.create("${path}", "0");
    copse.store("${path}").subscribe((value) => seen.push(value));
    const { token } = await lock(copse, "${path}/lock");
    window.page = { seen, token };
  `);
  const tab = await window.open(`${served.url}/page`);
  await tab.until("has its lock", () => page.token > 0);
  const other = await connect(hub.url);
  expect((await other.children(`${path}/lock`)).children).toHaveLength(1);
  await other.set(path, "1");
  await tab.until("has seen the change", () => page.seen.at(-1) === "1");
  expect(proxy.passed).toBe(0);
  await other.close();
  await served.close();
  proxy.close();
});

it("seven tabs share the six connections that a browser opens to a host", async () => {
  const proxy = Object.assign(new HttpProxy(hub.port), { upgrades: "refuse" });
  const served = await serveModulePage(`
    import { connect } from "copse/client";
    const seen = [];
    const copse = await connect("ws://127.0.0.1:${await proxy.listen()}", { connectTimeoutMs: 30_000 });
    copse.store("/tabs").subscribe((value) => seen.push(value));
    await copse.create("/tabs-", null, { sequential: true });
    window.page = { seen, token: 1 };
  `);
  const other = await connect(hub.url);
  await other.create("/tabs", "0");
  const browser = await launch();
  const context = await browser.newContext();
  const tabs = await Promise.all(Array.from({ length: 7 }, () => context.newPage()));
  await Promise.all(tabs.map((tab) => tab.goto(`${served.url}/page`)));
  const failures: string[] = [];
  for (const tab of tabs) tab.on("pageerror", ({ message }) => failures.push(message));
  await expect
    .poll(async () => [
      ...failures,
      ...(await Promise.all(tabs.map((tab) => tab.evaluate("window.page?.token ?? null")))),
    ])
    .toEqual(tabs.map(() => 1));
  for (const value of ["1", "2"]) {
    await other.set("/tabs", value);
    await Promise.all(
      tabs.map((tab) => tab.waitForFunction((last) => page.seen.at(-1) === last, value)),
    );
  }
  await browser.close();
  await other.close();
  await served.close();
  proxy.close();
});
