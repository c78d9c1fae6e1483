/** The worker of the guide survives a stop, a kill, a broken lead, bugs, and a missing hub. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "copse/client";
import { transformWithOxc } from "vite";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { mayUseAsRoot } from "../support/machine.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";

const docs = join(root, "apps/docs");
const leading = /leading with token (\d+)\n/;
let data: string;
let hub: ServedHub;

beforeEach(async () => {
  data = temporaryFolder("worker");
  hub = await serve(data, await freePort(), "--log-level", "error");
});
afterEach(killAll);

async function startWorker(
  url = hub.url,
  step = "$&",
  by: string[] = [],
  timeoutMs = 15_000,
): Promise<Process> {
  const file = join(docs, "snippets/worker.ts");
  const { code } = await transformWithOxc(
    readFileSync(file, "utf8")
      .replace("await pause(100, null, { signal });", step)
      .replace("15_000", `${timeoutMs}`),
    file,
  );
  // Only the folder of the tests has the packages.
  const options = { cwd: join(root, "test"), env: { ...process.env, COPSE_URL: url } };
  const ready = `${code}\nconsole.log("ready as", process.pid);`;
  const [program, ...words] = [...by, process.execPath, "--input-type=module", "--eval", ready];
  const worker = new Process(program!, words, options);
  await worker.printed(/ready/);
  return worker;
}

async function tokenOf(worker: Process): Promise<number> {
  return Number((await worker.printed(leading))[1]);
}

it("hands over at SIGTERM, and is replaced after kill -9", async () => {
  const first = await startWorker();
  const tokens = [await tokenOf(first)];
  const second = await startWorker(hub.url, "$&", [], 4_000);
  first.child.kill("SIGTERM");
  expect([await first.exited, first.err]).toEqual([0, ""]);
  tokens.push(await tokenOf(second));
  const third = await startWorker();
  await second.kill9();
  tokens.push(await tokenOf(third));
  expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
});

it("records its step at SIGINT, and all its steps in one znode", async () => {
  const step = `globalThis.steps = (globalThis.steps ?? 0) + 1;
    if (steps === 3) process.kill(process.pid, "SIGINT");
    console.log("step"); await pause(100);`;
  const worker = await startWorker(hub.url, step);
  expect(await worker.exited).toBe(0);
  const client = await connect(hub.url);
  const { children } = await client.childrenWithStats("/app").finally(() => client.close());
  expect(children.map(({ stat }) => stat.version + 1)).toEqual([worker.out.match(/step/g)!.length]);
});

it("X13: ends at SIGTERM while the hub is down, also if it was never reachable", {
  tags: "full",
}, async () => {
  const leader = await startWorker();
  await leader.printed(leading);
  await hub.process.kill9();
  const waiting = await startWorker(`ws://127.0.0.1:${await freePort()}`);
  for (const { child } of [leader, waiting]) child.kill("SIGTERM");
  expect(await Promise.all([leader.exited, waiting.exited])).toEqual([0, 0]);
});

it("leads again after the hub was away for longer than its session", { tags: "full" }, async () => {
  const worker = await startWorker();
  await worker.printed(leading);
  await hub.process.kill9();
  await worker.printed(/SESSION_EXPIRED|OUTCOME_UNKNOWN|UNAVAILABLE/);
  const before = worker.out.length;
  await serve(data, hub.port, "--log-level", "error");
  await until(async () => leading.test(worker.out.slice(before)));
  expect(worker.child.exitCode).toBeNull();
});

it("ends its function when an outage has ended its session", async () => {
  // The write begins when the hub is down.
  const step = `const update = copse.update.bind(copse);
    copse.update = (...given) => update(...given).finally(() => console.log("write ended"));
    await new Promise((resolve) => copse.onState((state) => state === "suspended" && resolve()));`;
  const worker = await startWorker(hub.url, step, [], 2_000);
  await worker.printed(leading);
  await hub.process.kill9();
  await worker.printed(/write ended/, 10_000);
  await stop(worker);
  // The schedule's `onError` prints the outage once it has lasted for a session timeout.
  const others = worker.err.replace(/^CopseError: UNAVAILABLE: ws:[^}]*\}/m, "");
  expect(others).not.toMatch(/has not returned|\n +at /);
});

it("records a step of 30 s during which it got SIGTERM", { tags: "full" }, async () => {
  const step = `await pause(500); process.kill(process.pid, "SIGTERM");
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30_000);`;
  const worker = await startWorker(hub.url, step);
  expect(await worker.exited).toBe(0);
  expect((await copse(hub.url, "ls", "/app")).out).toContain("sent-");
});

/** Prints when its signal aborts. The clock is the same for all processes of a machine. */
const traced = (rest: string): string => `
  if (globalThis.last !== signal) {
    globalThis.last = signal;
    console.log("begun", process.hrtime.bigint() + "");
    signal.addEventListener("abort", () => console.log("aborted", process.hrtime.bigint() + ""));
  }
  ${rest}`;
