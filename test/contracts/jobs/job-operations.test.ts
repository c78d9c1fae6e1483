/** Keys, order, cancelling, clearing and counting of jobs. On simulated time. */
import type { Copse } from "@copse/client";
import { history, undo } from "@copse/client/history";
import { carrySubtree, writeSubtree } from "@copse/client/subtree";
import { formatSubtree, parseSubtree } from "@copse/client/subtree-text";
import {
  cancelJob,
  clearJobs,
  countJobs,
  type Job,
  retryJob,
  workQueue,
} from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { digestOf, SnapshotLoader, SnapshotWriter } from "@copse/tree";
import { describe, expect, it, vi } from "vitest";
import { notesIn } from "../../support/job-notes.ts";
import { RecordedMember } from "../../support/recorded-member.ts";
import { aborted, linkTo, pathsIn } from "../../support/worker-clients.ts";

async function queue() {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/q");
  const failAll = async (attemptsMax = 1) => {
    const worker = jobs.work(() => Promise.reject("broken"), {
      attemptsMax,
      retryMs: 60_000,
      onError: () => {},
    });
    await hub.advance(10);
    await worker.close();
  };
  const takeAll = async () => {
    const taken = await Promise.all(
      Array.from({ length: await jobs.size() }, () => jobs.take({ waitMs: 0 })),
    );
    return taken.map(({ data }) => data);
  };
  return { hub, copse, jobs, failAll, takeAll };
}

const nameOf = (path: string) => path.split("/").at(-1)!;
const bare = ["/q", "/q/jobs", "/q/leases"];

describe("J7: a job that is deleted", () => {
  it("[L18] takes its lease along, so its worker can't finish a new job of its name", async () => {
    const { copse, jobs } = await queue();
    await jobs.put("old");
    await jobs.put("later", { delayMs: 60_000 });
    const old = await jobs.take();
    await copse.delete("/q/jobs", { recursive: true });
    expect(old.signal.aborted).toBe(true);
    for (const data of ["new", "newer"]) await jobs.put(data);
    await expect(old.done()).rejects.toThrow("was deleted");
    expect((await jobs.take({ waitMs: 0 })).data).toBe("new");
    expect((await jobs.take({ waitMs: 0 })).data).toBe("newer");
  });

  it("[L18] leaves no delay and no note", async () => {
    const { hub, copse, jobs, failAll } = await queue();
    const path = await jobs.put("retried");
    await failAll();
    await retryJob(copse, "/q", nameOf(path));
    await copse.delete(path);
    await copse.delete(await jobs.put("later", { delayMs: 60_000 }));
    expect(pathsIn(hub).filter((one) => one !== "/q/failed")).toEqual(bare);
    expect(notesIn(hub.member().tree)).toEqual([]);
  });

  it("[L18] in a multi that fails keeps its key, its place and its lease", async () => {
    const { copse, jobs, failAll, takeAll } = await queue();
    const retried = await jobs.put("retried", { key: "a" });
    await failAll();
    for (const data of ["runs", "waits"]) await jobs.put(data);
    await retryJob(copse, "/q", nameOf(retried));
    const running = await jobs.take();
    const paths = ["/q/jobs", "/missing"];
    const ops = paths.map((path) => ({ op: "delete", path, recursive: true }) as const);
    await expect(copse.multi(ops)).rejects.toMatchObject({ path: "/missing" });
    await running.done();
    expect(await jobs.put("retried", { key: "a" })).toBe(retried);
    expect(await takeAll()).toEqual(["waits", "retried"]);
  });

  it("[L18] in an old format passes its delay on to no new job", async () => {
    const { copse, jobs, takeAll } = await queue();
    await copse.create("/q/leases/job-0000000000", null, { ttl: 60_000, parents: true });
    await jobs.put("new");
    expect(await takeAll()).toEqual(["new"]);
  });

  it("[L18] [L19] of another program keeps its lease, and gets no note", async () => {
    const { hub, copse } = await queue();
    for (const name of ["job-0000000000", "42", "stays"]) {
      await copse.create(`/q/jobs/${name}`, null, { parents: true });
      await copse.create(`/q/leases/${name}`, null, { parents: true, ephemeral: true });
    }
    await copse.set("/q/jobs/42", "running");
    for (const name of ["job-0000000000", "42"]) await copse.delete(`/q/jobs/${name}`);
    expect(await copse.ephemerals("/q")).toHaveLength(3);
    await hub.expireSession(copse);
    expect(notesIn(hub.member().tree)).toEqual([]);
  });

  it.each(["its own", "another"])(
    "by %s client with cancelJob is aborted, without a report",
    async (whose) => {
      const { hub, copse, jobs } = await queue();
      const operator = whose === "another" ? await hub.connect() : copse;
      const paths = [
        await jobs.put("runs", { key: "a" }),
        await jobs.put("later", { delayMs: 9_000 }),
      ];
      const errors: unknown[] = [];
      const run = ({ signal }: Job) => aborted(signal).then(() => signal.throwIfAborted());
      const worker = jobs.work(run, { onError: (error) => errors.push(error) });
      await hub.advance(10);
      expect(await cancelJob(operator, "/q", paths[0]!)).toBe(true);
      expect(await cancelJob(operator, "/q", nameOf(paths[1]!))).toBe(true);
      expect(await cancelJob(operator, "/q", paths[0]!)).toBe(false);
      await hub.until(worker.close());
      expect(errors).toEqual([]);
      expect(pathsIn(hub)).toEqual(bare);
      for (const wrong of ["", "/other/jobs/job-0000000000", "/q/jobs"])
        await expect(cancelJob(operator, "/q", wrong)).rejects.toMatchObject({
          code: "BAD_ARGUMENTS",
        });
    },
  );
});

