/** One tenant's backlog, hung job or failed job stays with that tenant. On simulated time. */
import { refusalDetails } from "@copse/protocol/layouts";
import {
  cancelJob,
  countJobs,
  type ExtendableJob,
  retryJob,
  type WorkQueueOptions,
  workQueue,
} from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { notesIn } from "../../support/job-notes.ts";
import { never } from "../under-failure/rig.ts";

async function queue(options: WorkQueueOptions = {}) {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/q", options);
  /** Puts a job for each letter, which is its data and its group. A dash has no group. */
  const putAll = (letters: string) =>
    Promise.all([...letters].map((one) => jobs.put(one, one === "-" ? {} : { group: one })));
  const pause = (ms: number) => new Promise<void>((resolve) => copse.clock.after(ms, resolve));
  /** The data of the first attempts of a worker whose attempts take 10 ms each. */
  const order = async (count: number, run: (job: ExtendableJob) => unknown = () => {}) => {
    let started = "";
    const attempt = async (job: ExtendableJob) => {
      started += job.data;
      await pause(10);
      return run(job);
    };
    const worker = jobs.work(attempt, { retryMs: 0, onError: () => {} });
    await hub.advance(10 * count);
    await hub.until(worker.close());
    return started.slice(0, count);
  };
  return { hub, copse, jobs, putAll, pause, order };
}

describe("[L28] groups take turns", () => {
  it("so one job waits for about four jobs of four large groups", async () => {
    const { hub, jobs, putAll, pause } = await queue();
    await putAll([..."abcd"].map((group) => group.repeat(100)).join(""));
    let started = "";
    const run = ({ data }: ExtendableJob) => {
      started += data;
      return pause(10);
    };
    const worker = jobs.work(run, { concurrency: 4 });
    await hub.advance(25);
    started = "";
    await putAll("e");
    await hub.advance(30);
    await hub.until(worker.close());
    expect(started.slice(0, 5)).toContain("e");
  });

  it.each([
    ["aaabbbccc", "abcabcabc"],
    ["zzaa", "zaza"],
    ["aa--b", "a--ba"],
  ])("so the jobs %s run as %s, and leave no note", async (put, expected) => {
    const { hub, putAll, order } = await queue();
    await putAll(put);
    expect(await order(put.length)).toBe(expected);
    expect(notesIn(hub.member().tree)).toEqual([]);
  });

  it("but a queue without groups is first in, first out, and needs no note", async () => {
    const { hub, jobs, order } = await queue();
    for (const data of "1234") await jobs.put(data, data < "3" ? {} : { key: data });
    const run = () => expect(notesIn(hub.member().tree)).toEqual([]);
    expect(await order(4, run)).toBe("1234");
  });

  it.each([
    ["fails", () => Promise.reject(new Error("down"))],
    ["snoozes", (job: ExtendableJob) => job.snooze(0)],
  ])("also if a group's only job %s again and again", async (_, end) => {
    const { putAll, order } = await queue();
    await putAll("abbb");
    expect(await order(6, (job) => job.group === "a" && end(job))).toBe("ababab");
  });

  it("also if a group's only job is handed back again and again", async () => {
    const { jobs, putAll } = await queue();
    await putAll("ab");
    for (const _ of [1, 2]) await (await jobs.take()).close();
    expect((await jobs.take()).data).toBe("b");
  });

  it("with a job that has no group and snoozes again and again", async () => {
    const { putAll, order } = await queue();
    await putAll("aaa-bb");
    expect(await order(8, (job) => job.data === "-" && job.snooze(0))).toBe("a-ba-ba-");
  });

  it("also if the next job of a group is cancelled", async () => {
    const { copse, jobs, putAll, order } = await queue();
    const [, second] = await putAll("aaab");
    await (await jobs.take()).done();
    await cancelJob(copse, "/q", second!);
    expect(await order(2)).toBe("ba");
  });

  it("also if each job of a group is due only when the job before it has begun", async () => {
    const { jobs, putAll, order } = await queue();
    for (const delayMs of [0, 5, 15]) await jobs.put("a", { group: "a", delayMs });
    await putAll("bb");
    expect(await order(5)).toBe("ababa");
  });

  it("and an old turn does not put a new job before older jobs", async () => {
    const { jobs, putAll, order } = await queue();
    await jobs.put("a", { group: "a", delayMs: 60_000 });
    await putAll("ab");
    await order(2);
    await putAll("ca");
    expect(await order(2)).toBe("ca");
  });

  it("and a deleted queue leaves no note", async () => {
    const { hub, copse, jobs, putAll } = await queue();
    await putAll("aab");
    await jobs.take();
    expect(notesIn(hub.member().tree)).toEqual([{ turn: 2 }]);
    await copse.delete("/q", { recursive: true });
    expect(notesIn(hub.member().tree)).toEqual([]);
  });
});

