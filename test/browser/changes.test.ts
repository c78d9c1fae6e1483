/** What changed and when: the lines of the overview and of Changes. */
// @module-tag ci

import { lock } from "@copse/recipes/lock";
import type { Page } from "playwright";
import { beforeAll, expect, it } from "vitest";
import { button, inspect, open, team, useTeamPage, visit } from "../support/team-page.ts";

let page: Page;

useTeamPage();
beforeAll(async () => {
  ({ page } = await open("overview", "admin"));
});

const row = (hasText: string | RegExp) => page.locator("copse-change", { hasText });
const fill = (folder: string, length: number) =>
  team.admin.multi([
    { op: "create", path: folder },
    ...Array.from(
      { length },
      (_, at) => ({ op: "create", path: `${folder}/t-${at}`, data: "{}" }) as const,
    ),
  ]);

it("has one line for a txn, one value for a folder of tenants, and no marks in a new sentence", async () => {
  await fill("/config/tenants", 500);
  for (const [name, after] of [
    ["whole", "Winter sale: 20 % off"],
    ["part", "Free shipping over 60 €"],
  ]) {
    await team.admin.create(`/config/${name}`, '{"banner":"Free shipping over 50 €"}');
    await team.admin.set(`/config/${name}`, JSON.stringify({ banner: after }));
    await row(after!).waitFor();
  }
  expect(await page.locator("copse-change mark").allTextContents()).toEqual(["50", "60"]);
  expect(await row("/config/tenants").locator(".what p").allTextContents()).toEqual([
    "500 created in /config/tenants",
  ]);
  const values = page.getByRole("list", { name: "Values" });
  await values.getByRole("link", { name: "/config/whole" }).waitFor();
  expect(await values.getByRole("link", { name: "tenants" }).allTextContents()).toEqual([
    "/config/tenants",
  ]);
  await inspect(page, "overview");
});

it("warns before it breaks a lock, and records the reason", async () => {
  await lock(team.admin, "/locks/hung");
  await visit(page, "/locks/hung");
  await button(page, "Break lock …").click();
  await page.getByRole("alert").getByText("may still be working").waitFor();
  await page.getByLabel("Why").fill("the import hangs");
  await inspect(page, "break-lock");
  await page.getByRole("button", { name: "Take the lock" }).click();
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  await row(/\/locks\/hung.*the import hangs/s).waitFor();
});

it("lists a broken lock, but not its routine, and keeps the focus in the page", async () => {
  await (await lock(team.admin, "/locks/routine")).close();
  await lock(team.admin, "/locks/stuck");
  await visit(page, "/locks/stuck");
  await button(page, "Break lock …").click();
  await page.locator("button:focus", { hasText: "Cancel" }).waitFor();
  await page.getByRole("button", { name: "Take the lock" }).click();
  await page.getByText("There is no such znode").waitFor();
  await page.getByText(/has lost \/locks\/stuck/).waitFor();
  expect(await page.locator("h2:focus").count()).toBe(1);
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  await row(/\/locks\/stuck.*broke the lock of/s).waitFor();
  expect(await row("/locks/routine").count()).toBe(0);
});

it("says that it knows only a part of a long txn without a history", { tags: "full" }, async () => {
  await fill("/plain", 1_500);
  await page.goto(`${team.page}/#/changes`);
  await row("At least 1,000 created in /plain").waitFor();
});

it("has clock times, and a filter for the last hour, day or week", async () => {
  await page.goto(`${team.page}/#/changes`);
  await row(/500 created.* ago · \d{4}-\d\d-\d\d \d\d:\d\d:\d\d/s).waitFor();
  await inspect(page, "changes");
  // Ages are counted on the hub's clock, so the replies are aged instead of the page.
  await page.addInitScript(() => {
    const { parse } = JSON;
    JSON.parse = (text) =>
      parse(text, (_, value) =>
        value?.path?.startsWith?.("/config/tenants") && value.time
          ? { ...value, time: value.time - 7_200_000 }
          : value,
      );
  });
  await page.reload();
  await row("500 created").waitFor();
  await page.getByLabel("Period").selectOption("Last hour");
  await row("500 created").waitFor({ state: "detached" });
  await row("Winter sale: 20").waitFor();
  await page.getByLabel("Period").selectOption("Last day");
  await row("500 created").waitFor();
});

it("offers a link in place of a trial while no subscriber can take part", async () => {
  team.admin.store("/config/flags").subscribe(() => {});
  await visit(page, "/config/flags");
  await page.getByRole("switch", { name: "new-checkout" }).click();
  const link = page.getByRole("link", { name: "How to roll out" });
  await link.waitFor();
  expect(await page.getByText(/Try on a few first|canaries/).count()).toBe(0);
  await inspect(page, "flags");
  await link.click();
  await page.locator("h3:focus", { hasText: "Roll out a change" }).waitFor();
});
