/**
 * A lock for each key beside redlock, and a work queue beside BullMQ. Redis runs with
 * `appendfsync always`, so every system has synced a write before it answers.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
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
      const count = await answer();
      const [ms, servers, client] = look().map((figure, at) => (figure - from[at]) / count);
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

export function measureJobs(options) {
  return withServers(options, 3, 1, async (hub, redis, earlier) => {
    const loads = [
      ["workQueue", hub],
      ["workQueue behind 10 000 retries", hub],
      ["workQueue", earlier, "earlier"],
      ["BullMQ", redis],
    ].filter(isStarted);
    const results = await compare(loads, [16], options);
    return [
      ["jobs put and done, 16 loops", "servers", "a second", "µs of servers", "µs of the client"],
      ...results.map(([result], at) => [
        titleOf(loads[at]),
        loads[at][1].ports.length,
        ...rateAndCpu(result),
      ]),
    ];
  });
}
