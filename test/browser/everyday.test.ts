/** An admin's everyday tasks on a hub from `init`. */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { dirname, join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { Page } from "playwright";
import { afterAll, beforeAll, expect, it } from "vitest";
import { complaintsOf } from "../support/axe.ts";
import { launch, openPage } from "../support/chromium.ts";
import { copse as command, command as executable, killAll, root } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";
import { inspect } from "../support/team-page.ts";
import { startWritten, tokenFrom } from "../support/written-hub.ts";

let copse: Copse;
let page: Page;
let url: string;
let token: string;
let config: string;

const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
const see = (text: string | RegExp) => page.getByText(text).first().waitFor();
const press = (name: string) => page.getByRole("button", { name, exact: true }).last().click();

async function choose(action: string): Promise<void> {
  await page.locator("copse-znode summary", { hasText: "More" }).click();
  await press(action);
}

async function photograph(name: string): Promise<void> {
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: join(root, `test/.artifacts/everyday/${name}-${width}.png`) });
  }
  expect(await complaintsOf(page)).toEqual([]);
}

beforeAll(async () => {
  const hub = await startWritten();
  const link = await tokenFrom(hub.config, "ada", "admin", "--link");
  [url, token, config] = [hub.url, link.split("=")[1]!, hub.config];
  copse = await connect(url, { token, name: "billing" });
  await copse.create("/config/shop/db", "port: 5432\nhost: db-old.example.com <b>", {
    parents: true,
  });
  ({ page } = await openPage(await launch(), link));
  await see("Nothing needs attention.");
});
afterAll(async () => {
  await copse.close();
  killAll();
});

it("notes strangers without failing, and links a full quota to its folder", {
  tags: "full",
}, async () => {
  const headers = { origin: "https://www.example.com" };
  for (let count = 0; count < 5; count++)
    await expect(RawClient.open(`${url}/v1`, { headers })).rejects.toThrow("403");
  await see("the origin https://www.example.com is not allowed");
  expect(await command(url, "--token", token, "status")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^note: /),
  });
  await copse.create("/app/leak/a", "", { parents: true });
  await copse.create("/copse/quota/app", '{"count":2}', { parents: true });
  for (let count = 0; count < 5; count++) await expect(copse.create("/app/x")).rejects.toThrow();
  expect(await page.getByRole("link", { name: "uses the most" }).getAttribute("href")).toBe(
    "#/n/app/leak",
  );
  expect(await command(url, "--token", token, "status")).toMatchObject({
    code: 1,
    out: expect.stringContaining("$ copse ls /app/leak --url "),
  });
  await photograph("refusals");
});

it("shows the matching line of a value", async () => {
  await go("#/search?text=db-old.example");
  await see("host: db-old.example.com <b>");
  await photograph("search");
});

it("shows first who really has access", async () => {
  await go("#/n/config/shop/db?tab=acl");
  await page.getByRole("row", { name: /role=editor yes yes/ }).waitFor();
  await page.getByRole("row", { name: /^Anyone who can connect \S+ – – – –/ }).waitFor();
  expect(await page.getByRole("row", { name: /^world/ }).count()).toBe(0);
  await photograph("access");
});

it("names the first rules in plain words, and writes the command that invites a colleague", async () => {
  await go("#/n/services?tab=acl");
  for (const name of [/^workers claim hub:role=worker yes/, /^anyone with a token issuer hub yes/])
    await page.getByRole("row", { name }).waitFor();
  await inspect(page, "access");
  await press("Invite a colleague");
  const dialog = page.getByRole("dialog");
  for (const name of ["two words", "--help"]) {
    await dialog.getByLabel("Name").fill(name);
    await dialog.getByRole("alert").waitFor();
  }
  const name = "o'neil$(true);\\é";
  await dialog.getByLabel("Name").fill(name);
  await dialog.getByLabel("Role").selectOption("reader");
  await dialog.getByLabel("Duration").selectOption("7 days");
  const line = await dialog.getByRole("group", { name: "Command" }).textContent();
  await inspect(page, "invite");
  const script = `copse() { '${process.execPath}' '${executable}' "$@"; }; ${line}`;
  const out = execFileSync("sh", ["-c", script], { cwd: dirname(config), encoding: "utf8" });
  const claims = JSON.parse(
    Buffer.from(out.split("#login=")[1]!.split(".")[1]!, "base64url").toString(),
  );
  expect(claims).toMatchObject({ sub: name, roles: ["reader"] });
  expect((claims.copse_login_exp - claims.iat) / 86_400).toBeCloseTo(7);
  await press("Close");
});

