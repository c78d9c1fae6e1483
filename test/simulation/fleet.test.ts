/** A whole fleet keeps its locks when it changes members, although each handshake takes time. */
import { Copse, type Transport } from "@copse/client";
import { openReader } from "@copse/client/reader";
import type { SimulatedMember } from "@copse/testing/simulation";
import { describe, expect, it } from "vitest";
import { SimulatedFleet } from "../support/simulated-fleet.ts";
import { TimedHub } from "../support/timed-hub.ts";

/** `known` begins with the leader, which gets all clients. */
async function start(members = 3) {
  const hub = await new TimedHub({ members }).start();
  const known = [hub.leader, ...hub.ensemble.nodes.filter((node) => node !== hub.leader)];
  return { hub, fleet: new SimulatedFleet(hub), leader: hub.leader, known };
}

describe("a killed member's holders", () => {
  it.each([
    ["all URLs", 100, 3],
    ["one URL, and learn the others", 100, 1],
  ])("dial a busy hub about once, if they know %s", { tags: "ci" }, async (_, count, urls) => {
    const { hub, fleet, leader, known } = await start();
    await fleet.hold(count, known.slice(0, urls));
    fleet.handshakeMs = 30;
    hub.ensemble.crash(leader);
    const before = hub.traced("client-connected").length;
    await hub.advance(7_000);
    expect([fleet.lost, hub.traced("client-connected").length - before]).toEqual([0, count]);
    expect((fleet.handshakes - count) / count).toBeLessThan(1.2);
  });

  it("still get past a silent member", { tags: "ci" }, async () => {
    const { hub, fleet, leader, known } = await start(5);
    await fleet.hold(40, known);
    fleet.silent.add(known[1]!.id);
    hub.ensemble.crash(leader);
    await hub.advance(7_000);
    expect(fleet.lost).toBe(0);
  });

  it.each([
    ["given", 5],
    ["learned", 1],
  ])("spread over the %s URLs", { tags: "ci" }, async (_, urls) => {
    const { hub, fleet, leader, known } = await start(5);
    await fleet.hold(80, known.slice(0, urls));
    hub.ensemble.crash(leader);
    await hub.advance(1_000);
    const counts = known.slice(1).map((node) => hub.ensemble.connectionsOf(node));
    expect(counts.reduce((sum, count) => sum + count)).toBe(80);
    expect(Math.max(...counts)).toBeLessThan(35);
  });
});

it("a silent member's holders get past a second silent member", { tags: "ci" }, async () => {
  const { hub, fleet, known } = await start(5);
  const [, lost, second] = known;
  await fleet.hold(40, [lost!, ...known.filter((node) => node !== lost)]);
  for (const { id } of [lost!, second!]) fleet.silent.add(id);
  await hub.advance(8_000);
  expect(fleet.lost).toBe(0);
});

it("a killed member's readers spread, with WebSockets and without", async () => {
  const { hub, known } = await start(5);
  const urls = known.map(({ id }) => `ws://member-${id}`);
  const reached = { auto: new Set<string>(), http: new Set<string>() };
  const readers = Array.from({ length: 120 }, (_, at) => {
    const transport = at % 6 === 0 ? "http" : "auto";
    const reader = openReader(urls, { ports: hub.ensemble.clientPorts(1), transport });
    reader.store("/").subscribe(() => {});
    return { reader, transport } as const;
  });
  await hub.advance(2_000);
  const readersOf = (node: SimulatedMember) =>
    readers.filter(({ reader }) => reader.status.get().endpoint.includes(`member-${node.id}`));
  const moving = readersOf(known[0]!);
  hub.ensemble.crash(known[0]!);
  await hub.advance(6_000);
  for (const { reader, transport } of moving) reached[transport].add(reader.status.get().endpoint);
  expect([reached.auto.size, reached.http.size]).toEqual([4, 4]);
});

