/** A program that uses recipes, and what happens to it, as data that fast-check can shrink. */
import * as fc from "fast-check";

const oneOf = fc.constantFrom;
const orNone = <T>(some: fc.Arbitrary<T>) => fc.oneof(fc.constant(null), some);
/** Simulating ten minutes is slow, so it is rare. */
const durationMs = fc.oneof(
  { weight: 30, arbitrary: oneOf(0, 300, 2_000, 12_000, 40_000) },
  { weight: 1, arbitrary: fc.constant(600_000) },
);

/** `client` is `copse.close()` alone. `hand back` calls `job.close()` on the running jobs. */
const stop = oneOf("close", "signal", "client", "hand back");

const put = fc.record({
  do: fc.constant("put" as const),
  count: fc.integer({ min: 1, max: 8 }),
  ms: durationMs,
  body: oneOf("works", "ignores its signal", "hands back once", "waits for a child"),
  delayMs: oneOf(0, 0, 1, 20_000),
  key: oneOf(undefined, undefined, "a", "b/ü"),
});

const ordinary = fc.oneof(
  { weight: 3, arbitrary: put },
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constant("wait" as const), ms: oneOf(250, 3_000, 20_000) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant("deploy" as const),
      stop,
      times: oneOf(1, 2, 6),
    }),
  },
  fc.record({ do: fc.constant("scale" as const), stop, to: fc.integer({ min: 1, max: 8 }) }),
  fc.record({
    do: oneOf("cancel", "clear", "delete a job", "delete the folder"),
    which: fc.nat(7),
  }),
  fc.record({ do: fc.constant("change the leader" as const) }),
);

const anyFault = oneOf(
  "a worker is killed",
  "a worker is in a crash loop",
  "the hub is down",
  "sessions are ended",
  "the token is revoked",
  "the quota is full",
  "a dependency throws",
  "a dependency ends processes",
  "jobs crash their process",
  "a route answers 503",
  "an address is silent",
);

/** The first three hit every other worker, and leave the rest to take over. */
const loss = oneOf(
  "workers are cut off",
  "workers are frozen",
  "workers lose their connections",
  "locks are broken",
);

/** These two hit all workers and all recipes at once, so they have the most outcomes. */
const fault = fc.oneof(
  { weight: 2, arbitrary: anyFault },
  { weight: 2, arbitrary: loss },
  { weight: 1, arbitrary: oneOf("the hub is down", "a dependency ends processes") },
);

const failure = fc.record({
  do: fc.constant("fail" as const),
  faults: fc.uniqueArray(fault, { minLength: 1, maxLength: 2 }),
  ms: oneOf(2_000, 15_000, 75_000),
});

/** Jobs that still run when a failure has ended their session. */
const longPut = fc
  .tuple(put, oneOf("works", "ignores its signal"))
  .map(([one, body]): Put => ({ ...one, body, ms: 40_000, delayMs: 0 }));

export function programs(hasFailures: boolean) {
  const step = fc.oneof(
    { weight: 3, arbitrary: ordinary },
    { weight: Number(hasFailures), arbitrary: failure },
  );
  const stepsOf = (maxLength: number) => fc.array(step, { maxLength });
  return fc.record({
    seed: fc.noShrink(fc.integer({ min: 1, max: 1_000_000 })),
    // A lone worker gets its own interrupted work again.
    workers: fc.oneof(oneOf(1, 2), fc.integer({ min: 1, max: 8 })),
    sessionTimeoutMs: oneOf(4_000, 30_000),
    /** Of each message between a worker and the hub. */
    delayMs: oneOf(0, 1, 10),
    /** False if a crash takes the machine with it, so that the hub sees no connection close. */
    closesSockets: fc.boolean(),
    policy: oneOf(undefined, undefined, "connection"),
    /** After its signal has aborted, a function goes on for this long. */
    cleanupMs: oneOf(0, 1_500),
    jobs: fc.record({
      concurrency: oneOf(undefined, 2, 8),
      attemptsMax: oneOf(undefined, 2, 3, Number.POSITIVE_INFINITY, 1),
      retryMs: oneOf(undefined, 0, 5_000),
      leaseMs: oneOf(undefined, 3_000),
    }),
    owners: orNone(
      fc.record({ partitions: oneOf(1, 12, undefined), stopMs: oneOf(undefined, 2_000) }),
    ),
    cron: orNone(
      fc.record({
        ms: durationMs,
        missed: oneOf(undefined, "skip"),
        holdMs: oneOf(undefined, 3_000),
      }),
    ),
    election: orNone(fc.record({ ms: oneOf(600_000, 5_000, 300), resigns: fc.boolean() })),
    lead: orNone(fc.record({ stopMs: oneOf(undefined, 2_000), isShared: fc.boolean() })),
    service: orNone(
      fc.record({
        addresses: oneOf(1, 3, Number.POSITIVE_INFINITY),
        triesMax: oneOf(undefined, 1, 9),
        keepMs: oneOf(undefined, 0),
      }),
    ),
    carts: orNone(fc.record({ articles: oneOf(2, 20) })),
    locks: orNone(
      fc.record({
        kind: oneOf("lock", "semaphore", "read-write"),
        ms: oneOf(2_000, 12_000, 40_000),
        waitMs: oneOf(undefined, undefined, 0, 5_000),
        hasReleasedWaiters: fc.boolean(),
      }),
    ),
    /** Adapters of the failure suite, which run on the same client. */
    others: fc.subarray(["group.join", "presence", "persistentEphemeral"]),
    /** Most events matter only while there are jobs. */
    backlog: hasFailures ? fc.oneof(put, longPut) : put,
    steps: hasFailures
      ? fc.tuple(stepsOf(2), failure, stepsOf(4)).map((parts) => parts.flat())
      : stepsOf(8),
  });
}

type Drawn<Of> = Of extends fc.Arbitrary<infer T> ? T : never;
export type Program = Drawn<ReturnType<typeof programs>>;
export type Step = Program["steps"][number];
export type Put = Drawn<typeof put>;
export type Stop = Drawn<typeof stop>;
export type Fault = Drawn<typeof fault>;
