/**
 * Common calls of a client at a follower, where two thirds of all clients are, beside ZooKeeper and
 * Redis. etcd is missing, because Go programs bypass the library that slows the disk.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "copse/client";
import { leads } from "./lone.js";
import { startCopse, startRedis, startZooKeeper } from "./systems.js";
import { compare } from "./workers.js";

/** `load` and `rival` are kinds of `worker-load.js`, and `on` names the rival's servers. */
const rows = [
  { title: "a lone set", loops: 1, load: "set", rival: "ZooKeeper's set", on: "zookeeper" },
  { title: "a lone lock", loops: 1, load: "oneLock", rival: "ZooKeeper's lock", on: "zookeeper" },
  {
    title: "one lock, nine clients",
    loops: 9,
    load: "oneLock",
    rival: "ZooKeeper's lock",
    on: "zookeeper",
  },
  {
    title: "connect, lock, close",
    loops: 1,
    load: "visit",
    rival: "ZooKeeper's visit",
    on: "zookeeper",
  },
  { title: "locks, 64 keys", loops: 64, load: "withLock", rival: "redlock", on: "redis" },
  { title: "jobs, 16 at once", loops: 16, load: "workQueue", rival: "BullMQ", on: "redis" },
];
const readCount = 300;

/** Returns the lines of a table. `builds` has the command of each build of copse, by name. */
export async function measureFollowers({ builds, hasZooKeeper, hasRedis, place, port, ...times }) {
  const folder = mkdtempSync(join(tmpdir(), "copse-bench-followers-"));
  const hubs = [];
  const rivals = {};
  try {
    for (const [name, command] of Object.entries(builds)) {
      const first = port + 200 + 100 * hubs.length;
      const hub = await startCopse(command, 3, join(folder, name), first, [], () => [], [], place);
      hubs.push({ ...(await leaderLast("copse", hub)), command });
    }
    if (hasZooKeeper)
      rivals.zookeeper = await leaderLast(
        "zookeeper",
        await startZooKeeper(3, folder, port, place),
      );
    if (hasRedis) rivals.redis = await startRedis(3, folder, port + 100, place);
    const names = Object.keys(builds);
    const ratios = names.map((name) => `${name} ÷ rival`);
    const lines = [[`a second, at a follower ${place.name}`, ...names, "rival", ...ratios]];
    for (const row of rows) lines.push(await measureRow(row, hubs, rivals[row.on], times));
    const stale = [];
    for (const hub of hubs) stale.push(await countStaleReads(hub));
    return [...lines, [`stale reads of ${readCount}`, ...stale, "", ...hubs.map(() => "")]];
  } finally {
    await Promise.all([...hubs, ...Object.values(rivals)].map(({ stop }) => stop()));
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function leaderLast(system, servers) {
  const roles = await Promise.all(servers.ports.map((port) => leads(system, port)));
  const leader = servers.ports[roles.indexOf(true)];
  return { ...servers, ports: [...servers.ports.filter((port) => port !== leader), leader] };
}

async function measureRow({ title, loops, load, rival }, hubs, rivalServers, times) {
  const loads = hubs.map((hub) => [load, hub]);
  if (rivalServers !== undefined) loads.push([rival, rivalServers]);
  const rates = (await compare(loads, [loops], times)).map(([{ ms }]) => 1_000 / ms);
  const own = rates.slice(0, hubs.length);
  if (rivalServers === undefined) return [title, ...own.map(Math.round), "", ...own.map(() => "")];
  return [title, ...rates.map(Math.round), ...own.map((rate) => (rate / rates.at(-1)).toFixed(2))];
}

/** Reads at a follower that miss the write which a client at the leader has just finished. */
async function countStaleReads({ ports }) {
  const reader = await connect(`ws://127.0.0.1:${ports[0]}`);
  const writer = await connect(`ws://127.0.0.1:${ports.at(-1)}`);
  await reader.create("/fresh");
  let stale = 0;
  for (let count = 0; count < readCount; count++) {
    await writer.set("/fresh", `${count}`);
    if ((await reader.get("/fresh")).data !== `${count}`) stale++;
  }
  await Promise.all([reader.close(), writer.close()]);
  return stale;
}
