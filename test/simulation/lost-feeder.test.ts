/** Edges change their feeder without a snapshot, and a vanished edge is reported for a while. */
import { expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

async function withEdges() {
  const hub = await new TimedHub().start();
  const ids = hub.followers.map(({ id }) => id);
  const feeders = { e1: ids, e2: ids, e3: ["e1", "e2"] };
  for (const [id, of] of Object.entries(feeders)) hub.ensemble.start(hub.ensemble.addEdge(id, of));
  await hub.advance(4_000);
  return hub;
}

it.each(["a member", "an edge"])(
  "an edge needs no snapshot if %s stops feeding it",
  async (who) => {
    const hub = await withEdges();
    const copse = await hub.connect(hub.leader);
    const installed = hub.traced("snapshot-installed").length;
    hub.ensemble.crash(who === "a member" ? hub.followers[0] : hub.ensemble.node("e1"));
    await hub.until(copse.create("/meanwhile"));
    await hub.advance(1_000);
    expect(hub.ensemble.node("e3").member!.tree.find("/meanwhile")).toBeDefined();
    expect(hub.traced("snapshot-installed")).toHaveLength(installed);
  },
);

it("an edge that has found another feeder has not vanished", { tags: "ci" }, async () => {
  const hub = await withEdges();
  const [feeder] = hub.followers;
  hub.ensemble.cut(feeder.id, "e1", true);
  await hub.advance(10_000);
  expect(feeder.member!.vanishedServers).toBe(0);
});

it("a vanished edge is reported for 15 minutes", { tags: "ci" }, async () => {
  const hub = await new TimedHub({ members: 1 }).start();
  hub.ensemble.crash(await hub.startEdge(hub.leader));
  await hub.advance(14 * 60_000);
  expect(hub.leader.member!.vanishedServers).toBe(1);
  await hub.advance(61_000);
  expect(hub.leader.member!.vanishedServers).toBe(0);
});

it("a restarted edge catches up although its former process had a report under way", async () => {
  const hub = await new TimedHub({ members: 1 }).start();
  const edge = await hub.startEdge(hub.leader);
  hub.ensemble.linkDelayMs = (from) => (from === edge.id ? 400 : 0);
  await hub.advance(1_000);
  hub.ensemble.crash(edge);
  hub.ensemble.start(edge);
  await hub.advance(5_000);
  expect(edge.member!.tree.index).toBe(hub.leader.member!.tree.index);
});
