/** Generated programs with failures keep the property G5 of the recipes' SPEC.md. */
import { expect, it } from "vitest";
import { batches, holdFor, timeout } from "./batches.ts";
import type { Program } from "./program.ts";
import { run } from "./run.ts";
import * as build from "./this-build.ts";

it.each(batches)("G5: programs recover from failures (seed %i)", { timeout }, (seed) =>
  holdFor(true, seed),
);

it("G5: a key that is taken again at once after its lock was broken outlasts an outage", async () => {
  const program = {
    seed: 811_395,
    workers: 1,
    sessionTimeoutMs: 4_000,
    delayMs: 0,
    closesSockets: false,
    policy: undefined,
    cleanupMs: 0,
    jobs: {
      concurrency: undefined,
      attemptsMax: undefined,
      retryMs: undefined,
      leaseMs: undefined,
    },
    owners: { partitions: 1, stopMs: undefined },
    cron: null,
    election: null,
    service: null,
    carts: { articles: 2 },
    locks: null,
    others: [],
    backlog: { do: "put", count: 1, ms: 0, body: "works", delayMs: 0, key: undefined },
    steps: [{ do: "fail", faults: ["locks are broken", "the hub is down"], ms: 2_000 }],
  } satisfies Program;
  expect((await run(program, build)).violations).toEqual({});
});
