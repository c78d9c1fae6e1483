/**
 * The watchdog of `bindToProcess`, in real processes. Sessions last longer than a test may, so only
 * the watchdog can free a lock in time.
 */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock, tryLock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startHolder, startInitHub, workerSource } from "../../support/bound-holder.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { Issuer } from "../../support/issuer.ts";
import { missing } from "../../support/missing.ts";
import {
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

const soon = { waitMs: 30_000 };
let hub: ServedHub;
let other: Copse;

beforeAll(async () => {
  hub = await serve(temporaryFolder("watchdog"), await freePort());
  other = await connect(hub.url);
});
afterAll(async () => {
  await other.close();
  killAll();
});

function holder(options = {}, how = {}) {
  const terms = { urls: hub.url, sessionTimeoutMs: 120_000, binding: { watchdog: true } };
  return startHolder({ ...terms, ...options }, how);
}

function processes() {
  return execFileSync("ps", ["-A", "-o", "pid=,ppid=,stat="], { encoding: "utf8" })
    .split("\n")
    .map((line) => line.trim().split(/ +/))
    .filter(([, , state]) => !state?.startsWith("Z"))
    .map(([pid, parent]) => ({ pid: Number(pid), parent: Number(parent) }));
}

function watchdogOf(worker: Process): number {
  const children = processes().filter(({ parent }) => parent === worker.child.pid);
  expect(children).toHaveLength(1);
  return children[0]!.pid;
}

const ended = (id: number) => until(async () => processes().every(({ pid }) => pid !== id));

describe.concurrent("X10: the watchdog frees the lock", () => {
  it("or gives up, if the hub is unreachable", { tags: "full" }, async () => {
    const own = await serve(temporaryFolder("gone"), await freePort());
    const worker = await holder({ urls: own.url });
    const watchdog = watchdogOf(worker);
    await own.process.kill9();
    await worker.kill9();
    await ended(watchdog);
  });

  it("on a hub from copse init, while the worker's member hangs or is down", async () => {
    const { members, urls, options } = await startInitHub();
    const workers = await Promise.all([holder(options), holder(options)]);
    for (const worker of workers) await worker.begin("block 600000");
    for (const signal of ["SIGSTOP", "SIGKILL"] as const) {
      members[0]!.child.kill(signal);
      const next = await connect(urls.slice(1), { token: options.token, connectTimeoutMs: 30_000 });
      const worker = workers.pop()!;
      await worker.kill9();
      await lock(next, worker.path, soon);
      await next.close();
    }
  });

  it("after the first token has expired", { tags: "full" }, async () => {
    const issuer = await Issuer.start();
    const folder = temporaryFolder("renewed");
    const identity = join(folder, "identity.json");
    const settings = { issuers: [issuer.settings()], admins: ["token acme:worker"] };
    writeFileSync(identity, JSON.stringify(settings));
    const { url } = await serve(join(folder, "data"), await freePort(), "--identity", identity);
    const token = await issuer.token({ sub: "worker", expiresIn: 600 });
    const tokens = [await issuer.token({ sub: "worker", expiresIn: 5 }), token];
    const [worker, next] = [await holder({ urls: url, tokens }), await connect(url, { token })];
    expect(await worker.does("idle 5000, write")).toBe("held");
    await worker.kill9();
    await lock(next, worker.path, soon);
    await Promise.all([next.close(), issuer.stop()]);
  });

  it.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)("after a %s to both", async (signal) => {
    const worker = await holder();
    const watchdog = watchdogOf(worker);
    process.kill(watchdog, signal);
    worker.child.kill(signal);
    await lock(other, worker.path, soon);
    await ended(watchdog);
  });

  it("after a full heap", async () => {
    const worker = await holder({}, { env: { NODE_OPTIONS: "--max-old-space-size=32" } });
    await worker.begin("fillHeap");
    await lock(other, worker.path, soon);
    await worker.printed(/out of memory/);
  });

  it("after kill -9, as a crash, although a child lives on", async () => {
    const worker = await holder();
    const path = `${worker.path}-jobs`;
    await workQueue(other, path).put("");
    await worker.begin("take, spawn, block 600000");
    const [, child] = await worker.printed(/child (\d+)\n/);
    await worker.kill9();
    await lock(other, worker.path, soon).finally(() => process.kill(Number(child)));
    const taken = await other.calls.write({ op: "takeJob", path, interruptionsMax: 2 }, {});
    expect(taken).toMatchObject({ attempt: 2, interruptions: 1 });
  });

  it("of a later session, and of each client that has asked for it", async () => {
    const worker = await holder();
    await worker.does("client second true, client third false, rebind");
    const { children } = await other.childrenWithStats(worker.path);
    await other.endSession(children[0]!.stat.ephemeralOwner!);
    await worker.printed(/aborted/);
    await worker.does("lock");
    const watchdog = watchdogOf(worker);
    await worker.kill9();
    for (const path of [worker.path, `${worker.path}-second`]) await lock(other, path, soon);
    await ended(watchdog);
    expect(await tryLock(other, `${worker.path}-third`)).toBeNull();
  });

  it("of a client that was bound after the last one had closed", async () => {
    const worker = await holder();
    await worker.does("close, client second true");
    await worker.kill9();
    await lock(other, `${worker.path}-second`, soon);
    expect(worker.err).toBe("");
  });

  it("from a minified bundle, over TLS, without running a preload", async () => {
    const folder = temporaryFolder("bundle");
    const [program, preload] = [join(folder, "worker.cjs"), join(folder, "preload.cjs")];
    const terms = { bundle: true, minify: true, keepNames: true, target: "es2016" };
    await build({ entryPoints: [workerSource], outfile: program, platform: "node", ...terms });
    writeFileSync(preload, 'require("fs").appendFileSync(__filename + ".log", "ran")');
    const { key, cert, ca } = new CertificateAuthority().sign("localhost", "localhost");
    const tls = ["--tls-cert", cert, "--tls-key", key];
    const { port } = await serve(join(folder, "data"), await freePort(), ...tls);
    const [urls, trust] = [`wss://localhost:${port}`, { NODE_EXTRA_CA_CERTS: ca }];
    const env = { ...trust, NODE_OPTIONS: `--require ${preload}` };
    const worker = await holder({ urls }, { program, env });
    await worker.kill9();
    await holder({ urls, path: worker.path, binding: null }, { env: trust });
    expect(readFileSync(`${preload}.log`, "utf8")).toBe("ran");
  });
});

