/** A hub with slow disks or links keeps its sessions, and adds no work. */
import type { Copse } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { describe, expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { TimedHub } from "../support/timed-hub.ts";
import { runProgress } from "./progress.ts";

const write = (copse: Copse, data = ""): Promise<unknown> => copse.set("/", data);

it("keeps sessions, answers in time and repeats little, on slow disks and links", {
  tags: "ci",
}, async () => {
  const failures: string[] = [];
  for (let seed = 1; seed <= sized(12, 135); seed++) {
    const { failure } = await runProgress(seed);
    if (failure !== null) failures.push(`seed ${seed}: ${failure}`);
  }
  expect(failures).toEqual([]);
});

describe("[S8] a ping", () => {
  it.each(["follower", "leader"])(
    "does not wait for the %s's disk, but a read does",
    { tags: "ci" },
    async (who) => {
      const hub = await new TimedHub({ sessionTimeoutMs: 10_000 }).start();
      const { leader, followers } = hub;
      hub.ensemble.crash(followers[1]);
      const servers = [leader, followers[0], await hub.startEdge(followers[0])];
      const clients = servers.map((server) => hub.client(server));
      const locks = await hub.until(
        Promise.all(clients.map((one, at) => lock(one, `/lock-${at}`))),
      );
      (who === "leader" ? leader : followers[0]).disk.hang(25_000);
      const written = write(clients[0]!, "new");
      await hub.advance(100);
      const reads = Promise.allSettled(clients.map((one) => one.get("/", { linearizable: true })));
      expect(await hub.time(() => reads)).toBeGreaterThan(9_000);
      await hub.until(written);
      expect(locks.map(({ signal }) => signal.aborted)).toEqual([false, false, false]);
    },
  );

  it("is not answered by a member that has missed the end of its session", async () => {
    const hub = await new TimedHub({ sessionTimeoutMs: 1_500 }).start();
    const [behind] = hub.followers;
    const copse = hub.clientVia(() => behind);
    const held = await hub.until(lock(copse, "/lock"));
    const operator = await hub.connect(hub.leader);
    hub.ensemble.linkDelayMs = (_from, to, sent) =>
      to === behind.id && sent.kind === "raft" && sent.message.kind === "append" ? 60_000 : 1;
    await hub.until(operator.endSession(copse.sessionId!));
    await hub.advance(1_010);
    expect(held.signal.aborted).toBe(true);
  });
});

describe("a slow hub", () => {
  it.each([2_500, 20_000])("answers a write after one sync of %d ms", async (ms) => {
    const hub = await new TimedHub().start();
    const copse = await hub.connect(hub.followers[0]);
    for (const { disk } of hub.ensemble.nodes) disk.delayMs = () => ms;
    expect(await hub.time(() => write(copse))).toBeLessThan(ms + 200);
    expect(hub.repeats).toBe(ms < 15_000 ? 0 : 1);
  });

  it("repeats few of 128 large writes, although its log refuses some", {
    tags: "full",
  }, async () => {
    const hub = await new TimedHub().start();
    const clients: Copse[] = [];
    while (clients.length < 128) clients.push(await hub.connect(hub.followers[0]));
    for (const { disk } of hub.ensemble.nodes) disk.delayMs = () => 2_500;
    const writes: Promise<unknown>[] = [];
    for (const copse of clients) {
      writes.push(write(copse, "x".repeat(1_000_000)));
      await hub.advance(15);
    }
    await hub.until(Promise.all(writes));
    expect(hub.repeats).toBeLessThan(128);
  });

  it("answers a linearizable read, although each answer arrives after the next attempt", async () => {
    const hub = await new TimedHub().start();
    const copse = await hub.connect(hub.followers[0]);
    hub.ensemble.linkDelayMs = () => 200;
    expect(await hub.time(() => copse.get("/", { linearizable: true }))).toBeLessThan(900);
  });

  it.each([1, 2])("elects a leader if %d of two voters sync in 2.5 s", async (count) => {
    const hub = await new TimedHub().start();
    const { leader, followers } = hub;
    for (const { disk } of followers.slice(0, count)) disk.delayMs = () => 2_500;
    hub.ensemble.crash(leader);
    await hub.advance(30_000);
    expect(hub.traced("elected")).toHaveLength(2);
  });

  it("forgets one stall of a quiet disk", async () => {
    const hub = await new TimedHub({ members: 1 }).start();
    const copse = await hub.connect(hub.leader);
    const diskMs = async () => (await hub.until(copse.stats())).paces?.[0]?.diskMs;
    hub.leader.disk.hang(3_000);
    for (let count = 0; count < 20; count++) {
      void write(copse);
      await hub.advance(10);
    }
    await hub.advance(4_000);
    expect(await diskMs()).toBeGreaterThan(2_000);
    await hub.advance(61_000);
    expect(await diskMs()).toBeNull();
  });
});

describe("a hand-over to a member whose disk hangs", () => {
  it("ends, and delays writes only once, on every member and edge", { tags: "ci" }, async () => {
    const hub = await new TimedHub().start();
    const { leader, followers } = hub;
    const clients: Copse[] = [];
    for (const server of [leader, followers[1], await hub.startEdge(followers[1])])
      clients.push(await hub.connect(server));
    const writeAll = () => Promise.all(clients.map((copse) => write(copse)));
    followers[0].disk.hang(20_000);
    await hub.until(clients[0]!.reconfig({ lead: followers[0].id }));
    await hub.advance(300);
    expect(await hub.time(writeAll)).toBeLessThan(2_000);
    for (let count = 0; count < 100; count++) {
      expect(await hub.time(writeAll)).toBeLessThan(50);
      await hub.advance(300);
    }
    expect(hub.leader.id).toBe(leader.id);
  });

  it("is not repeated by a drained leader until that disk is back", { tags: "ci" }, async () => {
    const hub = await new TimedHub({ members: 3 }).start();
    const { leader, followers } = hub;
    const copse = await hub.connect(await hub.startEdge(followers[1]));
    followers[0].disk.hang(20_000);
    await hub.until(copse.reconfig({ drain: [leader.id, followers[1].id] }));
    await hub.advance(2_000);
    for (let count = 0; count < 10; count++) {
      expect(await hub.time(() => write(copse))).toBeLessThan(50);
      await hub.advance(300);
    }
    await hub.advance(20_000);
    expect(hub.leader.id).toBe(followers[0].id);
  });
});
