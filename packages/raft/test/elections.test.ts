/** Who campaigns and when, who gets a vote, and how leadership ends. */
import { describe, expect, it } from "vitest";
import { message, transferContext } from "../src/index.ts";
import {
  brief,
  changeOf,
  entryAt,
  follower,
  Hosted,
  type HostedSetup,
  newLeader,
  settledLeader,
  upTo,
} from "./hosted.ts";

const careful = { checksQuorum: true, preVotes: true };
const equalLog = { index: 1, logTerm: 1 };

function campaigning(setup: HostedSetup = {}): Hosted {
  const hosted = new Hosted(setup);
  hosted.raft.campaign();
  hosted.settle();
  return hosted;
}

describe("[R1] a vote", () => {
  it.each(["vote", "pre-vote"] as const)(
    "(%s) is only for a log that is at least as new",
    (kind) => {
      for (const logTerm of [1, 2, 3])
        for (const index of [2, 3, 4]) {
          const voter = new Hosted({ terms: [2, 2] });
          const isRejected = logTerm < 2 || (logTerm === 2 && index < 3);
          expect(voter.hear(kind, 2, { term: 4, index, logTerm })).toMatchObject([
            { kind: `${kind}-reply`, to: 2, isRejected, commit: 0 },
          ]);
          expect(voter.raft.hardState).toMatchObject(
            kind === "vote" ? { term: 4, vote: isRejected ? 0 : 2 } : { term: 2, vote: 0 },
          );
        }
    },
  );

  it("is given to one candidate in a term, as often as it asks, also after a restart", () => {
    const voter = new Hosted({ term: 2, vote: 2 });
    for (const kind of ["vote", "pre-vote"] as const) {
      expect(voter.hear(kind, 3, equalLog)).toMatchObject([{ isRejected: true }]);
      expect(voter.hear(kind, 2, equalLog)).toMatchObject([{ isRejected: false }]);
    }
    expect(voter.hear("pre-vote", 3, { ...equalLog, term: 3 })).toMatchObject([
      { isRejected: false, term: 3 },
    ]);
  });

  it("is refused in a term that has a leader", () => {
    expect(follower().hear("vote", 3, equalLog)).toMatchObject([{ isRejected: true }]);
  });

  it("restarts the voter's timeout, but a pre-vote doesn't", () => {
    for (const kind of ["vote", "pre-vote"] as const) {
      const voter = new Hosted();
      voter.tick(9);
      voter.hear(kind, 2, equalLog);
      voter.tick();
      expect(voter.raft.role).toBe(kind === "vote" ? "follower" : "candidate");
    }
  });
});

