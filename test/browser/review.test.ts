/** The inspector saves what the user meant, and its review says so. */
// @module-tag full

import { defineFlags, flagValue } from "@copse/openfeature/values";
import type { Page } from "playwright";
import { afterEach, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, type WatchedPage } from "../support/chromium.ts";
import {
  button,
  inspect,
  open,
  save,
  team,
  useTeamPage,
  visit,
  visitValue,
} from "../support/team-page.ts";

let opened: WatchedPage;
let page: Page;

useTeamPage();
beforeAll(async () => {
  opened = await open("n/config", "admin");
  page = opened.page;
  page.setDefaultTimeout(10_000);
});
afterEach(() => expectNoComplaints(opened));

const press = (name: string) => button(page, name).click();
const field = (name: string) => page.getByLabel(name, { exact: true });
const see = (text: string) => page.getByText(text).first().waitFor();
const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();

it("adds a plain false among plain booleans, and warns before a flag becomes an object", async () => {
  await visitValue(page, "/config/a/flags", '{"new-checkout":false}');
  await page.getByText("New flag").click();
  await field("Name of the new flag").fill("beta");
  await press("Add");
  expect(await save(page, "/config/a/flags")).toBe('{"new-checkout":false,"beta":false}');
  await page.getByText("New flag").click();
  await field("Name of the new flag").fill("gamma");
  await field("Description of the new flag").fill("Soon");
  await press("Add");
  await press("Choose who gets it (beta)");
  for (const name of ["beta", "gamma"])
    await see(
      `“${name}” will be an object. Code that reads it as a plain boolean takes it for true`,
    );
  await inspect(page, "new-flag");
  await press("Cancel");
});

it("marks each changed part of a long text in the review, the history and an undo", async () => {
  const urlOf = (host: string, mode: string) =>
    `postgres://app@${host}.example.com:5432/orders?${"option=1&".repeat(60)}sslmode=${mode}`;
  await visitValue(page, "/config/db", JSON.stringify({ url: urlOf("old", "require") }));
  await field("url").fill(urlOf("new", "disable"));
  const marks = (within: string) =>
    expect.poll(() => page.locator(`${within} ins mark`).allInnerTexts());
  await marks(".review").toEqual(["new", "disable"]);
  await inspect(page, "review");
  await press("Open the shortened text");
  expect(await page.locator(".review ins").textContent()).toBe(urlOf("new", "disable"));
  await save(page, "/config/db");
  await follow("History");
  await marks(".summary").toEqual(["new", "disable"]);
  await button(page, "Show").first().click();
  await marks(".details").toEqual(["new", "disable"]);
  await page.locator("copse-change .undo").first().click();
  await marks("dialog").toEqual(["old", "require"]);
  await press("Cancel");
});

it("switches a flag with a misspelt state off for running programs", async () => {
  const beta = { share: 100, on: true, off: false };
  await visitValue(page, "/config/typo", JSON.stringify({ beta }));
  const store = team.admin.store(defineFlags("/config/typo"));
  store.subscribe(() => {});
  await store.ready();
  await team.admin.set("/config/typo", JSON.stringify({ beta: { ...beta, state: "enabled" } }));
  await see("its state must be");
  await field("beta").click();
  await see("beta.state: enabled → ENABLED");
  await save(page, "/config/typo");
  await expect.poll(() => flagValue(store.get(), "beta", true)).toBe(false);
});

it.each([
  ["limit-flags", undefined],
  ["map", { additionalProperties: { type: "number" } }],
])("keeps an emptied number in %s, and doesn't scroll a number", async (name, schema) => {
  await visitValue(page, `/config/${name}`, '{"a":5,"b":1}', schema);
  await field("a").fill("");
  await page.keyboard.type("-1");
  await field("b").fill("50");
  await field("b").hover();
  await page.mouse.wheel(0, 100);
  expect(await save(page, `/config/${name}`)).toBe('{"a":-1,"b":50}');
});

it("erases an optional group, obeys a group's readOnly, and removes one item by a double click", async () => {
  const list = { type: "array", items: { type: "string" } };
  const proxy = {
    required: ["host", "port"],
    properties: { host: { type: "string" }, port: { type: "number" } },
  };
  const fixed = { readOnly: true, properties: { id: { type: "string" }, tags: list } };
  const value = { fixed: { id: "x", tags: ["t"] }, list: ["a", "b", "c"] };
  await visitValue(page, "/config/groups", JSON.stringify(value), {
    additionalProperties: false,
    properties: { proxy, fixed, list },
  });
  for (const text of ["1", ""]) for (const name of ["host", "port"]) await field(name).fill(text);
  expect(
    await page
      .getByRole("group", { name: "fixed" })
      .locator("button:enabled, input:read-write")
      .count(),
  ).toBe(0);
  expect(await button(page, "New key in groups").count()).toBe(0);
  await button(page, "Remove list 1").dblclick();
  expect(await save(page, "/config/groups")).toBe(JSON.stringify({ ...value, list: ["b", "c"] }));
});

it("adds and removes keys, but no required key", async () => {
  await visit(page, "/config/shop");
  await press("Remove id");
  await press("Remove Currency");
  expect(await button(page, "Remove Name").count()).toBe(0);
  await press("New key in shop");
  await page.keyboard.type("title\n");
  await field("Name of the new key").fill("seats");
  await field("Type of the new key").selectOption("number");
  await inspect(page, "keys");
  await press("Add");
  await field("seats").fill("3");
  expect(await save(page, "/config/shop")).toBe('{"title":"Fern","maxItems":20,"seats":3}');
});

it("keeps the draft of an ACL in another tab", async () => {
  await visit(page, "/config/shop");
  await follow("Access");
  await page.getByText("The znode’s ACL").click();
  await press("Edit ACL");
  await field("ACL as JSON").fill("[draft");
  await follow("Data");
  await field("Items").waitFor();
  await follow("Access");
  expect(await field("ACL as JSON").inputValue()).toBe("[draft");
  await press("Cancel");
});

it("searches again at a second Enter", async () => {
  await field("Find or go to").fill("latecomer");
  await page.keyboard.press("Enter");
  await see("No name contains");
  await team.admin.create("/config/latecomer");
  await page.keyboard.press("Enter");
  await see("1 path found");
});

it("names a new byte order mark, and takes an INI text for no JSON", async () => {
  await visitValue(page, "/config/marked", "[1]");
  await press("Edit");
  await page.getByRole("textbox", { name: "Data" }).press("ControlOrMeta+Home");
  await page.keyboard.insertText("\ufeff");
  await see("added a byte order mark");
  expect(await save(page, "/config/marked")).toBe("\ufeff[1]");
  await follow("History");
  await see("added a byte order mark");
  await visitValue(page, "/config/ini", "[db]\nhost=a\n");
  await press("Edit");
  await see("There is no difference");
  expect(await page.getByText("not valid JSON").count()).toBe(0);
});

it.each([
  ["/config/shop", "One Undo in Changes restores it."],
  ["/secrets", "deleted permanently"],
])("says whether a deletion of %s can be undone", async (path, words) => {
  await visit(page, path);
  await page.getByText("More", { exact: true }).click();
  await press("Delete");
  await see(words);
  await press("Cancel");
});
