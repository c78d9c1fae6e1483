/**
 * One of several workers does each run of a cron job, and another takes over if it is killed.
 *
 * The clients' wall clocks are set, so that no test waits for a time of day.
 */
// @module-tag ci

import { type Copse, connect, hostPorts } from "@copse/client";
import { type Run, runCoordinator, type ScheduleOptions, schedule } from "@copse/recipes/cron";
import { createTask, type ScheduledTask } from "node-cron";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { killAll, Process, root } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";

let hub: Hub;
let clients: Copse[];

beforeEach(async () => {
  hub = await startHub();
  clients = [];
});
afterEach(async () => {
  killAll();
  for (const copse of clients) await copse.close();
  await hub.destroy();
});

async function clientAt(time: string): Promise<Copse> {
  const offset = Date.parse(time) - Date.now();
  const ports = { ...hostPorts, wallNow: () => Date.now() + offset };
  const copse = await connect(hub.url, { ports });
  clients.push(copse);
  return copse;
}

async function writeLast(at: string): Promise<void> {
  const copse = await clientAt(at);
  const data = JSON.stringify({ ended: at, begun: at, attempt: 1 });
  await copse.create("/cron/report", data, { parents: true });
}

async function firstRun(
  time: string,
  expression: string,
  options: ScheduleOptions = {},
): Promise<Run> {
  const { run, close } = await begun(await clientAt(time), expression, options);
  await close();
  return run;
}

async function begun(
  copse: Copse,
  expression: string,
  options: ScheduleOptions = {},
  job: (run: Run) => unknown = () => {},
): Promise<{ run: Run; close: () => Promise<void> }> {
  let close = (): Promise<void> => Promise.resolve();
  const run = await new Promise<Run>((resolve) => {
    const scheduled = schedule(
      copse,
      "/cron/report",
      expression,
      (each) => {
        resolve(each);
        return job(each);
      },
      options,
    );
    close = () => scheduled.close();
  });
  return { run, close };
}

