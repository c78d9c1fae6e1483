/** What a member promises to its host: each Ready, the results of `step`, and broken invariants. */
import { describe, expect, it } from "vitest";
import { endWithin, sizeOf } from "../src/entry.ts";
import {
  emptyConfiguration,
  type MessageKind,
  message,
  Parts,
  partsOf,
  payloadText,
  Raft,
  type Ready,
} from "../src/index.ts";
import { isReply } from "../src/message.ts";
import { emptyStart } from "../src/options.ts";
import { brief, changeOf, entryAt, follower, Hosted, newLeader, settledLeader } from "./hosted.ts";
import { options } from "./options.ts";

const equalLog = { index: 1, logTerm: 1 };

describe("a Ready", () => {
  it("[R5] holds back votes and acknowledgements, and asks for a sync of what they promise", () => {
    const { raft } = new Hosted({ terms: [1] });
    const after = (kind: MessageKind, fields: object): unknown[] => {
      raft.step(message(kind, { index: 2, logTerm: 1, ...fields }, 2, 1, 2));
      const { messages, messagesAfterStore, mustStore, hardState } = raft.ready();
      return [brief(messages).join(), brief(messagesAfterStore).join(), mustStore, hardState];
    };
    expect(after("pre-vote", {})).toEqual(["", "pre-vote-reply 2", false, null]);
    expect(after("vote", { index: 0 })).toEqual([
      "",
      "vote-reply 2",
      true,
      { term: 2, vote: 0, commit: 1 },
    ]);
    expect(after("vote", {})).toEqual(["", "vote-reply 2", true, { term: 2, vote: 2, commit: 1 }]);
    expect(after("append", { entries: [entryAt(3, 2)] })).toEqual([
      "",
      "append-reply 2",
      true,
      null,
    ]);
    expect(after("heartbeat", { commit: 2 })).toEqual([
      "heartbeat-reply 2",
      "",
      false,
      { term: 2, vote: 2, commit: 2 },
    ]);
  });

  it("reports each change of the role or the leader once", () => {
    const { raft } = follower({ options: { preVotes: true } });
    raft.forgetLeader();
    expect([raft.hasReady, raft.ready().soft]).toEqual([true, { lead: 0, role: "follower" }]);
    raft.campaign();
    expect(raft.ready().soft).toEqual({ lead: 0, role: "pre-candidate" });
    expect([raft.hasReady, raft.ready().soft]).toEqual([false, null]);
  });

  it("exists for a new term alone, and a member without work is quiet until something happens", () => {
    const { raft } = new Hosted();
    expect([raft.hasReady, raft.isQuiet]).toEqual([false, true]);
    raft.step(message("vote-reply", {}, 2, 1, 5));
    expect([raft.isQuiet, raft.hasReady, raft.isQuiet]).toEqual([false, true, false]);
  });

  it.each<[string, (raft: Raft, ready: Ready) => unknown]>([
    ["tick", (raft) => raft.tick()],
    ["campaign", (raft) => raft.campaign()],
    ["propose", (raft) => raft.propose("x")],
    ["reportUnreachable", (raft) => raft.reportUnreachable(2)],
    ["applyChange", (raft) => raft.applyChange(changeOf("remove", 3))],
    ["persisted", (raft, ready) => raft.persisted(ready.number)],
    ["applied", (raft, ready) => raft.applied(ready)],
  ])("may follow %s, so the member is not quiet", (_, input) => {
    const { raft } = follower({ terms: [1] });
    raft.step(message("heartbeat", { commit: 2 }, 2, 1, 1));
    const ready = raft.ready();
    expect(raft.hasReady).toBe(false);
    input(raft, ready);
    expect(raft.isQuiet).toBe(false);
  });

  it("[R4] has a committed entry that exceeds the limit by itself", () => {
    const { raft } = follower({ terms: [1, 1], commit: 3, options: { applyBytesMax: 1 } });
    expect(raft.log.applied).toBe(3);
  });

  it("has only the entries that the disk lacks", () => {
    const { raft } = follower({ terms: [1, 1, 1], term: 2 });
    raft.step(message("append", { ...equalLog, entries: [entryAt(2, 1), entryAt(3, 2)] }, 2, 1, 2));
    raft.step(message("append", { index: 3, logTerm: 2, entries: [entryAt(4, 2)] }, 2, 1, 2));
    expect(raft.ready().entries).toEqual([entryAt(3, 2), entryAt(4, 2)]);
    expect(raft.ready().entries).toEqual([]);
  });

  it("[R3] counts for the leader's own copy when it is persisted, and no later one does", () => {
    const { raft } = settledLeader({ voters: [1] });
    const numbers = ["a", "b", "c"].map((payload) => {
      raft.propose(payload);
      return raft.ready().number;
    });
    expect(raft.log.committed).toBe(2);
    raft.persisted(numbers[1]!);
    expect([numbers[1]! - numbers[0]!, raft.log.committed]).toEqual([1, 4]);
  });

  it.each([12, 17])(
    "[R4] has committed entries up to a limit of %i unapplied bytes",
    (applyBytesMax) => {
      // Each entry has 6 bytes.
      const { raft } = follower({ terms: [1, 1, 1, 1, 1, 1], options: { applyBytesMax } });
      const commit = (index: number): number[] => {
        raft.step(message("heartbeat", { commit: index }, 2, 1, 1));
        readys.push(raft.ready());
        return readys.at(-1)!.committed.map((entry) => entry.index);
      };
      const readys = [raft.ready()];
      expect([commit(2), commit(7), commit(7)]).toEqual([[2], [3], []]);
      raft.applied(readys[1]!);
      expect(commit(7)).toEqual([4]);
      for (const ready of readys.slice(2)) raft.applied(ready);
      expect([raft.log.applied, commit(7)]).toEqual([4, [5, 6]]);
    },
  );

  it("[R4] has no more committed entries while the unapplied ones fill the limit", () => {
    const { raft } = follower({ terms: [1], options: { applyBytesMax: 12 } });
    const entries = [entryAt(3, 1, "four"), entryAt(4, 1)];
    raft.step(message("append", { index: 2, logTerm: 1, entries, commit: 3 }, 2, 1, 1));
    raft.applied(raft.ready());
    const full = raft.ready();
    raft.step(message("heartbeat", { commit: 4 }, 2, 1, 1));
    expect([full.committed, raft.ready().committed]).toEqual([[entries[0]], []]);
    raft.applied(full);
    expect(raft.ready().committed).toEqual([entries[1]]);
  });
});