describe("[L6] a full queue", () => {
  const fill = async (put: () => Promise<unknown>) => {
    let count = 0;
    while (await put().catch(({ code }) => void expect(code).toBe("QUOTA_EXCEEDED"))) count++;
    return count;
  };

  it.each(["a", "-"])("refuses the large group %s first", async (large) => {
    const { putAll } = await queue({ jobsMax: 20 });
    expect(await fill(() => putAll(large))).toBe(20);
    await putAll(large === "a" ? "bc-" : "bca");
    await expect(putAll(large)).rejects.toThrow(
      /20 jobs .* in this group, and 3 in others.*jobsMax/,
    );
  });

  it("refuses only the tenant with 10 000 jobs by default", { tags: "full" }, async () => {
    const { jobs, putAll } = await queue();
    await putAll("a");
    await jobs.take();
    expect(await fill(() => putAll("a"))).toBe(9_999);
    await putAll("b");
    expect((await jobs.take()).group).toBe("b");
  });

  it("takes jobsMax jobs of any groups, and fewer than twice as many", async () => {
    const { jobs } = await queue({ jobsMax: 20 });
    let tenant = 0;
    expect(await fill(() => jobs.put("x", { group: String(tenant++) }))).toBe(40);
  });

  it("[L16] names the cure if failed jobs fill it", async () => {
    const { copse, jobs } = await queue();
    await copse.create("/copse/quota", '{"count":50}');
    const failNext = async () => (await jobs.take()).fail("broken");
    await fill(() => jobs.put("x").then(failNext).then(String));
    const { message } = await jobs.put("x").catch((error) => error);
    expect(message).toContain("copse jobs /q --discard all");
    expect(refusalDetails(message)).toEqual({ kind: "quota-for-jobs", quota: "/" });
  });
});

describe("J5: after leaseMs", () => {
  it("the slot is free, but the group waits for a function that ignores its signal", async () => {
    const { hub, jobs, putAll, pause } = await queue({ leaseMs: 1_000 });
    await putAll("aaab");
    const [started, errors] = [[] as unknown[], [] as unknown[]];
    const run = ({ data, attempt }: ExtendableJob) => {
      started.push(`${data}${attempt}`);
      return started.length === 1 ? pause(60_000) : undefined;
    };
    const worker = jobs.work(run, { onError: (error) => errors.push(error) });
    await hub.advance(59_000);
    expect(started).toEqual(["a1", "b1"]);
    expect(errors).toMatchObject([{ code: "TIMEOUT" }]);
    await hub.advance(3_000);
    expect(started).toEqual(["a1", "b1", "a2", "a1", "a1"]);
    await worker.close();
  });

  it.each([{}, { key: "k" }])("a job with %j is retried beside its function", async (terms) => {
    const { hub, jobs } = await queue({ leaseMs: 1_000 });
    await jobs.put("x", terms);
    const worker = jobs.work(({ attempt }) => attempt === 1 && never(), { onError: () => {} });
    await hub.advance(2_500);
    expect(await jobs.size()).toBe(0);
    await worker.close();
  });

  it.each([
    ["throws", () => Promise.reject(new Error("late"))],
    ["closes its job", (job: ExtendableJob) => job.close()],
    ["snoozes", (job: ExtendableJob) => job.snooze(600_000)],
  ])("the group goes on when the late function %s", async (_, end) => {
    const { hub, jobs, putAll, pause } = await queue({ leaseMs: 1_000 });
    await putAll("aa");
    let calls = 0;
    const run = (job: ExtendableJob) => calls++ === 0 && pause(5_000).then(() => end(job));
    const worker = jobs.work(run, { onError: () => {} });
    await hub.advance(7_000);
    expect(await jobs.size()).toBe(0);
    await worker.close();
  });

  it("a worker stops without waiting for the function, and the attempt has failed", async () => {
    const { hub, copse, jobs, putAll } = await queue({ leaseMs: 1_000 });
    await putAll("a");
    const worker = jobs.work(never, { onError: () => {} });
    await hub.advance(2_000);
    await worker.close();
    expect(await countJobs(copse, "/q")).toMatchObject({ running: 0, retrying: 1 });
  });

  it("an operator can cancel the job that hangs", async () => {
    const { hub, copse, jobs, putAll } = await queue({ leaseMs: 1_000 });
    const [hung] = await putAll("aa");
    const worker = jobs.work(({ path }) => path === hung && never(), { onError: () => {} });
    await hub.advance(2_000);
    await cancelJob(copse, "/q", hung!);
    await hub.advance(copse.sessionTimeoutMs + 2_000);
    expect(await jobs.size()).toBe(0);
    await worker.close();
  });
});