describe("a cron job", () => {
  it("is done by one worker each time, in turns", async () => {
    const now = "2026-01-01T00:00:00Z";
    const workers = [await clientAt(now), await clientAt(now), await clientAt(now)];
    const runs: (Run & { worker: number })[] = [];
    await new Promise<void>((resolve) => {
      for (const [worker, copse] of workers.entries())
        schedule(copse, "/cron/report", "* * * * * *", (run) => {
          runs.push({ ...run, worker });
          if (runs.length === 4) resolve();
        });
    });
    const times = runs.map(({ at }) => at.getTime());
    expect(new Set(times).size).toBe(4);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(new Set(runs.map(({ worker }) => worker)).size).toBe(3);
    for (const [at, { token }] of runs.slice(1).entries())
      expect(token).toBeGreaterThan(runs[at]!.token);
  });

  it.each([
    ["UTC by default", undefined, "2026-07-01T03:00:00.000Z"],
    ["its time zone", "America/New_York", "2026-07-01T07:00:00.000Z"],
  ])("runs at the times of %s", async (_, timeZone, at) => {
    await writeLast("2026-06-30T12:00:00.000Z");
    const run = await firstRun("2026-07-01T12:00:00Z", "0 3 * * *", { timeZone });
    expect(run.at.toISOString()).toBe(at);
  });

  it.each([
    ["after the gap if summer time skips its time", "2026-03-29", "01:00:00.000Z"],
    ["the first time if summer time ends and its time comes twice", "2026-10-25", "00:30:00.000Z"],
  ])("runs %s", async (_, day, time) => {
    await writeLast(`${day}T00:00:00.000Z`);
    const timeZone = "Europe/Berlin";
    const run = await firstRun(`${day}T12:00:00Z`, "30 2 * * *", { timeZone });
    expect(run.at.toISOString()).toBe(`${day}T${time}`);
  });

  it.each([
    ["run", "2026-05-04T03:00:00.000Z"],
    ["skip", "2026-05-05T03:00:00.000Z"],
  ] as const)(
    "that had no worker runs late once, or is skipped: %s",
    { tags: "full" },
    async (missed, at) => {
      await writeLast("2026-05-01T03:00:00.000Z");
      const run = await firstRun("2026-05-05T02:59:55Z", "0 3 * * *", { missed });
      expect([run.at, run.since]).toEqual([new Date(at), new Date("2026-05-01T03:00:00Z")]);
    },
  );

  describe("whose timetable changes", () => {
    const threeOClock = async (job?: (run: Run) => unknown): ReturnType<typeof begun> => {
      await writeLast("2026-05-01T03:00:00.000Z");
      return begun(await clientAt("2026-05-02T03:00:01Z"), "0 3 * * *", {}, job);
    };
    /** Starts a worker, and ends it when it has noted its timetable. */
    const deploy = async (time: string, expression: string, timeZone = "UTC"): Promise<void> => {
      const copse = await clientAt(time);
      const runs: Run[] = [];
      const worker = schedule(copse, "/cron/report", expression, (run) => runs.push(run), {
        timeZone,
      });
      const state = async (): Promise<unknown> =>
        JSON.parse((await copse.get("/cron/report")).data!);
      await expect.poll(state, { timeout: 20_000 }).toMatchObject({ expression, timeZone });
      await worker.close();
      expect(runs).toEqual([]);
    };

    it.each([
      ["expression", "0 4 * * *", "UTC", "04"],
      ["time zone", "0 3 * * *", "America/New_York", "07"],
    ])("runs at the next time of the new %s", async (_, expression, timeZone, hour) => {
      await (await threeOClock()).close();
      await deploy("2026-05-02T14:00:00Z", expression, timeZone);
      // A later worker makes up for the run, because it was due after the change.
      const { at, since } = await firstRun("2026-05-03T14:00:00Z", expression, { timeZone });
      expect([at, since]).toEqual([
        new Date(`2026-05-03T${hour}:00:00Z`),
        new Date("2026-05-02T03:00:00Z"),
      ]);
    });

    it("does not run at once after a version that stored no timetable", async () => {
      await writeLast("2026-05-01T12:34:56.789Z");
      const [old, begun] = [await clientAt("2026-05-02T03:00:00Z"), "2026-05-02T03:00:00.000Z"];
      for (const ended of ["2026-05-01T12:34:56.789Z", begun])
        await old.set("/cron/report", JSON.stringify({ ended, begun, attempt: 1 }));
      await deploy("2026-05-02T14:00:00Z", "0 4 * * *");
    });

    it("makes up for a run that both timetables have", async () => {
      await (await threeOClock()).close();
      const { at } = await firstRun("2026-05-03T14:00:00Z", "0 3,15 * * *");
      expect(at).toEqual(new Date("2026-05-03T03:00:00Z"));
    });

    it("repeats a run that was interrupted", async () => {
      const first = await threeOClock(() => new Promise(() => {}));
      await clients.at(-1)!.close();
      const { at, attempt } = await firstRun("2026-05-02T14:00:00Z", "0 4 * * *");
      expect([at, attempt]).toEqual([first.run.at, 2]);
    });
  });

  it("continues after a worker whose clock was years ahead for a moment", async () => {
    await writeLast("2099-01-01T00:00:00.000Z");
    const run = await firstRun(new Date().toISOString(), "* * * * * *");
    expect(run.at.getTime()).toBeLessThanOrEqual(Date.now());
    expect(run.since.getTime()).toBeLessThanOrEqual(run.at.getTime());
  });

  it("has a signal that aborts if the lock is lost, and is then repeated by another worker", async () => {
    await writeLast("2026-05-01T03:00:00.000Z");
    const copse = await clientAt("2026-05-02T12:00:00Z");
    const other = await clientAt("2026-05-02T12:00:00Z");
    const untilAborted = ({ signal }: Run): Promise<never> =>
      new Promise((_, reject) => {
        signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      });
    const first = await begun(copse, "0 3 * * *", {}, untilAborted);
    const second = begun(other, "0 3 * * *");
    await other.delete(first.run.guard.path);
    const { run, close } = await second;
    expect(first.run.signal.aborted).toBe(true);
    expect([run.at, run.attempt]).toEqual([first.run.at, 2]);
    expect(run.token).toBeGreaterThan(first.run.token);
    await close();
    await first.close();
  });

  it("is repeated if the lock was lost before its end was stored", async () => {
    await writeLast("2026-05-01T03:00:00.000Z");
    const copse = await clientAt("2026-05-02T12:00:00Z");
    const attempts: number[] = [];
    await new Promise<void>((resolve, onError) => {
      const job = ({ attempt, guard }: Run): void => {
        attempts.push(attempt);
        if (attempt === 3) return resolve();
        // Not awaited, because the end must be stored before the client knows of the loss.
        void copse.delete(guard.path);
      };
      schedule(copse, "/cron/report", "0 3 * * *", job, { onError });
    });
    expect(attempts).toEqual([1, 2, 3]);
  });

  it("is not repeated after an error, which is reported", async () => {
    await writeLast("2026-05-01T03:00:00.000Z");
    const errors: unknown[] = [];
    const options = { onError: (error: unknown) => errors.push(error) };
    const copse = await clientAt("2026-05-02T12:00:00Z");
    const failing = await begun(copse, "0 3 * * *", options, () => {
      throw new Error("no paper");
    });
    await failing.close();
    expect(errors).toEqual([new Error("no paper")]);
    const { attempt, since } = await firstRun("2026-05-03T12:00:00Z", "0 3 * * *");
    expect([attempt, since]).toEqual([1, failing.run.since]);
  });

  it("is refused if its expression or zone is wrong, and overwrites no other data", async () => {
    const copse = await clientAt("2026-05-01T00:00:00Z");
    const refused = expect.objectContaining({ code: "BAD_ARGUMENTS" });
    expect(() => schedule(copse, "/cron/report", "0 25 * * *", () => {})).toThrow(refused);
    const timeZone = "Mars/Base";
    expect(() => schedule(copse, "/cron/report", "0 3 * * *", () => {}, { timeZone })).toThrow(
      refused,
    );
    await copse.create("/config", '{"theme":"dark"}');
    const error = await new Promise((onError) => {
      schedule(copse, "/config", "0 3 * * *", () => {}, { onError });
    });
    expect(error).toMatchObject({ code: "SCHEMA", path: "/config" });
    expect((await copse.get("/config")).data).toBe('{"theme":"dark"}');
  });
});

