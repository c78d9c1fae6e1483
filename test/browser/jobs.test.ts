/** The jobs of many tenants in the inspector: each action reaches the job of its own row. */
// @module-tag ci

import { connect } from "@copse/client";
import { countJobs, type Job, workQueue } from "@copse/recipes/work-queue";
import { expect, it, onTestFinished } from "vitest";
import { button, end, inspect, open, team, useTeamPage } from "../support/team-page.ts";
import { aborted } from "../support/worker-clients.ts";

useTeamPage();

/** Each tenant has a running job, and a job behind it. */
async function busyQueue(path: string, groups: readonly string[]) {
  const token = await team.token("root", "admin");
  const worker = await connect(team.url, { token, name: "billing" });
  onTestFinished(() => worker.close());
  const jobs = workQueue(worker, path);
  const running = new Map<string, Job>();
  for (const group of groups) {
    await jobs.put("first", { group });
    running.set(group, await jobs.take());
    await jobs.put("second", { group, key: `invoice of ${group}` });
  }
  const opened = await open(`locks?text=${path}`, "admin");
  const rows = (state: string) =>
    opened.page.getByRole("region", { name: `${state} jobs in` }).locator("tbody tr");
  return { ...opened, opened, jobs, running, rows };
}

it("frees or cancels the job of a filtered row, and shows groups as text", async () => {
  const groups = [...Array.from({ length: 24 }, (_, at) => `<b>${at}</b>`), "tenant 7", "tenant 8"];
  const { opened, page, running, rows } = await busyQueue("/jobs/mail", groups);
  const lost = () => groups.filter((group) => running.get(group)!.signal.aborted);
  await rows("Waiting").first().getByText("<b>0</b>", { exact: true }).waitFor();
  await rows("Running").nth(9).waitFor();
  expect(await button(page, "Free job …").count()).toBe(10);
  expect(await page.locator("body").ariaSnapshot()).not.toMatch(/^(?!.*\/url:).*(@\+|%20|%3C)/m);

  const ask = async (group: string): Promise<void> => {
    await page.getByLabel("Filter running jobs").fill(group);
    await expect
      .poll(() => rows("Running").allInnerTexts())
      .toEqual([expect.stringContaining(group)]);
    await button(page, "Free job …").click();
    const question = `working on job-\\d+ of the group “${group}”.* will run again`;
    await page.getByText(new RegExp(question)).waitFor();
  };
  await ask("tenant 7");
  await inspect(page, "free-job");
  await button(page, "Take the job from billing").click();
  await aborted(running.get("tenant 7")!.signal);
  await ask("tenant 8");
  await button(page, "Cancel the job instead").click();
  await page.getByText(/“tenant 8” is cancelled/).waitFor();
  await expect.poll(lost).toEqual(["tenant 7", "tenant 8"]);
  const waiting = async (group: string) =>
    (await countJobs(team.admin, "/jobs/mail", { group })).waiting;
  expect([await waiting("tenant 7"), await waiting("tenant 8")]).toEqual([2, 1]);

  await page.getByLabel("Filter waiting jobs").fill("tenant");
  await expect.poll(() => rows("Waiting").count()).toBe(3);
  await button(page, "Discard matching waiting jobs").click();
  await page.getByText("Discard 3 jobs of 2 groups?").waitFor();
  await end(opened);
});

it("gives no later attempt the question of an earlier one", { tags: "full" }, async () => {
  const { opened, page, jobs, running } = await busyQueue("/jobs/again", ["a"]);
  await button(page, "Free job …").click();
  await button(page, "Keep it running").press("Enter");
  await button(page, "Free job …").and(page.locator(":focus")).press("Enter");
  const form = (await page.locator("form.confirm").elementHandle())!;
  await running.get("a")!.close();
  const again = await jobs.take();
  await page.locator("form.confirm").waitFor({ state: "detached" });
  // As a click just before the page's next poll.
  await form.dispatchEvent("submit");
  await page.getByText(/^Nothing was changed, because that attempt/).waitFor();
  await again.done();
  await end(opened);
});

it("discards a job that has snoozed", { tags: "full" }, async () => {
  const jobs = workQueue(team.admin, "/jobs/snoozed");
  await jobs.put("first", { group: "tenant 7" });
  await jobs.put("second", { group: "tenant 7" });
  await (await jobs.take()).snooze(600_000);
  const opened = await open("locks?text=/jobs/snoozed", "admin");
  await button(opened.page, "Discard job-0000000000").click();
  await inspect(opened.page, "snoozed-job");
  await button(opened.page, "Really discard job-0000000000").click();
  await opened.page.getByText("1 job is discarded.").waitFor();
  expect(await jobs.size()).toBe(1);
  await end(opened);
});

it("shows a job's group as text in the tree, among children and in Changes", async () => {
  await team.admin.create("/copse/history/jobs/named", "{}", { parents: true });
  await workQueue(team.admin, "/jobs/named").put("", { group: "tenant 7", key: "a b" });
  const opened = await open("n/jobs/named/jobs", "admin");
  const { page } = opened;
  const name = "job-0000000000@a b (tenant 7)";
  await page.getByRole("link", { name, exact: true }).click();
  await expect.poll(() => page.getByRole("tree").textContent()).toContain(name);
  await page.goto(`${team.page}/#/changes?show=all`);
  await page.getByRole("link", { name: `/jobs/named/jobs/${name}` }).waitFor();
  await end(opened);
});

it("asks in only one row if two jobs have the same number", { tags: "full" }, async () => {
  // An import into another queue can cause this.
  for (const group of ["a", "b"])
    await team.admin.create(`/jobs/merged/jobs/job-0000000000@+${group}`, "", { parents: true });
  const opened = await open("locks?text=/jobs/merged", "admin");
  await button(opened.page, "Discard job-0000000000").last().click();
  await opened.page.getByText("Discard 1 job of “b”?").first().waitFor();
  expect(await button(opened.page, "Really discard job-0000000000").count()).toBe(1);
  await end(opened);
});
