/**
 * Members on an etcd survive a week without writes, a restored backup, and changed users of etcd.
 */
// @module-tag full

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { copse, freePort, killAll, type ServedHub, serve, until } from "../../support/processes.ts";

const isHere = hasEtcd("members on etcd over time");
const idleSeconds = 604_800;

afterEach(killAll);

const control = (etcd: EtcdProcesses, ...args: string[]): string =>
  execFileSync("etcdctl", ["--endpoints", etcd.endpoints, ...args], {
    encoding: "utf8",
    env: { ...process.env, ETCDCTL_API: "3" },
  });

const revisionOf = (etcd: EtcdProcesses): number =>
  (JSON.parse(control(etcd, "get", "/", "-w", "json")) as { header: { revision: number } }).header
    .revision;

async function hubOn(etcd: EtcdProcesses, id: string, ...flags: string[]): Promise<ServedHub> {
  const order = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "timed"];
  const hub = await serve(
    temporaryFolder("timed"),
    await freePort(),
    "--id",
    id,
    ...order,
    ...flags,
  );
  await until(async () => (await fetch(`${hub.page}/readyz`)).status === 200);
  return hub;
}

describe.runIf(isHere)("an etcd", () => {
  it("gets no write while nothing happens, and the next write has the right time", {
    tags: "full",
  }, async () => {
    const etcd = await EtcdProcesses.start(1);
    const [first, second] = [await hubOn(etcd, "1"), await hubOn(etcd, "2")];
    const [one, two] = [await connect(first.url), await connect(second.url)];
    await one.create("/a", "1");
    await two.get("/a", { linearizable: true });
    let quiet = revisionOf(etcd);
    const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
    await until(async () => {
      await pause(6_000);
      const before = quiet;
      quiet = revisionOf(etcd);
      return quiet === before;
    });
    // Clients stay connected. Either member may know the time.
    for (const [at, client] of [one, two].entries()) {
      if (at === 1) await pause(4_000);
      const before = Date.now();
      const { mtime } = await client.set("/a", `${at}`);
      expect(mtime).toBeGreaterThan(before - 1_500);
      expect(mtime).toBeLessThan(Date.now() + 1_500);
    }
    for (const client of [one, two]) await client.close();
  });

  it("with the entries of idle days is read in seconds, and trimmed", {
    tags: "full",
  }, async () => {
    const etcd = await EtcdProcesses.start(1);
    const before = await hubOn(etcd, "1");
    expect(await copse(before.url, "create", "/a", "kept")).toMatchObject({ code: 0 });
    before.process.child.kill("SIGTERM");
    await before.process.exited;
    const text = (value: string): string => Buffer.from(value).toString("base64");
    const log = "/copse/timed/log";
    const time = Date.now();
    for (let at = 0; at < idleSeconds; at += 120) {
      const puts = Array.from({ length: 120 }, (_, next) => ({
        request_put: {
          key: text(`${log}/entries/1.idle/${String(at + next).padStart(16, "0")}`),
          value: text(`${JSON.stringify({ time: time + at + next, term: 0 })}\n`),
        },
      }));
      const head = { request_put: { key: text(`${log}/head`), value: text("1.idle") } };
      const { ok } = await fetch(`http://${etcd.endpoints}/v3/kv/txn`, {
        method: "POST",
        body: JSON.stringify({ success: [...puts, head] }),
      });
      expect(ok).toBe(true);
    }
    const startedAt = performance.now();
    const after = await hubOn(etcd, "1", "--log-level", "warn");
    const startMs = performance.now() - startedAt;
    console.log(`${idleSeconds} idle entries: ready after ${Math.round(startMs)} ms, aim 10000`);
    expect(startMs).toBeLessThan(30_000);
    expect(await metric(after.port, "copse_znodes")).toBeGreaterThan(1);
    expect((await copse(after.url, "get", "/a")).out).toBe("kept\n");
    await until(async () => control(etcd, "get", "/copse/timed/snapshot") !== "");
    const left = (): string =>
      control(etcd, "get", `${log}/entries/1.idle`, "--prefix", "--keys-only", "--limit", "1");
    await until(async () => left().trim() === "");
    const againAt = performance.now();
    const next = await hubOn(etcd, "2");
    console.log(`with a snapshot after ${Math.round(performance.now() - againAt)} ms`);
    expect((await copse(next.url, "get", "/a")).out).toBe("kept\n");
  });

  it("that is restored from a backup is noticed: members with newer data stop serving, and save them to a file", async () => {
    const etcd = await EtcdProcesses.start(1);
    const old = await hubOn(etcd, "1");
    const client = await connect(old.url);
    const create = (from: number, to: number): Promise<unknown> =>
      Promise.all(
        Array.from({ length: to - from }, (_, at) =>
          client.create(`/jobs/j${from + at}`, null, { parents: true }),
        ),
      );
    await create(0, 30);
    const folder = temporaryFolder("backup");
    const restore = etcd.backUp();
    await create(30, 70);
    await restore();

    const [, file] = await old.process.printed(/"file":"([^"]+)".*restored from a backup/);
    const ready = await fetch(`${old.page}/readyz`);
    expect([ready.status, await ready.text()]).toEqual([
      503,
      expect.stringContaining("restored from a backup"),
    ]);
    const refused = await copse(old.url, "--timeout", "1000", "ls", "/jobs");
    expect(refused).toMatchObject({ code: 5, out: "" });
    const fresh = await hubOn(etcd, "2");
    const jobs = async (url: string): Promise<number> => {
      const listed = await copse(url, "ls", "/jobs");
      expect(listed).toMatchObject({ code: 0, err: "" });
      return listed.out.trim().split("\n").length;
    };
    expect(await jobs(fresh.url)).toBe(30);
    // There are two ways to continue: with the data of etcd, or with those of the member.
    old.process.child.kill("SIGTERM");
    await old.process.exited;
    expect(await jobs((await hubOn(etcd, "1")).url)).toBe(30);
    expect(await copse("", "snapshot", "restore", file!, "--data", `${folder}/data`)).toMatchObject(
      {
        code: 0,
      },
    );
    expect(await jobs((await serve(`${folder}/data`, await freePort())).url)).toBe(70);
    await client.close();
  });

  it("may enable auth and change its users under a hub, although each change ends its tokens", async () => {
    const folder = temporaryFolder("jwt");
    run("openssl", "genrsa", "-out", `${folder}/key`, "2048");
    run("openssl", "rsa", "-in", `${folder}/key`, "-pubout", "-out", `${folder}/pub`);
    const jwt = `jwt,pub-key=${folder}/pub,priv-key=${folder}/key,sign-method=RS256,ttl=10m`;
    const etcd = await EtcdProcesses.start(1, "http", "--auth-token", jwt);
    writeFileSync(`${folder}/user`, "copse:its password\n");
    const hub = await hubOn(etcd, "1", "--etcd-user-file", `${folder}/user`);
    const client = await connect(hub.url);
    await client.create("/a", "before");
    control(etcd, "user", "add", "root:secret");
    control(etcd, "role", "add", "copse");
    control(
      etcd,
      "role",
      "grant-permission",
      "copse",
      "--prefix=true",
      "readwrite",
      "/copse/timed/",
    );
    control(etcd, "user", "add", "copse:its password");
    control(etcd, "user", "grant-role", "copse", "copse");
    control(etcd, "auth", "enable");
    await client.set("/a", "with auth");
    for (const name of ["ann", "bob"]) {
      control(etcd, "--user", "root:secret", "user", "add", `${name}:password`);
      await client.set("/a", name);
      expect((await client.get("/a", { linearizable: true })).data).toBe(name);
    }
    await client.close();
  });
});

