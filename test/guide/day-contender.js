/**
 * A user of the ordinary day. It keeps locks all day, takes turns at a shared lock and a shared
 * reservation, and logs what it believes. A line of input blocks it for that many milliseconds.
 */
import { readFileSync, writeSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { connect } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { tryLock, withLock } from "copse/recipes/lock";
import { reservations } from "copse/recipes/reservations";

const {
  name,
  keeps,
  isBound,
  blockMs = 0,
  takesTurns = true,
  tokenFile = "reports.token",
} = JSON.parse(process.argv[2]);
const auth = () => [{ scheme: "token", credential: readFileSync(tokenFile, "utf8").trim() }];
const copse = await connect(process.env.COPSE_URL, { auth, name, sessionTimeoutMs: 15_000 });
const log = (line) => writeSync(1, `${JSON.stringify({ name, ...line })}\n`);
const kept = new Map();

/** The time is read first, so the lock was still held at that time. */
function look(path, held, at = Date.now()) {
  if (held.isHeld) log({ holds: path, token: held.token, at });
}

function lookAtAll() {
  for (const [path, held] of kept) look(path, held);
}

function block(ms) {
  for (const end = Date.now() + ms; Date.now() < end; lookAtAll())
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
}

/** It polls, because `copse status` rightly fails for a waiter that never gets its lock. */
async function keep(path) {
  const held = await tryLock(copse, path).catch(console.error);
  if (!held) return void setTimeout(keep, 500, path);
  kept.set(path, held);
  look(path, held);
  held.signal.addEventListener("abort", () => log({ lost: path, why: held.signal.reason.message }));
}

async function takeTurn() {
  const at = Date.now();
  await withLock(copse, "/locks/turns", async (held) => {
    look("turns", held);
    const options = { guard: held.guard, sequential: true, parents: true };
    const { path } = await copse.create("/jobs/day/write-", name, options);
    look("turns", held);
    log({ wrote: path, at });
  });
}

async function reserve() {
  const [seats, until] = [reservations(copse, "/locks/seats"), Date.now() + 4_500];
  const token = await seats.take("12A", { owner: name, ttlMs: 5_000 });
  if (token === null) return;
  for (const ms of [20, 0]) {
    const at = Date.now();
    look("seat", { token, isHeld: at < until }, at);
    await pause(ms);
  }
  await seats.release("12A", { owner: name });
}

if (isBound) await bindToProcess(copse);
process.once("SIGTERM", () => copse.close().then(() => process.exit()));
setInterval(lookAtAll, 200);
let orderedMs = 0;
process.stdin.on("data", (ms) => (orderedMs = Number(ms)));
for (const path of keeps) void keep(path);
for (;;) {
  if (takesTurns) await takeTurn().then(reserve).catch(console.error);
  if (orderedMs > 0) log({ blocks: orderedMs });
  block(orderedMs || blockMs);
  orderedMs = 0;
  await pause(400);
}
