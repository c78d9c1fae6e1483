/** Work queues, also in the situations that other queues have had reports about. */
import { getEventListeners } from "node:events";
import type { Copse } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { type Job, retryJob, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { contend } from "../../support/contention.ts";
import { clientsOf, ghosts, peek, quiet } from "../../support/recipe-clients.ts";
import { aborted, linkTo, pathsIn } from "../../support/worker-clients.ts";

const after = (hub: TestEnsemble, ms: number) =>
  new Promise<void>((resolve) => void hub.after(ms, resolve));

describe("a work queue", () => {
  it("needs one request each for put, take and done, and sends the data once", async () => {
    const hub = new TestEnsemble();
    const { copse, sent } = await linkTo(hub);
    const jobs = workQueue(copse, "/q");
    const values = [
      "text",
      new Uint8Array([0, 255]),
      null,
      "",
      "\u0001".repeat(5_000),
      "x".repeat(100_000),
    ];
    for (const value of values) {
      await jobs.put(value);
      const job = await jobs.take();
      expect(job.bytes ?? job.data).toEqual(value);
      await job.done();
    }
    // Only long data is read apart.
    const one = ["putJob", "takeJob", "multi"];
    expect(sent).toEqual([
      ...values.slice(1).flatMap(() => one),
      "putJob",
      "takeJob",
      "get",
      "multi",
    ]);
  });

  it("gives the same job if the reply to a take is lost", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const jobs = workQueue(copse, "/q");
    await jobs.put("a");
    await jobs.put("b");
    const link = await linkTo(hub);
    const deliver = link.holdReplies();
    const taking = workQueue(link.copse, "/q").take();
    await hub.advance(17_000);
    deliver();
    expect(await hub.until(taking)).toMatchObject({ data: "a", attempt: 1 });
    expect(link.sent).toEqual(expect.arrayContaining(["connect", "get"]));
  });

  it("[L9] drains with a full quota, which still holds for other ephemerals", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/copse/quota/jobs", '{"count":12}', { parents: true });
    const jobs = workQueue(copse, "/jobs/mail");
    let put = 0;
    while (await jobs.put(String(put)).catch(() => false)) put++;
    await expect(copse.create("/jobs/x", null, { ephemeral: true })).rejects.toMatchObject({
      code: "QUOTA_EXCEEDED",
    });
    const fail = ({ data }: Job) => data === "0" && Promise.reject(new Error("bad"));
    const worker = jobs.work(fail, { attemptsMax: 1, onError: () => {} });
    await hub.advance(100);
    await worker.close();
    expect([put, await jobs.size(), await copse.count("/jobs/mail/failed")]).toEqual([9, 0, 2]);
  });

  it("[L8] is not delayed by idle workers that have stopped, and wakes few for one job", async () => {
    const hub = new TestEnsemble();
    const stopped = await clientsOf(hub, 20);
    for (const copse of stopped)
      workQueue(copse, "/q")
        .take()
        .catch(() => {});
    await hub.advance(10);
    const jobs = workQueue(await hub.connect(), "/q");
    const takes = (): number => hub.member().figures.requests.get("takeJob")!;
    const before = takes();
    await jobs.put("first");
    await hub.advance(500);
    expect(takes() - before).toBe(8);
    for (const copse of stopped) hub.cutOff(copse);
    const taken = peek(jobs.take());
    await jobs.put("second");
    await hub.advance(400);
    expect(taken()?.data).toBe("second");
  });

  it("gives a burst to all idle loops, which share one listener on their signal", async () => {
    const hub = new TestEnsemble();
    const jobs = workQueue(await hub.connect(), "/q");
    const { signal } = new AbortController();
    const takes = Array.from({ length: 20 }, () => jobs.take({ signal }));
    await hub.advance(10);
    expect(getEventListeners(signal, "abort")).toHaveLength(1);
    await Promise.all(takes.map((_, at) => jobs.put(String(at))));
    expect(new Set((await Promise.all(takes)).map(({ data }) => data)).size).toBe(20);
    expect(getEventListeners(signal, "abort")).toHaveLength(0);
  });

  it("[L10] keeps a lease that another session deletes with a guard in `takers`", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const jobs = workQueue(copse, "/q");
    await jobs.put("job");
    const job = await jobs.take();
    const { guard } = await lock(other, "/q/takers");
    await expect(other.delete(job.guard.path, { guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
    expect(job.signal.aborted).toBe(false);
  });
});

describe("work", () => {
  it("lets other jobs go first, repeats after growing delays, and keeps the last error", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const jobs = workQueue(copse, "/q");
    for (const data of ["bad", "good"]) await jobs.put(data);
    const from = hub.now();
    const runs: string[] = [];
    const errors: unknown[] = [];
    let isFixed = false;
    const run = ({ data, attempt }: Job): void => {
      runs.push(`${data} ${attempt} at ${hub.now() - from}`);
      if (data === "bad" && !isFixed) throw new Error(`no ${attempt}`);
    };
    const worker = jobs.work(run, {
      attemptsMax: 3,
      retryMs: 100,
      onError: (error) => errors.push(error),
    });
    await hub.advance(5_000);
    expect([runs, errors.length]).toEqual([
      ["bad 1 at 0", "good 1 at 0", "bad 2 at 100", "bad 3 at 300"],
      3,
    ]);
    const [name] = (await copse.children("/q/failed")).children;
    const stored = await Promise.all(
      [`/q/failed/${name}`, `/q/failed/${name}/error`].map((path) => copse.get(path)),
    );
    expect(stored.map(({ data }) => data)).toEqual(["bad", '{"error":"no 3","attempts":3}']);
    expect(hub.member().work.failedJobs).toBe(1);
    isFixed = true;
    await retryJob(copse, "/q", name!);
    await hub.advance(100);
    await worker.close();
    await hub.advance(10);
    expect([runs.at(-1), pathsIn(hub).filter((path) => /\d$/.test(path))]).toEqual([
      "bad 1 at 5000",
      [],
    ]);
  });

  it("runs at most `concurrency` jobs, and its close waits for them", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const jobs = workQueue(copse, "/q");
    for (let count = 0; count < 5; count++) await jobs.put("job");
    const running: Job[] = [];
    const worker = jobs.work((job) => running.push(job) && after(hub, 1_000), { concurrency: 3 });
    await hub.advance(500);
    const closed = peek(worker.close().then(() => "closed"));
    await hub.advance(400);
    expect([running.map(({ signal }) => signal.aborted), closed()]).toEqual([
      [false, false, false],
      null,
    ]);
    await hub.advance(200);
    expect([closed(), await jobs.size(), running.length]).toEqual(["closed", 2, 3]);
  });
});

