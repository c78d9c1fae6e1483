/**
 * Progress on disks and links that are slow, but work. No message is lost here.
 *
 * - P1: no connected client loses its session, or even its connection.
 * - P2: a call takes a small multiple of the syncs and round trips that it needs.
 * - P3: members repeat few txns.
 */
import type { Copse } from "@copse/client";
import { World } from "@copse/testing/simulation";
import { TimedHub } from "../support/timed-hub.ts";
import { violate } from "./checkers/invariants.ts";

const runMs = 30_000;
/** A sync may queue behind another, and the log may begin a new segment first. */
const neededTimesMax = 4;
/** A commit may be learned from the next heartbeat. */
const heartbeatMs = 100;
const repeatedShareMax = 0.02;

export async function runProgress(seed: number): Promise<{ readonly failure: string | null }> {
  const world = new World(seed);
  const { random } = world;
  const hub = new TimedHub({
    world,
    members: random.pick([1, 3, 3, 5]),
    sessionTimeoutMs: 15_000,
    // Otherwise clients and the lead would leave the slow members, which other tests show.
    settings: { toleratesSlowMembers: true },
  });
  const { ensemble } = hub;
  try {
    await hub.start();
    const minority = ensemble.nodes
      .filter((node) => node !== hub.leader)
      .slice(0, ensemble.nodes.length >> 1);
    if (random.chance(0.3)) for (const node of minority) ensemble.crash(node);
    const running = ensemble.nodes.filter(({ isUp }) => isUp);
    const servers = [...running, await hub.startEdge(random.pick(running))];
    const clients: Copse[] = [];
    // Each server also has an idle client, which only its pings keep alive.
    for (const server of [...servers, ...servers]) clients.push(await hub.connect(server));
    const sessions = clients.map(({ sessionId }) => sessionId);
    const { dialled } = ensemble.clients;

    const syncMs = random.pick([5, 400, 1_200, 2_500]);
    const oneWayMs = random.pick([0.5, 20, 150]);
    for (const { disk } of running) {
      const ms = syncMs * random.pick([0.01, 1, 1]);
      disk.delayMs = () => ms * random.between(0.8, 1);
    }
    ensemble.linkDelayMs = () => oneWayMs;
    // One sync, and round trips from an edge to its feeder, on to the leader, and to a majority.
    const neededMs = syncMs + 3 * 2 * oneWayMs;
    const callers = clients.slice(0, servers.length);
    const calls = (
      await hub.until(Promise.all(callers.map((one) => keepCalling(hub, one))))
    ).flat();

    const where = `with syncs of ${syncMs} ms and links of ${oneWayMs} ms`;
    const areKept = sessions.every((id) => hub.leader.member!.tree.sessions.has(id!));
    if (!areKept || ensemble.clients.dialled > dialled)
      violate("P1", `a client lost its ${areKept ? "connection" : "session"} ${where}`);
    const longestMs = Math.max(...calls);
    if (longestMs > neededTimesMax * neededMs + heartbeatMs)
      violate("P2", `a call took ${Math.round(longestMs)} ms ${where}`);
    if (hub.repeats > calls.length * repeatedShareMax)
      violate("P3", `${hub.repeats} txns were repeated for ${calls.length} calls ${where}`);
    return { failure: null };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}

/** Returns the milliseconds of each call; infinity for a call that failed. */
async function keepCalling({ world }: TimedHub, copse: Copse): Promise<number[]> {
  const { random } = world;
  const timesMs: number[] = [];
  const timed = async (call: Promise<unknown>): Promise<void> => {
    const from = world.now;
    await call.then(
      () => timesMs.push(world.now - from),
      () => timesMs.push(Number.POSITIVE_INFINITY),
    );
  };
  for (const end = world.now + runMs; world.now < end;) {
    const calls = random.chance(0.3)
      ? [copse.get("/", { linearizable: true })]
      : Array.from({ length: random.pick([1, 1, 5]) }, () => copse.set("/", "x"));
    await Promise.all(calls.map(timed));
    await new Promise<void>((resolve) => world.after(random.between(0, 1_000), resolve));
  }
  return timesMs;
}
