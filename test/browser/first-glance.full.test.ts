/**
 * The inspector shows clients, values, locks, sessions and members that need attention. The page is
 * that of member 1 of three, and the clients are on another member.
 */
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { killAll } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";

let browser: Browser;
let ensemble: EnsembleProcesses;
let billing: Copse;
let mailer: Copse;

beforeAll(async () => {
  ensemble = await EnsembleProcesses.start(3, { flags: ["--log-level", "error"] });
  const { url } = ensemble.members[1]!;
  [billing, mailer] = await Promise.all([
    connect(url, { name: "billing 1.2" }),
    connect(url, { name: "mailer" }),
  ]);
  await billing.create("/config/database", '{"host":"db.example.com"}', { parents: true });
  for (const [name, isOn] of [
    ["search", true],
    ["checkout", false],
  ] as const)
    await billing.create(`/flags/${name}`, JSON.stringify({ on: isOn, owner: "web" }), {
      parents: true,
    });
  await billing.create("/users/ann", "is here", { ephemeral: true, parents: true });
  await lock(billing, "/locks/billing-run", { data: "pid 3001" });
  browser = await launch();
});
// A wait of a minute needs attention, and a busy machine takes longer for all tests.
beforeEach(() => {
  const waiting = new AbortController();
  lock(mailer, "/locks/billing-run", { signal: waiting.signal }).catch(() => {});
  return () => waiting.abort();
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([billing?.close(), mailer?.close()]);
  killAll();
});

const open = (hash: string): Promise<WatchedPage> =>
  openPage(browser, `${ensemble.members[0]!.url.replace("ws:", "http:")}/${hash}`);

function row(page: Page, path: string): ReturnType<Page["locator"]> {
  return page.locator(`[role=treeitem][data-path="${path}"]`);
}

async function end(opened: WatchedPage): Promise<void> {
  expectNoComplaints(opened);
  await opened.page.close();
}

it("names the holder of a lock and its sessions, also on another member", async () => {
  const opened = await open("#/locks");
  const { page } = opened;
  const locked = page.getByRole("row", { name: /\/locks\/billing-run/ });
  await locked.getByText(/^billing 1\.2 · pid 3001 · for /).waitFor();
  await locked.getByRole("button", { name: "Queue" }).click();
  await page.getByRole("cell", { name: "mailer" }).waitFor();
  await page.getByRole("link", { name: "Sessions", exact: true }).click();
  await page
    .getByRole("region", { name: "Hold a lock or lead" })
    .getByRole("row", { name: /billing 1\.2 \/locks\/billing-run .* 2$/ })
    .waitFor();
  await end(opened);
});

it("begins with an overview, which marks a lock with a long queue time", async () => {
  const opened = await open("");
  const { page } = opened;
  await page.getByRole("heading", { name: "Overview" }).waitFor();
  await page.getByText("Nothing needs attention.").waitFor();
  await page.getByText("The ensemble tolerates the loss of 1 more member.").waitFor();
  await billing.set("/config/database", "changed");
  await billing.set("/config/database", '{"host":"db.example.com"}');
  const changed = page.getByRole("listitem").filter({ hasText: "/config/database" });
  await changed.getByText(/^billing 1\.2 · \d+ s ago · 2 earlier changes$/).waitFor();
  await page.getByRole("link", { name: "flags", exact: true }).waitFor();
  await page.clock.setFixedTime(Date.now() + 120_000);
  await page
    .getByRole("link", {
      name: /^\/locks\/billing-run: 1 client waiting for billing 1\.2, for 2 min/,
    })
    .click();
  await page.getByRole("heading", { name: "/locks/billing-run" }).waitFor();
  await end(opened);
});

it("shows ages and values but no JSON in the tree, and marks ephemerals", async () => {
  const opened = await open("#/n/config/database");
  const { page } = opened;
  await row(page, "/config/database")
    .getByText(/^\d+ s$/)
    .waitFor();
  await billing.set("/config/database", "another\n value");
  await row(page, "/config/database").getByText("another value").waitFor();
  await billing.set("/config/database", '{"host":"db.example.com"}');
  await row(page, "/config/database").getByText("another value").waitFor({ state: "detached" });
  expect(await row(page, "/config/database").textContent()).not.toContain("host");
  await row(page, "/users").locator(".twist").click();
  await row(page, "/users/ann").getByRole("img", { name: "ephemeral" }).waitFor();
  await row(page, "/users/ann").getByText("is here").waitFor();
  await end(opened);
});

it("shows children as a table, with a column for each common key, and a lock's queue", async () => {
  const opened = await open("#/n/flags");
  const { page } = opened;
  const children = page.getByRole("region", { name: "Children" });
  await expect
    .poll(() => children.getByRole("row").allInnerTexts())
    .toEqual(["Name\ton\towner", "checkout\tfalse\tweb", "search\ttrue\tweb"]);
  await row(page, "/users").click();
  await children.getByRole("row", { name: /^ann is here \d+ s ago/ }).waitFor();
  expect((await children.getByRole("row").allInnerTexts())[0]).toBe("Name\tValue\tChanged\tOwner");
  await row(page, "/locks").locator(".twist").click();
  await row(page, "/locks/billing-run").click();
  await page
    .getByRole("region", { name: "Queue at /locks/billing-run" })
    .getByRole("cell", { name: "mailer" })
    .waitFor();
  await end(opened);
});

