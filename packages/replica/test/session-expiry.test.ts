import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SessionExpiry } from "../src/sessions/session-expiry.ts";

describe("session expiry", () => {
  it("ends each session once, never before its full timeout, at most one bucket late", async () => {
    const step = fc.record({
      ms: fc.integer({ min: 1, max: 700 }),
      touched: fc.array(fc.integer({ min: 0, max: 4 }), { maxLength: 3 }),
    });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 20, maxLength: 200 }), (steps) => {
        let now = 10_000;
        const expiry = new SessionExpiry(now);
        const timeouts = [1_000, 2_500, 4_000, 7_777, 30_000];
        const last = timeouts.map((timeoutMs, at) => {
          expiry.start(`s${at}`, timeoutMs, now);
          return now;
        });
        const over = new Set<number>();
        for (const { ms, touched } of steps) {
          now += ms;
          for (const at of touched) {
            const isAlive = expiry.touch(`s${at}`, now);
            expect(isAlive).toBe(!over.has(at));
            if (isAlive) last[at] = now;
          }
          for (const session of expiry.due(now)) {
            const at = Number(session.slice(1));
            expect(over.has(at)).toBe(false);
            expect(now - last[at]!).toBeGreaterThanOrEqual(timeouts[at]!);
            over.add(at);
          }
          for (const [at, timeoutMs] of timeouts.entries())
            if (!over.has(at)) expect(now - last[at]!).toBeLessThan(timeoutMs + 250);
        }
      }),
    );
  });

  it("ignores messages of a session that is ending, but a resume restarts its timeout", () => {
    const expiry = new SessionExpiry(0);
    expiry.start("s", 1_000, 0);
    expect(expiry.due(1_500)).toEqual(["s"]);
    expect(expiry.touch("s", 1_500)).toBe(false);
    expect(expiry.due(9_000)).toEqual([]);
    expiry.start("s", 1_000, 9_000);
    expect(expiry.touch("s", 9_500)).toBe(true);
    expect(expiry.touch("unknown", 9_500)).toBe(false);
    expiry.forget("s");
    expect(expiry.due(60_000)).toEqual([]);
  });

  it("keeps nothing of ended sessions on a member that never coordinates", () => {
    const expiry = new SessionExpiry(0);
    for (let now = 0; now < 100_000; now += 1_000) {
      expiry.start("s", 4_000, now);
      expiry.start("s", 8_000, now);
      expiry.forget("s");
    }
    expect(expiry.buckets).toBe(0);
  });

  it("does not look at the past of a member that coordinates after years", () => {
    const expiry = new SessionExpiry(0);
    const now = 1e15;
    expiry.clear(now);
    expiry.start("s", 1_000, now);
    expect(expiry.due(now + 2_000)).toEqual(["s"]);
  });
});

it("a pause does not revive a session whose expiry was proposed", () => {
  const expiry = new SessionExpiry(0);
  expiry.start("late", 1_000, 0);
  expect(expiry.due(2_000)).toEqual(["late"]);
  expiry.restartAll(5_000);
  expect(expiry.touch("late", 5_000)).toBe(false);
});

it("a pause and a resume give a session its full timeout again", () => {
  const expiry = new SessionExpiry(0);
  for (const session of ["paused", "resumed"]) expiry.start(session, 1_000, 0);
  expiry.restartAll(5_000);
  expiry.start("resumed", 3_000, 5_000);
  expect([expiry.due(5_999), expiry.buckets]).toEqual([[], 2]);
  expect(["paused", "resumed", "unknown"].map((one) => expiry.remainingMs(one, 6_500))).toEqual([
    0, 1_500, 0,
  ]);
  expect([expiry.due(7_999), expiry.buckets]).toEqual([["paused"], 1]);
  expect(["paused", "resumed", "unknown"].map((one) => expiry.isExpiring(one))).toEqual([
    true,
    false,
    false,
  ]);
});

it.each([500, 3_000])(
  "after a resume with a timeout of %i ms, each message counts with it",
  (ms) => {
    const expiry = new SessionExpiry(0);
    expiry.start("s", 1_000, 0);
    expiry.start("s", ms, 500);
    expiry.touch("s", 900);
    expect(expiry.remainingMs("s", 900)).toBe(ms);
    expiry.restartAll(950);
    expect(expiry.remainingMs("s", 950)).toBe(ms);
  },
);

it("the end of a session leaves the timers of others alone", () => {
  const expiry = new SessionExpiry(0);
  for (const session of ["a", "b"]) expiry.start(session, 1_000, 0);
  for (const session of ["a", "unknown"]) expiry.forget(session);
  expect(expiry.due(2_000)).toEqual(["b"]);
});

it("a new coordinator has no old timers, and notices the first expiry in time", () => {
  const expiry = new SessionExpiry(0);
  expiry.start("old", 9_000, 0);
  expiry.clear(1_000);
  expiry.start("new", 1_000, 1_000);
  expect([expiry.touch("old", 1_000), expiry.due(2_250)]).toEqual([false, ["new"]]);
});

it("a session that was touched expires at its deadline if the coordinator looks then", () => {
  const expiry = new SessionExpiry(0);
  expiry.start("s", 1_000, 0);
  expiry.touch("s", 500);
  expect(expiry.due(1_500)).toEqual(["s"]);
});
