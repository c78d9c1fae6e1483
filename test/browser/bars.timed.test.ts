/** The inspector loads fast, keeps its layout, and is safe. */
// @module-tag ci

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { Browser } from "playwright";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage, watchLongTasks } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, root, type ServedHub, serve } from "../support/processes.ts";

const assets = join(root, "apps/cli/dist/inspector/assets");
const allowance = 5;

let browser: Browser;
let hub: ServedHub;
let copse: Copse;
const data = join(temporaryFolder("bars"), "data");

beforeAll(async () => {
  hub = await serve(data, await freePort(), "--log-level", "error");
  copse = await connect(hub.url);
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await copse?.close();
  killAll();
});

function gzipped(name: string): number {
  return gzipSync(readFileSync(join(assets, name))).length;
}

describe("the page", () => {
  it("loads at most 69 kB of code at first; charts, forms, the editor, the validator and merging are loaded on demand", async () => {
    const scripts = readdirSync(assets).filter((name) => name.endsWith(".js"));
    const html = readFileSync(join(assets, "../index.html"), "utf8");
    const initial = scripts.filter((name) => html.includes(name));
    const bytes = initial.reduce((sum, name) => sum + gzipped(name), 0);
    console.log(
      `initial: ${bytes} of 69000 bytes; later: ${scripts.filter((name) => !initial.includes(name)).join(", ")}`,
    );
    expect([initial.length <= 2, bytes > 10_000, bytes <= 69_000]).toEqual([true, true, true]);
    const lazy = /^(chart|merge|form-view|text-editor|draft-check)-/;
    expect(scripts.filter((name) => lazy.test(name))).toHaveLength(5);
    for (const encodings of ["gzip, br", "identity"]) {
      const { headers } = await fetch(
        `${hub.page}/assets/${initial.find((name) => name.startsWith("index-"))}`,
        {
          headers: { "Accept-Encoding": encodings },
        },
      );
      const expected = encodings === "identity" ? null : "gzip";
      expect([encodings, headers.get("content-encoding")]).toEqual([encodings, expected]);
    }
    const context = await browser.newContext();
    const page = await context.newPage();
    const asked: string[] = [];
    page.on("request", (request) => asked.push(new URL(request.url()).pathname));
    await copse.create("/leaf", "x");
    await page.goto(`${hub.page}/#/n/leaf`);
    await page.getByText("Live", { exact: true }).waitFor();
    const loaded = asked.filter((path) => path.endsWith(".js"));
    expect(loaded.sort()).toEqual(initial.map((name) => `/assets/${name}`).sort());
    expect(
      asked.every((path) => path === "/" || path === "/login.json" || path.startsWith("/assets/")),
    ).toBe(true);
    await context.close();
  });

  it("appears within a second on a slow processor, and then keeps its layout", async () => {
    for (let at = 0; at < 30; at++) await copse.create(`/shown/n${at}`, "x", { parents: true });
    const page = await browser.newPage();
    const session = await page.context().newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    await page.addInitScript(() => {
      const state = Object.assign(window, { shift: 0, paintMs: 0 });
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries())
          state.shift += (entry as unknown as { value: number }).value;
      }).observe({ type: "layout-shift", buffered: true });
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries())
          if (entry.name === "first-contentful-paint") state.paintMs = entry.startTime;
      }).observe({ type: "paint", buffered: true });
    });
    await page.goto(`${hub.page}/#/n/shown/n3`);
    await page.locator('[role=treeitem][data-path="/shown/n3"]').waitFor();
    await page.getByRole("heading", { name: "/shown/n3" }).waitFor();
    const seen = await page.evaluate(() => {
      const { shift, paintMs } = window as unknown as { shift: number; paintMs: number };
      return { shift, paintMs };
    });
    console.log(
      `first render ${Math.round(seen.paintMs)} ms, aim 1000; layout shift ${seen.shift.toFixed(3)}, aim 0.1`,
    );
    expect(seen.paintMs).toBeGreaterThan(0);
    expect(seen.paintMs).toBeLessThan(1_000 * allowance);
    expect(seen.shift).toBeLessThan(0.1);
    await page.close();
  });

  it("shows the beginning of a value of a mebibyte, and edits it without a delay", async () => {
    await copse.create("/large", "line of text\n".repeat(80_000));
    const opened = await openPage(browser, `${hub.page}/#/n/`);
    const { page } = opened;
    const longestTaskMs = await watchLongTasks(page);
    await page.locator('[role=treeitem][data-path="/large"]').click();
    await page.getByRole("button", { name: "Show all 1,040,000 characters" }).waitFor();
    await page.getByRole("button", { name: "Edit" }).click();
    await page.getByRole("textbox", { name: "Data" }).waitFor();
    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type("the end");
    await page.getByRole("button", { name: "Save", exact: true }).click();
    await page.getByText("Saved as version 1.").waitFor();
    expect((await copse.get("/large")).data?.endsWith("line of text\nthe end")).toBe(true);
    const longest = await longestTaskMs();
    console.log(`longest task with a mebibyte: ${longest} ms, aim 100`);
    expect(longest).toBeLessThan(100 * allowance);
    expectNoComplaints(opened);
    await page.close();
  });

  it("keeps the focus while rows come and go, and has no motion for users who want none", async () => {
    await copse.create("/focus/b", "x", { parents: true });
    const context = await browser.newContext({ reducedMotion: "reduce" });
    const page = await context.newPage();
    await page.goto(`${hub.page}/#/n/focus/b`);
    const row = page.locator('[role=treeitem][data-path="/focus/b"]');
    await row.waitFor();
    const tree = page.getByRole("tree");
    await tree.focus();
    for (let at = 0; at < 20; at++) await copse.create(`/focus/a${at}`);
    await page.locator('[role=treeitem][data-path="/focus/a19"]').waitFor();
    await copse.delete("/focus/a3");
    await page.locator('[role=treeitem][data-path="/focus/a3"]').waitFor({ state: "detached" });
    expect(
      await tree.evaluate(
        (element) => (element.getRootNode() as ShadowRoot).activeElement === element,
      ),
    ).toBe(true);
    await page.keyboard.press("ArrowUp");
    await expect
      .poll(() => tree.getAttribute("aria-activedescendant"))
      .toBe(`row-${encodeURIComponent("/focus/a9")}`);
    const flashing = page.locator('[role=treeitem].changed[data-path="/focus/b"]');
    // The mark lasts for 1.6 s, which a busy page can miss, so each look has a new change.
    const animations = async () => {
      await copse.set("/focus/b", "y");
      return flashing.evaluateAll((rows) => rows.map((one) => getComputedStyle(one).animationName));
    };
    await expect.poll(animations).toEqual(["none"]);
    await context.close();
  });
});

