/** The replacement of a member that has lost its disk, on simulated time. */
import type { MemberOptions, PeerFacts } from "@copse/replica";
import type { SimulatedMember } from "@copse/testing/simulation";
import { describe, expect, it } from "vitest";
import { TimedHub, type TimedHubOptions } from "../../support/timed-hub.ts";

async function startHub(options: TimedHubOptions = {}): Promise<TimedHub> {
  const hub = await new TimedHub(options).start();
  const dial = (): void => {
    hub.ensemble.lookAtLinks();
    hub.world.after(500, dial);
  };
  dial();
  return hub;
}

/** Returns a function that starts the member with its former directory. */
function loseDisk({ ensemble }: TimedHub, node: SimulatedMember, rejoins = true): () => void {
  ensemble.crash(node);
  const [directory, files] = [node.directory, node.disk.durableCopy()];
  node.disk.wipe();
  Object.assign(node, { directory: `${directory}-new`, rejoins });
  ensemble.start(node);
  return () => {
    ensemble.crash(node);
    node.disk.restore(files);
    node.directory = directory;
    ensemble.start(node);
  };
}

/** For its next start. */
function giveOptions(node: SimulatedMember, more: Partial<MemberOptions>): void {
  class Configured extends node.build.Member {
    constructor(options: MemberOptions) {
      super({ ...options, ...more });
    }
  }
  node.build = { ...node.build, Member: Configured };
}

const rowOf = ({ leader }: TimedHub, { id }: SimulatedMember) =>
  leader.member!.tree.ensemble.members.find((row) => row.id === id);
const whyNotReady = ({ member }: SimulatedMember): string =>
  member!.checks.flatMap(({ why }) => why ?? []).join("; ");

async function reach(hub: TimedHub, isReached: () => boolean): Promise<void> {
  await hub.world.run(hub.world.now + 30_000, isReached);
  expect(isReached()).toBe(true);
}

const ready = (hub: TimedHub, node: SimulatedMember) => reach(hub, () => whyNotReady(node) === "");
const leaves = (hub: TimedHub, node: SimulatedMember) =>
  reach(hub, () => rowOf(hub, node)!.role === "leaving");

/** An empty second process with this member's id asks the leader for `ms`. */
async function askBeside(hub: TimedHub, node: SimulatedMember, ms: number, more = {}) {
  const empty = { directory: "other", isFounded: false, version: 0, asksToRejoin: true };
  const facts: PeerFacts = { ...node.member!.facts, ...empty, acknowledged: {}, ...more };
  for (let passed = 0; passed < ms; passed += 1_000) {
    hub.leader.member!.hear(facts, false);
    await hub.advance(1_000);
  }
  return hub.leader.member!.refusal(facts);
}

