/** Import, Copy and Move, judged by the whole output of `copse export`. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { copse } from "../support/processes.ts";
import { button, end, inspect, open, team, useTeamPage, visit } from "../support/team-page.ts";

useTeamPage();

const all = ["read", "write", "create", "delete", "admin"] as const;
const admins = [{ scheme: "claim", id: "acme:role=admin", perms: all }] as const;
let tokenFile: string;

beforeAll(async () => {
  tokenFile = join(temporaryFolder("transfer"), "token");
  writeFileSync(tokenFile, await team.token("root", "admin"));
});

async function command(...words: string[]): Promise<string> {
  const { code, out, err } = await copse(team.url, ...words, "--token-file", tokenFile);
  if (code !== 0) throw new Error(err);
  return out;
}

function exported(path: string): Promise<string> {
  return command("export", path);
}

async function choose(page: Page, path: string, action: string): Promise<void> {
  await visit(page, path);
  await page.getByText("More", { exact: true }).click();
  await button(page, action).click();
}

function press(page: Page, name: string): Promise<void> {
  return page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
}

async function dryRun(page: Page, to?: string): Promise<void> {
  if (to !== undefined) await page.getByLabel("To path").fill(to);
  await press(page, "Dry run");
}

async function confirm(page: Page, action: string): Promise<void> {
  await press(page, action);
  await page.getByText(/\d znodes? written/).waitFor();
  await press(page, "Close");
}

async function importInto(page: Page, path: string, name: string, text: string | Buffer) {
  await choose(page, path, "Import");
  await page
    .getByLabel("File")
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

/** Six jobs, of which the first three are done. */
async function usedQueue(path: string): Promise<void> {
  const queue = workQueue(team.admin, path);
  for (let at = 0; at < 6; at++) await queue.put(`job ${at}`);
  const { children } = await team.admin.children(`${path}/jobs`);
  for (const name of children.slice(0, 3)) await team.admin.delete(`${path}/jobs/${name}`);
}

it("imports an export below the chosen znode, or over another, with its ACLs", async () => {
  await team.admin.create("/config/pay", "secret", { acl: admins });
  await team.admin.create("/config/pay/key", "secret", { acl: admins });
  await team.admin.calls.write({ op: "setAcl", path: "/config/pay", default: admins }, {});
  await team.admin.create("/config/prod", "its own");
  await team.admin.create("/config/new");
  const opened = await open("overview", "admin");
  const { page } = opened;
  const download = page.waitForEvent("download");
  await choose(page, "/config/pay", "Export");
  const text = readFileSync(await (await download).path(), "utf8");
  expect(text).toBe(await exported("/config/pay"));

  await importInto(page, "/config/prod", "pay (1).ndjson", text);
  await dryRun(page);
  const created = await page.getByRole("group", { name: "To create" }).textContent();
  expect(created).toBe("/config/prod/pay\n/config/prod/pay/key");
  expect(await page.getByRole("dialog").getByRole("alert").count()).toBe(0);
  await inspect(page, "import");
  await confirm(page, "Import");
  expect(await exported("/config/prod/pay")).toBe(text);
  expect((await team.admin.get("/config/prod")).data).toBe("its own");

  const visitor = await connect(team.url, { readOnly: true });
  const seen: unknown[] = [];
  const note = (shown: Iterable<unknown>) => void seen.push([...shown]);
  visitor.observe(
    "/config/new",
    { scope: "tree" },
    { state: note, changes: note, failed: () => {} },
  );
  await expect.poll(() => seen.length).toBe(1);
  await importInto(page, "/config/new", "pay.ndjson", text);
  await dryRun(page, "/config/new");
  await press(page, "Import");
  await page.getByText("Nothing was written. Choose what happens").waitFor();
  await page.getByLabel("Those that exist").selectOption("overwrite");
  await confirm(page, "Import");
  expect(await exported("/config/new")).toBe(text);
  await expect.poll(() => seen.length).toBeGreaterThan(1);
  expect(JSON.stringify(seen)).not.toContain("secret");
  await visitor.close();
  await end(opened);
});

