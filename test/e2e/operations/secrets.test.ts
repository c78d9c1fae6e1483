/** Stray text in a file of secrets is refused or reported, and no password is printed. */
// @module-tag ci

import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";

afterEach(killAll);

it("running members keep their secret if its file gets a comment, and status says so", async () => {
  const file = join(temporaryFolder("secret"), "secret");
  const real = "the-real-secret-of-the-peers\n";
  writeFileSync(file, real);
  const ensemble = await EnsembleProcesses.start(2, { flags: ["--peer-secret-file", file] });
  const [first] = ensemble.members;
  const status = async (): Promise<string> => (await copse(first!.url, "status")).out;
  writeFileSync(file, `# Managed by Ansible, do not edit\n${real}`);
  await until(async () => (await status()).includes("line 1 has a comment"));
  expect((await status()) + first!.process.err).not.toContain("Ansible");
  writeFileSync(file, real);
  await until(async () => !(await status()).includes("has a comment"));
  expect((await copse(first!.url, "create", "/linked")).code).toBe(0);
});

it("white space stays a part of a key, and the log and status say so", async () => {
  const folder = join(temporaryFolder("key"), "hub");
  const listen = `127.0.0.1:${await freePort()}`;
  await copse("", "init", folder, "--advertise", `ws://${listen}`, "--listen", listen);
  const [key, config] = [join(folder, "token-secret"), join(folder, "copse.json")];
  const secret = readFileSync(key, "utf8").trim();
  appendFileSync(key, "\n");
  const hub = new Process(process.execPath, [
    command,
    "serve",
    "--config",
    config,
    "--admin-listen",
    "127.0.0.1:0",
  ]);
  await hub.printed(/copse serves/);
  expect(hub.err).toContain("token-secret includes white space at its start or end");
  const { out } = await copse(`ws://${listen}`, "status", "--config", config);
  expect(out).toMatch(/^note: the key in \S+token-secret includes white space/m);
  expect(out + hub.err).not.toContain(secret);
});

it.each([
  ["ws://ann:hunter2@127.0.0.1:1", "text"],
  ["ws://ann:hunter2@127.0.0.1:1", "json"],
  ["ws://127.0.0.1:1,ws://ann:hunter2@x@127.0.0.1:1", "text"],
  ["ws://ann:hunter2/x@127.0.0.1:1", "text"],
  ["ann:hunter2@127.0.0.1:1", "text"],
])("the command masks the password of %s in %s", async (url, form) => {
  const { err } = await copse(url, "ls", "/", "--timeout", "50", "--output", form);
  expect(err).toContain("ann:***@127.0.0.1:1");
  expect(err).not.toContain("hunter2");
});

it.each([
  "ws://ann:hunter2@127.0.0.1:1",
  "ftp://ann:hunter2@127.0.0.1:1",
  "ws://ann:hunter2/x@127.0.0.1:1",
  "ann:hunter2@127.0.0.1:1",
])("the client masks the password of %s", async (url) => {
  await expect(connect(url, { connectTimeoutMs: 50 })).rejects.toThrow("ann:***@127.0.0.1:1");
});

const realSecret = "a-real-secret-of-more-than-32-characters";

it.each([
  ["# This file is managed by the platform team, do not edit\nSECRET", 1],
  ["SECRET # rotated monthly, ask the platform team before you change it", 1],
  ["SECRET\n# This file is managed by the platform team", 2],
])("%j is refused as the hub's secret", async (content, line) => {
  const file = join(temporaryFolder("hub-secret"), "secret");
  writeFileSync(file, `${content.replace("SECRET", realSecret)}\n`);
  const env = { COPSE_HUB_SECRET_FILE: file, COPSE_HUB_LISTEN: `127.0.0.1:${await freePort()}` };
  const words = [command, "serve", "--data", temporaryFolder("data")];
  const hub = new Process(process.execPath, words, { env });
  expect(await hub.exited).toBe(2);
  expect(hub.err).toContain(`COPSE_HUB_SECRET_FILE: line ${line} has a comment`);
  expect(hub.err).not.toMatch(/platform team|real-secret/);
  writeFileSync(file, `${realSecret}\n`);
  await new Process(process.execPath, words, { env }).printed(/copse serves/);
});

const token = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.hunter2";

it.each([
  [`unlock /a --token ${token}`, "use COPSE_TOKEN"],
  ["unlock /a --token=hunter2 -o json", "use COPSE_TOKEN"],
  [`ls / --tokn=${token}`, "'--tokn=***'"],
  ["ls / --supr=hunter2 -o json", "'--supr=***'"],
  ["member list --aut=ann:hunter2", "'--aut=***'"],
  ["ls / -phunter2", "'-p***'"],
  [`ls / --token-file ${token}`, "--token-file"],
  [`ls / --url ${token}`, "is not an address"],
  [`ls / --timeout ${token}`, "--timeout"],
  [token, "unknown command"],
  ["lock /a --supr hunter2 -- true", "'--supr'"],
  ["lock /a mysql -phunter2", "to pass -p to mysql"],
])("the error of %s repeats no credential", async (line, words) => {
  const { code, err } = await copse("ws://127.0.0.1:1", ...line.split(" "));
  expect(code).toBe(2);
  expect(err).toContain(words);
  expect(err).not.toMatch(/hunter2|held-token/);
});

it("an error keeps a name that only looks like a token", async () => {
  const { err } = await copse("ws://127.0.0.1:1", "check", "surveyJsVersion.prod.json");
  expect(err).toContain("surveyJsVersion.prod.json");
});
