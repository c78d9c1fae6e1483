/** Merges, undo and unfinished drafts in the forms. */
// @module-tag ci

import { switchedOff } from "@copse/analysis/flag-switch";
import type { Page } from "playwright";
import { afterEach, beforeAll, expect, it } from "vitest";
import { z } from "zod";
import { expectNoComplaints, type WatchedPage } from "../support/chromium.ts";
import { button, open, save, team, useTeamPage, visit, visitValue } from "../support/team-page.ts";

useTeamPage();

let opened: WatchedPage;
let page: Page;

beforeAll(async () => {
  opened = await open("overview");
  page = opened.page;
  page.setDefaultTimeout(20_000);
});

afterEach(() => expectNoComplaints(opened));

const cart = { share: 10, on: true, off: false, for: { targetingKey: ["ann", "bob"] } };
const off = (flag: object): unknown => JSON.parse(switchedOff(JSON.stringify(flag)));
const stored = async (path: string) => JSON.parse((await team.admin.get(path)).data!);

async function expectRefused(text: string): Promise<void> {
  await page.getByText(`This can't be saved. ${text}`).waitFor();
  expect(await button(page, "Save").isDisabled()).toBe(true);
}

it("merges an edit of a list with a colleague's switch and user", async () => {
  await visitValue(page, "/config/merged", JSON.stringify({ cart }));
  await page.getByText("Always on for").click();
  await page.getByLabel("User ids").fill("ann\ncy");
  const theirs = off({ ...cart, for: { targetingKey: ["ann", "bob", "dee"] } });
  await team.admin.set("/config/merged", JSON.stringify({ cart: theirs }));
  await button(page, "Merge both").click();
  expect(JSON.parse((await save(page, "/config/merged"))!)).toEqual({
    cart: off({ ...cart, for: { targetingKey: ["ann", "dee", "cy"] } }),
  });
});

it.each(["message", "history"])(
  "undoes an entry from the %s, after the flag was switched off",
  async (place) => {
    const path = `/config/undo-${place}`;
    await visitValue(page, path, JSON.stringify({ cart }));
    await page.getByText("Always on for").click();
    await page.getByLabel("Attribute for cart", { exact: true }).fill("plan");
    await page.getByLabel("Value of the attribute").fill("free");
    await page.getByText("This attribute counts only after you add it.").waitFor();
    await button(page, "Add attribute").click();
    const saved = JSON.parse((await save(page, path))!);
    await team.admin.set(path, JSON.stringify({ cart: off(saved.cart), later: true }));
    // A set with the same data is not in the history.
    await team.admin.set(path, (await team.admin.get(path)).data);
    if (place === "history") {
      await button(page, "Close this message").click();
      await page.getByRole("link", { name: "History" }).click();
      await page
        .getByRole("listitem")
        .filter({ hasText: "added plan = free" })
        .getByRole("button", { name: /^Undo/ })
        .click();
      await button(page, "Undo the change").click();
    } else await button(page, "Undo").click();
    await page.getByText("The change was undone.").waitFor();
    expect(await stored(path)).toEqual({ cart: off(cart), later: true });
  },
);

it("saves no share of 150, and no attribute that was only typed", async () => {
  await visitValue(page, "/config/shares", JSON.stringify({ cart, parked: off(cart) }));
  await page.getByLabel("Percent for parked").fill("150");
  await expectRefused("/parked/metadata/share must be from 0 to 100.");
  await page.getByLabel("Why").fill("kept");
  await page.getByLabel("Percent for parked").fill("10");
  await page.getByLabel("Why").waitFor({ state: "detached" });
  await page.getByLabel("Percent for cart").fill("150");
  await expectRefused("/cart/share must be from 0 to 100.");
  expect(await page.getByLabel("Why").inputValue()).toBe("kept");
  await page.getByLabel("Percent for cart").fill("100");
  await page.getByText("Always on for").first().click();
  await page.getByLabel("Attribute for cart", { exact: true }).fill("plan");
  await button(page, "Save").click();
  await page.getByText("“plan” is typed, but not added.").waitFor();
  await page.getByLabel("Attribute for cart", { exact: true }).fill("");
  expect(JSON.parse((await save(page, "/config/shares"))!).cart.share).toBe(100);
});

