/** Cron jobs through shutdowns, crashes and outages. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Run, type ScheduleOptions, schedule } from "@copse/recipes/cron";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { aborted } from "../../support/worker-clients.ts";

const after = (hub: TestEnsemble, ms: number) =>
  new Promise<void>((resolve) => void hub.after(ms, resolve));

const onError = (): void => {};

describe("E5: a cron run", () => {
  /** Stops the first worker in its run, and returns the attempts that a second one makes of it. */
  async function repeats(
    job: (run: Run, hub: TestEnsemble) => unknown,
    options: ScheduleOptions = {},
  ) {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const stopping = new AbortController();
    let begun: () => void;
    const began = new Promise<void>((resolve) => (begun = resolve));
    const first = schedule(
      copse,
      "/c",
      "*/20 * * * * *",
      (run) => {
        begun();
        return job(run, hub);
      },
      {
        signal: stopping.signal,
        onError: () => {},
        ...options,
      },
    );
    await hub.until(began);
    await hub.advance(300);
    stopping.abort();
    await hub.until(first.close());
    const attempts: number[] = [];
    const second = schedule(copse, "/c", "*/20 * * * * *", ({ attempt }) => attempts.push(attempt));
    await hub.advance(1_000);
    await second.close();
    return { attempts, hub, state: JSON.parse((await copse.get("/c")).data!) };
  }

  const obeying: Record<string, (run: Run, hub: TestEnsemble) => unknown> = {
    "reads it": async ({ signal }, hub) => {
      for (let step = 0; step < 20 && !signal.aborted; step++) await after(hub, 100);
    },
    "listens to it": ({ signal }) => aborted(signal),
    "joins it with another": ({ signal }) => aborted(AbortSignal.any([signal])),
  };
  it.each(Object.entries(obeying))(
    "is repeated if the job %s and returns early",
    async (_name, job) => {
      expect((await repeats(job)).attempts).toEqual([2]);
    },
  );

  it("is done if the job has ignored the abort, and its duration is stored", async () => {
    const { attempts, state } = await repeats(({ signal }, hub) => {
      signal.throwIfAborted();
      return after(hub, 2_000);
    });
    expect([attempts, state.lastRun]).toEqual([
      [],
      { at: state.ended, outcome: "done", durationMs: 2_000 },
    ]);
  });

  it("has failed if it exceeds holdMs, even if it never returns", async () => {
    let reason: unknown;
    const hang = ({ signal }: Run) =>
      aborted(signal).then(() => {
        reason = signal.reason;
        return new Promise(() => {});
      });
    const { attempts, state } = await repeats(hang, { holdMs: 100 });
    expect([attempts, reason, state.lastRun]).toMatchObject([
      [],
      { code: "TIMEOUT" },
      { outcome: "failed", durationMs: 100 },
    ]);
  });

  it("that throws is counted as failing until a run succeeds", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    let isBroken = true;
    const job = async (run: Run & { extend(): void }) => {
      await after(hub, 80);
      run.extend();
      await after(hub, 80);
      if (isBroken) throw new Error("no database");
    };
    const report = schedule(copse, "/c", "* * * * * *", job, { holdMs: 100, onError: () => {} });
    await hub.advance(1_500);
    expect([
      hub.member().work.failingSchedules,
      JSON.parse((await copse.get("/c")).data!).lastRun.error,
    ]).toEqual([1, "no database"]);
    isBroken = false;
    await hub.advance(1_000);
    expect(hub.member().work.failingSchedules).toBe(0);
    await hub.until(report.close());
  });
});

