/** A page shows its last known values before it receives any data. */
// @module-tag ci

import { connect } from "@copse/client";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { type ModulePage, serveModulePage } from "../support/module-page.ts";
import { freePort } from "../support/processes.ts";

interface Shown {
  readonly first: readonly [value: number, status: string];
  readonly store: { get(): { limit: number }; readonly status: string };
  readonly cache: { clear(): void | Promise<void> };
}
declare const shown: Shown;

const script = (hub: string): string => `
  import { defineNode, open } from "copse/client";
  import { idbCache, localCache } from "copse/client/cache";
  import * as idb from "idb-keyval";
  const asked = new URLSearchParams(location.search);
  const user = asked.get("user") ?? undefined;
  const auth = () => [{ scheme: "digest", credential: (user ?? "nobody") + ":secret" }];
  const copse = open(${JSON.stringify(hub)}, { auth });
  // Another build of the application may want other data.
  const validate = (value) => asked.has("strict") ? { issues: [{ message: "no" }] } : { value };
  const Limits = defineNode("/limits", { "~standard": { version: 1, vendor: "test", validate } });
  const cache = asked.has("idb") ? idbCache(idb, { user }) : localCache({ user });
  const store = copse.store(Limits, { initial: { limit: 0 }, cache });
  const first = [store.get().limit, store.status];
  store.subscribe(() => {});
  window.shown = { first, store, cache };
`;

let browser: Browser;
let served: ModulePage;
let port: number;
const data = temporaryFolder("last-good");

beforeAll(async () => {
  port = await freePort();
  served = await serveModulePage(script(`ws://127.0.0.1:${port}`));
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await served?.close();
});

const first = async (page: Page, query: string): Promise<Shown["first"]> => {
  await page.goto(`${served.url}/${query}`);
  await page.waitForFunction(() => typeof shown === "object");
  return page.evaluate(() => shown.first);
};

it("a page shows its last values without a network, and only to the same user", async () => {
  const before = await startHub({ port }, data);
  const other = await connect(before.url);
  await other.create("/limits", '{"limit":1}');
  const page = await browser.newPage();
  expect(await first(page, "?user=ann")).toEqual([0, "waiting"]);
  await page.waitForFunction(() => shown.store.get().limit === 1);
  await other.set("/limits", '{"limit":2}');
  await page.waitForFunction(() => shown.store.get().limit === 2);
  await other.close();
  await before.stop();
  expect(await first(page, "?user=ann")).toEqual([2, "cached"]);
  expect(await first(page, "?user=bob")).toEqual([0, "waiting"]);
  const refusal = page.waitForEvent("pageerror");
  await page.goto(served.url);
  expect((await refusal).message).toContain("needs a cache with a user");

  const after = await startHub({ port }, data);
  const again = await connect(after.url);
  await again.set("/limits", '{"limit":3}');
  expect(await first(page, "?user=ann")).toEqual([2, "cached"]);
  await page.waitForFunction(() => shown.store.get().limit === 3 && shown.store.status === "live");
  await page.goto("about:blank");
  await again.setAcl("/limits", [
    { scheme: "digest", id: "owner:28CharactersOfSomething=", perms: ["read"] },
  ]);
  expect(await first(page, "?user=ann")).toEqual([3, "cached"]);
  await page.waitForFunction(() => shown.store.status === "denied");
  expect(await page.evaluate(() => shown.store.get().limit)).toBe(0);
  expect(await first(page, "?user=ann")).toEqual([0, "waiting"]);
  await again.close();
  await after.destroy();
});

it("a page hides values that don't fit its schema, and all of them after a logout", async () => {
  const hub = await startHub({ port });
  const other = await connect(hub.url);
  await other.create("/limits", '{"limit":5}');
  const page = await browser.newPage();
  const visit = async (): Promise<void> => {
    await first(page, "?user=eve");
    await page.waitForFunction(() => shown.store.get().limit === 5);
  };
  await visit();
  expect(await first(page, "?user=eve&strict")).toEqual([0, "waiting"]);
  await visit();
  await page.evaluate(() => shown.cache.clear());
  expect(await first(page, "?user=eve")).toEqual([0, "waiting"]);
  await other.close();
  await hub.destroy();
});

it("a page reads its last values from IndexedDB", async () => {
  const hub = await startHub({ port });
  const other = await connect(hub.url);
  await other.create("/limits", '{"limit":7}');
  const page = await browser.newPage();
  const status = (query: string): Promise<string> =>
    first(page, query).then(() => page.evaluate(() => shown.store.status));
  await status("?idb&user=ann");
  await page.waitForFunction(() => shown.store.status === "live");
  // It is stored after it was shown.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
  await other.close();
  await hub.destroy();
  await status("?idb&user=ann");
  await page.waitForFunction(() => shown.store.get().limit === 7);
  expect(await page.evaluate(() => shown.store.status)).toBe("cached");
  await page.evaluate(() => shown.cache.clear());
  expect(await status("?idb&user=ann")).toBe("waiting");
});
