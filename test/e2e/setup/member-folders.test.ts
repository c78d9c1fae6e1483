/** `copse member add` and `copse key` keep the folders of all members in step. */
// @module-tag ci

import * as fs from "node:fs";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Copse } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { accessTo } from "../../../apps/cli/src/setup/hub-access.ts";
import { joiningMemberOf, writeJoiningMember } from "../../../apps/cli/src/setup/member-folders.ts";
import { WrittenHub } from "../../../apps/cli/src/setup/written-hub.ts";
import { restoreInitSamples } from "../../released/record/init.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { copse, freePort, killAll, root, until } from "../../support/processes.ts";
import { copseOffline, serveFolder, startWritten, tokenFrom } from "../../support/written-hub.ts";

const { top: samples } = restoreInitSamples("fb1369bf");
const top = join(samples, "single");
const config = join(top, "copse.json");
const textOf = (...names: string[]): string => readFileSync(join(...names), "utf8");
const onFolder = (...args: string[]): ReturnType<typeof copse> =>
  copse(url, ...args, "--config", config);
const clients: Copse[] = [];
let url = "";

beforeAll(async () => {
  const listen = `127.0.0.1:${await freePort()}`;
  url = `ws://${listen}`;
  for (const name of ["copse.json", "Caddyfile"])
    writeFileSync(join(top, name), textOf(top, name).replace("127.0.0.1:7181", listen));
  await serveFolder(config);
});
afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  killAll();
});

let second = "";

const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const settingsIn = (file: string) => JSON.parse(fs.readFileSync(file, "utf8"));
const change = (file: string, more: object): void =>
  fs.writeFileSync(file, JSON.stringify({ ...settingsIn(file), ...more }));

it("[I1] member add writes a member that accepts the hub's tokens, and status names one that differs", async () => {
  const [listen, peer, hubPeer] = [await freePort(), await freePort(), await freePort()].map(
    (port) => `127.0.0.1:${port}`,
  );
  const added = await onFolder(
    "member",
    "add",
    "2",
    "--observer",
    "--peer",
    peer!,
    "--listen",
    listen!,
    "--hub-peer",
    hubPeer!,
  );
  second = /--config (\S+)/.exec(added.out)![1]!;
  expect(textOf(top, "Caddyfile")).toContain(`${url.slice(5)} ${listen} {`);
  await serveFolder(second);
  const token = await tokenFrom(config, "ed", "editor");
  expect(
    (await copse(`ws://${listen}`, "--token", token, "create", "/config/limit", "1")).code,
  ).toBe(0);
  const status = async (): Promise<string> => (await onFolder("member", "status")).out;
  // Both advertise the proxy, which does not run.
  expect(await status()).toMatch(/\n1 +leader +up +\d.*\n2 +observer +up +\d.*\n$/);

  const file = join(second, "../identity.json");
  const before = textOf(file);
  writeFileSync(file, JSON.stringify({ ...JSON.parse(before), admins: ["token hub:eve"] }));
  await until(async () => /member 2 differs .*: admins\./.test(await status()));
  expect(await status()).toContain("from the folder where you last changed them");
  writeFileSync(file, before);
});

it("key rotate and retire reach all members' folders, and token list tells the rest", async () => {
  const old = await tokenFrom(second, "old", "reader", "--expires", "30d");
  expect((await onFolder("key", "retire")).code).toBe(2);
  const rotated = await onFolder("key", "rotate");
  expect(rotated.out).toMatch(
    /token-2-secret and identity\.json from .* to member 1\n.* to member 2\n/,
  );
  const [fresh] = await Promise.all([
    tokenFrom(config, "new", "reader"),
    tokenFrom(config, "gone", "worker"),
  ]);
  const isAccepted = async (token: string): Promise<boolean> =>
    (await copse(url, "--token", token, "whoami")).code === 0;
  await until(() => isAccepted(fresh));
  expect(await isAccepted(old)).toBe(true);
  expect((await onFolder("revoke", "gone")).err).not.toContain("unknown");
  expect((await onFolder("key", "retire")).err).toMatch(/no new token was created for .*old/);
  await until(async () => !(await isAccepted(old)));
  expect([top, join(second, "..")].map((one) => existsSync(join(one, "token-secret")))).toEqual([
    false,
    false,
  ]);

  const { out } = await onFolder("token", "list");
  for (const row of [
    /^old +reader .* key retired$/m,
    /^new +reader .* valid$/m,
    /^gone +worker .* revoked$/m,
  ])
    expect(out).toMatch(row);
  run("git", "init", "-q", top);
  const committed = run("git", "-C", top, "ls-files", "-o", "--exclude-standard")
    .trim()
    .split("\n");
  expect(
    committed.filter((name) => name.includes("secret") || textOf(top, name).includes("eyJ")),
  ).toEqual([]);
});

