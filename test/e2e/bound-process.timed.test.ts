/** `bindToProcess` in real processes: the rules X8 to X10 of the recipes' SPEC.md. */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { serveBuild } from "../released/record/surface.ts";
import { CertificateAuthority } from "../support/certificates.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { hasEtcd } from "../support/etcd.ts";
import { temporaryFolder } from "../support/hub.ts";
import { hang } from "../support/hung-disk.ts";
import { mayUseAsRoot } from "../support/machine.ts";
import { hasCommit } from "../support/missing.ts";
import { bundleCommit } from "../support/older-build.ts";
import {
  command,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
} from "../support/processes.ts";
import { Relay } from "../support/relay.ts";
import { isFull, sized } from "../support/sizes.ts";

const timeoutMs = sized(4_000, 10_000);
const blockMs = sized(6_000, 25_000);
const source = join(root, "test/support/bound-worker.js");
let hub: ServedHub;
let other: Copse;
let locks = 0;

beforeAll(async () => {
  hub = await serve(temporaryFolder("bound"), await freePort());
  other = await connect(hub.url);
});
afterAll(async () => {
  await other.close();
  killAll();
});

async function holder(options = {}, { program = source, env = {} } = {}) {
  const path = `/locks/${++locks}`;
  const terms = JSON.stringify({ urls: hub.url, path, sessionTimeoutMs: timeoutMs, ...options });
  const worker = new Process(process.execPath, [program, terms], {
    env: { ...process.env, ...env },
  });
  const begin = (line: string) => {
    worker.out = "";
    worker.child.stdin!.write(`${line}\n`);
    return worker.printed(/begins/);
  };
  const outcome = async () => (await worker.printed(/after .*: (\w+)/, 60_000))[1];
  const does = (line: string) => begin(line).then(outcome);
  await does("lock");
  return Object.assign(worker, { path, begin, outcome, does });
}

describe.concurrent("a blocked holder", () => {
  it.each(["block", "exec"])("X8: keeps its lock, and logs it once: %s", async (how) => {
    const worker = await holder();
    expect(await worker.does(`${how} ${blockMs}, write`)).toBe("held");
    const [, ms] = await worker.printed(/blocked for (\d+) ms; bindToProcess has kept/);
    expect(Number(ms)).toBeGreaterThanOrEqual(blockMs);
    expect(worker.err.trim().split("\n")).toHaveLength(1);
  });

  it("X8: keeps its lock if the loop turns only once between blocks", async () => {
    expect(await (await holder()).does(`chunks ${blockMs}, write`)).toBe("held");
  });

  it("X8: loses its lock after blockedMsMax, and is served in its next session", async () => {
    const worker = await holder({ binding: { blockedMsMax: timeoutMs } });
    expect(await worker.does("block 60000")).toBe("lost");
    await worker.printed(/session is lost: blockedMsMax is/);
    await worker.does("lock");
    expect(await worker.does(`block ${timeoutMs}, write`)).toBe("held");
  });

  it("X9: finds its signal aborted before the next holder begins, if it is cut off", async () => {
    const relay = Object.assign(new Relay(), { to: await freePort() });
    const urls = `ws://127.0.0.1:${await relay.listen()}`;
    const own = await serve(temporaryFolder("cut"), relay.to, "--advertise", urls);
    const [worker, next] = [await holder({ urls }), await connect(own.url)];
    await worker.does(`block ${timeoutMs / 2}, write`);
    const { connections } = relay;
    await worker.begin("block 60000");
    await vi.waitUntil(() => relay.connections > connections, 30_000);
    relay.swallow();
    await lock(next, worker.path);
    expect(worker.out).toContain("aborted");
    await next.close();
    relay.close();
  });

  it("X8: reconnects between its steps, and so releases its lock during a batch", async () => {
    const relay = Object.assign(new Relay(), { to: await freePort() });
    const urls = `ws://127.0.0.1:${await relay.listen()}`;
    const own = await serve(temporaryFolder("reset"), relay.to, "--advertise", urls);
    const [worker, next] = [await holder({ urls }), await connect(own.url)];
    await worker.begin(`batch ${timeoutMs / 4}`);
    relay.cut();
    relay.mend();
    await lock(next, worker.path, { waitMs: 4 * timeoutMs });
    expect(worker.err).not.toContain("the session is lost");
    await Promise.all([worker.kill9(), next.close()]);
    relay.close();
  });

  it("X9: finds its signal aborted at its first look after a freeze", async () => {
    const worker = await holder();
    await worker.does(`block ${timeoutMs / 2}`);
    worker.child.kill("SIGSTOP");
    await lock(other, worker.path);
    const looked = worker.does("block 0");
    worker.child.kill("SIGCONT");
    expect(await looked).toBe("lost");
  });

  it("X9: hears during the block that an operator has ended its session", async () => {
    const worker = await holder({ sessionTimeoutMs: 30_000 });
    const { children } = await other.childrenWithStats(worker.path);
    await worker.begin("block 9000");
    await other.endSession(children[0]!.stat.ephemeralOwner!);
    expect(await worker.outcome()).toBe("lost");
  });

  it("X9: says that its thread has failed, and then acts as if unbound", async () => {
    const worker = await holder();
    expect(await worker.does("stopThread, block 60000")).toBe("lost");
    await worker.printed(/the thread of bindToProcess has failed/);
  });

  it("is told of the remedy once if it is unbound, but not after a freeze", async () => {
    const worker = await holder({ binding: null });
    expect(await worker.does("block 60000")).toBe("lost");
    await worker.does("lock");
    // A freeze within the turn that has printed the line would count as a block.
    const asked = ["-o", "stat=", "-p", String(worker.child.pid)];
    await vi.waitUntil(() => execFileSync("ps", asked, { encoding: "utf8" }).includes("S"), 30_000);
    worker.child.kill("SIGSTOP");
    await (await lock(other, worker.path)).close();
    worker.child.kill("SIGCONT");
    await worker.does("lock");
    expect(worker.err.match(/blocked for about \d+ ms.*bindToProcess/g)).toHaveLength(1);
  });
});

