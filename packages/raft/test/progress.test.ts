/** The invariants of a leader's view of one follower, whatever that follower answers. */
import { expect, it } from "vitest";
import { brief, changeOf, entryAt, Hosted, newLeader, settledLeader, upTo } from "./hosted.ts";

/** Member 3 has acknowledged entry 5. Entries up to 9 and their commit are on their way to it. */
function replicating(): Hosted {
  const leader = settledLeader({ options: { appendBytesMax: 1 } });
  for (const _ of upTo(7)) leader.propose();
  leader.hear("append-reply", 3, { index: 5 });
  leader.acknowledge(2);
  return leader;
}

const reject = (leader: Hosted, index: number, hint = 0): string[] =>
  brief(leader.hear("append-reply", 3, { isRejected: true, index, hint }));

it("a step back stays above the acknowledged entries, and forgets commits that may be lost", () => {
  const stepsBack: ((leader: Hosted) => unknown)[] = [
    (leader) => leader.raft.reportUnreachable(3),
    (leader) => reject(leader, 8),
    (leader) => [reject(leader, 9, 8), reject(leader, 8)],
  ];
  for (const stepBack of stepsBack) {
    const leader = replicating();
    stepBack(leader);
    leader.settle();
    expect(leader.raft.members.progress.get(3)).toMatchObject({ state: "probe", next: 6 });
    expect(leader.acknowledge(3)).toMatchObject([{ to: 3, index: 9, commit: 9 }]);
  }
});

it("an answer that was known changes nothing", () => {
  const leader = replicating();
  leader.raft.log.compact(9);
  expect(reject(leader, 8)).toEqual(["snapshot 3"]);
  expect(leader.hear("append-reply", 3, { index: 5 })).toEqual([]);
  expect(reject(leader, 9)).toEqual([]);
  expect(leader.raft.members.progress.get(3)).toMatchObject({
    state: "snapshot",
    match: 5,
    isPaused: true,
  });
});

it("a commit is worth a message only if the follower has more entries than it may commit", () => {
  const leader = settledLeader({ options: { window: { countMax: 1, bytesMax: 0 } } });
  leader.propose();
  expect(brief(leader.acknowledge(2))).toEqual(["append 2 after 3:", "append 3 after 3:"]);
  leader.propose();
  expect(brief(leader.acknowledge(2))).toEqual(["append 2 after 4:"]);
});

it("[R11] a full window takes no append", () => {
  const leader = settledLeader({ options: { window: { countMax: 1, bytesMax: 0 } } });
  expect(leader.propose()).toHaveLength(2);
  expect(leader.propose()).toEqual([]);
});

it("a member knows its own log, and at first no other", () => {
  const { progress } = new Hosted({ terms: [1, 1] }).raft.members;
  expect([...progress.values()].map(({ match }) => match)).toEqual([3, 0, 0]);
});

it("repeated and reordered rejections of a window cause one probe", () => {
  const leader = replicating();
  expect([8, 6, 9, 8, 7, 6].flatMap((index) => reject(leader, index, 5))).toEqual([
    "append 3 after 5: 6",
  ]);
});

it("the proposals of one turn share an append", () => {
  const leader = settledLeader();
  leader.raft.propose("a");
  expect(brief(leader.propose())).toEqual(["append 2 after 2: 3,4", "append 3 after 2: 3,4"]);
});

it("an acknowledgement beyond the leader's log counts for nothing", () => {
  const leader = settledLeader();
  leader.hear("append-reply", 2, { index: 3 });
  leader.propose();
  expect(leader.raft.log.committed).toBe(2);
});

it("a rejected probe is followed by an earlier probe, whatever the hint says", () => {
  expect(reject(newLeader({ terms: [1, 1] }), 3, 3)).toEqual(["append 3 after 2: 3,4"]);
});

it("an unreachable follower gets the next proposal as a probe, in case its link is back", () => {
  const leader = settledLeader({ voters: [1, 3] });
  leader.raft.reportUnreachable(3);
  expect(brief(leader.propose())).toEqual(["append 3 after 2: 3"]);
  expect(leader.propose()).toEqual([]);
});

it("[R8] a new member gets its snapshot only when it has answered", () => {
  const leader = settledLeader();
  leader.raft.log.compact(2);
  leader.raft.applyChange(changeOf("add-learner", 4));
  expect(leader.settle()).toEqual([]);
  expect(brief(leader.echo(4))).toEqual(["snapshot 4"]);
});

it("a follower whose next entry was compacted gets no notice of a commit", () => {
  const leader = settledLeader({ options: { window: { countMax: 1, bytesMax: 0 } } });
  for (const _ of upTo(3)) {
    leader.propose();
    leader.acknowledge(2);
  }
  leader.raft.log.compact(5);
  expect(leader.hear("append-reply", 3, { index: 4 })).toEqual([]);
  expect(brief(leader.acknowledge(3))).toEqual(["append 3 after 5:"]);
});

it("inherited entries make no room for proposals", () => {
  const member = new Hosted({ options: { uncommittedBytesMax: 5 } });
  member.hear("append", 2, { index: 1, logTerm: 1, entries: [entryAt(2, 1, "inherited")] });
  member.tick(10);
  member.hear("vote-reply", 2);
  member.acknowledge(2);
  expect(member.raft.propose("12345")).toBe("done");
  expect(member.raft.propose("6")).toBe("dropped");
});