describe("work", () => {
  it("survives an outage that outlasts its session, and closes during one", async () => {
    const hub = new TestEnsemble();
    const jobs = workQueue(await hub.connect({ sessionTimeoutMs: 4_000 }), "/q");
    const attempts: number[] = [];
    const worker = jobs.work(
      ({ attempt, signal }) => attempts.push(attempt) === 1 && aborted(signal),
    );
    await jobs.put("job");
    await hub.advance(10);
    hub.kill("1");
    await hub.advance(10_000);
    hub.start("1");
    await hub.advance(15_000);
    expect([attempts, await jobs.size()]).toEqual([[1, 2], 0]);
    hub.kill("1");
    await hub.advance(100);
    await worker.close();
  });

  it("closes although the hub goes down during its last job, or was never reachable", async () => {
    const hub = new TestEnsemble();
    const jobs = workQueue(await hub.connect({ sessionTimeoutMs: 4_000 }), "/q");
    await jobs.put("job");
    const worker = jobs.work(() => after(hub, 500), { onError: () => {} });
    await hub.advance(100);
    const closed = peek(worker.close().then(() => "closed"));
    hub.kill("1");
    await workQueue(hub.client(), "/q")
      .work(() => {})
      .close();
    await hub.advance(3_000);
    expect(closed()).toBe("closed");
  });

  it("wakes for a job that was put while its idle connection was silently dead", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const done: unknown[] = [];
    workQueue(copse, "/q").work(({ data }) => done.push(data), { concurrency: 3 });
    await hub.advance(100);
    hub.cutOff(copse);
    await workQueue(other, "/q").put("job");
    hub.dropConnections(copse);
    hub.heal();
    await hub.advance(2_000);
    expect(done).toEqual(["job"]);
  });

  it("gives up a job that has outlasted each lease", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const jobs = workQueue(copse, "/q", { leaseMs: 100 });
    await jobs.put("hangs");
    let runs = 0;
    const worker = jobs.work(({ signal }) => ++runs && aborted(signal), {
      attemptsMax: 2,
      onError: () => {},
    });
    await hub.advance(2_000);
    await worker.close();
    expect([runs, (await copse.get("/q/failed/job-0000000000/error")).data]).toEqual([
      2,
      expect.stringContaining("leaseMs of 100 ms"),
    ]);
  });

  it("does not repeat a job that has finished itself, and refuses invalid options", async () => {
    const hub = new TestEnsemble();
    const jobs = workQueue(await hub.connect(), "/q");
    await jobs.put("job");
    const errors: unknown[] = [];
    const worker = jobs.work((job) => job.done(), { onError: (error) => errors.push(error) });
    await hub.advance(100);
    await worker.close();
    expect([errors, await jobs.size()]).toEqual([[], 0]);
    for (const options of [{ concurrency: 0 }, { attemptsMax: 0 }, { retryMs: -1 }])
      expect(() => jobs.work(() => {}, options)).toThrow(RangeError);
  });
});