it("finds a name or goes to a path from the search box, and searches the whole tree after an empty filter", async () => {
  const opened = await open("#/n/");
  const { page } = opened;
  const box = page.getByRole("combobox", { name: "Find or go to" });
  await box.fill("database");
  await box.press("Enter");
  await page.getByRole("link", { name: "/config/database" }).waitFor();
  await box.fill("/flags/search");
  await box.press("Enter");
  await page.getByRole("heading", { name: "/flags/search" }).waitFor();
  await page.getByRole("searchbox", { name: "Filter names" }).fill("database");
  await page.getByText("No open znode has this name.").waitFor();
  await page.getByRole("link", { name: "Search the whole tree for “database”" }).click();
  await page.getByRole("link", { name: "/config/database" }).waitFor();
  await end(opened);
});

it("works by keyboard: the search box, its list, the tree, and a znode that follows the arrows", async () => {
  const opened = await open("#/n/");
  const { page } = opened;
  await row(page, "/config").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.evaluate(focusedRole)).toBe("tree");
  await page.keyboard.press("ArrowDown");
  await page.getByRole("heading", { name: "/config", exact: true }).waitFor();
  const box = page.getByRole("combobox", { name: "Find or go to" });
  await page.keyboard.press("/");
  await expect.poll(() => page.evaluate(focusedRole)).toBe("wanted");
  await page.getByRole("button", { name: "Pause" }).focus();
  await page.keyboard.press("?");
  await page.getByRole("checkbox", { name: "Use /, g and ? on their own" }).uncheck();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Pause" }).focus();
  await page.keyboard.press("/");
  await page.keyboard.press("?");
  expect([await page.getByRole("dialog").count(), await page.evaluate(focusedRole)]).toEqual([
    0,
    null,
  ]);
  await page.keyboard.press("Control+k");
  await expect.poll(() => page.evaluate(focusedRole)).toBe("wanted");
  expect(await box.inputValue()).toBe("/config");
  await end(opened);
});

function focusedRole(): string | null {
  let at = document.activeElement;
  while (at?.shadowRoot?.activeElement != null) at = at.shadowRoot.activeElement;
  return at?.getAttribute("role") ?? at?.getAttribute("name") ?? null;
}

it("uses colours only for problems", async () => {
  const opened = await open("#/locks");
  const { page } = opened;
  const colourOf = (element: ReturnType<Page["locator"]>): Promise<string> =>
    element.evaluate((one) => getComputedStyle(one).color);
  const locked = page.getByRole("row", { name: /\/locks\/billing-run/ });
  const link = locked.getByRole("link");
  const plain = await colourOf(page.locator("body"));
  expect([await colourOf(link), await colourOf(locked.getByRole("cell").first())]).toEqual([
    plain,
    plain,
  ]);
  await page.clock.setFixedTime(Date.now() + 120_000);
  await expect.poll(() => colourOf(locked.getByRole("cell").first())).not.toBe(plain);
  await page.getByRole("link", { name: "Tree", exact: true }).click();
  await billing.set("/config/database", "changed while it is hidden");
  const count = row(page, "/config").getByText("1 new");
  expect(await colourOf(count)).toBe(await colourOf(row(page, "/config").locator(".note").first()));
  await end(opened);
});

it("lists the sessions of lost clients, also while their member is up", async () => {
  const opened = await open("#/sessions");
  const { page } = opened;
  const gone = await RawClient.connect(`${ensemble.members[2]!.url}/v1`, { name: "gone" });
  await page
    .getByRole("region", { name: "Others" })
    .getByRole("row", { name: /^gone / })
    .waitFor();
  gone.socket.terminate();
  await page
    .getByRole("region", { name: "Not connected anywhere" })
    .getByRole("row", { name: /^gone / })
    .waitFor();
  await end(opened);
});

it("shows which member is down, which sessions are lost, and that writes are impossible", async () => {
  const opened = await open("#/ensemble");
  const { page } = opened;
  const members = page.getByRole("region", { name: "Members" });
  await members.getByRole("row", { name: /^1 \(this page’s member\) up/ }).waitFor();
  await page.getByText("taken when the tree was empty").waitFor();
  await page.getByRole("link", { name: "Overview", exact: true }).click();
  await page.getByText("Nothing needs attention.").waitFor();
  const lost = await RawClient.connect(`${ensemble.members[1]!.url}/v1`, {
    name: "lost",
    timeout: 30_000,
  });
  const place = { op: "create", path: "/locks/lost/lock-", ephemeral: true, sequential: true };
  await lost.ask({ ...place, parents: true });
  await ensemble.members[1]!.process.kill9();
  await page.getByRole("link", { name: "Live · 2 of 3 members" }).waitFor();
  await page.getByRole("link", { name: "Member 2 is down" }).waitFor();
  await page
    .getByRole("link", { name: /^lost holds \/locks\/lost and is not connected anywhere/ })
    .click();
  await page
    .getByRole("region", { name: "Not connected anywhere" })
    .getByRole("row", { name: /^lost \/locks\/lost 1 / })
    .waitFor();
  await page.getByRole("alert").getByText("Operational, but no further failure").waitFor();
  await page.getByRole("link", { name: "Ensemble", exact: true }).click();
  await members.getByRole("row", { name: /^2 down none \S+ – –$/ }).waitFor();
  await ensemble.members[2]!.process.kill9();
  await page.getByText("No majority: nothing can be written. Members 2 and 3 are down.").waitFor();
  await page.getByRole("link", { name: "Overview", exact: true }).click();
  await page.getByRole("link", { name: "Member 3 is down" }).waitFor();
  await page.close();
});
