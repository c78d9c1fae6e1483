/** The inspector's views are live and accessible, and show when a member dies. */
// @module-tag full

import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

let browser: Browser;
let ensemble: EnsembleProcesses;
let copse: Copse;

beforeAll(async () => {
  ensemble = await EnsembleProcesses.start(3, { flags: ["--log-level", "error"] });
  copse = await connect(ensemble.urls, {
    auth: () => [{ scheme: "digest", credential: "bob:secret" }],
  });
  browser = await launch();
  await copse.create("/config/web", '{"theme":"dark"}', { parents: true });
  await copse.create("/config/bytes", new Uint8Array([0, 255, 65]));
});
afterAll(async () => {
  await browser?.close();
  await copse?.close();
  killAll();
});

function open(hash: string): Promise<WatchedPage> {
  return openPage(browser, `${ensemble.members[0]!.url.replace("ws:", "http:")}/${hash}`);
}

function row(page: Page, path: string): ReturnType<Page["locator"]> {
  return page.locator(`[role=treeitem][data-path="${path}"]`);
}

it("no view is wider than a telephone", async () => {
  const narrow = await browser.newPage({ viewport: { width: 390, height: 800 } });
  const page = ensemble.members[0]!.url.replace("ws:", "http:");
  const views = ["overview", "search", "changes", "sessions", "locks", "ensemble", "guide"];
  const tabs = ["data", "history", "past", "acl", "who", "watches", "raw"];
  for (const hash of [...views, ...tabs.map((tab) => `n/config/web?tab=${tab}`)]) {
    await narrow.goto(`${page}/#/${hash}`);
    await narrow.locator("main").waitFor();
    const width = await narrow.evaluate(() => document.documentElement.scrollWidth);
    expect([hash, width]).toEqual([hash, 390]);
  }
  await narrow.close();
});

