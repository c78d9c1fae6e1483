/** The inspector's search by keyboard, and what its views show when they find nothing. */
// @module-tag ci

import { join } from "node:path";
import { connect } from "@copse/client";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readPage } from "../../apps/cli/src/package-files.ts";
import { launch } from "../support/chromium.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { root } from "../support/processes.ts";

let browser: Browser;
let hub: Hub;
let page: Page;

beforeAll(async () => {
  const files = readPage(join(root, "apps/cli/dist/inspector"));
  [browser, hub] = await Promise.all([launch(), startHub({ files })]);
  const copse = await connect(hub.url);
  for (const path of ["/shop-1", "/shop-2"]) await copse.create(path);
  await copse.create("/compact", '{"provider":"stripe","title":"a, b"}');
  await copse.create("/spaced", '{"provider": "stripe", "title": "a, b"}');
  await copse.close();
  page = await browser.newPage();
});
afterAll(async () => {
  await browser.close();
  await hub.destroy();
});

const visit = (hash: string) => page.goto(`http://127.0.0.1:${hub.port}/#/${hash}`);

it("arrows move between the box and the hits, and other keys keep their meaning", async () => {
  await visit("search?text=shop");
  const box = page.getByRole("combobox", { name: "Find or go to" });
  const hits = page.getByRole("list", { name: "Found", exact: true }).getByRole("link");
  await hits.nth(1).waitFor();
  await box.focus();
  for (const [key, focused] of [
    ["End", box],
    ["ArrowDown", hits.nth(0)],
    ["Tab", hits.nth(1)],
    ["ArrowUp", hits.nth(0)],
    ["ArrowUp", box],
  ] as const) {
    await page.keyboard.press(key);
    expect(await focused.evaluate((element) => element.matches(":focus")), key).toBe(true);
  }
});

it("says that no name contains the text", async () => {
  await visit("search?text=nowhere");
  const summary = page.getByText(/^No name|^0 paths found in \d+ znodes\.$/);
  expect(await summary.textContent()).toBe("No name contains that text.");
});

it.each([
  ['"provider": "stripe"', 2],
  ['"stripe","title":"a, b"', 2],
  ['"title": "a,b"', 0],
])("finds %s in %i layouts of JSON", async (text, count) => {
  await visit(`search?${new URLSearchParams({ text })}`);
  await page.reload();
  expect(await page.getByText("that you may read").textContent()).toMatch(`${count} values found`);
});

it("opens a path with a final slash", async () => {
  await visit("search?text=/shop-1/");
  await page.getByRole("link", { name: "Open /shop-1/ as a path" }).click();
  await page.getByText("No data and no children.").waitFor({ timeout: 20_000 });
});

it("a long client name leaves room for the other columns on a phone", async () => {
  await using _client = await connect(hub.url, { name: "checkout-".repeat(7) });
  await page.setViewportSize({ width: 390, height: 700 });
  await visit("sessions");
  await page.getByRole("button", { name: "checkout-" }).waitFor();
  const { x, width } = (await page.getByText("Ephemerals", { exact: true }).boundingBox())!;
  await page.screenshot({ path: join(root, "test/.artifacts/sessions-390.png") });
  expect(x + width).toBeLessThan(390);
});

it("a hub without reservations has no section for them", async () => {
  await visit("locks");
  await page.getByText("There are no locks, waiters or candidates").waitFor();
  expect(await page.getByRole("heading", { name: "Reservations" }).count()).toBe(0);
});