describe("J7: the reports of a worker", () => {
  /** A job whose function ignores its signal, and runs until `finish`. */
  async function running() {
    const { hub, copse: operator, jobs } = await queue();
    const path = await jobs.put("");
    const link = await linkTo(hub);
    const codes: string[] = [];
    let resolve = () => {};
    const run = () => new Promise<void>((done) => (resolve = done));
    const onError = (error: unknown) => codes.push((error as { code: string }).code);
    workQueue(link.copse, "/q").work(run, { onError });
    await hub.advance(10);
    const finish = () => {
      resolve();
      return hub.advance(10);
    };
    return { ...link, hub, operator, path, codes, finish };
  }

  /** Closes the client while the answers to the function's end are on their way. */
  async function finishAndClose(job: Awaited<ReturnType<typeof running>>, deliver: () => void) {
    await job.finish();
    const closed = job.copse.close();
    await job.hub.advance(10);
    deliver();
    await job.hub.until(closed);
    await job.hub.advance(10);
  }

  it.each(["its own", "another"])(
    "omit a job that %s client cancels before a close",
    async (whose) => {
      const { hub, operator, copse, path, codes, finish } = await running();
      await cancelJob(whose === "another" ? operator : copse, "/q", path);
      await hub.advance(10);
      await hub.until(copse.close());
      await finish();
      expect(codes).toEqual([]);
    },
  );

  it("omit a cancelled job if the client closes while it finishes the job", async () => {
    const job = await running();
    const deliver = job.holdReplies();
    await cancelJob(job.operator, "/q", job.path);
    await finishAndClose(job, deliver);
    expect(job.sent).toContain("multi");
    expect(job.codes).toEqual([]);
  });

  it("include an ending that the hub refuses while the client closes", async () => {
    const job = await running();
    await job.operator.setAcl("/q/jobs", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
    await finishAndClose(job, job.holdReplies());
    expect(job.codes).toContain("NO_AUTH");
  });

  it("include a broken lease if the client closes after the function returns", async () => {
    const job = await running();
    await job.operator.delete(`/q/leases/${nameOf(job.path)}`);
    await job.hub.advance(10);
    await finishAndClose(job, job.holdReplies());
    expect(job.codes).toEqual(["SESSION_EXPIRED"]);
  });

  it("include a broken lease if the client closes before the function returns", async () => {
    const { hub, operator, copse, path, codes, finish } = await running();
    await operator.delete(`/q/leases/${nameOf(path)}`);
    await hub.advance(10);
    await hub.until(copse.close());
    await finish();
    expect(codes).toEqual(["SESSION_EXPIRED"]);
  });

  it("omit a cancelled job if the session is lost before the function returns", async () => {
    const { hub, operator, copse, path, holdReplies, codes, finish } = await running();
    await cancelJob(operator, "/q", path);
    await hub.advance(10);
    holdReplies();
    await hub.until(aborted(copse.sessionSignal));
    await finish();
    expect(codes).toEqual([]);
  });

  it("include a session that was lost before the client closed", async () => {
    const { hub, copse, holdReplies, codes, finish } = await running();
    holdReplies();
    await hub.until(aborted(copse.sessionSignal));
    await hub.until(copse.close());
    await finish();
    expect(codes).toEqual(["SESSION_EXPIRED"]);
  });
});

it("J7: clearJobs leaves running and failed jobs, and countJobs counts each state", async () => {
  const { copse, jobs, failAll } = await queue();
  const none = { waiting: 0, running: 0, retrying: 0, delayed: 0, failed: 0 };
  expect(await countJobs(copse, "/q")).toEqual(none);
  expect(await clearJobs(copse, "/q")).toBe(0);
  for (const attemptsMax of [1, 2]) await jobs.put("bad").then(() => failAll(attemptsMax));
  await Promise.all(Array.from({ length: 451 }, () => jobs.put("x")));
  await jobs.put("later", { delayMs: 9_000 });
  const running = await jobs.take();
  expect(await countJobs(copse, "/q")).toEqual({
    waiting: 450,
    running: 1,
    retrying: 1,
    delayed: 1,
    failed: 1,
  });
  expect(await clearJobs(copse, "/q")).toBe(452);
  await running.done();
  expect(await countJobs(copse, "/q")).toEqual({ ...none, failed: 1 });
});

describe("J9: a group", () => {
  const group = "tenant 7";

  /** Each group has a job in each state but one. */
  async function tenants() {
    const { copse, jobs, failAll } = await queue();
    const others = ["tenant 70", "my tenant 7", undefined];
    for (const one of [group, ...others]) await jobs.put("fails", { group: one });
    await failAll();
    for (const one of [group, ...others]) {
      await jobs.put("later", { group: one, delayMs: 60_000 });
      for (const data of ["first", "second"]) await jobs.put(data, { group: one });
    }
    await jobs.put("", { key: `a+${group}` });
    await jobs.take();
    return { copse };
  }

  it("[L17] is counted and cleared without the jobs of other groups", async () => {
    const { copse } = await tenants();
    const counts = { waiting: 1, running: 1, retrying: 0, delayed: 1, failed: 1 };
    expect(await countJobs(copse, "/q", { group })).toEqual(counts);
    expect(await clearJobs(copse, "/q", { group })).toBe(2);
    expect(await countJobs(copse, "/q", { group })).toEqual({ ...counts, waiting: 0, delayed: 0 });
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 7, delayed: 3, failed: 4 });
    expect(await countJobs(copse, "/none", { group })).toMatchObject({ waiting: 0, failed: 0 });
  });

  it("[L17] is listed page by page, with its wait, and is found by its name", async () => {
    const { copse } = await tenants();
    const terms = { op: "jobs", path: "/q", state: "waiting", limit: 1 } as const;
    const first = await copse.calls.read({ ...terms, group: "tenant 70" }, {});
    const second = await copse.calls.read({ ...terms, group: "tenant 70", offset: 1 }, {});
    expect(first).toMatchObject({ waitingSince: first.jobs[0]!.time, next: 1 });
    expect([second.jobs[0]!.group, second.next]).toEqual(["tenant 70", undefined]);
    const found = async (contains: string) =>
      (await copse.calls.read({ ...terms, limit: 10, contains }, {})).jobs.length;
    expect([await found("MY tenant 7"), await found("a+tenant 7")]).toEqual([2, 1]);
  });

  it("that waits for a retry starts no job while it is cleared", async () => {
    const { hub, copse, jobs, failAll } = await queue();
    await Promise.all(Array.from({ length: 250 }, () => jobs.put("", { group })));
    await failAll(2);
    const work = vi.fn();
    workQueue(await hub.connect(), "/q").work(work);
    await hub.advance(10);
    expect(await clearJobs(copse, "/q", { group })).toBe(250);
    expect(work).not.toHaveBeenCalled();
  });

  it.each([
    [undefined, TypeError],
    [7, TypeError],
    [" ", "BAD_ARGUMENTS"],
  ])("that is %j selects no jobs", async (missing, error) => {
    const { copse } = await tenants();
    for (const call of [countJobs, clearJobs])
      await expect(call(copse, "/q", { group: missing as string })).rejects.toThrow(error);
    expect((await countJobs(copse, "/q")).waiting).toBe(8);
  });
});

