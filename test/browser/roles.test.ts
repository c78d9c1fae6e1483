/** A team's data on a hub from `init`, as a reader, an editor and an admin use it. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { flagValue } from "@copse/openfeature/values";
import { workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { expectNoComplaints, launch, openPage, type WatchedPage } from "../support/chromium.ts";
import { killAll, root, until } from "../support/processes.ts";
import { sized } from "../support/sizes.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

const many = sized(10_500, 100_000);
const sides = { on: true, off: false };
const flags = {
  beta: { share: 0, ...sides, description: "The new checkout" },
  broken: { share: 110, ...sides },
  paused: { variants: sides, defaultVariant: "on", disabled: true },
  plain: false,
};
const links: Record<string, string> = {};
let copse: Copse;
let opened: WatchedPage;
let page: Page;
let receivedUnits = 0;

beforeAll(async () => {
  const { config, url } = await startWritten();
  for (const role of ["reader", "editor", "admin"])
    links[role] = await tokenFrom(config, role, role, "--link");
  copse = await connect(url, { token: links["admin"]!.split("=")[1]!, name: "pay-1" });
  await copse.create("/config/flags", JSON.stringify(flags));
  await copse.create("/config/site", '{"theme":"light"}');
  await copse.create("/services/pay/a", '{"url":"http://127.0.0.1:8001","zone":"eu"}', {
    parents: true,
    ephemeral: true,
  });
  await copse.create("/config/tenants");
  await copse.create("/jobs/shop-2999-hidden");
  const mail = workQueue(copse, "/jobs/mail", { jobsMax: 2 * many });
  for (let at = 0; at < 12; at++) await mail.put(`to user ${at}`);
  let failures = 0;
  const worker = mail.work(
    () => Promise.reject(new Error(failures++ < 9 ? "550 no mailbox" : "timeout")),
    { attemptsMax: 1, onError: () => {} },
  );
  await until(async () => (await mail.size()) === 0);
  await worker.close();
  await mail.put("tomorrow", { delayMs: 86_400_000 });
  for (let first = 0; first < many; first += 500) {
    const numbers = Array.from({ length: 500 }, (_, at) => first + at);
    await copse.multi(
      numbers.map(
        (at) =>
          ({
            op: "create",
            path: "/jobs/mail/jobs/job-",
            data: `letter ${at}.`,
            sequential: true,
          }) as const,
      ),
    );
    await copse.multi(
      numbers.map(
        (at) => ({ op: "create", path: `/config/tenants/shop-${at}`, data: "free" }) as const,
      ),
    );
  }
  await mail.take();
});
afterEach(async () => {
  expectNoComplaints(opened);
  await page.close();
});
afterAll(async () => {
  await copse.close();
  killAll();
});

const go = (hash: string) => page.evaluate((to) => (location.hash = to), hash);
const see = (text: string | RegExp) => page.getByText(text).first().waitFor({ timeout: 20_000 });
const press = (name: string) =>
  page.getByRole("button", { name, exact: true }).click({ timeout: 20_000 });

async function open(role: string, hash: string): Promise<void> {
  opened = await openPage(await launch(), "about:blank");
  page = opened.page;
  page.on("websocket", (socket) =>
    socket.on("framereceived", ({ payload }) => (receivedUnits += payload.length)),
  );
  await page.goto(links[role]!);
  await page.locator(`summary[title="${role}"]`).waitFor();
  await go(hash);
}

async function inspect(name: string): Promise<void> {
  for (const [colorScheme, widths] of [
    ["dark", [1_440, 390]],
    ["light", [390, 1_440]],
  ] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    for (const width of widths) {
      await page.setViewportSize({ width, height: 1_000 });
      await page.screenshot({
        path: join(root, `test/.artifacts/roles/${name}-${colorScheme}-${width}.png`),
      });
    }
    expect(await complaintsOf(page)).toEqual([]);
  }
}

it.each(["reader", "editor", "admin"])(
  "%s can use every view that the page offers",
  async (role) => {
    await open(role, "#/search?text=SHOP-2999");
    await see(/found in .* znodes\.$/);
    await see("/config/tenants/shop-2999");
    expect(await page.getByText("-hidden").count()).toBe(role === "admin" ? 1 : 0);
    const refusals =
      role === "admin" ? /may not do|You need admin/ : /may not do|You need admin|ensemble|member/i;
    const visitAll = async (name: string, within?: string): Promise<void> => {
      for (const link of await page
        .getByRole("navigation", { name, exact: true })
        .getByRole("link")
        .all()) {
        await link.click();
        await link.and(page.locator("[aria-current]")).waitFor();
        await expect
          .poll(() =>
            page
              .locator("main :not(:defined)")
              .or(page.getByText("Waiting for the server"))
              .count(),
          )
          .toBe(0);
        expect(await page.getByText(refusals).allInnerTexts()).toEqual([]);
        if (within !== undefined) await visitAll(within);
      }
    };
    await visitAll("Views");
    await go("#/search?text=bet");
    await page.getByRole("link", { name: "beta", exact: true }).click();
    await see("On for nobody");
    expect(await page.getByRole("switch").count()).toBe(1);
    await visitAll("Znode views", "Parts");
    await page.getByText("More", { exact: true }).click();
    await Promise.all([page.waitForEvent("download", { timeout: 20_000 }), press("Export")]);
    await go("#/services");
    await see("http://127.0.0.1:8001");
    expect(await page.getByRole("button", { name: "Drain" }).count()).toBe(
      role === "admin" ? 1 : 0,
    );
  },
);

it("says who gets each flag, and reviews changes in words", async () => {
  await open("editor", "#/n/config/flags");
  await see("its share must be from 0 to 100");
  expect(await page.locator("copse-form .state").allInnerTexts()).toEqual([
    "Nobody",
    "Invalid",
    "Off",
    "Off",
  ]);
  await press("Delete broken");
  await page.getByRole("switch", { name: "paused" }).click();
  await press("Choose who gets it (plain)");
  await page.getByText("Always on for … (beta)").click();
  await page.getByLabel("Attribute for beta", { exact: true }).fill("orgId");
  await page.getByLabel("Value of the attribute for beta").fill("42");
  await page.keyboard.press("Enter");
  await page.getByText("New flag").click();
  await page.getByLabel("Name of the new flag").fill("fresh");
  await press("Add");
  await page.getByLabel("Percent for fresh").fill("20");
  await see("when on: 20 % of users");
  expect(await page.getByLabel("Difference").textContent()).not.toMatch(/[{["]/);
  await inspect("flags");
  await page.keyboard.press("Control+s");
  await page.keyboard.press("Enter");
  await see("Saved as version 1");
  const saved = JSON.parse((await copse.get("/config/flags")).data!);
  const values = Object.keys(saved).map((name) => [
    name,
    flagValue(saved, name, false, { orgId: 42 }),
  ]);
  expect(Object.fromEntries(values)).toEqual({
    beta: true,
    paused: true,
    plain: false,
    fresh: false,
  });
});

it("pages and filters children, and downloads only those that it shows", async () => {
  await open("reader", "#/n/config/tenants");
  await see("shop-0");
  receivedUnits = 0;
  await press("Next");
  await page.getByText("shop-0").waitFor({ state: "detached" });
  await page.getByLabel("Filter children").fill("P-2999");
  await page.getByRole("link", { name: "shop-2999", exact: true }).click();
  await see("4 bytes");
  expect(receivedUnits).toBeLessThan(150_000);
  await page.goBack();
  await see("Page 1");
  await inspect("children");
});

it("lists jobs by state, and retries and discards them", async () => {
  await open("admin", "#/locks");
  await press("Jobs");
  for (const text of ["9 jobs", "to user 0", "tomorrow", /^Running jobs · 1$/]) await see(text);
  await inspect("jobs");
  await page.getByLabel("Filter waiting jobs").fill("letter 2999.");
  await see("letter 2999.");
  for (const what of ["matching waiting jobs", "jobs with timeout", "all delayed jobs"]) {
    await press(`Discard ${what}`);
    await press(`Really discard ${what}`);
  }
  await press("Retry all failed jobs");
  await see("9 jobs are back in the queue.");
  await expect.poll(() => workQueue(copse, "/jobs/mail").size()).toBe(many - 1 + 9);
});

it("lists a running job with its worker and group, and the jobs behind it", async () => {
  const invoices = workQueue(copse, "/jobs/invoices");
  for (const month of ["May", "June", "July"]) await invoices.put(month, { group: "<b>acme</b>" });
  await using job = await invoices.take();
  await open("admin", "#/locks");
  await page
    .getByRole("listitem")
    .filter({ hasText: "/jobs/invoices" })
    .getByRole("button", { name: "Jobs", exact: true })
    .click();
  const row = page.getByRole("row").filter({ hasText: "2 jobs behind" });
  expect(await row.textContent()).toMatch(/^job-0{10}\s+May.*1 attempt.*\d s.*<b>acme<\/b>/s);
  expect(await row.getByRole("link").count()).toBe(2);
  await inspect("running-jobs");
  await job.done();
});

it("drains an instance, and the overview shows that, a rollout and one row for a burst", async () => {
  await open("admin", "#/services");
  await press("Drain http://127.0.0.1:8001");
  await press("Drain the last healthy instance");
  await see("No instance is healthy");
  await see("pay-1");
  await inspect("services");
  await copse.calls.write({ op: "rollout", path: "/config/site", data: "{}", salt: "s" }, {});
  for (let at = 0; at < 30; at++) await copse.set(`/config/tenants/shop-${at}`, "pro");
  await go("#/overview");
  for (const text of ["/services/pay has no healthy instance", "29 similar changes", "On trial"])
    await see(text);
  await see("Drained http://127.0.0.1:8001");
  expect(await page.getByRole("heading", { level: 3 }).first().textContent()).toBe(
    "Running rollouts",
  );
  await inspect("overview");
});

it("reports a job that has waited for 15 minutes", async () => {
  await open("admin", "#/overview");
  await see("Last changes");
  expect(await page.getByText("a job has waited").count()).toBe(0);
  // Ages are counted on the hub's clock, so the reply is aged instead of the page.
  await page.addInitScript(() => {
    const { parse } = JSON;
    JSON.parse = (text) =>
      parse(text, (key, value) => (key === "waitingSince" ? value - 900_000 : value));
  });
  await page.reload();
  await see("/jobs/mail: a job has waited for");
});
