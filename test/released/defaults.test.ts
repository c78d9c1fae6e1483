/** Hubs of the previous release, started with this build. */
// @module-tag ci

import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeAll, expect, it } from "vitest";
import { aclOnlyRulesFile, openIdentityFile, temporaryFolder } from "../support/hub.ts";
import { run } from "../support/machine.ts";
import { previousCommand } from "../support/older-build.ts";
import { command, copse, copseWith, freePort, killAll, Process } from "../support/processes.ts";
import { copseOffline, tokenFrom } from "../support/written-hub.ts";

let old: string;

afterEach(killAll);
// The first file that needs the previous release builds it, which can take minutes.
beforeAll(async () => {
  old = await previousCommand();
}, 600_000);

async function serveWith(program: string, flags: string[], env = process.env): Promise<Process> {
  const hub = new Process(process.execPath, [program, "serve", ...flags], { env });
  await hub.printed(/copse serves/);
  return hub;
}

it("a hub of init goes on, and init --update restores its had-data", async () => {
  const top = join(temporaryFolder("of-init"), "hub");
  const [config, listen] = [join(top, "copse.json"), `127.0.0.1:${await freePort()}`];
  run(process.execPath, old, "init", top, "--listen", listen, "--origin", "https://shop.example");
  const flags = ["--config", config, "--admin-listen", "127.0.0.1:0"];
  const before = await serveWith(old, flags);
  const worker = ["--token", await tokenFrom(config, "worker", "worker")];
  await copse(`ws://${listen}`, ...worker, "create", "/jobs/kept", "1");
  await before.kill9();
  fs.rmSync(join(top, "had-data"));
  await copseOffline("init", top, "--update");
  expect(fs.readFileSync(join(top, "had-data"), "utf8")).toContain('"cluster"');

  await serveWith(command, flags);
  expect((await copse(`ws://${listen}`, ...worker, "get", "/jobs/kept")).out.trim()).toBe("1");
  expect((await copse(`ws://${listen}`, ...worker, "create", "/app/new", "1")).code).toBe(0);
  expect((await copseOffline("history", "/app/new", "--config", config)).out).toContain(
    "hub:worker",
  );
  expect((await copseOffline("status", "--config", config)).code).toBe(0);
});

it("a container's settings go on, and it leaves no state outside its volume", async () => {
  const top = temporaryFolder("of-container");
  const port = await freePort();
  const env = {
    COPSE_HUB_SECRET: "Zm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm8=",
    COPSE_HUB_TRUST_PROXY: "127.0.0.1",
    COPSE_HUB_LISTEN: `127.0.0.1:${port}`,
    COPSE_HUB_ADMIN_LISTEN: "127.0.0.1:0",
    COPSE_HUB_DATA: join(top, "data"),
    COPSE_HUB_PORT: "tcp://10.0.0.11:7181",
    XDG_STATE_HOME: join(top, "state"),
  };
  const inside = (...words: string[]): Promise<number | null> =>
    new Process(process.execPath, [command, ...words], { env }).exited;
  const before = await serveWith(old, ["--container"], env);
  await inside("create", "/config/kept", "1");
  await before.kill9();
  await serveWith(command, ["--container"], env);
  expect(await (await fetch(`http://127.0.0.1:${port}/v1/znodes/config/kept`)).text()).toBe("1");
  expect(await inside("status")).toBe(0);
  expect(fs.readdirSync(top)).toEqual(["data"]);
});

it("a hub with only ACLs is not ready until its rules say so", async () => {
  const data = join(temporaryFolder("of-acls"), "data");
  const superFile = join(dirname(data), "super");
  fs.writeFileSync(
    superFile,
    (await copseWith("a password", "ws://127.0.0.1:1", "hash-password")).out,
  );
  const listen = `127.0.0.1:${await freePort()}`;
  const [url, asSuper] = [`ws://${listen}`, ["--super", "a password"]];
  const flags = [
    ...["--data", data, "--listen", listen, "--origin", "https://shop.example"],
    ...["--identity", openIdentityFile(), "--super-file", superFile],
  ];
  const before = await serveWith(old, flags);
  await copse(url, ...asSuper, "create", "/kept", "1");
  await before.kill9();
  const hub = await serveWith(command, flags);
  await hub.printed(/this hub has no rules/);
  expect((await fetch(`http://${listen}/readyz`)).status).toBe(503);
  expect(await copse(url, ...asSuper, "status")).toMatchObject({
    code: 1,
    out: expect.stringContaining("copse rules set"),
  });
  await copse(url, ...asSuper, "rules", "set", aclOnlyRulesFile);
  expect((await fetch(`http://${listen}/readyz`)).status).toBe(200);
  expect((await copse(url, "set", "/kept", "2")).code).toBe(0);
});