describe("J7: while clearJobs runs", () => {
  /** Lets `act` happen between the first read of `path` and its result. */
  function afterReading(copse: Copse, path: string, act: () => Promise<unknown>): void {
    const exists = copse.exists.bind(copse);
    const spy = vi.spyOn(copse, "exists").mockImplementation(async (read, options) => {
      const stat = await exists(read, options);
      if (read !== path) return stat;
      spy.mockRestore();
      await act();
      return stat;
    });
  }

  it("a job that is put stays", async () => {
    const { copse, jobs, takeAll } = await queue();
    await jobs.put("old");
    afterReading(copse, "/q/jobs", () => jobs.put("new"));
    expect(await clearJobs(copse, "/q")).toBe(1);
    expect(await takeAll()).toEqual(["new"]);
  });

  it("a job that starts stays", async () => {
    const { copse, jobs } = await queue();
    afterReading(copse, `/q/leases/${nameOf(await jobs.put("x"))}`, () => jobs.take());
    expect(await clearJobs(copse, "/q")).toBe(0);
  });

  it("a job whose delay ends is deleted", async () => {
    const { hub, copse, jobs } = await queue();
    const name = nameOf(await jobs.put("x", { delayMs: 100 }));
    afterReading(copse, `/q/leases/${name}`, () => hub.advance(2_000));
    expect(await clearJobs(copse, "/q")).toBe(1);
  });
});

