/** The inspector downloads what it shows. Its line has 8 Mbit/s. */
// @module-tag full

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Copse, connect } from "@copse/client";
import { withLock } from "@copse/recipes/lock";
import type { Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { killAll } from "../support/processes.ts";
import { Relay } from "../support/relay.ts";
import { sized } from "../support/sizes.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

const tenants = sized(30_000, 100_000);
const line = new Relay();
const links: Record<string, string> = {};
let copse: Copse;
let origin: string;
let page: Page;
let sentFrames = 0;

const pathOf = (at: number): string => `/config/tenants/t${String(at).padStart(6, "0")}`;
const row = (path: string) => page.locator(`[role=treeitem][data-path="${path}"]`);
const go = (hash: string) => page.evaluate((to) => (location.hash = to), hash);

beforeAll(async () => {
  origin = `http://127.0.0.1:${await line.listen()}`;
  const { config } = await startWritten("--origin", origin);
  line.to = Number(JSON.parse(readFileSync(config, "utf8")).listen.split(":")[1]);
  line.downloadBytesPerSecond = 1_000_000;
  for (const role of ["editor", "admin"])
    links[role] = await tokenFrom(config, role, role, "--link");
  copse = await connect(`ws://127.0.0.1:${line.to}`, {
    token: links["admin"]!.split("=")[1]!,
  });
  await copse.delete("/copse/history/config");
  await copse.create("/config/tenants");
});
afterAll(async () => {
  await copse.close();
  line.close();
  killAll();
});

async function open(role: string): Promise<WatchedPage> {
  const opened = await openPage(await launch(), "about:blank");
  page = opened.page;
  page.on("websocket", (socket) => socket.on("framesent", () => sentFrames++));
  await page.goto(links[role]!.replace(/^http:..[^/]+/, origin));
  await page.locator(`summary[title="${role}"]`).waitFor();
  await go("#/n/config");
  await page.getByRole("link", { name: "tenants", exact: true }).waitFor();
  return opened;
}

async function measure(
  what: string,
  work: () => Promise<unknown>,
): Promise<{ bytes: number; ms: number }> {
  const [before, startedAt] = [line.downloadedBytes, performance.now()];
  await work();
  const cost = {
    bytes: line.downloadedBytes - before,
    ms: Math.round(performance.now() - startedAt),
  };
  console.log(`${what}: ${cost.bytes} bytes in ${cost.ms} ms`);
  return cost;
}

async function expectCheap(
  what: string,
  action: () => Promise<unknown>,
  path: string,
): Promise<void> {
  const { bytes } = await measure(what, () => action().then(() => row(path).waitFor()));
  expect(bytes).toBeLessThan(300_000);
}

it.each(["n/config", "overview", "ensemble"])(
  "sends an admin little about busy locks in the view %s",
  async (view) => {
    await open("admin");
    await go(`#/${view}`);
    const takeLocks = async (): Promise<void> => {
      for (let round = 0; round < 30; round++) {
        const locks = Array.from({ length: 18 }, (_, at) =>
          withLock(copse, `/locks/order-${at}`, async () => {}),
        );
        await Promise.all([...locks, sleep(100)]);
      }
    };
    // The page's code has arrived by then.
    await takeLocks();
    const { bytes, ms } = await measure(view, takeLocks);
    expect(bytes / ms).toBeLessThan(70);
    await page.close();
  },
);

describe("with a large folder, it", () => {
  beforeAll(async () => {
    const create = (paths: string[]) =>
      copse.multi(paths.map((path) => ({ op: "create", path }) as const));
    for (let first = 0; first < tenants; first += 5_000)
      await create(Array.from({ length: 5_000 }, (_, at) => pathOf(first + at)));
    await create(Array.from({ length: 2_000 }, (_, at) => `${pathOf(at)}/plan-${at}x`));
  });

  it("reaches any child cheaply, and keeps the visible rows live", async () => {
    const opened = await open("editor");
    const middle = pathOf(tenants / 2);
    await expectCheap(
      "a link",
      () => go(`#/n${middle}`).then(() => page.reload()),
      pathOf(tenants / 2 - 5),
    );
    expect(await row(middle).getAttribute("aria-posinset")).toBe(String(tenants / 2 + 1));
    const near = pathOf(tenants / 2 - 3);
    await copse.set(near, "upgraded");
    await row(near).getByText("upgraded").waitFor();
    await copse.create(`${near}b`);
    await row(`${near}b`).waitFor();
    await copse.delete(`${near}b`);
    await row(`${near}b`).waitFor({ state: "detached" });
    const press = (key: string) => () => page.getByRole("tree").press(key);
    // In one task, so the arrows come while the last tenants are loading.
    const toEnd = () =>
      page.getByRole("tree").evaluate((tree) => {
        for (const key of ["End", ...Array(12).fill("ArrowUp")])
          tree.dispatchEvent(new KeyboardEvent("keydown", { key }));
      });
    await expectCheap("the end", toEnd, pathOf(tenants - 1));
    await expect.poll(() => page.url(), { timeout: 15_000 }).toMatch(/t0\d99(?:89|9[0-5])$/);
    await expectCheap("the first screen", press("Home"), pathOf(3));
    await row(pathOf(3)).locator(".twist").click();
    await row(`${pathOf(3)}/plan-3x`).waitFor();
    await expectCheap(
      "a filter",
      () => page.getByLabel("Filter names").fill(String(tenants - 77)),
      pathOf(tenants - 77),
    );
    expectNoComplaints(opened);
    await page.close();
  });

  it.each(["editor", "admin"])(
    "lets an %s search 2 000 folders in few round trips",
    async (role) => {
      await open(role);
      const { downloadBytesPerSecond, delayMs } = line;
      onTestFinished(() => void Object.assign(line, { downloadBytesPerSecond, delayMs }));
      Object.assign(line, { downloadBytesPerSecond: Number.POSITIVE_INFINITY, delayMs: 15 });
      sentFrames = 0;
      await measure(`the ${role}'s search, with round trips of 30 ms`, async () => {
        await go("#/search?text=plan-1999x");
        await page.getByText(/^1 path found in [\d,]+ znodes\.$/).waitFor();
      });
      expect(sentFrames).toBeLessThan(100);
      await page.close();
    },
  );
});
