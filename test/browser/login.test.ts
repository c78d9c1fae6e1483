/**
 * Users can log in to the inspector in three ways, and see what they may do. The OpenID provider is
 * real.
 */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { join } from "node:path";
import { Provider } from "oidc-provider";
import type { Browser, Page, Route } from "playwright";
import { afterAll, beforeAll, expect, test } from "vitest";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import {
  copse,
  copseWith,
  freePort,
  killAll,
  type ServedHub,
  serve,
} from "../support/processes.ts";

let browser: Browser;
let hub: ServedHub;
let provider: Server;
/** For tokens that the page can't renew. */
let issuer: Issuer;
const folder = temporaryFolder("login");

/** Logs in any name; "root" is an operator. */
async function openIdProvider(port: number, page: string): Promise<Server> {
  const issuer = `http://127.0.0.1:${port}`;
  const oidc = new Provider(issuer, {
    clients: [
      {
        client_id: "copse-inspector",
        token_endpoint_auth_method: "none",
        redirect_uris: [page],
        grant_types: ["authorization_code", "refresh_token"],
        response_types: ["code"],
      },
    ],
    clientBasedCORS: () => true,
    pkce: { required: () => true },
    scopes: ["openid", "offline_access", "roles"],
    claims: { openid: ["sub"], roles: ["roles"] },
    conformIdTokenClaims: false,
    issueRefreshToken: async () => true,
    ttl: { IdToken: 6 },
    findAccount: async (_context: unknown, id: string) => ({
      accountId: id,
      claims: async () => ({ sub: id, roles: id === "root" ? ["operator"] : ["guest"] }),
    }),
  });
  const server = createServer(oidc.callback());
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  return server;
}

beforeAll(async () => {
  browser = await launch();
  const [port, own] = [await freePort(), await freePort()];
  const page = `http://127.0.0.1:${own}/`;
  provider = await openIdProvider(port, page);
  issuer = await Issuer.start();
  const identity = join(folder, "identity.json");
  const superFile = join(folder, "super");
  writeFileSync(
    superFile,
    (await copseWith("a super password", "ws://127.0.0.1:9", "hash-password")).out,
  );
  writeFileSync(
    identity,
    JSON.stringify({
      issuers: [
        {
          name: "acme",
          issuer: `http://127.0.0.1:${port}`,
          audience: "copse-inspector",
          keys: { discover: true },
          algorithms: ["RS256"],
          claims: { role: "/roles" },
        },
        issuer.settings({ name: "own" }),
      ],
      anonymous: "deny",
      admins: ["claim acme:role=operator"],
      page: { issuer: "acme", clientId: "copse-inspector", scopes: ["openid", "roles"] },
    }),
  );
  hub = await serve(
    join(folder, "data"),
    own,
    "--log-level",
    "error",
    "--identity",
    identity,
    "--super-file",
    superFile,
  );
  const acl = ["world:anyone:read", "token:acme:nobody:write"];
  for (const command of [
    ["create", "/app", "hello"],
    ["create", "/notes", "saved"],
    ["setacl", "/app", ...acl],
  ])
    expect(await copse(hub.url, "--super", "a super password", ...command)).toMatchObject({
      code: 0,
    });
});
afterAll(async () => {
  await browser.close();
  await killAll();
  await issuer.stop();
  provider.closeAllConnections();
  await new Promise((resolve) => provider.close(resolve));
});

async function asSomebody(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "Continue with acme" }).click();
  await page.locator("input[name=login]").fill(name);
  await page.locator("input[name=password]").fill("any");
  await page.getByRole("button", { name: /sign-in/i }).click();
  await page.getByRole("button", { name: /continue/i }).click();
  await page.getByText("Live", { exact: true }).waitFor();
}

async function withToken(page: Page, token: string): Promise<void> {
  await page.getByText("With a token").click();
  await page.getByLabel("Token").fill(token);
  await page.getByRole("button", { name: "Log in" }).last().click();
}

/** The page may store only a session's id and secret. */
async function keptIn(page: Page): Promise<unknown> {
  const [kept, ...others] = await page.evaluate(() => [
    Object.values(sessionStorage) as string[],
    { ...localStorage },
    document.cookie,
  ]);
  expect(others).toEqual([{}, ""]);
  return (kept as string[]).map((text) => JSON.parse(text) as unknown);
}

const app = (page: Page): ReturnType<Page["locator"]> =>
  page.locator('[role=treeitem][data-path="/app"]');

