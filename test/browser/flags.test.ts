/** The inspector's forms for flags, and for values without a schema. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { flagValue } from "@copse/openfeature/values";
import type { Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { z } from "zod";
import { complaintsOf } from "../support/axe.ts";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, root, serve } from "../support/processes.ts";

let copse: Copse;
let site: string;

beforeAll(async () => {
  const port = await freePort();
  copse = await connect((await serve(temporaryFolder("flags"), port)).url);
  site = `http://127.0.0.1:${port}`;
});
afterAll(async () => {
  await copse.close();
  killAll();
});

async function open(path: string, value: object): Promise<WatchedPage> {
  await copse.create(path, JSON.stringify(value));
  return openPage(await launch(), `${site}/#/n${path}`);
}

async function save(page: Page, path: string): Promise<Record<string, never>> {
  const { version } = (await copse.get(path)).stat;
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByText(`Saved as version ${version + 1}`).waitFor();
  return JSON.parse((await copse.get(path)).data!);
}

async function photograph(page: Page, name: string): Promise<void> {
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 1_000 });
    await page.screenshot({ path: join(root, `test/.artifacts/pictures/${name}-${width}.png`) });
  }
}

it("edits the lists of a flag, switches it off for everyone, and remembers share and lists", async () => {
  const checkout = { share: 30, on: true, off: false, owner: "ann" };
  const opened = await open("/flags", { checkout });
  const { page } = opened;
  await page.getByText("Always on for").click();
  await page.getByLabel("User ids").pressSequentially("ann\nbob\n");
  await page.getByLabel("Attribute for checkout", { exact: true }).fill("plan");
  await page.getByLabel("Value of the attribute").fill("pro");
  await page.getByRole("button", { name: "Add attribute" }).click();
  await page.getByText("not access control").waitFor();
  await page.getByText("New flag").click();
  await page.getByLabel("Name of the new flag").fill("search");
  await page.getByLabel("Description of the new flag").fill("Faster results");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await page.getByRole("switch", { name: "search", checked: false }).waitFor();
  expect(await complaintsOf(page)).toEqual([]);
  await photograph(page, "named-users");
  const listed = { ...checkout, for: { targetingKey: ["ann", "bob"], plan: ["pro"] } };
  expect(await save(page, "/flags")).toMatchObject({
    checkout: listed,
    search: { description: "Faster results" },
  });

  const turn = page.getByRole("switch", { name: "checkout" });
  await turn.click();
  await page.getByText("checkout: on → off").waitFor();
  const off = await save(page, "/flags");
  // The form that the providers of all releases read without a targetingKey.
  expect(off["checkout"]).toMatchObject({
    variants: { on: true, off: false },
    defaultVariant: "off",
  });
  expect(
    ["checkout", "search"].map((name) => flagValue(off, name, true, { targetingKey: "ann" })),
  ).toEqual([false, false]);
  await turn.click();
  await page.getByText("checkout: off → on").waitFor();
  expect((await save(page, "/flags"))["checkout"]).toEqual(listed);
  expectNoComplaints(opened);
});

it("makes a form from the types of a plain object", async () => {
  const value = { lowValueEur: 30, enabled: true, providers: ["adyen"], limits: { note: "ask" } };
  const opened = await open("/thresholds", value);
  const { page } = opened;
  await page.getByLabel("lowValueEur").fill("45.5");
  await page.getByRole("switch", { name: "enabled" }).click();
  await page.getByRole("button", { name: "Add to providers" }).click();
  await page.getByRole("textbox", { name: "providers 2" }).fill("stripe");
  await page.getByLabel("note", { exact: true }).fill("7");
  await photograph(page, "plain-form");
  expect(await save(page, "/thresholds")).toEqual({
    lowValueEur: 45.5,
    enabled: false,
    providers: ["adyen", "stripe"],
    limits: { note: "7" },
  });
  expectNoComplaints(opened);
});

it("keeps the line breaks of pasted text, and of a field that is typed in", async () => {
  const opened = await open("/lines", { pem: "", token: "", notes: "a\r\nb\nc\r\n" });
  const { page } = opened;
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const pem = "-----BEGIN-----\r\nAAAA\r\n-----END-----\r\n";
  for (const [name, text] of Object.entries({ token: "secret\n", pem })) {
    await page.getByLabel(name, { exact: true }).click();
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press("ControlOrMeta+v");
  }
  await page.locator("textarea:focus").waitFor();
  await page.keyboard.type("#");
  await page.getByLabel("notes", { exact: true }).press("ControlOrMeta+Home");
  await page.keyboard.type("x\ny");
  await photograph(page, "line-breaks");
  expect(await save(page, "/lines")).toEqual({
    pem: `${pem}#`,
    token: "secret",
    notes: "x\r\nya\r\nb\nc\r\n",
  });
  expectNoComplaints(opened);
});

it("says what a user gets, and why", async () => {
  const staffOrShare = { share: 20, on: true, off: false, for: { staff: [true] } };
  const flags = { cart: staffOrShare, plain: true, typo: { share: 120, on: 1, off: 0 } };
  const opened = await open("/trial-flags", flags);
  const { page } = opened;
  await page.getByText("On for 20 % of users or staff = true").waitFor();
  await page.getByText("What does a user get?").click();
  const answers = () => page.locator("copse-flag-trial li").allTextContents();
  const ids = ["ann", "bob", "cy", "dee", "eve", "flo", "gus", "hal", "ida", "jo"];
  for (const id of ids) {
    await page.getByLabel("User id", { exact: true }).fill(id);
    const isOn = flagValue(flags, "cart", false, { targetingKey: id });
    const why = isOn ? /^cart: on, .* within the 20 %/ : /^cart: off, .* outside the 20 %/;
    await expect.poll(async () => (await answers())[0]).toMatch(why);
  }
  await page.getByLabel("Properties").fill("plan=pro staff=true");
  await page.getByText("Write each property as name = value").waitFor();
  await page.getByLabel("Properties").fill('plan = "a, b", staff = "true"');
  await expect
    .poll(answers)
    .toEqual([
      "cart: on, because staff = true is listed",
      "plain: on, as for everyone",
      expect.stringMatching(/^typo: the flag is invalid.*from 0 to 100/),
    ]);
  expect(await complaintsOf(page)).toEqual([]);
  await photograph(page, "flag-trial");
  expectNoComplaints(opened);
});

it("shows the schema of zod without its pattern and its technical bounds", {
  tags: "full",
}, async () => {
  const schema = z.toJSONSchema(z.object({ mail: z.email(), limit: z.number().int().min(1) }));
  await copse.create("/copse/history/zod", JSON.stringify({ schema: { ".": schema } }), {
    parents: true,
  });
  const { page } = await open("/zod", { mail: "ann@example.com", limit: 3 });
  await page.getByText("at least 1", { exact: true }).waitFor();
  await page.getByLabel("mail").fill("ann");
  await page.getByText("Must be an email address").first().waitFor();
  await photograph(page, "zod");
  expect(await page.getByText(/must match pattern|9007199254740991/i).count()).toBe(0);
});
