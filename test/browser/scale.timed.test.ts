/**
 * The inspector is fast with 100 000 siblings and 1 000 changes a second. It prints its times next
 * to the goals; a busy machine may take five times as long.
 */
// @module-tag full

import { type Copse, connect } from "@copse/client";
import type { Browser, Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { expectNoComplaints, launch, openPage, watchLongTasks } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, type ServedHub, serve } from "../support/processes.ts";
import { sized } from "../support/sizes.ts";

const siblings = 100_000;
/** More parents of the same size. `COPSE_SCALE=4.5` makes it a million znodes. */
const otherParents = sized(0, 2);
const allowance = 5;
const changesPerSecond = 1_000;
const busySeconds = 10;

let browser: Browser;
let hub: ServedHub;
let copse: Copse;

beforeAll(async () => {
  hub = await serve(temporaryFolder("scale"), await freePort(), "--log-level", "error");
  copse = await connect(hub.url);
  for (const path of ["/many", "/busy", "/few"]) await copse.create(path);
  const batch = 5_000;
  for (let number = 0; number <= otherParents; number++) {
    const parent = number === 0 ? "/many" : `/other-${number}`;
    if (number > 0) await copse.create(parent);
    for (let first = 0; first < siblings; first += batch) {
      const path = (at: number): string => `${parent}/n${String(first + at).padStart(6, "0")}`;
      await copse.multi(
        Array.from({ length: batch }, (_, at) => ({ op: "create", path: path(at) }) as const),
      );
    }
  }
  for (let at = 0; at < 200; at++) await copse.create(`/busy/b${at}`, "0");
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await copse?.close();
  killAll();
});

function row(page: Page, path: string): ReturnType<Page["locator"]> {
  return page.locator(`[role=treeitem][data-path="${path}"]`);
}

/** Milliseconds on the page's clock until a row is painted. */
function paintedMs(page: Page, path: string, work: string): Promise<number> {
  return page.evaluate(
    async ([wanted, code]) => {
      const tree = document
        .querySelector("copse-inspector")!
        .shadowRoot!.querySelector("copse-tree")!;
      const from = performance.now();
      new Function("tree", code!)(tree);
      while (tree.shadowRoot!.querySelector(`[data-path="${wanted}"]`) === null)
        await new Promise((next) => requestAnimationFrame(next));
      await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
      return performance.now() - from;
    },
    [path, work] as const,
  );
}

function expectWithin(what: string, measured: number, aim: number, unit = "ms"): void {
  console.log(`${what}: ${Math.round(measured)} ${unit}, aim ${aim}`);
  expect(measured).toBeLessThan(aim * allowance);
}

