/**
 * A new user switches a flag, sees what will change, and undoes it: on a
 * telephone, and by keyboard alone. The hub and the tokens are those of `copse init`.
 */

import { join } from "node:path";
import { type Copse, connect, type NodeStore } from "@copse/client";
import type { Browser, Locator, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { command, freePort, killAll, Process } from "../support/processes.ts";
import { flags, logIn } from "../support/team.ts";

const telephone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const [off, on] = [JSON.stringify(flags), JSON.stringify({ ...flags, "new-checkout": true })];

let browser: Browser;
let hubPage: string;
let editor: string;
let shops: Copse[] = [];
let stores: NodeStore<string>[];

async function run(...words: string[]): Promise<string> {
  const typed = new Process(process.execPath, [command, ...words]);
  expect(await typed.exited).toBe(0);
  return typed.out.trim();
}

beforeAll(async () => {
  const [folder, address] = [
    join(temporaryFolder("story"), "hub"),
    `127.0.0.1:${await freePort()}`,
  ];
  const config = ["--config", join(folder, "copse.json")];
  await run("init", folder, "--listen", address);
  const serving = new Process(process.execPath, [command, "serve", ...config]).printed(
    /copse serves/,
  );
  [browser, editor] = await Promise.all([
    launch(),
    run("token", "create", "ada", "--role", "editor", ...config),
    serving,
  ]);
  hubPage = `http://${address}`;
  const url = `ws://${address}`;
  const deploy = await connect(url, { token: editor });
  await deploy.create("/config/flags", off);
  await deploy.create("/config/shop", "{}");
  await deploy.close();
  shops = await Promise.all([1, 2, 3].map(() => connect(url, { readOnly: true })));
  stores = shops.map((shop) => shop.store("/config/flags"));
  for (const store of stores) store.subscribe(() => {});
});
afterAll(async () => {
  await browser?.close();
  await Promise.all(shops.map((shop) => shop.close()));
  killAll();
});

async function expectShopsToHave(value: string): Promise<void> {
  await expect.poll(() => stores.map((store) => store.get())).toEqual([value, value, value]);
}

/** Waits until it is inside the window, with nothing in front of it. */
async function inSight(locator: Locator): Promise<Locator> {
  const isOnTop = (element: Element): boolean => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const root = element.getRootNode() as ShadowRoot;
    return element.contains(root.elementFromPoint(x + width / 2, y + height / 2));
  };
  await expect.poll(() => locator.evaluate(isOnTop)).toBe(true);
  return locator;
}

it("on a telephone, with all that is needed in sight", async () => {
  const opened = await openPage(browser, hubPage, telephone);
  const { page } = opened;
  await logIn(page, editor);
  await (
    await inSight(
      page.getByRole("list", { name: "Values" }).getByRole("link", { name: "/config/flags" }),
    )
  ).tap();
  const flag = await inSight(page.getByRole("switch", { name: "new-checkout" }));
  expect((await flag.boundingBox())!.y).toBeLessThan(340);
  expect(await page.getByRole("tree").count()).toBe(0);
  await flag.tap();

  const review = page.getByRole("region", { name: "Review" });
  await inSight(review.getByText("new-checkout: off → on"));
  await inSight(review.getByText("3 subscribers will get it"));
  await inSight(flag);
  expect(await page.locator("button.primary:visible").allInnerTexts()).toEqual(["Save"]);
  expect(await complaintsOf(page)).toEqual([]);
  await (await inSight(review.getByLabel("Why"))).fill("Payments are ready");
  expect((await shops[0]!.get("/config/flags", { linearizable: true })).data).toBe(off);
  await (await inSight(review.getByRole("button", { name: "Save" }))).tap();
  await expectShopsToHave(on);

  await (await inSight(page.getByRole("button", { name: "Undo" }))).tap();
  await inSight(page.getByText("The change was undone."));
  await expectShopsToHave(off);
  await page.getByRole("switch", { name: "new-checkout", checked: false }).waitFor();

  await page.getByRole("link", { name: "History" }).tap();
  const saved = page.getByRole("listitem").filter({ hasText: "Payments are ready" });
  await saved.getByText("new-checkout: off → on").waitFor();
  await saved.getByText(/^Version 1 · ada · \d+ s ago$/).waitFor();
  await page.getByRole("link", { name: "Back to the tree" }).tap();
  await page.getByRole("treeitem", { name: "shop" }).tap();
  await inSight(page.getByRole("heading", { name: "/config/shop" }));
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expectNoComplaints(opened);
  await page.close();
});

async function tabTo(page: Page, target: Locator): Promise<void> {
  await target.waitFor();
  for (let presses = 0; presses < 30; presses++) {
    if (await target.evaluate((element) => element.matches(":focus")))
      return void (await inSight(target));
    await page.keyboard.press("Tab");
  }
  throw new Error(`the Tab key does not reach ${target}`);
}

it("by keyboard alone, also through the history", { tags: "full" }, async () => {
  const opened = await openPage(browser, hubPage, { viewport: telephone.viewport });
  const { page } = opened;
  const use = async (target: Locator, key = "Enter"): Promise<void> => {
    await tabTo(page, target);
    await page.keyboard.press(key);
  };
  const type = async (label: string, text: string): Promise<void> => {
    await tabTo(page, page.getByLabel(label));
    await page.keyboard.insertText(text);
  };
  const button = (name: string): Locator => page.getByRole("button", { name, exact: true }).first();
  await page.getByText("Live · read-only").waitFor();
  await use(button("Log in"));
  await type("Token", editor);
  await use(button("Log in"));
  await page.getByTitle("ada", { exact: true }).waitFor();
  await use(page.getByRole("link", { name: "/config/flags" }).first());
  await use(page.getByRole("switch", { name: "new-checkout" }), "Space");
  await page.getByText("new-checkout: off → on").waitFor();
  await type("Why", "By keyboard");
  await page.keyboard.press("Enter");
  await expectShopsToHave(on);
  // The message has the focus, so its button is next.
  await page
    .getByRole("status")
    .filter({ hasText: "Saved as" })
    .and(page.locator(":focus"))
    .waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expectShopsToHave(off);

  await use(button("Close this message"));
  await use(page.getByRole("link", { name: "History" }));
  await use(button("Undo"));
  await page.getByRole("dialog").getByText("new-checkout: off → on").waitFor();
  await use(button("Undo the change"));
  await expectShopsToHave(on);
  expectNoComplaints(opened);
  await page.close();
});
