/** The inspector shows the locks, sessions and members that need attention. */
// @module-tag full

import type { Page } from "playwright";
import { expect, it } from "vitest";
import { billing, end, ensemble, open, row, useEnsemblePage } from "../support/ensemble-page.ts";
import { RawClient } from "../support/raw-client.ts";

useEnsemblePage();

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
  expect(await page.getByText("In the tree").count()).toBe(0);
  // Waits are measured on the hub's clock, so the reply is aged instead of the page.
  await page.evaluate(() => {
    const { parse } = JSON;
    JSON.parse = (text) =>
      parse(text, (key, value) =>
        key === "ctime" || key === "heldSince" ? value - 120_000 : value,
      );
  });
  await page
    .getByRole("link", {
      name: /^\/locks\/billing-run: 1 client waiting for billing 1\.2, for 2 min/,
    })
    .click();
  await page.getByRole("heading", { name: "/locks/billing-run" }).waitFor();
  await end(opened);
});

it("uses colours only for problems", async () => {
  const opened = await open("#/locks");
  const { page } = opened;
  const colourOf = (element: ReturnType<Page["locator"]>): Promise<string> =>
    element.evaluate((one) => getComputedStyle(one).color);
  const locked = page.getByRole("row", { name: /\/locks\/billing-run/ });
  const link = locked.getByRole("link");
  const wait = locked.locator('[data-label="Longest wait"]');
  const plain = await colourOf(page.locator("body"));
  expect([await colourOf(link), await colourOf(wait)]).toEqual([plain, plain]);
  await page.clock.setFixedTime(Date.now() + 120_000);
  await expect.poll(() => colourOf(wait)).not.toBe(plain);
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
  await page.getByText(/^Member 2 has been down since [\d-]+ \d\d:\d\d, for/).waitFor();
  await ensemble.members[2]!.process.kill9();
  await page.getByText("No majority: nothing can be written. Members 2 and 3 are down.").waitFor();
  await page.getByRole("link", { name: "Overview", exact: true }).click();
  await page.getByRole("link", { name: "Member 3 is down" }).waitFor();
  await page.close();
});
