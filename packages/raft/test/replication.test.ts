/** What a leader sends to a follower that is behind, and what the follower does with it. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { SnapshotHead } from "../src/entry.ts";
import { emptyConfiguration, type Message, message } from "../src/index.ts";
import {
  brief,
  changeOf,
  entryAt,
  follower,
  Hosted,
  newLeader,
  settledLeader,
  upTo,
} from "./hosted.ts";

const pair = { voters: [1, 2] };
const to3 = (messages: readonly Message[]): string[] =>
  brief(messages.filter(({ to }) => to === 3));

describe("[R2] a follower", () => {
  it("gets the leader's log, with at most one rejection for each term that differs", async () => {
    const rising = fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 10 });
    const property = fc.property(fc.nat(3), rising, rising, (shared, one, other) => {
      // One leader makes all entries of a term, so the two ends have no term in common.
      const logOf = (end: number[], odd: number): number[] => [
        ...upTo(shared).map(() => 1),
        ...end.map((term) => 2 * term + odd).sort(),
      ];
      const leader = newLeader({ ...pair, terms: logOf(one, 0), term: 10 });
      const member = new Hosted({ ...pair, terms: logOf(other, 1), options: { id: 2 } });
      let rejections = 0;
      const first = leader.hear("heartbeat-reply", 2);
      for (let sent = first; sent.length > 0; sent = leader.settle()) {
        for (const append of sent) member.raft.step(append);
        for (const reply of member.settle()) {
          rejections += Number(reply.isRejected);
          leader.raft.step(reply);
        }
      }
      const { log } = leader.raft;
      expect(member.raft.log.slice(2)).toEqual(log.slice(2));
      expect(member.raft.log.committed).toBe(log.lastIndex);
      expect(rejections).toBeLessThanOrEqual(Math.min(new Set(one).size, new Set(other).size + 1));
    });
    await fc.assert(property, { numRuns: 60 });
  });

  it("rejects an append with the newest entry at which the logs may agree", () => {
    const member = follower({ terms: [2, 2, 4, 4], term: 9 });
    const hintFor = (index: number, logTerm: number): unknown =>
      member.hear("append", 2, { index, logTerm }).map((reply) => [reply.hint, reply.logTerm]);
    expect([hintFor(9, 5), hintFor(5, 3), hintFor(5, 2), hintFor(2, 3), hintFor(3, 1)]).toEqual([
      [[5, 4]],
      [[3, 2]],
      [[3, 2]],
      [[2, 2]],
      [[1, 1]],
    ]);
  });

  it("keeps later entries when an old append arrives again, and commits only what that has", () => {
    const member = follower({ terms: [1, 1, 1] });
    const old = { index: 1, logTerm: 1, entries: [entryAt(2, 1)], commit: 4 };
    expect(member.hear("append", 2, old)).toMatchObject([{ index: 2, isRejected: false }]);
    expect(member.raft.log).toMatchObject({ lastIndex: 4, committed: 2 });
  });

  it("commits by a heartbeat, and answers an append below its commit index with that index", () => {
    const member = follower({ terms: [1, 1, 1] });
    expect(member.hear("heartbeat", 2, { commit: 3, context: "a" })).toMatchObject([
      { kind: "heartbeat-reply", to: 2, context: "a" },
    ]);
    expect(member.raft.log.committed).toBe(3);
    expect(member.hear("append", 2, { index: 1, logTerm: 1 })).toMatchObject([
      { kind: "append-reply", index: 3, isRejected: false },
    ]);
  });

  it("passes a proposal to its leader, in the name of its author", () => {
    const member = follower();
    expect(member.raft.propose("x")).toBe("done");
    expect(member.settle()).toMatchObject([
      { kind: "propose", from: 1, to: 2, term: 0, proposals: [{ kind: "normal", payload: "x" }] },
    ]);
    expect(member.hear("propose", 3, { term: 0 })).toMatchObject([{ from: 3, to: 2 }]);
    const { raft } = new Hosted();
    expect(raft.propose("x")).toBe("dropped");
    raft.campaign();
    expect(raft.propose("x")).toBe("dropped");
  });
});

describe("[R11] a leader", () => {
  it.each([
    { countMax: 2, bytesMax: 0 },
    { countMax: 9, bytesMax: 6 },
  ])("is at most $countMax appends or $bytesMax bytes ahead", (window) => {
    const leader = settledLeader({ options: { window, appendBytesMax: 1 } });
    const propose = (count: number): string[] =>
      to3(upTo(count).flatMap(() => leader.propose("abc")));
    expect(propose(6)).toEqual(["append 3 after 2: 3", "append 3 after 3: 4"]);
    leader.acknowledge(2);
    // The append without entries finds out whether the others were lost.
    expect(to3(leader.hear("heartbeat-reply", 3))).toEqual(["append 3 after 4:"]);
    expect(propose(1)).toEqual([]);
    expect(to3(leader.hear("append-reply", 3, { index: 3 }))).toEqual(["append 3 after 4: 5"]);
    expect(to3(leader.hear("append-reply", 3, { index: 5 }))).toEqual([
      "append 3 after 5: 6",
      "append 3 after 6: 7",
    ]);
    leader.raft.reportUnreachable(3);
    expect(to3(leader.hear("append-reply", 3, { index: 6 }))).toEqual([
      "append 3 after 6: 7",
      "append 3 after 7: 8",
    ]);
  });

  it("uses no room of the window for the notice of a commit", () => {
    const leader = settledLeader({ options: { window: { countMax: 2, bytesMax: 0 } } });
    leader.propose();
    expect(to3(leader.acknowledge(2))).toEqual(["append 3 after 3:"]);
    expect(to3(leader.propose())).toEqual(["append 3 after 3: 4"]);
    expect(to3(leader.propose())).toEqual([]);
  });

  it("sends one probe for each answer until the logs agree", () => {
    const leader = newLeader({ terms: [1, 1, 1] });
    expect(leader.propose()).toEqual([]);
    leader.raft.reportUnreachable(3);
    leader.raft.reportSnapshot(3, true);
    expect(leader.propose()).toEqual([]);
    expect(to3(leader.hear("heartbeat-reply", 3))).toEqual(["append 3 after 4: 5,6,7"]);
    const rejection = { isRejected: true, index: 4, hint: 2, logTerm: 1 };
    expect(to3(leader.hear("append-reply", 3, rejection))).toEqual(["append 3 after 2: 3,4,5,6,7"]);
    expect(leader.hear("append-reply", 3, rejection)).toEqual([]);
    leader.acknowledge(3);
    expect(to3([...leader.propose(), ...leader.propose()])).toEqual([
      "append 3 after 7: 8",
      "append 3 after 8: 9",
    ]);
  });

  it("follows a hint that has no term", () => {
    const leader = newLeader({ terms: [1, 1, 1] });
    expect(to3(leader.hear("append-reply", 3, { isRejected: true, index: 4, hint: 3 }))).toEqual([
      "append 3 after 3: 4,5",
    ]);
  });

  it("probes from the last acknowledgement after a loss, and ignores older rejections", () => {
    const leader = settledLeader();
    leader.propose();
    leader.propose();
    const reject = (index: number): string[] =>
      to3(leader.hear("append-reply", 3, { isRejected: true, index, hint: 1, logTerm: 1 }));
    expect(reject(2)).toEqual([]);
    expect(reject(3)).toEqual(["append 3 after 2: 3,4"]);
    expect(to3(leader.propose())).toEqual([]);
    expect(reject(2)).toEqual(["append 3 after 2: 3,4,5"]);
    // An old acknowledgement says nothing about the probe.
    expect(leader.hear("append-reply", 3, { index: 1 })).toEqual([]);
  });

  it("probes an unreachable follower, and replicates again when that has answered", () => {
    const leader = settledLeader();
    const progress = leader.raft.members.progress.get(3)!;
    expect(leader.hear("heartbeat-reply", 3)).toEqual([]);
    leader.raft.reportUnreachable(3);
    for (const _ of upTo(2))
      expect(to3(leader.hear("heartbeat-reply", 3))).toEqual(["append 3 after 2:"]);
    expect([progress.state, progress.isPaused]).toEqual(["probe", false]);
    leader.acknowledge(3);
    expect(progress.state).toBe("replicate");
  });

  it("tells each follower a commit once, as soon as that follower can use it", () => {
    const leader = newLeader();
    expect(leader.acknowledge(2)).toMatchObject([{ to: 2, commit: 2, entries: [] }]);
    expect(leader.acknowledge(3)).toMatchObject([{ to: 3, commit: 2, entries: [] }]);
    leader.propose();
    expect(leader.acknowledge(2)).toMatchObject([
      { to: 2, commit: 3 },
      { to: 3, commit: 3 },
    ]);
    expect(leader.acknowledge(3, 3)).toEqual([]);
  });

  it("[R3] commits in a heartbeat only what the follower has acknowledged", () => {
    const leader = settledLeader();
    leader.propose();
    leader.acknowledge(2);
    expect(leader.tick()).toMatchObject([
      { to: 2, commit: 3 },
      { to: 3, commit: 2 },
    ]);
  });

  it("drops proposals beyond its limit of unapplied bytes, but not a first or an empty one", () => {
    const leader = settledLeader({ options: { uncommittedBytesMax: 5 } });
    const propose = (...payloads: string[]): string =>
      payloads.map((payload) => leader.raft.propose(payload)).join(" ");
    expect(propose("too long", "a", "")).toBe("done dropped done");
    leader.settle();
    leader.acknowledge(2);
    expect(propose("ab", "cd", "ef", "e", "f")).toBe("done done dropped done dropped");
    leader.settle();
    leader.hear("append-reply", 2, { index: 5 });
    expect(propose("abc", "ab")).toBe("dropped done");
  });
});

describe("[R8] a snapshot", () => {
  /** Member 3 has acknowledged entry 2, and the leader has compacted its log up to entry 4. */
  function compacted(): Hosted {
    const leader = settledLeader();
    leader.propose();
    leader.propose();
    leader.propose();
    leader.acknowledge(2);
    leader.raft.reportUnreachable(3);
    leader.raft.log.compact(4);
    return leader;
  }

  function sending(): Hosted {
    const leader = compacted();
    expect(leader.hear("heartbeat-reply", 3)).toMatchObject([
      { kind: "snapshot", to: 3, snapshot: { index: 5, term: 2 } },
    ]);
    return leader;
  }

  it("is not sent to a silent member", () => {
    const leader = newLeader();
    leader.acknowledge(2);
    leader.raft.log.compact(2);
    expect(to3(leader.propose())).toEqual([]);
    leader.raft.transferLeadership(3);
    expect(to3(leader.settle())).toEqual([]);
    expect(to3(leader.hear("heartbeat-reply", 3))).toEqual(["snapshot 3"]);
  });

  it("is all that its receiver gets until its result is known, also over a change of members", () => {
    const leader = sending();
    leader.raft.reportUnreachable(3);
    leader.raft.applyChange(changeOf("add-learner", 4));
    const sent = [
      leader.propose(),
      leader.hear("heartbeat-reply", 3),
      leader.hear("append-reply", 3, { index: 3 }),
    ];
    expect(to3(sent.flat())).toEqual([]);
  });

  it.each([
    [true, "append 3 after 5: 6"],
    [false, "snapshot 3"],
  ])("that is taken (%s) is followed by %s after the next answer", (isTaken, next) => {
    const leader = sending();
    leader.raft.reportSnapshot(3, isTaken);
    expect(to3(leader.propose())).toEqual([]);
    expect(to3(leader.hear("heartbeat-reply", 3))).toEqual([next]);
  });

  it("is overtaken by an acknowledgement from which the log continues", () => {
    const leader = sending();
    expect(to3(leader.hear("append-reply", 3, { index: 4 }))).toEqual(["append 3 after 4: 5"]);
    expect(to3(leader.propose())).toEqual(["append 3 after 5: 6"]);
  });

  function snapshotAt(index: number, term: number, members = {}): { snapshot: SnapshotHead } {
    return {
      snapshot: {
        index,
        term,
        configuration: { ...emptyConfiguration, voters: [1, 2], ...members },
      },
    };
  }

  it.each([{}, { voters: [2], learners: [1] }, { voters: [2], outgoing: [1, 2] }])(
    "replaces the log and the members: %j",
    (members) => {
      const member = follower({ terms: [1, 1, 1], term: 2 });
      expect(member.hear("snapshot", 2, snapshotAt(3, 2, members))).toMatchObject([
        { kind: "append-reply", to: 2, index: 3 },
      ]);
      expect(member.raft.log).toMatchObject({
        firstIndex: 4,
        lastIndex: 3,
        committed: 3,
        applied: 3,
      });
      expect(member.peers).toEqual([2]);
    },
  );

  it.each([
    { what: "is committed already", given: snapshotAt(2, 2), committed: 2 },
    { what: "is in the log", given: snapshotAt(3, 1), committed: 3 },
    { what: "is for other members", given: snapshotAt(9, 2, { voters: [2] }), committed: 2 },
  ])("that $what leaves the log alone", ({ given, committed }) => {
    const member = follower({ terms: [1, 1, 1], term: 2, commit: 2 });
    expect(member.hear("snapshot", 2, given)).toMatchObject([{ index: committed }]);
    expect(member.raft.log).toMatchObject({ firstIndex: 2, lastIndex: 4, committed });
  });

  it("is stored once, and nothing is applied and nobody campaigns until the newest is durable", () => {
    const { raft } = follower();
    const [older, newer] = [5, 7].map((index) => {
      raft.step(message("snapshot", snapshotAt(index, 1), 2, 1, 1));
      return raft.ready();
    });
    expect([older!.snapshot?.index, newer!.snapshot?.index, raft.hasReady]).toEqual([5, 7, false]);
    raft.step(
      message("append", { index: 7, logTerm: 1, entries: [entryAt(8, 1)], commit: 8 }, 2, 1, 1),
    );
    raft.persisted(older!.number);
    raft.campaign();
    expect([raft.role, raft.ready()]).toMatchObject([
      "follower",
      { committed: [], snapshot: null },
    ]);
    raft.persisted(newer!.number);
    expect(raft.ready().committed).toEqual([entryAt(8, 1)]);
  });
});

it("repeats a rejected probe, even if it has no entry to send with it", () => {
  const leader = settledLeader();
  leader.raft.reportUnreachable(2);
  const sent = leader.hear("append-reply", 2, { isRejected: true, index: 2, hint: 1 });
  expect(brief(sent)).toEqual(["append 2 after 2:"]);
});
