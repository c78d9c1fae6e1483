/** An editor deletes a znode or a selection, and undoes that. An admin deletes thousands. */
// @module-tag ci

import { lock } from "@copse/recipes/lock";
import { countJobs, workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { openPage } from "../support/chromium.ts";
import { Relay } from "../support/relay.ts";
import { logIn } from "../support/team.ts";
import { browser, button, inspect, open, team, useTeamPage, visit } from "../support/team-page.ts";

const promise = "One Undo in Changes restores it.";
let page: Page;

useTeamPage();
beforeAll(async () => {
  ({ page } = await open("n/config"));
});

const press = (name: string) => button(page, name).click();
const see = (text: string) => page.getByText(text).first().waitFor();
const namesIn = async (path: string) => (await team.admin.children(path)).children;
const toast = () => page.locator(".toast");

async function fill(path: string, length: number, prefix = "t-"): Promise<void> {
  if ((await team.admin.exists(path)) === null)
    await team.admin.create(path, null, { parents: true });
  await team.admin.multi(
    Array.from(
      { length },
      (_, at) => ({ op: "create", path: `${path}/${prefix}${at}`, data: "1" }) as const,
    ),
  );
}

async function askOwn(path: string, answer = "This deletes"): Promise<void> {
  await visit(page, path);
  await page.getByText("More", { exact: true }).click();
  await press("Delete");
  await see(answer);
}

async function askAll(folder: string, answer = "This deletes"): Promise<void> {
  await visit(page, folder);
  await page.getByLabel("Select this page").click();
  await press("Delete selected …");
  await see(answer);
}

async function confirm(path: string): Promise<void> {
  await page.getByLabel("to go on").fill(path);
  await press("Delete");
}

async function continueAsAdmin(): Promise<void> {
  const editor = page;
  ({ page } = await open("n/config", "admin"));
  onTestFinished(async () => {
    await page.close();
    page = editor;
  });
}

it("ends as a save ends: with a reason, a message that has the focus, and Undo", async () => {
  await fill("/config/old", 2);
  await askOwn("/config/old");
  await page.getByRole("heading", { name: `on ${new URL(team.page).host}` }).waitFor();
  await see(promise);
  await page.getByLabel("Why").fill("not needed");
  await press("Delete");
  await page
    .locator(".toast:focus", { hasText: "Deleted /config/old and 2 znodes below it." })
    .waitFor();
  await inspect(page, "deleted");
  await toast().getByRole("button", { name: "Undo" }).click();
  await see("Undone: 3 znodes");
  expect(await namesIn("/config/old")).toEqual(["t-0", "t-1"]);
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  await page.locator("copse-change", { hasText: /3 deleted in \/config.*“not needed”/s }).waitFor();
  await page.locator("copse-change", { hasText: "3 created in /config: /config/old" }).waitFor();
});

it("shows and undoes a whole txn that is longer than one read of the history", {
  tags: "full",
}, async () => {
  await continueAsAdmin();
  await fill("/config/two/a", 5_200);
  await team.admin.create("/config/two/b", "second");
  await askAll("/config/two");
  await see(`This deletes 5,202 znodes in one transaction. ${promise}`);
  await confirm("/config/two");
  await see("Deleted 5,202 znodes in /config/two.");
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  const row = page.locator("copse-change", { hasText: "5,202 deleted in /config/two" });
  await row.getByRole("button", { name: "Undo" }).click();
  await press("Undo the change");
  await see("Undone: 5202 znodes");
  expect(await namesIn("/config/two")).toEqual(["a", "b"]);
});

it("undoes the whole txn also from a search, and from the history of one znode", async () => {
  await team.admin.create("/config/pair/a", "a needle", { parents: true });
  await team.admin.create("/config/pair/b", "hay");
  await team.admin.multi(
    ["a", "b"].map((name) => ({ op: "delete", path: `/config/pair/${name}` })),
  );
  await page.goto(`${team.page}/#/changes`);
  await page.getByLabel("Filter paths").fill("needle");
  await press("Search older changes and values");
  await see("These are all changes");
  await see("2 deleted in /config/pair");
  await visit(page, "/config/pair/a");
  await button(page, "Undo").first().click();
  await press("Undo the change");
  await expect.poll(() => namesIn("/config/pair")).toEqual(["a", "b"]);
});

it("promises no Undo that the hub would refuse, and offers none", async () => {
  const { admin } = team;
  await admin.create("/config/typed/old", '"text"', { parents: true });
  await admin.create("/config/typed/fits", "1");
  await admin.create("/copse/history/config/typed", '{"schema":{"*":{"type":"number"}}}');
  const acl = [{ scheme: "world", id: "anyone", perms: ["read"] }] as const;
  await fill("/config/guarded", 1);
  await admin.create("/config/guarded/fixed", "1", { acl });
  await admin.create("/config/box", null, { container: true });
  await admin.create("/config/box/plain", "1");
  for (const [path, words, undos] of [
    ["/config/typed/old", "/config/typed/old doesn't fit its schema", 0],
    ["/config/typed/fits", promise, 1],
    ["/config/guarded", "you may not write /config/guarded/fixed", 0],
    ["/config/box", "no history keeps the container or TTL znode /config/box", 0],
  ] as const) {
    await askOwn(path);
    await see(words);
    await press("Delete");
    await see(`Deleted ${path}`);
    expect([path, await toast().getByRole("button", { name: "Undo" }).count()]).toEqual([
      path,
      undos,
    ]);
  }
  await visit(page, "/config/guarded");
  await button(page, "Undo").first().click();
  await see("You may not undo all of this change");
  await press("Close");
});

it("asks again if znodes arrive, and wants the typed path by how many go", async () => {
  await fill("/config/growing", 1);
  await askOwn("/config/growing");
  await see("This deletes 2 znodes");
  await fill("/config/growing", 100, "new-");
  await press("Delete");
  for (const text of ["Nothing was deleted", "This deletes 102 znodes"]) await see(text);
  await see("copse rm /config/growing --recursive");
  await confirm("/config");
  await see("This is not the path.");
  expect(await namesIn("/config/growing")).toHaveLength(101);
  await press("Cancel");
  for (const length of [10, 11]) {
    await fill(`/config/of-${length}`, length);
    await askAll(`/config/of-${length}`);
    expect(await page.getByLabel("to go on").count()).toBe(length - 10);
    if (length === 11) await inspect(page, "deletion");
    await press("Cancel");
  }
});

it("deletes a value that keeps changing, and a held lock, from their own pages", async () => {
  await team.admin.create("/config/counter", "1");
  await askOwn("/config/counter");
  await team.admin.set("/config/counter", "2");
  await press("Delete");
  await see("Deleted /config/counter.");
  await lock(team.admin, "/config/turns/one");
  await askOwn("/config/turns");
  await press("Delete");
  await see("Deleted /config/turns and 2 znodes");
});

it("tells an editor beforehand that a deletion is over the limit", { tags: "full" }, async () => {
  await fill("/config/over/a", 5_000);
  const refusal = "may change at most 5000 znodes in one txn";
  for (const ask of [
    () => askAll("/config/over", refusal),
    () => askOwn("/config/over/a", refusal),
  ]) {
    await ask();
    expect(await button(page, "Delete").isDisabled()).toBe(true);
    await press("Cancel");
  }
  await team.admin.delete("/config/over/a/t-0");
  await askOwn("/config/over/a");
  await confirm("/config/over/a");
  await see("Deleted /config/over/a and 4,999 znodes");
});

it("says beforehand that a hidden descendant can't be deleted", async () => {
  await fill("/config/locked/in", 1);
  await team.admin.setAcl("/config/locked/in", [
    { scheme: "claim", id: "acme:role=admin", perms: ["read", "delete", "admin"] },
  ]);
  await askOwn("/config/locked", "You may not delete all of /config/locked/in.");
  await inspect(page, "refused-deletion");
  await press("Cancel");
});

it("restores a queue with its delayed job", async () => {
  await workQueue(team.admin, "/config/mail").put("tomorrow", { delayMs: 86_400_000 });
  await askOwn("/config/mail");
  await see(promise);
  await press("Delete");
  await toast().getByRole("button", { name: "Undo" }).click();
  await see("Undone:");
  expect(await countJobs(team.admin, "/config/mail")).toMatchObject({ waiting: 0, delayed: 1 });
});

it("counts a subtree again that is too large to list", { tags: "full" }, async () => {
  await continueAsAdmin();
  await fill("/config/huge", 10_000);
  await askOwn("/config/huge");
  await team.admin.create("/config/huge/late");
  await confirm("/config/huge");
  for (const text of ["Nothing was deleted", "This deletes 10,002 znodes"]) await see(text);
  await confirm("/config/huge");
  await toast().getByRole("button", { name: "Undo" }).click();
  await see("Undone: 10002 znodes");
});

it("shows that it is working on a slow line, and can't be cancelled then", {
  tags: "full",
}, async () => {
  const relay = new Relay();
  relay.to = Number(new URL(team.page).port);
  onTestFinished(() => relay.close());
  await team.admin.create("/config/slow", "1");
  const address = `http://127.0.0.1:${await relay.listen()}/#/n/config/slow`;
  const slow = (await openPage(browser, address)).page;
  await logIn(slow, await team.token("ada", "editor"));
  await slow.getByText("More", { exact: true }).click();
  await button(slow, "Delete").click();
  await slow.getByText(promise).waitFor();
  relay.downloadBytesPerSecond = 50;
  await button(slow, "Delete").click();
  await slow.getByText("Deleting …").waitFor();
  expect(await button(slow, "Cancel").isDisabled()).toBe(true);
  for (let presses = 0; presses < 3; presses++) await slow.keyboard.press("Escape");
  await slow.getByRole("dialog").getByText("Deleting …").waitFor();
  relay.downloadBytesPerSecond = 1_000_000;
  await slow.getByText("Deleted /config/slow.").waitFor();
  await slow.close();
});

it("offers no Undo of a part, with or without a history of the root", async () => {
  await continueAsAdmin();
  const { admin } = team;
  await admin.create("/copse/history/config/mixed/secret", '{"versions":0}', { parents: true });
  const deleteMixed = async (): Promise<void> => {
    for (const name of ["db", "secret"])
      await admin.create(`/config/mixed/${name}`, "1", { parents: true });
    await askOwn("/config/mixed");
    await press("Delete");
    await see("Deleted /config/mixed and 2 znodes");
    expect(await toast().getByRole("button", { name: "Undo" }).count()).toBe(0);
  };
  await deleteMixed();
  await visit(page, "/config/mixed");
  await button(page, "Undo").first().click();
  await page.getByText(/run: copse undo \d+ \/config\/mixed$/).waitFor();
  await press("Close");
  await admin.set("/copse/history", "{}");
  await page.reload();
  await deleteMixed();
});
