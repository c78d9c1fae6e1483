/** Jobs that have failed for one reason form one group, which an operator can retry at once. */
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

it("groups the jobs that ran past their lease", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/q", { leaseMs: 100 });
  for (const data of ["a", "b", "c"]) await jobs.put(data);
  const worker = jobs.work(() => new Promise(() => {}), { attemptsMax: 1, onError: () => {} });
  await hub.advance(2_000);
  await hub.until(worker.close());
  const request = { op: "jobs", path: "/q", state: "failed", errors: 5 } as const;
  expect((await copse.calls.read(request, {})).errors).toEqual([
    { error: "TIMEOUT: the job ran for longer than its leaseMs of 100 ms", count: 3 },
  ]);
});