describe(`${siblings} siblings`, () => {
  it("open, end and filter at once, with few rows and little memory", async () => {
    const opened = await openPage(browser, `${hub.page}/#/n/few`);
    const { page } = opened;
    await row(page, "/many").waitFor();
    const key = (name: string): string =>
      `tree.shadowRoot.querySelector("[role=tree]").dispatchEvent(new KeyboardEvent("keydown", { key: ${JSON.stringify(name)}, bubbles: true }))`;
    const expand = `tree.model.expand("/many")`;
    expectWithin("first rows", await paintedMs(page, "/many/n000000", expand), 300);
    expect(await row(page, "/many/n000000").getAttribute("aria-setsize")).toBe(String(siblings));
    await page.waitForFunction((count) => {
      const view = document.querySelector("copse-inspector") as unknown as {
        model: { rows: { length: number } };
      };
      return view.model.rows.length > count;
    }, siblings);
    expectWithin("to the end", await paintedMs(page, "/many/n099999", key("End")), 300);
    const frameMs = await page.evaluate(async () => {
      const tree = document
        .querySelector("copse-inspector")!
        .shadowRoot!.querySelector("copse-tree")!;
      const scroller = tree.shadowRoot!.querySelector(".scroller")!;
      const from = performance.now();
      const frames = 120;
      for (let frame = 0; frame < frames; frame++) {
        scroller.scrollTop = frame * 5_000;
        await new Promise((next) => requestAnimationFrame(next));
      }
      return (performance.now() - from) / frames;
    });
    expectWithin("a frame while it is scrolled", frameMs, 18.2);
    const filter = `const input = tree.shadowRoot.querySelector("input"); input.value = "99998"; input.dispatchEvent(new InputEvent("input"))`;
    expectWithin("filter", await paintedMs(page, "/many/n099998", filter), 50);
    expect(await page.locator("[role=treeitem]").count()).toBeLessThan(40);
    const session = await page.context().newCDPSession(page);
    await session.send("HeapProfiler.collectGarbage");
    const { usedSize } = (await session.send("Runtime.getHeapUsage")) as { usedSize: number };
    expectWithin("heap", usedSize / 1_048_576, 150, "MiB");
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("a large tree", () => {
  it("opens as fast as a small one", async () => {
    const small = await serve(temporaryFolder("small"), await freePort(), "--log-level", "error");
    const writer = await connect(small.url);
    await writer.create("/few");
    await writer.close();
    const openMs = async (url: string): Promise<number> => {
      const times: number[] = [];
      for (let round = 0; round < 5; round++) {
        const page = await browser.newPage();
        await page.goto(`${url}/#/n/few`);
        await row(page, "/few").waitFor();
        times.push(await page.evaluate(() => performance.now()));
        await page.close();
      }
      return times.sort((a, b) => a - b)[2]!;
    };
    const [one, other] = [await openMs(small.page), await openMs(hub.page)];
    console.log(
      `opened in ${Math.round(other)} ms with ${(otherParents + 1) * siblings} znodes, in ${Math.round(one)} ms with one`,
    );
    expect(other).toBeLessThan(2 * one + 300);
  });
});

describe(`${changesPerSecond} changes a second`, () => {
  it("keep all subscriptions, without delays or memory growth", async () => {
    const opened = await openPage(browser, `${hub.page}/#/n/busy/b0`);
    const { page } = opened;
    await row(page, "/busy/b1").waitFor();
    const longestTaskMs = await watchLongTasks(page);
    const heap = async (): Promise<number> => {
      const session = await page.context().newCDPSession(page);
      await session.send("HeapProfiler.collectGarbage");
      const { usedSize } = (await session.send("Runtime.getHeapUsage")) as { usedSize: number };
      await session.detach();
      return usedSize / 1_048_576;
    };
    const before = await heap();
    const from = performance.now();
    let count = 0;
    while (performance.now() - from < busySeconds * 1_000) {
      const due = Math.floor(((performance.now() - from) / 1_000) * changesPerSecond);
      const writes: Promise<unknown>[] = [];
      for (; count < due; count++) writes.push(copse.set(`/busy/b${count % 200}`, String(count)));
      await Promise.all(writes);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    await copse.set("/busy/b0", "the last");
    await page.locator("copse-znode").getByText("the last", { exact: true }).waitFor();
    const longest = await longestTaskMs();
    console.log(`${count} changes in ${busySeconds} s`);
    expectWithin("longest task", longest, 100);
    expectWithin("heap grown", (await heap()) - before, 10, "MiB");
    const metrics = async () => (await fetch(`${hub.page}/metrics`)).text();
    // The page follows three parts of the tree: the root, expanded rows, and the selected one.
    await expect.poll(metrics).toMatch(/^copse_subscriptions 3$/m);
    expectNoComplaints(opened);
    await page.close();
  });
});

describe("a change", () => {
  it("is painted soon after its commit", async () => {
    const opened = await openPage(browser, `${hub.page}/#/n/few`);
    const { page } = opened;
    await row(page, "/few").waitFor();
    const lags: number[] = [];
    for (let at = 0; at < 15; at++) {
      const path = `/few/f${String(at).padStart(2, "0")}`;
      if (at === 0)
        await page.evaluate(() =>
          (
            document.querySelector("copse-inspector") as unknown as {
              model: { expand(path: string): void };
            }
          ).model.expand("/few"),
        );
      const painted = page.evaluate(async (wanted) => {
        const tree = document
          .querySelector("copse-inspector")!
          .shadowRoot!.querySelector("copse-tree")!;
        while (tree.shadowRoot!.querySelector(`[data-path="${wanted}"]`) === null)
          await new Promise((next) => requestAnimationFrame(next));
        await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
        return Date.now();
      }, path);
      await copse.create(path);
      const committedAt = Date.now();
      lags.push((await painted) - committedAt);
    }
    lags.sort((a, b) => a - b);
    expectWithin("p95 from the commit to the paint", lags[Math.floor(lags.length * 0.95)]!, 150);
    await page.close();
  });
});