it.each(["admin", "editor"] as const)(
  "an %s imports, copies and moves a queue with its counter",
  { tags: "full" },
  async (role) => {
    const top = `/config/${role}`;
    await usedQueue(`${top}/mail`);
    const before = await exported(`${top}/mail`);
    const opened = await open("overview", role);
    const { page } = opened;
    await importInto(page, top, "imported.ndjson", before);
    await dryRun(page);
    await confirm(page, "Import");
    for (const [action, name] of [
      ["Copy", "copied"],
      ["Move", "moved"],
    ] as const) {
      await choose(page, `${top}/mail`, `${action} to …`);
      await dryRun(page, `${top}/${name}`);
      await page.getByRole("group", { name: "To create" }).waitFor();
      expect(await page.getByRole("dialog").getByText(/rules/).count()).toBe(0);
      await confirm(page, action);
    }
    await choose(page, `${top}/moved`, "Copy to …");
    await dryRun(page, `${top}/copied`);
    await page.getByLabel("Those that exist").selectOption("overwrite");
    await confirm(page, "Copy");
    for (const name of ["imported", "copied", "moved"]) {
      expect(await exported(`${top}/${name}`)).toBe(before);
      await workQueue(team.admin, `${top}/${name}`).put("a new job");
    }
    expect(await team.admin.exists(`${top}/mail`)).toBeNull();
    await end(opened);
  },
);

it("the command continues the counter of a folder that it skips", async () => {
  await usedQueue("/config/full");
  await team.admin.create("/config/empty/jobs", null, { parents: true });
  const file = join(temporaryFolder("skipped"), "queue.ndjson");
  writeFileSync(file, await exported("/config/full"));
  await command("import", "/config/empty", "--file", file, "--conflict", "skip");
  expect(await exported("/config/empty/jobs")).toBe(await exported("/config/full/jobs"));
});

it("refuses a move that would lose a schema, a history or a quota", async () => {
  await team.admin.create("/config/limited/part", "1", { parents: true });
  await team.admin.create("/config/plain", "1");
  await team.admin.create("/copse/history/config/limited", '{"schema":{"part":{"type":"number"}}}');
  await command("quota", "set", "/config/limited", "--count", "5");
  const opened = await open("overview", "admin");
  const { page } = opened;
  for (const [from, to, lost] of [
    [
      "/config/limited",
      "/config/free",
      "the schema of /config/limited/part and the quota of /config/limited",
    ],
    ["/config/shop", "/config/store", "the schema of /config/shop"],
    ["/config/plain", "/plain", "the history settings of /config/plain"],
  ] as const) {
    await choose(page, from, "Move to …");
    await dryRun(page, to);
    await page.getByText(`It can't be moved, because it would lose ${lost}.`).waitFor();
    await press(page, "Cancel");
  }
  await end(opened);
});

it("copies the value of the moment, and repeats a dry run that lacks a znode", async () => {
  await team.admin.create("/config/live/a", "old", { parents: true });
  const opened = await open("overview");
  const { page } = opened;
  for (const action of ["Copy", "Move"]) {
    await choose(page, "/config/live", `${action} to …`);
    await dryRun(page, `/config/after-${action}`);
    await page.getByRole("group", { name: "To create" }).waitFor();
    await team.admin.create(`/config/live/before-${action}`);
    await press(page, action);
    await page.getByText("Check this new dry run.").waitFor();
    await team.admin.set("/config/live/a", action);
    const source = await exported("/config/live");
    await confirm(page, action);
    expect(await exported(`/config/after-${action}`)).toBe(source);
  }
  await end(opened);
});