describe("[R1] a candidate", () => {
  it.each([1, 3, 5])("of %i voters wins with a majority, and gives up against one", (count) => {
    const majority = (count + 1) / 2;
    const [winner, loser] = [
      campaigning({ voters: upTo(count) }),
      campaigning({ voters: upTo(count) }),
    ];
    for (const from of winner.peers.slice(0, majority - 1)) {
      expect(winner.raft.role).toBe("candidate");
      winner.hear("vote-reply", from);
    }
    expect([winner.raft.role, winner.raft.lead]).toEqual(["leader", 1]);
    for (const from of loser.peers.slice(0, majority)) {
      expect(loser.raft.role).toBe("candidate");
      loser.hear("vote-reply", from, { isRejected: true });
    }
    expect(loser.raft.role).toBe(count === 1 ? "leader" : "follower");
  });

  it("gives up when one half of a joint configuration has refused", () => {
    for (const refusing of [
      [2, 3],
      [4, 5],
    ]) {
      const candidate = campaigning({ outgoing: [1, 4, 5] });
      for (const from of refusing) candidate.hear("vote-reply", from, { isRejected: true });
      expect(candidate.raft.role).toBe("follower");
    }
  });

  it("counts only the first answer of a member", () => {
    const candidate = campaigning();
    candidate.hear("vote-reply", 2, { isRejected: true });
    candidate.hear("vote-reply", 2);
    expect(candidate.raft.role).toBe("candidate");
  });

  it("doesn't count its refusal of another member as an answer to itself", () => {
    const member = new Hosted({ options: careful });
    member.raft.step(message("pre-vote", {}, 3, 1, 2));
    member.raft.campaign();
    member.hear("pre-vote-reply", 2, { term: 2 });
    expect(member.raft.role).toBe("candidate");
  });

  it("counts no pre-vote as a vote, and no vote as a pre-vote", () => {
    const candidate = campaigning({ options: careful });
    candidate.hear("vote-reply", 2);
    expect(candidate.raft.role).toBe("pre-candidate");
    candidate.hear("pre-vote-reply", 2, { term: 2 });
    candidate.hear("pre-vote-reply", 3, { term: 2 });
    expect([candidate.raft.role, candidate.raft.term]).toEqual(["candidate", 2]);
  });

  it("counts no pre-vote that was granted for an earlier campaign's term", () => {
    const candidate = campaigning({ term: 2, options: careful });
    candidate.hear("pre-vote-reply", 2, { term: 2 });
    expect(candidate.raft.role).toBe("pre-candidate");
  });

  it("[R6] raises no term while its disk hangs", () => {
    const { raft } = new Hosted({ options: careful });
    raft.campaign();
    raft.ready();
    for (const from of [2, 3]) raft.step(message("pre-vote-reply", {}, from, 1, 2));
    expect(raft.term).toBe(1);
    raft.advance();
    expect(raft.term).toBe(2);
  });

  it("ignores a late hand-over", () => {
    expect(campaigning().hear("timeout-now", 2)).toEqual([]);
  });

  it("asks with its newest entry, and announces its victory at once", () => {
    const candidate = new Hosted({ terms: [1, 2], learners: [4] });
    const asked = { kind: "vote", term: 3, index: 3, logTerm: 2, context: "" };
    expect(candidate.tick(10)).toMatchObject([
      { ...asked, to: 2 },
      { ...asked, to: 3 },
    ]);
    expect(candidate.hear("vote-reply", 2)).toMatchObject(
      [2, 3, 4].map((to) => ({ kind: "append", to, entries: [entryAt(4, 3)] })),
    );
  });

  it.each(["append", "heartbeat", "snapshot"] as const)("follows the sender of %s", (kind) => {
    for (const term of [2, 3]) {
      const candidate = campaigning();
      expect(candidate.hear(kind, 3, { term })).toMatchObject([{ to: 3, term }]);
      expect([candidate.raft.role, candidate.raft.lead]).toEqual(["follower", 3]);
    }
  });

  it("[R7] takes a commit index only from a refusal, and only for an entry that it has", () => {
    const committedAfter = (isRejected: boolean, logTerm: number): number => {
      const candidate = campaigning({ voters: upTo(5), terms: [2] });
      candidate.hear("vote-reply", 2, { isRejected, commit: 2, logTerm });
      return candidate.raft.log.committed;
    };
    expect([committedAfter(true, 2), committedAfter(true, 1), committedAfter(false, 2)]).toEqual([
      2, 1, 1,
    ]);
  });
});

