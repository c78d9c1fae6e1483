/** A queue with delayed jobs is copied and moved between two queues that have running workers. */
import { CopseError } from "@copse/client";
import { countJobs, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { planCopy } from "../src/transfers/transfer-plan.ts";
import { TransferRun } from "../src/transfers/transfer-run.ts";

async function transfer(what: "copy" | "move") {
  // With this limit, a move deletes its source in several txns.
  const hub = new TestEnsemble({ limits: { multiOps: 500 } });
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/from");
  await Promise.all(Array.from({ length: 300 }, () => jobs.put("", { delayMs: 86_400_000 })));
  const started: string[] = [];
  for (const path of ["/from", "/to"])
    workQueue(await hub.connect(), path).work((job) => started.push(job.path));
  await hub.advance(10);
  // The worker has created the folders of the target.
  const run = new TransferRun(await planCopy(copse, what, "/from", "/to"), "skip");
  const start = (): Promise<string> => run.run(copse, new AbortController().signal, () => {});
  return { copse, run, start, started };
}

it.each(["copy", "move"] as const)(
  "a %s starts none of 300 delayed jobs",
  { tags: "ci" },
  async (what) => {
    const { copse, start, started } = await transfer(what);
    await start();
    expect(started).toEqual([]);
    expect((await countJobs(copse, "/to")).delayed).toBe(300);
    expect((await countJobs(copse, "/from")).delayed).toBe(what === "copy" ? 300 : 0);
  },
);

it("a copy whose second batch got no answer continues", async () => {
  const { copse, run, start, started } = await transfer("copy");
  const { write } = copse.calls;
  copse.calls.write = async (message, options) => {
    if (run.done === 0) return write(message, options);
    copse.calls.write = write;
    await write(message, options);
    throw new CopseError("UNAVAILABLE", "no majority", { outcome: "unknown" });
  };
  await expect(start()).rejects.toThrow("no majority");
  expect(await start()).toBe("600 znodes written, 3 left as they were.");
  expect([started, (await countJobs(copse, "/to")).delayed]).toEqual([[], 300]);
});
