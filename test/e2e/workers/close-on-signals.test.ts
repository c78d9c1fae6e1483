/** `closeOnSignals` with parts of any kind. The guide's worker has the tests with recipes. */
// @module-tag ci

import type { StdioOptions } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Agent, get, type IncomingMessage } from "node:http";
import { connect as connectHttp2 } from "node:http2";
import { connect as connectTcp } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { connect } from "@copse/client";
import { closeOnSignals } from "@copse/client/process";
import { countJobs } from "@copse/recipes/work-queue";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { freePort, killAll, Process, root, serve } from "../../support/processes.ts";

let url: string;
const cwd = join(root, "test");

beforeAll(async () => {
  ({ url } = await serve(temporaryFolder("signals"), await freePort(), "--log-level", "error"));
});
afterAll(killAll);

/** A program that calls `closeOnSignals` with each list of parts, and sends itself a signal. */
const programOf = (lists: string[], signal = "SIGTERM"): string => `
  import { setTimeout as pause } from "node:timers/promises";
  import { connect } from "copse/client";
  import { closeOnSignals } from "copse/client/process";
  const copse = await connect("${url}");
  copse.onState((state) => console.log(state));
  for (const parts of [${lists}]) closeOnSignals(copse, parts);
  process.kill(process.pid, "${signal}");`;

const start = (...lists: string[]) =>
  new Process(process.execPath, ["--input-type=module", "--eval", programOf(lists)], { cwd });

it("X13: a part that fails is reported, and the others close before the client", async () => {
  const run = start(`[
    { close() { throw new Error("thrown"); } },
    { close: () => Promise.reject(new Error("rejected")) },
    { close: () => pause(50).then(() => copse.create("/last")).then(() => console.log("slow")) },
    { close: () => console.log("quick") },
  ]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("quick\nslow\nclosed\n");
  expect(run.err).toMatch(/Error: thrown.*Error: rejected/s);
});

it("X13: a second call adds its parts, so the client waits for the parts of both", async () => {
  const slow = '() => pause(50).then(() => copse.create("/added")).then(() => console.log("slow"))';
  const run = start(`[{ close: () => console.log("quick") }]`, `[{ close: ${slow} }]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("quick\nslow\nclosed\n");
});

it("X13: a call after the signal closes its parts at once, and the client waits for them", async () => {
  const late = '() => pause(50).then(() => copse.create("/late")).then(() => console.log("late"))';
  const run = start(
    `[{ close: () => pause(1).then(() => closeOnSignals(copse, [{ close: ${late} }])) }]`,
  );
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("late\nclosed\n");
});

it("X13: a part may take longer than 3 s while the hub answers, even if it blocks", {
  tags: "full",
}, async () => {
  const block = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_500)";
  const run = start(`[{ async close() {
    await pause(3_500); ${block}; await pause(300); console.log("done");
  } }]`);
  expect(await run.exited).toBe(0);
  expect(run.out).toBe("done\nclosed\n");
  expect(run.err).toBe("");
});

it("X13: a Ctrl-C that npm repeats is one signal", async () => {
  mayUse("a terminal", ["script", "bsdutils"]);
  const part = '[{ close: () => process.kill(process.pid, "SIGINT") && pause(50) }]';
  const line = `exec '${process.execPath}' --input-type=module --eval '${programOf([part], "SIGINT")}'`;
  const run = new Process("script", ["-qec", line, "/dev/null"], { cwd });
  expect(await run.exited).toBe(0);
  expect(run.out).toContain("closed");
});

/** Runs `code` with a client. `told()` resolves when the test calls `tell`. */
function startWith(
  code: string,
  hub: string | string[] = url,
  stdio: StdioOptions = "pipe",
): Process {
  const program = `
    import { once } from "node:events";
    import { setTimeout as pause } from "node:timers/promises";
    import { connect } from "copse/client";
    import { closeOnSignals } from "copse/client/process";
    import { workQueue } from "copse/recipes/work-queue";
    const copse = await connect(${JSON.stringify(hub)}, { sessionTimeoutMs: 24_000 });
    copse.onState((state) => state === "closed" && console.log(state));
    const told = () => once(process.stdin.resume(), "end");
    const stopping = { close: () => console.log("stopping") };
    ${code}
    console.log("ready");`;
  return new Process(process.execPath, ["--input-type=module", "--eval", program], { cwd, stdio });
}

