/** Without a proxy, the inspector outlives the member that has served it. */
// @module-tag ci

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { decodeJwt } from "jose";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { startInitHub } from "../support/bound-holder.ts";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { command, copse, freePort, killAll, Process, root } from "../support/processes.ts";
import { copseOffline, tokenFrom } from "../support/written-hub.ts";

afterAll(killAll);

it("goes on at another member, logged in, and claims no health once it reaches nobody", async () => {
  const { members, urls, configs } = await startInitHub();
  const create = ["token", "create", "ada", "--role", "admin", ...configs[0]!];
  const token = (await copse(urls[0]!, ...create)).out.trim();
  const browser = await launch();
  onTestFinished(() => browser.close());
  const own = urls[0]!.replace("ws", "http");
  const { page, complaints } = await openPage(browser, `${own}/#/login=${token}`);
  page.setDefaultTimeout(30_000);
  await page.getByRole("link", { name: /Live/ }).waitFor();
  const policy = (await fetch(own)).headers.get("content-security-policy")!;
  expect(/connect-src ([^;]*)/.exec(policy)![1]!.split(" ")).toEqual([
    "'self'",
    ...urls.flatMap((url) => [url, url.replace("ws", "http")]),
  ]);
  const scripts = readdirSync(join(root, "apps/cli/dist/inspector/assets")).filter((name) =>
    name.endsWith(".js"),
  );
  const loaded = () =>
    page.evaluate(
      () =>
        new Set(
          performance
            .getEntriesByType("resource")
            .map(({ name }) => name)
            .filter((name) => name.endsWith(".js")),
        ).size,
    );
  await expect.poll(loaded).toBe(scripts.length);

  await members[0]!.kill9();
  await page.getByRole("link", { name: "Live · 2 of 3 members" }).waitFor();
  const invite = ["token", "create", "bo", "--role", "editor", "--link", ...configs[0]!];
  expect((await copseOffline(...invite)).out).toContain(urls[1]!.replace("ws", "http"));
  const views = page.getByRole("navigation", { name: "Views" });
  for (const name of ["Changes", "Jobs & locks", "Sessions", "Ensemble"]) {
    await views.getByRole("link", { name }).click();
    await page.getByRole("heading", { name: name.replace("&", "and"), level: 2 }).waitFor();
  }
  await page.getByRole("row", { name: /^1 down/ }).waitFor();
  expect(complaints.filter((one) => /^(error|console: policy)/.test(one))).toEqual([]);

  // Without a majority, the page replaces its client, which must not return to the lost member.
  const followed = (await page.getByRole("row", { name: /this page’s member/ }).textContent())!;
  const [staying, other] = /^\s*2/.test(followed) ? [1, 2] : [2, 1];
  await members[other]!.kill9();
  await page.getByText("Not live").waitFor();

  await members[staying]!.kill9();
  const banner = page.locator("copse-alerts");
  await banner.getByText("This page could not connect").waitFor();
  const links = await banner
    .getByRole("link")
    .evaluateAll((all) => all.map((one) => one.getAttribute("href")));
  expect(links).toEqual(urls.slice(1).map((url) => `${url.replace("ws", "http")}/#/ensemble`));
  await page.getByRole("row", { name: /^2 unknown/ }).waitFor();
  expect(await page.getByText(/TypeError|^up$|Operational|tolerate/).count()).toBe(0);
  expect(await complaintsOf(page)).toEqual([]);
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 700 });
    await page.screenshot({ path: join(root, `test/.artifacts/lost-member-${width}.png`) });
  }
});

it("goes on if it was opened before the hub was founded, and a phone shows what is down", {
  tags: "full",
}, async () => {
  const port = await freePort();
  const listed = [22, 23, 24].map((host) => `127.0.0.${host}:${port}`);
  const folder = join(temporaryFolder("unfounded"), "hub");
  const init = ["init", folder, "--name", "production", "--members", listed.join(), "-o", "json"];
  const { configs } = JSON.parse((await copseOffline(...init)).out) as { configs: string[] };
  const start = async (config: string): Promise<Process> => {
    const words = [command, "serve", "--config", config, "--admin-listen", "127.0.0.1:0"];
    const member = new Process(process.execPath, words);
    await member.printed(/copse serves/);
    return member;
  };
  const first = await start(configs[0]!);
  const create = ["token", "create", "ada", "--role", "admin", "--config", configs[0]!];
  const token = (await copseOffline(...create)).out.trim();
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page } = await openPage(browser, `http://${listed[0]}/#/login=${token}`);
  page.setDefaultTimeout(30_000);
  await page.getByText("logs you in as ada as soon as the hub has a majority").waitFor();
  expect(await page.getByText("Keep my login").count()).toBe(0);
  await Promise.all(configs.slice(1).map(start));
  await page.getByRole("link", { name: "Live · 3 of 3 members" }).waitFor();
  await first.kill9();
  await page.setViewportSize({ width: 390, height: 700 });
  await page.getByRole("link", { name: "1 down", exact: true }).waitFor();
  await page.screenshot({ path: join(root, "test/.artifacts/member-down-390.png") });
  const hiddenPixels = (one: Element) => one.scrollWidth - one.clientWidth;
  expect(await page.locator("h1 .hub").evaluate(hiddenPixels)).toBe(0);
});

it("leads to another member for a view that is missing, and for an invitation", {
  tags: "full",
}, async () => {
  const { members, urls, configs } = await startInitHub();
  const [own, ...others] = urls.map((url) => `${url.replace("ws", "http")}/`);
  const token = await tokenFrom(configs[0]![1]!, "ada", "admin");
  const link = await tokenFrom(configs[0]![1]!, "bo", "editor", "--link");
  const { page } = await openPage(await launch(), "about:blank");
  page.setDefaultTimeout(30_000);
  // The member dies before the page has loaded the views in advance.
  await page.route("**/modules.json", (route) => route.abort());
  await page.goto(`${own}#/login=${token}`);
  await page.getByRole("link", { name: "Live · 3 of 3 members" }).waitFor();
  await members[0]!.kill9();
  await page.getByRole("link", { name: "Live · 2 of 3 members" }).waitFor();
  await page.getByRole("link", { name: "Sessions", exact: true }).click();
  const offered = page.locator("copse-alerts").getByRole("link", { name: "member 2" });
  expect(await offered.getAttribute("href")).toBe(`${others[0]}#/sessions`);
  await page.screenshot({ path: join(root, "test/.artifacts/missing-view.png") });
  await page.evaluate((hash) => (location.hash = hash), new URL(link).hash);
  await page.getByRole("button", { name: "Continue as bo" }).click();
  await page.locator('summary[title="bo"]').waitFor();
  expect(others).toContain(page.url());
  const { iat, exp } = decodeJwt(await page.evaluate(() => Object.values(localStorage)[0]));
  expect(exp! - iat!).toBe(30 * 86_400);
});