describe.concurrent("X10: a worker with a watchdog keeps its lock", () => {
  it("while it drains, is paused, and its proxy restarts", async () => {
    const relay = Object.assign(new Relay(), { to: hub.port });
    const worker = await holder({ urls: `ws://127.0.0.1:${await relay.listen()}` });
    await worker.does("drain");
    process.kill(watchdogOf(worker), "SIGTERM");
    worker.child.kill("SIGTERM");
    await worker.printed(/draining/);
    worker.child.kill("SIGSTOP");
    relay.cut();
    relay.mend();
    // A real death shows how long a watchdog would need.
    const killed = await holder();
    await killed.kill9();
    await lock(other, killed.path, soon);
    worker.child.kill("SIGCONT");
    expect(await worker.does("write")).toBe("held");
    await worker.kill9();
    await lock(other, worker.path, soon);
    relay.close();
  });

  it("if the watchdog is killed", async () => {
    const worker = await holder();
    process.kill(watchdogOf(worker), "SIGKILL");
    await worker.printed(/the watchdog is not running.*SIGKILL/);
    expect(await worker.does("write")).toBe("held");
  });

  it("without sh, and warns once", async () => {
    const worker = await holder({}, { env: { PATH: temporaryFolder("empty") } });
    expect(await worker.does("client second true, write")).toBe("held");
    await worker.begin("exit");
    expect(await worker.exited).toBe(3);
    expect(worker.err).toMatch(/^copse: the watchdog is not running.*ENOENT\n$/);
  });
});

describe.concurrent("X10: the watchdog starts Node", () => {
  it.each([
    ["close", 0],
    ["exit", 0],
    ["throw", 0],
    ["die", 2],
  ])("after %s: %i times, if a signal kills that Node", async (how, starts) => {
    const execPath = join(temporaryFolder("node"), "node");
    writeFileSync(execPath, '#!/bin/sh\necho >> "$0.log"; kill -9 $$', { mode: 0o755 });
    writeFileSync(`${execPath}.log`, "");
    const worker = await holder({ execPath });
    const watchdog = watchdogOf(worker);
    worker.child.stdin!.end(`${how}\n`);
    await Promise.all([worker.exited, ended(watchdog)]);
    expect(readFileSync(`${execPath}.log`)).toHaveLength(starts);
  });
});

it("X10: the watchdog has neither the worker's secrets nor its streams", async () => {
  if (!existsSync("/proc/self/environ")) return void missing("the watchdog's secrets", "Linux");
  const worker = await holder({}, { env: { COPSE_TOKEN: "sesame" } });
  const folder = `/proc/${watchdogOf(worker)}`;
  for (const file of ["environ", "cmdline"])
    expect(readFileSync(join(folder, file)).includes("sesame"), file).toBe(false);
  for (const stream of [1, 2]) expect(readlinkSync(`${folder}/fd/${stream}`)).toBe("/dev/null");
});

it("X10: a standby keeps the session that a killed worker has stored with keep", async () => {
  const [worker, plain] = await Promise.all([holder({ keep: true }), holder()]);
  await worker.does("key");
  const key = JSON.parse((await worker.printed(/key (\{.*)\n/))[1]!);
  worker.child.kill("SIGSTOP");
  const standby = await connect(hub.url, { keep: { load: () => key, save: () => {} } });
  await worker.kill9();
  // Another death shows how long a watchdog would need.
  await plain.kill9();
  await lock(other, plain.path, soon);
  await standby.sync();
  expect(standby.sessionId).toBe(key.id);
  expect(worker.err).toContain("the option keep");
  await standby.close();
});

it("X10: a thread that has closed its client leaves no zombie", async () => {
  const job = `
    const copse = await (await import("copse/client")).connect("${hub.url}");
    await (await import("copse/client/process")).bindToProcess(copse, { watchdog: true });
    await copse.close();
    process.exit();`;
  const program = `
    import { once } from "node:events";
    import { Worker } from "node:worker_threads";
    for (const _ of "jobs") await once(new Worker(${JSON.stringify(job)}, { eval: true }), "exit");
    console.log("done");
    process.stdin.resume();`;
  const words = ["--input-type=module", "-e", program];
  const pool = new Process(process.execPath, words, { cwd: import.meta.dirname });
  await pool.printed(/^done/);
  const parents = execFileSync("ps", ["-A", "-o", "ppid="], { encoding: "utf8" }).split(/\s+/);
  expect(parents).not.toContain(String(pool.child.pid));
});