describe("step", () => {
  const replies = [
    "append-reply",
    "vote-reply",
    "pre-vote-reply",
    "heartbeat-reply",
    "read-index-reply",
  ] as const;
  const requests = [
    "append",
    "heartbeat",
    "snapshot",
    "commit-offer",
    "vote",
    "pre-vote",
    "transfer-leader",
    "timeout-now",
    "read-index",
    "forget-leader",
  ] as const;

  function inEachRole(): Raft[] {
    const { raft } = new Hosted();
    raft.campaign();
    return [
      follower({ term: 2 }).raft,
      raft,
      settledLeader({ options: { checksQuorum: true } }).raft,
    ];
  }

  it("is done with all but proposals, in each role and for each term", () => {
    for (const kind of [...replies, ...requests])
      for (const term of [1, 2, 3])
        expect(
          inEachRole()
            .map((raft) => raft.step(message(kind, {}, 2, 1, term)))
            .join(),
        ).toBe("done,done,done");
  });

  it("ignores the replies of a stranger, but not its requests", () => {
    const { raft } = new Hosted();
    for (const kind of replies) expect(raft.step(message(kind, {}, 9, 1, 5))).toBe("unknown");
    expect([raft.id, raft.term]).toEqual([1, 1]);
    expect([isReply("unreachable"), isReply("snapshot-status")]).toEqual([true, true]);
    expect([raft.step(message("heartbeat", {}, 9, 1, 5)), raft.lead]).toEqual(["done", 9]);
  });

  it.each(["hup", "beat", "unreachable", "snapshot-status", "check-quorum"] as const)(
    "refuses %s from the network",
    (kind) => {
      expect(() => newLeader().raft.step(message(kind, {}, 2))).toThrow(`a ${kind} must come from`);
    },
  );
});