it("tells similar names apart, and shows a binary counter", async () => {
  for (const name of ["db ", " db"])
    await copse.create(`/config/shop/${name}`, Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 42));
  await go("#/n/config/shop/db%20");
  await see("As a big-endian integer: 42");
  for (const name of ["db␣", "␣db"]) await page.getByRole("treeitem", { name }).waitFor();
  await photograph("names");
});

it("names the subscribers before a move or a delete", { tags: "full" }, async () => {
  const reader = await RawClient.connect(`${url}/v1`, {
    auth: [{ scheme: "token", credential: token }],
  });
  await reader.answering().ask({ op: "subscribe", path: "/config/shop/db", scope: "node" });
  await go("#/n/config/shop");
  await page.getByRole("heading", { name: /shop$/ }).waitFor();
  for (const action of ["Move to …", "Delete"]) {
    await choose(action);
    await see("1 subscriber will lose /config/shop/db at once.");
    await photograph(action.split(" ")[0]!.toLowerCase());
    await press("Cancel");
  }
  await reader.cut();
});

it.each([200, 900])(
  "keeps the place in a draining queue of %i",
  { tags: "full" },
  async (length) => {
    const { path: top } = await copse.create(`/queue-${length}`);
    const paths = Array.from({ length }, (_, at) => `${top}/job-${1_000 + at}`);
    await copse.multi(paths.map((path) => ({ op: "create", path })));
    const row = (at: number) => page.locator(`[role=treeitem][data-path="${paths[at]}"]`);
    await go(`#/n${paths[120]}`);
    await row(115).click();
    await page.getByRole("heading", { name: "job-1115" }).waitFor();
    const before = await row(115).boundingBox();
    await copse.multi(paths.slice(0, 60).map((path) => ({ op: "delete", path })));
    await expect.poll(() => row(115).getAttribute("aria-posinset")).toBe("56");
    expect(await row(115).boundingBox()).toEqual(before);
    await copse.delete(paths[115]!);
    await row(115).waitFor({ state: "detached" });
    await page.getByRole("tree").press("ArrowDown");
    await page.getByRole("heading", { name: "job-1116" }).waitFor();
  },
);

it("offers no empty form for a value that is too large when laid out", async () => {
  await copse.create("/large", JSON.stringify({ name: "a", ids: Array(50_000).fill(1) }));
  const schema = { ".": { properties: { name: { type: "string" } } } };
  await copse.create("/copse/history/large", JSON.stringify({ schema }));
  await go("#/n/large");
  await see("too large for a form");
});

it("shows very deep JSON as it is stored", async () => {
  await copse.create("/nested", "[".repeat(1_500) + "]".repeat(1_500));
  await go("#/n/nested");
  await page.getByRole("heading", { name: "nested" }).waitFor();
  expect((await page.locator("pre[aria-label=Data]").textContent())!.length).toBe(3_000);
});

it("drops the draft of an ACL whose znode is replaced", async () => {
  const { path } = await copse.create("/replaced");
  await go(`#/n${path}?tab=acl`);
  await page.getByText("before the hub’s rules").click();
  await press("Edit ACL");
  await copse.multi([
    { op: "delete", path },
    { op: "create", path },
  ]);
  await page.getByLabel("ACL as JSON").waitFor({ state: "detached" });
});

it("ends no session by a double click", async () => {
  const other = await connect(url, { token });
  await go(`#/sessions?id=${other.sessionId}`);
  await page.getByRole("button", { name: "End session …" }).dblclick();
  expect(await page.getByRole("button", { name: "End it and delete" }).count()).toBe(1);
  await other.close();
});

