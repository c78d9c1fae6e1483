/** In each set-up, each kind of process is stopped, killed and frozen. No lock or write is lost. */
// @module-tag full

import { readFileSync } from "node:fs";
import { setTimeout as after } from "node:timers/promises";
import { afterAll, describe, expect, it } from "vitest";
import { startEdge } from "../../support/edge.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { playScene, sessionTimeoutMs, untilReady } from "../../support/failure-scene.ts";
import { killAll, oneProcess, type Process } from "../../support/processes.ts";

interface Stage {
  readonly urls: readonly string[];
  readonly pid: number;
  /** The servers whose clients must keep their connections. */
  readonly staying?: readonly string[];
}

const pidOf = ({ process }: { readonly process: Process }) => process.child.pid!;

async function builtIn(who: "leader" | "follower"): Promise<Stage> {
  const hub = await EnsembleProcesses.start(3);
  return { urls: hub.urls, pid: pidOf(await hub[who]()) };
}

async function onEtcd(who: "leader" | "follower" | "etcd's leader" | "node"): Promise<Stage> {
  const etcd = await EtcdProcesses.start(3);
  const leader = await etcd.leader();
  const node = etcd.members.find((one) => (one === leader) === (who === "etcd's leader"))!;
  // Members begin with the first endpoint.
  etcd.members.sort((one, other) => Number(other === node) - Number(one === node));
  const hub = await EnsembleProcesses.start(3, { etcd });
  const isMember = who === "leader" || who === "follower";
  return { urls: hub.urls, pid: pidOf(isMember ? await hub[who]() : node) };
}

async function withLocalEdges(who: "member" | "edge"): Promise<Stage> {
  const hub = await EnsembleProcesses.start(3, { flags: ["--edges", "2"] });
  const pid = pidOf(await hub.leader());
  const edge = Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"), 10);
  return { urls: hub.urls, pid: who === "member" ? pid : edge };
}

async function withEdges(who: "member" | "inner" | "outer"): Promise<Stage> {
  const hub = await EnsembleProcesses.start(3, { flags: oneProcess });
  const member = await hub.follower();
  const feeders = new Set([member, ...hub.members].map(({ id }) => hub.peerAddress(id)));
  const [inner, spare] = [await startEdge([...feeders]), await startEdge([...feeders])];
  const outer = await startEdge([inner.peer, spare.peer]);
  const edges = [inner, outer, spare];
  for (const edge of edges) await untilReady(edge);
  const struck = { member, inner, outer }[who];
  const urls = edges.map(({ url }) => url);
  return { urls, pid: pidOf(struck), staying: urls.filter((url) => url !== struck.url) };
}

const stages: Record<string, () => Promise<Stage>> = {
  "built-in, the leader": () => builtIn("leader"),
  "built-in, a follower": () => builtIn("follower"),
  "etcd, the coordinator": () => onEtcd("leader"),
  "etcd, another member": () => onEtcd("follower"),
  "etcd, its leader": () => onEtcd("etcd's leader"),
  "etcd, another node": () => onEtcd("node"),
  "--edges, the member": () => withLocalEdges("member"),
  "--edges, an edge": () => withLocalEdges("edge"),
  "copse edge, the feeding member": () => withEdges("member"),
  "copse edge, a feeding edge": () => withEdges("inner"),
  "copse edge, an edge": () => withEdges("outer"),
};
const signals = ["SIGTERM", "SIGKILL", "SIGSTOP"] as const;
const table: Record<string, object> = {};

afterAll(() => {
  console.log(`the longest write, in ms: ${JSON.stringify(table, null, 1)}`);
});

describe.each(Object.entries(stages))("%s", (name, setUp) => {
  afterAll(killAll);

  // The three scenes mostly wait, so they run side by side, each with a hub of its own.
  it("is stopped, killed and frozen", async () => {
    if (name.startsWith("etcd") && !hasEtcd("failures on etcd")) return;
    const hubs: Stage[] = [];
    for (const _ of signals) hubs.push(await setUp());
    const play = async (signal: NodeJS.Signals, at: number) => {
      const { urls, pid, staying = [] } = hubs[at]!;
      const { dropped, longestWriteMs } = await playScene(urls, 40, async () => {
        // News of the edges spreads in rounds of a second.
        await after(3_000);
        process.kill(pid, signal);
        await after(sessionTimeoutMs + 1_000);
      });
      table[name] = { ...table[name], [signal]: longestWriteMs };
      expect(staying.filter((url) => dropped.has(url))).toEqual([]);
    };
    const outcomes = await Promise.allSettled(signals.map(play));
    const failures = outcomes.flatMap((one, at) =>
      one.status === "rejected" ? `${signals[at]}: ${one.reason}` : [],
    );
    expect(failures).toEqual([]);
  });
});