describe("E12: since", () => {
  const periodMs = 20_000;

  it("is the time of the last run that succeeded", async () => {
    const hub = new TestEnsemble();
    const fail = () => Promise.reject(new Error("no database"));
    const jobs = [onError, fail, () => new Promise(() => {}), onError, onError];
    const runs: Run[] = [];
    const job = (run: Run) => jobs[runs.push(run) - 1]!();
    for (const copse of [await hub.connect(), await hub.connect()])
      schedule(copse, "/c", "*/20 * * * * *", job, { holdMs: 100, onError });
    while (runs.length < jobs.length) await hub.advance(1_000);
    const periods = runs.map(({ at, since }) => (Number(at) - Number(since)) / periodMs);
    expect(periods.slice(1)).toEqual([1, 2, 3, 1]);
  });

  /** Times are periods before the next run. A worker of 0.16 keeps `succeeded` as it finds it. */
  it.each([
    { what: "a success", outcome: "done", known: [5, 2], since: 1 },
    { what: "a failure", outcome: "failed", known: [5, 2], since: 5 },
    { what: "an unknown run and a failure", outcome: "failed", known: [5, 3], since: 2 },
    { what: "a failure without any record", outcome: "failed", since: 2 },
    { what: "a run that keeps crashing", outcome: "failed", isCrashing: true, since: 1 },
  ])("after $what of an older worker is $since runs ago", async (given) => {
    const { outcome, known, isCrashing, since } = given;
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await hub.advance(10 * periodMs + 1_000 - (copse.clock.now() % periodMs));
    const dueMs = copse.clock.now() - (copse.clock.now() % periodMs);
    const ago = (periods: number) => new Date(dueMs - periods * periodMs).toISOString();
    const state = {
      ended: ago(1),
      begun: ago(isCrashing ? 0 : 1),
      attempt: isCrashing ? 4 : 1,
      lastRun: { at: ago(1), outcome, durationMs: 0 },
      succeeded: known && { at: ago(known[0]!), asOf: ago(known[1]!) },
    };
    await copse.create("/c", JSON.stringify(state));
    const run = new Promise<Run>((job) =>
      schedule(copse, "/c", "*/20 * * * * *", job, { onError }),
    );
    expect((await hub.until(run)).since.toISOString()).toBe(ago(since));
  });
});

it("E6: a run is repeated if it goes on after a shutdown has aborted its fetches", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const stopping = new AbortController();
  const server = createServer(() => stopping.abort());
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const job = async ({ signal }: Run): Promise<void> => {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    await Promise.allSettled([fetch(url, { signal }), fetch(url, { signal }).catch(onError)]);
    await after(hub, 100);
  };
  const worker = schedule(copse, "/c", "* * * * * *", job, { signal: stopping.signal });
  await hub.advance(1_500);
  await aborted(stopping.signal);
  await hub.until(worker.close());
  const { begun, ended } = JSON.parse((await copse.get("/c")).data!);
  expect(begun).not.toBe(ended);
});

it("a cron job that keeps crashing its worker is reported, and counts as failing", async () => {
  const hub = new TestEnsemble();
  const errors: unknown[] = [];
  for (let life = 0; life < 4; life++) {
    const copse = await hub.connect({ sessionTimeoutMs: 4_000 });
    schedule(copse, "/c", "* * * * * *", () => hub.cutOff(copse), {
      onError: (error) => errors.push(error),
    });
    await hub.advance(8_000);
  }
  expect([hub.member().work.failingSchedules, String(errors)]).toEqual([
    1,
    expect.stringContaining("3 attempts in a row"),
  ]);
});

it.each(["its signal", "copse.close()"])(
  "E7: deploys that stop a run by %s are no crashes",
  async (how) => {
    const hub = new TestEnsemble();
    const errors: unknown[] = [];
    const attempts: number[] = [];
    for (let deploy = 0; deploy < 6; deploy++) {
      const copse = await hub.connect();
      const stopping = new AbortController();
      const run = ({ attempt, signal }: Run) => attempts.push(attempt) && aborted(signal);
      schedule(copse, "/c", "* * * * * *", run, {
        signal: stopping.signal,
        onError: (error) => errors.push(error),
      });
      await hub.advance(1_100);
      if (how === "its signal") stopping.abort();
      else await copse.close();
    }
    expect(attempts).toEqual([1, 2, 3, 4, 5, 6]);
    expect(errors).toEqual([]);
  },
);

