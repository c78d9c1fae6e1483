/** No view says "none" or "no" about what it may not see, or hasn't asked. */
// @module-tag ci

import { lock } from "@copse/recipes/lock";
import { services } from "@copse/recipes/service";
import type { Page } from "playwright";
import { afterEach, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, openPage, type WatchedPage } from "../support/chromium.ts";
import {
  browser,
  button,
  end,
  inspect,
  open,
  rows,
  team,
  useTeamPage,
  visit,
} from "../support/team-page.ts";

useTeamPage();

let opened: WatchedPage;
let page: Page;

beforeAll(async () => {
  opened = await open("overview", "admin");
  page = opened.page;
  page.setDefaultTimeout(20_000);
});
afterEach(() => expectNoComplaints(opened));

async function createAll(paths: readonly string[]): Promise<void> {
  await team.admin.multi(paths.map((path) => ({ op: "create", path }) as const));
}

async function deleteAll(paths: readonly string[]): Promise<void> {
  await team.admin.multi(paths.map((path) => ({ op: "delete", path }) as const));
}

it("asks for the role of a token, and completes what is typed in short", async () => {
  await page.goto(`${team.page}/#/n/config/shop?tab=who`);
  for (const [who, answer] of [
    ["token acme:ann", /^write depends on the role yes with claim acme:role=editor$/],
    ["token acme:ann, claim acme:role=editor", /^write yes/],
    ["token acme:ann, claim acme:role=reader", /^write no/],
  ] as const) {
    await page.getByLabel("Who").fill(who);
    await button(page, "Check").click();
    await page.getByRole("row", { name: answer }).waitFor();
  }
  for (const [who, asked] of [
    ["token maria", "token hub:maria"],
    ["hub:maria", "token hub:maria"],
    ["x509 CN=a,O=b", "x509 CN=a,O=b"],
    ["acme:maria, admin", "token acme:maria, claim acme:role=admin"],
  ] as const) {
    await page.getByLabel("Who").fill(who);
    await button(page, "Check").click();
    expect(await page.getByLabel("Who").inputValue()).toBe(asked);
  }
  await page.getByRole("row", { name: /^admin yes/ }).waitFor();
});

it("looks back beside a busy znode, and says how far a history reaches", {
  tags: "full",
}, async () => {
  const { mtime } = await team.admin.set("/config/shop", '{"title":"Then","maxItems":1}');
  await expect.poll(() => Date.now(), { timeout: 5_000 }).toBeGreaterThan(mtime + 1_000);
  await team.admin.set("/config/shop", '{"title":"Now","maxItems":1}');
  await team.admin.create("/config/busy");
  await Promise.all(
    Array.from({ length: 130 }, (_, at) => team.admin.set("/config/busy", `${at}`)),
  );
  const shown = (time: number) => new Date(time).toLocaleString("sv");
  const { stat } = await team.admin.get("/copse/history/config");
  for (const [path, time, answer] of [
    ["/config/shop", mtime, /"Then"/],
    ["/config/shop", mtime + 86_400_000, "This time is in the future."],
    ["/config/shop", mtime - 86_400_000, `It begins at ${shown(stat.ctime)}.`],
    ["/config/busy", mtime, "The history does not reach back that far."],
    ["/secrets", mtime, "No history is kept for /secrets."],
    ["/config", mtime, "The history of /config/busy does not reach back that far."],
  ] as const) {
    await page.goto(`${team.page}/#/n${path}?tab=past`);
    await page.locator("h2", { hasText: path }).waitFor();
    const typed = shown(time).replace(" ", "T").replace(/:00$/, "");
    await page.getByLabel("Show the subtree as it was at").fill(typed);
    await button(page, "Look back").click();
    await page.locator("copse-past").getByText(answer).first().waitFor();
  }
});

it("a large sorted table follows new and deleted children", { tags: "full" }, async () => {
  const paths = Array.from({ length: 4_990 }, (_, at) => `/many/${1_000 + at}`);
  await createAll(["/many", ...paths]);
  await visit(page, "/many");
  const table = page.locator("copse-children");
  await table.getByRole("button", { name: "Changed" }).click();
  await table.locator("th[aria-sort=descending]").waitFor();
  // The watch of an admin rests after the burst above.
  await page.getByText("More than 100 changes a second").waitFor({ state: "detached" });
  await team.admin.create("/many/fresh");
  await table.getByLabel("Select fresh").check();
  await table.getByText("1 selected").waitFor();
  await team.admin.delete("/many/fresh");
  await table.getByText("1 selected").waitFor({ state: "detached" });
  await button(page, "Next").click();
  await table.getByRole("link", { name: "1050" }).waitFor();
  await deleteAll(paths.slice(50, 300));
  await table.getByRole("link", { name: "1300" }).waitFor();
  await deleteAll(paths.slice(300));
  await table.getByRole("link", { name: "1000" }).waitFor();
  await team.admin.delete("/many", { recursive: true });
});

it("the failed jobs return to the page that has rows", { tags: "full" }, async () => {
  const paths = Array.from({ length: 12 }, (_, at) => `/mail/failed/job-00000000${10 + at}`);
  await createAll(["/mail", "/mail/jobs", "/mail/leases", "/mail/failed", ...paths]);
  await page.goto(`${team.page}/#/locks?text=/mail`);
  await button(page, "Next").click();
  await page.getByRole("link", { name: "job-0000000021" }).waitFor();
  await deleteAll(paths.slice(10));
  await page.getByRole("link", { name: "job-0000000010" }).waitFor();
});

it("breaks a lock by Enter, and says so also without a waiter", { tags: "full" }, async () => {
  await lock(team.admin, "/locks/alone");
  await page.goto(`${team.page}/#/locks`);
  await button(page, "Queue").click();
  await page.getByRole("button", { name: /^Break lock/ }).click();
  await page.getByLabel("Why").press("Enter");
  await page.getByText(/has lost \/locks\/alone/).waitFor();
});

it("asks a visitor to log in for the services", async () => {
  await services(team.admin).register("pay", { url: "http://127.0.0.1:1", zone: "a" });
  const visitor = await openPage(browser, `${team.page}/#/services`);
  await visitor.page.getByText("Log in to see the services.").waitFor();
  await end(visitor);
  await page.goto(`${team.page}/#/services`);
  await page.getByRole("button", { name: /^Drain / }).click();
  await inspect(page, "drain");
  expect(
    (await button(page, "Drain the last healthy instance").boundingBox())!.height,
  ).toBeLessThan(50);
});

it("finds a part of a path, and shows an opened znode despite the tree's filter", async () => {
  await team.admin.create("/config/shop/db");
  await visit(page, "/secrets");
  await page.getByLabel("Filter names").fill("secr");
  const box = page.getByRole("combobox", { name: "Find or go to" });
  const hit = page
    .getByRole("list", { name: "Found" })
    .getByRole("link", { name: "/config/shop/db" });
  for (const [text, found] of [
    ["shop/db", hit],
    ["x".repeat(300), page.getByText("Search for at most 256 characters.")],
    ["/shop/d", hit],
  ] as const) {
    await box.fill(text);
    await box.press("Enter");
    await found.waitFor();
  }
  await hit.click();
  await expect.poll(() => rows(page)).toContain("/config/shop/db");
  await button(page, "New child").click();
  await page.getByRole("dialog").getByRole("textbox", { name: "Name" }).fill("..");
  await button(page, "Create").click();
  await page.getByText("“..” can't be a name").waitFor();
});