describe("J2: a key", () => {
  it("[L20] is not mistaken for a key that sorts beside it", async () => {
    const { jobs, takeAll } = await queue();
    const keys = ["b", "a/b", "a@b", "a", "a%2Fb", "é"];
    for (const key of [...keys, ...keys]) await jobs.put(key, { key });
    expect(await takeAll()).toEqual(keys);
  });

  it("[L20] admits one job while that is delayed, waits or runs, also after a restart", async () => {
    const { hub, copse, jobs } = await queue();
    const key = "user/ü@example.com";
    const path = await jobs.put("first", { key, delayMs: 1_000 });
    const again = () => hub.until(workQueue(copse, "/q", { jobsMax: 1 }).put("first", { key }));
    expect(await again()).toBe(path);
    hub.restart();
    await hub.advance(2_000);
    expect(await again()).toBe(path);
    const job = await jobs.take();
    expect(await again()).toBe(path);
    await job.done();
    expect(await again()).not.toBe(path);
    await jobs.put("third", { key: "user" });
    expect(await jobs.size()).toBe(2);
  });

  it("[L20] is free once its job has failed, and a retry waits for it", async () => {
    const { copse, jobs, failAll } = await queue();
    const path = await jobs.put("first", { key: "a" });
    await failAll();
    const second = await jobs.put("second", { key: "a" });
    await expect(retryJob(copse, "/q", nameOf(path))).rejects.toMatchObject({
      code: "NODE_EXISTS",
    });
    await cancelJob(copse, "/q", second);
    expect(await retryJob(copse, "/q", nameOf(path))).toBe(path);
    expect(await jobs.put("first", { key: "a" })).toBe(path);
  });

  it("is refused clearly if it is invalid", async () => {
    const { jobs } = await queue();
    for (const key of ["", "\ud800", "x".repeat(9_000)])
      await expect(jobs.put("x", { key })).rejects.toThrow(/BAD_ARGUMENTS: key/);
    await expect(jobs.put("x", { key: 7 as never })).rejects.toThrow(TypeError);
    expect(await jobs.size()).toBe(0);
  });
});

describe("J1: the order", () => {
  it("[L15] is that of the names, but a retried job goes to the end", async () => {
    const { hub, copse, jobs, failAll, takeAll } = await queue();
    const path = await jobs.put("retried");
    await failAll();
    await jobs.put("earlier");
    expect(await retryJob(copse, "/q", nameOf(path))).toBe(path);
    await jobs.put("later");
    await copse.create("/q/jobs/job-0-urgent", "urgent");
    hub.restart();
    await hub.until(copse.sync());
    expect(await takeAll()).toEqual(["urgent", "earlier", "retried", "later"]);
  });

  it("[L15] gives a failed job of a deleted folder a path of its own", async () => {
    const { copse, jobs, failAll } = await queue();
    const failed = await jobs.put("bad");
    await failAll();
    await copse.delete("/q/jobs");
    const finished = await jobs.put("done");
    await (await jobs.take()).done();
    expect(await retryJob(copse, "/q", nameOf(failed))).not.toBe(finished);
  });

  it("[L15] gives a job that was renumbered at its failure a path of its own", async () => {
    const { copse, jobs } = await queue();
    const finished = await jobs.put("done");
    await (await jobs.take()).done();
    const { path } = await copse.create("/q/failed/job-", "old", {
      sequential: true,
      parents: true,
    });
    expect(await retryJob(copse, "/q", nameOf(path))).not.toBe(finished);
  });
});

