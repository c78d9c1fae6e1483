/** Settings that would leak are refused, and a new hub has a private place with a history. */
// @module-tag ci

import * as fs from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, serve } from "../../support/processes.ts";
import { copseOffline, startWritten, tokenFrom } from "../../support/written-hub.ts";

afterEach(killAll);

async function newFolder(): Promise<string> {
  const top = join(temporaryFolder("defaults"), "hub");
  await copseOffline("init", top);
  return top;
}

async function check(top: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
  const words = [command, "check-config", join(top, "copse.json")];
  const run = new Process(process.execPath, words, { env });
  return `${await run.exited} ${run.err}`;
}

it.each([
  [
    "token-secret",
    /$/,
    "# Managed by Puppet, so do not edit\n",
    "token-secret: line 2 has a comment",
  ],
  ["peer-secret", /^/, "# Managed by Puppet\n", "peer-secret: line 1 has a comment"],
  ["identity.json", /^\{/, '{"anonymous":"deny",', '"anonymous" is set twice'],
  ["identity.json", /"audience"/, '"audience":"other",$&', '"audience" is set twice'],
  ["rules.json", /"rules"/, '"otherwise":"allow",$&', 'line 4: "otherwise" is set twice'],
])("%s is refused after an edit at %s", async (name, place, text, refusal) => {
  const top = await newFolder();
  expect(await check(top)).toBe("0 ");
  const file = join(top, name);
  fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace(place, text));
  expect(await check(top)).toMatch(new RegExp(`^2 .*${refusal}`));
});

it("an unknown variable is refused, but not those of a Service in Kubernetes", async () => {
  const top = await newFolder();
  expect(await check(top, { COPSE_HUB_PRIVAT: "true" })).toMatch(/^2 .*it is COPSE_HUB_PRIVATE/);
  expect(await check(top, { COPSE_HUB_PORT: "8080" })).toMatch(/^2 .*no such setting/);
  const service = {
    COPSE_HUB_SERVICE_HOST: "10.0.0.11",
    COPSE_HUB_SERVICE_PORT_CLIENTS: "7181",
    COPSE_HUB_PORT: "tcp://10.0.0.11:7181",
    COPSE_HUB_PORT_7181_TCP_ADDR: "10.0.0.11",
    COPSE_HUB_PEERS_SERVICE_PORT: "7281",
  };
  expect(await check(top, service)).toBe("0 ");
});

it.each([
  ["10.0.0.1,203.0.113.2,10.0.0.3", 2],
  ["[2001:db8::1],[2001:db8::2]", 2],
  ["10.0.0.1,100.64.0.2,[fd00::3]", 0],
])("init with the members %s exits with %d", async (members, code) => {
  const top = join(temporaryFolder("members"), "hub");
  const flags = ["--advertise", "wss://copse.example.com", "--members", members];
  expect((await copseOffline("init", top, ...flags)).code).toBe(code);
});

it("workers and editors write /app, and neither readers nor visitors see it", async () => {
  const { config, url } = await startWritten();
  const as = async (role: string, ...words: string[]): Promise<number | null> =>
    (await copse(url, "--token", await tokenFrom(config, role, role), ...words)).code;
  for (const role of ["worker", "editor", "service"])
    expect(await as(role, "create", `/app/${role}`, "1"), role).toBe(0);
  expect(await as("reader", "get", "/app/worker")).not.toBe(0);
  expect((await fetch(`${url.replace("ws", "http")}/v1/znodes/app/worker`)).status).toBe(401);
  const history = await copseOffline("history", "/app/worker", "--config", config);
  expect(history.out).toContain("hub:worker");
});

it("a plain hub keeps a history of /config and /app", async () => {
  const { url } = await serve(temporaryFolder("plain"), await freePort());
  expect((await copse(url, "ls", "/copse/history")).out).toBe("app\nconfig\n");
});
