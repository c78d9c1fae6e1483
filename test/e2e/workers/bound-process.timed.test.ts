/** `bindToProcess` in real processes: the rules X8 to X10 of the recipes' SPEC.md. */
// @module-tag ci

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startHolder, startInitHub, workerSource } from "../../support/bound-holder.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { hang } from "../../support/hung-disk.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import { freePort, killAll, type Process, type ServedHub, serve } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";
import { isFull, sized } from "../../support/sizes.ts";

const timeoutMs = sized(4_000, 10_000);
const blockMs = sized(6_000, 25_000);
const isEtcdThere = hasEtcd("bindToProcess");
const mayHangDisks = mayUseAsRoot("a disk that hangs", ["strace", "strace"]);
let hub: ServedHub;
let other: Copse;
let initHub: Awaited<ReturnType<typeof startInitHub>>;
let onEtcd: EnsembleProcesses;
/** Workers start in turn, because many starts at once would starve those that hold locks. */
let lastStart: Promise<unknown> = Promise.resolve();

beforeAll(async () => {
  const config = join(temporaryFolder("config"), "copse.json");
  writeFileSync(config, JSON.stringify({ silenceMs: 2_000 }));
  hub = await serve(temporaryFolder("bound"), await freePort(), "--config", config);
  other = await connect(hub.url);
  // Only the tests of `test:full` use the other hubs.
  if (!isFull) return;
  initHub = await startInitHub();
  if (!isEtcdThere) return;
  vi.stubEnv("COPSE_ORDER", "etcd");
  onEtcd = await EnsembleProcesses.start(3).finally(vi.unstubAllEnvs);
});
afterAll(async () => {
  await other.close();
  killAll();
});

function holder(options = {}, how = {}) {
  const started = lastStart.then(() =>
    startHolder({ urls: hub.url, sessionTimeoutMs: timeoutMs, ...options }, how),
  );
  lastStart = started.catch(() => {});
  return started;
}

async function holderBehindRelay(port: number, options = {}) {
  const relay = Object.assign(new Relay(), { to: port });
  const worker = await holder({ urls: `ws://127.0.0.1:${await relay.listen()}`, ...options });
  const reset = () => {
    relay.cut();
    relay.mend();
  };
  void worker.exited.then(() => relay.close());
  return Object.assign(worker, { reset });
}

describe.concurrent("X8: a batch that outlasts blockedMsMax", () => {
  const sessionTimeoutMs = 4_000;
  const both = [false, true];
  const sample = [
    { stepMs: 5_500, pauseMs: 0, releases: false, posts: true, isReset: true },
    { stepMs: 5_500, pauseMs: 0, releases: true, posts: false, isReset: true },
    { stepMs: 5_500, pauseMs: 0, releases: true, posts: true, isReset: false },
    { stepMs: 3_000, pauseMs: 100, releases: false, posts: false, isReset: false },
    { stepMs: 450, pauseMs: 0, releases: false, posts: false, isReset: true },
  ];

  async function runBatch(cell: (typeof sample)[number]): Promise<void> {
    const { stepMs, pauseMs, releases, posts, isReset } = cell;
    // Node sometimes ends a pause of 1 ms before it has run sockets or older timers.
    const missedMs = pauseMs === 1 ? stepMs : 0;
    const blockedMsMax = stepMs + missedMs + 1_500;
    const options = { sessionTimeoutMs, binding: { blockedMsMax } };
    const worker = await holderBehindRelay(hub.port, options);
    const steps = (count: number) => `steps ${count} ${stepMs} ${pauseMs}`;
    // The client notices a reset only in its second pause.
    const rest = releases ? 1_000 : 1 + Math.ceil((blockedMsMax + sessionTimeoutMs) / stepMs);
    const calls = [posts && "post", releases && "release"].filter(Boolean);
    // It begins with a pause, or its first two steps could fall into one turn of the event loop.
    const plan = [`steps 1 0 ${pauseMs}`, "mark", steps(1), ...calls, steps(rest), "write"];
    await worker.begin(plan.join(", "));
    await worker.printed(/marked/);
    if (isReset) worker.reset();
    if (releases) {
      const expiryMs = isReset ? stepMs + blockedMsMax + sessionTimeoutMs : 0;
      await lock(other, worker.path, { waitMs: stepMs + missedMs + expiryMs + 5_000 });
    } else {
      expect(await worker.outcome()).toBe("held");
      expect(worker.out.includes("posted")).toBe(posts);
    }
    await worker.kill9();
  }

  async function runSideBySide(cells: typeof sample): Promise<void> {
    const runs = cells.map((cell) =>
      runBatch(cell).catch((error) => `${JSON.stringify(cell)}: ${error}`),
    );
    expect((await Promise.all(runs)).filter(Boolean).join("\n")).toBe("");
  }

  it("keeps a held lock, and frees a released lock", { tags: "full" }, () => runSideBySide(sample));

  it.each([
    ["a delete of its own ephemeral", "leave", "lost"],
    ["an acquire that it has given up", "want 100", "lost"],
    ["an acquire that it still wants", "want 600000", "held"],
  ])(
    "after a reset, with %s (%s), its session is %s",
    { tags: "full" },
    async (_name, call, outcome) => {
      const options = { sessionTimeoutMs, binding: { blockedMsMax: 7_000 } };
      const worker = await holderBehindRelay(hub.port, options);
      await worker.begin(`enter, steps 1 0 0, mark, block 2000, ${call}, steps 5 5500 0`);
      await worker.printed(/marked/);
      worker.reset();
      expect(await worker.outcome()).toBe(outcome);
      await worker.kill9();
    },
  );

  // Forty workers at once would starve each other on two cores.
  const inTurn = { concurrent: false };
  // Too short for a block; a block; too long for a silent connection; too long for a connect.
  for (const stepMs of isFull ? [450, 1_200, 4_700, 5_500] : [])
    it.each([0, 1, 100, 700])(`in steps of ${stepMs} ms, with pauses of %i ms`, inTurn, (pauseMs) =>
      runSideBySide(
        both.flatMap((releases) =>
          both.flatMap((posts) =>
            both.map((isReset) => ({ stepMs, pauseMs, releases, posts, isReset })),
          ),
        ),
      ),
    );

  it("keeps its lock if it reads the reply to its connect only after a step", async () => {
    const worker = await holderBehindRelay(hub.port);
    await worker.begin(`blockInConnect ${timeoutMs}, write`);
    worker.reset();
    expect(await worker.outcome()).toBe("held");
  });
});

