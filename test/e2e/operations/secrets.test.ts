/** Stray text in a file of secrets is reported, and the password of a URL is never printed. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";

afterEach(killAll);

it("members link by a comment in the peers' secret, and warn until the steps are done", async () => {
  const folder = temporaryFolder("secret");
  const comment = "# Managed by Ansible, do not edit";
  const real = "the-real-secret-of-the-peers";
  const file = join(folder, "secret");
  writeFileSync(file, `${comment}\n${real}\n`);
  const ensemble = await EnsembleProcesses.start(2, { flags: ["--peer-secret-file", file] });
  const [first] = ensemble.members;
  await first!.process.printed(/looks like a comment.*Then make that secret the first line/);
  const status = () => copse(first!.url, "status");
  const warned = await until(async () => {
    const result = await status();
    return /^warning: peer-secret-file: a line looks like a comment/m.test(result.out) && result;
  });
  expect(warned.code).toBe(1);
  expect(warned.out + first!.process.err).not.toContain("Ansible");
  writeFileSync(file, `${real}\n`);
  await until(async () => !(await status()).out.includes("looks like a comment"));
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
