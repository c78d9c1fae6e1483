/** Settings from variables, and the secret that stands in for the folder of `init`. */
// @module-tag ci

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { hasCommit } from "../../support/missing.ts";
import { bundleCommit, previousCommit } from "../../support/older-build.ts";
import { command, freePort, killAll, Process, until } from "../../support/processes.ts";

afterEach(killAll);

/** By their names after `COPSE_HUB_`. */
type HubVariables = Readonly<Record<string, string>>;

const [secret, nextSecret] = ["s3cret-1".repeat(4), "s3cret-2".repeat(4)];

async function place() {
  const [cwd, listen] = [temporaryFolder("variables"), `127.0.0.1:${await freePort()}`];
  const usual = { LISTEN: listen, DATA: "data", TRUST_PROXY: "10.0.0.1, 10.0.0.2", SECRET: secret };
  const start = (line: string, variables: HubVariables = {}, program = command) => {
    const env = { ...process.env };
    for (const [name, value] of Object.entries({ ...usual, ...variables }))
      env[`COPSE_HUB_${name}`] = value;
    return new Process(process.execPath, [program, ...line.split(" ")], { cwd, env });
  };
  const run = async (line: string, variables?: HubVariables) => {
    const ran = start(line, variables);
    expect(await ran.exited, ran.err).toBe(0);
    return ran.out.trim();
  };
  const serve = async (variables?: HubVariables, line = "serve") => {
    const hub = start(line, variables);
    await hub.printed(/copse serves/);
    return hub;
  };
  const get = async (path: string, origin?: string) =>
    (await fetch(`http://${listen}/v1/znodes${path}`, { headers: origin ? { origin } : {} }))
      .status;
  return { cwd, listen, url: `ws://${listen}`, start, run, serve, get };
}

for (const edges of ["0", "1"])
  it(`the secret gives roles and rules, with ${edges} edges`, {
    tags: edges === "0" ? "ci" : "full",
  }, async () => {
    const { cwd, listen, url, run, serve, get } = await place();
    const hub = await serve({ EDGES: edges, ADVERTISE: "wss://a.example.com", LOG_LEVEL: "trace" });
    const token = await run("token create billing --role worker", { SECRET: ` ${secret}\n` });
    const worker = await connect(url, { token });
    await lock(worker, "/locks/a");
    await expect(worker.create("/config/a")).rejects.toMatchObject({ code: "NO_AUTH" });
    expect([await get("/config"), await get("/locks")]).toEqual([200, 401]);
    expect(await get("/config", `http://${listen}`)).toBe(200);
    expect(await get("/config", "http://localhost:5173")).toBe(403);
    const inherited = await run("lock /b -- env");
    expect(inherited).toContain("COPSE_HUB_LISTEN");
    expect(inherited + hub.out + hub.err).not.toMatch(/s3cret|rules first/);
    expect(spawnSync("grep", ["-r", secret, cwd]).status).toBe(1);
    await worker.close();
  });

it("the secret opens nothing in a hub with data, until it has the first rules", async () => {
  const { url, run, serve, get } = await place();
  const before = await serve({ SECRET: "", INSECURE: "TRUE", ADVERTISE: "wss://a.example.com" });
  const owner = await connect(url);
  await owner.create("/config", "1");
  await owner.close();
  expect(await get("/config", "http://localhost:5173")).toBe(200);
  expect(await get("/config", "https://example.org")).toBe(403);
  await before.kill9();
  const [hub, token, rules] = await Promise.all([
    serve(),
    run("token create ada --role admin"),
    run("rules first"),
  ]);
  await hub.printed(/copse rules first \| copse rules set -/);
  expect(await get("/config")).toBe(401);
  const admin = await connect(url, { token });
  await admin.create("/copse/rules", rules.replaceAll('"hub', '"other'));
  expect(await get("/config")).toBe(401);
  await admin.set("/copse/rules", JSON.stringify({ ...JSON.parse(rules), otherwise: "allow" }));
  expect(await get("/config")).toBe(401);
  await admin.set("/copse/rules", rules);
  const reader = await connect(url, { readOnly: true });
  await admin.delete("/copse/rules");
  await until(async () => reader.state !== "connected");
  await Promise.all([admin.close(), reader.close()]);
});

it("the secret keeps a hub closed that is also insecure, and its log says so", async () => {
  const { url, start, get } = await place();
  const hub = start("serve --welcome", { INSECURE: "true", TRUST_PROXY: "" });
  await hub.printed(/Ctrl-C stops/);
  expect([await get("/config"), await get("/locks")]).toEqual([200, 401]);
  await expect(connect(url)).rejects.toMatchObject({ code: expect.stringContaining("AUTH") });
  expect(hub.out).toContain("need a credential");
});