describe.concurrent.each([
  ["unbound", null],
  ["bound", {}],
])("X8: the same program works %s", (_, binding) => {
  const options = { binding, sessionTimeoutMs: 10_000 };
  const lengths = isFull ? [300, 1_300, 1_600, 2_000, 2_500] : [300, 1_600, 2_000];

  it.each(lengths)("a release during a batch in steps of %i ms", async (ms) => {
    const worker = await holder(options);
    await worker.begin(`batch ${ms}`);
    await lock(other, worker.path);
    expect(worker.out.match(/step/g)?.length ?? 1).toBeLessThanOrEqual(1 + 1_500 / ms);
    await worker.kill9();
  });

  it.each(lengths)("a stopping worker records its step of %i ms", async (ms) => {
    expect(await (await holder(options)).does(`stopping, block ${ms}, write`)).toBe("held");
  });

  it.each([
    "saveAtExit 500, exit",
    "saveAtExit 500, throw",
    "saveAtExit 500, unwrap, exit",
    "saveAtExit 500, exitAtExit, exit",
    "saveInLibrary 500, throw",
  ])("X10: a handler saves before the next holder: %s", async (how) => {
    const worker = await holder({ binding });
    const next = lock(other, worker.path).then(Date.now);
    await worker.begin(how);
    const waitedMs = (await next) - Number((await worker.printed(/saved at (\d+)/))[1]);
    expect(waitedMs).toBeGreaterThanOrEqual(0);
    if (binding !== null) expect(waitedMs).toBeLessThan(timeoutMs / 2);
    expect(await other.exists(`${worker.path}-saved`)).not.toBeNull();
  });
});

it("X8: a block costs no lock while both followers' disks stall, bound or not", async () => {
  if (!mayUseAsRoot("a disk that hangs", ["strace", "strace"])) return;
  const ensemble = await EnsembleProcesses.start(3);
  const leader = await ensemble.leader();
  const options = { urls: leader.url, sessionTimeoutMs: 10_000 };
  const workers = await Promise.all([null, {}].map((binding) => holder({ ...options, binding })));
  const followers = ensemble.members.filter((member) => member !== leader);
  const tracers = await Promise.all(followers.map(({ process }) => hang(process)));
  const outcomes = await Promise.all(workers.map((worker) => worker.does("block 1800, idle 6000")));
  for (const one of [...tracers, ...ensemble.members.map(({ process }) => process)])
    await one.kill9();
  expect(outcomes).toEqual(["held", "held"]);
});

