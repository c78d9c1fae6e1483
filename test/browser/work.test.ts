/** The inspector's view of locks, work queues, cron jobs and owners, on a desktop and a phone. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { schedule } from "@copse/recipes/cron";
import { election } from "@copse/recipes/election";
import { type Lock, lock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { reservations } from "@copse/recipes/reservations";
import { semaphore } from "@copse/recipes/semaphore";
import { services } from "@copse/recipes/service";
import { type Job, workQueue } from "@copse/recipes/work-queue";
import type { Browser, Locator } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { expectNoComplaints, launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { nonsense } from "../support/nonsense.ts";
import {
  copse as command,
  freePort,
  killAll,
  root,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";
import { aborted } from "../support/worker-clients.ts";

let browser: Browser;
let hub: ServedHub;
let workers: Copse[];
let held: Lock;
let running: Job;
const onError = (): void => {};
const picture = (name: string) => ({ path: join(root, `test/.artifacts/work-${name}.png`) });

beforeAll(async () => {
  [browser, hub] = await Promise.all([
    launch(),
    serve(join(temporaryFolder("work"), "data"), await freePort()),
  ]);
  workers = await Promise.all([connect(hub.url), connect(hub.url, { name: "shop-2" })]);
  const [a, b] = workers as [Copse, Copse];
  held = await lock(a, "/locks/order/42", { data: "invoice <b>42</b>" });
  lock(b, "/locks/order/42", { data: "refund" }).catch(onError);
  await reservations(a, "/locks/seats").take("12A", { owner: "cart <7>", ttlMs: 3_000_000 });
  await election(b, "/election/mail").next();
  const mail = workQueue(a, "/jobs/mail");
  await mail.put("bad");
  const worker = mail.work(() => Promise.reject(new Error("550 no such <mailbox>")), {
    attemptsMax: 1,
    onError,
  });
  await until(async () => (await mail.size()) === 0);
  await worker.close();
  for (const data of ["a", "b", "c"]) await mail.put(data);
  running = await mail.take();
  schedule(a, "/cron/failing", "* * * * * *", () => Promise.reject(new Error("no database")), {
    onError,
  });
  schedule(b, "/cron/report", "0 3 * * *", () => {}, { onError });
  for (const copse of workers)
    own(copse, "/jobs/bots", { partitions: 150, onError }, (_key, { signal }) => aborted(signal));
});
afterAll(async () => {
  await Promise.all([browser.close(), ...workers.map((copse) => copse.close())]);
  killAll();
});

const textOf = async (part: Locator): Promise<string> =>
  (await part.allInnerTexts()).join(" ").replace(/\s+/g, " ");

it("shows all work, and the problems on the first page", async () => {
  const opened = await openPage(browser, hub.page);
  const { page } = opened;
  await page.setViewportSize({ width: 1_440, height: 1_000 });
  await page
    .getByRole("link", { name: "/cron/failing: the last run has failed. no database" })
    .waitFor();
  await page.getByRole("link", { name: "/jobs/mail: 1 failed job" }).click();
  const list = (name: string) => page.getByRole("list", { name, exact: true });
  await expect
    .poll(() => textOf(list("Owners")))
    .toMatch(/Keys 150 Workers 2 Without an owner 0 .*shop-2 \d+/);
  expect(await textOf(list("Work queues"))).toMatch(
    /Waiting 2 Running 1 Retrying 0 Failed 1 Oldest \d+/,
  );
  expect(await textOf(list("Cron jobs"))).toMatch(
    /no database.*0 3 \* \* \* · 1 worker Last run not yet/,
  );
  // The 150 locks of the keys do not hide the others.
  expect(await textOf(page.getByRole("region", { name: "Locks", exact: true }))).toMatch(
    new RegExp(`42 \\S+ \\(pid ${process.pid}\\) \\S+ · invoice <b>42</b>`),
  );
  await page.screenshot(picture("1440"));
  await page.getByRole("button", { name: "Jobs" }).click();
  await page.getByText("550 no such <mailbox>").first().waitFor();
  await page.screenshot(picture("1440-jobs"));
  expect(await complaintsOf(page)).toEqual([]);
  const locks = page.getByRole("region", { name: "Locks", exact: true }).getByRole("link");
  await page.getByLabel("Lock path begins with").fill("/jobs/bots");
  await expect.poll(() => locks.count()).toBe(100);
  await page.getByRole("button", { name: "Next" }).click();
  await expect.poll(() => locks.count()).toBe(50);
  expect(await page.getByText("Nobody waits").count()).toBe(0);
  await page.getByLabel("Lock path begins with").fill("/none");
  await page.getByText("No lock or election has such a path.").waitFor();
  await page.getByRole("link", { name: "Sessions" }).click();
  await page.getByLabel("Filter this page").fill("SHOP-2");
  await expect.poll(() => page.locator("tbody button").allTextContents()).toEqual(["shop-2"]);
  expectNoComplaints(opened);
});

it("[L12] opens with figures, hides the recipes' znodes, and links to a failed job", async () => {
  await reservations(workers[0]!, "/seats").take("1", { owner: "a", ttlMs: 1 });
  await until(async () => (await workers[0]!.exists("/seats/1")) === null);
  await workers[0]!.create("/config/site", "{}", { parents: true });
  const { page } = await openPage(browser, hub.page);
  await expect
    .poll(() => textOf(page.getByRole("navigation", { name: "Figures" })))
    .toMatch(
      /^Members 1 of 1 member 1 leads Clients \d connected Locks 1 held 1 waiting Elections 1 /,
    );
  for (const name of ["Values", "Last changes"]) {
    const list = page.getByRole("list", { name });
    await list.getByText("/config/site").waitFor();
    expect(await list.getByText(/bots|seats/).count()).toBe(0);
  }
  await page.setViewportSize({ width: 390, height: 900 });
  await page.screenshot(picture("overview-390"));
  await page.getByRole("link", { name: "Open the queue" }).click();
  await page.getByRole("button", { name: /^Retry job-/ }).waitFor();
  await expect
    .poll(() => textOf(page.getByRole("list", { name: "Reservations" })))
    .toMatch(/12A Data cart <7> Time left \d+ min/);
  await page.close();
});

it("the command lists and frees reservations, and ignores kinds of problems", async () => {
  const [a] = workers as [Copse];
  const token = await reservations(a, "/locks/names").take("ada", {
    owner: "user 1",
    ttlMs: Number.POSITIVE_INFINITY,
  });
  await a.create("/other/crashes/7", "1", { ttl: 60_000, parents: true });
  const run = (...words: string[]) => command(hub.url, ...words);
  const [listed, wrong, folder, some, all, typo] = await Promise.all([
    run("locks", "--reservations"),
    run("unlock", "/locks/names/ada", "--token", "1"),
    run("unlock", "/locks/names", "--token", `${token}`),
    run("status", "--ignore", "cron"),
    run("status", "--ignore", "jobs,cron", "--ignore", "lock,member"),
    run("status", "--ignore", "job"),
  ]);
  expect(listed.out).toMatch(
    /^path.*\n.*ada +\d+ +no limit +user 1\n.*12A +\d+ +\d+ min +cart <7>\n$/,
  );
  expect(wrong.err).toContain(`reserved for user 1 with token ${token}`);
  expect(folder.err).toContain("a folder of reservations");
  expect([some.code, all.code, typo.code]).toEqual([1, 0, 2]);
  expect(all.out).toContain("note: /jobs/mail: 1 failed job");
  expect((await run("unlock", "/locks/names/ada", "--token", `${token}`)).code).toBe(0);
  expect(await a.exists("/locks/names/ada")).toBeNull();
});

it("a second click never reaches the button of another row", async () => {
  const [a] = workers as [Copse];
  const register = (name: string, port: number) =>
    services(a).register(name, { url: `http://127.0.0.1:${port}` });
  for (const port of [1, 2, 3]) await register("payments", port);
  await a.create(
    "/services/search/!first",
    '{"url":"http://127.0.0.1:4","isDraining":true,"drainedBy":"check"}',
    {
      ephemeral: true,
      parents: true,
    },
  );
  for (const port of [5, 6]) await register("search", port);
  const { page } = await openPage(browser, `${hub.page}/#/services`);
  await page.setViewportSize({ width: 1_440, height: 800 });
  const button = (verb: string, port: number) =>
    page.getByRole("button", { name: `${verb} http://127.0.0.1:${port}`, exact: true });
  await page.getByText("1 failing check").waitFor();
  await page.getByText(`pid ${process.pid}`).nth(5).waitFor();
  await page.evaluate("document.fonts.ready");
  const box = (await button("Drain", 4).boundingBox())!;
  const click = () => page.mouse.click(box.x + 20, box.y + 10);
  await page.screenshot(picture("services"));
  await click();
  expect(await button("Undrain", 4).boundingBox()).toEqual(box);
  await click();
  await button("Drain", 4).waitFor();
  await a.delete("/services/search/!first");
  await button("Drain", 4).waitFor({ state: "detached" });
  await click();
  // The page's writes are in order, so this one shows that the click before it has done nothing.
  await button("Drain", 1).click();
  await button("Undrain", 1).waitFor();
  expect(await page.getByRole("button", { name: /^Undrain/ }).count()).toBe(1);
  await page.close();
});

it("breaks a lock, frees a job and puts a failed one back on a phone", async () => {
  const opened = await openPage(browser, `${hub.page}/#/locks`);
  const { page } = opened;
  await page.setViewportSize({ width: 390, height: 2_200 });
  await page.getByRole("button", { name: "Queue" }).first().click();
  await page.getByRole("button", { name: "Jobs" }).click();
  await Promise.all(
    ["refund", "550 no such <mailbox>"].map((text) => page.getByText(text).first().waitFor()),
  );
  await page.screenshot(picture("390"));
  const press = async (name: RegExp): Promise<void> => {
    const button = page.getByRole("button", { name });
    const { x, width } = (await button.boundingBox())!;
    expect([name, x >= 0 && x + width <= 390]).toEqual([name, true]);
    await button.click();
  };
  const label = (cell: Element) => getComputedStyle(cell, "::before").content;
  expect(await page.locator("td.queued").first().evaluate(label)).toBe('"in queue for "');
  for (const name of [/^Break lock/, /^Take the lock/, /^Free job/]) await press(name);
  expect(await page.getByLabel("Why").getAttribute("placeholder")).toMatch(/^freed the job of/);
  for (const name of [/^Take the job/, /^Retry job-/]) await press(name);
  await Promise.all([
    aborted(held.signal),
    aborted(running.signal),
    page.getByText("is back in the queue").waitFor(),
  ]);
  expect(await workQueue(workers[0]!, "/jobs/mail").size()).toBe(4);
  expectNoComplaints(opened);
});

it("shows overdue runs and failing keys, whatever nonsense the znodes of recipes hold", {
  tags: "full",
}, async () => {
  const odd = await serve(join(temporaryFolder("odd"), "data"), await freePort());
  const copse = await connect(odd.url);
  const ended = "2001-01-01T00:00:00.000Z";
  await copse.create(
    "/a-late",
    JSON.stringify({ ended, begun: ended, attempt: 1, next: { after: ended, inMs: -1e6 } }),
  );
  own(copse, "/a-bots", { partitions: 1, onError }, () => Promise.reject(new Error("no disk")));
  await workQueue(copse, "/q").put("");
  await Promise.all(
    nonsense()
      .reverse()
      .flatMap((data, at) =>
        [`/c/${at}`, `/o/${at}/workers`, `/q/failed/job-${String(at).padStart(10, "0")}/error`].map(
          (path) => copse.create(path, data, { parents: true }),
        ),
      ),
  );
  const opened = await openPage(browser, odd.page);
  const { page } = opened;
  await page.getByRole("link", { name: "/a-late: a run is overdue, and no worker" }).waitFor();
  await page.getByRole("link", { name: "/a-bots: 1 failing key. 0: no disk" }).click();
  await page.getByText("A run is overdue.").waitFor();
  await page.getByRole("button", { name: "Jobs" }).click();
  await page.getByRole("region", { name: "Failed jobs" }).waitFor();
  expectNoComplaints(opened);
  await Promise.all([page.close(), copse.close()]);
});

it("counts a semaphore's holders apart from the waiters that gave up", {
  tags: "full",
}, async () => {
  const take = (waitMs?: number) => semaphore(workers[0]!, "/pool", { permits: 2, waitMs });
  const [held] = await Promise.all([take(), take()]);
  await expect(take(1_000)).rejects.toMatchObject({ code: "TIMEOUT" });
  const { page } = await openPage(browser, `${hub.page}/#/locks`);
  await page.getByText(/^[^·]+ and 1 more · for [^·]+ · 1 gave up$/).waitFor();
  const waiting = take();
  const turns = page.locator("tr.lock", { hasText: "/pool/queue" });
  await expect.poll(() => turns.locator(".waiting").textContent(), { timeout: 15_000 }).toBe("1");
  await page.goto(`${hub.page}/#/n/pool/queue`);
  const place = page.locator("copse-queue tbody tr");
  expect(await place.textContent()).toContain("waits");
  await held.close();
  await waiting;
});

it("Delete and rm -r name the holders below the path, and no others", async () => {
  const [a, b] = workers as [Copse, Copse];
  await Promise.all([lock(b, "/old/a/1"), lock(a, "/old/a-b"), a.create("/idle")]);
  const { page } = await openPage(browser, `${hub.page}/#/n/old/a`);
  await page.getByText("More", { exact: true }).click();
  await page.getByRole("button", { name: "Delete" }).click();
  const warning = page.getByRole("dialog").getByRole("alert");
  await expect
    .poll(() => textOf(warning))
    .toMatch(/^This breaks held locks.* one. shop-2 holds \/old\/a\/1$/);
  for (const width of [1_440, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot(picture(`delete-${width}`));
  }
  await page.close();
  expect(await command(hub.url, "rm", "-r", "/old/a")).toMatchObject({
    code: 4,
    err: expect.stringContaining("working: shop-2 holds /old/a/1. Stop them"),
  });
  expect((await command(hub.url, "rm", "-r", "/idle")).err).toBe("");
});

it("mouse and keyboard resize the tree, which keeps its width", { tags: "full" }, async () => {
  const { page } = await openPage(browser, `${hub.page}/#/n/locks`);
  await page.setViewportSize({ width: 1_440, height: 900 });
  const splitter = page.getByRole("separator", { name: "Width of the tree" });
  const width = async () => Math.round((await splitter.boundingBox())!.x);
  const usual = await width();
  await splitter.hover();
  await page.mouse.down();
  await page.mouse.move(600, 400);
  await page.mouse.up();
  await page.mouse.move(700, 400);
  expect(await width()).toBe(600);
  await splitter.press("ArrowRight");
  await page.screenshot(picture("splitter-1440"));
  await page.reload();
  expect(await width()).toBe(629);
  expect(await complaintsOf(page)).toEqual([]);
  await splitter.dblclick();
  expect(await width()).toBe(usual);
  await page.setViewportSize({ width: 390, height: 900 });
  expect(await splitter.count()).toBe(0);
  await page.close();
});

it("lets the age of the last run grow while the hub is down", { tags: "full" }, async () => {
  const { page } = await openPage(browser, hub.page);
  const job = page
    .getByRole("listitem")
    .filter({ hasText: "Next run" })
    .filter({ hasText: "failing" });
  await job.waitFor();
  await hub.process.kill9();
  const secondsAgo = async () => Number(/Last run: (\d+) s ago/.exec(await textOf(job))?.[1] ?? 60);
  const before = await secondsAgo();
  await expect.poll(secondsAgo).toBeGreaterThanOrEqual(Math.min(60, before + 3));
});