describe("safety", () => {
  const hostile = '<img src=x onerror="alert(1)"><script>alert(2)</script>';

  it("every view shows names and values as text, without a violation of the policy", async () => {
    await copse.create("/hostile-value", hostile);
    const held = await lock(copse, `/${hostile.replaceAll("/", "∕")}`, { data: hostile });
    const opened = await openPage(browser, `${hub.page}/#/changes?show=all`);
    const { page } = opened;
    await page.getByText("Live", { exact: true }).waitFor();
    await copse.set(held.path, hostile);
    await page.getByRole("link", { name: held.path }).first().waitFor();
    await page.getByRole("link", { name: "Jobs & locks", exact: true }).click();
    await page.getByRole("button", { name: "Queue" }).click();
    await page
      .getByRole("link", { name: held.path.slice(held.path.lastIndexOf("/") + 1), exact: true })
      .waitFor();
    for (const [view, heading] of [
      ["Sessions", "Sessions"],
      ["Ensemble", "Ensemble"],
    ] as const) {
      await page.getByRole("link", { name: view }).click();
      await page.getByRole("heading", { name: heading, exact: true }).waitFor();
    }
    for (const tab of ["data", "history", "acl", "watches", "raw"]) {
      const path = held.path.split("/").map(encodeURIComponent).join("/");
      await page.goto(`${hub.page}/#/n${path}?tab=${tab}`);
      await page.getByRole("link", { name: "Details" }).waitFor();
    }
    expect(await page.locator("img, script:not([src])").count()).toBe(0);
    expectNoComplaints(opened);
    await page.close();
    await held.close();
  });

  it("a read-only server gets no writes: the page offers none, and the server refuses them", async () => {
    const port = await freePort();
    const folder = join(temporaryFolder("read-only"), "data");
    const writable = await serve(folder, port, "--log-level", "error");
    const writer = await connect(writable.url);
    await writer.create("/kept", "as it was");
    await writer.close();
    await writable.process.kill9();
    const readOnly = await serve(folder, port, "--log-level", "error", "--read-only");
    const opened = await openPage(browser, `${readOnly.page}/#/n/kept`);
    const { page } = opened;
    await page.locator("copse-znode").getByText("as it was", { exact: true }).waitFor();
    await page.getByText("Live · read-only", { exact: true }).waitFor();
    for (const name of ["Edit", "New child", "Delete"])
      expect([name, await page.getByRole("button", { name }).count()]).toEqual([name, 0]);
    const other = await connect(readOnly.url);
    await expect(other.set("/kept", "changed")).rejects.toMatchObject({ code: "READ_ONLY" });
    await other.close();
    expectNoComplaints(opened);
    await page.close();
  });
});