describe.runIf(isHere)("the reason of an error", () => {
  it("is shown if etcd is full", { tags: "full" }, async () => {
    const etcd = await EtcdProcesses.start(1, "http", "--quota-backend-bytes", "1000000");
    const hub = await hubOn(etcd, "1", "--log-level", "error");
    const client = await connect(hub.url);
    let isFull = false;
    const write = async (): Promise<void> => {
      for (let at = 0; !isFull; at++) await client.set("/", `${at}`.padEnd(100_000, "x"));
    };
    const writing = write().catch(() => {});
    await until(async () => (await fetch(`${hub.page}/readyz`)).status === 503);
    isFull = true;
    const { code, err } = await copse(hub.url, "--timeout", "10000", "create", "/a");
    expect([code, err]).toEqual([5, expect.stringContaining("database space exceeded")]);
    await client.close();
    await writing;
  });

  it("is shown if etcd does not answer, or returns an error", async () => {
    const etcd = await EtcdProcesses.start(1);
    const hub = await hubOn(etcd, "1", "--log-level", "error");
    await etcd.members[0]!.process.kill9();
    await until(async () => (await fetch(`${hub.page}/readyz`)).status === 503);
    const { code, err } = await copse(hub.url, "--timeout", "1000", "create", "/a");
    expect([code, err]).toEqual([5, expect.stringMatching(/etcd (at|does not answer)/)]);
  });
});
