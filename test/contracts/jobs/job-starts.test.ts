/** What counts as one job, and as one attempt, on simulated time. */
import { workQueue } from "@copse/recipes/work-queue";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

async function queue() {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  const copse = await hub.connect();
  return { hub, copse, jobs: workQueue(copse, "/q") };
}

it.each(["a", "x".repeat(100_000), Uint8Array.of(255, 0)])(
  "[L20] a known key is one job with the same data, and NODE_EXISTS with other data (%#)",
  async (data) => {
    const { hub, jobs } = await queue();
    const path = await hub.until(jobs.put(data, { key: "k" }));
    expect(await hub.until(jobs.put(data, { key: "k" }))).toBe(path);
    const other = jobs.put("b", { key: "k" });
    await expect(hub.until(other)).rejects.toMatchObject({ code: "NODE_EXISTS", path });
    expect(await hub.until(jobs.size())).toBe(1);
  },
);

it.each([
  ["an aborted take is no attempt", false, [1], 0],
  ["a job that the program has had is an attempt", true, [], 1],
])("J4: with attemptsMax 1, %s", async (_, isTaken, attempts, failures) => {
  const { hub, jobs } = await queue();
  await hub.until(jobs.put("a"));
  const stopping = new AbortController();
  const taking = jobs.take({ signal: stopping.signal });
  if (isTaken) await hub.until((await hub.until(taking)).close());
  else {
    stopping.abort();
    await expect(taking).rejects.toThrow("aborted");
  }
  await hub.advance(100);
  expect(hub.member().tree.find("/q/jobs/job-0000000000")!.version).toBe(1);
  const [seen, errors] = [[] as number[], [] as unknown[]];
  jobs.work(({ attempt }) => seen.push(attempt), {
    attemptsMax: 1,
    onError: (error) => errors.push(error),
  });
  await hub.advance(1_000);
  expect([seen, errors.length]).toEqual([attempts, failures]);
});
