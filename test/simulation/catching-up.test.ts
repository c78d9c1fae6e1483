/** A member or edge that was away finds back to the others. */
// @module-tag ci

import { expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

it.each(["whole", "damaged"])("a member catches up if the leader's snapshot is %s", async (how) => {
  const hub = await new TimedHub().start();
  const { leader, ensemble } = hub;
  const [away] = hub.followers;
  const copse = await hub.connect(leader);
  ensemble.crash(away);
  // More than a leader keeps in memory for a follower that is away.
  for (let at = 0; at < 9; at++) await hub.until(copse.create(`/${at}`, "x".repeat(510_000)));
  leader.member!.openSnapshot((file, _zxid, close) => {
    if (how === "damaged") leader.disk.truncate(file, 1_000);
    close();
  });
  await hub.advance(1_000);
  ensemble.start(away);
  await hub.advance(15_000);
  expect(hub.traced("snapshot-installed")).toHaveLength(1);
  expect(away.member!.tree.zxid).toBe(leader.member!.tree.zxid);
});

it("a member follows a leader that got a new data directory meanwhile", async () => {
  const hub = await new TimedHub({ members: 5 }).start();
  const { leader, ensemble } = hub;
  const [away, replaced] = hub.followers;
  const oldFacts = replaced.member!.facts;
  const copse = await hub.connect(leader);
  const reconfig = async (change: Parameters<typeof copse.reconfig>[0]): Promise<void> => {
    await hub.until(copse.reconfig(change));
    await hub.advance(1_000);
  };
  for (const node of [away, replaced]) ensemble.crash(node);
  await reconfig({ remove: [replaced.id] });
  await reconfig({ add: [{ id: replaced.id, peer: `host:${replaced.id}` }] });
  replaced.disk.wipe();
  replaced.directory = "another";
  ensemble.start(replaced);
  await hub.advance(2_000);
  await reconfig({ lead: replaced.id });
  expect(hub.leader.id).toBe(replaced.id);
  ensemble.start(away);
  await hub.advance(5_000);
  expect(away.member!.tree.zxid).toBe(replaced.member!.tree.zxid);
  for (const facts of [oldFacts, { ...replaced.member!.facts, directory: "a third" }])
    expect(away.member!.refusal(facts)?.kind).toBe("other-directory");
});

it("a member that is added again gets no snapshot from before its removal", async () => {
  const hub = await new TimedHub().start();
  const { leader, ensemble } = hub;
  const [replaced] = hub.followers;
  const copse = await hub.connect(leader);
  const reconfig = async (change: Parameters<typeof copse.reconfig>[0]): Promise<number> => {
    await hub.until(copse.reconfig(change));
    await hub.advance(1_000);
    return leader.member!.tree.index;
  };
  const observer = { id: replaced.id, peer: `host:${replaced.id}`, role: "observer" } as const;
  // The removal of an observer changes no voters, so it causes no snapshot by itself.
  await reconfig({ add: [observer] });
  ensemble.crash(replaced);
  const removedAt = await reconfig({ remove: [replaced.id] });
  await reconfig({ add: [observer] });
  replaced.disk.wipe();
  replaced.directory = "another";
  ensemble.start(replaced);
  await hub.advance(2_000);
  const [installed] = hub.traced("snapshot-installed");
  expect(installed).toMatchObject({ index: expect.toSatisfy((index) => index > removedAt) });
});

it.each([false, true])("an edge serves after its feeder fails (as candidate: %s)", async (runs) => {
  const hub = await new TimedHub().start();
  const { leader, ensemble } = hub;
  const [feeder, other] = hub.followers;
  const edge = ensemble.addEdge("e1", [feeder.id, other.id]);
  ensemble.start(edge);
  await hub.advance(1_000);
  for (const { id } of [leader, other]) ensemble.cut(feeder.id, id, false);
  if (runs) leader.member!.order.handOver([Number(feeder.id)]);
  await hub.advance(300);
  expect(edge.member!.term > leader.member!.term).toBe(runs);
  ensemble.crash(feeder);
  await hub.advance(3_000);
  const copse = await hub.connect(edge);
  await hub.until(copse.create("/written"));
});

it("members and edges follow a state that began with a very high zxid", async () => {
  const hub = await new TimedHub().start();
  for (const { member } of hub.ensemble.nodes) member!.tree.zxid += 2 ** 52;
  const copse = await hub.connect(await hub.startEdge(hub.leader));
  expect((await hub.until(copse.create("/a"))).stat.czxid).toBeGreaterThan(2 ** 52);
});
