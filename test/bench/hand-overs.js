/** A lock's hand-overs a second: ten contenders on three members, beside Curator on ZooKeeper. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as after } from "node:timers/promises";
import { cpuUs, zookeeperJars } from "./systems.js";

const contenders = 10;
const curatorJars = ["curator-client", "curator-framework", "curator-recipes", "guava"].map(
  (name) => `/usr/share/java/${name}.jar`,
);
const here = import.meta.dirname;

export function hasCurator() {
  return curatorJars.every((jar) => existsSync(jar));
}

/**
 * Starts contenders, which run only within `run`, so that systems can take turns and stay warm.
 * @param node flags of Node
 */
export function startContenders(system, { ports, pids }, node = []) {
  const jars = [...zookeeperJars, ...curatorJars].join(":");
  const [program, ...args] =
    system === "zookeeper"
      ? ["java", "-cp", jars, join(here, "Contenders.java")]
      : [process.execPath, ...node, join(here, "contenders.js")];
  const child = spawn(program, [...args, ports.join(","), `${contenders}`], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const lines = createInterface({ input: child.stdout });
  const ended = once(child, "exit").then(([code]) => {
    if (code !== null) throw new Error(`the contenders ended with ${code}`);
  });
  const look = async () => {
    const [line] = await Promise.race([once(lines, "line"), ended]);
    const members = pids.reduce((sum, pid) => sum + cpuUs(pid), 0);
    return { count: Number(line), ms: performance.now(), members, own: cpuUs(child.pid) };
  };
  return {
    pid: child.pid,
    async run(seconds) {
      child.kill("SIGCONT");
      await look();
      const from = await look();
      await after(seconds * 1_000);
      const to = await look();
      child.kill("SIGSTOP");
      const count = to.count - from.count;
      return {
        opsPerSecond: Math.round((count * 1_000) / (to.ms - from.ms)),
        serverCpuUs: Math.round((to.members - from.members) / count),
        clientCpuUs: Math.round((to.own - from.own) / count),
      };
    },
    end() {
      child.kill("SIGKILL");
      return ended;
    },
  };
}

/** Seconds. A longer turn could end the sessions of the others' stopped contenders. */
const warmingTurn = 2;

/**
 * Returns each system's round with the median rate. Rounds alternate between systems.
 * @param systems by name, each with three members
 */
export async function measureHandOvers(systems, { seconds, warmSeconds, rounds }) {
  const running = new Map();
  for (const [system, members] of systems) {
    if (system === "etcd" || (system === "zookeeper" && !hasCurator())) continue;
    running.set(system, { ...startContenders(system, members), results: [] });
    await running.get(system).run(warmingTurn);
  }
  for (let warmed = warmingTurn; warmed < warmSeconds; warmed += warmingTurn)
    for (const { run } of running.values()) await run(warmingTurn);
  for (let round = 0; round < rounds; round++)
    for (const { run, results } of running.values()) results.push(await run(seconds));
  const figures = {};
  for (const [system, { end, results }] of running) {
    await end();
    figures[system] = results.sort((a, b) => a.opsPerSecond - b.opsPerSecond)[rounds >> 1];
  }
  return figures;
}
