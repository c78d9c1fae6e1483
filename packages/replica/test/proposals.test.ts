/** Lost txns are proposed again when the oldest has waited too long. */
import { decodeWrite, noLimits } from "@copse/protocol";
import { Parts, payloadText } from "@copse/raft";
import type { WriteTxn } from "@copse/tree";
import { expect, it, vi } from "vitest";
import { Agenda } from "../src/agenda.ts";
import type { Order } from "../src/order/order.ts";
import {
  type PendingTxn,
  Proposals,
  type ProposalsOptions,
  txnsOf,
} from "../src/order/proposals.ts";

class Proposing {
  now = 0;
  readonly sent: string[] = [];
  readonly settled: string[] = [];
  readonly lost: string[] = [];
  readonly unwanted: Set<string> = new Set();
  isHeld = false;
  /** Undefined for an order that may drop a proposal in silence. */
  refusals: number | undefined;
  readonly agenda = new Agenda();
  readonly proposals: Proposals;

  constructor(options?: ProposalsOptions) {
    const order = {
      propose: (payload: never) => void this.sent.push(payloadText(payload)),
    } as unknown as Order;
    Object.defineProperty(order, "refusals", { get: () => this.refusals });
    const isHeld = (): boolean => this.isHeld;
    this.proposals = new Proposals(
      order,
      { now: () => this.now, wall: () => 0 },
      "a",
      this.agenda,
      options ?? { isHeld },
    );
  }

  propose(session: string, others: Partial<PendingTxn> = {}): void {
    this.proposals.propose({
      txn: { kind: "expire", session, generation: 1 },
      settle: () => void this.settled.push(session),
      isWanted: () => !this.unwanted.has(session),
      lost: () => void this.lost.push(session),
      ...others,
    });
    this.agenda.finish();
  }

  /** Applies the newest entry with this name. */
  order(session: string, outcome: "done" | "overtaken" = "done"): void {
    const payload = this.sent.filter((text) => text.includes(`"${session}"`)).at(-1)!;
    this.proposals.match(payload).settle!(0, { outcome } as never);
  }

  pass(ms: number): void {
    for (const end = this.now + ms; this.now < end;) {
      this.now += 50;
      this.proposals.tick();
      this.agenda.finish();
    }
  }
}

it("repeats a txn that was dropped, even if others are applied meanwhile", () => {
  const member = new Proposing();
  member.propose("dropped");
  for (let count = 0; count < 15; count++) {
    member.propose(`later${count}`);
    member.pass(100);
    if (member.sent.filter((text) => text.includes("dropped")).length === 1)
      member.order(`later${count}`);
  }
  expect(member.sent.filter((text) => text.includes('"dropped"'))).toHaveLength(2);
  expect(member.proposals.proposedAgain).toBe(2);
  expect(member.settled).not.toContain("dropped");
  member.order("dropped");
  expect(member.settled).toContain("dropped");
});

it("reports the wait of the oldest txn, also after repetitions", () => {
  const member = new Proposing();
  member.propose("dropped");
  member.propose("kept");
  member.pass(8_000);
  expect(member.proposals.stalledMs).toBe(8_000);
  // After one, two and four seconds.
  expect(member.sent.filter((text) => text.includes('"dropped"'))).toHaveLength(4);
  member.order("dropped");
  expect(member.proposals.size).toBe(0);
  expect(member.proposals.stalledMs).toBe(0);
});

it("starts to count again after all waiting txns were given up", () => {
  const member = new Proposing();
  member.propose("gone");
  member.unwanted.add("gone");
  member.pass(2_000);
  expect(member.lost).toEqual(["gone"]);
  expect(member.proposals.stalledMs).toBe(0);
  member.propose("next");
  member.pass(500);
  expect(member.proposals.stalledMs).toBe(500);
});

it("keeps rejected txns during a hold, and repeats the entry that ends it", () => {
  const member = new Proposing();
  member.isHeld = true;
  member.propose("undone");
  member.order("undone", "overtaken");
  member.pass(500);
  expect(member.sent).toHaveLength(1);
  // The entry that ends the hold can be lost, too.
  member.propose("end");
  member.pass(1_500);
  expect(member.sent.filter((text) => text.includes('"end"'))).toHaveLength(2);
  member.order("undone", "overtaken");
  member.isHeld = false;
  member.pass(50);
  expect(member.sent.at(-1)).toContain('"undone"');
});

