/**
 * A lock for each key beside redlock, and a work queue beside BullMQ. Redis runs with
 * `appendfsync always`, so every system has synced a write before it answers.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { peerLibraries } from "../support/peer-libraries.js";
import { leads } from "./lone.js";
import { cpuUs, startRedis } from "./systems.js";

async function startLoad(kind, { ports, pids, command }) {
  const child = fork(join(import.meta.dirname, "worker-load.js"), [
    JSON.stringify({ kind, ports, command }),
  ]);
  const ended = once(child, "exit").then(([code]) => {
    if (code !== null) throw new Error(`the load ${kind} ended with ${code}`);
  });
  const answer = async () => (await Promise.race([once(child, "message"), ended]))[0];
  const look = () => [
    performance.now(),
    pids.reduce((sum, pid) => sum + cpuUs(pid), 0),
    cpuUs(child.pid),
  ];
  await answer();
  return {
    async run(loops, seconds) {
      const from = look();
      child.send({ loops, seconds });
      const answered = await answer();
      // A load that times only a part of its round has no figures of CPU.
      if (answered.count) return { ms: answered.ms / answered.count, servers: NaN, client: NaN };
      const [ms, servers, client] = look().map((figure, at) => (figure - from[at]) / answered);
      return { ms, servers, client };
    },
    end: () => child.kill("SIGKILL"),
  };
}

/** Returns each load's median round for each number of loops. Rounds alternate between loads. */
export async function compare(loads, loopCounts, { seconds, warmSeconds, rounds }) {
  const running = await Promise.all(loads.map(([kind, servers]) => startLoad(kind, servers)));
  for (const { run } of running) await run(loopCounts.at(-1), warmSeconds);
  const medians = running.map(() => []);
  for (const loops of loopCounts) {
    const results = running.map(() => []);
    for (let round = 0; round < rounds; round++)
      for (const [at, { run }] of running.entries()) results[at].push(await run(loops, seconds));
    for (const [at, all] of results.entries())
      medians[at].push(all.sort((one, other) => one.ms - other.ms)[rounds >> 1]);
  }
  for (const { end } of running) end();
  return medians;
}

export async function withServers(
  { begin, port, hasRedis, hasEarlier },
  members,
  redises,
  measure,
) {
  const folder = mkdtempSync(join(tmpdir(), "copse-bench-redis-"));
  const hub = await begin("copse", members, port);
  const redis = hasRedis ? await startRedis(redises, folder, port + 100) : null;
  const earlier = hasEarlier ? await begin("earlier", members, port + 200) : null;
  try {
    return await measure(hub, redis, earlier);
  } finally {
    await Promise.all([hub.end(), redis?.stop(), earlier?.end()]);
    rmSync(folder, { recursive: true, force: true });
  }
}

const isStarted = ([, servers]) => servers !== null;
const titleOf = ([kind, , build]) => (build === undefined ? kind : `${kind}, ${build}`);
const rateAndCpu = ({ ms, servers, client }) => [1_000 / ms, servers, client].map(Math.round);
const shown = (result) => rateAndCpu(result).map((figure) => (Number.isNaN(figure) ? "" : figure));

/** Returns the lines of a table. */
export async function measureLocks(options) {
  const lines = [
    [
      "a new key for each lock",
      "servers",
      "alone, ms",
      "64 at once, a second",
      "µs of servers",
      "µs of the client",
    ],
  ];
  for (const members of [3, 1])
    await withServers(options, members, members, async (hub, redis, earlier) => {
      const loads = [
        ["withLock", hub],
        ["reservation", hub],
        ["two sets", hub],
        ["withLock", earlier, "earlier"],
        ["redlock", redis],
      ].filter(isStarted);
      for (const [at, [alone, many]] of (await compare(loads, [1, 64], options)).entries())
        lines.push([titleOf(loads[at]), members, alone.ms.toFixed(2), ...rateAndCpu(many)]);
    });
  return lines;
}

/** Makes the first Redis server the primary of the others. Its writes don't wait for them. */
async function replicate({ ports: [primary, ...replicas] }) {
  const Redis = peerLibraries()("ioredis");
  const clients = replicas.map((port) => new Redis(port, "127.0.0.1"));
  for (const client of clients) await client.replicaof("127.0.0.1", primary);
  for (const client of clients) {
    while (!(await client.info("replication")).includes("master_link_status:up")) await pause(100);
    client.disconnect();
  }
}

/** The load connects to the first port, as BullMQ does to the primary. */
async function leaderFirst(hub) {
  if (hub === null) return null;
  const roles = await Promise.all(hub.ports.map((port) => leads("copse", port)));
  const leader = hub.ports[roles.indexOf(true)];
  return { ...hub, ports: [leader, ...hub.ports.filter((port) => port !== leader)] };
}

export async function measureGroups(options) {
  const kinds = [
    "",
    ", backlog",
    ", backlog in 1 000 groups",
    ", 1 000 groups",
    ", 10 000 groups",
    ", groups behind 100 000 jobs of a busy group",
  ];
  return withServers(options, 1, 1, async (hub, redis, earlier) => {
    const loads = [
      ...kinds.flatMap((kind) => [
        [`workQueue${kind}`, hub],
        [`workQueue${kind}`, earlier, "earlier"],
      ]),
      ["GroupMQ, 1 000 groups", redis],
    ].filter(isStarted);
    const results = await compare(loads, [16], options);
    const lines = results.map(([result], at) => [titleOf(loads[at]), ...shown(result)]);
    return [
      ["jobs on one server, 16 loops", "a second", "µs of the server", "µs of the client"],
      ...lines,
    ];
  });
}

export async function measureJobs(options) {
  const lines = [["jobs", "servers", "loops", "a second", "µs of servers", "µs of the client"]];
  for (const members of [3, 1])
    await withServers(options, members, members, async (started, redis, startedEarlier) => {
      const [hub, earlier] = [await leaderFirst(started), await leaderFirst(startedEarlier)];
      const measure = async (all, loopCounts) => {
        const loads = all.filter(isStarted);
        for (const [at, results] of (await compare(loads, loopCounts, options)).entries())
          for (const [row, result] of results.entries()) {
            lines.push([titleOf(loads[at]), members, loopCounts[row], ...shown(result)]);
          }
      };
      const beside = (what) => [
        [`workQueue${what}`, hub],
        [`workQueue${what}`, earlier, "earlier"],
        [`BullMQ${what}`, redis],
      ];
      if (redis !== null) await replicate(redis);
      await measure([...beside(""), ["workQueue behind 10 000 retries", hub]], [16]);
      await measure(beside(", backlog"), [16, 256, 900]);
      await measure(beside(", bulk"), [1]);
    });
  return lines;
}
