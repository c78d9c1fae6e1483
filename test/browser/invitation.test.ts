/** A link logs a colleague in, a login may span tabs, and the page shows the hub's name. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { decodeJwt } from "jose";
import type { Browser, BrowserContext, Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "../support/chromium.ts";
import { copse, freePort, killAll } from "../support/processes.ts";
import { copseOffline, serveFolder, startWritten, tokenFrom } from "../support/written-hub.ts";

let browser: Browser;
let config = "";
let url = "";
let home = "";
const links = { maria: "", ada: "" };
const tokenIn = (link: string): string => link.split("#login=")[1]!;

async function open(context: BrowserContext, address: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

const shows = (page: Page, user: string): Promise<void> =>
  page.locator(`summary[title="${user}"]`).waitFor();
const isAnonymous = (page: Page): Promise<void> =>
  page.getByRole("button", { name: "Log in" }).waitFor();

beforeAll(async () => {
  [browser, { config, url }] = await Promise.all([launch(), startWritten("--name", "staging")]);
  home = `${url.replace("ws", "http")}/`;
  [links.maria, links.ada] = await Promise.all([
    tokenFrom(config, "maria", "editor", "--link"),
    tokenFrom(config, "ada", "admin", "--link"),
  ]);
  await copse(url, "--token", tokenIn(links.maria), "create", "/config/shop", '{"sale":true}');
});
afterAll(async () => {
  await browser.close();
  killAll();
});

it("a link lasts a day, leaves the address, and replaces a login only on request", async () => {
  const { iat, exp } = decodeJwt(tokenIn(links.maria));
  expect(exp! - iat!).toBe(86_400);
  const context = await browser.newContext();
  const page = await open(context, links.maria);
  await shows(page, "maria");
  expect([page.url(), await page.evaluate(() => localStorage.length)]).toEqual([home, 1]);
  await page.goto(links.ada);
  await page.getByRole("button", { name: "Keep my login" }).click();
  expect(page.url()).toBe(home);
  // After a reload, only the hub knows who is logged in.
  await page.evaluate((link) => {
    history.replaceState(null, "", link);
    location.reload();
  }, links.ada);
  await page.getByText("but you are logged in as maria").waitFor();
  await page.getByRole("button", { name: "Continue as ada" }).click();
  await shows(page, "ada");
  await shows(await open(context, home), "maria");
  await page.goto(await tokenFrom(config, "ada", "reader", "--link"));
  await page.getByText("replaces your login as ada with a new one, with the role reader").waitFor();
  await context.close();
});

it("an editor may change the folders that the invitation names, and no others", async () => {
  await using context = await browser.newContext();
  const page = await open(context, links.ada);
  await page.locator('summary[title="ada"]').click();
  await page.getByRole("button", { name: "Invite a colleague" }).click();
  const promised = await page.getByRole("option", { name: /^Editor/ }).textContent();
  await using editor = await connect(url, { token: tokenIn(links.maria) });
  const changed: string[] = [];
  for (const top of ["/config", "/app", "/services", "/locks", "/jobs"])
    if (await editor.create(`${top}/tried`).catch(() => false)) changed.push(top);
  expect(promised!.match(/\/\w+/g)).toEqual(changed);
});

it("[A19] a login outlives its link, can't be extended, and is revoked with it", async () => {
  const exchange = (token: string) =>
    fetch(`${home}login.json`, { method: "POST", headers: { "Copse-Invitation": token } });
  const { token } = await (await exchange(tokenIn(links.maria))).json();
  const { iat } = decodeJwt(tokenIn(links.maria));
  expect(decodeJwt(token)).toMatchObject({ iat, exp: iat! + 30 * 86_400, roles: ["editor"] });
  for (const other of [token, "", `${tokenIn(links.maria)}AAAA`])
    expect((await exchange(other)).status).toBe(403);
  const context = await browser.newContext();
  const page = await open(context, home);
  await isAnonymous(page);
  const link = await tokenFrom(
    config,
    "kim",
    "editor",
    "--link",
    "--expires",
    "8s",
    "--login-expires",
    "2d",
  );
  await page.goto(link);
  await shows(page, "kim");
  await expect
    .poll(async () => (await exchange(tokenIn(link))).status, { interval: 1_000, timeout: 30_000 })
    .toBe(403);
  await page.close();
  await shows(await open(context, link), "kim");
  await (await open(await browser.newContext(), link)).getByText("The token expired on").waitFor();
  const kept = await context.pages()[0]!.evaluate(() => Object.values(localStorage)[0]);
  await copseOffline("revoke", "kim", "--config", config);
  expect((await copse(url, "--token", kept, "get", "/config/shop")).err).toContain("AUTH_FAILED");
  await context.close();
});

it("visits without a login are no refusals to report, unlike those of programs", async () => {
  const { config, url } = await startWritten();
  await isAnonymous(await open(await browser.newContext(), url.replace("ws", "http")));
  await expect(connect(url, { name: "stray" })).rejects.toThrow("AUTH_FAILED");
  await using admin = await connect(url, { token: await tokenFrom(config, "ada", "admin") });
  const { refused } = await admin.stats();
  expect(refused!.flatMap(({ clients }) => clients)).toEqual([expect.stringMatching(/^stray/)]);
});

it("a link of 0.5, which has a plain token, still logs in", async () => {
  const page = await open(
    await browser.newContext(),
    `${home}#login=${await tokenFrom(config, "old", "editor")}`,
  );
  await shows(page, "old");
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

it("a user who stays logged in is so in new tabs, and logs out of all", async () => {
  const context = await browser.newContext();
  const first = await open(context, links.maria);
  await first.locator('summary[title="maria"]').click();
  await first.getByLabel("Stay logged in").check();
  const second = await open(context, `${home}#/n/config/shop`);
  await shows(second, "maria");
  const third = await open(context, links.ada);
  await third.getByRole("button", { name: "Continue as ada" }).click();
  await shows(third, "ada");
  await third.reload();
  await shows(third, "ada");

  expect(await second.title()).toBe("staging · /config/shop · copse");
  await second.getByRole("heading", { level: 1 }).getByText("staging").waitFor();
  await second
    .getByRole("switch")
    .or(second.getByRole("checkbox", { name: /sale/i }))
    .first()
    .click();
  await second.getByRole("heading", { name: "Review for staging" }).waitFor();

  await first.getByRole("button", { name: "Log out" }).click();
  await Promise.all([isAnonymous(first), isAnonymous(second)]);
  expect(await first.evaluate(() => localStorage.length)).toBe(0);
  await shows(third, "ada");
  await context.close();
});

it("a logout also ends the login that was kept before a newer link", async () => {
  const context = await browser.newContext();
  const page = await open(context, links.ada);
  await page.locator('summary[title="ada"]').click();
  await page.getByLabel("Stay logged in").check();
  const newer = await open(context, links.maria);
  await newer.getByRole("button", { name: "Continue as maria" }).click();
  await newer.locator('summary[title="maria"]').click();
  await newer.getByRole("button", { name: "Log out" }).click();
  await isAnonymous(newer);
  expect(await newer.evaluate(() => localStorage.length)).toBe(0);
  await newer.reload();
  await Promise.all([isAnonymous(newer), isAnonymous(page)]);
  await context.close();
});

it("the form says why a token was refused, and does not keep it", async () => {
  const [brief, revoked] = await Promise.all([
    tokenFrom(config, "brief", "reader", "--expires", "1s"),
    tokenFrom(config, "eve", "reader"),
  ]);
  await copseOffline("revoke", "eve", "--config", config);
  const context = await browser.newContext();
  const page = await open(context, links.maria.slice(0, links.maria.lastIndexOf(".")));
  await page.getByText("This is not a whole token").waitFor();
  for (const [token, words] of [
    [revoked, "The token of eve is revoked"],
    [brief, "The token expired on"],
  ] as const) {
    await page.getByLabel("Token", { exact: true }).fill(token);
    await page.getByLabel("Stay logged in").check();
    await page.getByRole("button", { name: "Log in" }).click();
    await page.getByText(words).waitFor();
    expect(await page.evaluate(() => localStorage.length)).toBe(0);
  }
  await context.close();
});

it("a member with another identity file needs attention", async () => {
  const [listen, peer, hubPeer] = [await freePort(), await freePort(), await freePort()].map(
    (port) => `127.0.0.1:${port}`,
  );
  const places = ["--peer", peer!, "--listen", listen!, "--hub-peer", hubPeer!];
  const added = await copseOffline(
    "member",
    "add",
    "2",
    "--observer",
    ...places,
    "--config",
    config,
  );
  const second = /--config (\S+)/.exec(added.out)![1]!;
  const secret = join(second, "../token-secret");
  writeFileSync(secret, `x${readFileSync(secret, "utf8")}`);
  await serveFolder(second);
  const page = await open(await browser.newContext(), links.ada);
  await page.getByText("Member 2 differs from the others in its identity file: keys").waitFor();
});

it("a link works with the punctuation of the sentence that it was copied from", async () => {
  const link = await tokenFrom(config, "noor", "reader", "--link");
  for (const end of [".", "),", ">"]) {
    const context = await browser.newContext();
    await shows(await open(context, link + end), "noor");
    await context.close();
  }
});
