/** What extends a session in the client's view, and when the client must look at it again. */
import { expect, it } from "vitest";
import { Liveness } from "../src/session/liveness.ts";

/** The session has a timeout of 9 s, so it lives for 6 s after a proof, and pings after 3 s. */
function begun(): { clock: { steady: number; wall: number }; live: Liveness } {
  const clock = { steady: 0, wall: 0 };
  const live = new Liveness({
    now: () => clock.steady,
    wallNow: () => clock.wall,
    after: () => () => {},
  });
  live.begin(9_000, live.now);
  return { clock, live };
}

it.each<[string, (live: Liveness, sentAt: number) => void]>([
  ["a write", (live, sentAt) => live.proveByWrite(sentAt)],
  ["another thread", (live, steady) => live.prove({ steady, wall: 0 })],
])("the proof by %s counts from its request, and an older one takes nothing back", (_by, prove) => {
  const { clock, live } = begun();
  clock.steady = 2_000;
  for (const sentAt of [1_000, 500]) prove(live, sentAt);
  expect(live.leftMs).toBe(5_000);
  live.proveByEvent();
  expect(live.leftMs).toBe(6_000);
});

it("only a successful answer to the open ping is a proof, from when that was sent", () => {
  const { clock, live } = begun();
  clock.steady = 1_000;
  expect(live.pong(1, true)).toBe(false);
  live.ping(2);
  expect([live.pong(1, true), live.isPinging, live.leftMs]).toEqual([false, true, 5_000]);
  expect([live.pong(2, false), live.isPinging, live.leftMs]).toEqual([true, false, 5_000]);
  live.ping(3);
  clock.steady = 1_500;
  expect([live.pong(3, true), live.leftMs]).toEqual([true, 5_500]);
  live.ping(4);
  live.disconnect();
  expect(live.pong(4, true)).toBe(false);
});

it("a ping is due by either clock, and only on a connection", () => {
  for (const name of ["steady", "wall"] as const) {
    const { clock, live } = begun();
    clock[name] = 2_999;
    expect(live.verdict(true, true)).toBe("alive");
    clock[name] = 3_000;
    expect([live.verdict(true, true), live.verdict(false, true)]).toEqual(["due", "alive"]);
  }
});

it("a late look gives the socket one more turn before it counts as silent", () => {
  const verdicts = [1_499, 1_501, 1_502].map((ms) => {
    const { clock, live } = begun();
    live.ping(1);
    clock.steady = ms;
    return `${live.verdict(true, true)} ${live.verdict(true, true)}`;
  });
  expect(verdicts).toEqual(["alive alive", "silent silent", "alive silent"]);
});

it("the next look is never after the end of the session", () => {
  const { clock, live } = begun();
  expect([live.untilLook(true, true), live.untilLook(false, true)]).toEqual([3_000, 6_000]);
  clock.steady = 5_000;
  expect(live.untilLook(true, true)).toBe(1);
  live.ping(1);
  expect([live.untilLook(true, true), live.untilLook(true, false)]).toEqual([1_000, 1_500]);
});

it("a host without a wall clock uses the steady one", () => {
  const live = new Liveness({ now: () => 7, after: () => () => {} });
  expect(live.now).toEqual({ steady: 7, wall: 7 });
});

it("a client without a session yet has no time left", () => {
  expect(new Liveness({ now: () => 0, after: () => () => {} }).leftMs).toBe(0);
});

it("a proof that doesn't extend the steady deadline leaves that of the wall clock alone", () => {
  const { clock, live } = begun();
  live.prove({ steady: 0, wall: 9_000 });
  clock.wall = 6_000;
  expect(live.verdict(false, true)).toBe("over");
});

it("a ping waits longer behind a large upload", () => {
  const live = new Liveness({ now: () => 0, after: () => () => {} }, () => 16_000);
  live.begin(120_000, live.now);
  expect(live.untilLook(true, true)).toBe(11_000);
});