it("applies all txns of an entry that is delivered twice, although one waits for an earlier txn", () => {
  const { agenda, proposals, sent } = new Proposing();
  for (const session of ["first", "second"])
    proposals.add({ kind: "expire", session, generation: 1 }, () => {});
  agenda.finish();
  const { settle } = proposals.match(sent[0]!);
  settle!(0, { outcome: "done" } as never);
  settle!(1, { outcome: "overtaken" } as never);
  expect(proposals.match(sent[0]!).proposals).toHaveLength(2);
  agenda.finish();
  expect(sent[1]).toContain('"second"');
});

it("settles a txn by its first copy, once, and applies the second copy too", () => {
  const member = new Proposing();
  member.propose("slow");
  member.pass(1_000);
  const [first, second] = member.sent;
  member.proposals.match(first!).settle!(0, { outcome: "done" } as never);
  expect(member.settled).toEqual(["slow"]);
  expect(member.proposals.size).toBe(0);
  expect(member.proposals.match(second!)).toMatchObject({ proposals: [{}], settle: null });
  member.pass(20_000);
  expect(member.sent).toHaveLength(2);
});

it("repeats only the open txns of an entry that joins two earlier entries", () => {
  const member = new Proposing();
  member.propose("slow");
  member.propose("dropped");
  member.pass(1_000);
  member.proposals.match(member.sent[0]!).settle!(0, { outcome: "done" } as never);
  member.pass(2_000);
  expect(member.sent[3]).not.toContain("slow");
  const { settle } = member.proposals.match(member.sent[2]!);
  settle!(0, { outcome: "repeated" } as never);
  settle!(1, { outcome: "done" } as never);
  expect(member.settled).toEqual(["slow", "dropped"]);
});

it("keeps few long txns of other members that are lost after their check", { tags: "ci" }, () => {
  const { proposals } = new Proposing();
  for (let count = 0; count < 100; count++) {
    const txn = { kind: "expire", session: "x".repeat(1_000_000), generation: count };
    expect(
      proposals.isReadable(`#other:${count} ${JSON.stringify({ format: 1, txns: [txn] })}`),
    ).toBe(true);
  }
  expect(proposals.readAheadUnits).toBeLessThan(20_000_000);
});

/** The sessions in each entry that was sent. */
function sessionsIn({ sent }: Proposing): string[] {
  return sent.map((text) =>
    JSON.parse(txnsOf(text))
      .txns.map(({ session }: { session: string }) => session)
      .join(" "),
  );
}

function timesOfRepeats(member: Proposing, ms: number): number[] {
  const times: number[] = [];
  for (const end = member.now + ms; member.now < end;) {
    const { length } = member.sent;
    member.now += 950;
    member.pass(50);
    if (member.sent.length > length) times.push(member.now / 1_000);
  }
  return times;
}

it.each([
  [undefined, [1, 3, 7, 15, 31, 47, 63, 79, 95, 111, 127, 143, 159]],
  [0, [15, 45, 105, 165]],
])("waits longer before each repetition (refusals: %s)", (refusals, seconds) => {
  const member = new Proposing();
  member.refusals = refusals;
  member.propose("a");
  expect(timesOfRepeats(member, 170_000)).toEqual(seconds);
});

it("repeats at once after a refusal, and soon after a gap", () => {
  const member = new Proposing();
  member.refusals = 0;
  member.propose("a");
  member.refusals = 1;
  member.pass(1_000);
  expect(sessionsIn(member)).toEqual(["a", "a"]);
  member.propose("b");
  member.order("b");
  expect(timesOfRepeats(member, 9_000)).toEqual([2]);
});

it("repeats txns in their first order, before new ones, and without the unwanted", () => {
  const member = new Proposing();
  const overtaken = vi.fn();
  member.propose("a", { overtaken });
  for (const session of ["b", "c"]) member.propose(session);
  member.order("a", "overtaken");
  member.unwanted.add("b");
  member.proposals.add({ kind: "expire", session: "d", generation: 1 }, () => {});
  expect([member.proposals.size, overtaken.mock.calls.length]).toEqual([4, 1]);
  member.agenda.finish();
  expect([sessionsIn(member), member.lost, member.proposals.size]).toEqual([
    ["a", "b", "c", "a c d"],
    ["b"],
    3,
  ]);
  // The first copy of a txn that was given up may still be ordered.
  member.proposals.match(member.sent[1]!).settle!(0, { outcome: "done" } as never);
  expect(member.settled).toEqual([]);
});

