/** Users wait for networks, so the round trips between members are pinned for each common call. */
import type { Copse } from "@copse/client";
import { lock, withLock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import { describe, expect, it } from "vitest";
import { TimedHub } from "../../support/timed-hub.ts";

const roundTripMs = 2;

/** Prepares a call, and returns the part that is timed. */
type Call = (copse: Copse, another: () => Copse) => Promise<() => Promise<unknown>>;

const locked = (copse: Copse): Promise<void> =>
  withLock(copse, "/lock", { waitMs: 1_000 }, async () => {});

const calls = {
  get: async (copse) => () => copse.get("/x"),
  "a linearizable get": async (copse) => () => copse.get("/x", { linearizable: true }),
  set: async (copse) => () => copse.set("/x", "new"),
  create: async (copse) => () => copse.create("/y"),
  delete: async (copse) => () => copse.delete("/x"),
  withLock: async (copse) => () => locked(copse),
  "a lock's way to its waiter": async (copse, another) => {
    const held = await lock(copse, "/lock");
    const waiting = lock(another(), "/lock");
    return () => Promise.all([held.close(), waiting]);
  },
  "put until the job starts": async (copse) => {
    const jobs = workQueue(copse, "/jobs");
    const started = new Promise<void>((resolve) => jobs.work(async () => resolve()));
    return () => Promise.all([jobs.put("job"), started]);
  },
  "connect, lock, close": async (_, another) => async () => {
    const copse = another();
    await copse.connected();
    await locked(copse);
    await copse.close();
  },
} satisfies Record<string, Call>;

async function roundTrips(call: Call, members: number, at: "leader" | "follower"): Promise<number> {
  const hub = await new TimedHub({ members }).start();
  hub.ensemble.linkDelayMs = () => roundTripMs / 2;
  const node = at === "leader" ? hub.leader : hub.followers[0];
  const copse = await hub.connect(node);
  await hub.until(copse.create("/x"));
  const timed = await hub.until(call(copse, () => hub.client(node)));
  await hub.advance(510);
  return (await hub.time(timed)) / roundTripMs;
}

describe.each([
  { name: "get", leader: 0, ofThree: 0, ofFive: 0 },
  { name: "a linearizable get", leader: 1, ofThree: 2, ofFive: 2 },
  { name: "set", leader: 1, ofThree: 1, ofFive: 2 },
  { name: "create", leader: 1, ofThree: 1, ofFive: 2 },
  { name: "delete", leader: 1, ofThree: 1, ofFive: 2 },
  { name: "withLock", leader: 2, ofThree: 2, ofFive: 4 },
  { name: "a lock's way to its waiter", leader: 1, ofThree: 1, ofFive: 2 },
  // Two writes: the put, and the lease of the worker.
  { name: "put until the job starts", leader: 2, ofThree: 2, ofFive: 4 },
  { name: "connect, lock, close", leader: 4, ofThree: 4, ofFive: 8 },
] as const)("$name", ({ name, leader, ofThree, ofFive }) => {
  it(`takes ${leader} at the leader, ${ofThree} at a follower, ${ofFive} with five voters`, async () => {
    expect(await roundTrips(calls[name], 3, "leader")).toBeCloseTo(leader);
    expect(await roundTrips(calls[name], 3, "follower")).toBeCloseTo(ofThree);
    expect(await roundTrips(calls[name], 5, "follower")).toBeCloseTo(ofFive);
  });
});