const tell = (run: Process): void => void run.child.stdin!.end();

async function signal(run: Process, name: NodeJS.Signals = "SIGTERM"): Promise<void> {
  await run.printed(/ready/);
  run.child.kill(name);
  await run.printed(/stopping/);
}

const ownHub = async (port?: number) =>
  serve(temporaryFolder("signals"), port ?? (await freePort()), "--log-level", "error");

describe("a server among the parts", () => {
  async function startServer(route: string, before = "", create = "createServer(app)") {
    const port = await freePort();
    const run = startWith(`
      import { createServer } from "node:http";
      import https from "node:https";
      import { withLock } from "copse/recipes/lock";
      import express from "express";
      ${before}
      const app = express().get("/", async (request, response) => { ${route} });
      const server = Object.assign(${create}, { keepAliveTimeout: 600_000 });
      await once(server.listen(${port}, "127.0.0.1"), "listening");
      server.on("connection", () => console.log("accepted"));
      closeOnSignals(copse, [server, stopping], { after: () => console.log("after") });`);
    await run.printed(/ready/);
    const agent = new Agent({ keepAlive: true });
    onTestFinished(() => agent.destroy());
    const request = () =>
      new Promise<IncomingMessage>((resolve, reject) =>
        get({ host: "127.0.0.1", port, agent }, resolve).on("error", reject),
      );
    return { run, port, request };
  }

  it("X13: finishes a request under its lock, and closes the connection that is then idle", async () => {
    const { run, request } = await startServer(`
      await withLock(copse, "/locks/request", async ({ guard }) => {
        console.log("locked");
        await told();
        await copse.create("/paid", "", { guard });
      });
      response.send("paid");`);
    const response = request();
    await run.printed(/locked/);
    await signal(run);
    tell(run);
    expect(await text(await response)).toBe("paid");
    expect(await run.exited).toBe(0);
    expect(run.err).toBe("");
  });

  it.each(["http", "https"])(
    "X13: doesn't wait for an %s connection that has had no request",
    async (scheme) => {
      const { cert, key } = new CertificateAuthority().sign("localhost", "localhost");
      const tls = JSON.stringify({
        cert: readFileSync(cert, "utf8"),
        key: readFileSync(key, "utf8"),
      });
      const isTls = scheme === "https";
      const { run, port } = await startServer(
        "",
        "",
        isTls ? `https.createServer(${tls}, app)` : undefined,
      );
      const address = { host: "127.0.0.1", port, rejectUnauthorized: false };
      const socket = isTls ? connectTls(address) : connectTcp(address);
      await once(socket.resume(), isTls ? "secureConnect" : "connect");
      await run.printed(/accepted/);
      await signal(run);
      expect(await run.exited).toBe(0);
      expect(run.err).toBe("");
    },
  );

  it("X13: awaits a request over HTTP/2, and closes its session", async () => {
    const files = new CertificateAuthority().sign("localhost", "localhost");
    const [cert, key] = [files.cert, files.key].map((file) => readFileSync(file, "utf8"));
    const { run, port } = await startServer(
      "",
      'import { createSecureServer } from "node:http2";',
      `createSecureServer(${JSON.stringify({ cert, key })}, async (_, response) => {
        console.log("asked");
        await told();
        response.end(copse.state);
      })`,
    );
    const session = connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false });
    onTestFinished(() => session.destroy());
    const answer = text(session.request());
    await run.printed(/asked/);
    await signal(run);
    tell(run);
    expect(await answer).toBe("connected");
    expect(await run.exited).toBe(0);
    expect(run.err).toBe("");
  });

  it("X13: stops waiting for an endless stream, but doesn't cut it", async () => {
    const { run, request } = await startServer(
      'response.write("first"); await told(); response.end(" last");',
      `const later = setTimeout;
       globalThis.setTimeout = (call, ms) => later(call, ms === 20_000 ? 100 : ms);`,
    );
    const response = await request();
    await signal(run);
    await run.printed(/closed\nafter/);
    await run.printed(/a server still has connections after 20000 ms/);
    tell(run);
    expect(await text(response)).toBe("first last");
    expect(await run.exited).toBe(0);
  });
});