it("repeats nothing until all wanted txns are renewed", () => {
  const member = new Proposing();
  let isRenewed = false;
  member.propose("a", { renew: () => isRenewed });
  member.propose("b", { renew: () => false, isWanted: () => false });
  member.propose("c");
  member.proposals.again();
  member.pass(100);
  expect(member.sent).toHaveLength(3);
  isRenewed = true;
  member.pass(50);
  expect(sessionsIn(member).slice(3)).toEqual(["a c"]);
});

it("ignores a first copy that was overtaken, because the second is on its way", () => {
  const member = new Proposing();
  member.propose("a");
  member.pass(1_000);
  member.proposals.match(member.sent[0]!).settle!(0, { outcome: "overtaken" } as never);
  member.pass(500);
  expect([member.sent.length, member.proposals.size, member.proposals.stalledMs]).toEqual([
    2, 1, 1_500,
  ]);
  member.order("a");
  expect(member.settled).toEqual(["a"]);
});

it("settles no txn by the entry of another member or an earlier start", () => {
  const member = new Proposing();
  member.propose("a");
  const txns = txnsOf(member.sent[0]!);
  for (const payload of [`#b:1 ${txns}`, txns, new Parts(["#b:1 ", txns])])
    expect(member.proposals.match(payload)).toEqual({
      proposals: [{ txn: { kind: "expire", session: "a", generation: 1 } }],
      settle: null,
    });
  expect(
    [`#b:1 ${txns}`, "#b:1 {", new Parts([txns])].map((one) => member.proposals.isReadable(one)),
  ).toEqual([true, false, true]);
  expect(member.proposals.readAheadUnits).toBe(txns.length + 5);
  expect(member.proposals.match(`#b:1 ${txns}`).proposals).toHaveLength(1);
  expect([member.proposals.readAheadUnits, member.proposals.size]).toEqual([0, 1]);
});

it("decodes a checked entry once, also if it comes in parts", () => {
  const { proposals } = new Proposing();
  const entry = () => new Parts(["#b:1 ", JSON.stringify({ format: 1, txns: [expiry] })]);
  proposals.isReadable(entry());
  using parse = vi.spyOn(JSON, "parse");
  expect(proposals.match(entry()).proposals).toEqual([{ txn: expiry }]);
  expect(parse).not.toHaveBeenCalled();
});

it("tells each proposer once that its result is lost, and then forgets the txn", () => {
  const member = new Proposing();
  member.propose("a");
  member.pass(1_000);
  const txn = { kind: "expire", session: "b", generation: 1 } as const;
  member.proposals.propose({
    txn,
    settle: () => {},
    isWanted: () => true,
    lost: () => member.lost.push("b"),
  });
  member.proposals.forget();
  member.pass(5_000);
  expect([member.lost, member.sent.length, member.proposals.size]).toEqual([["a", "b"], 2, 0]);
  expect(member.sent.map((text) => member.proposals.match(text).settle)).toEqual([null, null]);
  member.propose("c");
  expect(sessionsIn(member).at(-1)).toBe("c");
});

it.each([
  { what: "changes", count: 1_025, units: 1, entries: 2 },
  { what: "text", count: 4, units: 40_000, entries: 2 },
])("ends an entry at its limit of $what", ({ count, units, entries }) => {
  const { agenda, proposals, sent } = new Proposing();
  for (let at = 0; at < count; at++)
    proposals.add({ kind: "expire", session: "x".repeat(units), generation: 1 }, () => {});
  agenda.finish();
  expect([sent.length, proposals.size]).toEqual([entries, count]);
});

const expiry = { kind: "expire", session: "s", generation: 1 } as const;
const done = { outcome: "done" } as never;

function setTxn(data: string): WriteTxn {
  const write = decodeWrite({ op: "set", path: "/a", data }, noLimits) as WriteTxn["write"];
  const place = { session: "s", generation: 1, id: 1, after: 0, ack: 0 };
  return { kind: "write", ...place, print: 0, address: "", guards: [], write };
}

it.each([
  { what: "txns", txns: Array(4_097).fill({ kind: "hash" }), counts: [4_096, 1] },
  {
    what: "paths",
    txns: Array(3).fill({
      ...setTxn(""),
      write: decodeWrite({ op: "delete", path: `/${"x".repeat(30_000)}` }, noLimits),
    }),
    counts: [2, 1],
  },
  { what: "large values", txns: Array(3).fill(setTxn("x".repeat(30_000))), counts: [2, 1] },
  { what: "small values", txns: Array(17).fill(setTxn("x".repeat(4_000))), counts: [15, 2] },
])("an entry is full before it has too many $what", ({ txns, counts }) => {
  const { agenda, proposals, sent } = new Proposing({ changesIn: () => 0 });
  for (const txn of txns) proposals.add(txn, () => {});
  agenda.finish();
  expect(sent.map((text) => proposals.match(text).proposals.length)).toEqual(counts);
});