describe.concurrent("X8: it works", () => {
  it("in a minified bundle, over TLS", { tags: "full" }, async () => {
    const program = join(temporaryFolder("bundle"), "worker.cjs");
    const terms = { bundle: true, minify: true, keepNames: true, target: "es2016" };
    await build({ entryPoints: [workerSource], outfile: program, platform: "node", ...terms });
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
    // The handshake must fit into an eighth of the timeout, also on a busy machine.
    const options = { urls: `wss://localhost:${port}`, sessionTimeoutMs: 10_000 };
    const worker = await holder(options, { program, env });
    expect(await worker.does(`block ${sized(10_500, 25_000)}, write`)).toBe("held");
  });

  /** The worker knows only the member that is killed, and learns of the others. */
  async function survives(member: Process, options: object) {
    const worker = await holder({ ...options, sessionTimeoutMs: 10_000 });
    await worker.begin(`exec 3000, mark, exec ${sized(12_000, 22_000)}, write`);
    await worker.printed(/marked/);
    await member.kill9();
    expect(await worker.outcome()).toBe("held");
  }

  it("with a token, while one of three members from copse init is killed", {
    tags: "full",
  }, async () => {
    await survives(initHub.members[0]!, initHub.options);
  });

  it.runIf(isEtcdThere)("on etcd, while its member is killed", { tags: "full" }, async () => {
    const { members } = onEtcd;
    await survives(members[0]!.process, { urls: members[0]!.url });
  });
});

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

  it("X8: loses its lock after blockedMsMax, and is served in its next session", {
    tags: "full",
  }, async () => {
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

  it("is told of the remedy once if it has no thread, but not after a freeze", {
    tags: "full",
  }, async () => {
    const worker = await holder({ binding: null, pingThread: false });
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

it.runIf(mayHangDisks).concurrent(
  "X8: a block costs no lock while both followers' disks stall, bound or not",
  { tags: "full" },
  async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const leader = await ensemble.leader();
    const options = { urls: leader.url, sessionTimeoutMs: 10_000 };
    const workers = await Promise.all([null, {}].map((binding) => holder({ ...options, binding })));
    const followers = ensemble.members.filter((member) => member !== leader);
    const tracers = await Promise.all(followers.map(({ process }) => hang(process)));
    const outcomes = await Promise.all(
      workers.map((worker) => worker.does("block 1800, idle 6000")),
    );
    for (const one of [...tracers, ...ensemble.members.map(({ process }) => process)])
      await one.kill9();
    expect(outcomes).toEqual(["held", "held"]);
  },
);

describe.concurrent("the end of a process", () => {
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
    const own = await serve(temporaryFolder("hung"), await freePort());
    const [blocked, exiting] = [await holder(), await holder({ urls: own.url })];
    await blocked.begin("block 600000");
    blocked.child.kill("SIGTERM");
    expect(await blocked.exited).toBeNull();
    own.process.child.kill("SIGSTOP");
    await exiting.begin("exit");
    expect(await exiting.exited).toBe(3);
  });
});
