/** Cron jobs in the inspector. */
// @module-tag full

import { schedule } from "@copse/recipes/cron";
import { lock } from "@copse/recipes/lock";
import { expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { shop } from "../support/team.ts";
import { end, open, team, useTeamPage } from "../support/team-page.ts";

useTeamPage();

it("a cron job floods neither Overview nor Changes, and shows its runs", async () => {
  const { admin } = team;
  await admin.create("/copse/history/reports", "{}");
  await admin.set("/config/shop", shop.replace("EUR", "USD"), { why: "For the new market" });
  const report = (): Promise<unknown> =>
    admin.create(`/reports/${"revenue-".repeat(8)}`, "ok", { sequential: true, parents: true });
  await report();
  // More than the page reads from the history at once, and than a member remembers.
  const creation = {
    op: "create",
    path: `/reports/${"revenue-".repeat(8)}`,
    sequential: true,
  } as const;
  for (let txn = 0; txn < 11; txn++) await admin.multi(Array(500).fill(creation));
  const held = await lock(admin, "/locks/billing");
  const job = schedule(admin, "/cron/report", "* * * * * *", report);
  const opened = await open("overview", "admin");
  const { page } = opened;
  const jobs = page.getByRole("list", { name: "Cron jobs" });
  await jobs.getByText(/^Last run: \d+ s ago(, took .+)? · Next run: in \d s$/).waitFor();
  for (const view of ["Overview", "Changes"]) {
    await page.getByRole("link", { name: view, exact: true }).click();
    await page.getByRole("heading", { name: view, exact: true }).waitFor();
    const changes = page.locator("copse-change");
    const edit = changes.filter({ hasText: "For the new market" });
    await edit.getByText("currency: EUR → USD").waitFor();
    await edit.getByText(/^root · \d+ s ago/).waitFor();
    await edit.getByRole("button", { name: "Undo" }).waitFor();
    const reports = changes.filter({ hasText: "revenue" });
    await reports.getByRole("link", { name: "similar changes" }).waitFor();
    expect(await reports.count()).toBe(1);
    expect(await changes.filter({ hasText: /\/cron|\/locks|acme/ }).count()).toBe(0);
    expect(await complaintsOf(page)).toEqual([]);
  }
  await page.getByRole("link", { name: "Everything" }).click();
  await page.getByRole("link", { name: "/cron/report", exact: true }).first().waitFor();
  await job.close();
  await page.goto(`${team.page}/#/n/cron/report`);
  await page
    .getByRole("region", { name: "Cron job" })
    .getByText("none, no worker is connected")
    .waitFor();

  await page.goto(`${team.page}/#/n/reports/${"revenue-".repeat(8)}0000000007`);
  const number = await page
    .getByRole("treeitem", { selected: true })
    .getByText("-0000000007")
    .boundingBox();
  const tree = await page.getByRole("tree").boundingBox();
  expect([number!.x + number!.width < tree!.width, tree!.width < 1_280 / 4]).toEqual([true, true]);
  expect(
    await page.getByRole("navigation", { name: "Znode views" }).getByRole("link").count(),
  ).toBe(4);
  await held.close();
  await end(opened);
});