describe("after", () => {
  it("X13: runs last, also after errors", async () => {
    const run = startWith(`
      const slow = { close: () => told().then(() => { console.log("slow"); throw new Error("part"); }) };
      closeOnSignals(copse, [slow], { after: () => Promise.reject(new Error("pool")) });
      closeOnSignals(copse, [stopping], { after: () => console.log("after") });`);
    await signal(run);
    tell(run);
    expect(await run.exited).toBe(0);
    expect(run.out).toBe("ready\nstopping\nslow\nclosed\nafter\n");
    expect(run.err).toMatch(/Error: part.*after has failed: Error: pool/s);
  });

  it("X13: runs in an outage, after the parts that obey their signal, and despite a hung part", {
    tags: "full",
  }, async () => {
    const hub = await ownHub();
    const run = startWith(
      `const obeying = { close: () => once(copse.sessionSignal, "abort").then(() => pause(20)).then(() => console.log("rolled back")) };
       const hung = { close: () => new Promise(() => {}) };
       closeOnSignals(copse, [obeying, hung, stopping], { after: () => console.log("after") });`,
      hub.url,
    );
    await run.printed(/ready/);
    await hub.process.kill9();
    await signal(run);
    expect(await run.exited).toBe(0);
    expect(run.out).toBe("ready\nstopping\nclosed\nrolled back\nafter\n");
    expect(run.err).toContain("the hub is unreachable");
  });

  it.each([
    [
      "a Node server",
      `createServer(answer).listen(port, "127.0.0.1"); await once(app, "listening")`,
    ],
    [
      "Fastify",
      `(await import("fastify")).default().get("/", (_, reply) => void answer(_, reply.raw));
       await app.listen({ port, host: "127.0.0.1" })`,
    ],
  ])("X13: waits for the request of %s in an outage", { tags: "full" }, async (_, listening) => {
    const [hub, port] = [await ownHub(), await freePort()];
    const run = startWith(
      `import { createServer } from "node:http";
       const port = ${port};
       let pool = "open";
       async function answer(_, response) {
         console.log("asked");
         await once(copse.sessionSignal, "abort");
         // Longer than other parts are awaited.
         await pause(2_000);
         response.end(pool);
       }
       const app = ${listening};
       closeOnSignals(copse, [app, stopping], { after: () => console.log(pool = "ended") });`,
      hub.url,
    );
    await run.printed(/ready/);
    const response = fetch(`http://127.0.0.1:${port}`);
    await run.printed(/asked/);
    await hub.process.kill9();
    await signal(run);
    expect(await (await response).text()).toBe("open");
    expect(await run.exited).toBe(0);
    expect(run.out).toContain("ended");
  });
});

/** A worker in the middle of a job, which ends when the test tells it to. */
const midJob = (queue: string): string => `
  const jobs = workQueue(copse, "${queue}");
  await jobs.put("a job");
  const worker = await new Promise((resolve) => {
    const worker = jobs.work(async ({ signal }) => {
      resolve(worker);
      await told();
      signal.throwIfAborted();
      console.log("finished");
    });
  });`;

/** A stop that takes over a second names the job. */
const onlyWaitsForJob = /^(copse: the worker stops after its running job \S+\n)?$/;

async function expectNoJobs(queue: string, hub: string | string[] = url): Promise<void> {
  const copse = await connect(hub);
  onTestFinished(() => copse.close());
  await copse.sync();
  expect(Object.values(await countJobs(copse, queue))).toEqual([0, 0, 0, 0, 0]);
}

it.each([
  ["a traced client", "closeOnSignals(traced(copse), [stopping]);"],
  ["another copy of the package", "copy.closeOnSignals(copse, [stopping]);"],
])("X13: a second call with %s lets the job of the first finish", async (name, second) => {
  const queue = `/${name.replaceAll(" ", "-")}`;
  const run = startWith(`
    import { traced } from "copse/client/opentelemetry";
    const file = new URL("process/close-on-signals.js?copy", import.meta.resolve("copse/client/process"));
    const copy = await import(file);
    ${midJob(queue)}
    const asking = { close: () => pause(1).then(() => copse.sync()).finally(() => console.log("asked")) };
    closeOnSignals(copse, [worker, asking]);
    ${second}`);
  await signal(run);
  await run.printed(/asked/);
  tell(run);
  await run.exited;
  expect(run.out).toBe("ready\nstopping\nasked\nfinished\nclosed\n");
  await expectNoJobs(queue);
});

