/** The table of children: its order, and the deletion of a selection. */
// @module-tag ci

import { diagnose, gatherFacts } from "@copse/analysis/diagnosis";
import { lock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { beforeAll, expect, it } from "vitest";
import { button, end, inspect, open, team, useTeamPage, visit } from "../support/team-page.ts";

let page: Page;

useTeamPage();
beforeAll(async () => {
  ({ page } = await open("n/config"));
});

const press = (name: string) => button(page, name).click();
const see = (text: string) => page.getByText(text).first().waitFor();
const box = (name: string) => page.getByLabel(`Select ${name}`, { exact: true });
const namesIn = async (path: string) => (await team.admin.children(path)).children;
const beginsWith = (...names: string[]) =>
  expect
    .poll(async () =>
      (await page.locator("copse-children td a").allTextContents()).slice(0, names.length),
    )
    .toEqual(names);

async function fill(
  path: string,
  length: number,
  dataOf: (at: number) => string = String,
): Promise<void> {
  await team.admin.create(path);
  await team.admin.multi(
    Array.from(
      { length },
      (_, at) => ({ op: "create", path: `${path}/t-${at + 1}`, data: dataOf(at + 1) }) as const,
    ),
  );
  await visit(page, path);
}

it("sorts a thousand tenants whole, deletes them, and restores them by one Undo", {
  tags: "full",
}, async () => {
  await fill("/config/tenants", 1_000, (at) =>
    JSON.stringify({ plan: "free", credit: (500 - at) / 4 }),
  );
  await beginsWith("t-1", "t-2", "t-3");
  await press("Next");
  await beginsWith("t-51");
  await press("Name");
  await beginsWith("t-1000", "t-999");
  await team.admin.set("/config/tenants/t-700", '{"plan":"pro","credit":-900}');
  await press("Changed");
  await beginsWith("t-700", "t-1");
  await press("credit");
  await beginsWith("t-700", "t-1000", "t-999");
  await page.getByRole("link", { name: "t-700" }).click();
  await page.locator("h2", { hasText: "t-700" }).waitFor();
  await page.goBack();
  await beginsWith("t-700", "t-1000", "t-999");
  await box("t-1000").click();
  await box("t-997").click({ modifiers: ["Shift"] });
  await see("4 selected");
  await inspect(page, "children");
  await press("Select all 1,000");
  await press("Delete selected …");
  await see("in one transaction. One Undo in Changes restores it.");
  await page.getByLabel("to go on").fill("/config/tenants");
  await press("Delete");
  await expect.poll(() => namesIn("/config/tenants")).toEqual([]);
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  await page
    .locator("copse-change", { hasText: "1,000 deleted in /config/tenants" })
    .getByRole("button", { name: "Undo" })
    .click();
  await press("Undo the change");
  await expect.poll(() => namesIn("/config/tenants")).toHaveLength(1_000);
});

it("deletes only what the editor may delete and has seen, and names holders and subscribers", async () => {
  const { admin } = team;
  await fill("/config/some", 5, (at) => String(10 - at));
  await admin.create("/config/some/t-2/kept");
  await admin.setAcl("/config/some/t-2", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  await admin.create("/config/some/t-3/lock-", null, { ephemeral: true, sequential: true });
  admin.store("/config/some/t-1").subscribe(() => {});
  await box("t-1").focus();
  for (const key of ["Space", ...Array(3).fill("Shift+ArrowDown"), "Shift+ArrowUp", "Delete"])
    await page.keyboard.press(key);
  for (const text of [
    "This deletes 3 znodes",
    "holds /config/some/t-3",
    "1 subscriber will lose /config/some/t-1",
  ])
    await see(text);
  expect(await page.getByLabel("Not deleted").textContent()).toBe("/config/some/t-2");
  await inspect(page, "selection");
  await admin.create("/config/some/t-1/unseen");
  await press("Delete");
  for (const text of ["Nothing was deleted", "This deletes 4 znodes"]) await see(text);
  expect(await namesIn("/config/some")).toHaveLength(5);
  await press("Delete");
  await beginsWith("t-2", "t-4", "t-5");
  await press("Value");
  await beginsWith("t-5", "t-4", "t-2");
});

it("says when a folder is too large to sort, and a selection too large for one Undo", {
  tags: "full",
}, async () => {
  await team.admin.create("/copse/history/config/small", '{"bytes":4096}');
  await fill("/config/small", 30);
  await box("this page").click();
  await press("Delete selected …");
  await see("too large for its history");
  await press("Cancel");
  await fill("/config/large", 10_000);
  await see("too large to sort");
  expect(await button(page, "Name").count()).toBe(0);
  await visit(page, "/config");
  await box("large").click();
  await press("Delete selected …");
  await see("too large for one transaction");
  expect(await button(page, "Delete").isDisabled()).toBe(true);
  await press("Cancel");
});

it("shows a held lock's other children, the end of its places, and Curator's registrations", async () => {
  const create = (path: string, value: object) =>
    team.admin.create(path, JSON.stringify(value), { parents: true });
  await create("/locks/deep/er/a/notes", {});
  await lock(team.admin, "/locks/deep/er/a");
  await create("/services/java/1", { name: "java", address: "10.0.0.7", port: 8080 });
  await create("/services/web/a", { url: "http://10.0.0.10" });
  await create("/services/web/b", { url: "http://10.0.0.9" });
  const opened = await open("n/locks/deep/er/a", "admin");
  const own = opened.page;
  await button(own, "Break lock …").waitFor();
  expect(
    await own.getByRole("region", { name: "Children" }).getByRole("link").allInnerTexts(),
  ).toEqual(["notes"]);
  await own.getByRole("tree").press("ArrowRight");
  await own
    .getByRole("treeitem", { name: /lock-/ })
    .getByText(/^\d{4}$/)
    .waitFor();
  expect(await own.locator("button.primary").count()).toBe(0);
  await inspect(own, "lock");
  await own.getByRole("link", { name: "Services" }).click();
  await own.getByText("2 services · 0 without a healthy instance").waitFor();
  await expect
    .poll(() => own.locator("tbody td:first-child").allTextContents())
    .toEqual(["10.0.0.7:8080", "http://10.0.0.9", "http://10.0.0.10"]);
  const problems = diagnose(await gatherFacts(team.admin));
  expect(JSON.stringify(problems)).not.toContain("/services/java");
  expect(await own.locator("table").last().locator("th").allTextContents()).toEqual([
    "Address",
    "State",
  ]);
  await inspect(own, "services");
  await end(opened);
});

it("takes no selection to another folder, and says which values it could not sort", async () => {
  await fill("/config/left", 2);
  await box("t-1").click();
  await fill("/config/right", 3, (at) => (at === 1 ? "0".repeat(2_000) : String(at)));
  await beginsWith("t-1", "t-2", "t-3");
  expect(await box("t-1").isChecked()).toBe(false);
  await press("Value");
  await beginsWith("t-2", "t-3", "t-1");
  expect(await page.getByText("Not sorted, and listed last: 1 value").count()).toBe(1);
});

it("keeps the columns beside a child with other keys, and follows a change of an ACL", {
  tags: "full",
}, async () => {
  await fill("/config/mixed", 5, (at) => ['{"other":1}', "secret"][at - 1] ?? `{"plan":"p${at}"}`);
  await page.getByRole("cell", { name: "p3", exact: true }).waitFor();
  await page.getByRole("cell", { name: "{ other }" }).waitFor();
  await page.getByRole("tree").press("ArrowRight");
  const shown = () => page.getByText("secret", { exact: true }).count();
  await expect.poll(shown, { timeout: 20_000 }).toBe(2);
  for (const perm of ["admin", "read"] as const) {
    await team.admin.setAcl("/config/mixed/t-2", [
      { scheme: "world", id: "anyone", perms: [perm] },
    ]);
    await expect.poll(shown, { timeout: 20_000 }).toBe(perm === "read" ? 2 : 0);
  }
});

it("is on page 1 again when a folder becomes too large to sort", { tags: "full" }, async () => {
  await fill("/config/growing", 5_000);
  await press("Next");
  await beginsWith("t-51");
  await team.admin.create("/config/growing/z");
  for (const text of ["too large to sort", "Page 1"]) await see(text);
  await press("Next");
  await see("Page 2");
  await team.admin.delete("/config/growing/z");
  await see("Page 1");
  await beginsWith("t-1", "t-2");
});

it("discards a waiting job with the children that its function has created", async () => {
  await workQueue(team.admin, "/jobs/steps").put("resize");
  const [job] = await namesIn("/jobs/steps/jobs");
  await team.admin.create(`/jobs/steps/jobs/${job}/progress`);
  const opened = await open("locks", "admin");
  for (const name of ["Jobs", `Discard ${job}`, `Really discard ${job}`])
    await button(opened.page, name).click();
  await expect.poll(() => namesIn("/jobs/steps/jobs")).toEqual([]);
  await end(opened);
});
