/** What a member replays and keeps in memory, counted in entries and not in time. */
import type { Copse } from "@copse/client";
import { noFaults, type SimulatedMember } from "@copse/testing/simulation";
import { digestOf } from "@copse/tree";
import { describe, expect, it, vi } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

const kept = ({ member }: SimulatedMember) =>
  member!.order.raft.log.lastIndex - member!.order.raft.log.firstIndex + 1;

async function overwrite(hub: TimedHub, copse: Copse, count: number, bytes = 1_000) {
  for (let at = 0; at < count; at++) await hub.until(copse.set("/a", `${at}`.padEnd(bytes, "x")));
}

async function started(members: number, faults: Partial<typeof noFaults>) {
  const hub = await new TimedHub({ members, faults }).start();
  const copse = await hub.connect(hub.leader);
  await hub.until(copse.create("/a"));
  return { hub, copse, leader: hub.leader, ensemble: hub.ensemble };
}

async function expectCaughtUp(hub: TimedHub, node: SimulatedMember) {
  await hub.advance(15_000);
  expect(digestOf(node.member!.tree)).toBe(digestOf(hub.leader.member!.tree));
}

describe("a start", () => {
  async function replayed(hub: TimedHub) {
    const { leader, ensemble } = hub;
    await hub.advance(100);
    ensemble.crash(leader);
    ensemble.start(leader);
    return leader.member!.recovered.entries;
  }

  it("replays at most 20 000 lone writes, also if it was restarted in between", {
    tags: "ci",
  }, async () => {
    const { hub, copse } = await started(1, { snapshotLogBytes: 1e9 });
    await overwrite(hub, copse, 19_000, 1);
    expect(await replayed(hub)).toBeGreaterThan(19_000);
    await overwrite(hub, copse, 1_100, 1);
    expect(await replayed(hub)).toBeLessThan(200);
  });

  it("counts the txns of a batch", { tags: "full" }, async () => {
    const { hub, copse, leader } = await started(1, { snapshotLogBytes: 1e9 });
    for (let batch = 0; batch < 404; batch++)
      await hub.until(Promise.all(Array.from({ length: 500 }, () => copse.set("/a", ""))));
    const { index } = leader.member!.tree;
    expect(index).toBeLessThan(4_000);
    expect(await replayed(hub)).toBeLessThan(index / 5);
  });

  it("replays no more than fits in the heap", async () => {
    const { hub, copse } = await started(1, { heapBytes: 100_000 });
    await overwrite(hub, copse, 200);
    expect(await replayed(hub)).toBeLessThan(70);
  });
});

it.each([
  [50, 0],
  [200, 1],
])("a follower that has missed %i writes needs %i snapshots", async (writes, snapshots) => {
  const sizes = { ...noFaults.sizes, tailUnits: 20_000 };
  const { hub, copse, leader, ensemble } = await started(3, { sizes });
  const [away] = hub.followers;
  ensemble.crash(away);
  await overwrite(hub, copse, writes);
  leader.member!.openSnapshot((_file, _zxid, close) => close());
  await hub.advance(100);
  ensemble.start(away);
  await expectCaughtUp(hub, away);
  expect(hub.traced("snapshot-installed")).toHaveLength(snapshots);
});

it("[C17] a tight heap shortens the log, and a follower still catches up", {
  tags: "ci",
}, async () => {
  const { hub, copse, leader, ensemble } = await started(3, { heapBytes: 1e6 });
  const [away] = hub.followers;
  ensemble.crash(away);
  await overwrite(hub, copse, 100);
  await hub.advance(100);
  expect(kept(leader)).toBeGreaterThan(100);
  leader.member!.submit({ kind: "heap", isTight: true });
  await hub.advance(100);
  expect(kept(leader)).toBeLessThan(20);
  ensemble.linkDelayMs = (_from, to) => (to === away.id ? 100 : 0);
  ensemble.start(away);
  for (let round = 0; round < 20; round++) {
    await overwrite(hub, copse, 20);
    await hub.advance(100);
  }
  await expectCaughtUp(hub, away);
  expect(hub.traced("snapshot-installed")).toHaveLength(1);
});

describe("a snapshot that replaces a large state", () => {
  const faults = { heapBytes: 1e6, sizes: { ...noFaults.sizes, tailUnits: 0 } };

  async function receiving(kind: string) {
    const { hub, copse, leader, ensemble } = await started(3, faults);
    const node = kind === "an edge" ? await hub.startEdge(leader) : hub.followers[0];
    for (const path of ["/b", "/c"]) await hub.until(copse.create(path, "x".repeat(150_000)));
    await hub.advance(100);
    const before = node.member!.tree.zxid;
    ensemble.cut(leader.id, node.id, true);
    await hub.advance(31_000);
    await overwrite(hub, copse, 4, 150_000);
    let isSent = false;
    ensemble.linkDelayMs = (_from, _to, message) => {
      isSent ||= message.kind === "end";
      return message.kind === "end" ? 100 : 0;
    };
    const adopt = vi.spyOn(node.member!.tree, "adopt");
    ensemble.heal();
    await hub.world.run(hub.world.now + 10_000, () => isSent);
    expect([isSent, node.member!.tree.zxid]).toEqual([true, before]);
    return { hub, node, leader, ensemble, adopt };
  }

  it.each(["a member", "an edge"])(
    "is loaded after %s has dropped its own",
    { tags: "ci" },
    async (kind) => {
      const { hub, node, adopt } = await receiving(kind);
      await expectCaughtUp(hub, node);
      expect(adopt.mock.calls.map(([tree]) => tree.find("/b") !== undefined)).toEqual([
        false,
        true,
      ]);
    },
  );

  it.each([false, true])(
    "loses nothing if it breaks off (crash: %s)",
    { tags: "ci" },
    async (crashes) => {
      const { hub, node, leader, ensemble } = await receiving("a member");
      ensemble.cut(leader.id, node.id, true);
      if (crashes) ensemble.crash(node);
      ensemble.start(node);
      await hub.advance(1_000);
      expect(node.member!.tree.find("/b")).toBeDefined();
      ensemble.heal();
      await expectCaughtUp(hub, node);
    },
  );
});