it("E7: a run that keeps making its process close the client is forgiven 100 times", {
  tags: "ci",
}, async () => {
  const hub = new TestEnsemble();
  const failing: number[] = [];
  for (let life = 0; life < 104; life++) {
    const copse = await hub.connect();
    schedule(copse, "/c", "* * * * * *", () => copse.close(), { onError });
    await hub.advance(5_000);
    expect(copse.state).toBe("closed");
    failing.push(hub.member().work.failingSchedules);
  }
  expect(failing).toEqual([...Array(100 + 3).fill(0), 1]);
});

it.each([
  ["skip", [0]],
  ["run", [2, 0]],
] as const)(
  "with missed: %s, runs behind a full quota are %j minutes late",
  async (missed, late) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const minutes: number[] = [];
    const job = ({ at }: Run) =>
      minutes.push(Math.floor((copse.clock.now() - Number(at)) / 60_000));
    schedule(copse, "/c", "*/3 * * * *", job, { missed, onError });
    await hub.advance(1_000);
    await copse.create("/copse/quota/c", '{"bytes":1}', { parents: true });
    await hub.advance(300_000 - (copse.clock.now() % 180_000));
    await copse.delete("/copse/quota/c");
    await hub.advance(70_000);
    expect(minutes).toEqual(late);
  },
);

it("a schedule that stops while it reads its state leaves a due run to the next", async () => {
  const hub = new TestEnsemble();
  const [copse, other] = [await hub.connect(), await hub.connect()];
  const ended = new Date(copse.clock.now()).toISOString();
  await copse.create("/c", JSON.stringify({ ended, begun: ended, attempt: 1 }));
  await hub.advance(21_000 - (copse.clock.now() % 20_000));
  const stopping = new AbortController();
  const get = copse.get.bind(copse);
  Object.assign(copse, { get: (path: string) => get(path).finally(() => stopping.abort()) });
  const runs: string[] = [];
  const options = { missed: "skip", signal: stopping.signal } as const;
  schedule(copse, "/c", "*/20 * * * * *", () => runs.push("stopped"), options);
  await hub.advance(1_000);
  schedule(other, "/c", "*/20 * * * * *", () => runs.push("next"), { missed: "skip" });
  await hub.advance(1_000);
  expect(runs).toEqual(["next"]);
});

describe("a worker's clock that is set back", { tags: "ci" }, () => {
  /** Returns the minutes of the runs in the ten minutes after the correction. */
  async function runsAfter(aheadMs: number, workers: number) {
    const hub = new TestEnsemble();
    onTestFinished(() => hub.close());
    let offsetMs = aheadMs;
    // Only the recipe sees the step, which would otherwise end the session.
    const worker = async (wrongMs: () => number) => {
      const client = await hub.connect();
      const { stat } = await client.create("/now-", "", { sequential: true });
      const hubMs = stat.mtime - client.clock.now();
      const clock = { ...client.clock, wallNow: () => hubMs + client.clock.now() + wrongMs() };
      return new Proxy(client, {
        get(copse, key) {
          const value = key === "clock" ? clock : Reflect.get(copse, key);
          return typeof value === "function" ? value.bind(copse) : value;
        },
      });
    };
    const [wrong, other] = [await worker(() => offsetMs), await worker(() => 0)];
    const runs: number[] = [];
    const job = ({ at }: Run) => runs.push(Number(at));
    const schedules = [schedule(wrong, "/c", "* * * * *", job)];
    while (runs.length === 0) await hub.advance(1_000);
    await hub.advance(1_000);
    if (workers === 2) schedules.push(schedule(other, "/c", "* * * * *", job));
    offsetMs = 0;
    await hub.advance(600_000);
    await hub.until(Promise.all(schedules.map((one) => one.close())));
    expect(new Set(runs).size).toBe(runs.length);
    return runs.length - 1;
  }

  it.each([1, 2])("by 8 hours doesn't stop the job of %i workers", async (workers) => {
    expect(await runsAfter(8 * 3_600_000, workers)).toBeGreaterThanOrEqual(9);
  });

  it("by three minutes repeats no run", async () => {
    expect(await runsAfter(180_000, 2)).toBe(7);
  });
});
