/**
 * Snapshots can be saved, restored and checked, and data directories can be repaired without a
 * running hub.
 */
// @module-tag ci

import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { describeSnapshot, recoverAlone, restoreSnapshot } from "@copse/server";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  oneProcess,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { Relay } from "../../support/relay.ts";

afterEach(killAll);

const auth = (): { scheme: string; credential: string }[] => [
  { scheme: "scrypt", credential: "ann:secret" },
];

/** As after a power cut while a start wrote the end of the log again. */
function interruptRewrite(data: string): void {
  const log = `${data}/${readdirSync(data).findLast((name) => name.endsWith(".wal"))}`;
  const whole = readFileSync(log);
  const middle = whole.findLastIndex((byte) => byte !== 0) >> 1;
  writeFileSync(`${log}.${middle}.end`, whole.subarray(middle));
  truncateSync(log, middle);
}

async function tokenOn({ url }: Hub): Promise<number> {
  const client = await connect(url);
  const { token } = await lock(client, "/locks/a");
  await client.close();
  return token;
}

describe("a snapshot", () => {
  it("[I7] is saved from any member under load, complete at one zxid, and becomes a cluster with everything except sessions", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const folder = temporaryFolder("snapshots");
    const client = await connect(ensemble.urls, { auth });
    const identities = await client.whoami();
    const ann = identities.find(({ scheme }) => scheme === "scrypt")!;
    const all = ["read", "write", "create", "delete", "admin"] as const;
    await client.create("/secret", "x", {
      acl: [{ scheme: "scrypt", id: ann.id, perms: [...all] }],
    });
    await client.create("/box", null, { container: true });
    await client.create("/brief", null, { ttl: 3_600_000 });
    await client.create("/alive", null, { ephemeral: true });
    await client.create("/counted/n-", null, { sequential: true, parents: true });
    await client.create("/counted/n-", null, { sequential: true });
    await client.delete("/counted/n-0000000001");
    expect((await copse(ensemble.urls[0]!, "quota", "set", "/counted", "--count", "10")).code).toBe(
      0,
    );
    const rules = JSON.stringify({ version: 1, otherwise: "allow", rules: [] });
    await client.create("/copse/rules", rules);
    const before = await client.exists("/secret");
    await client.multi([
      { op: "create", path: "/left", data: "0" },
      { op: "create", path: "/right", data: "0" },
    ]);
    let isLoaded = true;
    const load = (async (): Promise<void> => {
      for (let count = 1; isLoaded; count++) {
        await client.multi([
          { op: "set", path: "/left", data: String(count) },
          { op: "set", path: "/right", data: String(count) },
        ]);
      }
    })();
    for (const [at, url] of ensemble.urls.entries()) {
      const saved = await copse(url, "-o", "json", "snapshot", "save", `${folder}/${at}.snap`);
      expect(saved).toMatchObject({ code: 0 });
      expect(JSON.parse(saved.out)).toMatchObject({
        znodes: expect.any(Number),
        sessions: expect.any(Number),
      });
    }
    isLoaded = false;
    await load;
    const status = (await copse("ws://x", "-o", "json", "snapshot", "status", `${folder}/2.snap`))
      .out;
    const { zxid, cluster } = JSON.parse(status) as { zxid: number; cluster: string };
    expect(statSync(`${folder}/2.snap`).mode & 0o777).toBe(0o600);
    const restored = await copse(
      "ws://x",
      "-o",
      "json",
      "snapshot",
      "restore",
      `${folder}/2.snap`,
      "--data",
      `${folder}/new`,
      "--id",
      "7",
    );
    expect(restored).toMatchObject({ code: 0 });
    expect(JSON.parse(restored.out)).toMatchObject({
      member: "7",
      raisedBy: expect.toSatisfy((step) => step >= 1_000_000_000),
      cluster: expect.not.stringContaining(cluster),
    });
    const hub = await serve(`${folder}/new`, await freePort(), "--id", "7", "--log-level", "warn");
    await until(async () => (await fetch(`http://127.0.0.1:${hub.port}/readyz`)).status === 200);
    const there = await connect(hub.url, { auth });
    // The password still proves the same identity, and other clients still can't read.
    expect(await there.whoami()).toContainEqual(ann);
    expect(await there.get("/secret")).toMatchObject({ data: "x", stat: before! });
    await expect(copse(hub.url, "get", "/secret")).resolves.toMatchObject({ code: 6 });
    expect([(await there.exists("/box"))?.container, (await there.exists("/brief"))?.ttl]).toEqual([
      true,
      3_600_000,
    ]);
    expect(await there.exists("/alive")).toBeNull();
    const [left, right] = [await there.get("/left"), await there.get("/right")];
    expect(left.data).toBe(right.data);
    const { path, stat } = await there.create("/counted/n-", null, { sequential: true });
    expect(path).toBe("/counted/n-0000000002");
    expect(stat.czxid).toBeGreaterThan(zxid + 1_000_000_000);
    expect((await there.quotas()).map((quota) => quota.path)).toEqual(["/counted"]);
    expect((await there.get("/copse/rules")).data).toBe(rules);
    for (const one of [client, there]) await one.close();
  });

  it("is saved although the member has no quorum for a while", { tags: "full" }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const [own, ...others] = ensemble.members;
    // A member that has never served accepts no connection.
    expect(await copse(own!.url, "create", "/served")).toMatchObject({ code: 0 });
    for (const { process } of others) process.child.kill("SIGSTOP");
    const file = `${temporaryFolder("snapshots")}/late.snap`;
    const flags = ["--url", own!.url, "--timeout", "5m"];
    const saving = new Process(process.execPath, [command, ...flags, "snapshot", "save", file]);
    await until(async () => saving.err !== "" || saving.out !== "");
    for (const { process } of others) process.child.kill("SIGCONT");
    expect([await saving.exited, saving.err]).toEqual([0, expect.stringContaining("trying again")]);
    expect(saving.out).toContain("saved");
  });

  it("is downloaded again after a lost connection, but not forever", { tags: "full" }, async () => {
    const folder = temporaryFolder("cut");
    const relay = new Relay();
    const url = `ws://127.0.0.1:${await relay.listen()}`;
    relay.to = await freePort();
    const hub = await serve(`${folder}/data`, relay.to, "--advertise", url);
    const client = await connect(hub.url);
    await client.create("/a", "a".repeat(1_000_000));
    await client.close();
    const file = `${folder}/cut.snap`;
    relay.downloadBytes = [1_200_000, 500_000];
    expect(await copse(url, "snapshot", "save", file)).toMatchObject({
      code: 0,
      err: expect.stringContaining("starting again"),
    });
    expect(relay.downloadBytes).toEqual([]);
    const saved = readFileSync(file);

    relay.downloadBytes = Array(20).fill(500_000);
    expect(await copse(url, "snapshot", "save", file)).toMatchObject({
      code: 5,
      err: expect.stringContaining("interrupted 5 times"),
    });
    expect([readFileSync(file).equals(saved), existsSync(`${file}.part`)]).toEqual([true, false]);
    relay.close();
  });

  it("[I7] that is cut or changed is refused, and the older file remains; only admins can save one", {
    tags: "full",
  }, async () => {
    const folder = temporaryFolder("broken");
    const hub = await serve(`${folder}/data`, await freePort(), "--log-level", "warn");
    const client = await connect(hub.url);
    await client.create("/a", "b".repeat(300_000));
    await client.close();
    const file = `${folder}/whole.snap`;
    expect((await copse(hub.url, "snapshot", "save", file)).out).toMatch(
      /^saved .*whole\.snap: \d+ znodes/,
    );
    expect(await copse("ws://x", "snapshot", "verify", file)).toMatchObject({ code: 0 });
    const { size } = statSync(file);
    for (const bytes of [0, 1, 11, Math.floor(size / 2), size - 1]) {
      cpSync(file, `${folder}/cut.snap`);
      truncateSync(`${folder}/cut.snap`, bytes);
      expect([
        bytes,
        (await copse("ws://x", "snapshot", "verify", `${folder}/cut.snap`)).code,
      ]).toEqual([bytes, 1]);
    }
    for (const at of [5, 40, Math.floor(size / 2), size - 3]) {
      const bytes = readFileSync(file);
      bytes[at] = bytes[at]! ^ 1;
      writeFileSync(`${folder}/altered.snap`, bytes);
      const { code, err } = await copse("ws://x", "snapshot", "verify", `${folder}/altered.snap`);
      expect([at, code, err.split("\n").length]).toEqual([at, 1, 2]);
      expect(
        (
          await copse(
            "ws://x",
            "snapshot",
            "restore",
            `${folder}/altered.snap`,
            "--data",
            `${folder}/none`,
          )
        ).code,
      ).toBe(1);
      expect(existsSync(`${folder}/none`)).toBe(false);
    }
    expect(
      await copse("ws://x", "snapshot", "restore", file, "--data", `${folder}/data`),
    ).toMatchObject({ code: 1 });
    await hub.process.kill9();
    expect((await copse(hub.url, "--timeout", "300", "snapshot", "save", file)).code).toBe(5);
    expect([
      statSync(file).size,
      readdirSync(folder).filter((name) => name.endsWith(".part")),
    ]).toEqual([size, []]);
    const exposed = await serve(
      `${folder}/exposed`,
      await freePort(),
      "--origin",
      "https://app.example.com",
      "--log-level",
      "warn",
    );
    expect((await copse(exposed.url, "snapshot", "save", `${folder}/stolen.snap`)).code).toBe(6);
    expect(existsSync(`${folder}/stolen.snap`)).toBe(false);
  });

  it("[I7] can be read by few clients at once, in order, and restarts after a lost connection", {
    tags: "full",
  }, async () => {
    const hub = await serve(temporaryFolder("readers"), await freePort(), ...oneProcess);
    const clients = await Promise.all(
      Array.from({ length: 5 }, () => RawClient.connect(`${hub.url}/v1`)),
    );
    await clients[0]!.ask({ op: "create", path: "/large", data: "x".repeat(900_000) });
    const first = await Promise.all(clients.map((client) => client.ask({ op: "snapshot" })));
    expect(first.filter(({ more }) => more === true)).toHaveLength(4);
    expect(first.filter(({ error }) => error?.code === "THROTTLED")).toHaveLength(1);
    const refused = clients[first.findIndex(({ error }) => error !== undefined)]!;
    expect(await refused.ask({ op: "snapshot", offset: 262_144 })).toMatchObject({
      error: { code: "BAD_ARGUMENTS" },
    });
    for (const client of clients.filter((one) => one !== refused).slice(0, 1))
      client.socket.close();
    await until(async () => (await refused.ask({ op: "snapshot" }))["more"] === true);
  });
});