describe("[O25] an empty member with rejoin", () => {
  it("waits for 10 s, and is ready only when it votes", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const { peer, url } = rowOf(hub, node)!;
    loseDisk(hub, node);
    await hub.advance(9_500);
    expect(whyNotReady(node)).toContain("waits for 10 s in which no member has a link");
    expect(rowOf(hub, node)!.directory).not.toBe(node.directory);
    await ready(hub, node);
    expect(hub.world.now).toBeLessThan(17_000);
    expect(hub.leader.member!.order.members.voters).toHaveLength(3);
    await hub.advance(100);
    expect(rowOf(hub, node)).toMatchObject({
      directory: node.directory,
      isVoting: true,
      peer,
      url,
    });
    expect(hub.traced("rejoining")[0]).toMatchObject({ member: node.id });
  });

  it("says that it waits for its data, however long they take", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    hub.ensemble.linkDelayMs = (_from, to, { kind }) =>
      to === node.id && kind === "piece" ? 60_000 : 0;
    loseDisk(hub, node);
    await hub.advance(20_000);
    expect(whyNotReady(node)).toContain("has no data, and waits for its data");
  });

  it("stays an observer, and stays drained", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const admin = await hub.connect(hub.leader);
    await hub.until(admin.reconfig({ add: [{ id: node.id, role: "observer" }], drain: [node.id] }));
    loseDisk(hub, node);
    await hub.advance(15_000);
    expect(rowOf(hub, node)).toMatchObject({
      directory: node.directory,
      role: "observer",
      isVoting: false,
      isDrained: true,
    });
    expect(whyNotReady(node)).toMatch(/^[^;]*drained[^;]*$/);
  });

  it("is replaced by the next coordinator if the first one crashes", async () => {
    const hub = await startHub({ members: 5 });
    const [node] = hub.followers;
    loseDisk(hub, node);
    await leaves(hub, node);
    hub.ensemble.crash(hub.leader);
    await ready(hub, node);
    expect(rowOf(hub, node)).toMatchObject({ isVoting: true, replaced: { count: 1 } });
  });

  it("waits for the replacement of another member", async () => {
    const hub = await startHub({ members: 5 });
    const lost = hub.followers.slice(0, 2);
    for (const node of lost) loseDisk(hub, node);
    // Each has its snapshot for a while before it votes.
    hub.ensemble.linkDelayMs = (from, _, sent) => {
      const isAck = sent.kind === "raft" && sent.message.kind === "append-reply";
      return isAck && lost.some(({ id }) => id === from) ? 2_000 : 0;
    };
    const voting = (): number => lost.filter((node) => rowOf(hub, node)!.isVoting).length;
    let fewest = 2;
    await reach(hub, () => {
      fewest = Math.min(fewest, voting());
      return lost.every((node) => whyNotReady(node) === "");
    });
    expect(fewest).toBe(1);
  });

  it("is reported each time, and an edge follows meanwhile", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const edge = await hub.startEdge(hub.leader);
    for (const count of [1, 2]) {
      loseDisk(hub, node);
      await ready(hub, node);
      expect(hub.traced("member-replaced").at(-1)).toMatchObject({ id: node.id, count });
    }
    const admin = await hub.connect(hub.leader);
    expect((await hub.until(admin.stats())).alerts).toMatchObject([
      { severity: "note", text: expect.stringContaining("replaced. That has happened 2 times") },
    ]);
    expect(edge.member!.tree.ensemble).toEqual(hub.leader.member!.tree.ensemble);
  });

  it("is ready only when it votes, also if an operator has added it", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const admin = await hub.connect(hub.leader);
    await hub.until(admin.reconfig({ remove: [node.id] }));
    await hub.advance(2_000);
    loseDisk(hub, node, false);
    hub.ensemble.linkDelayMs = (from) => (from === node.id ? 300 : 0);
    await hub.until(admin.reconfig({ add: [{ id: node.id, peer: `host:${node.id}` }] }));
    await ready(hub, node);
    expect(hub.leader.member!.order.members.voters).toContain(Number(node.id));
  });

  it("makes its former directory refuse clients, and say why", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    await hub.until((await hub.connect(node)).create("/old"));
    const bringBack = loseDisk(hub, node);
    await ready(hub, node);
    bringBack();
    await hub.advance(3_000);
    expect(whyNotReady(node)).toContain("another data directory has replaced this one");
  });
});