it("key rotate and retire name neither a removed member nor the folder that was replaced", {
  tags: "full",
}, async () => {
  const folder = join(second, "..");
  expect((await onFolder("member", "remove", "2")).code).toBe(0);
  const { out } = await onFolder("key", "rotate");
  expect(out.match(/to member \d/g)).toEqual(["to member 1"]);

  const add = ["member", "add", "2", "--observer", "--peer", await address(), "-o", "json"];
  const replacement = JSON.parse((await onFolder(...add)).out).folder;
  expect(replacement).not.toBe(folder);
  const folders = async (verb: string) =>
    JSON.parse((await onFolder("key", verb, "-o", "json")).out).folders;
  expect(await folders("retire")).toEqual([top, replacement]);

  // The member reads the new key within a second.
  await until(async () => (await onFolder("member", "list")).code === 0);
  expect((await onFolder("member", "remove", "2")).code).toBe(0);
  expect(await folders("rotate")).toEqual([top]);
  await onFolder(...add);
  expect(await folders("rotate")).toEqual([top, replacement]);
});

it("a hub beside the folder is none of its members", async () => {
  const parent = temporaryFolder("beside");
  for (const name of ["production", "staging"]) {
    mkdirSync(join(parent, name));
    await copseOffline("init", join(parent, name));
  }
  const file = join(parent, "staging/copse.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(textOf(file)), peers: "1=127.0.0.1:7281" }));
  expect((await copseOffline("key", "rotate", "--config", file)).code).toBe(0);
  expect(readdirSync(join(parent, "production"))).not.toContain("token-2-secret");
});

it("member add checks the proxy's file first, and keeps the mode of a key", async () => {
  const { config } = await startWritten();
  const beside = (name: string): string => join(config, "..", name);
  const { cert, key } = new CertificateAuthority().sign("copse", "localhost");
  fs.copyFileSync(cert, beside("cert.pem"));
  fs.writeFileSync(beside("key.pem"), fs.readFileSync(key), { mode: 0o600 });
  change(config, { tlsCert: "cert.pem", tlsKey: "key.pem" });
  const add = [
    "member",
    "add",
    "2",
    "--peer",
    await address(),
    "--hub-peer",
    await address(),
    "--config",
    config,
    "-o",
    "json",
  ];
  fs.writeFileSync(beside("Caddyfile"), "import elsewhere\n");
  expect((await copseOffline(...add)).code).toBe(2);
  expect((await copseOffline("member", "list", "--config", config)).out).not.toMatch(/^2 /m);
  fs.rmSync(beside("Caddyfile"));
  const { folder } = JSON.parse((await copseOffline(...add)).out);
  expect(fs.statSync(join(folder, "key.pem")).mode & 0o777).toBe(0o600);
});

it("key retire keeps the new key of an interrupted rotation, and an installed folder names all members", async () => {
  const top = join(temporaryFolder("keys"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com", "--members", "a,b,c");
  const key = (verb: string, folder: string) =>
    copseOffline("key", verb, "--config", join(folder, "copse.json"));
  const before = fs.readFileSync(join(top, "c/identity.json"));
  await key("rotate", join(top, "c"));
  fs.writeFileSync(join(top, "c/identity.json"), before);
  expect(await key("retire", join(top, "c"))).toMatchObject({
    code: 2,
    err: expect.stringContaining("nothing was retired"),
  });
  expect(fs.readdirSync(join(top, "a"))).toContain("token-2-secret");

  const installed = join(temporaryFolder("installed"), "copse");
  fs.renameSync(join(top, "a"), installed);
  for (const verb of ["rotate", "retire"])
    expect((await key(verb, installed)).out).toMatch(/to member 1\n.*to member 2\n.*to member 3\n/);
});

async function addObserver(id: string, ...flags: string[]): Promise<string> {
  const { out } = await onFolder("member", "add", id, "--observer", ...flags, "-o", "json");
  return join(JSON.parse(out).folder, "copse.json");
}

it("member add keeps the settings of a member that it has added before", {
  tags: "ci",
}, async () => {
  const peer = await address();
  const file = await addObserver("3", "--peer", peer);
  change(file, { data: "volume" });
  expect(await addObserver("3", "--peer", peer)).toBe(file);
  expect(settingsIn(file)).toMatchObject({ id: "3", data: "volume", join: true });
});

it("member add gives the proxy the address on which the member listens", async () => {
  const listen = `127.0.0.2:${await freePort()}`;
  await addObserver("4", "--peer", await address(), "--listen", listen);
  expect(textOf(top, "Caddyfile")).toContain(listen);
});

it("member add names a copied address for ZooKeeper clients", async () => {
  change(config, { zookeeperListen: await address() });
  const { out } = await onFolder("member", "add", "5", "--observer", "--peer", await address());
  change(config, { zookeeperListen: undefined });
  expect(out.match(/Change zookeeper\w+/g)).toEqual(["Change zookeeperListen"]);
});

it("--config takes its own token from the environment, but no password of another hub", async () => {
  const token = { scheme: "token", credential: await tokenFrom(config, "ann", "reader") };
  const credentials = [{ scheme: "super", credential: "of production" }, token];
  const flags = { url, output: "json", credentials: [], waitMs: 1 } as const;
  const sent = async (exported: string) =>
    (await accessTo(config, flags, { ...flags, url: exported, isUrlGiven: true, credentials }))
      .credentials;
  expect(await sent(url)).toEqual(credentials);
  expect(await sent("wss://other.example.com")).toEqual([token]);
});

it("key rotate says that the target of a linked file is unchanged", async () => {
  const folder = join(restoreInitSamples("fb1369bf").top, "single");
  fs.renameSync(join(folder, "identity.json"), join(folder, "shared.json"));
  fs.symlinkSync("shared.json", join(folder, "identity.json"));
  const { err } = await copseOffline("key", "rotate", "--config", join(folder, "copse.json"));
  expect(err).toMatch(/^warning: .*shared\.json is unchanged\n$/);
});

it("a folder is not taken for a secret", async () => {
  const folder = join(restoreInitSamples("fb1369bf").top, "single");
  mkdirSync(join(folder, "token-secrets"));
  expect((await copseOffline("key", "rotate", "--config", join(folder, "copse.json"))).err).toBe(
    "",
  );
});

it("revoke --lift refuses a time, because it would let all tokens in again", async () => {
  const { code, err } = await onFolder("revoke", "nobody", "--lift", "--before", "2020-01-01");
  expect([code, err]).toEqual([2, expect.stringContaining("leave out --before")]);
});

it("member add adds no member whose files it can't copy", async () => {
  const [peer, listen, hubPeer] = [await address(), await address(), await address()];
  const places = ["--peer", peer, "--listen", listen, "--hub-peer", hubPeer];
  fs.renameSync(join(top, "rules.json"), join(top, "moved.json"));
  const { err } = await onFolder("member", "add", "77", "--observer", ...places);
  fs.renameSync(join(top, "moved.json"), join(top, "rules.json"));
  expect(err).toContain("rules.json");
  expect((await onFolder("member", "list")).out).not.toMatch(/^77 /m);
});

it("member add copies the key of a second issuer, and forgets the folder of a corrected address", async () => {
  const folder = join(temporaryFolder("issuers"), "hub");
  await copseOffline("init", folder);
  const identity = join(folder, "identity.json");
  const app = { name: "app", issuer: "app", audience: "copse", keys: { secretFiles: ["app-key"] } };
  change(identity, { issuers: [...settingsIn(identity).issuers, app] });
  writeFileSync(join(folder, "app-key"), "k".repeat(43));
  const peers = new Map([["1", "10.0.0.1:7281"]]);
  const add = (id: string, peer: string) => {
    const hub = new WrittenHub(join(folder, "copse.json"));
    return writeJoiningMember(hub, joiningMemberOf(hub, id, peer), peers.set(id, peer));
  };
  add("2", "10.0.0.22:7281");
  add("2", "10.0.0.2:7281");
  const steps = add("3", "10.0.0.3:7281").filter((step) => step.includes("to member 2"));
  expect.soft(steps).toEqual([expect.stringContaining("10.0.0.2/copse.json")]);
  expect(textOf(folder, "10.0.0.3/app-key")).toBe(textOf(folder, "app-key"));
});

it("the guide's member add brings a member back after a restore", { tags: "full" }, async () => {
  const folder = join(temporaryFolder("restored"), "hub");
  const [own, backup] = [join(folder, "copse.json"), join(folder, "manual.snap")];
  const onOwn = async (...args: string[]): Promise<string> => {
    const { code, out, err } = await copseOffline(...args, "--config", own);
    expect(code, err).toBe(0);
    return out;
  };
  await copseOffline("init", folder, "--listen", await address());
  const first = await serveFolder(own);
  const [peer, listen, hubPeer] = [await address(), await address(), await address()];
  const places = ["--peer", peer, "--listen", listen, "--hub-peer", hubPeer];
  const other = /--config (\S+)/.exec(await onOwn("member", "add", "2", ...places))![1]!;
  const lost = await serveFolder(other);
  await onOwn("create", "/config/kept", "saved");
  await onOwn("snapshot", "save", backup);
  await Promise.all([first.kill9(), lost.kill9()]);
  for (const one of [own, other]) fs.rmSync(join(one, "../data"), { recursive: true });

  await copseOffline("snapshot", "restore", backup, "--data", join(folder, "data"), "--id", "1");
  await serveFolder(own, "--found");
  const line = /^5\. .*`copse (member add .*?)`/m
    .exec(textOf(root, "apps/docs/operating/backup.md"))![1]!
    .replace("ID", "2")
    .replace("HOST:PORT", peer)
    .replace("$FOLDER", folder);
  expect(await copseOffline(...line.split(" "))).toMatchObject({ code: 0 });
  await serveFolder(other);
  await until(async () => /\n2 +follower +up/.test(await onOwn("member", "list")));
  const token = await tokenFrom(own, "ed", "editor");
  const { out } = await copse(`ws://${listen}`, "--token", token, "get", "/config/kept");
  expect(out).toContain("saved");
});