describe("a hub with scheduled snapshots", () => {
  it("keeps the newest, reports a failure, and continues", { tags: "full" }, async () => {
    const folder = temporaryFolder("scheduled");
    const to = [
      "--snapshot-every",
      "1s",
      "--snapshot-keep",
      "2",
      "--snapshot-to",
      `${folder}/saved`,
    ];
    writeFileSync(`${folder}/saved`, "a file stands where the folder should be");
    const hub = await serve(`${folder}/data`, await freePort(), ...to);
    await hub.process.printed(/the scheduled snapshot can't be saved/);
    expect((await copse(hub.url, "create", "/a", "1")).code).toBe(0);
    rmSync(`${folder}/saved`);
    const saved = (): string[] =>
      existsSync(`${folder}/saved`)
        ? readdirSync(`${folder}/saved`).filter((name) => name.endsWith(".snap"))
        : [];
    await until(async () => saved().length > 0);
    const [first] = saved();
    expect((await copse(hub.url, "set", "/a", "2")).code).toBe(0);
    await until(async () => !saved().includes(first!));
    await until(async () => saved().length === 2);
    // The next may replace it while the command starts.
    await until(async () => {
      const newest = `${folder}/saved/${saved().sort().at(-1)!}`;
      return (await copse("ws://x", "snapshot", "verify", newest)).code === 0;
    });
    const text = await (await fetch(`http://127.0.0.1:${hub.port}/metrics`)).text();
    expect(
      Number(/^copse_scheduled_snapshots_failed_total (\S+)$/m.exec(text)?.[1]),
    ).toBeGreaterThan(0);
    hub.process.child.kill("SIGTERM");
    expect(await hub.process.exited).toBe(0);
  });
});

it("that is restored on three machines makes one ensemble, and never three", {
  tags: "full",
}, async () => {
  const folder = temporaryFolder("three");
  const before = await serve(`${folder}/before`, await freePort());
  for (const path of ["/a", "/b"])
    expect(await copse(before.url, "create", path, "kept")).toMatchObject({ code: 0 });
  const file = `${folder}/saved.snap`;
  expect(await copse(before.url, "snapshot", "save", file)).toMatchObject({ code: 0 });
  expect(await copse(before.url, "create", "/c")).toMatchObject({ code: 0 });
  const later = `${folder}/later.snap`;
  expect(await copse(before.url, "snapshot", "save", later)).toMatchObject({ code: 0 });
  await before.process.kill9();
  const ids = ["1", "2", "3"];
  const ports = await Promise.all(ids.map(() => freePort()));
  const peers = ids.map((id, at) => `${id}=127.0.0.1:${ports[at]}`).join(",");
  const restore = (id: string, from: string, to: string, ...flags: string[]) =>
    copse("ws://x", "-o", "json", "snapshot", "restore", from, "--data", to, "--id", id, ...flags);

  // A single one would be a cluster of its own, so none serves.
  expect(await restore("1", file, `${folder}/alone`)).toMatchObject({ code: 0 });
  const flags = ["--data", `${folder}/alone`, "--listen", "127.0.0.1:0", "--peers", peers];
  const refused = new Process(process.execPath, [command, "serve", ...flags]);
  expect([await refused.exited, refused.err]).toEqual([
    2,
    expect.stringMatching(/without member 2 and 3.*restore --peers.*--found/),
  ]);
  const alone = await serve(`${folder}/alone`, await freePort(), "--peers", peers, "--found");
  expect((await copse(alone.url, "get", "/a")).out).toBe("kept\n");
  await alone.process.kill9();
  await (await serve(`${folder}/alone`, await freePort(), "--peers", peers)).process.kill9();

  const first = await restore("1", file, `${folder}/1`, "--peers", peers);
  const { cluster } = JSON.parse(first.out) as { cluster: string };
  const others = ["--peers", peers, "--cluster-id", cluster];
  expect(await restore("2", later, `${folder}/2`, ...others)).toMatchObject({
    code: 1,
    err: expect.stringContaining("was not restored from"),
  });
  for (const id of ["2", "3"])
    expect(await restore(id, file, `${folder}/${id}`, ...others)).toMatchObject({ code: 0 });
  const hubs = await Promise.all(
    ids.map(async (id) =>
      serve(
        `${folder}/${id}`,
        await freePort(),
        "--id",
        id,
        "--peers",
        peers,
        "--peer-listen",
        `127.0.0.1:${ports[Number(id) - 1]}`,
      ),
    ),
  );
  for (const { page } of hubs)
    await until(async () => (await fetch(`${page}/readyz`)).status === 200);
  const [one, two, three] = hubs.map(({ url }) => url);
  expect(await copse(one!, "set", "/a", "changed")).toMatchObject({ code: 0 });
  expect((await copse(three!, "get", "/b")).out).toBe("kept\n");
  expect(await copse(two!, "hash")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^id.*\n1 .*\n2 .*\n3 .*\n.*same tree/),
  });
});