describe("the end of a process", () => {
  it.each([
    ["exit", 3],
    ["throw", 1],
    ["reject", 1],
    [`block ${timeoutMs / 2}, exit`, 3],
    [`block ${timeoutMs / 2}, close`, 0],
  ])("X10: frees the lock after its signal has aborted: %s", async (how, code) => {
    const worker = await holder();
    const next = lock(other, worker.path).then(Date.now);
    worker.child.stdin!.end(`${how}\n`);
    expect(await worker.exited).toBe(code);
    const waitedMs = (await next) - Number(/aborted at (\d+)/.exec(worker.out)![1]);
    expect(waitedMs).toBeGreaterThanOrEqual(0);
    expect(waitedMs).toBeLessThan(timeoutMs / 2);
  });

  it("X10: keeps its exit code, and prints no error, without a connection", async () => {
    const own = await serve(temporaryFolder("gone"), await freePort());
    const worker = await holder({ urls: own.url });
    await worker.begin("suspended, exit");
    await own.process.kill9();
    expect([await worker.exited, worker.err]).toEqual([3, ""]);
  });

  it("X10: is a crash for its jobs", async () => {
    const worker = await holder();
    const path = `${worker.path}-jobs`;
    await workQueue(other, path).put("");
    await worker.begin("take, exit");
    await lock(other, worker.path);
    const taken = await other.calls.write({ op: "takeJob", path, interruptionsMax: 2 }, {});
    expect(taken).toMatchObject({ attempt: 2, interruptions: 1 });
  });

  it("X10: is not prevented by a block, or by a hub that hangs", async () => {
    const [blocked, exiting] = [await holder(), await holder()];
    await blocked.begin("block 600000");
    blocked.child.kill("SIGTERM");
    expect(await blocked.exited).toBeNull();
    hub.process.child.kill("SIGSTOP");
    await exiting.begin("exit");
    expect(await exiting.exited.finally(() => hub.process.child.kill("SIGCONT"))).toBe(3);
  });
});

describe("X8: it works", () => {
  it("in a minified bundle, over TLS", async () => {
    const program = join(temporaryFolder("bundle"), "worker.cjs");
    const terms = { bundle: true, minify: true, keepNames: true, target: "es2016" };
    await build({ entryPoints: [source], outfile: program, platform: "node", ...terms });
    const { key, cert, ca } = new CertificateAuthority().sign("localhost", "localhost");
    const { port } = await serve(
      temporaryFolder("tls"),
      await freePort(),
      "--tls-cert",
      cert,
      "--tls-key",
      key,
    );
    const env = { NODE_EXTRA_CA_CERTS: ca };
    const worker = await holder({ urls: `wss://localhost:${port}` }, { program, env });
    expect(await worker.does(`block ${blockMs}, write`)).toBe("held");
  });

  it.concurrent("with a hub of 0.8, which has no side ping", async () => {
    if (!hasCommit("0.8", "1b29ff18")) return;
    const { url } = await serveBuild(await bundleCommit("1b29ff18"), temporaryFolder("older"));
    const [worker, next] = [await holder({ urls: url }), await connect(url)];
    expect(await worker.does(`block ${blockMs}, write`)).toBe("held");
    await worker.begin("exit");
    await lock(next, worker.path, { waitMs: timeoutMs / 2 });
    await next.close();
  });

  /** The worker knows only the member that is killed, and learns of the others. */
  async function survives(member: Process, options: object) {
    const worker = await holder({ ...options, sessionTimeoutMs: 10_000 });
    await worker.begin(`exec 3000, mark, exec ${sized(12_000, 22_000)}, write`);
    await worker.printed(/marked/);
    await member.kill9();
    expect(await worker.outcome()).toBe("held");
  }

  it.concurrent("with a token, while one of three members from copse init is killed", async () => {
    const copse = (...args: string[]) => new Process(process.execPath, [command, ...args]);
    const folder = join(temporaryFolder("init"), "hub");
    const [hosts, port] = [["127.0.0.12", "127.0.0.13", "127.0.0.14"], await freePort()];
    const list = hosts.map((host) => `${host}:${port}`).join();
    await copse("init", folder, "--private", "--members", list).exited;
    const configs = readdirSync(folder)
      .filter((name) => name.startsWith("127."))
      .sort()
      .map((name) => ["--config", join(folder, name, "copse.json")]);
    const members = configs.map((one) => copse("serve", ...one, "--admin-listen", "127.0.0.1:0"));
    await Promise.all(members.map((member) => member.printed(/copse serves/)));
    const signing = copse("token", "create", "worker", "--role", "worker", ...configs[0]!);
    await signing.exited;
    await survives(members[0]!, { urls: `ws://${hosts[0]}:${port}`, token: signing.out });
  });

  it.runIf(hasEtcd("bindToProcess")).concurrent("on etcd, while its member is killed", async () => {
    vi.stubEnv("COPSE_ORDER", "etcd");
    const { members } = await EnsembleProcesses.start(3).finally(vi.unstubAllEnvs);
    await survives(members[0]!.process, { urls: members[0]!.url });
  });
});
