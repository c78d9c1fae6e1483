/** Which answers may confirm a linearizable read or a ping. */
import { expect, it } from "vitest";
import { Barriers } from "../src/order/barriers.ts";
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
