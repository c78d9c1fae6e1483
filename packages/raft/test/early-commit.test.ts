/** Who gets an offer, and what a follower does with it (R12, R13). */
import { describe, expect, it } from "vitest";
import { type Entry, emptyConfiguration } from "../src/entry.ts";
import { type Message, message } from "../src/message.ts";
import { Raft } from "../src/raft.ts";
import { brief, changeOf, newLeader, settledLeader, upTo } from "./hosted.ts";
import { options } from "./options.ts";

const base = { index: 1, term: 1 };

function member(voters: number[], learners: number[] = [], older = 0): Raft {
  const configuration = { ...emptyConfiguration, voters, learners };
  return new Raft(
    {
      ...options,
      id: 1,
      checksQuorum: false,
      preVotes: false,
      offersTo: (voter) => voter !== older,
      snapshot: () => ({ ...base, configuration }),
    },
    { hardState: { term: 1, vote: 0, commit: 1 }, base, configuration, entries: [] },
  );
}

/** Syncs, and returns the messages as "kind to". */
function settle(raft: Raft): string[] {
  const sent: Message[] = [];
  for (; raft.hasReady; raft.advance()) sent.push(...raft.ready().messages);
  return sent.map(({ kind, to }) => `${kind} ${to}`);
}

function answerAll(raft: Raft, kind: "vote-reply" | "append-reply"): string[] {
  for (const from of raft.members.progress.keys())
    if (from !== 1) raft.step(message(kind, { from, to: 1, term: 2, index: raft.log.lastIndex }));
  return settle(raft);
}

function elected(raft: Raft): Raft {
  raft.campaign();
  settle(raft);
  answerAll(raft, "vote-reply");
  answerAll(raft, "append-reply");
  return raft;
}

function sentAfterSync(raft: Raft): string[] {
  raft.propose("write");
  expect(raft.ready().messages.map(({ kind }) => kind)).not.toContain("commit-offer");
  raft.advance();
  return settle(raft);
}

describe("[R12] a leader", () => {
  it("offers after its own sync, in place of the notice of the commit", () => {
    const raft = elected(member([1, 2, 3]));
    expect(sentAfterSync(raft)).toEqual(["commit-offer 2", "commit-offer 3"]);
    expect(answerAll(raft, "append-reply")).toEqual([]);
    expect(raft.log.committed).toBe(3);
  });

  it("sends the notice to a learner and to an older build", () => {
    const raft = elected(member([1, 2, 3], [4], 3));
    expect(sentAfterSync(raft)).toEqual(["commit-offer 2"]);
    expect(answerAll(raft, "append-reply")).toEqual(["append 3", "append 4"]);
  });

  it("offers nothing if two copies are no majority", () => {
    expect(sentAfterSync(elected(member([1, 2, 3, 4, 5])))).toEqual([]);
  });

  it("offers nothing while a change of members is pending", () => {
    const raft = elected(member([1, 2, 3]));
    raft.proposeChange({ transition: "auto", changes: [{ kind: "add-voter", member: 4 }] });
    expect(sentAfterSync(raft)).toEqual([]);
  });
});

describe("[R12] an offer", () => {
  const offering = { options: { offersTo: () => true } };
  const offersIn = (sent: readonly Message[]): string[] =>
    sent.filter(({ kind }) => kind === "commit-offer").map(({ to, index }) => `${index} to ${to}`);

  it("is only for voters that replicate, and follows a change of members at once", () => {
    const leader = settledLeader(offering);
    leader.raft.proposeChange(changeOf("add-learner", 4));
    leader.settle();
    leader.acknowledge(2, 3);
    leader.raft.reportUnreachable(3);
    expect(offersIn(leader.propose())).toEqual(["4 to 2"]);
  });

  it("among five voters follows only the leader's own sync", () => {
    const leader = settledLeader({ ...offering, voters: upTo(5) });
    leader.propose();
    expect(brief(leader.acknowledge(2))).toEqual([]);
    expect(offersIn(leader.propose())).toEqual(["3 to 3", "3 to 4", "3 to 5"]);
  });

  it("is made once, and a Ready without a write causes none", () => {
    const leader = settledLeader({ ...offering, voters: upTo(5) });
    leader.propose();
    leader.acknowledge(2);
    expect(offersIn(leader.tick())).toEqual([]);
    expect(offersIn(leader.propose())).toHaveLength(3);
    expect(offersIn(leader.propose())).toEqual([]);
  });

  it("is not made for an entry that the leader's sync has committed", () => {
    const leader = settledLeader({ ...offering, learners: [4] });
    leader.raft.propose("x");
    leader.raft.ready();
    leader.raft.step(message("append-reply", { index: 3 }, 2, 1, 2));
    leader.raft.advance();
    expect(leader.settle()).toMatchObject(
      [2, 3, 4].map((to) => ({ kind: "append", to, commit: 3 })),
    );
  });

  it("[R14] that nobody gets delays no read", () => {
    const leader = settledLeader(offering);
    for (const peer of leader.peers) leader.raft.reportUnreachable(peer);
    leader.propose();
    leader.read("a");
    leader.echo(2);
    expect(leader.reads).toEqual([{ index: 2, context: "a" }]);
  });

  it("is never for an entry of an older term", () => {
    const leader = newLeader({ ...offering, voters: upTo(5), terms: [1, 1], commit: 2 });
    leader.hear("append-reply", 2, { index: 3 });
    leader.hear("append-reply", 3, { index: 2 });
    expect(offersIn(leader.propose())).toEqual([]);
    leader.hear("append-reply", 3, { index: 3 });
    expect(offersIn(leader.propose())).toEqual([]);
  });
});

describe("[R13] a follower", () => {
  const append = (term: number, entryTerm = term): Message => {
    const entry: Entry = { index: 2, term: entryTerm, kind: "normal", payload: "", change: null };
    return message("append", { from: 2, to: 1, term, index: 1, logTerm: 1, entries: [entry] });
  };
  const offer = (term: number): Message =>
    message("commit-offer", { from: 2, to: 1, term, index: 3 });

  it("commits as far as it has synced", () => {
    const raft = member([1, 2, 3]);
    raft.step(append(2));
    raft.step(offer(2));
    expect(raft.log.committed).toBe(1);
    settle(raft);
    expect(raft.log.committed).toBe(2);
  });

  it.each([
    { what: "without an offer", received: [append(2)] },
    { what: "with the offer of an earlier term", received: [offer(2), append(3)] },
    { what: "that is of an earlier term", received: [append(3, 2), offer(3)] },
  ])("commits no entry $what", ({ received }) => {
    const raft = member([1, 2, 3]);
    for (const one of received) raft.step(one);
    settle(raft);
    expect(raft.log.committed).toBe(1);
  });

  it("does not count what it had synced for an earlier leader", () => {
    const raft = member([1, 2, 3]);
    raft.step(append(2));
    settle(raft);
    raft.step(append(3));
    raft.step(offer(3));
    expect(raft.log.committed).toBe(1);
  });

  it("does not count an append that it has rejected", () => {
    const raft = member([1, 2, 3]);
    raft.step(message("append", { from: 2, to: 1, term: 2, index: 2, logTerm: 2 }));
    settle(raft);
    raft.step(append(2));
    raft.step(offer(2));
    expect(raft.log.committed).toBe(1);
  });

  it("does not count the sync of an entry that a later leader has replaced", () => {
    const raft = member([1, 2, 3]);
    raft.step(append(2));
    const { number } = raft.ready();
    raft.step(append(3));
    raft.step(offer(3));
    raft.persisted(number);
    expect(raft.log.committed).toBe(1);
  });
});