it("an interrupted move says what is done, and stops at another client's znode", async () => {
  await team.admin.create("/config/long");
  const paths = Array.from({ length: 300 }, (_, at) => `/config/long/n${100 + at}`);
  await team.admin.multi(paths.map((path) => ({ op: "create", path, data: "ours" })));
  const source = await exported("/config/long");
  const opened = await open("overview");
  const { page } = opened;
  await choose(page, "/config/long", "Move to …");
  await dryRun(page, "/config/half");
  await page.getByRole("group", { name: "To create" }).waitFor();
  // After the first batch, requests fail with a known outcome. A real outage can't be timed so.
  const outage = await page.evaluateHandle(() => {
    const view = document.querySelector("copse-inspector") as unknown as {
      model: { copse: Copse };
    };
    const { calls } = view.model.copse;
    const { read, write } = calls;
    const error = { brand: "copse.error", code: "UNAVAILABLE", outcome: "none", retryable: true };
    calls.write = async (message, options) => {
      const reply = await write(message, options);
      const fail = (): Promise<never> => Promise.reject(error);
      Object.assign(calls, { read: fail, write: fail });
      return reply;
    };
    return { end: () => void Object.assign(calls, { read, write }) };
  });
  await press(page, "Move");
  await page.getByText("At least 250 of 301 znodes").waitFor();
  await page.locator("copse-children").getByText("There is no connection.").waitFor();
  expect(await page.getByText("Nothing was done").count()).toBe(0);
  await outage.evaluate(({ end }) => end());
  await team.admin.create("/config/half/n399", "theirs");
  await press(page, "Continue");
  await page.getByText("Another client has changed the target at /config/half/n399,").waitFor();
  await button(page, "Dry run").waitFor();
  expect(await team.admin.exists("/config/half/n398")).toBeNull();
  expect(await exported("/config/long")).toBe(source);
  await end(opened);
});

it("names the parents that a copy creates", { tags: "full" }, async () => {
  const opened = await open("overview");
  const { page } = opened;
  await choose(page, "/config/flags", "Copy to …");
  await dryRun(page, "/config/eu/west/flags");
  const created = await page.getByRole("group", { name: "To create" }).textContent();
  expect(created).toBe("/config/eu\n/config/eu/west\n/config/eu/west/flags");
  await inspect(page, "parents");
  await confirm(page, "Copy");
  expect(await exported("/config/eu/west/flags")).toBe(await exported("/config/flags"));
  await end(opened);
});

it("says who can read more afterwards, by rules or by an ACL", async () => {
  await team.admin.create("/config/closed", "x", { acl: admins });
  const opened = await open("overview", "admin");
  const { page } = opened;
  await choose(page, "/secrets", "Copy to …");
  await dryRun(page, "/config/secrets");
  await page.getByText("The rules let anyone who can connect read /config/secrets.").waitFor();
  await inspect(page, "exposure");
  await dryRun(page, "/more-secrets");
  await page.getByRole("group", { name: "To create" }).getByText("/more-secrets").waitFor();
  expect(await page.getByRole("dialog").getByRole("alert").count()).toBe(0);
  await press(page, "Cancel");
  await importInto(page, "/config", "leaked.ndjson", await exported("/secrets"));
  await dryRun(page);
  await page.getByText("The rules let anyone who can connect read /config/leaked.").waitFor();
  await press(page, "Cancel");
  await choose(page, "/config/flags", "Copy to …");
  await dryRun(page, "/config/closed");
  await page.getByLabel("Those that exist").selectOption("overwrite");
  await page
    .getByText("/config/closed gets an ACL that also lets anyone who can connect read it.")
    .waitFor();
  await end(opened);
});