test("with a provider, by a code with PKCE: the login is renewed, shows missing rights, and ends with a logout", async () => {
  const opened = await openPage(browser, `${hub.page}/#/n/app`);
  const { page } = opened;
  await page.getByRole("heading", { name: "Log in" }).waitFor();
  await asSomebody(page, "ada");
  expect(page.url()).toBe(`${hub.page}/#/n/app`);
  await app(page).waitFor();
  await page.getByText("ada", { exact: true }).click();
  await page.getByText("claim acme:role=guest").waitFor();
  expect(await keptIn(page)).toEqual([{ id: expect.any(String), secret: expect.any(String) }]);
  const edit = page.getByRole("button", { name: "Edit" });
  await expect.poll(() => edit.isDisabled()).toBe(true);
  expect(await edit.getAttribute("title")).toContain("does not grant it");
  await page.getByRole("link", { name: "Access" }).click();
  await page.getByRole("link", { name: "Check access" }).click();
  await page.getByRole("row", { name: /^read yes/ }).waitFor();
  await page.getByRole("row", { name: /^write no/ }).waitFor();
  const ends = page.getByText(/Renews itself before/);
  const first = await ends.textContent();
  await expect.poll(() => ends.textContent()).not.toBe(first);
  await page.getByText("Live", { exact: true }).waitFor();
  await page.getByText("ada", { exact: true }).click();
  const renewal = await new Promise<Route>((resolve) => void page.route("**/token", resolve));
  // On a slow machine the login expires while its renewal is held back.
  await page.getByRole("button", { name: /Log out|Go on without a login/ }).click();
  await page.getByRole("heading", { name: "Log in" }).waitFor();
  await expect.poll(() => app(page).count()).toBe(0);
  // The late renewal must not replace the next user's login.
  await withToken(page, await issuer.token({ sub: "bob" }));
  await page.getByTitle("bob", { exact: true }).click();
  await Promise.all([page.waitForEvent("requestfinished"), renewal.continue()]);
  await page.getByLabel("Stay logged in").check();
  expect(await ends.count()).toBe(0);
  // The provider's pages request fonts that don't exist here.
  expect(opened.complaints.filter((complaint) => complaint.startsWith("error:"))).toEqual([]);
  await page.close();
});

test("with the super password, or a token; a wrong one is reported", async () => {
  const opened = await openPage(browser, `${hub.page}/#/n/app`);
  const { page } = opened;
  await page.getByText("With a user and a password").click();
  await page.getByLabel("User").fill("super");
  await page.getByLabel("Password").fill("wrong");
  await page.getByRole("button", { name: "Log in" }).first().click();
  await page.getByText("The server does not accept this.").waitFor();
  await page.getByText("With a user and a password").click();
  await page.getByLabel("User").fill("super");
  await page.getByLabel("Password").fill("a super password");
  await page.getByRole("button", { name: "Log in" }).first().click();
  await app(page).waitFor();
  await page.getByRole("link", { name: "Access" }).click();
  await page.getByRole("link", { name: "Check access" }).click();
  await page.getByLabel("Who").fill("token acme:nobody");
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("row", { name: /^write yes/ }).waitFor();
  const session = await keptIn(page);
  await page.reload();
  await page.getByRole("row", { name: /^write yes/ }).waitFor();
  await page.getByTitle("super", { exact: true }).click();
  expect([session, await keptIn(page)]).toEqual([
    [{ id: expect.any(String), secret: expect.any(String) }],
    session,
  ]);
  await page.getByRole("button", { name: "Log in as another user" }).click();
  await page.getByText("With a token").click();
  await page.getByLabel("Token").fill("rubbish");
  await page.getByRole("button", { name: "Log in" }).last().click();
  await page.getByText("The server does not accept this.").waitFor();
  const narrow = await browser.newPage({ viewport: { width: 390, height: 800 } });
  await narrow.goto(`${hub.page}/`);
  await narrow.getByRole("heading", { name: "Log in" }).waitFor();
  expect(await narrow.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
    390,
  );
  await narrow.close();
  await page.close();
});

test("with a token that can't be renewed: the page announces its end, shows nothing, and keeps drafts for that user", async () => {
  const { page } = await openPage(browser, `${hub.page}/#/n/notes`);
  const editor = page.getByRole("textbox", { name: "Data" });
  const beginDraft = async (): Promise<void> => {
    await page.getByRole("button", { name: "Edit", exact: true }).click();
    expect(await editor.textContent()).toBe("saved");
    await editor.fill("unsaved");
  };
  await withToken(page, await issuer.token({ expiresIn: 10 }));
  await beginDraft();
  await app(page).waitFor();
  await page
    .getByRole("status")
    .getByText(/^Your login ends in \d+ s$/)
    .waitFor();
  await page.getByRole("heading", { name: "Log in" }).waitFor();
  await expect.poll(() => app(page).count()).toBe(0);
  await withToken(page, "mistyped");
  await page.getByText("This is not a whole token").waitFor();
  await withToken(page, await issuer.token());
  await editor.getByText("unsaved").waitFor();
  for (const [name, sub] of [
    ["Log out", "ada"],
    ["Log in as another user", "bob"],
  ] as const) {
    await page.getByTitle("ada", { exact: true }).click();
    await page.getByRole("button", { name }).click();
    await withToken(page, await issuer.token({ sub }));
    await beginDraft();
  }
  await page.close();
});