it("without the secret, the image's command ignores PORT and stays on loopback", async () => {
  // Both values are wrong, so it opens no port, and the error shows how far it has come.
  const env = { ...process.env, PORT: "none", COPSE_HUB_ADMIN_LISTEN: "none" };
  const args = [command, "serve", "--container", "--data", temporaryFolder("variables")];
  const hub = new Process(process.execPath, args, { env });
  expect((await hub.printed(/copse: (\w+)/))[1]).toBe("COPSE_HUB_ADMIN_LISTEN");
});

it("flags override variables, variables the file, and the file the secret", {
  tags: "full",
}, async () => {
  const { cwd, url, serve } = await place();
  const file = {
    listen: "none",
    readOnly: true,
    identity: "identity.json",
    firstRules: "rules.json",
  };
  writeFileSync(join(cwd, "copse.json"), JSON.stringify(file));
  writeFileSync(join(cwd, "identity.json"), '{"anonymous":"session"}');
  writeFileSync(join(cwd, "rules.json"), '{"version":1,"otherwise":"allow","rules":[]}');
  const variables = {
    READ_ONLY: "Off",
    IDENTITY: "",
    TRUST_PROXY: "",
    ID: "none",
    PORT: "tcp://a:1",
  };
  const more = { LIMITS: '{"dataBytes":500}', TIMEOUT_MS_MAX: "9s", PROXY_HOPS: "0" };
  const hub = await serve({ ...variables, ...more }, "serve --config copse.json --id 2");
  await hub.printed(/"member":"2"/);
  const copse = await connect(url);
  await copse.create("/a");
  await expect(copse.set("/a", "a".repeat(501))).rejects.toMatchObject({ code: "TOO_LARGE" });
  expect(copse.sessionTimeoutMs).toBe(9_000);
  await copse.close();
});

it("an origin without a scheme stops the start if it comes from a variable", async () => {
  const hub = (await place()).start("serve", { ORIGIN: "app.example.com" });
  const [line] = await hub.printed(/copse serves|copse: .*\n/);
  expect(line).toMatch(/COPSE_HUB_ORIGIN: .*: write https:\/\/app.example.com/);
  expect(await hub.exited).toBe(2);
});

it("a wrong value stops the start, and names its variable but no secret", {
  tags: "full",
}, async () => {
  const { start } = await place();
  const wrong: HubVariables[] = [
    ...[
      "INSECURE",
      "PRIVATE",
      "LISTEN",
      "TRUST_PROXY",
      "LIMITS",
      "LOG_LEVEL",
      "PROXY_HOPS",
      "ORIGIN",
      "ADVERTISE",
      "TLS_CERT",
      "SUPER_FILE",
      "SILENCE_MS",
      "SECRET_FILE",
    ].map((name) => ({ [name]: "maybe" })),
    { LIMITS: '{"other":1}' },
    { TIMEOUT_MS_MIN: "1h" },
    { SECRET: ` ${secret.slice(1)} ` },
    { SECRET: `${secret},` },
    { SECRET: [secret, secret, secret].join() },
    { SECRET_FILE: secret, SECRET: "" },
    { PRIVATE: "1", SECRET: "" },
  ];
  for (const variables of wrong) {
    const hub = start("serve", variables);
    await hub.printed(new RegExp(`^copse: .*COPSE_HUB_${Object.keys(variables)[0]}\\b`));
    expect([await hub.exited, hub.err.includes("s3cret")]).toEqual([2, false]);
  }
});