describe("founding", () => {
  const snapshot = { index: 1, term: 1, configuration: { ...emptyConfiguration, voters: [1, 2] } };
  const own = { ...options, id: 1, checksQuorum: false, preVotes: false, snapshot: () => snapshot };

  it.each([
    [emptyStart, { term: 1, vote: 0, commit: 1 }],
    [
      { ...emptyStart, hardState: { term: 3, vote: 2, commit: 0 } },
      { term: 3, vote: 2, commit: 1 },
    ],
  ])(
    "[R5] gives an empty member the founders' state, and keeps its term and vote",
    (start, hardState) => {
      const raft = new Raft(own, start);
      expect([raft.isQuiet, raft.hasReady, raft.hardState]).toEqual([
        false,
        false,
        start.hardState,
      ]);
      raft.found(snapshot);
      expect(raft.ready()).toMatchObject({ snapshot, hardState, messagesAfterStore: [] });
      raft.advance();
      raft.found({ ...snapshot, index: 5 });
      expect([raft.hasReady, raft.log.applied]).toEqual([false, 1]);
    },
  );

  it("asks for a sync of the snapshot, and keeps the leader of that term", () => {
    const raft = new Raft(own, emptyStart);
    raft.step(message("heartbeat", {}, 2, 1, 1));
    raft.ready();
    expect(raft.hasReady).toBe(false);
    raft.found(snapshot);
    expect(raft.isQuiet).toBe(false);
    expect(raft.hasReady).toBe(true);
    expect(raft.ready()).toMatchObject({ snapshot, mustStore: true, soft: null });
  });

  it("is not needed to add the first voter", () => {
    expect(new Raft(own, emptyStart).applyChange(changeOf("add-voter", 1))).toEqual({
      voters: [1],
      outgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    });
  });
});

describe("the log", () => {
  it("throws if the host compacts what it has not applied, or advances without a Ready", () => {
    const { raft } = follower({ terms: [1, 1, 1], commit: 2 });
    expect(() => raft.log.compact(3)).toThrow("can't compact to 3");
    expect(() => raft.advance()).toThrow("no Ready is under way");
  });

  it("knows the term of the last compacted entry, and of none before it", () => {
    const { log } = follower({ terms: [2, 3, 4], commit: 4 }).raft;
    log.compact(3);
    log.compact(2);
    expect(() => log.slice(3)).toThrow("entry 3 is compacted");
    expect([2, 3, 4, 5].map((index) => log.term(index))).toEqual([null, 3, 4, null]);
  });
});

describe("an entry", () => {
  it("has the size of its protocol buffer", () => {
    const entries = [
      entryAt(127, 1),
      entryAt(128, 16_384),
      entryAt(1, 1, "abc"),
      entryAt(1, 1, "x".repeat(128)),
      { ...entryAt(1, 1), kind: "change" as const },
    ];
    expect(entries.map(sizeOf)).toEqual([6, 9, 11, 137, 8]);
  });

  it("is left out if it exceeds a limit, unless it is the first", () => {
    const entries = [entryAt(1, 1), entryAt(2, 1)];
    expect([0, 11, 12].map((bytes) => endWithin(entries, 0, 2, bytes))).toEqual([1, 1, 2]);
  });

  it("may have its payload in parts", () => {
    const parts = new Parts(["ab", "c"]);
    expect([parts.length, payloadText(parts), partsOf(parts)]).toEqual([3, "abc", ["ab", "c"]]);
    expect([payloadText("abc"), partsOf("abc")]).toEqual(["abc", ["abc"]]);
  });
});