describe("a campaign", () => {
  it("begins after a random timeout without a leader, and again after each further one", () => {
    const member = follower({ options: { ...careful, random: (below) => below - 7 } });
    member.tick(12);
    member.hear("heartbeat", 2);
    for (const _ of upTo(2)) {
      expect(member.tick(12)).toEqual([]);
      expect(brief(member.tick())).toEqual(["pre-vote 2", "pre-vote 3"]);
    }
    expect([member.raft.lead, member.raft.term]).toEqual([0, 1]);
    member.raft.setElectionTimeout(1);
    expect(member.tick()).toHaveLength(2);
  });

  it("is not for leaders, learners or strangers", () => {
    for (const member of [
      settledLeader(),
      new Hosted({ voters: [2], learners: [1] }),
      new Hosted({ voters: [2] }),
    ]) {
      const { term, role } = member.raft;
      member.raft.campaign();
      expect([member.settle(), member.raft.term, member.raft.role]).toEqual([[], term, role]);
    }
  });

  it("[R7] waits only for a change of members that is committed and not applied", () => {
    const change = { ...entryAt(3, 1), kind: "change", change: changeOf("update", 2) } as const;
    const entries = [entryAt(2, 1), change, entryAt(4, 1)];
    for (const applied of [1, 2, 3])
      for (const commit of [2, 3, 4].filter((index) => index >= applied)) {
        const member = follower();
        member.hear("append", 2, { ...equalLog, entries, commit: applied });
        member.raft.step(message("heartbeat", { commit }, 2, 1, 1));
        member.raft.campaign();
        expect(member.raft.role).toBe(applied < 3 && commit >= 3 ? "follower" : "candidate");
      }
  });

  it("is replaced by `isLeaderSilent` for a learner, which can then forget its leader", () => {
    const learner = follower({ voters: [2], learners: [1] });
    learner.tick(9);
    expect(learner.raft.isLeaderSilent).toBe(false);
    learner.tick();
    expect(learner.raft.isLeaderSilent).toBe(true);
    learner.raft.forgetLeader();
    expect([learner.raft.lead, learner.raft.isLeaderSilent]).toEqual([0, false]);
    const { raft } = settledLeader();
    raft.setElectionTimeout(0);
    expect(raft.isLeaderSilent).toBe(false);
  });
});

describe("[R6] a member", () => {
  it.each(["vote", "pre-vote"] as const)("ignores a %s while it hears its leader", (kind) => {
    const asked = { ...equalLog, term: 2 };
    const options = { ...careful, random: () => 5 };
    const voter = follower({ options });
    voter.tick(9);
    expect([voter.hear(kind, 3, asked), voter.raft.term]).toEqual([[], 1]);
    voter.tick();
    const granted = [{ isRejected: false }];
    expect(voter.hear(kind, 3, asked)).toMatchObject(granted);
    expect(new Hosted({ options }).hear(kind, 3, asked)).toMatchObject(granted);
    expect(follower().hear(kind, 3, asked)).toMatchObject(granted);
    expect(
      follower({ options }).hear(kind, 3, { ...asked, context: transferContext }),
    ).toMatchObject(granted);
  });

  it("follows a leader of a higher term at once, also while it hears its own", () => {
    for (const member of [follower({ options: careful }), settledLeader({ options: careful })]) {
      member.hear("heartbeat", 3, { term: 5 });
      expect([member.raft.role, member.raft.lead]).toEqual(["follower", 3]);
    }
  });

  it("takes a higher term from a refused pre-vote, and knows no leader of that term", () => {
    const { raft } = campaigning({ options: careful });
    raft.step(message("pre-vote-reply", { isRejected: true }, 2, 1, 5));
    expect([raft.role, raft.term, raft.lead]).toEqual(["follower", 5, 0]);
  });

  it("[R5] keeps its term and its vote as a candidate, if a leader's message has no term", () => {
    for (const kind of ["append", "heartbeat", "snapshot"] as const) {
      const { raft } = campaigning();
      expect(() => raft.step(message(kind, {}, 2, 1, 0))).toThrow("would fall from 2 to 0");
      expect(raft.hardState).toMatchObject({ term: 2, vote: 1 });
    }
  });

  it("tells its term to a leader or pre-candidate of an older term, which could be stuck", () => {
    for (const options of [{ checksQuorum: true }, { preVotes: true }, {}]) {
      const member = new Hosted({ term: 3, options });
      const told = Object.keys(options).map(() => ({ kind: "append-reply", to: 2, term: 3 }));
      expect(member.hear("heartbeat", 2, { term: 2 })).toMatchObject(told);
      expect(member.hear("append", 2, { term: 2 })).toMatchObject(told);
      expect(member.hear("vote", 2, { term: 2 })).toEqual([]);
      expect(member.hear("pre-vote", 2, { term: 2 })).toMatchObject([
        { kind: "pre-vote-reply", term: 3, isRejected: true },
      ]);
      expect(member.raft.lead).toBe(0);
    }
  });

  it.each([1, 3, 5])("leads %i voters as long as a majority answers in each timeout", (count) => {
    for (const kind of ["heartbeat-reply", "append-reply"] as const)
      for (let answering = 0; answering < count; answering++) {
        const leader = settledLeader({ voters: upTo(count), options: careful });
        leader.tick(10);
        for (const from of leader.peers.slice(0, answering)) leader.hear(kind, from);
        leader.tick(9);
        expect(leader.raft.role).toBe("leader");
        const heartbeats = leader.tick().length;
        expect([leader.raft.role, heartbeats]).toEqual(
          answering + 1 > count / 2 ? ["leader", count - 1] : ["follower", 0],
        );
      }
  });

  it("doesn't count the votes of its election as answers, and checks only if it is told to", () => {
    const [checking, trusting] = [newLeader({ options: careful }), newLeader()];
    for (const leader of [checking, trusting]) leader.tick(10);
    expect([checking.raft.role, trusting.raft.role]).toEqual(["follower", "leader"]);
  });

  it("counts itself as answering, also while its disk hangs", () => {
    const candidate = campaigning({ options: { checksQuorum: true } });
    const { raft } = candidate;
    raft.step(message("vote-reply", {}, 2, 1, 2));
    raft.step(message("heartbeat-reply", {}, 2, 1, 2));
    for (const _ of upTo(10)) raft.tick();
    expect(raft.role).toBe("leader");
  });

  it("sends heartbeats at their interval", () => {
    const leader = settledLeader({ options: { heartbeatTicks: 3 } });
    expect(upTo(6).map(() => leader.tick().length)).toEqual([0, 0, 2, 0, 0, 2]);
  });
});