it("needs a turn only for txns that can leave", () => {
  const member = new Proposing();
  const { agenda, proposals } = member;
  proposals.again();
  const needs = [agenda.needsTurn];
  proposals.add(expiry, () => {});
  needs.push(agenda.needsTurn);
  agenda.finish();
  proposals.again();
  needs.push(agenda.needsTurn);
  agenda.finish();
  member.isHeld = true;
  member.order("s", "overtaken");
  needs.push(agenda.needsTurn);
  proposals.forget();
  member.isHeld = false;
  needs.push(agenda.needsTurn);
  expect(needs).toEqual([false, true, true, false, false]);
});

it("repeats an overtaken txn at once if nothing holds it, and waits afresh for the next", () => {
  const member = new Proposing({});
  member.refusals = 0;
  for (const session of ["a", "b"]) member.propose(session);
  member.order("a");
  member.pass(5_000);
  member.order("b", "overtaken");
  member.agenda.finish();
  member.order("b");
  member.pass(20_000);
  expect([sessionsIn(member), member.proposals.stalledMs]).toEqual([["a", "b", "b"], 0]);
  member.propose("c");
  expect(timesOfRepeats(member, 16_000)).toEqual([40]);
});

it("settles all txns of an earlier copy, and then counts the wait of the next entry", () => {
  const member = new Proposing();
  for (const session of ["a", "b"])
    member.proposals.add({ ...expiry, session }, () => member.settled.push(session));
  member.pass(1_500);
  member.propose("c");
  const { settle } = member.proposals.match(member.sent[0]!);
  settle!(0, done);
  expect(member.proposals.size).toBe(3);
  settle!(1, done);
  expect([member.settled, member.proposals.size, member.proposals.stalledMs]).toEqual([
    ["a", "b"],
    1,
    0,
  ]);
});

it("forgets an earlier copy when its txns have ended, and not before", () => {
  const member = new Proposing();
  member.propose("a");
  member.pass(1_500);
  expect(member.proposals.match(member.sent[0]!).settle).not.toBeNull();
  member.order("a");
  member.pass(50);
  expect(member.proposals.match(member.sent[0]!).settle).toBeNull();
});

it("remembers at most 16 384 earlier copies", () => {
  const member = new Proposing();
  member.propose("a");
  member.order("a", "overtaken");
  for (let count = 0; count <= 16_385; count++) {
    member.proposals.again();
    member.agenda.finish();
  }
  const isKnown = (at: number): boolean => member.proposals.match(member.sent[at]!).settle !== null;
  expect([0, 1, 16_384, 16_385].map(isKnown)).toEqual([false, true, true, false]);
});

it("keeps at most 1 024 entries or 16 Mi units that it has checked", () => {
  const { proposals } = new Proposing();
  const check = (number: number, units: number): number => {
    proposals.isReadable(`#b:${number} {"format":1,"txns":[]}`.padEnd(units));
    return proposals.readAheadUnits;
  };
  const counts = Array.from({ length: 1_025 }, (_, at) => check(at, 32) / 32);
  expect([...counts.slice(-2), check(1_024, 32)]).toEqual([1_024, 1, 32]);
  expect([check(1, 16_777_216 - 32), check(2, 32)]).toEqual([16_777_216, 32]);
});

it("reads an entry without a proposer's name, whatever its text", () => {
  const text = JSON.stringify({ format: 1, txns: [{ ...expiry, session: "a b" }] });
  expect(txnsOf(text)).toBe(text);
});

it.each([true, false])(
  "traces repetitions, and writes if the trace follows them (%s)",
  (follows) => {
    const [tell, note] = [vi.fn(), vi.fn()];
    const member = new Proposing({ trace: { follows, tell }, commits: { note } });
    member.now = 100;
    for (const txn of [expiry, setTxn("x")]) member.proposals.add(txn, () => {});
    const proposed = follows ? [{ kind: "proposed", session: "s", id: 1, op: "set" }] : [];
    member.agenda.finish();
    member.proposals.again();
    member.pass(50);
    member.now += 7;
    member.proposals.again();
    member.proposals.match(member.sent[1]!);
    member.agenda.finish();
    expect(tell.mock.calls.flat()).toEqual([
      ...proposed,
      { kind: "proposed-again", txns: 2 },
      ...proposed,
    ]);
    expect(note.mock.calls).toEqual([[7]]);
  },
);