describe("[O26] a replacement never", () => {
  it("happens without the setting", async () => {
    const hub = await startHub();
    loseDisk(hub, hub.followers[0], false);
    await hub.advance(15_000);
    expect(hub.leader.member!.tree.ensemble.version).toBe(1);
  });

  it.each([false, true])("displaces a living member (cut from the leader: %s)", async (isCut) => {
    const hub = await startHub();
    const [node] = hub.followers;
    if (isCut) hub.ensemble.cut(node.id, hub.leader.id, true);
    expect(await askBeside(hub, node, 15_000)).toMatchObject({
      waitsFor: expect.stringContaining("no member has a link"),
    });
    expect(hub.leader.member!.tree.ensemble.version).toBe(1);
  });

  it("displaces a member that only a member out of the leader's sight reaches", async () => {
    const hub = await startHub({ members: 5 });
    const [node, witness, ...rest] = hub.followers;
    for (const { id } of [hub.leader, ...rest]) hub.ensemble.cut(node.id, id, true);
    hub.ensemble.cut(witness.id, hub.leader.id, true);
    expect(await askBeside(hub, node, 15_000)).toMatchObject({
      waitsFor: expect.stringContaining(`member ${witness.id} to be linked`),
    });
  });

  it("displaces a directory that returns in time", async () => {
    const hub = await startHub();
    const bringBack = loseDisk(hub, hub.followers[0]);
    await hub.advance(9_000);
    bringBack();
    await hub.advance(10_000);
    expect(hub.leader.member!.tree.ensemble.version).toBe(1);
  });

  it("displaces a directory that was down for long, because of short starts with another", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    hub.ensemble.crash(node);
    for (const _ of [1, 2]) {
      await hub.advance(12_000);
      hub.ensemble.start(node);
      const facts = { ...node.member!.facts, directory: "wrong", isFounded: false, version: 0 };
      hub.ensemble.crash(node);
      hub.leader.member!.hear({ ...facts, acknowledged: {}, asksToRejoin: true }, false);
    }
    await hub.advance(12_000);
    expect(hub.leader.member!.tree.ensemble.version).toBe(1);
  });

  it("gives the id to a machine at another address, until an operator adds it there", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const founders = hub.ensemble.nodes.map(({ id }) => ({
      id,
      address: id === node.id ? "other:1" : `host:${id}`,
    }));
    giveOptions(node, { founders });
    loseDisk(hub, node);
    await hub.advance(15_000);
    expect(whyNotReady(node)).toContain(`member ${node.id} has another address`);
    const admin = await hub.connect(hub.leader);
    await hub.until(admin.reconfig({ add: [{ id: node.id, peer: "other:1" }] }));
    await ready(hub, node);
  });

  it("ends in an empty hub if the last member with data returns without its disk", async () => {
    const hub = await startHub();
    const { nodes } = hub.ensemble;
    const [last, ...lost] = nodes;
    for (const node of lost) loseDisk(hub, node);
    await hub.advance(3_000);
    hub.ensemble.crash(last!);
    await hub.advance(20_000);
    loseDisk(hub, last!);
    await hub.advance(20_000);
    for (const node of nodes) expect(whyNotReady(node)).toContain("Are all disks mounted?");
    for (const node of nodes) hub.ensemble.crash(node);
    for (const node of nodes) hub.ensemble.start(node);
    await ready(hub, last!);
  });

  it.each([false, true])(
    "founds a hub with a member that had data (rejoin: %s)",
    async (rejoins) => {
      const hub = await startHub();
      const { nodes } = hub.ensemble;
      for (const node of nodes) hub.ensemble.crash(node);
      giveOptions(nodes[0]!, { hadData: "Restore it" });
      for (const node of nodes) loseDisk(hub, node, rejoins);
      await hub.advance(20_000);
      expect(whyNotReady(nodes[0]!)).toContain("Are all disks mounted? Restore it");
      expect(whyNotReady(nodes[1]!)).toContain("Member 1 knows that the hub had data");
      expect(nodes.filter(({ member }) => member!.order.isFounded)).toEqual([]);
    },
  );

  it("lets the former directory link once it has begun", async () => {
    const hub = await startHub();
    const [node] = hub.followers;
    const former = node.member!.facts;
    loseDisk(hub, node);
    await leaves(hub, node);
    const leader = hub.leader.member!;
    expect(leader.refusal(node.member!.facts)?.kind).toBe("rejoining");
    expect(leader.refusal(former)?.kind).toBe("other-directory");
    await ready(hub, node);
    expect(leader.refusal(former)?.kind).toBe("other-directory");
    expect(leader.isReplaced(former)).toBe(true);
  });

  it.each([0, 9_000])("brings back a member that was removed %i ms after the loss", async (ms) => {
    const hub = await startHub();
    const [node] = hub.followers;
    const admin = await hub.connect(hub.leader);
    loseDisk(hub, node);
    await hub.advance(ms);
    await hub.until(admin.reconfig({ remove: [node.id] }));
    await hub.advance(15_000);
    expect(rowOf(hub, node)).toBeUndefined();
    expect(whyNotReady(node)).toContain(`an operator to add it, because it is not a member`);
  });

  it.each([2, 3])("begins if one of %i members is left", async (members) => {
    const hub = await startHub({ members });
    const [, ...lost] = hub.ensemble.nodes;
    for (const node of lost) loseDisk(hub, node);
    await hub.advance(20_000);
    for (const node of lost) {
      expect(whyNotReady(node)).toContain("waits for a quorum of the other members");
      expect(node.member!.order.isFounded).toBe(false);
    }
  });

  it("founds a hub with `found` while a member with data answers late", async () => {
    const hub = await startHub();
    const [intact, ...lost] = hub.ensemble.nodes;
    for (const node of lost) {
      hub.ensemble.cut(intact!.id, node.id, true);
      giveOptions(node, { founding: "majority" });
      loseDisk(hub, node);
    }
    await hub.advance(3_000);
    hub.ensemble.heal();
    await hub.advance(15_000);
    expect(lost.map(({ member }) => member!.order.isFounded)).toEqual([false, false]);
  });

  it("leaves a replaced member linked with another empty member", async () => {
    const hub = await startHub({ members: 5 });
    const [first, second] = hub.followers;
    loseDisk(hub, first);
    loseDisk(hub, second, false);
    await ready(hub, first);
    expect(first.member!.factsOf(second.id)).toBeUndefined();
  });
});
