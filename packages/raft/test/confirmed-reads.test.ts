/** Which acknowledgements confirm a read, and how it travels between follower and leader. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { waitingReadsMax } from "../src/leading/read-rounds.ts";
import { message } from "../src/message.ts";
import { brief, changeOf, follower, Hosted, newLeader, settledLeader, upTo } from "./hosted.ts";

const contextsOf = ({ reads }: Hosted): string[] => reads.map(({ context }) => context);

describe("[R9] a read", () => {
  it.each([1, 3, 5])(
    "is answered once a majority of %i voters has confirmed it, not before",
    async (count) => {
      const learner = count + 1;
      const reply = fc.record({ from: fc.integer({ min: 2, max: learner }), to: fc.nat() });
      const steps = fc.array(fc.option(reply, { freq: 4 }), { maxLength: 30, size: "max" });
      const property = fc.property(steps, (steps) => {
        const leader = settledLeader({ voters: upTo(count), learners: [learner] });
        /** For each read, the voters that have answered its heartbeat or a later one. */
        const answers: Set<number>[] = [];
        const rounds: string[] = [];
        for (const step of [null, ...steps]) {
          if (step === null) {
            leader.read(String(answers.push(new Set([1]))));
            rounds.push(leader.round);
          } else {
            const at = step.to % answers.length;
            if (step.from !== learner)
              for (const set of answers.slice(0, at + 1)) set.add(step.from);
            leader.echo(step.from, rounds[at]);
          }
          const confirmed = answers.findLastIndex(({ size }) => size > count / 2) + 1;
          expect(contextsOf(leader).join()).toBe(upTo(confirmed).join());
        }
      });
      await fc.assert(property, { numRuns: 40 });
    },
  );

  it("needs both majorities of a joint configuration", () => {
    const leader = settledLeader({ voters: [1], outgoing: [1, 2, 3] });
    leader.read("a");
    expect(leader.reads).toEqual([]);
    leader.echo(2);
    expect(contextsOf(leader)).toEqual(["a"]);
  });

  it("at a leader that was removed needs the one voter that is left", () => {
    const leader = settledLeader({ voters: [1, 2] });
    leader.raft.applyChange(changeOf("remove", 1));
    leader.read("a");
    expect(leader.reads).toEqual([]);
    leader.echo(2);
    expect(contextsOf(leader)).toEqual(["a"]);
  });

  it("waits while a majority has only entries of older terms, and is then answered once", () => {
    const leader = newLeader({ terms: [1] });
    leader.read("a");
    leader.hear("append-reply", 2, { index: 2 });
    leader.tick();
    leader.echo(2);
    expect(leader.reads).toEqual([]);
    for (const _ of upTo(2)) {
      leader.acknowledge(2);
      leader.echo(2);
      leader.propose();
    }
    expect(leader.reads).toEqual([{ index: 3, context: "a" }]);
    expect(brief(leader.acknowledge(2))).not.toContain("heartbeat 2");
  });

  it("whose heartbeats were lost is confirmed by the next regular ones", () => {
    const leader = settledLeader();
    expect(leader.tick()).toMatchObject([{ context: "" }, { context: "" }]);
    leader.read("a");
    leader.read("b");
    leader.hear("heartbeat-reply", 2, { context: leader.tick()[0]!.context });
    expect(contextsOf(leader)).toEqual(["a", "b"]);
  });

  it("that arrives twice keeps its index and its acknowledgements", () => {
    const leader = settledLeader({ voters: upTo(5) });
    leader.read("a");
    leader.echo(2);
    leader.propose();
    leader.acknowledge(2, 3);
    const first = leader.round;
    leader.read("a");
    leader.echo(3, first);
    expect(leader.reads).toEqual([{ index: 2, context: "a" }]);
  });

  it("without a context is not confirmed by a regular heartbeat, which may be older", () => {
    const leader = settledLeader();
    leader.tick();
    leader.read("");
    leader.hear("heartbeat-reply", 2);
    expect(message("heartbeat-reply").context).toBe("");
    expect(leader.reads).toEqual([]);
  });

  it("of a follower goes to the leader, and its answer comes back", () => {
    const [asking, leader] = [follower({ term: 2 }), settledLeader()];
    expect(asking.read("a")).toMatchObject([{ kind: "read-index", from: 1, to: 2, context: "a" }]);
    leader.hear("read-index", 3, { context: "a" });
    expect(leader.echo(2)).toMatchObject([
      { kind: "read-index-reply", to: 3, index: 2, context: "a" },
    ]);
    asking.hear("read-index-reply", 2, { index: 2, context: "a" });
    expect([leader.reads, asking.reads]).toEqual([[], [{ index: 2, context: "a" }]]);
    expect(new Hosted().read("no leader")).toEqual([]);
  });

  it("that comes back to its member, which has become the leader, is answered there", () => {
    const leader = settledLeader();
    leader.hear("read-index", 1, { context: "a" });
    expect(leader.echo(2)).toEqual([]);
    expect(contextsOf(leader)).toEqual(["a"]);
  });

  it("that is repeated after its answer is not confirmed by a copy of the old reply", () => {
    const leader = settledLeader();
    leader.read("a");
    const old = leader.round;
    leader.echo(2);
    leader.read("a");
    leader.echo(2, old);
    expect(contextsOf(leader)).toEqual(["a"]);
  });

  it("shares one round with the reads of its turn, which goes only to voters", () => {
    const leader = settledLeader({ learners: [4] });
    leader.raft.read("a");
    expect(brief(leader.read("b"))).toEqual(["heartbeat 2", "heartbeat 3"]);
    leader.echo(2);
    expect(contextsOf(leader)).toEqual(["a", "b"]);
  });

  it("is dropped if too many are waiting", () => {
    const leader = settledLeader();
    for (const _ of upTo(waitingReadsMax)) leader.raft.read("fits");
    leader.read("too many");
    leader.echo(2);
    expect(leader.reads.length).toBe(waitingReadsMax);
  });

  it("[R14] has the highest index that was offered", () => {
    const leader = settledLeader({ options: { offersTo: () => true } });
    leader.propose();
    leader.read("a");
    leader.echo(2);
    expect([leader.raft.log.committed, leader.reads]).toEqual([2, [{ index: 3, context: "a" }]]);
  });
});

it("[R9] the confirmation of an unknown read releases no other", () => {
  const leader = settledLeader();
  leader.read("a");
  // A released leader's context, a round of an earlier term, and rounds that have not begun.
  for (const context of ["a", "1.boot.1", "1#1", "2#2", "2#x"]) leader.echo(2, context);
  leader.hear("heartbeat-reply", 2, { term: 1, context: leader.round });
  expect(leader.reads).toEqual([]);
  leader.echo(2);
  expect(contextsOf(leader)).toEqual(["a"]);
});

it("with lease reads, a leader asks nobody, and its followers don't forget it", () => {
  const options = { reads: "lease", checksQuorum: true } as const;
  const leader = settledLeader({ options });
  expect([leader.read("a"), contextsOf(leader)]).toEqual([[], ["a"]]);
  const { raft } = follower({ options });
  raft.forgetLeader();
  expect(raft.lead).toBe(2);
});
