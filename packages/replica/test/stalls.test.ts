import { expect, it } from "vitest";
import { Stalls } from "../src/figures/stalls.ts";
import type { Peer } from "../src/peers/peer-facts.ts";

/** Member 1, which hears from member 2. */
class TwoMembers {
  readonly stalls = new Stalls("1");
  now = 0;
  peerStartedAt = 0;
  #peer = { sent: 0, heardAt: 0, pace: {} };

  run(ms: number, peer: "heard" | "silent" = "heard"): void {
    for (const end = this.now + ms; this.now < end; this.now += 250) {
      if (peer === "heard")
        this.#peer = { sent: this.now - this.peerStartedAt, heardAt: this.now * 1_000, pace: {} };
      this.stalls.tick(this.now, new Map([["2", this.#peer as Peer]]));
    }
  }
}

function after(count: number, incident: (members: TwoMembers) => void): TwoMembers {
  const members = new TwoMembers();
  members.run(1_000);
  for (let done = 0; done < count; done++) {
    incident(members);
    members.run(1_000);
  }
  return members;
}

it("reports a peer that keeps falling silent, for a minute", () => {
  const members = after(3, (both) => both.run(2_000, "silent"));
  expect(members.stalls.shown).toEqual([{ member: "2", count: 3, longestMs: 2_250 }]);
  members.run(60_000);
  expect(members.stalls.shown).toEqual([]);
});

it("ignores few stalls, and short ones", () => {
  expect(after(2, (both) => both.run(9_000, "silent")).stalls.shown).toEqual([]);
  expect(after(4, (both) => both.run(750, "silent")).stalls.shown).toEqual([]);
});

it("blames no peer for its own pauses", () => {
  const { stalls } = after(3, (both) => (both.now += 2_000));
  expect(stalls.shown).toEqual([{ member: "1", count: 3, longestMs: 2_250 }]);
});

it("takes no restart for a stall", () => {
  const { stalls } = after(3, (both) => {
    both.run(2_000, "silent");
    both.peerStartedAt = both.now;
  });
  expect(stalls.shown).toEqual([]);
});