it("scheduled snapshots of several members share a folder", { tags: "full" }, async () => {
  const folder = temporaryFolder("shared");
  const to = ["--snapshot-every", "1s", "--snapshot-keep", "2", "--snapshot-to", `${folder}/saved`];
  mkdirSync(`${folder}/saved`);
  const before = "copse-20200101T000000Z-7";
  const left = [
    `${before}.snap`,
    `${before}-1.snap.part`,
    `${before}-3.snap`,
    `${before}-3.snap.part`,
  ];
  for (const name of left) writeFileSync(`${folder}/saved/${name}`, "");
  for (const id of ["1", "2"]) await serve(`${folder}/${id}`, await freePort(), "--id", id, ...to);
  const saved = (id: string): string[] =>
    readdirSync(`${folder}/saved`).filter((name) => name.endsWith(`-${id}.snap`));
  const first = await until(async () => saved("1")[0]);
  await until(async () => !saved("1").includes(first) && saved("1").length === 2);
  await until(async () => saved("2").length === 2);
  // Files of released builds and unfinished ones are deleted; those of a third member remain.
  const rest = readdirSync(`${folder}/saved`).filter((name) => name.startsWith(before));
  expect(rest).toEqual(left.slice(2));
});

describe("a data directory without a running hub", () => {
  it("can continue alone, as another cluster, when the majority is lost", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const client = await connect(ensemble.urls);
    await client.create("/a", "kept");
    const zxid = (await client.exists("/a"))!.czxid;
    const member = await ensemble.follower();
    await until(async () => (await copse(member.url, "get", "/a")).out.trim() === "kept");
    for (const { process } of ensemble.members) await process.kill9();
    interruptRewrite(member.data);
    expect((await copse("ws://x", "recover", "--data", member.data)).code).toBe(2);
    const verified = await copse("ws://x", "-o", "json", "verify", member.data);
    expect(JSON.parse(verified.out)).toMatchObject({ member: member.id, tornBytes: 0 });
    const records = (await copse("ws://x", "log", member.data)).out.trim().split("\n");
    expect(
      records
        .map((line) => JSON.parse(line) as { index: number })
        .every(({ index }, at, all) => at === 0 || index === all[at - 1]!.index + 1),
    ).toBe(true);
    expect(records.join("\n")).toContain('"path":"/a"');
    const { file, offset } = JSON.parse(records.at(-1)!) as { file: string; offset: number };
    expect([...readFileSync(`${member.data}/${file}`).subarray(offset, offset + 2)]).toEqual([
      0x00, 0xc0,
    ]);
    const { cluster, term } = JSON.parse(verified.out) as { cluster: string; term: number };
    const recover = ["-o", "json", "recover", "--data", member.data, "--alone"];
    const recovered = await copse("ws://x", ...recover);
    expect(recovered).toMatchObject({ code: 0 });
    const begun = JSON.parse(recovered.out) as { cluster: string; warning: string };
    expect(begun.warning).toMatch(/are lost\. .* and count now\.$/);
    expect(begun.cluster).not.toBe(cluster);
    const after = JSON.parse((await copse("ws://x", "-o", "json", "verify", member.data)).out);
    expect(after).toMatchObject({ cluster: begun.cluster });
    expect((after as { term: number }).term).toBeGreaterThan(term);
    const kept = JSON.parse((await copse("ws://x", ...recover, "--keep-cluster")).out) as object;
    expect(kept).toMatchObject({ cluster: begun.cluster });
    const hub = await serve(member.data, member.port, "--id", member.id, "--log-level", "warn");
    await until(async () => (await fetch(`http://127.0.0.1:${hub.port}/readyz`)).status === 200);
    const there = await connect(hub.url);
    expect((await there.get("/a")).data).toBe("kept");
    expect((await there.create("/b")).stat.czxid).toBeGreaterThan(zxid + 1_000_000_000);
    expect((await there.ensemble()).members.map(({ id }) => id)).toEqual([member.id]);
    expect(await copse("ws://x", "verify", member.data)).toMatchObject({
      code: 1,
      err: expect.stringContaining("in use"),
    });
    await there.close();
  });

  it("with one damaged snapshot uses the older one and the log, with a warning; with two it is refused", {
    tags: "full",
  }, async () => {
    const folder = temporaryFolder("fallback");
    const config = EnsembleProcesses.config({ snapshotLogBytes: 20_000, segmentBytes: 20_000 });
    const start = async (): Promise<Awaited<ReturnType<typeof serve>>> =>
      serve(folder, await freePort(), ...config);
    const snapshots = (): string[] => readdirSync(folder).filter((name) => name.endsWith(".snap"));
    const hub = await start();
    const client = await connect(hub.url);
    for (let count = 0; snapshots().length < 2 || count < 200; count++)
      await client.set("/", `${count} ${"x".repeat(500)}`);
    await client.set("/", "newest");
    await client.close();
    await hub.process.kill9();
    const damage = (name: string): void => {
      const bytes = readFileSync(`${folder}/${name}`);
      bytes[bytes.length - 2]! ^= 1;
      writeFileSync(`${folder}/${name}`, bytes);
    };
    const newest = snapshots().sort().at(-1)!;
    damage(newest);
    const again = await start();
    expect((await again.process.printed(/"damaged":\["[^"]+"\]/))[0]).toContain(newest);
    expect((await copse(again.url, "get", "/")).out.trim()).toBe("newest");
    await again.process.kill9();
    for (const name of snapshots()) damage(name);
    const refused = await copse("ws://x", "serve", "--data", folder, "--listen", "127.0.0.1:0");
    expect(refused).toMatchObject({ code: 1, err: expect.stringContaining(".snap") });
  });

  it("that is damaged is reported, with the file and the position", { tags: "full" }, async () => {
    const folder = temporaryFolder("damaged");
    const hub = await serve(folder, await freePort(), "--log-level", "warn");
    const client = await connect(hub.url);
    for (let count = 0; count < 20; count++) await client.set("/", String(count));
    await client.close();
    await hub.process.kill9();
    expect((await copse("ws://x", "verify", folder)).out).toMatch(/: whole\. Member 1, /);
    const name = readdirSync(folder).find((one) => one.endsWith(".wal"))!;
    const bytes = readFileSync(`${folder}/${name}`);
    bytes[200] = bytes[200]! ^ 0xff;
    writeFileSync(`${folder}/${name}`, bytes);
    expect(await copse("ws://x", "verify", folder)).toMatchObject({
      code: 1,
      err: expect.stringContaining(name),
    });
    expect((await copse("ws://x", "verify", `${folder}/nowhere`)).err).toContain(
      "is not a data directory",
    );
  });
});

it("fencing tokens keep rising, whichever backup is restored and however often", async () => {
  let hub = await startHub();
  const folder = temporaryFolder("backups");
  const save = (name: string) => copse(hub.url, "snapshot", "save", join(folder, name));
  await save("older");
  let last = await tokenOn(hub);
  await save("newer");
  for (const name of ["newer", "newer", "older", "newer", "restored", "restored"]) {
    const data = temporaryFolder("restored");
    const { zxid, raisedBy } = await restoreSnapshot(join(folder, name), data, "1");
    expect(zxid - raisedBy).toBe(describeSnapshot(join(folder, name)).zxid);
    hub = await startHub({}, data);
    const token = await tokenOn(hub);
    expect(token).toBeGreaterThan(last);
    last = token;
    if (name === "older") await save("restored");
  }
});

it("fencing tokens keep rising through restores and recoveries in turn", async () => {
  const first = await startHub();
  const file = join(temporaryFolder("backups"), "backup");
  await copse(first.url, "snapshot", "save", file);
  let last = await tokenOn(first);
  for (let round = 0; round < 2; round++) {
    const data = temporaryFolder("restored");
    for (const begin of [() => restoreSnapshot(file, data, "1"), () => recoverAlone(data)]) {
      await begin();
      const hub = await startHub({}, data);
      const token = await tokenOn(hub);
      await hub.stop();
      expect(token).toBeGreaterThan(last);
      last = token;
    }
  }
});

it("an empty --data does not mean the working directory", async () => {
  const args = [command, "snapshot", "restore", "none.snap", "--data", ""];
  const run = new Process(process.execPath, args);
  expect([await run.exited, run.err]).toEqual([2, expect.stringContaining("--data is empty")]);
});

it.each(["", "--data d --id x", "--data d --cluster-id c", "--data d --peers 2=a:1"])(
  "snapshot restore exits with 2 for wrong usage: %s",
  async (flags) => {
    const line = `snapshot restore file ${flags}`.trim();
    expect((await copse("ws://127.0.0.1:1", ...line.split(" "))).code).toBe(2);
  },
);

it("snapshot restore refuses --cluster with --order raft, where it would have no effect", async () => {
  const line = "snapshot restore file --order raft --cluster a";
  const { err } = await copse("ws://127.0.0.1:1", ...line.split(" "));
  expect(err).toMatch(/--cluster needs --order etcd.*--cluster-id/s);
});
