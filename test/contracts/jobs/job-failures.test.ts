/** One bad job, or ten thousand of them, must not stop the good ones. On simulated time. */
import type { Copse } from "@copse/client";
import { discardJob, type Job, retryJob, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, peek } from "../../support/recipe-clients.ts";

const never = () => new Promise<never>(() => {});
const fail = () => Promise.reject(new Error("the mail server is down"));
const quiet = { onError: () => {} };
const shown = (copse: Copse, state?: string, more = {}) =>
  copse.calls.read({ op: "jobs", path: "/q", state, ...more }, {});
const putAll = (copse: Copse, count: number, path = "/q") =>
  Promise.all(Array.from({ length: count }, (_, at) => workQueue(copse, path).put(String(at))));

describe("a job that hangs", () => {
  it("frees its slot at leaseMs, is reported, waits for its delay, and names the limit", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    await putAll(clients[0]!, 21);
    const from = hub.now();
    const [done, hung, errors] = [[], [], []] as [unknown[], number[], unknown[]];
    const run = ({ data }: Job) =>
      data === "0" ? hung.push(hub.now() - from) && never() : done.push(data);
    const onError = (error: unknown, job?: Job) => errors.push([error, job?.data]);
    const workers = clients.map((copse) =>
      workQueue(copse, "/q", { leaseMs: 1_000 }).work(run, { attemptsMax: 4, onError }),
    );
    await hub.advance(10_500);
    await hub.until(Promise.all(workers.map((worker) => worker.close())));
    expect([done.length, hung]).toEqual([20, [0, 2_000, 5_000, 10_000]]);
    expect(errors).toMatchObject(Array(4).fill([{ code: "TIMEOUT" }, "0"]));
    expect((await shown(clients[0]!, "failed")).jobs).toMatchObject([
      { attempts: 4, error: expect.stringContaining("leaseMs of 1000 ms") },
    ]);
  });

  it("is not one that extends its lease", async () => {
    const hub = new TestEnsemble();
    const jobs = workQueue(await hub.connect(), "/q", { leaseMs: 100 });
    await jobs.put("long");
    jobs.work(async ({ extend }) => {
      for (let step = 0; step < 5; step++, extend())
        await new Promise<void>((resolve) => hub.after(80, resolve));
    });
    await hub.advance(450);
    expect(await jobs.size()).toBe(0);
  });

  it("without leaseMs frees its slot a session timeout after an operator has freed the job", async () => {
    const hub = new TestEnsemble();
    const [copse, operator] = [await hub.connect({ sessionTimeoutMs: 4_000 }), await hub.connect()];
    await putAll(copse, 2);
    workQueue(copse, "/q").work(
      ({ data, attempt }) => data === "0" && attempt === 1 && never(),
      quiet,
    );
    await hub.advance(100);
    await operator.delete("/q/leases/job-0000000000");
    await hub.advance(4_100);
    expect(await workQueue(copse, "/q").size()).toBe(0);
  });
});

it("a job's error has its message and its cause, and a lost job is reported", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect({ sessionTimeoutMs: 4_000 });
  await putAll(copse, 4);
  const refused = new AggregateError([new Error("ECONNREFUSED")]);
  const thrown = [
    { message: "rate" },
    { status: 429 },
    new Error("fetch failed", { cause: refused }),
  ];
  const errors: unknown[] = [];
  const run = ({ data }: Job) =>
    data === "3" ? hub.freeze(3_000) : Promise.reject(thrown[Number(data)]);
  workQueue(copse, "/q").work(run, { attemptsMax: 1, onError: (error) => errors.push(error) });
  await hub.advance(15_000);
  expect((await shown(copse, "failed")).jobs.map(({ error }) => error)).toEqual([
    "rate",
    '{"status":429}',
    "fetch failed: ECONNREFUSED",
    expect.stringContaining("blocked event loop"),
  ]);
  expect(errors[3]).toMatchObject({ code: "SESSION_EXPIRED" });
});

describe("a delay", () => {
  it("[L13] costs no ephemeral, and outlasts deployments and a restart of the hub", {
    tags: "ci",
  }, async () => {
    const hub = new TestEnsemble({ limits: { ephemerals: 5 } });
    const copse = await hub.connect();
    await putAll(copse, 20);
    const attempts: number[] = [];
    const deploy = async () => {
      const client = await hub.connect();
      const run = ({ attempt }: Job) => attempts.push(attempt) && fail();
      const worker = workQueue(client, "/q").work(run, { retryMs: 60_000, ...quiet });
      await hub.advance(18_000);
      expect(await client.ephemerals("/")).toEqual([]);
      await worker.close();
      await client.close();
      hub.restart();
    };
    for (let count = 0; count < 3; count++) await deploy();
    expect(attempts).toEqual(Array(20).fill(1));
    expect(await hub.until(shown(copse))).toMatchObject({ waiting: 0, retrying: 20 });
    await deploy();
    expect(attempts.slice(20)).toEqual(Array(20).fill(2));
  });

  it("[L13] of a put wakes a worker that was idle before, and holds no other job back", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const taken = peek(workQueue(await hub.connect(), "/q").take());
    await hub.advance(10);
    const jobs = workQueue(copse, "/q");
    await jobs.put("tomorrow", { delayMs: 86_400_000 });
    await jobs.put("soon", { delayMs: 2_000 });
    await hub.advance(1_990);
    expect([taken(), await shown(copse)]).toMatchObject([null, { delayed: 2, waiting: 0 }]);
    await hub.advance(300);
    expect(taken()).toMatchObject({ data: "soon", attempt: 1 });
    await jobs.put("overdue", { delayMs: -5 });
    expect((await jobs.take({ waitMs: 0 })).data).toBe("overdue");
    await expect(jobs.put("x", { delayMs: Number.NaN })).rejects.toThrow(RangeError);
  });

  it("does not count as waiting, also after the hub has removed it", async () => {
    const hub = new TestEnsemble({ reapMs: 1_000 });
    await workQueue(await hub.connect(), "/q").put("later", { delayMs: 50_000 });
    await hub.advance(55_000);
    expect(hub.member().work).toMatchObject({ waitingJobs: 1, jobWaitMsMax: 5_000 });
  });
});

