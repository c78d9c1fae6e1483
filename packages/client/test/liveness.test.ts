/** The monotonic clock ends a session; the wall clock only makes the client ask the server. */
import { describe, expect, it } from "vitest";
import { Liveness } from "../src/session/liveness.ts";

const timeoutMs = 9_000;
const lifeMs = 6_000;

class Clocks {
  steady = 0;
  wall = 1_000_000;
  readonly now = (): number => this.steady;
  readonly wallNow = (): number => this.wall;
  readonly after = (): (() => void) => () => {};
  pass(ms: number): void {
    this.steady += ms;
    this.wall += ms;
  }
}

function begun(): { clocks: Clocks; live: Liveness } {
  const clocks = new Clocks();
  const live = new Liveness(clocks);
  live.begin(timeoutMs, live.now);
  return { clocks, live };
}

describe("a connection", () => {
  it("is not silent while it delivers data, but its session still ends in time", () => {
    const { clocks, live } = begun();
    live.ping(1);
    clocks.pass(lifeMs - 1);
    live.heardAt = clocks.steady;
    expect(live.verdict(true, true)).toBe("alive");
    clocks.pass(1);
    expect(live.verdict(true, true)).toBe("over");
    clocks.pass(timeoutMs / 6);
    expect(live.verdict(true, false)).toBe("silent");
  });

  it("has more time to answer during a large upload, within the session timeout", () => {
    const clocks = new Clocks();
    let bytes = 0;
    const live = new Liveness(clocks, () => bytes);
    live.begin(120_000, live.now);
    const untilSilent = (): number => {
      live.ping(1);
      const sent = clocks.steady;
      while (live.verdict(true, true) !== "silent") clocks.pass(1_000);
      live.disconnect();
      return clocks.steady - sent;
    };
    expect(untilSilent()).toBe(5_000);
    bytes = 160_000;
    expect(untilSilent()).toBe(15_000);
    bytes = 1_000_000;
    expect(untilSilent()).toBe(20_000);
  });
});

describe("a session", () => {
  it("sends a ping after a third of its timeout, and ends after two thirds", () => {
    const { clocks, live } = begun();
    clocks.pass(timeoutMs / 3 - 1);
    expect(live.verdict(true, true)).toBe("alive");
    clocks.pass(1);
    expect(live.verdict(true, true)).toBe("due");
    live.ping(7);
    expect(live.verdict(true, true)).toBe("alive");
    clocks.pass(timeoutMs / 6);
    expect(live.verdict(true, true)).toBe("silent");
    live.disconnect();
    expect(live.verdict(false, true)).toBe("alive");
    clocks.pass(timeoutMs / 6);
    expect([live.verdict(false, true), live.leftMs <= 0]).toEqual(["over", true]);
  });

  it.each([2_000, 3_600_000])(
    "survives a wall clock that jumps ahead by %d ms, if the connection answers",
    (jump) => {
      const { clocks, live } = begun();
      for (let at = 0; at < 5; at++) {
        clocks.wall += jump;
        // An hour triggers a ping; two seconds are less than a third of the timeout.
        if (jump > lifeMs) expect(live.verdict(true, true)).toBe("due");
        expect(live.leftMs).toBeGreaterThan(0);
        live.ping(at);
        clocks.pass(10);
        expect(live.verdict(true, true)).toBe("alive");
        expect(live.pong(at, true)).toBe(true);
        expect(live.verdict(true, true)).toBe("alive");
      }
    },
  );

  it("of an hour sends a ping after ten seconds, and drops a silent connection five seconds later", () => {
    const clocks = new Clocks();
    const live = new Liveness(clocks);
    live.begin(3_600_000, live.now);
    expect(live.untilLook(true, true)).toBe(10_000);
    clocks.pass(10_000);
    expect(live.verdict(true, true)).toBe("due");
    live.ping(1);
    clocks.pass(5_000);
    expect(live.verdict(true, true)).toBe("silent");
    live.disconnect();
    expect(live.verdict(false, true)).toBe("alive");
  });

  it("ends without a connection if the wall clock jumps, because the machine slept", () => {
    const { clocks, live } = begun();
    clocks.wall += lifeMs;
    expect(live.verdict(false, true)).toBe("over");
  });

  it("sends a new ping after the machine slept; older answers don't count", () => {
    const { clocks, live } = begun();
    clocks.pass(3_000);
    live.ping(1);
    clocks.wall += 3_600_000;
    expect(live.pong(1, true)).toBe(true);
    expect(live.verdict(true, true)).toBe("due");
    live.proveByWrite(clocks.steady - 10);
    expect(live.verdict(true, true)).toBe("due");
    live.ping(2);
    clocks.pass(timeoutMs / 6);
    expect(live.verdict(true, true)).toBe("silent");
    live.disconnect();
    expect(live.verdict(false, true)).toBe("over");
  });

  it("ends on time if the wall clock is set back", () => {
    const { clocks, live } = begun();
    clocks.wall -= 3_600_000;
    clocks.pass(lifeMs);
    expect(live.verdict(true, true)).toBe("over");
  });

  it("that is not open yet can't end, but its connection gets a ping", () => {
    const { clocks, live } = begun();
    clocks.pass(lifeMs);
    expect(live.verdict(true, false)).toBe("due");
  });
});