describe("a member that goes", () => {
  /** The server's loop, without its deadline. Returns milliseconds. */
  async function stop(hub: TimedHub, fleet: SimulatedFleet, node: SimulatedMember) {
    const from = hub.world.now;
    node.member!.handOver();
    fleet.shut.add(node.id);
    while (node.member!.dismiss(200, true) > 0) await hub.advance(100);
    return hub.world.now - from;
  }

  it.each(["stops", "is drained"])(
    "and %s sends sessions only as fast as the others take them, and pages last",
    { tags: "ci" },
    async (how) => {
      const { hub, fleet, leader, known } = await start();
      await fleet.visit(20, known);
      await fleet.hold(250, known);
      const operator = await hub.connect(known[1]!);
      const left: boolean[] = [];
      for (const copse of fleet.clients)
        copse.onState((state) => state === "suspended" && left.push(copse.sessionId !== null));
      fleet.handshakeMs = 45;
      if (how === "stops") await stop(hub, fleet, leader);
      else await hub.until(operator.reconfig({ drain: [leader.id] }));
      await hub.advance(9_000);
      expect([fleet.lost, hub.ensemble.connectionsOf(leader)]).toEqual([0, 0]);
      expect([left.length, left.indexOf(false)]).toEqual([270, 250]);
    },
  );

  it("speeds up while the others are quick", { tags: "ci" }, async () => {
    const { hub, fleet, leader, known } = await start();
    await fleet.hold(250, known);
    expect(await stop(hub, fleet, leader)).toBeLessThanOrEqual(300);
  });

  it.each([
    ["has few clients", 3, 200, 0],
    ["is the only member", 1, 210, 100],
    ["has lost its peers", 3, 210, 100],
    ["has clients that reach no other", 3, 210, 1_100],
  ])("doesn't wait if it %s", { tags: "ci" }, async (what, members, count, msMax) => {
    const { hub, fleet, leader, known } = await start(members);
    await fleet.hold(count, known);
    for (const node of known) fleet.shut.add(node.id);
    if (what.includes("lost")) for (const node of known.slice(1)) hub.ensemble.crash(node);
    await hub.advance(10);
    expect(await stop(hub, fleet, leader)).toBeLessThan(msMax + 1);
  });

  it("doesn't wait once its peers have been silent for a second", { tags: "ci" }, async () => {
    const { hub, fleet, leader, known } = await start();
    fleet.sessionTimeoutMs = 30_000;
    await fleet.hold(210, known);
    for (const { id } of known.slice(1)) {
      fleet.shut.add(id);
      hub.ensemble.cut(id, leader.id, false);
      hub.ensemble.cut(leader.id, id, false);
    }
    expect(await stop(hub, fleet, leader)).toBeLessThan(1_500);
  });

  it("doesn't wait long if only a few of its clients reach another", { tags: "ci" }, async () => {
    const { hub, fleet, leader, known } = await start();
    await fleet.hold(250, known);
    for (const [at, copse] of fleet.clients.entries()) if (at % 5 > 0) fleet.stranded.add(copse);
    expect(await stop(hub, fleet, leader)).toBeLessThan(1_500);
  });

  it("doesn't wait if all members stop", { tags: "ci" }, async () => {
    const { hub, fleet, known } = await start();
    await fleet.hold(210, known);
    const [first, ...others] = known;
    for (const node of others) await stop(hub, fleet, node);
    expect(await stop(hub, fleet, first!)).toBeLessThan(500);
  });
});

it("[W8] a new leader makes no client read the members again, but a removal does", async () => {
  const { hub, leader, known } = await start();
  const watch = async (urlsOnly: boolean, request: object) => {
    const events: unknown[] = [];
    const socket = hub.ensemble.clientPorts(1).transport(`ws://member-${known[1]!.id}/v1`, {
      opened: () => {
        socket.send(JSON.stringify({ id: 1, op: "connect", readOnly: true, urlsOnly }));
        socket.send(JSON.stringify({ id: 2, path: "/copse/config", ...request }));
      },
      received: (text) => events.push(...[JSON.parse(text)].flat().filter(({ path }) => path)),
      closed: () => {},
    });
    await hub.advance(10);
    return events;
  };
  const watchers = [
    await watch(true, { op: "get", watch: true }),
    await watch(false, { op: "get", watch: true }),
    await watch(true, { op: "addWatch", mode: "persistent" }),
  ];
  const ports = hub.ensemble.clientPorts(1);
  let reads = 0;
  const transport: Transport = (url, events) => {
    const socket = ports.transport(url, events);
    const send = (text: string): void => {
      if (text.includes("/copse/config")) reads++;
      socket.send(text);
    };
    return { ...socket, send };
  };
  const copse = new Copse([`ws://member-${known[1]!.id}`], { ports: { ...ports, transport } });
  await hub.until(copse.connected());
  hub.ensemble.crash(leader);
  await hub.advance(1_000);
  expect([reads, ...watchers.map((events) => events.length > 0)]).toEqual([1, false, true, true]);
  await hub.until(copse.reconfig({ remove: [leader.id] }));
  await hub.advance(1_000);
  expect([reads, watchers[0]!.length]).toEqual([2, 1]);
});
