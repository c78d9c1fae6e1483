import { type Job, workQueue } from "@copse/recipes/work-queue";
import { expect, it, onTestFinished } from "vitest";
import { never, Rig } from "../under-failure/rig.ts";

/** A job's data is its duration in milliseconds, or "endless". */
async function workers(limits: { leaseMs?: number } = {}, attemptsMax = 2) {
  const started: Job["data"][] = [];
  const rig: Rig = new Rig({
    name: "work",
    start: ({ copse, onError }) => {
      const run = ({ data }: Job) => {
        started.push(data);
        return data === "endless" ? never() : rig.sleep(Number(data));
      };
      const options = { concurrency: 3, attemptsMax, onError };
      const worker = workQueue(copse, "/app/q", limits).work(run, options);
      return { works: async () => true, close: () => worker.close() };
    },
  });
  onTestFinished(() => rig.close());
  await rig.prepare();
  const { hub } = rig;
  const queue = workQueue(rig.admin, "/app/q");
  /** The jobs become suspects when the session of the killed process expires. */
  const crashWith = async (...jobs: string[]) => {
    for (const data of jobs) await queue.put(data);
    for (const waitMs of attemptsMax > 2 ? [0, 6_000] : [0]) {
      await hub.advance(waitMs);
      const doomed = rig.start();
      await hub.advance(100);
      doomed.kill();
    }
    started.length = 0;
  };
  return { rig, hub, queue, started, crashWith };
}

it.each([2, 5])("J6: a turn leaves no timer behind, with %i attempts", async (attemptsMax) => {
  const { rig, hub, started, crashWith } = await workers({}, attemptsMax);
  await crashWith("1000");
  const process = rig.start();
  await hub.advance(7_000);
  await hub.until(process.stop());
  expect(started).toEqual(["1000"]);
  expect(process.timers.size).toBe(0);
});

it("J6: the suspects of one worker stay apart for longer than ten minutes", {
  tags: "ci",
}, async () => {
  const { rig, hub, started, crashWith } = await workers();
  await crashWith("endless", "1000");
  rig.start({ sessionTimeoutMs: 60_000 });
  await hub.advance(660_000);
  expect(started).toEqual(["endless"]);
});

it("J6: a trial starts as soon as the running jobs have ended", async () => {
  const { rig, hub, queue, started, crashWith } = await workers();
  await crashWith("endless");
  await queue.put("8000");
  rig.start();
  await hub.advance(7_500);
  expect(started).toEqual(["8000"]);
  await hub.advance(1_000);
  expect(started).toEqual(["8000", "endless"]);
});

it("J6: a worker that stops hands back a suspect that waits for room, at once", async () => {
  const { rig, hub, queue, started, crashWith } = await workers();
  await crashWith("1000");
  await queue.put("endless");
  const stopping = rig.start();
  await hub.advance(6_000);
  void stopping.recipe.close();
  await hub.advance(100);
  expect(started).toEqual(["endless"]);
  rig.start();
  await hub.advance(100);
  expect(started).toEqual(["endless", "1000"]);
});

it("J6: a pause leaves a trial half of its leaseMs to wait for a new job", async () => {
  const { rig, hub, queue, started, crashWith } = await workers({ leaseMs: 30_000 });
  await crashWith("endless");
  await hub.advance(6_000);
  rig.start();
  await hub.advance(100);
  await queue.put("0");
  await hub.advance(14_000);
  expect(started).toEqual(["endless"]);
  await hub.advance(1_000);
  expect(started).toEqual(["endless", "0"]);
});

it.each([
  [15_000, 30_000],
  [55_000, 600_000],
])("J6: early turns end after %i ms if leaseMs is %i", async (turnsMs, leaseMs) => {
  const { rig, hub, started, crashWith } = await workers({ leaseMs }, 5);
  await crashWith("endless", "endless", "1000");
  await hub.advance(6_000);
  rig.start();
  await hub.advance(turnsMs - 1_000);
  expect(started).toEqual(["endless"]);
  await hub.advance(2_000);
  expect(started).toEqual(["endless", "endless", "1000"]);
});

it("J6: a paused worker passes the notice of a new job on to another one", async () => {
  const { hub, queue, started, crashWith } = await workers();
  await crashWith("endless");
  const options = { concurrency: 8, attemptsMax: 2, onError: () => {} };
  queue.work(never, options);
  await hub.advance(6_000);
  queue.work(({ data }) => started.push(data), options);
  await hub.advance(100);
  await queue.put("0");
  await hub.advance(100);
  expect(started).toEqual(["0"]);
});

it("J6: a later series holds new jobs back again", async () => {
  const { rig, hub, queue, started, crashWith } = await workers();
  await crashWith("1000");
  await queue.put("endless");
  const later = rig.start();
  await hub.advance(100);
  void later.recipe.close();
  rig.start();
  await hub.advance(65_000);
  later.kill();
  await hub.advance(6_000);
  await queue.put("0");
  await hub.advance(1_000);
  expect(started).toEqual(["endless", "1000", "endless"]);
});
