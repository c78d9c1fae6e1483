/** A member with slow links or a hanging disk does not slow the hub, and equal members stay put. */
// @module-tag ci

import type { Copse } from "@copse/client";
import type { SimulatedMember } from "@copse/testing/simulation";
import { describe, expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { TimedHub, type TimedHubOptions } from "../support/timed-hub.ts";

const minuteMs = 60_000;

/** Links take 0.5 ms in each direction, and syncs 1.5 ms. */
async function startHub(options?: TimedHubOptions): Promise<TimedHub> {
  const hub = new TimedHub(options);
  hub.ensemble.linkDelayMs = () => 0.5;
  for (const { disk } of hub.ensemble.nodes) disk.delayMs = () => 1.5;
  return hub.start();
}

function moveAway(hub: TimedHub, { id }: SimulatedMember, oneWayMs: number): void {
  hub.ensemble.linkDelayMs = (from, to) => (from === id || to === id ? oneWayMs : 0.5);
}

const write = (copse: Copse, data = ""): Promise<unknown> => copse.set("/", data);

const faultsOf = ({ member }: SimulatedMember): string[] =>
  member!.checks.flatMap(({ why }) => why ?? []);

describe("a leader that is far from the others", () => {
  it.each([35, 150, 300])("by %d ms hands over within a minute, under writes", async (ms) => {
    const hub = await startHub();
    const copse = await hub.connect(hub.followers[0]);
    moveAway(hub, hub.leader, ms);
    expect(await hub.time(() => write(copse))).toBeGreaterThan(2 * ms);
    for (let count = 0; count < 300; count++) {
      void write(copse);
      await hub.advance(100);
    }
    expect(await hub.time(() => write(copse))).toBeLessThan(5);
    expect(hub.traced("hand-over-for-speed")).toMatchObject([
      { to: hub.leader.id, commitMs: 2 * ms + 1.5, expectedMs: 2.5 },
    ]);
  });

  it("hands over among five voters", async () => {
    const hub = await startHub({ members: 5 });
    const { leader } = hub;
    moveAway(hub, leader, 35);
    await hub.advance(30_000);
    expect(hub.leader.id).not.toBe(leader.id);
  });

  it.each([
    { why: "the gain is below 10 ms", farMs: 5, nearMs: 0.5 },
    { why: "the gain is below a half", farMs: 35, nearMs: 20 },
  ])("stays if $why", async ({ farMs, nearMs }) => {
    const hub = await startHub();
    const { id } = hub.leader;
    hub.ensemble.linkDelayMs = (from, to) => (from === id || to === id ? farMs : nearMs);
    await hub.advance(minuteMs);
    expect(hub.leader.id).toBe(id);
  });

  it("stays if that never lasts 20 seconds", async () => {
    const hub = await startHub();
    const { leader } = hub;
    for (let round = 0; round < 4; round++) {
      moveAway(hub, leader, 35);
      await hub.advance(19_000);
      moveAway(hub, leader, 0.5);
      await hub.advance(1_000);
    }
    expect(hub.leader.id).toBe(leader.id);
  });

  it("stays while its load may be the reason", { tags: "full" }, async () => {
    const hub = await startHub();
    const { leader } = hub;
    const copse = await hub.connect(leader);
    moveAway(hub, leader, 35);
    for (let count = 0; count < 100; count++) {
      void write(copse, "x".repeat(800_000));
      await hub.advance(300);
    }
    expect(hub.leader.id).toBe(leader.id);
  });

  it("waits ten minutes after another member's hand-over", { tags: "full" }, async () => {
    const hub = await startHub();
    moveAway(hub, hub.leader, 35);
    await hub.advance(30_000);
    moveAway(hub, hub.leader, 35);
    await hub.advance(9.9 * minuteMs);
    expect(hub.traced("hand-over-for-speed")).toHaveLength(1);
    await hub.advance(minuteMs);
    expect(hub.traced("hand-over-for-speed")).toHaveLength(2);
  });

  it("stays if an operator chose it, until it is remote", { tags: "full" }, async () => {
    const hub = await startHub();
    const [far] = hub.followers;
    moveAway(hub, far, 35);
    await hub.until((await hub.connect(far)).reconfig({ lead: far.id }));
    await hub.advance(11 * minuteMs);
    expect(hub.leader.id).toBe(far.id);
    moveAway(hub, far, 150);
    await hub.advance(30_000);
    expect(hub.leader.id).not.toBe(far.id);
  });

  it.each([0, 1] as const)("passes over follower %d if that lags behind", async (at) => {
    const hub = await startHub();
    const { leader, followers } = hub;
    hub.ensemble.linkDelayMs = (from, to, sent) => {
      const isAppend = sent.kind === "raft" && sent.message.kind === "append";
      if (isAppend && to === followers[at].id) return 2 * minuteMs;
      return from === leader.id || to === leader.id ? 35 : 0.5;
    };
    for (let count = 0; count < 1_100; count++) leader.member!.order.propose("");
    await hub.advance(30_000);
    expect(hub.traced("hand-over-for-speed")).toMatchObject([{ to: followers[1 - at]!.id }]);
  });

  it.each([0, 1] as const)("passes over follower %d if that is drained", async (at) => {
    const hub = await startHub();
    const { leader, followers } = hub;
    await hub.until((await hub.connect(leader)).reconfig({ drain: [followers[at].id] }));
    moveAway(hub, leader, 35);
    await hub.advance(30_000);
    expect(hub.traced("hand-over-for-speed")).toMatchObject([{ to: followers[1 - at]!.id }]);
  });
});

it.each([0, 1] as const)("a planned stop passes over follower %d if that is far", async (at) => {
  const hub = await startHub();
  const { leader, followers } = hub;
  moveAway(hub, followers[at], 35);
  await hub.advance(6_525);
  leader.member!.handOver();
  await hub.advance(500);
  expect(hub.leader.id).toBe(followers[1 - at]!.id);
});

it("`tolerateSlowMembers` keeps the leader and the clients where they are", async () => {
  const hub = await startHub({ settings: { toleratesSlowMembers: true } });
  const { leader, followers } = hub;
  for (const far of [leader, followers[0]]) {
    moveAway(hub, far, 150);
    await hub.advance(40_000);
    expect(hub.leader.id).toBe(leader.id);
    expect(faultsOf(far)).toEqual([]);
  }
});

describe("a follower", () => {
  it("with slow links sends its clients elsewhere, until the links recover", async () => {
    const hub = await startHub();
    const [slow] = hub.followers;
    const copse = await hub.connect(slow);
    const { sessionId } = copse;
    moveAway(hub, slow, 150);
    await hub.advance(30_000);
    expect(faultsOf(slow)).toEqual([
      expect.stringMatching(/other members takes 300 ms.*tolerateSlowMembers/),
    ]);
    expect(await hub.time(() => write(copse))).toBeLessThan(5);
    expect(copse.sessionId).toBe(sessionId);
    const { paces } = await hub.until(copse.stats());
    expect(paces?.find(({ member }) => member === slow.id)).toMatchObject({
      diskMs: 1.5,
      linksMs: { [hub.leader.id]: 300 },
      commitMs: 301.5,
    });
    moveAway(hub, slow, 0.5);
    await hub.advance(2_000);
    expect(faultsOf(slow)).toEqual([]);
  });

  it("with slow links accepts a new client that knows only its URL, and then moves it", async () => {
    const hub = await startHub();
    const [slow] = hub.followers;
    moveAway(hub, slow, 150);
    await hub.advance(30_000);
    const copse = await hub.connect(slow);
    expect(await hub.time(() => write(copse))).toBeGreaterThan(300);
    await hub.advance(4_000);
    expect(await hub.time(() => write(copse))).toBeLessThan(5);
  });

  it("with slow links keeps a session that can reach no other member", async () => {
    const hub = await startHub();
    const [slow] = hub.followers;
    const copse = hub.clientVia(() => slow);
    await hub.until(copse.connected());
    const { sessionId } = copse;
    moveAway(hub, slow, 150);
    while (hub.world.now < 2 * minuteMs) await hub.until(copse.get("/", { linearizable: true }));
    expect(faultsOf(slow)).toHaveLength(1);
    await hub.until(write(copse));
    expect(copse.sessionId).toBe(sessionId);
    expect(hub.ensemble.clients.dialled).toBe(3);
  });

  it("with slow links stays ready as an observer", async () => {
    const hub = await startHub({ members: 4 });
    const [far] = hub.followers;
    const copse = await hub.connect(hub.leader);
    await hub.until(copse.reconfig({ add: [{ id: far.id, role: "observer" }] }));
    moveAway(hub, far, 150);
    await hub.advance(30_000);
    expect(faultsOf(far)).toEqual([]);
  });

  it("with slow links serves again when another member is down", async () => {
    const hub = await startHub();
    const [slow, other] = hub.followers;
    moveAway(hub, slow, 150);
    await hub.advance(30_000);
    expect(faultsOf(slow)).toHaveLength(1);
    hub.ensemble.crash(other);
    await hub.advance(1_000);
    expect(faultsOf(slow)).toEqual([]);
  });

  it("at another site keeps its clients", async () => {
    const hub = await startHub();
    moveAway(hub, hub.followers[0], 50);
    await hub.advance(minuteMs);
    expect(hub.traced("limping")).toEqual([]);
  });

  it("with a slow disk answers without waiting for that disk", async () => {
    const hub = await startHub();
    const [slow] = hub.followers;
    slow.disk.delayMs = () => 50;
    const copse = await hub.connect(slow);
    for (let count = 0; count < 40; count++) await hub.until(write(copse));
    await hub.advance(1_000);
    expect(await hub.time(() => write(copse))).toBeLessThan(5);
  });
});

describe("a leader whose disk hangs", () => {
  it("hands over after ten seconds, says why, and catches up when the disk returns", async () => {
    const hub = await startHub();
    const { leader } = hub;
    const copse = await hub.connect(leader);
    leader.disk.hang(30_000);
    await hub.until(write(copse));
    await hub.advance(9_000);
    expect(hub.leader.id).toBe(leader.id);
    await hub.advance(2_000);
    expect(hub.traced("hand-over-for-disk")).toMatchObject([{ to: hub.leader.id }]);
    expect(faultsOf(leader)).toEqual([expect.stringContaining("its disk has not answered")]);
    expect(await hub.time(() => write(copse))).toBeLessThan(5);
    await hub.advance(22_000);
    expect(faultsOf(leader)).toEqual([]);
    expect(leader.member!.tree.zxid).toBe(hub.leader.member!.tree.zxid);
  });

  it("keeps only a limited amount of unsynced entries", async () => {
    const hub = await startHub();
    const { leader } = hub;
    const copse = await hub.connect(hub.followers[0]);
    const before = leader.member!.order.lastIndex;
    leader.disk.hang(20_000);
    let longestMs = 0;
    for (let count = 0; count < 120; count++) {
      longestMs = Math.max(longestMs, await hub.time(() => write(copse, "x".repeat(1_000_000))));
      await hub.advance(20);
    }
    expect(longestMs).toBeLessThan(2_000);
    expect(leader.member!.order.lastIndex - before).toBeLessThan(70);
    await hub.advance(30_000);
    expect(leader.member!.tree.zxid).toBe(hub.leader.member!.tree.zxid);
  });

  it("stays if the others could not commit without it", async () => {
    const hub = await startHub();
    const { leader, followers } = hub;
    leader.disk.hang(30_000);
    hub.ensemble.crash(followers[0]);
    await hub.advance(20_000);
    expect(hub.traced("disk-stalled")).not.toEqual([]);
    expect(hub.leader.id).toBe(leader.id);
  });
});

it("disks that are all very slow cause no hand-over", async () => {
  const hub = await startHub();
  const { leader } = hub;
  const copse = await hub.connect(leader);
  for (const { disk } of hub.ensemble.nodes) disk.delayMs = () => 9_500;
  for (let count = 0; count < 4; count++) await hub.until(write(copse));
  await hub.advance(30_000);
  leader.disk.delayMs = () => 11_000;
  await hub.until(write(copse));
  await hub.advance(30_000);
  expect(hub.traced("disk-stalled")).not.toEqual([]);
  expect(hub.traced("hand-over-for-disk")).toEqual([]);
});

// `test:full` simulates a day, in eight parts.
it.each([0.2, 1, 3, 10, 20, 50, 100, 150])(
  "equal but noisy members, %d ms apart, cause no hand-over and keep their clients",
  async (typicalMs) => {
    const hub = await startHub();
    const { random } = hub.world;
    const noisy = (ms: number): number =>
      ms * random.between(0.5, 2) + (random.chance(0.05) ? random.between(0, 100) : 0);
    hub.ensemble.linkDelayMs = () => noisy(typicalMs);
    for (const { disk } of hub.ensemble.nodes) disk.delayMs = () => noisy(5);
    const copse = await hub.connect(hub.leader);
    while (hub.world.now < sized(2, 60) * minuteMs) {
      await hub.until(write(copse));
      random.pick(hub.ensemble.nodes).pause(random.between(0, 200));
      await hub.advance(random.between(0, 10_000));
    }
    expect(hub.traced("elected")).toHaveLength(1);
    expect(hub.traced("limping")).toEqual([]);
  },
);

describe("a member that is paused for 400 ms of every 408", () => {
  async function starve(hub: TimedHub, nodes: readonly SimulatedMember[]): Promise<void> {
    for (let count = 0; count < 75; count++) {
      for (const node of nodes) node.pause(400);
      await hub.advance(408);
    }
  }

  it("gives up the lead and its clients, until it runs again", async () => {
    const hub = await startHub();
    const { leader } = hub;
    await starve(hub, [leader]);
    expect(hub.leader.id).not.toBe(leader.id);
    expect(faultsOf(leader)).toEqual([expect.stringContaining("starved")]);
    await hub.advance(5_000);
    expect(faultsOf(leader)).toEqual([]);
  });

  it("keeps both if the others are no better", async () => {
    const hub = await startHub();
    await starve(hub, hub.ensemble.nodes);
    expect([...hub.traced("hand-over-for-speed"), ...hub.traced("limping")]).toEqual([]);
  });
});