it("fills the overview after the root was collapsed", async () => {
  await go("#/n/");
  await page.locator('[data-path="/"][aria-expanded=true] .twist').click();
  await go("#/overview");
  await see("Last changes");
});

it("creates one sequential znode for two submits", async () => {
  await copse.create("/numbered");
  await go("#/n/numbered");
  await page.getByRole("heading", { name: "numbered" }).waitFor();
  await press("New child");
  await page.getByLabel("Kind").selectOption("sequential");
  await page.locator("copse-dialog form").evaluate((form: HTMLFormElement) => {
    form.requestSubmit();
    form.requestSubmit();
  });
  await page.getByRole("heading", { name: "000000000" }).waitFor();
  expect((await copse.children("/numbered")).children).toHaveLength(1);
});

it("keeps mixed line breaks in the text editor", async () => {
  await copse.create("/mixed", "a\r\nb\nc\rd");
  await go("#/n/mixed");
  await page.getByRole("heading", { name: "mixed" }).waitFor();
  await press("Edit");
  await page.getByRole("textbox", { name: "Data" }).pressSequentially("xy");
  await press("Save");
  await page.getByRole("textbox", { name: "Data" }).waitFor({ state: "detached" });
  expect((await copse.get("/mixed")).data).toBe("xya\r\nb\nc\rd");
});

/** The second click of a double click, wherever the layout has put the button. */
const clickAgain = (name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).dispatchEvent("click", { detail: 2 });

/** A write of the page comes after all that it has sent before. */
async function writeThroughPage(): Promise<void> {
  const { path } = await copse.create("/mark-", "a", { sequential: true });
  await go(`#/n${path}`);
  await page.getByRole("heading", { name: path.slice(1) }).waitFor();
  await press("New child");
  await page.getByLabel("Kind").selectOption("sequential");
  await press("Create");
  // The page then goes to the new child, which would undo an earlier `go` of the next test.
  await page.waitForURL((address) => address.hash.includes(`${path}/`));
}

it("breaks no lock by a double click", async () => {
  await lock(copse, "/held");
  await go("#/n/held");
  await press("Break lock …");
  await clickAgain(/^Take the lock/);
  await writeThroughPage();
  expect((await copse.children("/held")).children).toHaveLength(1);
});

it("takes no drain back by a double click", async () => {
  for (const port of [1, 2]) {
    const data = JSON.stringify({ url: `http://127.0.0.1:${port}` });
    await copse.create(`/services/pair/i${port}`, data, { parents: true, ephemeral: true });
  }
  await go("#/services");
  await page.getByRole("button", { name: /^Drain .*:1$/ }).click();
  await clickAgain(/^(?!Drain|Copy)\w+ .*:1$/);
  await writeThroughPage();
  expect((await copse.children("/services/pair")).children).toHaveLength(3);
});

it("moves nothing by a double click on the dry run", async () => {
  await copse.create("/unmoved", "x");
  await go("#/n/unmoved");
  await page.getByRole("heading", { name: "unmoved" }).waitFor();
  await choose("Move to …");
  await press("Dry run");
  await clickAgain("Move");
  expect(await page.getByRole("button", { name: "Move", exact: true }).count()).toBe(1);
  await press("Cancel");
  expect(await copse.exists("/unmoved")).not.toBeNull();
});

it("does not repeat a finished copy on Enter", async () => {
  await copse.create("/original", "x");
  await copse.create("/original-copy", "y");
  await go("#/n/original");
  await page.getByRole("heading", { name: "original" }).waitFor();
  await choose("Copy to …");
  await press("Dry run");
  await page.getByLabel("Those that exist").selectOption("overwrite");
  await press("Copy");
  await page.getByRole("button", { name: "Close", exact: true }).waitFor();
  await copse.set("/original-copy", "later");
  await page.getByLabel("To path").press("Enter");
  await press("Close");
  await writeThroughPage();
  expect((await copse.get("/original-copy")).data).toBe("later");
});