describe("the tree", () => {
  it("marks a znode if its children can't be listed", async () => {
    const perms = ["read", "write", "create", "delete", "admin"] as const;
    await copse.create("/vault", null);
    const acl = [{ scheme: "digest", id: "ann:28CharactersOfSomething=", perms }] as const;
    await copse.create("/vault/inside", null, { acl });
    await copse.setAcl("/vault", acl);
    const opened = await open("#/n/");
    const { page } = opened;
    await row(page, "/vault").locator(".twist").click();
    await row(page, "/vault").getByText("its children may not be listed").waitFor();
    expect(await row(page, "/vault/inside").count()).toBe(0);
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("the changes", () => {
  it("include those before the page was opened, with their authors, appear live, and can be filtered and paused", async () => {
    // Another member also stores the changes, but not the name of the client.
    const named = await connect(ensemble.members[0]!.url, {
      name: "billing 1.2",
      auth: () => [{ scheme: "digest", credential: "ann:secret" }],
    });
    await named.create("/changes-before", "1");
    const opened = await open("#/changes?show=all");
    const { page } = opened;
    await page
      .getByRole("row", {
        name: /created\s+\/changes-before\s+ann/,
      })
      .waitFor();
    await page.getByTitle(/^digest ann, scrypt ann, client billing 1\.2, from /).waitFor();
    await named.delete("/changes-before");
    await page.getByRole("row", { name: /deleted\s+\/changes-before\s+ann/ }).waitFor();
    await page.getByText("1 since this page was opened").waitFor();
    await named.close();
    await copse.create("/changes-a", "1");
    await copse.set("/config/web", '{"theme":"light"}');
    await page.getByRole("link", { name: "/changes-a" }).waitFor();
    await page.getByRole("searchbox", { name: "Filter paths" }).fill("WEB");
    await page.getByRole("link", { name: "/config/web" }).first().waitFor();
    expect(await page.getByRole("link", { name: "/changes-a" }).count()).toBe(0);
    await page.getByRole("combobox", { name: "Kind" }).selectOption("deleted");
    await page.getByText("No change fits the filter.").waitFor();
    await page.getByRole("searchbox", { name: "Filter paths" }).fill("");
    await page.getByRole("combobox", { name: "Kind" }).selectOption("");
    await page.getByRole("button", { name: "Pause" }).click();
    await copse.delete("/changes-a");
    await page.getByText("4 since this page was opened").waitFor();
    const gone = page.getByRole("row", { name: /deleted\s+\/changes-a/ });
    expect(await gone.count()).toBe(0);
    await page.getByRole("button", { name: "Resume" }).click();
    await gone.waitFor();
    await page.getByRole("link", { name: "/config/web" }).first().click();
    await page.getByRole("heading", { name: "/config/web" }).waitFor();
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("sessions and locks", () => {
  it("show clients, holders and waiting clients", async () => {
    const held = await lock(copse, "/locks/billing");
    const waiting = lock(copse, "/locks/billing");
    const opened = await open("#/locks");
    const { page } = opened;
    const billing = page.getByRole("row", { name: /\/locks\/billing/ });
    await billing.getByRole("button", { name: "Queue" }).click();
    const cells = (): Promise<string[]> =>
      page
        .getByRole("region", { name: "Queue at /locks/billing" })
        .getByRole("row")
        .allInnerTexts();
    await expect.poll(async () => (await cells()).length).toBe(3);
    expect((await cells())[0]).toMatch(/^Place\tState\tClient\t/);
    expect((await cells()).slice(1).map((text) => text.split("\t")[1])).toEqual(["holds", "waits"]);
    expect((await cells())[1]).toContain(String(held.token));
    await held.close();
    const next = await waiting;
    await expect.poll(async () => (await cells()).length).toBe(2);
    expect((await cells())[1]).toContain(String(next.token));
    await page.getByRole("link", { name: "Sessions", exact: true }).click();
    const holding = page.getByRole("region", { name: "Hold a lock or lead" });
    await holding.getByRole("button", { expanded: false }).first().click();
    await page.getByText("digest bob, scrypt bob").waitFor();
    await page.getByText("(this page)").waitFor();
    await endsSession(page);
    await page.getByRole("link", { name: "Jobs & locks", exact: true }).click();
    const last = lock(copse, "/locks/billing");
    await billing.getByRole("button", { name: "Queue" }).click();
    await page.getByRole("button", { name: "Break lock …" }).click();
    await page.getByRole("button", { name: /^Take the lock from/ }).click();
    await page.getByText("and is notified.").waitFor();
    expect((await last).token).toBeGreaterThan(next.token);
    await expect.poll(() => next.signal.aborted).toBe(true);
    await (await last).close();
    expectNoComplaints(opened);
    await page.close();
  });

  it("are hidden from users without admin rights, with the reason", async () => {
    const everything = ["read", "write", "create", "delete"] as const;
    await copse.setAcl("/", [
      { scheme: "world", id: "anyone", perms: [...everything] },
      { scheme: "auth", id: "", perms: [...everything, "admin"] },
    ]);
    const opened = await open("#/sessions");
    const { page } = opened;
    await page.getByText("Your identity may not do this.").waitFor();
    await page.getByRole("link", { name: "Overview", exact: true }).click();
    await page.getByText("Last changes").waitFor();
    expect(await page.getByRole("link", { name: /Sessions|Ensemble/ }).count()).toBe(0);
    await page.evaluate(() => (location.hash = "#/ensemble"));
    await page.getByText("A majority of the members is up.").waitFor();
    await page.getByText("You need admin on / to see this member's statistics.").waitFor();
    await copse.setAcl("/", [{ scheme: "world", id: "anyone", perms: [...everything, "admin"] }]);
    await page.getByText("applied log index").waitFor();
    await page.getByText("committed, not yet applied").waitFor();
    await page.getByText("newest snapshot").waitFor();
    expectNoComplaints(opened);
    await page.close();
  });
});

async function endsSession(page: Page): Promise<void> {
  const lost = await connect(ensemble.urls, { name: "to be ended" });
  await page.getByRole("button", { name: "to be ended" }).click();
  await page.getByRole("button", { name: "End session …" }).click();
  await page.getByRole("button", { name: "End it and delete its ephemerals" }).click();
  await page.getByText("The session of to be ended has ended.").waitFor();
  await lost.close();
}

describe("a znode's tabs", () => {
  it("show and change its ACL, its watchers, and its bytes", async () => {
    const events = copse.watch("/config/web");
    await copse.sync();
    const opened = await open("#/n/config/web?tab=acl");
    const { page } = opened;
    await page.getByRole("button", { name: "Edit ACL" }).click();
    const area = page.getByRole("textbox", { name: "ACL as JSON" });
    await area.fill("[");
    await page.getByText("Not JSON yet").waitFor();
    expect(await page.getByRole("button", { name: "Save ACL" }).isDisabled()).toBe(true);
    const mine = '[{"scheme":"world","id":"anyone","perms":["read","admin"]}]';
    await area.fill(mine);
    await copse.setAcl("/config/web", [
      { scheme: "world", id: "anyone", perms: ["read", "write", "admin"] },
    ]);
    await page.getByRole("button", { name: "Save ACL" }).click();
    await page
      .getByText("Not saved: another client has changed the ACL since you began.")
      .waitFor();
    expect(await area.inputValue()).toBe(mine);
    await page.getByRole("button", { name: "Save ACL" }).click();
    await expect
      .poll(async () => (await copse.getAcl("/config/web")).acl[0]?.perms)
      .toEqual(["read", "admin"]);
    const both = [
      { scheme: "digest", id: "ann:28CharactersOfSomething=" },
      { scheme: "ip", id: "10.0.0.0/8" },
    ];
    await copse.setAcl("/config/web", [
      { scheme: "world", id: "anyone", perms: ["read", "admin"] },
      { all: both, perms: ["write"] },
    ]);
    const needsBoth = "digest + ip ann:28CharactersOfSomething= + 10.0.0.0/8 – yes – – –";
    await page.getByRole("row", { name: needsBoth }).waitFor();
    await page.getByRole("link", { name: "Details" }).click();
    await page.getByRole("link", { name: "Watches" }).click();
    // The client may be on another member, which has the watch.
    await page.getByText(/persistent|There are no watches on exactly this path/).waitFor();
    await page.goto(page.url().replace("web?tab=watches", "bytes?tab=raw"));
    await page.getByText("000000 00 ff 41").waitFor();
    await events.return?.();
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("the tree", () => {
  it("filters names, counts hidden ones, and can be paused", async () => {
    for (const name of ["apple", "banana", "cherry"])
      await copse.create(`/fruit/${name}`, null, { parents: true });
    const opened = await open("#/n/fruit/apple");
    const { page } = opened;
    await row(page, "/fruit/banana").waitFor();
    await page.getByRole("searchbox", { name: "Filter names" }).fill("AN");
    await row(page, "/fruit/apple").waitFor({ state: "detached" });
    expect(await row(page, "/fruit/banana").getAttribute("aria-setsize")).toBe("1");
    await page.getByRole("searchbox", { name: "Filter names" }).fill("");
    await row(page, "/fruit/apple").waitFor();
    await copse.set("/config/bytes", "changed while nobody looks");
    await row(page, "/config").getByText("1 new").waitFor();
    await page.getByRole("button", { name: "Pause" }).click();
    await copse.create("/fruit/date");
    await page.getByText("1 change since").waitFor();
    expect(await row(page, "/fruit/date").count()).toBe(0);
    await page.getByRole("button", { name: "Resume" }).click();
    await row(page, "/fruit/date").waitFor();
    expectNoComplaints(opened);
    await page.close();
  });

  it("goes to a path with g, and completes it", async () => {
    const opened = await open("#/n/");
    const { page } = opened;
    await row(page, "/config").waitFor();
    await page.getByRole("button", { name: "Pause" }).focus();
    await page.keyboard.press("g");
    await page.keyboard.type("/fruit/b");
    await page.locator('datalist option[value="/fruit/banana"]').waitFor({ state: "attached" });
    await page.keyboard.type("anana");
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "/fruit/banana" }).waitFor();
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("the search", () => {
  it("finds names that were never expanded here, and can be stopped", async () => {
    await copse.create("/deep/down/Needle-1", null, { parents: true });
    await copse.create("/pips");
    for (let batch = 0; batch < 3; batch++) {
      await copse.multi(
        Array.from(
          { length: 9_000 },
          (_, at) => ({ op: "create", path: `/pips/pip-${batch}-${at}` }) as const,
        ),
      );
    }
    const opened = await open("#/search");
    const { page } = opened;
    const box = page.getByRole("combobox", { name: "Find or go to" });
    await box.fill("needle");
    await page.keyboard.press("Enter");
    await page.getByText(/1 path found in 27,0\d\d znodes\./).waitFor();
    await page.getByRole("link", { name: "/deep/down/Needle-1" }).click();
    await page.getByRole("heading", { name: "/deep/down/Needle-1" }).waitFor();
    await box.fill("PIP-");
    await page.keyboard.press("Enter");
    await page.getByText("The first 1,000 are shown").waitFor();
    await box.fill("no such name");
    await page.keyboard.press("Enter");
    await page.getByText("no name contains that text").waitFor();
    expectNoComplaints(opened);
    await page.close();
    for (let batch = 0; batch < 3; batch++) {
      await copse.multi(
        Array.from(
          { length: 9_000 },
          (_, at) => ({ op: "delete", path: `/pips/pip-${batch}-${at}` }) as const,
        ),
      );
    }
  });
});

describe("every view", () => {
  const views = [
    "#/n/config/web",
    "#/n/config/web?tab=history",
    "#/n/config/web?tab=acl",
    "#/n/config/web?tab=who",
    "#/n/config/bytes?tab=raw",
    "#/n/config/web?tab=past",
    "#/n/config",
    "#/overview",
    "#/search?text=web",
    "#/changes",
    "#/changes?show=all",
    "#/guide",
    "#/sessions",
    "#/locks",
    "#/ensemble",
  ];
  it("has no errors by axe, in light and dark colours", async () => {
    const held = await lock(copse, "/locks/axe");
    await copse.create("/config/free", "anyone may change this");
    const context = await browser.newContext({ reducedMotion: "reduce" });
    const page = await context.newPage();
    for (const view of views) {
      await page.goto(`${ensemble.members[0]!.url.replace("ws:", "http:")}/${view}`);
      await page.reload();
      await page.getByRole("link", { name: /^Live/ }).waitFor();
      await page.getByRole("heading").nth(1).waitFor();
      await page.waitForFunction(
        () =>
          document
            .querySelector("copse-inspector")
            ?.shadowRoot?.textContent?.includes("Waiting for") === false,
      );
      expect([view, await complaintsOf(page)]).toEqual([view, []]);
    }
    await page.goto(`${ensemble.members[0]!.url.replace("ws:", "http:")}/#/n/config/free`);
    await page.getByRole("button", { name: "Edit" }).click();
    await page.getByRole("textbox", { name: "Data" }).waitFor();
    expect(["editing", await complaintsOf(page)]).toEqual(["editing", []]);
    await page.getByRole("button", { name: "Cancel" }).click();
    for (const name of ["New child", "Delete", "Copy to …", "Import"]) {
      await page.getByRole("heading", { name: "/config/free", exact: true }).waitFor();
      if (name !== "New child") await page.getByText("More", { exact: true }).click();
      await page.getByRole("button", { name, exact: true }).click();
      await page.getByRole("dialog").waitFor();
      expect([name, await complaintsOf(page)]).toEqual([name, []]);
      await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
    }
    await context.close();
    await held.close();
  });
});

it("old values without a connection have no errors by axe", async () => {
  const hub = await serve(temporaryFolder("stale"), await freePort());
  const { page } = await openPage(browser, `${hub.page}/#/changes`);
  await page.getByText(/^Live/).waitFor();
  await hub.process.kill9();
  await page.locator("main.stale").waitFor();
  expect(await complaintsOf(page)).toEqual([]);
  await page.close();
});

/** Returns the left end of a chart's line: 0 is the left edge, 1 the right one or no line. */
function lineStart(canvas: Element): number {
  const { width, height } = canvas as HTMLCanvasElement;
  const { data } = (canvas as HTMLCanvasElement)
    .getContext("2d")!
    .getImageData(0, 0, width, height);
  const isGreen = (at: number): boolean => data[at + 3]! > 200 && data[at + 1]! > 1.4 * data[at]!;
  for (let x = 0; x < width; x++)
    for (let y = 0; y < height; y++) if (isGreen(4 * (y * width + x))) return x / width;
  return 1;
}

describe("the ensemble", () => {
  it("shows the death and the return of a member, and the effects; charts work with an invalid language, and have a table", async () => {
    const leader = await ensemble.leader();
    const other = ensemble.members.find(({ id }) => id !== leader.id && id !== "1")!;
    const opened = await open("#/ensemble");
    const { page } = opened;
    // WebKit reports this language with the locale C.
    await page.addInitScript(() =>
      Object.defineProperty(Navigator.prototype, "language", { value: "C" }),
    );
    await page.reload();
    await page.getByText("The ensemble tolerates the loss of 1 more member.").waitFor();
    await page.locator(".plot canvas").nth(2).waitFor();
    // The line begins at the axis when there are two samples.
    await expect
      .poll(() => page.locator(".plot canvas").first().evaluate(lineStart))
      .toBeLessThan(0.3);
    // Some figures are older than the page: a sample is at most ten seconds old, and there are
    // more.
    await page.getByText("Show as a table, five minutes a row").click();
    await page
      .getByRole("region", { name: "Figures of the last hour" })
      .getByRole("row")
      .nth(1)
      .waitFor();
    await other.process.kill9();
    await page.getByText("Operational, but no further failure is tolerated.").waitFor();
    await page.getByRole("row", { name: new RegExp(`^${other.id} down`) }).waitFor();
    await ensemble.restart(other);
    await page.getByText("The ensemble tolerates the loss of 1 more member.").waitFor();
    expectNoComplaints(opened);
    await page.close();
  });
});