describe("a work queue", () => {
  it("gives each job to one worker, in order, and again if the worker returns it or crashes", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    const [a, b, c] = clients as [Copse, Copse, Copse];
    const [one, two, three] = [workQueue(a, "/q"), workQueue(b, "/q"), workQueue(c, "/q")];
    const waiting = two.take();
    await quiet(clients);
    for (const name of ["first", "second", "third"]) await one.put(name);
    const first = await waiting;
    const second = await three.take();
    expect([first.data, second.data, first.attempt]).toEqual(["first", "second", 1]);
    await second.close();
    const again = await two.take();
    expect([again.data, again.attempt, again.token > second.token]).toEqual(["second", 2, true]);
    await expect(second.done()).rejects.toMatchObject({ code: "CLOSED" });
    await again.done();
    await first.done();
    const third = await three.take();
    await hub.expireSession(c);
    expect(third.signal.aborted).toBe(true);
    const taken = await two.take();
    expect([taken.data, taken.attempt]).toEqual(["third", 2]);
    // Without its lease, a worker can't mark the job as done.
    const ops = [{ op: "delete", path: third.path }] as const;
    await expect(c.multi(ops, { guard: third.guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
    await taken.done();
    expect(await one.size()).toBe(0);
    expect(ghosts(hub, "/q")).toEqual([]);
  });

  it("has a largest length, ends leases on time, and wakes one worker for one job", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 6);
    const queue = workQueue(clients[0]!, "/q", { jobsMax: 2, leaseMs: 5_000 });
    await queue.put("a");
    await queue.put(new Uint8Array([0, 255]));
    await expect(queue.put("c")).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
    const job = await queue.take();
    await hub.advance(5_100);
    expect(job.signal.reason).toMatchObject({ code: "TIMEOUT" });
    for (let attempt = 0; attempt < 2; attempt++) await (await queue.take()).done();
    const takers = clients.slice(1).map((copse) => workQueue(copse, "/q").take());
    await quiet(clients);
    const looks = (): number => hub.member().figures.requests.get("children") ?? 0;
    const before = looks();
    await queue.put("one");
    expect((await Promise.race(takers)).data).toBe("one");
    await quiet(clients);
    // Two reads by this worker. The next one reads the queue, and twice the jobs, because its
    // watches may see the lease.
    expect(looks() - before).toBeLessThanOrEqual(7);
    await expect(hub.until(queue.take({ waitMs: 100 }))).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  it("loses no job and gives none to two workers, under cuts, lost sessions and restarts", {
    tags: "ci",
  }, async () => {
    let put = 0;
    const take = async (copse: Copse): Promise<Job> => {
      const queue = workQueue(copse, "/shared");
      if (put < 2) put += (await queue.put(String(put))) === "" ? 0 : 1;
      return queue.take();
    };
    const { hub, mostAtOnce, tokens } = await contend({
      speeds: [0.95, 1, 1.05],
      rounds: 40,
      holdMs: 200,
      take,
    });
    expect(mostAtOnce).toBeLessThanOrEqual(3);
    expect(tokens.length).toBeGreaterThan(20);
    expect(new Set(tokens).size).toBe(tokens.length);
    expect(ghosts(hub, "/shared")).toEqual([]);
  });
});

it("overlapping calls of done both succeed", async () => {
  const jobs = workQueue(await new TestEnsemble().connect(), "/q");
  await jobs.put("a");
  const job = await jobs.take();
  await Promise.all([job.done(), job.done()]);
  expect(await jobs.size()).toBe(0);
  await expect(job.done()).rejects.toMatchObject({ code: "CLOSED" });
});
