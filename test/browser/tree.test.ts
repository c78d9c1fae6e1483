/** The inspector's tree, its table of children and its search box. */
// @module-tag full

import { expect, it } from "vitest";
import { billing, end, open, row, useEnsemblePage } from "../support/ensemble-page.ts";

useEnsemblePage();

function focusedRole(): string | null {
  let at = document.activeElement;
  while (at?.shadowRoot?.activeElement != null) at = at.shadowRoot.activeElement;
  return at?.getAttribute("role") ?? at?.getAttribute("name") ?? null;
}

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
    .poll(() => children.locator(":is(th, td):not(.pick, :last-child)").allInnerTexts())
    .toEqual(["Name", "on", "owner", "checkout", "false", "web", "search", "true", "web"]);
  await row(page, "/users").click();
  await children.getByRole("row", { name: / ann is here \d+ s ago/ }).waitFor();
  expect(await children.locator("th").allTextContents()).toEqual([
    "Name",
    "Value",
    "Changed",
    "Owner",
  ]);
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
