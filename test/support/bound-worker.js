/** A worker that holds a lock, and then does what each line of its input says. */
import { execSync, spawn } from "node:child_process";
import { pbkdf2 } from "node:crypto";
import { writeSync } from "node:fs";
import { createInterface } from "node:readline";
import { open } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { lock } from "copse/recipes/lock";
import { workQueue } from "copse/recipes/work-queue";

const { urls, path, binding = {}, tokens, execPath, ...options } = JSON.parse(process.argv[2]);
if (tokens)
  options.auth = () => [
    { scheme: "token", credential: tokens.length > 1 ? tokens.shift() : tokens[0] },
  ];
if (options.keep) options.keep = { load: () => null, save: (saved) => (key = saved) };
if (execPath) process.execPath = execPath;
const copse = open(urls, options);
const say = (line) => writeSync(1, `${line}\n`);
let held;
let key;
let thread;
process.on("worker", (started) => (thread = started));

const { emit } = process;
const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(ms));

function block(ms) {
  const end = performance.now() + Number(ms);
  while (performance.now() < end && !held.signal.aborted) sleep(20);
}

function save(ms) {
  sleep(ms);
  if (held.isHeld) say(`saved at ${Date.now()}`);
  void copse.create(`${path}-saved`, "", { guard: held.guard });
}

const actions = {
  lock: async () => {
    held = await lock(copse, path);
    held.signal.addEventListener("abort", () => say(`aborted at ${Date.now()}`));
  },
  take: () => workQueue(copse, `${path}-jobs`).take(),
  block,
  /** Fills Node's thread pool for minutes. */
  hash: (count) => {
    for (let at = 0; at < count; at++) pbkdf2("password", "salt", 1e6, 64, "sha512", () => {});
  },
  follow: (followed) =>
    new Promise((resolve) =>
      copse.store(followed).subscribe((value) => value && resolve(say(`follows ${value.length}`))),
    ),
  idle: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  suspended: () =>
    new Promise((resolve) => copse.onState((state) => state === "suspended" && resolve())),
  key: () => say(`key ${JSON.stringify(key)}`),
  mark: () => say("marked"),
  chunks: async (ms) => {
    for (let chunk = 0; chunk < 8; chunk++) {
      block(ms / 8);
      await new Promise(setImmediate);
    }
  },
  /** Another task releases the lock in the middle of a batch. */
  batch: async (ms) => {
    for (let step = 1; ; step++) {
      sleep(ms);
      say(`step ${step}`);
      if (step === 1) void held.close();
      await new Promise(setImmediate);
    }
  },
  /** A pause of 0 is one turn of the event loop. */
  steps: async (count, ms, pauseMs) => {
    for (let step = 0; step < Number(count); step++) {
      sleep(ms);
      await (pauseMs === "0" ? new Promise(setImmediate) : actions.idle(pauseMs));
    }
  },
  release: () => void held.close(),
  enter: () => copse.create(`${path}-own`, "", { ephemeral: true }),
  leave: () => void copse.delete(`${path}-own`).catch(() => {}),
  want: (ms) => void lock(copse, `${path}-wanted`, { waitMs: Number(ms) }).catch(() => {}),
  /** A write that nobody awaits. It deletes a znode, but releases nothing. */
  post: () => {
    const ops = ["create", "delete"].map((op) => ({ op, path: `${path}-posted` }));
    copse.multi(ops, { guard: held.guard }).then(() => say("posted"), say);
  },
  /** Blocks as soon as the next connect is sent, so that its reply is old when it is read. */
  blockInConnect: (ms) =>
    new Promise((resolve) => {
      const { stringify } = JSON;
      JSON.stringify = (value) => {
        if (value.op === "connect" && value.id > 1) resolve();
        return stringify(value);
      };
    }).then(() => sleep(ms)),
  client: async (name, watchdog) => {
    const client = open(urls, options);
    await lock(client, `${path}-${name}`);
    await bindToProcess(client, { watchdog: true });
    await bindToProcess(client, { watchdog: watchdog === "true" });
  },
  rebind: () => bindToProcess(copse),
  spawn: () => say(`child ${spawn("sleep", ["60"], { stdio: "ignore" }).pid}`),
  drain: () => process.on("SIGTERM", () => say("draining")),
  die: () => process.kill(process.pid, "SIGKILL"),
  fillHeap: () => {
    for (const kept = []; ;) kept.push(new Array(100_000).fill(0));
  },
  /** As the guide's worker does after SIGTERM. */
  stopping: () => copse.onState((state) => state === "suspended" && void copse.close()),
  saveAtExit: (ms) => process.on("exit", () => save(ms)),
  /** As a library that has kept `process.emit` from before the binding. */
  unwrap: () => {
    process.emit = emit;
  },
  /** As `signal-exit`, whose handlers run after the listeners. */
  saveInLibrary: (ms) => {
    process.on("SIGHUP", () => {});
    process.emit = (...event) => {
      const isHeard = emit.apply(process, event);
      if (event[0] === "exit") save(ms);
      return isHeard;
    };
  },
  exitAtExit: () => process.on("exit", () => process.exit(4)),
  exec: (ms) => execSync(`sleep ${ms / 1_000}`),
  write: () => copse.multi([], { guard: held.guard }),
  exit: () => process.exit(3),
  throw: () => setImmediate(() => JSON.parse("a bug")),
  reject: () => void Promise.reject(new Error("a bug")),
  stopThread: () => thread.terminate(),
  close: () => copse.close(),
};

async function main() {
  if (binding !== null) await bindToProcess(copse, binding);
  for await (const line of createInterface({ input: process.stdin })) {
    say(`begins ${line}`);
    for (const [action, ...terms] of line.split(", ").map((step) => step.split(" ")))
      await actions[action](...terms);
    say(`after ${line}: ${held.isHeld ? "held" : "lost"}`);
  }
}
void main();
