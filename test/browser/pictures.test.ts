/**
 * Takes the pictures of the inspector and of the demo's wall for the README and the guide. Only
 * COPSE_PICTURES=1 replaces them. On Linux, first install the font Inter (Debian: fonts-inter).
 */
// @module-tag ci

import { mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { restore } from "@copse/client/history";
import { rollout } from "@copse/recipes/rollout";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { serveFolder } from "../support/module-page.ts";
import { root } from "../support/processes.ts";

const folder =
  process.env["COPSE_PICTURES"] === "1"
    ? join(root, "apps/docs/public")
    : join(root, "test/.artifacts/pictures");
const inspector = join(root, "apps/cli/dist/inspector");

let browser: Browser;
let hub: Hub;
let copse: Copse;
let pages: Copse[] = [];

beforeAll(async () => {
  mkdirSync(folder, { recursive: true });
  const { readPage } = await import("../../apps/cli/src/package-files.ts");
  hub = await startHub({ files: readPage(inspector) });
  copse = await connect(hub.url, { name: "laptop" });
  browser = await launch();
  // The first commands of the README.
  await copse.create("/copse/history/config", "{}", { parents: true });
  const { stat } = await copse.create("/config/site", '{"theme":"light"}', { parents: true });
  await copse.set("/config/site", '{"theme":"dark"}', { why: "for the night" });
  await restore(copse, "/config/site", stat.mzxid, { why: "too dark" });
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([copse, ...pages].map((client) => client?.close()));
  await hub?.destroy();
});

async function openInspector(hash: string): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1_240, height: 560 },
    deviceScaleFactor: 1.5,
    reducedMotion: "reduce",
  });
  await page.goto(`http://127.0.0.1:${hub.port}/#/n${hash}`);
  return page;
}

async function photograph(
  page: Page,
  name: string,
  schemes: readonly ("light" | "dark")[],
): Promise<void> {
  for (const colorScheme of schemes) {
    await page.emulateMedia({ colorScheme });
    const file = join(folder, `${name}-${colorScheme}.png`);
    await page.screenshot({ path: file });
    expect(statSync(file).size).toBeGreaterThan(30_000);
  }
  await page.close();
}

it("show the history after the README's first commands", async () => {
  const page = await openInspector("/config/site?tab=history");
  for (const text of ["theme: light → dark", "theme: dark → light", "too dark"])
    await page.getByText(text).waitFor();
  await photograph(page, "inspector", ["light", "dark"]);
});

const seldom = { tags: process.env["COPSE_PICTURES"] === "1" ? "ci" : "full" };

it("show flags and the review of a change", seldom, async () => {
  const search = { share: 25, on: true, off: false, description: "Search that tolerates typos" };
  const flags = { "new-checkout": false, "dark-mode": true, "new-search": search };
  await copse.create("/config/flags", JSON.stringify(flags));
  pages = await Promise.all(Array.from({ length: 12 }, () => connect(hub.url, { readOnly: true })));
  for (const client of pages) client.store("/config/flags").subscribe(() => {});
  const page = await openInspector("/config/flags");
  await page.setViewportSize({ width: 1_240, height: 670 });
  await page.getByRole("switch", { name: "new-checkout" }).click();
  await page.getByText("12 subscribers will get it").waitFor();
  await page.getByLabel("Why").fill("Payments are ready");
  await photograph(page, "flags", ["light", "dark"]);
});

it("show the wall of shops when two have rejected a canary", seldom, async () => {
  const built = join(root, "apps/examples/dist/page");
  const served = await serveFolder(built, readFileSync(join(built, "wall.html"), "utf8"));
  const [path, data] = ["/config/shop", '{"locale":"de_DE","currency":"EUR"}'];
  await copse.create(path, data.replace("_", "-"));
  const page = await browser.newPage({
    viewport: { width: 1_120, height: 600 },
    deviceScaleFactor: 1.5,
  });
  await page.goto(`${served.url}/?hub=${hub.url}`);
  await page.getByText("20 have the stable value").waitFor();
  const result = await rollout(copse, [{ path, data }], { steps: [0.001] });
  expect(result.outcome).toBe("withdrawn");
  await page.getByText("tried a bad value").waitFor();
  const file = join(folder, "rollout-light.png");
  await page.screenshot({ path: file });
  expect(statSync(file).size).toBeLessThan(150_000);
  const good = rollout(copse, [{ path, data: '{"locale":"en-US","currency":"USD"}' }], {
    steps: [0.001],
    holdMs: 2_000,
  });
  await page.getByText("are trying a new value").waitFor();
  expect((await good).outcome).toBe("promoted");
  await page.close();
  await served.close();
});