it("commands use the secret unless they have a credential, or need a folder", {
  tags: "full",
}, async () => {
  const { cwd, start, run, serve, get } = await place();
  writeFileSync(join(cwd, "secret"), `${secret}\n`);
  await serve({ SECRET: "", SECRET_FILE: "secret", PRIVATE: "yes" });
  expect(await get("/config")).toBe(401);
  await run("create /config/a 1");
  expect(await run("history /config/a")).toContain("hub-secret");
  const token = await run("token create eve --role reader");
  expect(await start(`set /config/a 2 --token ${token}`).exited).toBe(6);
  expect(await start("ls /", { SECRET: nextSecret }).exited).toBe(6);
  // Without a folder, no list has the name of a token that has never written.
  expect(await start("revoke eve").exited).toBe(1);
  expect(await run("revoked")).toContain("hub:eve");
  for (const line of ["token list", "key rotate", "key retire"])
    await start(line).printed(/needs --config with a folder/);
  await start("token create a --role admin", { SECRET: "" }).printed(/required option '--config/);
  expect(await run("dev --port 0 -- env", { LIMITS: "wrong" })).not.toContain(secret);
});

it("three rolling restarts rotate the secret, and cost no lock", { tags: "full" }, async () => {
  const places = [await place(), await place(), await place()];
  const peers = await Promise.all(places.map(async () => `127.0.0.1:${await freePort()}`));
  const list = peers.map((peer, at) => `${at + 1}=${peer}`).join();
  const serve = async (at: number, secrets: string) => {
    const own = { ID: `${at + 1}`, PEERS: list, PEER_LISTEN: peers[at]!, SECRET: secrets };
    const hub = await places[at]!.serve(own);
    await until(async () => (await fetch(`http://${places[at]!.listen}/readyz`)).ok);
    return hub;
  };
  const hubs = await Promise.all(places.map((_, at) => serve(at, secret)));
  const sign = (secrets: string) =>
    places[0]!.run("token create a --role worker", { SECRET: secrets });
  const old = await sign(secret);
  let token = old;
  const worker = await connect(
    places.map(({ url }) => url),
    { auth: () => [{ scheme: "token", credential: token }] },
  );
  const held = await lock(worker, "/locks/a");
  for (const secrets of [`${secret},${nextSecret}`, `${nextSecret}, ${secret}`, nextSecret]) {
    for (const [at, hub] of hubs.entries()) {
      hub.child.kill("SIGTERM");
      await hub.exited;
      hubs[at] = await serve(at, secrets);
      await worker.multi([], { guard: held.guard });
    }
    token = await sign(secrets);
  }
  expect(await places[0]!.start(`ls / --token ${old}`).exited).toBe(6);
  const edge = await place();
  await edge.serve({ OF: peers[0]!, SECRET: nextSecret }, "edge");
  await until(async () => (await edge.get("/config")) === 200);
  const stranger = await (await place()).serve({ OF: peers[0]! }, "edge");
  await stranger.printed(/secret does not match/);
  expect(held.isHeld).toBe(true);
  await worker.close();
});

it("a command waits for a slow pipe, such as that from copse rules first", async () => {
  const script =
    '(printf "[1,"; "$@" rules first > /dev/null; sleep 0.5; echo x) | "$@" rules set -';
  await new Process("sh", ["-c", script, "-", process.execPath, command]).printed(
    /not JSON: line 1, column 4/,
  );
});

it("a command says why it has not signed for COPSE_URL", async () => {
  const { url, serve } = await place();
  await serve();
  const env = { ...process.env, COPSE_HUB_SECRET: secret, COPSE_URL: url };
  const run = (...words: string[]) => new Process(process.execPath, [command, ...words], { env });
  for (const refused of [run("create", "/a"), run("ls", "/locks")])
    await refused.printed(/has signed no token.*pass --url/);
  expect(await run("create", "/a", "--url", url).exited).toBe(0);
  const file = join(temporaryFolder("export"), "backup");
  writeFileSync(file, "old");
  const partial = run("export", "/", "--file", file, "-o", "json");
  expect([await partial.exited, readFileSync(file, "utf8")]).toEqual([6, "old"]);
  expect(JSON.parse(partial.err).error.advice).toContain("--url");
  const whole = run("export", "/config", "--file", file);
  expect([await whole.exited, whole.err]).toEqual([0, expect.stringContaining("signed no token")]);
});

it("[A10] an old token locks out no other client that counts as a proxy", async () => {
  const { listen, run, serve, get } = await place();
  const variables = { TRUST_PROXY: "127.0.0.0/8", BUDGETS: '{"tokenFailuresPerMinute":1}' };
  const [right, old] = await Promise.all([
    run("token create a --role worker"),
    run("token create a --role worker", { SECRET: nextSecret }),
    serve({ ...variables, ADMIN_LISTEN: "127.0.0.1:0" }, "serve --container"),
  ]);
  const statusOf = async (path: string, headers = {}) =>
    (await fetch(`http://${listen}${path}`, { headers })).status;
  const statuses = [await get("/config")];
  for (const from of [{}, { "x-forwarded-for": "192.0.2.1" }])
    for (const token of [old, old, right])
      statuses.push(
        await statusOf("/v1/znodes/locks", { ...from, authorization: `Bearer ${token}` }),
      );
  expect(statuses).toEqual([200, 401, 429, 200, 401, 429, 429]);
  // The image's command shows only its liveness to clients.
  expect([await statusOf("/healthz"), await statusOf("/metrics")]).toEqual([200, 404]);
});

it.each([`${secret}\n${nextSecret}`, secret])(
  "secrets on two lines work with a member and a token of the previous release (%#)",
  async (former) => {
    if (!hasCommit("the previous release", previousCommit())) return;
    const older = await bundleCommit(previousCommit());
    const [one, other] = [await place(), await place()];
    const peers = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
    const of = (at: number, SECRET: string) => ({
      ID: `${at + 1}`,
      PEERS: `1=${peers[0]},2=${peers[1]}`,
      PEER_LISTEN: peers[at]!,
      SECRET,
    });
    one.start("serve", of(0, former), older);
    const signer = one.start("token create a --role worker", { SECRET: former }, older);
    await Promise.all([signer.exited, other.serve(of(1, `${secret}\n${nextSecret}`))]);
    await until(async () => (await fetch(`http://${other.listen}/readyz`)).ok);
    expect(await other.run(`create /locks/a --token ${signer.out.trim()}`)).toBe("/locks/a");
  },
);
