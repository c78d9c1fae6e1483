/** A hub that one member holds at an older format refuses newer ops for good, and keeps working. */
import type { Copse } from "@copse/client";
import { countJobs, type ExtendableJob, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import type { SimulatedMember } from "@copse/testing/simulation";
import { snapshotFormatOf } from "@copse/tree";
import { describe, expect, it } from "vitest";

async function ensemble(format: number | null) {
  const nodes = new Map<string, SimulatedMember>();
  let lostPart: string | null = null;
  const hub = new TestEnsemble({
    members: 3,
    watcher: {
      turned: (node) => void nodes.set(node.id, node),
      sent: () => {},
      toServer: () => {},
      toClient: ({ events }, text) => {
        if (lostPart === null || !text.includes(lostPart)) return;
        lostPart = null;
        events.received = () => {};
      },
    },
  });
  const hold = async (heldFormat: number | null) => {
    nodes.get("2")!.heldFormat = heldFormat;
    hub.restart();
    await hub.elected();
    await hub.advance(2_000);
  };
  await hub.elected();
  await hold(format);
  const copse = await hub.connect({ member: "1" });
  /** The client gets neither the next frame with this text, nor a later frame of its connection. */
  const loseReply = (part: string) => (lostPart = part);
  return { hub, copse, jobs: workQueue(copse, "/q"), hold, loseReply };
}

const writes: Record<string, (copse: Copse) => Promise<() => Promise<unknown>>> = {
  put: async (copse) => () => workQueue(copse, "/q").put("x", { group: "a" }),
  snooze: async (copse) => {
    await workQueue(copse, "/q").put("x");
    const job = await workQueue(copse, "/q").take();
    return () => job.snooze(600_000);
  },
};

describe.each([
  ["put", 24],
  ["snooze", 24],
  ["snooze", 25],
])("[F1] a %s under --hold-format %i", (call, format) => {
  it("is refused for good, also if the reply is lost, and names the member", async () => {
    const { hub, copse, loseReply } = await ensemble(format);
    const write = await hub.until(writes[call]!(copse));
    loseReply("UNIMPLEMENTED");
    const calls = Promise.all([write().catch((error) => error), copse.create("/later")]);
    await hub.advance(100);
    hub.dropConnections(copse);
    const [refusal] = await hub.until(calls);
    expect(refusal).toMatchObject({ code: "UNIMPLEMENTED" });
    expect(String(refusal)).toContain(`member 2 holds the hub at format ${format}`);
  });

  it("gets its lost reply if it was applied before the hub was held", async () => {
    const { hub, copse, hold, loseReply } = await ensemble(null);
    const write = await hub.until(writes[call]!(copse));
    loseReply('"zxid"');
    const written = write();
    await hub.advance(100);
    hub.cutOff(copse);
    await hold(format);
    hub.heal();
    await hub.until(written);
    const { waiting, retrying } = await countJobs(copse, "/q");
    expect([waiting, retrying]).toEqual(call === "put" ? [1, 0] : [0, 1]);
  });
});

describe("[F1] under --hold-format 25", () => {
  it("J10: a worker keeps the lease of a snoozed job, and the attempt doesn't count", async () => {
    const { hub, jobs } = await ensemble(25);
    for (const data of "12") await jobs.put(data, { group: "a" });
    const [calls, errors] = [[] as string[], [] as unknown[]];
    const run = (job: ExtendableJob) => calls.push(job.data!) === 1 && job.snooze(10_000);
    const worker = jobs.work(run, { attemptsMax: 1, onError: (error) => errors.push(error) });
    await hub.advance(9_000);
    expect([calls, errors]).toMatchObject([["1"], [{ code: "UNIMPLEMENTED" }]]);
    await hub.advance(2_000);
    expect(calls).toEqual(["1", "1", "2"]);
    await worker.close();
  });

  it("J3: five crashes end a job", async () => {
    const { hub, copse, jobs } = await ensemble(25);
    await jobs.put("x");
    let crashes = 0;
    while ((await countJobs(copse, "/q")).failed === 0) {
      const doomed = await hub.connect({ sessionTimeoutMs: 2_000 });
      const crash = () => {
        crashes++;
        hub.cutOff(doomed);
        void worker.close();
      };
      const worker = workQueue(doomed, "/q").work(crash, { onError: () => {} });
      await hub.advance(4_500);
    }
    expect(crashes).toBe(5);
  });

  it("queues keep their former rules, and snapshots their format", async () => {
    const { hub, copse, hold } = await ensemble(25);
    const jobs = workQueue(copse, "/q", { jobsMax: 4 });
    const failing = { key: "k", group: "a", ifExists: "replace" } as const;
    await jobs.put("old", failing);
    await (await jobs.take()).fail("broken");
    const path = await jobs.put("a", failing);
    expect(await jobs.put("b", { key: "k", group: "b", ifExists: "keep" })).toBe(path);
    for (const group of "aab") await jobs.put(group, { group });
    await expect(jobs.put("c", { group: "c" })).rejects.toThrow("4 jobs are waiting or running (");
    expect((await countJobs(copse, "/q")).failed).toBe(1);
    const next = async () => {
      const job = await hub.until(jobs.take());
      await job.done();
      return [job.group, snapshotFormatOf(hub.member().tree)];
    };
    expect(await next()).toEqual(["a", 12]);
    await hold(null);
    expect(await next()).toEqual(["a", 13]);
    expect(await next()).toEqual(["b", 13]);
  });
});