describe("a Fastify app, closed as the guide advises", () => {
  const guide = readFileSync(join(root, "apps/docs/frameworks.md"), "utf8");
  const [advice] = /^closeOnSignals\(.*/m.exec(guide)!;

  /** Its `localhost` has two addresses, as on a machine with IPv6. */
  async function startApp(route: string, before = "const worker = stopping;") {
    const port = await freePort();
    const run = startWith(`
      import dns from "node:dns";
      import fastify from "fastify";
      const { lookup } = dns;
      const addresses = ["127.0.0.1", "127.0.0.2"].map((address) => ({ address, family: 4 }));
      dns.lookup = (name, options, done) => {
        if (name !== "localhost") return lookup(name, options, done);
        if (options.all) process.nextTick(done, null, addresses);
        else process.nextTick(done ?? options, null, "127.0.0.1", 4);
      };
      const pool = { end: () => console.log("pool ended") };
      const app = fastify().get("/", async (request, reply) => { console.log("asked"); ${route} });
      ${before}
      await app.listen({ port: ${port} });
      ${advice}`);
    await run.printed(/ready/);
    const agent = new Agent({ keepAlive: true });
    onTestFinished(() => agent.destroy());
    const request = (host = "127.0.0.1") =>
      new Promise<IncomingMessage>((resolve, reject) =>
        get({ host, port, agent }, resolve).on("error", reject),
      );
    return { run, request };
  }

  it.each(["127.0.0.1", "127.0.0.2"])(
    "X13: answers a keep-alive caller at %s, and exits soon after",
    async (host) => {
      const { run, request } = await startApp("await told(); await copse.sync(); return 'paid';");
      const response = request(host);
      await run.printed(/asked/);
      await signal(run);
      tell(run);
      expect(await text(await response)).toBe("paid");
      const answeredAt = performance.now();
      expect(await run.exited).toBe(0);
      // Fastify keeps a connection for 72 s.
      expect(performance.now() - answeredAt).toBeLessThan(10_000);
      expect(run.err).toBe("");
    },
  );

  it("X13: finishes its job and its hooks before the pool ends", async () => {
    const hook = `app.addHook("onClose", async () => stopping.close());`;
    const { run } = await startApp("", midJob("/fastify") + hook);
    await signal(run);
    tell(run);
    expect(await run.exited).toBe(0);
    expect(run.out).toBe("ready\nstopping\nfinished\nclosed\npool ended\n");
    await expectNoJobs("/fastify");
  });

  it("X13: stops waiting for an endless stream, but doesn't cut it", async () => {
    const { run, request } = await startApp(
      'reply.hijack().raw.write("first"); await told(); reply.raw.end(" last");',
      `const worker = stopping;
       const later = setTimeout;
       globalThis.setTimeout = (call, ms) => later(call, ms === 20_000 ? 100 : ms);`,
    );
    const response = await request();
    await signal(run);
    await run.printed(/closed\npool ended/);
    tell(run);
    expect(await text(response)).toBe("first last");
    expect(await run.exited).toBe(0);
  });
});

it("X13: a part's `server` that the part leaves open isn't awaited", async () => {
  const run = startWith(`
    import { createServer } from "node:http";
    const server = createServer();
    await once(server.listen(0, "127.0.0.1"), "listening");
    closeOnSignals(copse, [{ ...stopping, server }], { after: () => server.close() });`);
  await signal(run);
  expect(await run.exited).toBe(0);
  expect(run.err).toBe("");
});

describe("beside NestJS", () => {
  /** Its last line is printed when the repeated signal has arrived. */
  const nest = (options = "{}", hooks = "") => `
    import "reflect-metadata";
    import { Module } from "@nestjs/common";
    import { NestFactory } from "@nestjs/core";
    class App { ${hooks} }
    Module({})(App);
    const app = await NestFactory.createApplicationContext(App, { logger: false });
    app.enableShutdownHooks(undefined, ${options});
    let signals = 0;
    process.on("SIGTERM", () => ++signals === 2 && console.log("repeated"));`;
  const closing = "closeOnSignals(copse, [worker, stopping]);";

  it("X13: a job finishes although Nest repeats the signal", async () => {
    const run = startWith(midJob("/nest") + closing + nest());
    await signal(run);
    await run.printed(/repeated/);
    tell(run);
    expect(await run.exited).toBe(143);
    expect(run.err).toMatch(onlyWaitsForJob);
    await expectNoJobs("/nest");
  });

  it("X13: a person's Ctrl-C after Nest's signal ends the process", async () => {
    const run = startWith(midJob("/nest-forced") + nest() + closing);
    await signal(run);
    await run.printed(/repeated/);
    run.child.kill("SIGINT");
    expect(await run.exited).toBe(130);
    expect(run.out).not.toContain("finished");
    expect(run.err).toMatch(onlyWaitsForJob);
  });

  it("X13: it warns if Nest exits in mid-job", async () => {
    const run = startWith(midJob("/nest-exit") + closing + nest("{ useProcessExit: true }"));
    await signal(run);
    await run.exited;
    expect(run.err).toContain("close the parts in its shutdown hook");
  });

  it("a job finishes if Nest's hooks close the worker, as the guide advises", async () => {
    const hooks = `
      beforeApplicationShutdown() { stopping.close(); return worker.close(); }
      onApplicationShutdown() { return copse.close(); }`;
    const run = startWith(midJob("/nest-hooks") + nest("{ useProcessExit: true }", hooks));
    await signal(run);
    tell(run);
    expect(await run.exited).toBe(0);
    await expectNoJobs("/nest-hooks");
  });
});

it("X13: a Ctrl-C that concurrently passes on to a child without a terminal is one signal", async () => {
  const run = startWith(`
    const repeat = () => (process.kill(process.pid, "SIGINT"), once(process, "SIGINT"));
    closeOnSignals(copse, [{ close: repeat }, stopping]);`);
  await signal(run, "SIGINT");
  expect(await run.exited).toBe(0);
});

it("X13: a second Ctrl-C ends the process at once", async () => {
  const run = startWith(
    "closeOnSignals(copse, [{ close: told }, { close: () => pause(1_050).then(stopping.close) }]);",
  );
  await signal(run, "SIGINT");
  run.child.kill("SIGINT");
  expect(await run.exited).toBe(130);
});

describe("a repeated SIGTERM", () => {
  /** Only the signal can end this process. */
  const staying = `
    setInterval(() => {}, 1_000);
    let signals = 0;
    for (const name of ["SIGTERM", "SIGINT"])
      process.on(name, () => ++signals === 2 && setImmediate(console.log, "repeated"));`;

  it.each(["SIGTERM", "SIGINT"] as const)(
    "X13: after a %s waits for the stop, and then ends the process",
    async (first) => {
      const run = startWith(`${midJob(`/${first}`)} ${staying}
        closeOnSignals(copse, [worker, stopping], { after: () => console.log("after") });`);
      await signal(run, first);
      run.child.kill("SIGTERM");
      await run.printed(/repeated/);
      tell(run);
      expect(await run.exited).toBe(143);
      expect(run.out).toBe("ready\nstopping\nrepeated\nfinished\nclosed\nafter\n");
      await expectNoJobs(`/${first}`);
    },
  );

  it("X13: waits for a client that was added after the first signal", async () => {
    const run = startWith(`${staying}
      const other = await connect("${url}");
      const slow = { close: () => told().then(() => console.log("finished")) };
      closeOnSignals(copse, [], { after() { closeOnSignals(other, [slow]); stopping.close(); } });`);
    await signal(run);
    run.child.kill("SIGTERM");
    await run.printed(/repeated/);
    tell(run);
    expect(await run.exited).toBe(143);
    expect(run.out).toContain("finished");
  });
});

it("X13: a stop leaves process.kill as it is", async () => {
  const run = startWith(`const { kill } = process;
    closeOnSignals(copse, [stopping], { after: () => console.log("same:", kill === process.kill) });`);
  await signal(run);
  await run.exited;
  expect(run.out).toContain("same: true");
});

const withChannel: StdioOptions = ["pipe", "pipe", "pipe", "ipc"];
const listenToParent = 'process.on("message", () => {});';

it("X13: the channel to a parent such as pm2 doesn't keep the process alive", async () => {
  const run = startWith(`${listenToParent} closeOnSignals(copse, [stopping]);`, url, withChannel);
  await signal(run, "SIGINT");
  expect(await run.exited).toBe(0);
});

it("X13: a job finishes if the client's member falls silent during the stop", {
  tags: "full",
}, async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const run = startWith(
    `${midJob("/moved")}
     console.log("at", copse.status.get().endpoint);
     copse.onState((state) => state === "connected" && console.log("moved"));
     closeOnSignals(copse, [worker, stopping, { close: () => copse.sync() }]);`,
    ensemble.urls,
  );
  const [, at] = await run.printed(/at (\S+)\nready/);
  const silent = ensemble.members.find((member) => at!.startsWith(member.url))!;
  silent.process.child.kill("SIGSTOP");
  await signal(run);
  await run.printed(/moved|closed/);
  tell(run);
  expect(await run.exited).toBe(0);
  expect(run.err).toMatch(onlyWaitsForJob);
  await expectNoJobs(
    "/moved",
    ensemble.urls.filter((one) => one !== silent.url),
  );
  for (const member of ensemble.members) await member.process.kill9();
});

