/** A queue is imported, restored and undone beside a running worker. On simulated time. */
import type { Copse } from "@copse/client";
import { undo } from "@copse/client/history";
import { carrySubtree, writeSubtree } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { formatSubtree, parseSubtree } from "@copse/client/subtree-text";
import { countJobs, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";

const dayMs = 86_400_000;
const group = "tenant 7";

async function queue() {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/copse/history/q", "{}", { parents: true });
  const jobs = workQueue(copse, "/q");
  /** Returns the data of the jobs that start from now on. */
  const work = async (): Promise<unknown[]> => {
    const started: unknown[] = [];
    workQueue(await hub.connect(), "/q").work(({ data }) => started.push(data), { concurrency: 4 });
    await hub.advance(10);
    return started;
  };
  /** The next job then waits for five seconds. */
  const putOff = async (how = "retry"): Promise<void> => {
    const worker = jobs.work(
      (job) => (how === "snooze" ? job.snooze(5_000) : Promise.reject(new Error("503"))),
      { retryMs: 5_000, onError: () => {} },
    );
    await hub.advance(10);
    await worker.close();
  };
  return { hub, copse, jobs, work, putOff };
}

/** Deletes the queue, and returns the ways to bring it back. */
async function removed(copse: Copse) {
  const { znodes } = parseSubtree(formatSubtree((await carrySubtree(copse, "/q")).znodes, ""));
  const { zxid } = await copse.calls.write({ op: "delete", path: "/q", recursive: true }, {});
  return {
    import: () => writeSubtree(copse, "/q", znodes, { conflict: "skip", counters: true }),
    restore: async () => restoreSubtree(copse, "/q", await planRestore(copse, "/q", znodes)),
    undo: () => undo(copse, zxid),
  };
}

describe.each(["import", "restore", "undo"] as const)("J9: after the %s of a queue", (way) => {
  it("none of 300 jobs that are due tomorrow starts, but a job that is due does", async () => {
    const { hub, copse, jobs, work } = await queue();
    await Promise.all(Array.from({ length: 300 }, () => jobs.put("later", { delayMs: dayMs })));
    await jobs.put("soon", { delayMs: 500 });
    const started = await work();
    await (await removed(copse))[way]();
    await hub.advance(1_000);
    expect(started).toEqual(["soon"]);
    expect(await countJobs(copse, "/q")).toMatchObject({ waiting: 0, delayed: 300 });
  });

  it.each(["retry", "snooze"])("a group waits for the %s of its first job", async (how) => {
    const { hub, copse, jobs, work, putOff } = await queue();
    for (const data of ["1", "2", "3"]) await jobs.put(data, { group });
    await putOff(how);
    await jobs.put("other", { group: "tenant 8", delayMs: 500 });
    const started = await work();
    await (await removed(copse))[way]();
    await hub.advance(1_000);
    expect(started).toEqual(["other"]);
    await hub.advance(7_000);
    expect(started).toEqual(["other", "1", "2", "3"]);
  });

  it("a group doesn't wait for a job that was put with a delay", async () => {
    const { hub, copse, jobs, work } = await queue();
    await jobs.put("later", { group, delayMs: dayMs });
    await jobs.put("soon", { group, delayMs: 500 });
    const started = await work();
    await (await removed(copse))[way]();
    await hub.advance(1_000);
    expect(started).toEqual(["soon"]);
  });
});

it("a group that was undone keeps its order in an import", async () => {
  const { hub, copse, jobs, work, putOff } = await queue();
  for (const data of ["1", "2"]) await jobs.put(data, { group });
  await putOff();
  await (await removed(copse)).undo();
  await (await removed(copse)).import();
  const started = await work();
  await hub.advance(7_000);
  expect(started).toEqual(["1", "2"]);
});

it("a retrying job stays in front of older jobs that an earlier batch could have", async () => {
  const { hub, copse, jobs, work, putOff } = await queue();
  await Promise.all(Array.from({ length: 300 }, () => jobs.put("due", { group, delayMs: 100 })));
  await jobs.put("first", { group });
  await putOff();
  await hub.advance(1_000);
  const ways = await removed(copse);
  const started = await work();
  await ways.import();
  await hub.advance(1_000);
  expect(started).toEqual([]);
});

it("imports a retrying job of the largest size", async () => {
  const { copse, jobs, putOff } = await queue();
  const data = "x".repeat(1_048_576);
  const path = await jobs.put(data, { group });
  await putOff();
  await (await removed(copse)).import();
  expect((await copse.get(path)).data === data).toBe(true);
  expect(await countJobs(copse, "/q")).toMatchObject({ retrying: 1 });
});

it.each(["import", "restore"] as const)(
  "a snoozed job keeps its only attempt in the %s of its queue",
  async (way) => {
    const { hub, copse, jobs, putOff } = await queue();
    await jobs.put("once", { group });
    await putOff("snooze");
    await (await removed(copse))[way]();
    const started: unknown[] = [];
    jobs.work(({ data }) => started.push(data), { attemptsMax: 1, onError: () => {} });
    await hub.advance(1_000);
    expect(started).toEqual([]);
    await hub.advance(7_000);
    expect(started).toEqual(["once"]);
  },
);

it("an import that overwrites equal jobs counts no attempt, and holds up no group", async () => {
  const { hub, copse, jobs, work } = await queue();
  await jobs.put("later", { group, delayMs: dayMs });
  await jobs.put(Uint8Array.of(255), { group });
  const edited = await jobs.put("exported", { group });
  const { znodes } = await carrySubtree(copse, "/q");
  await copse.set(edited, "edited");
  await writeSubtree(copse, "/q", znodes, { conflict: "overwrite" });
  const versions = (await copse.childrenWithStats("/q/jobs")).children.map(({ stat }) => stat);
  expect(versions).toMatchObject([{ version: 0 }, { version: 0 }, { version: 2 }]);
  const started = await work();
  await hub.advance(1_000);
  expect(started).toHaveLength(2);
  expect(started).toContain("exported");
});

it("imports a subtree that only looks like a queue", async () => {
  const { copse } = await queue();
  const name = "job-0000000001";
  await copse.create(`/q/jobs/${name}`, "job", { parents: true });
  await copse.create(`/q/leases/${name}`, "lease", { parents: true, ttl: dayMs });
  await copse.create(`/q/leases/${name}/child`, "child");
  await (await removed(copse)).import();
  expect((await copse.get(`/q/leases/${name}/child`)).data).toBe("child");
  expect(await copse.get(`/q/jobs/${name}`)).toMatchObject({ data: "job", stat: { version: 0 } });
});
