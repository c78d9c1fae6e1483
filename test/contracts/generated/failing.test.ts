/** Generated programs with failures keep the property G5 of the recipes' SPEC.md. */
// @module-tag ci

import { expect, it } from "vitest";
import { batches, holdFor, timeout } from "./batches.ts";
import type { Program } from "./program.ts";
import { run } from "./run.ts";
import * as build from "./this-build.ts";

it.each(batches)("G5: programs recover from failures (seed %i)", { timeout }, (seed) =>
  holdFor(true, seed),
);

/** One worker without work, to which a test adds what it needs. */
const bare = {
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
  owners: null,
  cron: null,
  election: null,
  lead: null,
  service: null,
  carts: null,
  locks: null,
  others: [],
  backlog: { do: "put", count: 1, ms: 0, body: "works", delayMs: 0, key: undefined },
  steps: [],
} satisfies Program;

it("G5: a key that is taken again at once after its lock was broken outlasts an outage", async () => {
  const program = {
    ...bare,
    owners: { partitions: 1, stopMs: undefined },
    carts: { articles: 2 },
    steps: [{ do: "fail", faults: ["locks are broken", "the hub is down"], ms: 2_000 }],
  } satisfies Program;
  expect((await run(program, build)).violations).toEqual({});
});

it("G5: a run that is frozen for longer than its holdMs has failed, and is not lost", async () => {
  const program = {
    ...bare,
    sessionTimeoutMs: 30_000,
    cron: { ms: 12_000, holdMs: 3_000, missed: undefined },
    steps: [
      { do: "wait", ms: 20_000 },
      { do: "fail", faults: ["workers are frozen"], ms: 15_000 },
    ],
  } satisfies Program;
  expect((await run(program, build)).violations).toEqual({});
});

it("G5: a run that a deploy interrupts within its holdMs is repeated", async () => {
  const program = {
    ...bare,
    cron: { ms: 12_000, holdMs: 3_000, missed: undefined },
    steps: [
      { do: "wait", ms: 20_000 },
      { do: "deploy", stop: "signal", times: 1 },
    ],
  } satisfies Program;
  expect((await run(program, build)).violations).toEqual({});
});