it("saves no emptied number, and keeps every digit of a long one", async () => {
  await visitValue(page, "/config/numbers", '{"id":1234567890123456789,"limit":1,"count":1}');
  await page.getByLabel("limit", { exact: true }).fill("");
  await expectRefused("/limit needs a number.");
  await page.getByLabel("limit", { exact: true }).fill("012345678901234567891");
  for (const name of ["id", "count"]) await page.getByLabel(name, { exact: true }).press("ArrowUp");
  expect(await save(page, "/config/numbers")).toBe(
    '{"id":1234567890123456789,"limit":12345678901234567891,"count":2}',
  );
});

it("saves no text that has a marker of a conflict", async () => {
  await visitValue(page, "/config/text", "Title\n=======\na");
  await button(page, "Edit").click();
  const editor = page.getByRole("textbox", { name: "Data" });
  await editor.fill("Title\n=======\nb");
  await team.admin.set("/config/text", "Title\n=======\nc");
  await button(page, "Merge both").click();
  await expectRefused("Line 3 still marks a conflict.");
  await editor.fill("Title\n=======\nb\n=======\nc");
  await page.getByText(/Line [24] still marks/).waitFor();
  await editor.fill("Title\n=======\nb\nc");
  expect(await save(page, "/config/text")).toBe("Title\n=======\nb\nc");
});

it("merges again during a conflict, and saves no repeated key and no new invalid flag", async () => {
  const textWith = (a: number, z: number, share = 10) =>
    JSON.stringify({ a, cart: { ...cart, share }, old: { ...cart, share: 110 }, z }, null, 2);
  await visitValue(page, "/config/again", textWith(0, 0));
  await button(page, "JSON").click();
  await button(page, "Edit").click();
  const editor = page.getByRole("textbox", { name: "Data" });
  // Chromium would keep the colour of replaced text as an inline style, which the policy reports.
  const write = async (text: string): Promise<void> => {
    await editor.press("ControlOrMeta+A");
    await editor.press("Delete");
    await editor.fill(text);
  };
  await write(textWith(1, 0));
  for (const z of [0, 5]) {
    await team.admin.set("/config/again", textWith(2, z));
    await button(page, "Merge both").click();
    await expectRefused("Line 2 still marks a conflict.");
  }
  expect(await editor.getByText("<<<<<<<").count()).toBe(1);
  await write(textWith(1, 5).replace('"a": 1,', '"a": 1,\n  "a": 2,'));
  await expectRefused("Line 3: the key a occurs twice");
  await write(textWith(1, 5, 150));
  await expectRefused("The flag “cart” is invalid: its share must be from 0 to 100.");
  await write(textWith(1, 5).replace('"share": 10,', ""));
  await expectRefused('Flag cart must keep a valid "share".');
  await write(textWith(1, 5));
  expect(await save(page, "/config/again")).toBe(textWith(1, 5));
});

it("saves only an object over flags, but anything over other JSON", async () => {
  const editor = page.getByRole("textbox", { name: "Data" });
  const write = async (text: string): Promise<void> => {
    await editor.press("ControlOrMeta+A");
    await editor.press("Delete");
    await editor.fill(text);
  };
  await visitValue(page, "/config/whole", JSON.stringify({ cart }));
  await button(page, "JSON").click();
  await button(page, "Edit").click();
  await write("null");
  await expectRefused("/config/whole holds flags, and the new value is no object.");
  await write("");
  await expectRefused("The new value is empty");
  await write('{"cart":');
  await expectRefused("/config/whole holds JSON, and the new value is not JSON.");
  await page.getByText("This is not valid JSON").waitFor();
  await write("{}");
  expect(await save(page, "/config/whole")).toBe("{}");

  await visitValue(page, "/config/list", "[1]");
  await button(page, "Edit").click();
  await write("null");
  expect(await save(page, "/config/list")).toBe("null");
});

