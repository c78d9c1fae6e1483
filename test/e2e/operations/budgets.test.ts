/** On a hub of `copse init`, a limit warns before it refuses, and a refusal names its setting. */
// @module-tag ci

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { diagnose, gatherFacts } from "@copse/analysis/diagnosis";
import { type Copse, connect } from "@copse/client";
import { reservations } from "@copse/recipes/reservations";
import { signToken } from "@copse/server";
import { afterAll, beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

const top = join(temporaryFolder("budgets"), "hub");
const config = join(top, "copse.json");
const clients: Copse[] = [];
let [url, metrics] = ["", ""];
let admin: Copse;

const tokenOf = (subject: string, role: string) =>
  signToken(join(top, "identity.json"), {
    issuer: "hub",
    subject,
    roles: [role],
    lifetimeMs: 600_000,
  });
async function client(subject: string, role = "worker"): Promise<Copse> {
  clients.push(await connect(url, { token: await tokenOf(subject, role) }));
  return clients.at(-1)!;
}
async function found(about: string): Promise<string[]> {
  const all = diagnose(await gatherFacts(admin)).map(
    ({ severity, text, remedy }) => `${severity}: ${text} | ${remedy}`,
  );
  return all.filter((line) => line.includes(about));
}
async function times(count: number, run: (at: number) => Promise<unknown>): Promise<void> {
  for (let at = 0; at < count; at++) await run(at);
}

beforeAll(async () => {
  const [listen, operators] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  [url, metrics] = [`ws://${listen}`, `http://${operators}/metrics`];
  await copseOffline("init", top, "--listen", listen);
  const authenticated = {
    znodes: 100,
    ephemerals: 10,
    sessions: 5,
    createdBytes: 10_000,
    subscriptions: 5,
    changesPerTxn: 5,
  };
  const settings = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(
    config,
    JSON.stringify({ ...settings, classes: { authenticated }, limits: { recursiveDeletes: 20 } }),
  );
  new Process(process.execPath, [
    command,
    "serve",
    "--config",
    config,
    "--admin-listen",
    operators,
  ]);
  await until(() =>
    fetch(`http://${operators}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  admin = await client("ada", "admin");
});
afterAll(async () => {
  await Promise.all(clients.map((one) => one.close()));
  killAll();
});

it("[I11] notes a budget from 80 % on, also when its token is not connected", async () => {
  const shop = await client("shop");
  const take = (key: number) =>
    reservations(shop, "/locks/seats").take(`${key}`, { owner: "a", ttlMs: 600_000 });
  await times(78, take);
  expect(await found("shop")).toEqual([]);
  await take(78);
  await shop.close();
  expect(await copseOffline("status", "--config", config)).toMatchObject({
    code: 0,
    out: expect.stringMatching(
      /note: The token hub:shop uses 80 % of a budget: 80 of 100 znodes. \/locks\/seats uses the most\n.*setting classes.authenticated.znodes/,
    ),
  });
  const gauges = await (await fetch(metrics)).text();
  expect(gauges).toMatch(
    /^copse_budget_used_ratio\{budget="classes.authenticated.znodes".*\} 0.8$/m,
  );
  expect(gauges).not.toMatch(/shop|seats/);
  await admin.delete("/locks/seats/0");
  expect(await found("shop")).toEqual([]);
});

it.each<[string, number, (one: Copse, at: number) => Promise<unknown>]>([
  ["ephemerals", 8, (one) => one.create("/cron/e", "", { ephemeral: true, sequential: true })],
  ["createdBytes", 4, (one) => one.create("/jobs/b", "x".repeat(2_000), { sequential: true })],
  [
    "subscriptions",
    4,
    (one, at) => one.calls.read({ op: "subscribe", path: `/jobs/${at}`, scope: "node" }, {}),
  ],
  ["sessions", 3, () => client("sessions")],
])("[I11] warns of %s, and names the setting after refusals", async (name, count, use) => {
  const one = await client(name);
  await times(count, (at) => use(one, at));
  const setting = `classes.authenticated.${name}`;
  expect(await found(`hub:${name}`)).toEqual([
    expect.stringMatching(`^note: .* 80 % .*${setting}`),
  ]);
  await times(7, (at) => use(one, count + at).catch(() => {}));
  expect((await found(`hub:${name}`))[0]).toMatch(
    new RegExp(`^error: .*The setting is ${setting}\\.$`),
  );
});

it("[I11] shows the three fullest quotas, and none of 0", async () => {
  for (const [name, bytes] of Object.entries({ a: 11, b: 12, c: 10, d: 9, e: 0 })) {
    await admin.create(`/q/${name}`, "0123456789", { parents: true });
    await admin.create(`/copse/quota/q/${name}`, JSON.stringify({ bytes }), { parents: true });
  }
  expect((await found("/q/")).map((line) => /\/q\/(\w)/.exec(line)![1])).toEqual(["d", "c", "a"]);
});

it("the command's advice fits the refusal", async () => {
  await admin.create("/copse/quota/none", '{"count":0}', { parents: true });
  const [quota, missing] = await Promise.all(
    ["create", "get"].map((verb) => copseOffline(verb, "/none", "--config", config)),
  );
  expect(quota!.err).toContain("copse quota set raises it");
  expect(missing!.err).toMatch(/NO_NODE[^;]*$/);
});

it("rm -r and apply name the setting", async () => {
  const folder = join(top, "values");
  mkdirSync(folder);
  await times(30, (at) => {
    writeFileSync(join(folder, `${at}.json`), "1");
    return admin.create(`/config/many/${at}`, "", { parents: true });
  });
  const token = ["--token", await tokenOf("eve", "editor")];
  const results = await Promise.all([
    copse(url, ...token, "rm", "-r", "/config/many"),
    copse(url, ...token, "apply", folder, "--to", "/config/new"),
    copseOffline("rm", "-r", "/config/many", "--config", config),
  ]);
  expect(results.map(({ err }) => /setting (\S+) raises/.exec(err)?.[1] ?? err)).toEqual([
    "classes.authenticated.changesPerTxn",
    "classes.authenticated.changesPerTxn",
    "limits.recursiveDeletes",
  ]);
});
