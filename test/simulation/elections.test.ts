/** Voters that have lost their leader take turns, and the first campaigns at once. */
import { type SimulatedMember, World } from "@copse/testing/simulation";
import { describe, expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

const seeds = [3, 4, 5];

async function start(members: number, seed: number) {
  const hub = await new TimedHub({ members, world: new World(seed) }).start();
  hub.ensemble.linkDelayMs = () => 3;
  return { hub, leader: hub.leader, followers: hub.followers };
}

/** Milliseconds from a crash of the leader until a write at that member is answered. */
async function pauseMs(hub: TimedHub, at: SimulatedMember, before: () => unknown = () => {}) {
  const copse = await hub.connect(at);
  await before();
  const { leader } = hub;
  const { term } = leader.member!;
  hub.ensemble.crash(leader);
  const ms = await hub.time(() => copse.set("/", "x"));
  return { ms, terms: hub.leader.member!.term - term };
}

describe.each([3, 5])("after a crash of the leader of %i voters", (members) => {
  it("writes continue within a tick, in the next term", async () => {
    for (const seed of seeds) {
      const { hub, followers } = await start(members, seed);
      const { ms, terms } = await pauseMs(hub, followers[1]);
      expect([ms < 50, terms], `seed ${seed}: ${ms} ms`).toEqual([true, 1]);
    }
  });
});

it("a voter that is behind passes its turn on at once", async () => {
  for (const seed of seeds) {
    const { hub, leader, followers } = await start(3, seed);
    const writer = await hub.connect(leader);
    const { ms } = await pauseMs(hub, followers[1], async () => {
      hub.ensemble.linkDelayMs = (from, to) =>
        from === leader.id && to === followers[0].id ? 60_000 : 3;
      await hub.until(writer.set("/", "new"));
    });
    expect([ms < 50, hub.leader.id], `seed ${seed}: ${ms} ms`).toEqual([true, followers[1].id]);
  }
});

it("a voter that is down gets no turn", async () => {
  const { hub, followers } = await start(5, 1);
  hub.ensemble.crash(followers[0]);
  await hub.advance(100);
  expect((await pauseMs(hub, followers[1])).ms).toBeLessThan(50);
});

it("a voter that hears no answers doesn't keep its turn", async () => {
  for (const seed of seeds) {
    const { hub, followers } = await start(5, seed);
    const { ms } = await pauseMs(hub, followers[1], () => {
      hub.ensemble.linkDelayMs = (_, to) => (to === followers[0].id ? 60_000 : 3);
    });
    expect(ms, `seed ${seed}`).toBeLessThan(500);
  }
});

it("a follower whose link to the leader flaps causes no election", async () => {
  const { hub, leader, followers } = await start(3, 1);
  const { term } = leader.member!;
  for (let flap = 0; flap < 20; flap++) {
    hub.ensemble.cut(followers[0].id, leader.id, true);
    await hub.advance(10 * flap);
    hub.ensemble.heal();
    await hub.advance(200);
  }
  expect([hub.leader.id, hub.leader.member!.term]).toEqual([leader.id, term]);
});