it("creates no znode with an invalid flag", async () => {
  await team.admin.create("/config/parent");
  await visit(page, "/config/parent");
  await button(page, "New child").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("textbox", { name: "Name" }).fill("flags");
  const create = async (share: unknown): Promise<void> => {
    const data = JSON.stringify({ cart: { ...cart, share } });
    await dialog.getByRole("textbox", { name: "Data" }).fill(data);
    await dialog.getByRole("button", { name: "Create" }).click();
  };
  await create("100");
  await dialog.getByText("The flag “cart” is invalid: its share must be a number").waitFor();
  expect(await team.admin.exists("/config/parent/flags")).toBeNull();
  await create(100);
  await dialog.waitFor({ state: "hidden" });
  expect((await stored("/config/parent/flags")).cart.share).toBe(100);
});

it("shows a long id, a number beyond the largest, and an id with a space as programs see them", async () => {
  const beta =
    '{"share":0,"on":true,"off":false,"for":{"targetingKey":[123456789012345678,"ann"]}}';
  await visitValue(page, "/config/exact", `{"beta":${beta},"huge":1e400}`);
  await page.getByText("On for 123456789012345678 or ann").waitFor();
  expect(await page.getByLabel("huge", { exact: true }).textContent()).toBe("1e400");
  await page.getByText("What does a user get?").click();
  for (const [id, answer] of [
    ["ann", "beta: on"],
    [" ann", "beta: off"],
  ] as const) {
    await page.getByLabel("User id", { exact: true }).fill(id);
    await page.getByText(answer).waitFor();
  }
});

it("begins the flags of an empty znode, and says what a user gets from a draft", async () => {
  await team.admin.create("/config/web/flags", null, { parents: true });
  await visit(page, "/config/web/flags");
  await page.getByText("New flag").click();
  await page.getByLabel("Name of the new flag").fill("search");
  await page.getByLabel("Description of the new flag").fill("Faster results");
  await button(page, "Add").click();
  await page.getByLabel("Filter flags").fill("faster");
  await page.getByText("What does a user get?").click();
  await page.getByLabel("User id", { exact: true }).fill("ann");
  await page.getByText("With your changes, which are not saved yet").waitFor();
  await page.getByText("search: off, as for everyone").waitFor();
  expect(Object.keys(JSON.parse((await save(page, "/config/web/flags"))!))).toEqual(["search"]);
  await team.admin.set("/config/web/flags", '{"faster":{"share":"20","on":true,"off":false}}');
  await page.getByText("A share must be a number without quotes").waitFor();
});

it("explains the formats of zod in words, and lets a nullable number be empty", async () => {
  const fields = {
    net: [z.cidrv4(), "10.0.0.0/8", "Must be a range of IPv4 addresses"],
    host: [z.hostname(), "a.example", "Must be a host name"],
    phone: [z.e164(), "+14155550123", "Must be a phone number"],
    key: [z.string().startsWith("pk."), "pk.1", "Must begin with “pk.”"],
    code: [z.string().regex(/^[a-z]+$/), "a", "Must have the required format"],
    mail: [z.email().nullable(), "a@example.com", "Must be an email address"],
  } as const;
  const column = (at: 0 | 1) =>
    Object.fromEntries(Object.entries(fields).map(([key, row]) => [key, row[at]]));
  const schema = z.object({ ...column(0), ratio: z.float64(), size: z.int32().nullable() });
  const value = { ...column(1), ratio: 1, size: 1 };
  await visitValue(page, "/config/zod", JSON.stringify(value), z.toJSONSchema(schema));
  for (const [name, [, valid, words]] of Object.entries(fields)) {
    await page.getByLabel(name, { exact: true }).fill("!");
    await page.locator("copse-form").getByText(words).waitFor();
    await page.getByLabel(name, { exact: true }).fill(valid);
  }
  expect(await page.getByText(/2147483647|e\+308/).count()).toBe(0);
  await page.getByLabel("size", { exact: true }).fill("");
  expect(JSON.parse((await save(page, "/config/zod"))!)).toEqual({ ...value, size: null });
});
