/**
 * `pnpm bench --nats` compares copse with NATS's KV over WebSocket, and with antietcd: puts, and
 * one key with many watchers. All clients run in this process, over the same WebSocket package; CPU
 * is that of the server, from /proc.
 *
 * copse syncs each write before it answers. antietcd writes to its disk twice a second and NATS
 * syncs every two minutes, so their puts are less safe.
 */

import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "copse/client";
import { WebSocket } from "ws";
import { documents } from "./documents.js";
import { accepts, cpuUs, startCopse, startNats } from "./systems.js";

const packages = ["@nats-io/nats-core@3", "@nats-io/jetstream@3", "@nats-io/kv@3", "antietcd@1"];
/** Each differs from the last, because antietcd reports no put without a change. */
const value = documents(1_024);
const inFlight = 64;
const round = (number) => Math.round(number * 10) / 10;

async function copseSystem(folder, port, command) {
  const { pids, stop } = await startCopse(command, 1, folder, port - 1);
  const open = () => connect(`ws://127.0.0.1:${port}`);
  const writer = await open();
  await writer.create("/x", value());
  const follow = async (onChange) => {
    const client = await open();
    client.observe(
      "/x",
      { scope: "node" },
      { state: () => {}, changes: onChange, failed: () => {} },
    );
    return client;
  };
  return { pid: pids[0], put: () => writer.set("/x", value()), follow, stop };
}

async function antietcdSystem(folder, port) {
  const app = join(folder, "node_modules/antietcd/antietcd-app.js");
  const flags = ["--ip", "127.0.0.1", "--port", port, "--persist_interval", 500];
  const child = spawn(process.execPath, [app, ...flags.map(String), "--data", "antietcd.gz"], {
    cwd: folder,
    stdio: "ignore",
  });
  while (!(await accepts(port))) await new Promise((resolve) => setTimeout(resolve, 50));
  const key = btoa("x");
  const agent = new Agent({ keepAlive: true });
  const headers = { "Content-Type": "application/json" };
  const asked = { port, method: "POST", path: "/v3/kv/put", agent, headers };
  const put = () =>
    new Promise((resolve, reject) => {
      const sent = request({ ...asked, host: "127.0.0.1" }, (response) => {
        if (response.statusCode !== 200) reject(new Error(`antietcd: ${response.statusCode}`));
        response.resume().on("end", resolve);
      });
      sent
        .on("error", reject)
        .end(JSON.stringify({ key, value: Buffer.from(value()).toString("base64") }));
    });
  await put();
  const follow = async (onChange) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}`);
    await new Promise((resolve, reject) => socket.on("open", resolve).on("error", reject));
    socket.on("message", (text) => {
      if (JSON.parse(text).result?.events !== undefined) onChange();
    });
    socket.send(JSON.stringify({ create_request: { key } }));
    return socket;
  };
  return { pid: child.pid, put, follow, stop: () => child.kill("SIGKILL") };
}

async function natsSystem(folder, port) {
  const load = createRequire(join(folder, "package.json"));
  const { wsconnect } = load("@nats-io/nats-core");
  const { Kvm } = load("@nats-io/kv");
  globalThis.WebSocket ??= WebSocket;
  const { pids, stop } = await startNats(folder, port - 1);
  const open = async () => {
    const connection = await wsconnect({ servers: `ws://127.0.0.1:${port}` });
    return { connection, kv: await new Kvm(connection).create("bench") };
  };
  const { kv } = await open();
  await kv.put("x", value());
  const follow = async (onChange) => {
    const own = await open();
    const changes = await own.kv.watch({ key: "x", include: "updates" });
    (async () => {
      for await (const _ of changes) onChange();
    })();
    return own.connection;
  };
  return {
    pid: pids[0],
    put: () => kv.put("x", value()),
    follow,
    stop,
  };
}

async function rate(work, lanes, ms) {
  const end = performance.now() + ms;
  let done = 0;
  const lane = async () => {
    for (; performance.now() < end; done++) await work();
  };
  const from = performance.now();
  await Promise.all(Array.from({ length: lanes }, lane));
  return { perSecond: (done / (performance.now() - from)) * 1_000, done };
}

/** @param command of copse */
export async function runNats({ command, isQuick, port }) {
  const folder = mkdtempSync(join(tmpdir(), "copse-nats-"));
  writeFileSync(join(folder, "package.json"), '{ "private": true }\n');
  mkdirSync(join(folder, "copse"));
  const install = spawnSync(
    "npm",
    ["install", "--no-audit", "--no-fund", "--ignore-scripts", ...packages],
    { cwd: folder, encoding: "utf8" },
  );
  if (install.status !== 0) throw new Error(install.stderr);
  const systems = {
    copse: await copseSystem(join(folder, "copse"), port, command),
    "NATS KV": await natsSystem(folder, port + 10),
    antietcd: await antietcdSystem(folder, port + 20),
  };
  const [ms, followers, changes] = isQuick ? [1_000, 100, 20] : [4_000, 500, 100];
  const figures = {};
  const measure = async (name, what, work) => {
    const { pid } = systems[name];
    const from = cpuUs(pid);
    const { perSecond, done } = await work();
    figures[`${what}: ${name}`] =
      `${Math.round(perSecond).toLocaleString("en")}/s, ${round((cpuUs(pid) - from) / done)} µs of CPU`;
  };
  for (const name of Object.keys(systems)) await rate(systems[name].put, inFlight, ms / 2);
  for (const lanes of [1, inFlight]) {
    for (const name of Object.keys(systems)) {
      await measure(name, `put 1 KiB, ${lanes} under way`, () =>
        rate(systems[name].put, lanes, ms),
      );
    }
  }
  for (const [name, { follow, put }] of Object.entries(systems)) {
    let heard = 0;
    for (let count = 0; count < followers; count++) await follow(() => heard++);
    await new Promise((resolve) => setTimeout(resolve, 500));
    heard = 0;
    await measure(name, `1 KiB to ${followers} that watch`, async () => {
      const from = performance.now();
      for (let change = 1; change <= changes; change++) {
        await put();
        while (heard < change * followers) await new Promise((resolve) => setImmediate(resolve));
      }
      return { perSecond: (heard / (performance.now() - from)) * 1_000, done: heard };
    });
  }
  for (const { stop } of Object.values(systems)) await stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  return figures;
}
