/** Early commit on whole members: what follows from a leader that is behind its follower. */
import type { PeerMessage } from "@copse/replica";
import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { TimedHub } from "../support/timed-hub.ts";
import { runOffers } from "./offers.ts";

const kindOf = (sent: PeerMessage): string => (sent.kind === "raft" ? sent.message.kind : "");

it("keeps all invariants with uneven disks and links, and leaders that die after an offer", {
  tags: "ci",
}, async () => {
  for (let seed = 1; seed <= sized(4, 70); seed++)
    expect((await runOffers(seed)).failure, `seed ${seed}`).toBeNull();
});

it("[R14] a barrier at the leader waits for a write that only a follower has committed", async () => {
  const hub = await new TimedHub().start();
  const writer = await hub.connect(hub.followers[0]);
  const reader = await hub.connect(hub.leader);
  hub.ensemble.linkDelayMs = (_from, _to, sent) => (kindOf(sent) === "append-reply" ? 300 : 1);
  await hub.until(writer.create("/x", "new"));
  expect(await hub.until(reader.exists("/x"))).toBeNull();
  await hub.until(reader.sync());
  expect((await hub.until(reader.get("/x"))).data).toBe("new");
});

it("a client moves to a leader that has not applied its session yet", async () => {
  const hub = await new TimedHub().start();
  const { leader, followers, ensemble } = hub;
  ensemble.linkDelayMs = (_from, _to, sent) => (kindOf(sent) === "append-reply" ? 800 : 1);
  let target = followers[0];
  const copse = hub.clientVia(() => target);
  await hub.until(copse.create("/mine", "kept", { ephemeral: true }));
  expect(leader.member!.tree.sessions.size).toBe(0);
  target = leader;
  ensemble.breakOne();
  await hub.advance(10);
  expect((await hub.until(copse.get("/mine"))).data).toBe("kept");
  expect(ensemble.connectionsOf(leader)).toBe(1);
  expect(leader.member!.tree.sessions.size).toBe(1);
});

it("trees are equal, although followers hash theirs before the leader", async () => {
  const hub = await new TimedHub().start();
  const copse = await hub.connect(hub.followers[0]);
  hub.ensemble.linkDelayMs = (_from, _to, sent) => (kindOf(sent) === "append-reply" ? 800 : 1);
  const { members } = await hub.until(copse.ensemble({ compare: true }));
  expect(new Set(members.map(({ hash }) => hash))).toEqual(new Set([expect.any(String)]));
});

it("a barrier ends, although the offered entries that it waits for are lost with their leader", async () => {
  const hub = await new TimedHub().start();
  const { leader, ensemble } = hub;
  const reader = await hub.connect(hub.followers[0]);
  ensemble.linkDelayMs = (from, _to, sent) =>
    from === leader.id && kindOf(sent) === "append" ? 60_000 : 1;
  for (let count = 0; count < 20; count++) leader.member!.order.propose("");
  await hub.advance(100);
  const synced = reader.sync();
  await hub.advance(100);
  ensemble.crash(leader);
  expect(await hub.time(() => synced)).toBeLessThan(2_000);
});

it("an idle follower has a write when the leader answers it", async () => {
  const hub = await new TimedHub().start();
  hub.ensemble.linkDelayMs = () => 1;
  const writer = await hub.connect(hub.leader);
  const reader = await hub.connect(hub.followers[0]);
  await hub.until(writer.create("/x", "new"));
  expect((await hub.until(reader.get("/x"))).data).toBe("new");
});
