/** A member serves only the data that it had, with all its revocations. */
// @module-tag ci

import * as fs from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { describeSnapshot } from "@copse/server";
import { afterEach, expect, it } from "vitest";
import { openIdentityFile, startHub, temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { copseOffline, serveFolder, tokenFrom } from "../../support/written-hub.ts";

afterEach(killAll);

const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const remove = (path: string): void => fs.rmSync(path, { recursive: true });

async function newFolder() {
  const top = join(temporaryFolder("own-data"), "hub");
  const listen = await address();
  await copseOffline("init", top, "--listen", listen);
  return { top, url: `ws://${listen}`, config: join(top, "copse.json"), data: join(top, "data") };
}

async function refusalOf(...flags: string[]): Promise<string> {
  const run = new Process(process.execPath, [command, "serve", ...flags]);
  expect(await run.exited).toBe(2);
  return run.err;
}

async function stop(hub: Process): Promise<void> {
  hub.child.kill("SIGTERM");
  await hub.exited;
}

it("[O27] the data of a trial is refused, and the real disk is served", async () => {
  const { top, config, data } = await newFolder();
  await (await serveFolder(config)).kill9();
  fs.renameSync(data, join(top, "trial"));
  remove(join(top, "had-data"));
  await (await serveFolder(config)).kill9();
  fs.renameSync(data, join(top, "real"));
  fs.renameSync(join(top, "trial"), data);
  expect(await refusalOf("--config", config)).toContain("this member had the data of cluster");
  remove(data);
  fs.renameSync(join(top, "real"), data);
  await serveFolder(config);
});

it("[O27] an older copy is refused, and tokens rise after the loss is accepted", async () => {
  const { top, url, config, data } = await newFolder();
  const token = await tokenFrom(config, "worker", "worker");
  const create = async (path: string): Promise<number> => {
    const client = await connect(url, { token });
    await client.create(path);
    return (await client.exists(path).finally(() => client.close()))!.czxid;
  };
  await stop(await serveFolder(config));
  fs.cpSync(data, join(top, "copy"), { recursive: true });
  const hub = await serveFolder(config);
  const lost = await create("/app/lost");
  await stop(hub);
  remove(data);
  fs.renameSync(join(top, "copy"), data);
  expect(await refusalOf("--config", config)).toContain(`copse recover --data ${data} --alone`);
  await copseOffline("recover", "--data", data, "--alone");
  await (await serveFolder(config)).kill9();
  await serveFolder(config);
  expect(await create("/app/next")).toBeGreaterThan(lost);
});

it("[O27] a restore that is older than the member's last run is refused", async () => {
  const { top, config, data } = await newFolder();
  const [backup, below, disk] = ["saved.snap", "below", "disk"].map((name) => join(top, name));
  const hub = await serveFolder(config);
  await copseOffline("snapshot", "save", backup!, "--config", config);
  await stop(hub);
  await copseOffline("snapshot", "restore", backup!, "--data", below!);
  await stop(await serveFolder(config));
  fs.renameSync(data, disk!);
  fs.renameSync(below!, data);
  expect(await refusalOf("--config", config)).toMatch(/was restored at .* Is its disk mounted/);
  remove(data);
  fs.renameSync(disk!, data);
  await stop(await serveFolder(config));
  remove(data);
  await copseOffline("snapshot", "restore", backup!, "--data", data);
  await serveFolder(config);
});

it("[A22] an older copy repeats the revocations after had-data was deleted", async () => {
  const { top, url, config, data } = await newFolder();
  const credential = await tokenFrom(config, "eve", "admin");
  await stop(await serveFolder(config));
  fs.cpSync(data, join(top, "copy"), { recursive: true });
  const hub = await serveFolder(config);
  await copseOffline("revoke", "eve", "--config", config);
  await stop(hub);
  remove(data);
  remove(join(top, "had-data"));
  fs.renameSync(join(top, "copy"), data);
  const older = await serveFolder(config);
  const { session } = await RawClient.connect(url, { auth: [{ scheme: "token", credential }] });
  expect(session["error"]?.code).toBe("AUTH_FAILED");
  await stop(older);
  expect(fs.readFileSync(join(top, "had-data.revocations"), "utf8")).toContain("hub:eve");
});

it("[A22] a restored hub repeats the revocations, but not those that were lifted", async () => {
  const { top, url, config, data } = await newFolder();
  const backup = join(top, "saved.snap");
  const tokens = [await tokenFrom(config, "eve", "admin"), await tokenFrom(config, "ann", "admin")];
  const hub = await serveFolder(config);
  await copseOffline("snapshot", "save", backup, "--config", config);
  for (const words of [["ann"], ["ann", "--lift"], ["eve"]])
    await copseOffline("revoke", ...words, "--config", config);
  await hub.kill9();
  remove(data);
  await copseOffline("snapshot", "restore", backup, "--data", data);
  const codeOf = async (credential: string): Promise<unknown> =>
    (await RawClient.connect(url, { auth: [{ scheme: "token", credential }] })).session["error"]
      ?.code;
  for (let start = 0; start < 2; start++) {
    const restored = await serveFolder(config);
    expect(await Promise.all(tokens.map(codeOf))).toEqual(["AUTH_FAILED", undefined]);
    expect((await copseOffline("revoked", "--config", config)).out).toContain("token hub:eve");
    await restored.kill9();
  }
});

it("[A22] an edge and a member without the file admit no revoked token either", async () => {
  const top = join(temporaryFolder("three"), "hub");
  const port = await freePort();
  const addresses = ["127.0.0.22", "127.0.0.23", "127.0.0.24"].map((host) => `${host}:${port}`);
  await copseOffline("init", top, "--members", addresses.join());
  const folders = fs
    .readdirSync(top)
    .filter((name) => name.startsWith("127."))
    .sort()
    .map((name) => join(top, name));
  const configs = folders.map((folder) => join(folder, "copse.json"));
  const admin = ["--config", configs[0]!];
  const members = await Promise.all(configs.map((config) => serveFolder(config)));
  const auth = [{ scheme: "token", credential: await tokenFrom(configs[0]!, "eve", "admin") }];
  const backup = join(top, "saved.snap");
  await copseOffline("snapshot", "save", backup, ...admin);
  await copseOffline("revoke", "eve", ...admin);
  await until(async () => fs.existsSync(join(folders[0]!, "had-data.revocations")));
  for (const member of members) await member.kill9();
  let cluster: string[] = [];
  for (const [at, folder] of folders.entries()) {
    remove(join(folder, "data"));
    if (at > 0) fs.rmSync(join(folder, "had-data.revocations"), { force: true });
    const { peers } = JSON.parse(fs.readFileSync(configs[at]!, "utf8"));
    const place = [
      "--data",
      join(folder, "data"),
      "--id",
      `${at + 1}`,
      "--peers",
      peers,
      ...cluster,
    ];
    const restored = await copseOffline("snapshot", "restore", backup, ...place, "-o", "json");
    expect(restored.code, restored.err).toBe(0);
    cluster = ["--cluster-id", JSON.parse(restored.out).cluster];
  }
  // The first member has the file and one edge, and makes the majority with the second.
  const outcomes = addresses.slice(0, 2).map(async (address) => {
    for (;;) {
      const tried = await RawClient.connect(`ws://${address}`, { auth }).catch(() => null);
      const code = tried === null ? "UNAVAILABLE" : tried.session["error"]?.code;
      if (code !== "UNAVAILABLE") return code;
    }
  });
  await Promise.all([serveFolder(configs[0]!, "--edges", "1"), serveFolder(configs[1]!)]);
  expect(await Promise.all(outcomes)).toEqual(["AUTH_FAILED", "AUTH_FAILED"]);
});

it("[A21] a hub of init on loopback serves only admins after rules remove", async () => {
  const { url, config } = await newFolder();
  const auth = [{ scheme: "token", credential: await tokenFrom(config, "w", "worker") }];
  await serveFolder(config);
  const codes = () =>
    Promise.all(
      [{ auth }, { readOnly: true }].map(
        async (how) => (await RawClient.connect(url, how)).session["error"]?.code,
      ),
    );
  expect(await codes()).toEqual([undefined, undefined]);
  expect((await copseOffline("rules", "remove", "--config", config)).code).toBe(0);
  expect(await codes()).toEqual(["UNAVAILABLE", "UNAVAILABLE"]);
  const rules = join(config, "../rules.json");
  expect((await copseOffline("rules", "set", rules, "--config", config)).code).toBe(0);
  expect(await codes()).toEqual([undefined, undefined]);
});

it("a deployer's apply to /app stores schemas, among which it keeps its commit", async () => {
  const { url, config } = await newFolder();
  const token = await tokenFrom(config, "ci", "deployer");
  await serveFolder(config);
  const folder = temporaryFolder("private");
  fs.writeFileSync(join(folder, "limit.json"), "1");
  fs.writeFileSync(join(folder, ".limit.schema.json"), '{"maximum":5}');
  const { err } = await copse(url, "--token", token, "apply", folder, "--to", "/app/own");
  expect(err).toBe("stored the schema of /app/own/limit\n");
});

it("[O27] only a hub with credentials notes its --data in the state folder", async () => {
  const [plain, guarded] = [temporaryFolder("plain"), temporaryFolder("guarded")];
  const identity = ["--identity", openIdentityFile()];
  await (await serve(plain, await freePort())).process.kill9();
  await (await serve(guarded, await freePort(), ...identity)).process.kill9();
  for (const data of [plain, guarded]) remove(data);
  await serve(plain, await freePort());
  const [, file] = /delete (\S+)/.exec(await refusalOf("--data", guarded, ...identity))!;
  expect(file).toContain(process.env["XDG_STATE_HOME"]);
  remove(file!);
  await serve(guarded, await freePort(), ...identity);
});

it("status reports that no place for had-data is writable", async () => {
  const top = temporaryFolder("no-place");
  const named = ["--had-data-file", join(top, "missing/had-data")];
  const fallen = await serve(join(top, "first"), await freePort(), ...named);
  expect((await copse(fallen.url, "status")).code).toBe(0);
  const listen = await address();
  const words = [command, "serve", "--data", join(top, "second"), "--listen", listen, ...named];
  const env = { ...process.env, XDG_STATE_HOME: openIdentityFile() };
  await new Process(process.execPath, words, { env }).printed(/copse serves/);
  expect(await copse(`ws://${listen}`, "status")).toMatchObject({
    code: 1,
    out: expect.stringContaining("had-data can't be written"),
  });
});

it("[O28] a copy from before the hub grew leads alone only with found", async () => {
  const data = temporaryFolder("grown");
  await stop((await serve(data, await freePort())).process);
  const own = await address();
  const peers = ["--peers", `1=${own},2=${await address()}`, "--peer-listen", own];
  const copy = await serve(data, await freePort(), ...peers);
  await copy.process.printed(/a copy from before the hub grew/);
  expect((await RawClient.connect(copy.url)).session["error"]).toMatchObject({
    code: "UNAVAILABLE",
    message: expect.stringContaining("start it once with `found`"),
  });
  await copy.process.kill9();
  for (const more of [["--found"], []]) {
    const only = await serve(data, await freePort(), ...peers, ...more);
    expect((await copse(only.url, "set", "/", "1")).code).toBe(0);
    await only.process.kill9();
  }
});

it("a backup is restored where a member has waited without its disk", async () => {
  const top = temporaryFolder("waited");
  const [data, backup, own] = [join(top, "data"), join(top, "saved.snap"), await address()];
  const source = await serve(join(top, "source"), await freePort());
  await copse(source.url, "snapshot", "save", backup);
  const peers = ["--peers", `1=${own},2=${await address()}`, "--peer-listen", own];
  const waiting = await serve(data, await freePort(), ...peers);
  const restore = (): ReturnType<typeof copse> =>
    copseOffline("snapshot", "restore", backup, "--data", data);
  expect((await restore()).err).toContain("in use");
  await waiting.process.kill9();
  expect(await restore()).toMatchObject({ code: 0 });
  expect((await restore()).err).toContain("is not empty");
});

it("two hubs with one folder for snapshots keep each other's files", async () => {
  const folder = temporaryFolder("shared-backups");
  const snapshots = { everyMs: 3_600_000, keep: 1, folder };
  const hubs = await Promise.all([1, 2, 3].map(() => startHub({ snapshots })));
  const saved = (): string[] => fs.readdirSync(folder).filter((name) => name.endsWith(".snap"));
  await until(async () => saved().length === hubs.length);
  const clusters = saved().map((name) => describeSnapshot(join(folder, name)).cluster);
  expect(clusters.sort()).toEqual(hubs.map(({ cluster }) => cluster).sort());
});
