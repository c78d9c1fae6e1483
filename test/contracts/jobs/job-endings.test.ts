/** A function can say "later" and "never", and a job outlasts an outage. On simulated time. */
import { defineNode } from "@copse/client";
import {
  countJobs,
  type ExtendableJob,
  type WorkOptions,
  workQueue,
} from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { notesIn } from "../../support/job-notes.ts";
import { pathsIn } from "../../support/worker-clients.ts";

async function queue() {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/q");
  const errors: unknown[] = [];
  /** The data, the attempt and the second of each call. */
  const calls: string[] = [];
  const work = async (ms: number, run: (job: ExtendableJob) => unknown, options?: WorkOptions) => {
    const startedAt = hub.now();
    const attempt = (job: ExtendableJob) => {
      calls.push(`${job.data} ${job.attempt} at ${Math.floor((hub.now() - startedAt) / 1_000)}`);
      return run(job);
    };
    const worker = jobs.work(attempt, { ...options, onError: (error) => errors.push(error) });
    await hub.advance(ms);
    await hub.until(worker.close());
  };
  const failed = async () =>
    (await copse.calls.read({ op: "jobs", path: "/q", state: "failed" }, {})).jobs;
  return { hub, copse, jobs, errors, calls, work, failed };
}

describe("J10: job.snooze", () => {
  it.each([undefined, 1])(
    "[L13] uses no attempt of %s, and keeps the job first in its group",
    async (attemptsMax) => {
      const { hub, jobs, errors, calls, work } = await queue();
      for (const data of ["a1", "a2", "b1"]) await jobs.put(data, { group: data[0] });
      let snoozes = 0;
      const run = (job: ExtendableJob) => job.data === "a1" && snoozes++ < 2 && job.snooze(5_000);
      await work(11_000, run, { attemptsMax });
      expect(calls).toEqual(["a1 1 at 0", "b1 1 at 0", "a1 1 at 5", "a1 1 at 10", "a2 1 at 10"]);
      expect(errors).toEqual([]);
      expect(pathsIn(hub)).toEqual(["/q", "/q/jobs", "/q/leases"]);
      expect(notesIn(hub.member().tree)).toEqual([]);
    },
  );

  it("has no limit, and leaves the job all its attempts", { tags: "ci" }, async () => {
    const { jobs, calls, work, failed } = await queue();
    await jobs.put("x");
    const run = (job: ExtendableJob) =>
      calls.length <= 120 ? job.snooze(1) : Promise.reject("no");
    await work(4_000, run, { attemptsMax: 3 });
    expect(calls.slice(120)).toEqual(["x 1 at 0", "x 2 at 1", "x 3 at 3"]);
    expect(await failed()).toMatchObject([{ error: "no", attempts: 3 }]);
  });

  it("lets the waiting jobs go before a job without a group, but not later jobs", async () => {
    const { jobs } = await queue();
    for (const data of "12") await jobs.put(data);
    await (await jobs.take()).snooze(-5);
    await jobs.put("3");
    const taken = [await jobs.take(), await jobs.take(), await jobs.take()];
    expect(taken.map(({ data }) => data)).toEqual(["2", "1", "3"]);
  });

  it.each([Number.NaN, "60", undefined])("with %s is a failed attempt", async (delayMs) => {
    const { copse, jobs, errors, work } = await queue();
    await jobs.put("x");
    await work(10, (job) => job.snooze(delayMs as number));
    expect(errors).toEqual([expect.any(RangeError)]);
    expect((await countJobs(copse, "/q")).retrying).toBe(1);
  });

  it("with an invalid delay and without `return` doesn't finish the job", async () => {
    const { copse, jobs, errors, work } = await queue();
    await jobs.put("x");
    await work(10, (job) => void job.snooze(Number.NaN));
    expect((await countJobs(copse, "/q")).retrying).toBe(1);
    expect(errors).toEqual([expect.any(RangeError)]);
  });

  it("works without `return`, also on a typed job", async () => {
    const { hub, copse } = await queue();
    const typed = workQueue(copse, defineNode<number>("/q"));
    await typed.put(7);
    const worker = typed.work((job) => void job.snooze(60_000));
    await hub.advance(10);
    await worker.close();
    expect(await countJobs(copse, "/q")).toMatchObject({ retrying: 1, running: 0 });
  });
});

describe("J10: job.fail", () => {
  it("ends the job at once and quietly, and its group goes on", async () => {
    const { jobs, errors, calls, work, failed } = await queue();
    for (const data of ["a1", "a2"]) await jobs.put(data, { group: "a" });
    await work(5_000, (job) => job.data === "a1" && job.fail(new Error("no such customer")));
    expect(calls).toEqual(["a1 1 at 0", "a2 1 at 0"]);
    expect(await failed()).toMatchObject([{ error: "no such customer", attempts: 1 }]);
    expect(errors).toEqual([]);
  });

  it("frees a taken job if the hub refuses", async () => {
    const { copse, jobs } = await queue();
    await jobs.put("x");
    const acl = [{ scheme: "world", id: "anyone", perms: ["read"] }] as const;
    await copse.create("/q/failed", null, { acl });
    await expect((await jobs.take()).fail("no")).rejects.toMatchObject({ code: "NO_AUTH" });
    expect((await jobs.take()).attempt).toBe(2);
  });
});

it.each(["snooze", "fail"] as const)("J10: job.%s rejects after the job's end", async (call) => {
  const { copse, jobs } = await queue();
  await jobs.put("x");
  const job = await jobs.take();
  await job.close();
  await expect(job[call](1_000)).rejects.toMatchObject({ code: "CLOSED" });
  expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 1, retrying: 0, failed: 0 });
});

describe("J3: by default", () => {
  it("25 jobs of five groups keep their order through an outage of five minutes", async () => {
    const { hub, jobs, work, failed } = await queue();
    const all = Array.from({ length: 25 }, (_, at) => `${at % 5}.${Math.floor(at / 5)}`);
    for (const data of all) await jobs.put(data, { group: data[0] });
    const [upAt, done] = [hub.now() + 300_000, [] as string[]];
    await work(520_000, ({ data }) =>
      hub.now() < upAt ? Promise.reject("down") : done.push(data!),
    );
    expect(await failed()).toEqual([]);
    expect(done).toEqual(all);
  });

  it("a job has 12 attempts, which last 18 minutes", { tags: "ci" }, async () => {
    const { jobs, calls, work, failed } = await queue();
    await jobs.put("x");
    await work(1_120_000, () => Promise.reject("down"));
    expect(calls.at(-1)).toBe("x 12 at 1111");
    expect(await failed()).toMatchObject([{ attempts: 12 }]);
  });
});
