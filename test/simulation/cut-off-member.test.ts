/** A member that is cut off does not use up the time that a client has to resume its session. */
// @module-tag ci

import { Copse } from "@copse/client";
import { noFaults, SimulatedEnsemble, World } from "@copse/testing/simulation";
import { expect, it } from "vitest";

const sessionTimeoutMs = 10_000;
const seeds = [1, 2, 3, 4, 5];

/** Idle clients of one member, spread over the time between two pings, behind a plain balancer. */
async function startHub(seed: number, role: "leader" | "follower", timeoutMs = sessionTimeoutMs) {
  const world = new World(seed);
  const advance = (ms: number) => world.run(world.now + ms);
  const refusals: string[] = [];
  const ensemble = new SimulatedEnsemble(world, 3, noFaults, {
    turned: () => {},
    sent: () => {},
    toServer: () => {},
    toClient: (_, text) => void (text.includes("UNAVAILABLE") && refusals.push(text)),
  });
  for (const node of ensemble.nodes) ensemble.start(node);
  const look = (): void => {
    ensemble.lookAtLinks();
    world.after(5_000, look);
  };
  await advance(500);
  look();
  await advance(6_500);
  const leader = ensemble.nodes.find(({ member }) => member!.order.coordinates)!.id;
  const ids = ensemble.nodes.map(({ id }) => id);
  const own = ids.find((id) => (id === leader) === (role === "leader"))!;
  const others = ids.filter((id) => id !== own);
  const clients: Copse[] = [];
  for (let count = 0; count < 20; count++) {
    const ports = ensemble.clientPorts(1);
    // The first attempt to resume reaches the same member again.
    const turns = [own, own, ...others];
    let dials = 0;
    const transport: typeof ports.transport = (_, events) =>
      ports.transport(`ws://member-${turns[dials++ % turns.length]}/v1`, events);
    clients.push(
      new Copse(["ws://hub"], { sessionTimeoutMs: timeoutMs, ports: { ...ports, transport } }),
    );
    await advance(timeoutMs / 3 / 20);
  }
  await advance(300);
  expect(new Set(clients.map(({ state }) => state))).toEqual(new Set(["connected"]));
  const sessions = clients.map(({ sessionId }) => sessionId);
  const lost = () => clients.filter(({ sessionId }, at) => sessionId !== sessions[at]).length;
  const cut = (peers: readonly string[]): void => {
    for (const peer of peers) {
      ensemble.cut(own, peer, false);
      ensemble.cut(peer, own, false);
    }
  };
  return { ensemble, advance, leader, others, refusals, cut, lost };
}

it.each([
  [10_000, "follower", "all others"],
  // It looks like an election, so this member refuses only after S16's time.
  [15_000, "follower", "the leader"],
  [10_000, "leader", "all others"],
] as const)(
  "[S2] no session of %i ms is lost if its %s is cut off from %s",
  async (timeoutMs, role, from) => {
    for (const seed of seeds) {
      const hub = await startHub(seed, role, timeoutMs);
      hub.cut(from === "the leader" ? [hub.leader] : hub.others);
      await hub.advance(timeoutMs);
      expect(hub.lost(), `seed ${seed}`).toBe(0);
    }
  },
);

it("[S2] a resume waits for the election after a leader's crash", async () => {
  const hub = await startHub(1, "follower");
  hub.ensemble.crash(hub.ensemble.node(hub.leader));
  hub.ensemble.clients.drop(null);
  await hub.advance(sessionTimeoutMs);
  expect([hub.lost(), hub.refusals]).toEqual([0, []]);
});

it("[S2] a resume waits for the election after a leader has frozen", async () => {
  for (const seed of seeds) {
    const hub = await startHub(seed, "follower");
    hub.ensemble.node(hub.leader).pause(2 * sessionTimeoutMs);
    await hub.advance(1_000);
    hub.ensemble.clients.drop(null);
    await hub.advance(sessionTimeoutMs);
    expect([hub.lost(), hub.refusals], `seed ${seed}`).toEqual([0, []]);
  }
});

it.each(["leader", "follower"] as const)(
  "[S2] a %s accepts resumes again when the cut has ended",
  async (role) => {
    const hub = await startHub(1, role);
    hub.cut(hub.others);
    await hub.advance(1_200);
    hub.ensemble.heal();
    await hub.advance(3_000);
    hub.refusals.length = 0;
    hub.ensemble.clients.drop(null);
    await hub.advance(sessionTimeoutMs);
    expect([hub.lost(), hub.refusals]).toEqual([0, []]);
  },
);
