/** How the inspector words problems, counts them in its header, and finds text. */
// @module-tag ci

import { rmSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import type { Page } from "playwright";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { launch, openPage } from "../support/chromium.ts";
import { killAll, root } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

let hub: Awaited<ReturnType<typeof startWritten>>;
let page: Page;

async function client(name: string, role: string) {
  const copse = await connect(hub.url, {
    name: `${name}@web-1`,
    token: await tokenFrom(hub.config, name, role),
  });
  onTestFinished(() => copse.close());
  return copse;
}

async function photograph(name: string): Promise<void> {
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(root, `test/.artifacts/diagnosis/${name}-${width}.png`) });
  }
  expect(await complaintsOf(page)).toEqual([]);
}

beforeAll(async () => {
  hub = await startWritten();
});
afterAll(killAll);

it("leads with a subject, counts in the header, and checks a refused right", async () => {
  const [admin, billing] = [await client("ada", "admin"), await client("billing", "worker")];
  await admin.create("/jobs/reports/first", "", { parents: true });
  await admin.create("/copse/quota/jobs/reports", '{"count":1}', { parents: true });
  const path = "/config/shop";
  const { mzxid } = (
    await admin.create(path, String.raw`{"api":"https:\/\/old.example.com\/api\/v1"}`)
  ).stat;
  for (let count = 0; count < 5; count++)
    await Promise.allSettled([billing.create("/jobs/reports/next"), billing.get("/ledger/lock")]);
  const auth = [{ scheme: "token", credential: await tokenFrom(hub.config, "web", "worker") }];
  for (let count = 0; count < 21; count++) {
    const tab = await RawClient.open(`${hub.url}/v1`, {
      headers: { origin: hub.url.replace("ws", "http") },
    });
    await tab.ask({ op: "connect", readOnly: true, reports: true, auth });
    await tab.ask({ op: "subscribe", path, scope: "node" });
    if (count === 0) await tab.ask({ op: "report", path, mzxid, rejected: "unknown key" });
  }
  ({ page } = await openPage(
    await launch(),
    await tokenFrom(hub.config, "ada", "admin", "--link"),
  ));
  const quota = await page.getByRole("link", { name: /^billing: quota full/ }).textContent();
  expect(quota?.match(/\/jobs\/reports/g)).toHaveLength(1);
  const note = page.getByRole("listitem").filter({ hasText: /1 of 21 subscribers.*“unknown key”/ });
  expect(await note.getByRole("button").allInnerTexts()).toEqual(["Copy"]);
  const state = page.getByRole("link", { name: "Live · 2 problems" });
  expect(await state.getAttribute("class")).toBe("bad");
  await photograph("problems");
  await page.getByRole("link", { name: "Check access" }).click();
  await page.getByRole("row", { name: /^read no/ }).waitFor();
  expect(await page.getByLabel("Who").inputValue()).toMatch(/token hub:billing.*role=worker/);
  await page.reload();
  await state.waitFor();
  await photograph("access");
});

it("searches for text that looks like a path, and reaches the hit with one arrow", async () => {
  const box = page.getByRole("combobox", { name: "Find or go to" });
  for (const text of ["/api/v1", "https://old.example.com"]) {
    await box.fill(text);
    await box.press("Enter");
    await page.locator("mark", { hasText: text }).waitFor();
    expect(await page.getByRole("heading", { level: 3 }).first().textContent()).toBe("Values");
  }
  await box.press("ArrowDown");
  await photograph("search");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "/config/shop" }).waitFor();
  await box.press("Enter");
  await page.getByRole("link", { name: "Open /config/shop as a path" }).waitFor();
});

it("advises a snapshot when the data directory is gone, also after a reload", async () => {
  await page.getByRole("link", { name: "Overview" }).click();
  rmSync(join(hub.config, "../data"), { recursive: true });
  const advice = page.getByText(`copse snapshot save rescue.snap --url ${hub.url}`);
  await advice.waitFor();
  await page.reload();
  await advice.waitFor();
  await photograph("data-lost");
});
