/** The figures and the diagnosis name the groups whose jobs are late or have failed. */
import { diagnose, gatherFacts } from "@copse/analysis/diagnosis";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

const minuteMs = 60_000;

async function queue() {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const jobs = workQueue(copse, "/q");
  const problems = async () => diagnose(await hub.until(gatherFacts(copse)));
  const lateJobs = (mayRead = true) =>
    hub
      .member()
      .lateJobs(() => mayRead)
      .map(({ queue, group, waitMs }) => [queue, group, Math.round(waitMs / minuteMs)]);
  const failAll = async (): Promise<void> => {
    const worker = jobs.work((job) => job.fail(new Error("no")), { concurrency: 4 });
    await hub.advance(100);
    await worker.close();
  };
  return { hub, copse, jobs, problems, lateJobs, failAll };
}

it("[L12] names a group that has hung for 18 minutes, and no healthy group", {
  tags: "ci",
}, async () => {
  const { hub, jobs, problems, lateJobs } = await queue();
  for (const data of ["hangs", "waits"]) await jobs.put(data, { group: "tenant 7" });
  jobs.work(({ data }) => data === "hangs" && new Promise(() => {}), { concurrency: 2 });
  await hub.advance(14 * minuteMs);
  expect([await problems(), lateJobs()]).toEqual([[], []]);
  await jobs.put("hangs", { group: "tenant 8" });
  await jobs.put("waits", { group: "tenant 8" });
  await hub.advance(4 * minuteMs);
  expect(await problems()).toMatchObject([
    {
      severity: "error",
      text: "/q: a job has waited for 18 min in the group “tenant 7”",
      commands: ["copse jobs /q --group 'tenant 7'"],
    },
  ]);
  expect(hub.member().work.jobWaitMsMax).toBeGreaterThanOrEqual(18 * minuteMs);
  expect([lateJobs(), lateJobs(false)]).toEqual([[["/q", "tenant 7", 18]], []]);
});

it("[L12] sees a late job behind a job that has just become due", { tags: "full" }, async () => {
  const { hub, jobs, problems } = await queue();
  await jobs.put("hangs", { group: "a" });
  await jobs.put("reminder", { group: "a", delayMs: 15 * minuteMs });
  await jobs.put("waits", { group: "a" });
  await jobs.take();
  await hub.advance(16 * minuteMs);
  await jobs.take({ waitMs: 0 }).catch(() => {});
  expect(await problems()).toMatchObject([{ text: expect.stringContaining("16 min in the") }]);
});

it("[L12] counts the groups of a queue without workers, and gives them no labels", {
  tags: "full",
}, async () => {
  const { hub, copse, jobs, problems, lateJobs } = await queue();
  for (const group of "abcdefg") await jobs.put("", { group });
  await workQueue(copse, "/plain").put("", { key: "a+b" });
  await hub.advance(16 * minuteMs);
  expect((await problems()).map(({ text, commands }) => [text, commands])).toEqual([
    ["/plain: a job has waited for 16 min", ["copse jobs /plain"]],
    [
      "/q: a job has waited for 16 min in 7 groups, such as “a”, “b”, “c”, “d”, “e”",
      ["copse jobs /q"],
    ],
  ]);
  expect(lateJobs().sort()).toEqual([
    ["/plain", "", 16],
    ["/q", "", 16],
  ]);
});

it("[L12] names the groups of failed jobs, the largest first", async () => {
  const { jobs, problems, failAll } = await queue();
  for (const group of ["a", "it's ”b", "it's ”b", undefined]) await jobs.put("", { group });
  await failAll();
  expect(await problems()).toMatchObject([
    {
      text: `/q: 4 failed jobs in the groups “it's "b”, “a”`,
      commands: [String.raw`copse jobs /q --group 'it'\''s ”b'`, "copse jobs /q --group a"],
    },
  ]);
});

it("[I11] blames a queue for a full quota only if it has failed jobs", async () => {
  const { copse, jobs, problems, failAll } = await queue();
  await copse.create("/copse/quota/q", '{"count":50}', { parents: true });
  for (let count = 0; count < 40; count++) await jobs.put("", { group: "a" });
  const note = async () => (await problems()).find(({ kind }) => kind === "budget")?.text;
  expect(await note()).toMatch(/\/q\/jobs uses the most$/);
  await failAll();
  expect(await note()).toMatch(/The queue \/q uses the most, and has 40 failed jobs$/);
});

it("lets no group reverse the names that follow it in a page", async () => {
  const { jobs, problems, failAll } = await queue();
  for (const group of ["a\u202e", "b"]) await jobs.put("", { group });
  await failAll();
  expect(await problems()).toMatchObject([{ cause: "in the groups “a\\u202e”, “b”" }]);
});