it("X13: the exit code is 1 if the hub refuses the client for good", async () => {
  const hub = await ownHub();
  const server = `import { createServer } from "node:http";
    const server = createServer().listen(0, "127.0.0.1");`;
  const worker = startWith(`${listenToParent} closeOnSignals(copse);`, hub.url, withChannel);
  const withAfter = startWith(
    `${server} closeOnSignals(copse, [server], { after: () => console.log("after") });`,
    hub.url,
  );
  const serving = startWith(`${server} closeOnSignals(copse, [server, stopping]);`, hub.url);
  for (const run of [worker, withAfter, serving]) await run.printed(/ready/);
  await hub.process.kill9();
  await ownHub(hub.port);
  expect(await worker.exited).toBe(1);
  expect(await withAfter.exited).toBe(1);
  expect(withAfter.out).toBe("ready\nclosed\nafter\n");
  // A program without `after` goes on serving, and a signal is still an orderly stop.
  await serving.printed(/closed/);
  await signal(serving);
  expect(await serving.exited).toBe(0);
});

it("X13: the exit code stays 0 if the program closes its client", async () => {
  expect(await startWith("closeOnSignals(copse); await copse.close();").exited).toBe(0);
});

it("X13: the exit code stays 0 if the program closes a client whose tokens were refused", async () => {
  const run = startWith(`
    const { open } = await import("copse/client");
    const other = open("${url}", { token: "wrong" });
    closeOnSignals(other);
    while (other.refusal === null) await pause(10);
    await Promise.all([other.close(), copse.close()]);`);
  expect(await run.exited).toBe(0);
});

it("X13: it warns in a worker thread, which gets no signals", async () => {
  const thread = `(async () => {
    const copse = await (await import("copse/client")).connect("${url}");
    (await import("copse/client/process")).closeOnSignals(copse);
    await copse.close();
  })()`;
  const program = `new (require("node:worker_threads").Worker)(${JSON.stringify(thread)}, { eval: true })`;
  const run = new Process(process.execPath, ["--eval", program], { cwd });
  expect(await run.exited).toBe(0);
  expect(run.err).toContain("gets no signals in a worker thread");
});

it("refuses what it could not close", async () => {
  const copse = await connect(url);
  const part = { close: () => {} };
  expect(() => closeOnSignals([part] as never)).toThrow("must be a client");
  for (const parts of [part, [Promise.resolve(part)], [undefined]])
    expect(() => closeOnSignals(copse, parts as never)).toThrow("an array of objects with close()");
  expect(() => closeOnSignals(copse, [], { after: part as never })).toThrow("must be a function");
  await copse.close();
});
