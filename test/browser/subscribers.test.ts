/** The inspector shows who has a value, undoes a rejected one, and drives a rollout. */
// @module-tag ci

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect, type NodeStore } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { rollouts, subscribers } from "@copse/client/subscribers";
import { rollout } from "@copse/recipes/rollout";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readPage } from "../../apps/cli/src/package-files.ts";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { root, until } from "../support/processes.ts";

const pictures = join(root, "test/.artifacts/pictures");
const good = '{"locale":"en-GB"}';
const bad = '{"locale":"de_DE"}';

let browser: Browser;
let hub: Hub;
let copse: Copse;
let shops: Copse[];

beforeAll(async () => {
  mkdirSync(pictures, { recursive: true });
  hub = await startHub({ files: readPage(join(root, "apps/cli/dist/inspector")) });
  copse = await connect(hub.url);
  await copse.create("/copse/history/config", "{}", { parents: true });
  shops = await Promise.all(Array.from({ length: 5 }, () => connect(hub.url, { readOnly: true })));
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([copse, ...shops].map((client) => client.close()));
  await hub?.destroy();
});

/** The first `fussy` of them reject a wrong locale. */
async function follow(path: string, fussy: number): Promise<NodeStore<string>[]> {
  await copse.create(path, good, { parents: true });
  const stores = shops.map((shop) => shop.store(path, { rollout: canaries({ errors: false }) }));
  for (const [at, store] of stores.entries())
    store.subscribe((value) => {
      const error = new RangeError("Incorrect locale <b>information</b>");
      if (at < fussy && value === bad) queueMicrotask(() => store.reject(error, value));
    });
  await Promise.all(stores.map((store) => store.ready()));
  return stores;
}

const open = (hash: string): Promise<WatchedPage> => openPage(browser, `${hub.page}/#${hash}`);

async function photograph(page: Page, name: string): Promise<void> {
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: join(pictures, `${name}-${width}.png`) });
  }
}

async function edit(page: Page, text: string): Promise<void> {
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  // Chromium would keep the colour of replaced text as an inline style, which the policy reports.
  for (const key of ["ControlOrMeta+a", "Backspace"])
    await page.getByRole("textbox", { name: "Data" }).press(key);
  await page.keyboard.insertText(text);
}

async function tryOut(page: Page, text: string): Promise<void> {
  await edit(page, text);
  await page.getByRole("button", { name: "Try on a few first" }).click();
}

it("counts the subscribers but not itself, and lists a rejected value with its undo", {
  tags: "full",
}, async () => {
  const stores = await follow("/config/shop", 2);
  const opened = await open("/n/config/shop");
  const { page } = opened;
  await page.getByText("5 subscribers: 5 have this version").waitFor();
  await copse.set("/config/shop", bad);
  await page.getByText("5 subscribers: 3 have this version, 2 reject it").waitFor();
  await page.getByText("2 × RangeError: Incorrect locale <b>information</b>").waitFor();
  await photograph(page, "subscribers");
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByText("/config/shop: 2 of 5 subscribers can't use its value").waitFor();
  await photograph(page, "rejected");
  await page.getByRole("listitem").filter({ hasText: "can't use" }).getByRole("button").click();
  await page.getByText("Nothing needs attention").waitFor();
  expect(stores.map((store) => [store.get(), store.error])).toEqual(Array(5).fill([good, null]));
  expectNoComplaints(opened);
});

it("says before the click how many subscribers can't try a value", async () => {
  await copse.create("/config/mixed", good, { parents: true });
  const stores = shops.map((shop, at) =>
    shop.store("/config/mixed", at === 0 ? { rollout: canaries({ errors: false }) } : {}),
  );
  for (const store of stores) store.subscribe(() => {});
  await Promise.all(shops.map((shop) => shop.sync()));
  const { page } = await open("/n/config/mixed");
  await edit(page, bad);
  await page.getByText("4 subscribers can't take part in a trial").waitFor();
  await photograph(page, "outsiders");
  await page.close();
});

it("tries a value on a few first, keeps a withdrawn edit, and warns before it is closed", async () => {
  const stores = await follow("/config/tried", 5);
  const { page, complaints } = await open("/n/config/tried");
  await tryOut(page, bad);
  await page.getByText("not saved: 1 of 1 rejected it, and 0 of 4 others").waitFor();
  await page.getByText("1 × RangeError").waitFor();
  await photograph(page, "withdrawn");
  await page.getByRole("button", { name: "Edit it again" }).click();
  await page.getByRole("textbox", { name: "Data" }).getByText("de_DE").waitFor();
  await page.getByRole("button", { name: "Cancel" }).click();

  await tryOut(page, '{"locale":"de-DE"}');
  await page.getByText(/Rollout: step 1 of 3, [\d.]+ % · \d+ s left/).waitFor();
  const rolling = page.getByRole("region", { name: "Rollout" });
  await rolling.getByText(/locale: \S+ → de-DE/).waitFor();
  await rolling.getByRole("row", { name: "Workers, no trouble 1 4" }).waitFor();
  stores.find((store) => !store.isCanary)!.reject("too old");
  await subscribers(copse, "/config/tried");
  await rolling.getByRole("row", { name: "rejected 0 1" }).waitFor();
  await photograph(page, "rollout");
  await page.evaluate(() => void setTimeout(() => location.reload()));
  await until(async () => complaints.length > 0);
  expect(complaints).toEqual(["dialog: "]);
  await page.getByRole("button", { name: "Withdraw" }).click();
  await page.getByText("not saved: the driver was stopped").waitFor();
  await until(async () => stores.every((store) => !store.isCanary));
  await copse.set("/config/tried", good);
  await until(async () => stores.every((store) => store.get() === good));
  expect(await rollouts(copse)).toEqual([]);

  // The reloaded page resumes the session that holds the canary, but drives nothing.
  await tryOut(page, '{"locale":"fr-FR"}');
  await until(async () => stores.some((store) => store.isCanary));
  page.removeAllListeners("dialog").on("dialog", (dialog) => void dialog.accept());
  await page.reload();
  await until(async () => stores.every((store) => store.get() === good));
});

it("shows and withdraws the rollout of another driver", { tags: "full" }, async () => {
  await follow("/config/other", 0);
  const opened = await open("/n/config/other");
  const result = rollout(copse, [{ path: "/config/other", data: bad }]);
  await opened.page.getByText(/Rollout: step 1/).waitFor();
  await opened.page.getByRole("button", { name: "Edit" }).click();
  await opened.page.getByText("A rollout of this value is running. A save ends it.").waitFor();
  await opened.page.getByRole("button", { name: "Withdraw" }).click();
  expect((await result).outcome).toBe("withdrawn");
  await opened.page.getByRole("region", { name: "Rollout" }).waitFor({ state: "detached" });
  expectNoComplaints(opened);
});