it("explains a wrong path, a binary file and an unreadable child", { tags: "full" }, async () => {
  await team.admin.create("/config/mixed");
  await team.admin.create("/config/mixed/hidden", "x", { acl: admins });
  const opened = await open("overview");
  const { page } = opened;
  await choose(page, "/config/mixed", "Export");
  await page.getByText("Your identity may not read all of /config/mixed/hidden").waitFor();
  await choose(page, "/config/flags", "Copy to …");
  await dryRun(page, "/x/");
  await page.getByText("Write the whole path of the new znode").waitFor();
  await press(page, "Cancel");
  await importInto(page, "/config/mixed", "a.png", Buffer.from([137, 80, 255]));
  await dryRun(page);
  await page.getByText("The file a.png is not UTF-8 text").waitFor();
  await press(page, "Cancel");
  const edited = (await exported("/config/flags")).replace("Winter", "Summer");
  await importInto(page, "/config/mixed", "edited.ndjson", edited);
  await dryRun(page);
  await page.getByText("If you have edited it, remove its first and last line").waitFor();
  await end(opened);
});

it("a dry run names what the hub would refuse", { tags: "full" }, async () => {
  const { admin } = team;
  await admin.create("/config/many");
  const children = Array.from({ length: 600 }, (_, at) => `/config/many/n${100 + at}`);
  await admin.multi(children.map((path) => ({ op: "create", path, data: "1" })));
  await admin.set("/config/many/n699", '"text"');
  await admin.create("/copse/history/config/numbers", '{"schema":{"*":{"type":"number"}}}');
  await admin.create("/config/parent");
  await admin.calls.write({ op: "setAcl", path: "/config/parent", default: admins }, {});
  await admin.create("/config/fixed/in", "1", { parents: true });
  await admin.setAcl("/config/fixed", [
    { scheme: "world", id: "anyone", perms: ["read", "create"] },
  ]);
  const opened = await open("overview");
  const { page } = opened;
  for (const [action, from, to, cause] of [
    ["Copy", "many", "numbers", /doesn't fit its schema.*\/config\/numbers\/n699/],
    ["Copy", "parent", "heir", "may not set the ACL or the default ACL of /config/heir."],
    ["Move", "fixed", "out", "may not delete /config/fixed/in."],
  ] as const) {
    await choose(page, `/config/${from}`, `${action} to …`);
    await dryRun(page, `/config/${to}`);
    await page.getByText(cause).waitFor();
    expect([await button(page, action).count(), await admin.exists(`/config/${to}`)]).toEqual([
      0,
      null,
    ]);
    await press(page, "Cancel");
  }
  await choose(page, "/config/flags", "Copy to …");
  await dryRun(page, "/config/shop");
  await page.getByLabel("Those that exist").selectOption("overwrite");
  await page.getByText("doesn't fit its schema").waitFor();
  expect(await button(page, "Copy").isDisabled()).toBe(true);
  await inspect(page, "refused-copy");
  await page.getByLabel("Those that exist").selectOption("skip");
  await confirm(page, "Copy");
  await end(opened);
});

it("an export and its import name a schema that stays behind, and keep an odd name", async () => {
  const name = ".db:5432 (1)";
  await team.admin.create(`/config/${name}`, "1");
  await team.admin.create(`/copse/history/config/${name}`, '{"schema":{".":{"type":"number"}}}');
  await team.admin.create("/config/other");
  const opened = await open("overview");
  const { page } = opened;
  const started = page.waitForEvent("download");
  await choose(page, `/config/${name}`, "Export");
  await page.getByText(`The file doesn't have the schema of /config/${name}`).waitFor();
  const download = await started;
  const file = await download.path();
  const note = "had a schema where it was exported, but has none here";
  await importInto(page, "/config/other", download.suggestedFilename(), readFileSync(file));
  await dryRun(page);
  await page.getByText(`/config/other/${name} ${note}`).waitFor();
  await dryRun(page, `/config/${name}`);
  await page.getByLabel("Those that exist").waitFor();
  expect(await page.getByText(note).count()).toBe(0);
  const errorsOf = async (...words: string[]): Promise<string> =>
    (await copse(team.url, ...words, "--token-file", tokenFile)).err;
  expect(await errorsOf("export", `/config/${name}`)).toContain("left out the schema of");
  expect(await errorsOf("export", "/config/other")).toBe("");
  expect(await errorsOf("import", "/config/other/db", "--file", file)).toContain(note);
  await end(opened);
});
