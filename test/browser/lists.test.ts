/** Lists and forms show what is stored, and their buttons act on the row that the user chose. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { services } from "@copse/recipes/service";
import { countJobs, workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, root, type ServedHub, serve, until } from "../support/processes.ts";

const onError = (): void => {};
let hub: ServedHub;
let copse: Copse;
let page: Page;

beforeAll(async () => {
  hub = await serve(temporaryFolder("lists"), await freePort());
  copse = await connect(hub.url, { name: "shop" });
});
afterEach(() => page.close());
afterAll(async () => {
  await copse.close();
  killAll();
});

async function open(hash: string): Promise<void> {
  ({ page } = await openPage(await launch(), `${hub.page}/#/${hash}`));
}

const button = (name: string) => page.getByRole("button", { name, exact: true });
const create = (path: string, data: string) => copse.create(path, data, { parents: true });

it("drains the focused address after another has left, and asks before the last", async () => {
  for (const name of ["a", "b", "c"])
    await create(`/services/pay/${name}`, `{"url":"http://${name}"}`);
  const marks = async () =>
    (await copse.children("/services/pay")).children
      .filter((name) => name.startsWith("drained"))
      .map((name) => name.at(-1));
  await open("services");
  await button("Drain http://b").focus();
  await copse.delete("/services/pay/a");
  await button("Drain http://a").waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  await button("Undrain http://b").waitFor();
  await button("Drain http://c").click();
  await button("Cancel").waitFor();
  expect(await marks()).toEqual(["b"]);
  await button("Drain the last healthy instance").click();
  await expect.poll(marks).toEqual(["b", "c"]);
  await copse.delete("/services/pay", { recursive: true });
});

it("shows a failing service first, with its reason and meta", async () => {
  for (let at = 0; at < 12; at++) await create(`/services/api-${at}/a`, '{"url":"http://a"}');
  const check = () => Promise.reject(new RangeError("no database"));
  await services(copse).register(
    "search",
    { url: "http://s", meta: { build: "<b>" } },
    { check, onError },
  );
  await open("services");
  await page.getByText("13 services · 1 without a healthy instance").waitFor();
  expect(await page.locator("tbody tr").first().textContent()).toMatch(
    /unhealthy: its check threw: RangeError\s+{"build":"<b>"}/,
  );
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(root, `test/.artifacts/diagnosis/services-${width}.png`) });
  }
});

it("doesn't pass the confirmation to break a lock on to its next holder", async () => {
  const held = await lock(copse, "/locks/a");
  await open("locks");
  await button("Queue").click();
  await button("Break lock …").click();
  await button("Take the lock from shop").waitFor();
  await held.close();
  await lock(copse, "/locks/a");
  await button("Break lock …").waitFor();
});

it("the form to break a lock fits on a phone", async () => {
  const worker = await connect(hub.url, { name: "report-worker on build-host-17 (pid 123456)" });
  onTestFinished(() => worker.close());
  await lock(worker, "/locks/a-rather-long-name");
  await open("locks");
  await page.setViewportSize({ width: 390, height: 900 });
  await page
    .getByRole("row", { name: /a-rather-long-name/ })
    .getByRole("button")
    .click();
  await button("Break lock …").last().click();
  await page.getByText("may still be working").waitFor();
  await page.screenshot({ path: join(root, "test/.artifacts/diagnosis/break-lock-390.png") });
  const queue = page.getByRole("region", { name: "Queue at /locks/a-rather-long-name" });
  const card = (await queue.boundingBox())!;
  expect(card.x + card.width).toBeLessThanOrEqual(390);
  expect(await queue.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

it("groups errors that differ in a number, and keeps jobs out of the changes", async () => {
  await create("/config/accounts/0000000001", "closed");
  await create("/config/accounts/123456789012", "closed");
  const queue = workQueue(copse, "/jobs/orders");
  await Promise.all(
    Array.from({ length: 400 }, (_, at) =>
      queue.put(at < 36 ? `order ${at} not found` : "order was cancelled"),
    ),
  );
  const worker = queue.work(({ data }) => Promise.reject(new Error(data!)), {
    attemptsMax: 1,
    concurrency: 20,
    onError,
  });
  await until(async () => (await queue.size()) === 0);
  await worker.close();
  await open("locks");
  await button("Jobs").click();
  await page.getByRole("row", { name: /^order N not found 36 jobs/ }).waitFor();
  await button("Retry jobs with order N not found").click();
  await page.getByText("36 jobs are back").waitFor();
  expect(await countJobs(copse, "/jobs/orders")).toMatchObject({ failed: 364 });
  await page.getByRole("link", { name: "Changes", exact: true }).click();
  const changes = page.getByRole("list", { name: "Changes of configuration" });
  await changes
    .getByRole("listitem")
    .first()
    .getByRole("link", { name: "/config/accounts/123456789012" })
    .waitFor();
  await changes.getByRole("link", { name: "/config/accounts/0000000001" }).waitFor();
});

it("folds sequential znodes into one row, which links to each of them", async () => {
  await create("/title", "0");
  for (let at = 1; at <= 6; at++) {
    await copse.create("/reports/r-", "ok", { sequential: true, parents: true });
    await copse.set("/title", String(at));
  }
  await open("changes");
  const rows = page.locator("copse-change");
  await rows.getByRole("link", { name: "/reports/r-0000000005" }).waitFor();
  expect(await rows.filter({ hasText: "/reports" }).count()).toBe(1);
  expect(await rows.filter({ hasText: "/title" }).count()).toBe(5);
  const similar = page.getByRole("link", { name: "5 similar changes" });
  await similar.click();
  await rows.getByRole("link", { name: "/reports/r-0000000000" }).waitFor();
  expect(await rows.count()).toBe(6);
  await page.getByRole("link", { name: "All paths" }).click();
  await similar.waitFor();
});

it("tells long numbers, and numbers and strings, apart in the table of children", async () => {
  for (const [name, id] of Object.entries({ a: "9007199254740993", b: '"42"', c: "42" }))
    await create(`/ids/${name}`, `{"id":${id}}`);
  await open("n/ids");
  await expect
    .poll(() => page.locator("tbody td.mono").allInnerTexts())
    .toEqual(["9007199254740993", '"42"', "42"]);
});

it("splits pasted ids, keeps stored ids exactly, and asks before a reload drops the draft", async () => {
  const flag =
    '{"share":0,"on":true,"off":false,"for":{"targetingKey":["Doe, J.",9007199254740993]}}';
  await create("/config/flags", `{"beta":${flag}}`);
  await open("n/config/flags");
  await page.getByText("Always on for 2 listed").click();
  const ids = page.getByLabel("User ids");
  await ids.fill(`${await ids.inputValue()}\n1001, 1002, 1003`);
  const asked = page.waitForEvent("dialog");
  await page.evaluate(() => location.reload());
  expect((await asked).type()).toBe("beforeunload");
  await button("Save").click();
  await page.getByText("Saved as version 1").waitFor();
  expect((await copse.get("/config/flags")).data).toContain(
    '["Doe, J.",9007199254740993,"1001","1002","1003"]',
  );
});