const hangs = traced("await new Promise(() => {});");

function expectOneAtATime(...workers: Process[]): void {
  const events = workers
    .flatMap(({ out }) => [...out.matchAll(/(begun|aborted) (\d+)/g)])
    .sort((one, other) => Number(BigInt(one[2]!) - BigInt(other[2]!)))
    .map(([, event]) => event);
  expect(events.join(" ")).toMatch(/^begun aborted( begun aborted)+$/);
}

async function stop(worker: Process): Promise<void> {
  worker.child.kill("SIGTERM");
  expect(await worker.exited).toBe(0);
}

async function operator(): Promise<Copse> {
  const client = await connect(hub.url);
  onTestFinished(() => client.close());
  return client;
}

async function breakLead(client: Copse): Promise<void> {
  const [first] = (await client.children("/election/mail")).children.toSorted();
  await client.delete(`/election/mail/${first}`);
}

describe("with a function that", () => {
  it("waits in a Node timer, it survives a broken lead, and stops without an error", {
    tags: "full",
  }, async () => {
    const worker = await startWorker(hub.url, traced("await pause(60_000, null, { signal });"));
    await worker.printed(/begun/);
    await breakLead(await operator());
    await worker.printed(/aborted.*begun/s);
    await stop(worker);
    expect(worker.err).toBe("");
    expectOneAtATime(worker);
  });

  it("throws, a healthy worker takes over, and SIGTERM ends both", async () => {
    const failing = await startWorker(hub.url, traced('throw new Error("a bug");'));
    await failing.printed(/Error: a bug.*Error: a bug/s);
    const healthy = await startWorker(hub.url, traced("$&"));
    await healthy.printed(/begun/);
    await stop(failing);
    await stop(healthy);
    expect(healthy.out.match(/begun/g)).toHaveLength(1);
    expectOneAtATime(failing, healthy);
  });

  it("X13: hangs, it leads after SIGTERM until Ctrl-C", { tags: "full" }, async () => {
    const hung = await startWorker(hub.url, hangs);
    await hung.printed(/begun/);
    const next = await startWorker(hub.url, traced("$&"));
    hung.child.kill("SIGTERM");
    await hung.printed(/aborted/);
    const client = await operator();
    await until(async () => (await client.children("/election/mail")).children.length === 2);
    expect(next.out).not.toMatch(/begun/);
    hung.child.kill("SIGINT");
    expect(await hung.exited).toBe(130);
    await next.printed(/begun/);
    await stop(next);
    expectOneAtATime(hung, next);
  });

  for (const isBroken of [false, true])
    it(`hangs${isBroken ? " after a broken lead" : ""}, SIGTERM ends it after stopMs`, {
      tags: "full",
    }, async () => {
      const hung = await startWorker(hub.url, hangs);
      await hung.printed(/begun/);
      const next = await startWorker(hub.url, traced("$&"));
      if (isBroken) {
        await breakLead(await operator());
        await next.printed(/begun/);
      }
      await stop(hung);
      expect(hung.err).toContain("has not returned after 30000 ms");
      await next.printed(/begun/);
      await stop(next);
      // X6 excepts a broken lead: the successor may hear of it first.
      if (!isBroken) expectOneAtATime(hung, next);
    });
});

it("X13: ends at SIGTERM while the hub is frozen", { tags: "full" }, async () => {
  const worker = await startWorker();
  await worker.printed(leading);
  hub.process.child.kill("SIGSTOP");
  const begunAt = performance.now();
  await stop(worker);
  expect(worker.err).toContain("the hub is unreachable");
  // Up to half a session timeout until the client notices, and three seconds for the parts.
  expect(performance.now() - begunAt).toBeLessThan(13_000);
});

it("X13: ends at Ctrl-C during its stop as the main process of a container", async () => {
  mayUseAsRoot("a process namespace", ["unshare", "util-linux"]);
  const worker = await startWorker(hub.url, hangs, ["unshare", "--pid", "--kill-child"]);
  await worker.printed(/ready as 1\n.*begun/s);
  const { pid } = worker.child;
  const main = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"));
  process.kill(main, "SIGTERM");
  await worker.printed(/aborted/);
  process.kill(main, "SIGINT");
  expect(await worker.exited).toBe(130);
});

it("is the file that the guide shows", () => {
  const page = readFileSync(join(docs, "worker.md"), "utf8");
  expect(page).toContain("<!-- file: ./snippets/worker.ts");
});