describe("[R10] a hand-over", () => {
  function handOver(member: Hosted, to: number): string[] {
    member.raft.transferLeadership(to);
    return brief(member.settle());
  }

  it("waits until the voter has the whole log", () => {
    const leader = settledLeader();
    leader.propose();
    leader.propose();
    expect(handOver(leader, 3)).toEqual(["append 3 after 4:"]);
    const before = [...leader.acknowledge(2), ...leader.hear("append-reply", 3, { index: 3 })];
    expect(before.map(({ kind }) => kind)).not.toContain("timeout-now");
    expect(brief(leader.acknowledge(3))).toEqual(["timeout-now 3"]);
    expect(leader.acknowledge(3)).toEqual([]);
  });

  it("is not for a learner or a stranger, and one to the leader itself cancels it", () => {
    const leader = settledLeader({ learners: [4] });
    expect(handOver(leader, 2)).toEqual(["timeout-now 2"]);
    for (const to of [2, 4, 5])
      expect([handOver(leader, to), leader.raft.transferee]).toEqual([[], 2]);
    expect([handOver(leader, 1), leader.raft.transferee]).toEqual([[], 0]);
  });

  it("fails after an election's time, and the leader accepts proposals again", () => {
    const leader = settledLeader();
    leader.tick(5);
    handOver(leader, 2);
    leader.tick(9);
    expect(leader.raft.propose("x")).toBe("dropped");
    leader.tick();
    expect(leader.raft.propose("x")).toBe("done");
  });

  it("ends when its target loses its vote, not before", () => {
    for (const target of [3, 4]) {
      const leader = settledLeader();
      leader.raft.applyChange(changeOf("add-voter", 4));
      handOver(leader, target);
      leader.raft.applyChange(changeOf("remove", 2));
      leader.raft.applyChange(changeOf("remove", 3, 4));
      expect(leader.raft.transferee).toBe(target);
      leader.raft.applyChange(changeOf("remove"));
      expect(leader.raft.transferee).toBe(0);
    }
  });

  it("can be requested at a follower, and its target campaigns without a pre-vote", () => {
    const member = follower({ options: careful });
    member.raft.transferLeadership(3);
    expect(member.settle()).toMatchObject([{ kind: "transfer-leader", from: 3, to: 2, term: 1 }]);
    expect(handOver(new Hosted(), 3)).toEqual([]);
    const asked = { kind: "vote", term: 2, context: "transfer" };
    expect(member.hear("timeout-now", 2)).toMatchObject([asked, asked]);
  });
});