it("[L16] one failed job costs a quota only its own two znodes", async () => {
  const { copse, jobs, failAll } = await queue();
  await copse.create("/copse/quota", '{"count":1000}');
  await jobs.put("bad");
  await failAll();
  await Promise.allSettled(Array.from({ length: 1_000 }, () => jobs.put("x")));
  expect((await copse.calls.read({ op: "quotas" }, {})).quotas[0]!.used.count).toBe(1_000);
});

it.each(["is done", "fails", "is cancelled", "is cleared"])(
  "a job with children %s",
  async (how) => {
    const { copse, jobs, failAll } = await queue();
    const path = await jobs.put("");
    await copse.create(`${path}/progress/page`, "", { parents: true });
    if (how === "is done") await (await jobs.take()).done();
    else if (how === "fails") await failAll();
    else await (how === "is cleared" ? clearJobs(copse, "/q") : cancelJob(copse, "/q", path));
    expect(await copse.exists(path)).toBeNull();
    expect((await countJobs(copse, "/q")).failed).toBe(how === "fails" ? 1 : 0);
  },
);

it("J7: done of a cancelled job is GUARD_FAILED", async () => {
  const { hub, jobs } = await queue();
  const path = await jobs.put("");
  const job = await jobs.take();
  await cancelJob(await hub.connect(), "/q", path);
  await aborted(job.signal);
  await expect(job.done()).rejects.toMatchObject({ code: "GUARD_FAILED" });
});

describe("a delayed job", () => {
  const deleteQueue = { op: "delete", path: "/q", recursive: true } as const;

  it.each([
    ["its queue", (copse: Copse) => copse.calls.write(deleteQueue, {})],
    ["the job", (copse: Copse) => copse.delete("/q/jobs/job-0000000000")],
    ["all jobs", (copse: Copse) => clearJobs(copse, "/q")],
  ])("[V15] keeps its time if the deletion of %s is undone", async (_, remove) => {
    const { hub, copse, jobs } = await queue();
    await copse.create("/copse/history/q", "{}", { parents: true });
    await jobs.put("later", { delayMs: 10_000 });
    await hub.advance(3_000);
    await remove(copse);
    const [deletion] = (await history(copse, "/q/jobs/job-0000000000")).changes;
    await hub.advance(3_000);
    await undo(copse, deletion!.zxid);
    await hub.advance(3_500);
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 0, delayed: 1 });
    await hub.advance(1_000);
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 1, delayed: 0 });
  });

  it("[V15] comes back ready if its time has passed", async () => {
    const { hub, copse, jobs } = await queue();
    await copse.create("/copse/history/q", "{}", { parents: true });
    await jobs.put("later", { delayMs: 1_000 });
    const { zxid } = await copse.calls.write(deleteQueue, {});
    await hub.advance(2_000);
    await undo(copse, zxid);
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 1, delayed: 0 });
  });

  it.each([24, 25])("[V15] has its time in the history of format %i", async (heldFormat) => {
    const hub = await new RecordedMember(0, ["1"], { heldFormat }).withClients({});
    await hub.call(
      1,
      { op: "create", path: "/copse/history/q", data: "{}", parents: true },
      { op: "putDelayedJob", path: "/q", delayMs: 10_000 },
      deleteQueue,
    );
    const { tree } = hub.member;
    const [writer, loader] = [new SnapshotWriter(tree), new SnapshotLoader()];
    const text = writer.piece(1_000_000)!;
    loader.add(text);
    const loaded = loader.finish();
    const { dueAt } = loaded.history.newestOf("/q/jobs/job-0000000000")!.was!;
    expect(digestOf(loaded)).toBe(digestOf(tree));
    expect([dueAt !== undefined, text.includes('"format":12')]).toEqual([
      heldFormat === 25,
      heldFormat === 25,
    ]);
  });

  it("[O6] keeps its time in an export", async () => {
    const { hub, copse, jobs } = await queue();
    await jobs.put("later", { delayMs: 10_000 });
    const lines = [...formatSubtree((await carrySubtree(copse, "/q")).znodes, "")];
    await hub.advance(6_000);
    await writeSubtree(copse, "/copy", parseSubtree(lines).znodes);
    await hub.advance(3_500);
    expect(await countJobs(copse, "/copy")).toMatchObject({ waiting: 0, delayed: 1 });
    await hub.advance(1_000);
    expect(await countJobs(copse, "/copy")).toMatchObject({ waiting: 1, delayed: 0 });
  });
});
