/** What released members rely on ("The peers' wire" in SPEC.md), unless a rule's test shows it. */
import { expect, it } from "vitest";
import { emptyConfiguration, MembershipError } from "../src/index.ts";
import { changeOf, entryAt, follower, Hosted, newLeader, settledLeader } from "./hosted.ts";
import { configurationOf } from "./member-adapters.ts";

const unused = {
  index: 0,
  logTerm: 0,
  commit: 0,
  hint: 0,
  entries: [],
  proposals: [],
  isRejected: false,
  snapshot: null,
  context: "",
};

/** One message from member 1 to member 2, with every field. */
const only = (kind: string, term: number, fields: object = {}): object[] => [
  { ...unused, kind, from: 1, to: 2, term, ...fields },
];

it("a candidate and a leader send every field, with the unused fields empty", () => {
  const member = new Hosted({ voters: [1, 2], options: { preVotes: true, offersTo: () => true } });
  const last = { index: 1, logTerm: 1 };
  expect(member.tick(10)).toEqual(only("pre-vote", 2, last));
  expect(member.hear("pre-vote-reply", 2, { term: 2 })).toEqual(only("vote", 2, last));
  expect(member.hear("vote-reply", 2)).toEqual(
    only("append", 2, { ...last, commit: 1, entries: [entryAt(2, 2)] }),
  );
  expect(member.tick()).toEqual(only("heartbeat", 2));
  expect(member.acknowledge(2)).toEqual(only("append", 2, { index: 2, logTerm: 2, commit: 2 }));
  member.hear("read-index", 2, { term: 0, context: "a" });
  expect(member.echo(2)).toEqual(only("read-index-reply", 2, { index: 2, context: "a" }));
  expect(member.propose().slice(1)).toEqual(only("commit-offer", 2, { index: 3 }));
  member.acknowledge(2);
  expect(member.hear("transfer-leader", 2)).toEqual(only("timeout-now", 2));
});

it("a follower answers each append, echoes a rejected index and any context, and answers no offer", () => {
  const member = follower({ terms: [2], term: 3 });
  for (const _ of [1, 2])
    expect(member.hear("append", 2, { index: 2, logTerm: 2 })).toEqual(
      only("append-reply", 3, { index: 2 }),
    );
  expect(member.hear("append", 2, { index: 9, logTerm: 3 })).toEqual(
    only("append-reply", 3, { isRejected: true, index: 9, hint: 2, logTerm: 2 }),
  );
  const context = "ping 2.boot.7 alive";
  expect(member.hear("heartbeat", 2, { context })).toEqual(only("heartbeat-reply", 3, { context }));
  expect(member.hear("commit-offer", 2, { index: 2 })).toEqual([]);
});

it("a forwarded read keeps its author and has term 0", () => {
  expect(follower().hear("read-index", 3, { term: 0, context: "a" })).toEqual(
    only("read-index", 0, { from: 3, context: "a" }),
  );
});

it("a refused pre-vote has the refusing member's term, and the commit of a member without a vote", () => {
  const learner = new Hosted({ voters: [2], learners: [1], terms: [2, 3], commit: 2 });
  expect(learner.hear("pre-vote", 2, { term: 7 })).toEqual(
    only("pre-vote-reply", 3, { isRejected: true, commit: 2, logTerm: 2 }),
  );
});

it("an older leader gets index 0 for its appends, and no answer to its other messages", () => {
  const member = follower({ term: 3, options: { preVotes: true } });
  expect(member.hear("append", 2, { term: 2, index: 1, logTerm: 1 })).toEqual(
    only("append-reply", 3),
  );
  for (const kind of ["snapshot", "timeout-now", "read-index-reply", "transfer-leader"] as const)
    expect(member.hear(kind, 2, { term: 2 })).toEqual([]);
  expect(member.reads).toEqual([]);
});

it("that index 0 moves no cursor, if its receiver leads the newer term by then", () => {
  const leader = newLeader();
  expect(leader.hear("append-reply", 2)).toEqual([]);
  expect(leader.raft.members.progress.get(2)).toMatchObject({ state: "probe", next: 2 });
});

it("a change takes effect when it is applied, and two added learners make it joint", () => {
  const member = follower();
  const entry = {
    ...entryAt(2, 1),
    kind: "change",
    change: changeOf("add-learner", 10, 4),
  } as const;
  member.hear("append", 2, { index: 1, logTerm: 1, entries: [entry] });
  expect(member.peers).toEqual([2, 3]);
  member.hear("heartbeat", 2, { commit: 2 });
  expect(configurationOf(member.raft.members)).toEqual({
    voters: [1, 2, 3],
    outgoing: [1, 2, 3],
    learners: [4, 10],
    learnersNext: [],
    autoLeave: true,
  });
});

it("the last effective step for a member decides", () => {
  const changes = (["remove", "add-voter", "add-learner", "update"] as const).flatMap(
    (kind) => changeOf(kind, 4, 3, 0).changes,
  );
  expect(new Hosted().raft.applyChange({ transition: "explicit", changes })).toEqual({
    voters: [1, 2],
    outgoing: [1, 2, 3],
    learners: [4],
    learnersNext: [3],
    autoLeave: false,
  });
});

it("an invalid change has no effect", () => {
  const { raft } = settledLeader({ voters: [1] });
  expect(() => raft.applyChange(changeOf("add-learner", 1))).toThrow(MembershipError);
  expect(configurationOf(raft.members)).toEqual({ ...emptyConfiguration, voters: [1] });
});
