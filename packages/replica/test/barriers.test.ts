/** Which answers may confirm a linearizable read or a ping. */
import { expect, it } from "vitest";
import { Barriers, markedAlive } from "../src/order/barriers.ts";
import { Coordinator } from "../src/order/coordinator.ts";
import type { Clock } from "../src/ports.ts";
import { Sessions, type SessionsState } from "../src/sessions/sessions.ts";

it.each([false, true])("a late answer confirms no later ticket (ping: %s)", (isPing) => {
  let now = 0;
  const barriers = new Barriers("1.a", { now: () => now } as Clock, 100);
  const contexts: string[] = [];
  for (const ticket of [1, 2]) {
    barriers.add(ticket, [], isPing);
    barriers.ask(({ context }) => contexts.push(context) > 0);
    now += 100;
    barriers.tick();
  }
  barriers.answered(contexts[0]!, 5);
  expect(barriers.confirmed(5)).toEqual([1]);
  barriers.answered(contexts[1]!, 6);
  expect(barriers.confirmed(5)).toEqual([]);
  expect(barriers.confirmed(6)).toEqual([2]);
});

it("[S8] a new leader vouches for no session until it has applied the earlier terms", () => {
  const coordinator = new Coordinator();
  const tree = { sessions: new Map([["s", { isRevoked: false }]]) };
  const state = { coordinator, tree, clock: { now: () => 0 } };
  const sessions = new Sessions(state as unknown as SessionsState);
  const isAliveAfter = (isHere: boolean, term: number): boolean => {
    coordinator.become({ member: "1", isHere, term });
    return sessions.areAlive(["s"], 3);
  };
  expect(isAliveAfter(true, 1)).toBe(false);
  expect(isAliveAfter(false, 3)).toBe(false);
  expect(isAliveAfter(true, 3)).toBe(true);
});

function askedBy(barriers: Barriers): string[] {
  const contexts: string[] = [];
  barriers.ask(({ context }) => contexts.push(context) > 0);
  return contexts;
}

function withRead(prefix: string): Barriers {
  const barriers = new Barriers(prefix, { now: () => 0 } as Clock, 100);
  barriers.add(1, [], false);
  return barriers;
}

it("an answer to the member's previous run confirms nothing", () => {
  const barriers = withRead("1.b");
  const [own] = askedBy(barriers);
  barriers.answered(askedBy(withRead("1.a"))[0]!, 5);
  expect(barriers.confirmed(5)).toEqual([]);
  barriers.answered(own!, 5);
  expect(barriers.confirmed(5)).toEqual([1]);
});

it("asks a new leader also for a read that waits for its entry", () => {
  const barriers = withRead("1.a");
  barriers.answered(askedBy(barriers)[0]!, 9);
  barriers.restart();
  for (const context of askedBy(barriers)) barriers.answered(context, 5);
  expect(barriers.confirmed(5)).toEqual([1]);
  expect(barriers.confirmed(9)).toEqual([]);
});

class Asking {
  now = 0;
  readonly barriers = new Barriers("1.a", { now: () => this.now } as Clock, 100);

  /** Returns the times at which it asks. */
  pass(ms: number): number[] {
    const times: number[] = [];
    for (const end = this.now + ms; this.now < end;) {
      this.now += 50;
      this.barriers.tick();
      if (askedBy(this.barriers).length > 0) times.push(this.now);
    }
    return times;
  }
}

it.each([false, true])(
  "asks again ever more slowly, until a new ticket comes (ping: %s)",
  (isPing) => {
    const asking = new Asking();
    expect(asking.pass(1_000)).toEqual([]);
    asking.barriers.add(1, [], isPing);
    expect(asking.pass(2_400)).toEqual([1_050, 1_150, 1_350, 1_750, 2_550, 3_350]);
    asking.barriers.add(2, [], isPing);
    expect(asking.pass(200)).toEqual([3_450, 3_550]);
  },
);

it.each([false, true])(
  "a ticket that comes after a request waits for the next (ping: %s)",
  (isPing) => {
    const { barriers } = new Asking();
    const idle = [barriers.isIdle];
    barriers.add(1, [], isPing);
    idle.push(barriers.isIdle);
    barriers.ask(() => false);
    const [first] = askedBy(barriers);
    barriers.add(2, [], isPing);
    expect(askedBy(barriers)).toEqual([]);
    barriers.answered(first!, 5);
    const [second] = askedBy(barriers);
    barriers.answered(first!, 5);
    idle.push(barriers.isIdle);
    expect(barriers.confirmed(5)).toEqual([1]);
    barriers.answered(first!, 9);
    idle.push(barriers.isIdle);
    barriers.answered(second!, 5);
    expect([barriers.confirmed(5), barriers.confirmed(5)]).toEqual([[2], []]);
    expect(idle).toEqual([true, false, false, true]);
  },
);

it("a ping doesn't wait for a read, and needs no entries if its sessions are alive", () => {
  const { barriers } = new Asking();
  barriers.add(1, ["a"], false);
  barriers.add(2, ["b", "c"], true);
  barriers.add(3, ["b"], true);
  expect(barriers.touchedBy("1.a.1")).toEqual([]);
  const contexts = askedBy(barriers);
  // Members of other releases read these marks.
  expect([contexts, markedAlive(contexts[1]!)]).toEqual([
    ["1.a.1", "ping 1.a.1"],
    "ping 1.a.1 alive",
  ]);
  expect([...contexts, "1.a.0"].map((one) => barriers.touchedBy(one))).toEqual([
    ["a"],
    ["b", "c"],
    [],
  ]);
  barriers.answered(contexts[0]!, 9);
  barriers.answered(markedAlive(contexts[1]!), 9);
  expect(barriers.confirmed(0)).toEqual([2, 3]);
});

it.each([false, true])(
  "asks a new leader at once, and ignores the old one (ping: %s)",
  (isPing) => {
    const { barriers } = new Asking();
    barriers.add(1, [], isPing);
    const [old] = askedBy(barriers);
    barriers.restart();
    const [fresh] = askedBy(barriers);
    barriers.answered(old!, 1);
    expect(barriers.confirmed(5)).toEqual([]);
    barriers.answered(fresh!, 5);
    expect([barriers.confirmed(5), barriers.isIdle]).toEqual([[1], true]);
  },
);

it("confirms each answer when its own entries have arrived", () => {
  const { barriers } = new Asking();
  for (const ticket of [1, 2]) {
    barriers.add(ticket, [], false);
    barriers.answered(askedBy(barriers)[0]!, 10 * ticket);
  }
  expect([9, 10, 19, 20].map((index) => barriers.confirmed(index))).toEqual([[], [1], [], [2]]);
});