/** Starts a worker with an endless job. It prints each run. */
function startWorker(offset: number, missed: string): Process {
  const script = `
    import { connect, hostPorts } from "copse/client";
    import { schedule } from "copse/recipes/cron";
    const ports = { ...hostPorts, wallNow: () => Date.now() + ${offset} };
    const copse = await connect("${hub.url}", { ports, sessionTimeoutMs: 4_000 });
    schedule(copse, "/cron/report", "0,30 0 0 1 1 *", ({ at, attempt, token }) => {
      console.log(at.toISOString(), attempt, token);
      return new Promise(() => {});
    }, { missed: "${missed}" });`;
  const args = ["--input-type=module", "--eval", script];
  // Only the folder of the tests has the packages.
  return new Process(process.execPath, args, { cwd: `${root}/test` });
}

it.each(
  sampled([
    ["run", "2026-01-01T00:00:00.000Z"],
    ["skip", "2026-01-01T00:00:30.000Z"],
  ]),
)("a job of a worker that was killed with -9 runs late or is skipped: %s", async (missed, at) => {
  await writeLast("2025-01-01T00:00:30.000Z");
  const offset = Date.parse("2026-01-01T00:00:10Z") - Date.now();
  const workers = [startWorker(offset, missed), startWorker(offset, missed)];
  const line = /(\S+Z) (\d+) (\d+)\n/;
  const printed = workers.map(async (worker) => ({ worker, run: await worker.printed(line) }));
  const first = await Promise.race(printed);
  expect(first.run.slice(1, 3)).toEqual(["2026-01-01T00:00:00.000Z", "1"]);
  printed[workers.indexOf(first.worker)]?.catch(() => {});
  await first.worker.kill9();
  const { run } = await printed[1 - workers.indexOf(first.worker)]!;
  expect(run.slice(1, 3)).toEqual([at, "2"]);
  expect(Number(run[3])).toBeGreaterThan(Number(first.run[3]));
});

it("two processes with the same task of node-cron do each run once", async () => {
  const fires = new Map<number, string[]>();
  const tasks: ScheduledTask[] = [];
  await new Promise<void>((resolve) => {
    const fired = (date: Date, what: string): void => {
      const all = [...(fires.get(date.getTime()) ?? []), what];
      fires.set(date.getTime(), all);
      if (all.length === 2) resolve();
    };
    for (const _ of ["one", "two"]) {
      clientAt(new Date().toISOString()).then((copse) => {
        const task = createTask("* * * * * *", ({ date }) => fired(date, "run"), {
          name: "report/daily",
          distributed: true,
          runCoordinator: runCoordinator(copse, "/cron/tasks"),
        });
        task.on("execution:skipped", ({ date, reason }) => fired(date, String(reason)));
        tasks.push(task);
        task.start();
      });
    }
  });
  for (const task of tasks) await task.destroy();
  const both = [...fires.values()].find((all) => all.length === 2);
  expect(both?.sort()).toEqual(["not-elected", "run"]);
});