describe("[L26] a key", () => {
  const replace = { key: "k", ifExists: "replace" } as const;

  it.each([undefined, "b"])(
    "of another group is refused with keep and the group %s",
    async (group) => {
      const { jobs } = await queue();
      const path = await jobs.put("1", { key: "k", group: "a" });
      const keep = { key: "k", ifExists: "keep" } as const;
      await expect(jobs.put("2", { ...keep, group })).rejects.toMatchObject({
        code: "NODE_EXISTS",
      });
      expect(await jobs.put("2", { ...keep, group: "a" })).toBe(path);
    },
  );

  describe.each([undefined, "a"])("with the group %s", (group) => {
    it.each(["before", "after"])("loses a job that fails %s its replacement", async (when) => {
      const { copse, jobs } = await queue();
      await jobs.put("old", { ...replace, group });
      const old = await jobs.take();
      if (when === "before") await old.fail("broken");
      await jobs.put("new", { ...replace, group });
      if (when === "after") await old.fail("broken");
      expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 1, failed: 0 });
      await (await jobs.take()).fail("broken too");
      const [name, ...others] = (await copse.children("/q/failed")).children;
      expect(others).toEqual([]);
      await retryJob(copse, "/q", name!);
      expect((await jobs.take()).data).toBe("new");
    });
  });

  it.each([
    [{ key: "k" }],
    [{ key: "k", ifExists: "keep" }],
    [{ key: "kk", ifExists: "replace" }],
    [{ ...replace, group: "b" }],
  ] as const)("keeps its failed job after a put with %j", async (terms) => {
    const { copse, jobs } = await queue();
    await jobs.put("old", replace);
    await (await jobs.take()).fail("broken");
    await jobs.put("new", terms);
    expect((await countJobs(copse, "/q")).failed).toBe(1);
  });

  it("keeps its failed job if the replacement is refused, or may not delete it", async () => {
    const { copse, jobs } = await queue();
    await jobs.put("old", replace);
    await (await jobs.take()).fail("broken");
    await expect(workQueue(copse, "/q", { jobsMax: 0 }).put("new", replace)).rejects.toThrow(
      "full",
    );
    await copse.setAcl("/q/failed", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
    await jobs.put("new", replace);
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 1, failed: 1 });
    expect(await copse.exists("/q/failed/job-0000000000@k/error")).not.toBeNull();
  });
});

describe("[V15] after an undo of a deleted queue", () => {
  it.each([
    ["still waits", 1_000],
    ["is due", 100_000],
  ])("a snoozed job that %s is first in its group, with its one attempt", async (_, laterMs) => {
    const { hub, copse, jobs } = await queue();
    await copse.create("/copse/history/q", "{}", { parents: true });
    await jobs.put("2", { group: "a", delayMs: 500 });
    for (const data of "13") await jobs.put(data, { group: "a" });
    await (await jobs.take()).snooze(60_000);
    const { zxid } = await copse.calls.write({ op: "delete", path: "/q", recursive: true }, {});
    await hub.advance(laterMs);
    const range = { path: "/q", scope: "tree", since: zxid - 1, until: zxid } as const;
    await copse.calls.write({ op: "undo", ...range }, {});
    let started = "";
    const worker = jobs.work(({ data }) => (started += data), { attemptsMax: 1 });
    await hub.advance(58_000);
    expect(started).toBe(laterMs < 60_000 ? "" : "123");
    await hub.advance(2_000);
    expect(started).toBe("123");
    await worker.close();
  });
});
