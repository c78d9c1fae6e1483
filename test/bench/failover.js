/**
 * Measures how long writes wait when the leader of three members is killed with -9, with serial
 * writers on every member. With `isSilent` the leader gets SIGSTOP instead, which closes no
 * connection, and is killed only after writes have resumed.
 *
 * Argument: JSON with folder, command, firstPort, rounds, isSilent. Prints JSON. Times are in ms.
 */

import { spawn } from "node:child_process";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { moduleOf } from "../support/module-of.js";

const { folder, command, firstPort, rounds, isSilent } = JSON.parse(process.argv[2]);
// The clients notice a silent member, so they are of the same build as the hub.
const { connect } = await import(moduleOf("copse/client", command));
const writers = 6;
const ids = [1, 2, 3];
const peers = ids.map((id) => `${id}=127.0.0.1:${firstPort + 100 + id}`).join(",");
const urls = ids.map((id) => `ws://127.0.0.1:${firstPort + id}`);
const members = new Map();

async function start(id) {
  const addresses = [
    "--listen",
    `127.0.0.1:${firstPort + id}`,
    "--peer-listen",
    `127.0.0.1:${firstPort + 100 + id}`,
  ];
  const flags = [
    "serve",
    "--id",
    String(id),
    ...addresses,
    "--peers",
    peers,
    "--data",
    join(folder, String(id)),
    "--log-level",
    "error",
  ];
  const child = spawn(process.execPath, [command, ...flags], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  members.set(String(id), child);
  child.stdout.resume();
  // A member that still replays its log would make the next pause longer.
  const isReady = () =>
    fetch(`http://127.0.0.1:${firstPort + id}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  while (!(await isReady())) {
    if (child.exitCode !== null) throw new Error(`member ${id} has ended`);
    await pause(50);
  }
}

await Promise.all(ids.map(start));
const clients = await Promise.all(
  Array.from({ length: writers }, (_, at) => connect([urls[at % 3], ...urls])),
);
await clients[0].create("/failover", "");
let writes = 0;
let answeredAt = performance.now();
let newestSentAt = 0;
let stallMs = 0;
let isOver = false;
const writing = clients.map(async (client) => {
  while (!isOver) {
    const sentAt = performance.now();
    await client.set("/failover", `${++writes}`);
    const now = performance.now();
    newestSentAt = Math.max(newestSentAt, sentAt);
    stallMs = Math.max(stallMs, now - answeredAt);
    answeredAt = now;
  }
});
const stalls = [];
/** Rounds with all writers at a silent leader count apart: the writers must notice the silence. */
const ownStalls = [];
for (let round = 0; round < rounds; round++) {
  await pause(1_000);
  const { leader } = await clients[0].ensemble();
  const stats = isSilent ? await Promise.all(clients.map((client) => client.stats())) : null;
  const areAllAtLeader = stats?.every(({ role }) => role === "leader");
  stallMs = 0;
  answeredAt = performance.now();
  const exited = new Promise((resolve) => members.get(leader).once("exit", resolve));
  members.get(leader).kill(isSilent ? "SIGSTOP" : "SIGKILL");
  // A parent gets no event when its child has stopped.
  await (isSilent ? pause(100) : exited);
  // A pause counts only when it ends.
  const goneAt = performance.now();
  do await pause(500);
  while (newestSentAt < goneAt);
  (areAllAtLeader ? ownStalls : stalls).push(Math.round(stallMs));
  members.get(leader).kill("SIGKILL");
  await exited;
  await start(Number(leader));
}
isOver = true;
await Promise.all(writing);
for (const client of clients) await client.close();
for (const child of members.values()) child.kill("SIGKILL");
for (const some of [stalls, ownStalls]) some.sort((a, b) => a - b);
console.log(
  JSON.stringify({
    rounds,
    writes,
    stallMsMedian: stalls[stalls.length >> 1],
    stallMsMax: stalls[stalls.length - 1],
    ...(isSilent && {
      roundsAllAtLeader: ownStalls.length,
      allAtLeaderMsMedian: ownStalls[ownStalls.length >> 1],
      allAtLeaderMsMax: ownStalls.at(-1),
    }),
  }),
);
