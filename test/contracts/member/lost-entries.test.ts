/** When a member takes itself for damaged, and the healthy cases that come closest. */
import { checkMark, markFile, writeMark } from "@copse/log";
import { message } from "@copse/raft";
import type { PeerFacts } from "@copse/replica";
import type { SimulatedMember } from "@copse/testing/simulation";
import { describe, expect, it } from "vitest";
import { memoryDisk } from "../../support/memory-disk.ts";
import { TimedHub } from "../../support/timed-hub.ts";

async function write(hub: TimedHub, times: number): Promise<void> {
  const client = await hub.connect(hub.leader);
  for (let count = 0; count < times; count++) await hub.until(client.set("/", String(times)));
  await hub.until(client.close());
}

async function start(hub: TimedHub, ...nodes: SimulatedMember[]): Promise<void> {
  for (const node of nodes) hub.ensemble.start(node);
  await hub.advance(5_000);
}

function crashAll({ ensemble }: TimedHub): void {
  for (const node of ensemble.nodes) ensemble.crash(node);
}

describe("a mark", () => {
  it("refuses only a shorter log of its own directory", async () => {
    const disk = memoryDisk();
    await new Promise((done) => disk.append(`${markFile}.tmp`, disk.encode(["torn"]), true, done));
    await new Promise((done) => writeMark(disk, "d", { index: 5 }, done));
    expect(() => checkMark(disk, "d", 4)).toThrow("had acknowledged entry 5");
    expect([checkMark(disk, "d", 5), checkMark(disk, "other", 0)]).toEqual([5, 0]);
    disk.truncate(markFile, 9);
    expect(checkMark(disk, "d", 0)).toBe(0);
  });

  it.each([
    ['"format":2', "Start the release"],
    ['"format":1,"peer":"2","isForked":true', "differ"],
  ])("with %s refuses any log", async (fields, reason) => {
    const disk = memoryDisk();
    const bytes = disk.encode([`{${fields},"directory":"d","index":1}`]);
    await new Promise((done) => disk.append(markFile, bytes, true, done));
    expect(() => checkMark(disk, "d", 9)).toThrow(reason);
  });
});

it("a peer's words halt a member only if they name its directory and an entry that it lacks", async () => {
  const hub = await new TimedHub().start();
  const [node] = hub.followers;
  const member = node.member!;
  const { lastIndex } = member.order;
  const halts = (facts: Partial<PeerFacts>): boolean => {
    member.hear({ ...hub.leader.member!.facts, ...facts }, false);
    return member.checks.some(({ why }) => why !== null);
  };
  const acknowledged = { [node.directory]: lastIndex + 1 };
  expect(halts({ acknowledged: { [node.directory]: lastIndex } })).toBe(false);
  expect(halts({ acknowledged: { former: lastIndex + 1 } })).toBe(false);
  expect(halts({ acknowledged, isEdge: true })).toBe(false);
  // The process ends only when the proof is stored.
  node.disk.hang(1_000);
  expect(halts({ acknowledged })).toBe(true);
  await write(hub, 1);
  expect([node.isUp, member.order.lastIndex, member.anonymousRead("/", "")]).toEqual([
    true,
    lastIndex,
    null,
  ]);
  await hub.advance(1_500);
  crashAll(hub);
  await start(hub, node);
  expect(node.isLost).toBe(true);
});

describe("an older copy, while another member lags,", () => {
  async function damagedHub() {
    const hub = await new TimedHub().start();
    // If two histories were linked, their messages would otherwise go back and forth in no time.
    hub.ensemble.linkDelayMs = () => 1;
    const [intact, [copied, lagging]] = [hub.leader, hub.followers];
    hub.ensemble.crash(lagging);
    await write(hub, 1);
    const copy = copied.disk.durableCopy();
    await write(hub, 10);
    hub.ensemble.crash(copied);
    copied.disk.restore(copy);
    return { hub, intact, copied, lagging };
  }

  it("is stopped by a leader that has lost its quorum meanwhile", async () => {
    const { hub, copied } = await damagedHub();
    await hub.advance(5_000);
    await start(hub, copied);
    expect(copied.isUp).toBe(false);
  });

  it("wins no election beside a member that has more, even if nobody can prove its loss", async () => {
    const { hub, intact } = await damagedHub();
    crashAll(hub);
    for (const node of hub.ensemble.nodes) hub.ensemble.start(node);
    await hub.advance(200);
    intact.pause(3_000);
    await hub.advance(8_000);
    expect(hub.leader.id).toBe(intact.id);
  });

  it.each([1, 30])(
    "that went on for %i writes is not linked with the intact member",
    async (writes) => {
      const { hub, intact, copied, lagging } = await damagedHub();
      crashAll(hub);
      await start(hub, copied, lagging);
      await write(hub, writes);
      await start(hub, intact);
      expect(intact.member!.peers.map(({ isUp }) => isUp)).toEqual([false, false]);
      expect(lagging.member!.refusal(intact.member!.facts)?.kind).toBe("other-history");
    },
  );
});

it("an entry with the same index and term, but another time, is of another history", async () => {
  const hub = await new TimedHub().start();
  await write(hub, 1);
  const { facts } = hub.leader.member!;
  const refusalAt = (time: number) =>
    hub.followers[0].member!.refusal({ ...facts, applied: { ...facts.applied!, time } });
  expect([refusalAt(facts.applied!.time!), refusalAt(1)?.kind]).toEqual([null, "other-history"]);
});

it("copies of all members together start", async () => {
  const hub = await new TimedHub().start();
  const { nodes } = hub.ensemble;
  await write(hub, 2);
  const copies = nodes.map(({ disk }) => disk.durableCopy());
  await write(hub, 100);
  for (const { member } of nodes) await hub.until(new Promise((done) => member!.markEnd(done)));
  crashAll(hub);
  for (const [at, { disk }] of nodes.entries()) disk.restore(copies[at]!);
  await start(hub, ...nodes);
  expect(nodes.map(({ member }) => member?.isServing)).toEqual([true, true, true]);
});

it("an only voter waits briefly for added members, and then serves without them", async () => {
  const hub = new TimedHub({ settings: { beginsAlone: true } });
  const first = hub.ensemble.node("1");
  await start(hub, first);
  await hub.until((await hub.connect(first)).reconfig({ add: [{ id: "2", peer: "host:2" }] }));
  crashAll(hub);
  hub.ensemble.start(first);
  await hub.advance(2_900);
  expect([first.member!.isServing, first.member!.anonymousRead("/", "")]).toEqual([false, null]);
  await hub.advance(300);
  expect(first.member!.isServing).toBe(true);
});

it("an only voter doesn't stand while it hears a leader, whose configuration must be newer", async () => {
  const hub = new TimedHub({ settings: { beginsAlone: true } });
  const first = hub.ensemble.node("1");
  await start(hub, first);
  const member = first.member!;
  const heartbeat = message("heartbeat", {}, 2, 1, member.order.term + 1);
  member.order.receive("2", { kind: "raft", message: heartbeat, touched: [] });
  await hub.advance(500);
  expect(member.order.coordinates).toBe(false);
  await hub.advance(3_000);
  expect(member.order.coordinates).toBe(true);
});
