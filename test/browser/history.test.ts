// @module-tag ci

import { type Copse, connect } from "@copse/client";
import type { Browser, Locator, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { killAll } from "../support/processes.ts";

let browser: Browser;
let ensemble: EnsembleProcesses;
let ann: Copse;

beforeAll(async () => {
  ensemble = await EnsembleProcesses.start(1, {
    flags: ["--log-level", "error", "--first-history", "/config"],
  });
  ann = await connect(ensemble.urls, {
    auth: () => [{ scheme: "digest", credential: "ann:secret" }],
  });
  await ann.create("/app/web", '{"theme":"dark","size":1}', { parents: true });
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await ann?.close();
  killAll();
});

const open = (hash: string): Promise<WatchedPage> =>
  openPage(browser, `${ensemble.members[0]!.url.replace("ws:", "http:")}/#/${hash}`);

function change(page: Page, text: string | RegExp): Locator {
  return page.locator("copse-change").filter({ hasText: text });
}

/** Returns the dialog that asks. */
async function askUndo(row: Locator): Promise<Locator> {
  await row.getByRole("button", { name: "Undo" }).click();
  const dialog = row.page().getByRole("dialog");
  await dialog.waitFor();
  return dialog;
}

it("the inspector turns the history on, names authors and reasons, compares two states and restores one", async () => {
  const opened = await open("n/app/web?tab=history");
  const { page } = opened;
  await page.getByRole("button", { name: "Keep the history of this znode" }).click();
  await page.getByText("Nothing has changed since").waitFor();
  await ann.set("/app/web", '{"theme":"light","size":1}', { why: "the sun shines" });
  const first = change(page, "Version 1 · ann");
  await first.getByText("theme: dark → light").waitFor();
  await first.getByText("the sun shines").waitFor();
  await ann.set("/app/web", '{"theme":"light","size":2}');
  await ann.set("/app/web", '{"theme":"blue","size":2}');
  await first.getByRole("button", { name: "Show" }).click();
  await first.getByText("digest ann, scrypt ann").waitFor();
  const lines = (): Promise<string[]> => first.locator("pre :is(del, ins)").allInnerTexts();
  await expect.poll(lines).toEqual(['  "theme": "dark",', '  "theme": "light",']);
  await first.getByLabel("Compared with").selectOption("version 2");
  await expect.poll(lines).toEqual(['  "size": 2', '  "size": 1']);
  await first.getByRole("button", { name: "Restore this version" }).click();
  await page.getByRole("dialog").getByText("theme: blue → light").waitFor();
  await page.getByRole("button", { name: "Restore", exact: true }).click();
  await page.getByText("Restored: version 1.").waitFor();
  expect((await ann.get("/app/web")).data).toBe('{"theme":"light","size":1}');
  await change(page, "Version 4 · anonymous").getByText("restored version 1").waitFor();
  expectNoComplaints(opened);
  await page.close();
});

it("with 28 versions, a difference opens in view, ages go on, and a double click undoes once", {
  tags: "full",
}, async () => {
  const shop = (size: number, locale = "de-DE"): string => JSON.stringify({ size, locale });
  await ann.create("/copse/history/shop", "{}", { parents: true });
  await ann.create("/shop", shop(0));
  for (let size = 1; size < 28; size++) await ann.set("/shop", shop(size));
  await ann.set("/shop", shop(27, "de_DE"));
  const opened = await open("n/shop?tab=history");
  const { page } = opened;
  const bad = change(page, /Version 28/);
  await bad.getByText("locale: de-DE → de_DE").waitFor();
  const age = await bad.getByText(/ ago$/).textContent();
  await expect.poll(() => bad.getByText(/ ago$/).textContent()).not.toBe(age);

  const old = change(page, "Version 3 ");
  await old.getByRole("button", { name: "Show" }).click();
  const difference = old.getByRole("group", { name: "Difference" });
  const isInView = (element: Element): boolean =>
    element.getBoundingClientRect().bottom <= innerHeight;
  await expect.poll(() => difference.evaluate(isInView)).toBe(true);

  const dialog = await askUndo(bad);
  await dialog.getByText("locale: de_DE → de-DE").waitFor();
  await dialog.getByRole("button", { name: "Undo the change" }).dblclick();
  await change(page, "Version 29").getByText("undid version 28").waitFor();
  await (await askUndo(bad)).getByText("This change is undone already.").waitFor();
  expect(await dialog.getByRole("button").allInnerTexts()).toEqual(["Close"]);
  expect(await ann.get("/shop")).toMatchObject({ data: shop(27), stat: { version: 29 } });
  expectNoComplaints(opened);
  await page.close();
});

it("undoes an older change alone, and asks again if a later one concerns the same key", {
  tags: "full",
}, async () => {
  await ann.create("/copse/history/late", "{}", { parents: true });
  await ann.create("/late", '{"a":1,"b":1}');
  for (const data of ['{"a":2,"b":1}', '{"a":2,"b":2}', '{"a":2,"b":3}'])
    await ann.set("/late", data);
  const { page } = await open("n/late?tab=history");
  const dialog = await askUndo(change(page, /Version 1/));
  await dialog.getByText("The later changes stay.").waitFor();
  await dialog.getByRole("button", { name: "Undo the change" }).click();
  await page.getByText("The change was undone.").waitFor();
  expect((await ann.get("/late")).data).toBe('{"a":1,"b":3}');
  await (await askUndo(change(page, /Version 2/))).getByText("can't be undone alone").waitFor();
  expect(await dialog.getByRole("listitem").allInnerTexts()).toEqual(["a: 1 → 2", "b: 3 → 1"]);
  // The dialog has not shown this change, so it must not overwrite it.
  await ann.set("/late", '{"a":1,"b":4}');
  await dialog.getByRole("button", { name: "Restore" }).click();
  await dialog.getByText("Not undone: /late has changed since").waitFor();
  expect((await ann.get("/late")).data).toBe('{"a":1,"b":4}');
  await page.close();
});

it("restores a deleted znode, and shows what else comes back", async () => {
  await ann.create("/copse/history/gone", "{}", { parents: true });
  await ann.create("/gone", "precious");
  await ann.create("/gone/below");
  await ann.delete("/gone", { recursive: true });
  const opened = await open("n/gone");
  const { page } = opened;
  await page.getByText("There is no such znode now").waitFor();
  const dialog = await askUndo(change(page, "Deleted"));
  await dialog.getByText("precious").waitFor();
  await dialog.getByRole("heading", { name: "/gone/below" }).waitFor();
  await dialog.getByRole("button", { name: "Undo the change" }).click();
  await expect.poll(async () => (await ann.exists("/gone")) !== null).toBe(true);
  expect((await ann.get("/gone")).data).toBe("precious");
  expectNoComplaints(opened);
  await page.close();
});

it("shows a subtree as it was at a time", async () => {
  await ann.create("/copse/history/then", "{}", { parents: true });
  await ann.create("/then/color", "green", { parents: true });
  const before = Date.now();
  // The page's time field has seconds.
  while (Date.now() < before + 2_000) await new Promise((resolve) => setTimeout(resolve, 100));
  await ann.set("/then/color", "red");
  await ann.create("/then/later");
  const opened = await open("n/then?tab=past");
  const { page } = opened;
  const local = before + 1_000 - new Date(before).getTimezoneOffset() * 60_000;
  await page
    .getByLabel("Show the subtree as it was at")
    .fill(new Date(local).toISOString().slice(0, 19));
  await page.getByRole("button", { name: "Look back" }).click();
  await page.getByText(/^2 znodes as of /).waitFor();
  const past = page.getByRole("list", { name: "Znodes of the past" });
  expect(await past.getByRole("listitem").allInnerTexts()).toEqual(["/then", "color green"]);
  await page.getByLabel("Show the subtree as it was at").fill("2001-01-01T00:00:00");
  await page.getByRole("button", { name: "Look back" }).click();
  await page.getByText("The history does not reach back that far.").waitFor();
  const many = Array.from(
    { length: 5_001 },
    (_, at) => ({ op: "create", path: `/then/${at}` }) as const,
  );
  await ann.multi(many);
  await page.getByRole("button", { name: "Look back" }).click();
  await page.getByText("There are 5,003 znodes below /then.").waitFor();
  expectNoComplaints(opened);
  await page.close();
});

it("undoes a whole txn, unless one of its znodes has changed since", async () => {
  await ann.create("/copse/history/pair", "{}", { parents: true });
  await ann.create("/pair", null);
  await ann.multi(
    [
      { op: "create", path: "/pair/a", data: "1" },
      { op: "create", path: "/pair/b", data: "1" },
    ],
    { why: "both" },
  );
  const opened = await open("changes");
  const { page } = opened;
  await page.getByRole("searchbox", { name: "Filter paths" }).fill("BOTH");
  await ann.set("/pair/b", "2");
  const dialog = await askUndo(change(page, /\/pair\/a.*\/pair\/b.*“both”.*ann/s));
  await dialog.getByText("A later change of /pair/b prevents this undo.").waitFor();
  await dialog.getByRole("button", { name: "Undo the change" }).click();
  await page.getByText("Not undone: /pair/b has changed since").waitFor();
  await ann.set("/pair/b", "1");
  await dialog.getByRole("button", { name: "Undo the change" }).click();
  await page.getByText("Undone: 2 znodes have been reverted.").waitFor();
  expect((await ann.children("/pair")).children).toEqual([]);
  await ann.create("/pair/secret", "a former Word");
  await ann.set("/pair/secret", "now");
  await page.getByRole("searchbox", { name: "Filter paths" }).fill("former word");
  await page.getByText("No change fits the filter.").waitFor();
  await page.getByRole("button", { name: "Search older changes and values" }).click();
  await page.getByText("These are all changes with").waitFor();
  expect(await change(page, "/pair/secret").count()).toBe(2);
  expectNoComplaints(opened);
  await page.close();
});

it("undoes a save once, even if two pages do it at the same moment", async () => {
  await ann.create("/copse/history/once", "{}", { parents: true });
  await ann.create("/once", "good");
  const pages = await Promise.all([open("n/once"), open("n/once?tab=history")]);
  const [first, second] = [pages[0].page, pages[1].page];
  await first.getByRole("button", { name: "Edit" }).click();
  await first.getByRole("textbox", { name: "Data" }).fill("bad");
  await first.getByRole("button", { name: "Save" }).click();
  await first.getByText("Saved as version 1.").waitFor();
  const undo = first.getByRole("button", { name: "Undo" });
  await undo.waitFor();
  const dialog = await askUndo(change(second, "good → bad"));
  // Both are found before the first click, because the list changes after it.
  const buttons = await Promise.all([
    undo.elementHandle(),
    dialog.getByRole("button", { name: "Undo the change" }).elementHandle(),
  ]);
  await Promise.all(
    buttons.map((button) => button!.evaluate((element) => (element as HTMLElement).click())),
  );
  await first.getByText(/The change was undone|Not undone: another client has changed/).waitFor();
  await second.getByText(/The change was undone|changed since/).waitFor();
  const { data, stat } = await ann.get("/once");
  expect([data, stat.version]).toEqual(["good", 2]);
  for (const opened of pages) {
    expectNoComplaints(opened);
    await opened.page.close();
  }
});

it("marks one changed line among thousands that repeat", async () => {
  const listWith = (last: boolean): string =>
    JSON.stringify(Array.from({ length: 1_000 }, (_, at) => ({ on: at === 999 && last })));
  await ann.create("/copse/history/long", "{}", { parents: true });
  await ann.create("/long", listWith(false));
  await ann.set("/long", listWith(true));
  const { page } = await open("n/long?tab=history");
  const row = change(page, "[999].on: off → on");
  await row.getByRole("button", { name: "Show" }).click();
  const lines = (): Promise<string[]> => row.locator("pre :is(del, ins)").allInnerTexts();
  await expect.poll(lines).toEqual(['    "on": false', '    "on": true']);
  await page.close();
});

it("a change of access is not called undone after a change of the data", async () => {
  await ann.create("/guarded", "1");
  await ann.create("/copse/history/guarded", "{}", { parents: true });
  const perms = ["read", "write", "admin"] as const;
  await ann.setAcl("/guarded", [{ scheme: "world", id: "anyone", perms }]);
  await ann.set("/guarded", "2");
  const { page } = await open("n/guarded?tab=history");
  const dialog = await askUndo(change(page, "Access changed"));
  expect(await dialog.textContent()).toContain("can't be undone alone");
  await dialog.getByRole("button", { name: "Restore", exact: true }).click();
  await page.getByText("Restored: version 0.").waitFor();
  expect((await ann.getAcl("/guarded")).acl[0]!.perms).toHaveLength(5);
  await page.close();
});

it.each(["apart", "together"])(
  "an ACL that is on its way does not reach a znode that was replaced, with change and refusal %s",
  async (arrival) => {
    const { path } = await ann.create(`/overtaken-${arrival}`);
    const acl = [{ scheme: "world", id: "anyone", perms: ["read", "admin"] }] as const;
    const page = await browser.newPage();
    await page.routeWebSocket(/./, (socket) => {
      const hub = socket.connectToServer();
      let sent: Promise<unknown> = Promise.resolve();
      let held: unknown[] | null = null;
      hub.onMessage((frame) => {
        if (held === null) return socket.send(frame);
        held.push(JSON.parse(String(frame)));
        if (!frame.includes("GUARD_FAILED")) return;
        socket.send(JSON.stringify(held.flat()));
        held = null;
      });
      socket.onMessage((frame) => {
        if (frame.includes("setAcl") && arrival === "together") held = [];
        if (frame.includes("setAcl"))
          sent = ann.multi([
            { op: "delete", path },
            { op: "create", path, acl },
          ]);
        sent = sent.then(() => hub.send(frame));
      });
    });
    await page.goto(`${ensemble.members[0]!.url.replace("ws:", "http:")}/#/n${path}?tab=acl`);
    await page.getByRole("button", { name: "Edit ACL" }).click();
    await page.getByRole("button", { name: "Save ACL" }).click();
    await page.getByRole("button", { name: "Edit ACL" }).waitFor();
    expect((await ann.getAcl(path)).acl).toEqual(acl);
    await page.getByText("Not saved: the znode was deleted").waitFor();
    await page.close();
  },
);

it("a creation is not called undone while the znode is only empty", async () => {
  await ann.create("/copse/history/emptied", "{}", { parents: true });
  await ann.create("/emptied", "x");
  await ann.set("/emptied", "");
  const { page } = await open("n/emptied?tab=history");
  const dialog = await askUndo(change(page, "Created"));
  expect(await dialog.textContent()).toContain("The znode is deleted.");
  await dialog.getByRole("button", { name: "Restore", exact: true }).click();
  await expect.poll(() => ann.exists("/emptied")).toBeNull();
  await page.close();
});