it.each(["/a /b /c", "/b /a /c", "/b /c /a"])(
  "the longest wait of a job is that of any queue (%s)",
  async (paths) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    for (const path of paths.split(" "))
      await workQueue(copse, path).put("job", { delayMs: path === "/a" ? 1_000 : 4_000 });
    await hub.advance(6_000);
    expect(hub.member().work).toMatchObject({ waitingJobs: 3, jobWaitMsMax: 5_000 });
  },
);

it.each([2, 3, 5])(
  "[L14] a job that crashes its process fails alone (%i attempts)",
  async (attemptsMax) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await putAll(copse, 8);
    await putAll(copse, 3, "/other");
    for (let life = 0; life <= attemptsMax; life++) {
      const client = await hub.connect({ sessionTimeoutMs: 4_000 });
      const run = ({ path }: Job) => {
        if (path === "/q/jobs/job-0000000003") hub.after(10, () => hub.cutOff(client));
        return new Promise<void>((resolve) => hub.after(100, resolve));
      };
      for (const path of ["/q", "/other"])
        workQueue(client, path).work(run, { concurrency: 8, attemptsMax, ...quiet });
      await hub.advance(7_000);
    }
    expect(await shown(copse, "failed")).toMatchObject({
      waiting: 0,
      running: 0,
      jobs: [{ name: "job-0000000003", error: expect.stringContaining("a crash") }],
    });
    expect([hub.member().work.failedJobs, await workQueue(copse, "/other").size()]).toEqual([1, 0]);
  },
);

it("[L14] jobs that have only thrown still run side by side", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await putAll(copse, 4);
  const run = ({ attempt }: Job) => (attempt < 4 ? fail() : never());
  workQueue(copse, "/q").work(run, { concurrency: 4, retryMs: 10, ...quiet });
  await hub.advance(1_000);
  expect((await shown(copse)).running).toBe(4);
});

describe("a failed job", () => {
  async function failAll(hub: TestEnsemble, copse: Copse, run: (job: Job) => unknown = fail) {
    const worker = workQueue(copse, "/q").work(run, { attemptsMax: 1, ...quiet });
    await hub.advance(100);
    await worker.close();
  }

  it("[L15] keeps its name, and returns to the end of the queue despite a full quota", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const paths = await putAll(copse, 4);
    await failAll(hub, copse, ({ data }) => data !== "0" && fail());
    const jobs = workQueue(copse, "/q");
    await jobs.put("newer");
    await copse.create("/copse/quota/q", '{"count":2}', { parents: true });
    expect(await retryJob(copse, "/q", "job-0000000002")).toBe(paths[2]);
    await discardJob(copse, "/q", "job-0000000001");
    expect([await jobs.take(), await jobs.take()]).toMatchObject([
      { data: "newer" },
      { data: "2", attempt: 1 },
    ]);
    expect((await copse.children("/q/failed")).children).toEqual(["job-0000000003"]);
  });

  it("[L15] is not lost if its name is taken, and blocks no later put", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    for (const name of ["job-0000000000", "job-0000000004"])
      await copse.create(`/q/failed/${name}`, "older", { parents: true });
    await putAll(copse, 1);
    await failAll(hub, copse);
    for (const name of (await copse.children("/q/failed")).children)
      await retryJob(copse, "/q", name);
    await putAll(copse, 5);
    expect((await shown(copse)).waiting).toBe(8);
  });

  it("[L15] can't carry data past the queue's schema", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const policy = JSON.stringify({ schema: { "*": { type: "number" } } });
    await copse.create("/copse/history/q/jobs", policy, { parents: true });
    await copse.create("/q/failed/good", "1", { parents: true });
    await copse.create("/q/failed/bad", '"text"');
    await retryJob(copse, "/q", "good");
    await expect(retryJob(copse, "/q", "bad")).rejects.toMatchObject({ code: "SCHEMA" });
    expect(await shown(copse)).toMatchObject({ waiting: 1, failed: 1 });
  });
});

it("[L17] `jobs` pages through a state, and survives any stored error", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  for (let batch = 0; batch < 3; batch++) await putAll(copse, 400);
  await workQueue(copse, "/q").take();
  expect(await shown(copse, "waiting", { offset: 510, limit: 2 })).toMatchObject({
    waiting: 1_199,
    running: 1,
    next: 512,
    jobs: [{ name: "job-0000000511" }, { name: "job-0000000512" }],
  });
  const notes = ['{"error":{"toString":1},"attempts":[]}', "null", "{", "7", "x".repeat(99_999)];
  for (const [at, note] of notes.entries())
    await copse.create(`/q/failed/${at}/error`, note, { parents: true });
  await copse.create("/q/failed/bare");
  const { jobs } = await shown(copse, "failed");
  expect(jobs.map(({ error, attempts }) => [error, attempts])).toEqual(
    Array(6).fill([undefined, 0]),
  );
  await expect(shown(copse, "nonsense")).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
});
