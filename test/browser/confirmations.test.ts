/** What a dialog announces is what changes in the tree, and nothing else changes. */
// @module-tag ci

import { type Copse, connect, type MultiOp } from "@copse/client";
import { readSubtree } from "@copse/client/subtree";
import { lock, withLock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import type { Page } from "playwright";
import { beforeAll, beforeEach, describe, expect, it } from "vitest";
import {
  button,
  inspect,
  open,
  team,
  useTeamPage,
  visit,
  visitValue,
} from "../support/team-page.ts";

let page: Page;
let top: string;
let tops = 0;

useTeamPage();
beforeAll(async () => {
  ({ page } = await open("overview", "admin"));
});
beforeEach(async () => {
  top = `/config/t${tops++}`;
  await team.admin.create(`${top}/from/a/deep`, "deep", { parents: true });
  await team.admin.create(`${top}/from/b`, "first");
});

const press = (name: string) => button(page, name).click();
const see = (text: string | RegExp) => page.getByText(text).first().waitFor();

/** The paths that are created (+), deleted (-) and changed (~) until the outcome is shown. */
async function changesBy(confirm: string, outcome: string | RegExp): Promise<string[]> {
  const read = async (): Promise<Map<string, string>> =>
    new Map(
      (await readSubtree(team.admin, "/")).map(({ path, stat }) => [
        path,
        `${stat.mzxid} ${stat.aversion}`,
      ]),
    );
  const before = await read();
  await press(confirm);
  await see(outcome);
  const after = await read();
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => (before.has(path) ? (after.has(path) ? "~" : "-") : "+") + path)
    .sort();
}

async function listed(label: string, sign: string): Promise<string[]> {
  const text = await page.getByRole("group", { name: label }).textContent();
  return text!
    .split("\n")
    .map((path) => sign + path)
    .sort();
}

async function choose(path: string, action: string): Promise<void> {
  await visit(page, path);
  await page.getByText("More", { exact: true }).click();
  await press(action);
}

it.each([
  ["Copy", "skip"],
  ["Copy", "overwrite"],
  ["Import", "overwrite"],
])("%s with the choice to %s", async (action, conflict) => {
  await team.admin.create(`${top}/to/b`, "old", { parents: true });
  await choose(`${top}/from`, action === "Copy" ? "Copy to …" : action);
  const buffer = Buffer.from('{"path":"b","data":"new"}\n{"path":"c/d"}');
  if (action === "Import")
    await page.getByLabel("File").setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer });
  await page.getByLabel("To path").fill(`${top}/to`);
  await press("Dry run");
  await page.getByLabel("Those that exist").selectOption(conflict);
  const replaced = conflict === "skip" ? [] : await listed("Existing", "~");
  const announced = [...(await listed("To create", "+")), ...replaced];
  expect(await changesBy(action, /znodes? written/)).toEqual(announced);
  await press("Close");
});

it("Copy says that it would restart the TTL of an existing znode", async () => {
  await team.admin.create(`${top}/to/b`, "old", { parents: true, ttl: 600_000 });
  await choose(`${top}/from`, "Copy to …");
  await page.getByLabel("To path").fill(`${top}/to`);
  await press("Dry run");
  await see(`overwriting restarts its own, as at ${top}/to/b.`);
  await page.keyboard.press("Escape");
});

it("Move, which asks before a reload while it runs", async () => {
  await choose(`${top}/from`, "Move to …");
  await page.getByLabel("To path").fill(`${top}/new/to`);
  await press("Dry run");
  await see("4 znodes to");
  const created = await listed("To create", "+");
  const deleted = created.slice(1).map((path) => path.replace(/^.(.*)new\/to/, "-$1from"));
  const asks = await page.evaluateHandle(() => {
    const now = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));
    const state = { now, before: now(), during: false };
    addEventListener("click", () => setTimeout(() => (state.during = now())), { once: true });
    return state;
  });
  expect(await changesBy("Move", `${top}/from is deleted.`)).toEqual([...created, ...deleted]);
  const asked = await asks.evaluate(({ before, during, now }) => [before, during, now()]);
  expect(asked).toEqual([false, true, false]);
  await press("Close");
});

it("Delete, of a selection and of a znode, and its Undo", async () => {
  await visit(page, `${top}/from`);
  await page.getByRole("checkbox", { name: /\ba$/ }).click();
  await press("Delete selected …");
  const selected = await listed("To delete", "-");
  expect(await changesBy("Delete", "Deleted 2 znodes")).toEqual(selected);
  await choose(`${top}/from`, "Delete");
  const own = await listed("To delete", "-");
  expect(await changesBy("Delete", `Deleted ${top}/from and 1 znode`)).toEqual(own);
  await page.goto(`${team.page}/#/changes`);
  await page
    .locator("copse-change", { hasText: "2 deleted" })
    .getByRole("button", { name: "Undo" })
    .first()
    .click();
  const names = page.getByRole("dialog").getByRole("heading", { level: 3 });
  await names.first().waitFor();
  const restored = (await names.allTextContents()).map((path) => `+${path}`);
  expect(await changesBy("Undo the change", "Undone: 2 znodes")).toEqual(restored);
});

it("Restore", async () => {
  const path = `${top}/from/b`;
  for (const data of ["second", "third"]) await team.admin.set(path, data);
  await visit(page, path);
  await page.getByRole("link", { name: "History" }).click();
  const first = page.locator("copse-change", { hasText: "created" });
  await first.getByRole("button", { name: "Show" }).click();
  await press("Restore this version …");
  await page.getByRole("dialog").getByText("first").waitFor();
  expect(await changesBy("Restore", "Restored: version 0.")).toEqual([`~${path}`]);
  expect((await team.admin.get(path)).data).toBe("first");
});

it("Save, below its review", async () => {
  const path = `${top}/limits`;
  await visitValue(page, path, '{"open": false, "limit": 12}');
  await page.getByLabel("limit", { exact: true }).fill("500");
  await page.locator("copse-difference").getByText("500").first().waitFor();
  expect(await changesBy("Save", "Saved as version 1")).toEqual([`~${path}`]);
  expect((await team.admin.get(path)).data).toBe('{"open": false, "limit": 500}');
});

it("Drain, of the last healthy instance", async () => {
  for (const name of ["pay", "mail"])
    await team.admin.create(`/services/${name}/a`, `{"url":"http://${name}"}`, { parents: true });
  await page.goto(`${team.page}/#/services`);
  await press("Drain http://pay");
  await inspect(page, "drain-last");
  const changes = await changesBy("Drain the last healthy instance", "Undrain");
  expect(changes).toEqual([expect.stringMatching(/^\+\/services\/pay\/drained.*pay$/)]);
});

describe("what a worker holds", () => {
  let worker: Copse;
  beforeEach(async () => {
    const token = await team.token("root", "admin");
    worker = await connect(team.url, { token, name: `worker${tops}` });
    return () => worker.close();
  });

  /** Returns the znode of the holder that the question names. */
  async function ask(path: string, action: string): Promise<string> {
    await page.goto(`${team.page}/#/locks`);
    await page
      .locator("tr.lock, li", { hasText: path })
      .getByRole("button", { name: /^(Queue|Jobs)$/ })
      .click();
    await press(action);
    await see(`worker${tops} may still be working`);
    await inspect(page, action.split(" ")[0]!);
    return `${path}/${await page.locator("tr:has(+ tr .confirm) a.path").last().textContent()}`;
  }

  it("Break lock", async () => {
    await lock(worker, `${top}/other`);
    await lock(worker, `${top}/from`);
    const holder = await ask(`${top}/from`, "Break lock …");
    const changes = await changesBy(`Take the lock from worker${tops}`, `has lost ${holder},`);
    expect(changes).toEqual([`-${holder}`]);
  });

  it("Break lock, if the waiter finishes at once", async () => {
    const path = `${top}/from`;
    await lock(worker, path);
    const waiter = withLock(team.admin, path, () => {});
    const holder = await ask(path, "Break lock …");
    await page.locator(".waiting", { hasText: "1" }).waitFor();
    await press(`Take the lock from worker${tops}`);
    await waiter;
    await page.locator("copse-queue").waitFor({ state: "detached" });
    await see(`has lost ${holder}, and is notified.`);
  });

  it("Free job", async () => {
    const jobs = workQueue(worker, `${top}/q`);
    await jobs.put("mail");
    await jobs.take();
    const lease = (await ask(`${top}/q`, "Free job …")).replace("/q/", "/q/leases/");
    const changes = await changesBy(`Take the job from worker${tops}`, "has lost job-0000000000,");
    expect(changes).toEqual([`-${lease}`]);
  });

  it("End session", async () => {
    await worker.create(`${top}/own`, null, { ephemeral: true });
    await team.admin.create(`${top}/other`, null, { ephemeral: true });
    await page.goto(`${team.page}/#/sessions`);
    await press(`worker${tops}`);
    await press("End session …");
    await inspect(page, "end-session");
    const outcome = `The session of worker${tops} has ended.`;
    expect(await changesBy("End it and delete its ephemerals", outcome)).toEqual([`-${top}/own`]);
  });
});

describe("failed jobs", () => {
  let jobs: number;
  beforeEach(async () => {
    jobs = 0;
    await team.admin.create(`${top}/failed`);
    await team.admin.create(`${top}/jobs`, null, { counter: 1_000 });
    await workQueue(team.admin, top).put("first", { key: "key" });
  });

  /** Returns the changes that would discard them. */
  async function fail(count: number, error: string, suffix = ""): Promise<string[]> {
    const ops = Array.from({ length: count }, (): MultiOp[] => {
      const path = `${top}/failed/job-${String(jobs++).padStart(10, "0")}${suffix}`;
      return [
        { op: "create", path, data: "mail" },
        { op: "create", path: `${path}/error`, data: JSON.stringify({ error }) },
      ];
    }).flat();
    await team.admin.multi(ops);
    return ops.map(({ path }) => `-${path}`);
  }

  async function openJobs(): Promise<void> {
    await visit(page, top);
    await page.goto(`${team.page}/#/locks`);
    await page
      .getByRole("listitem")
      .filter({ hasText: top })
      .getByRole("button", { name: "Jobs", exact: true })
      .click();
  }

  it("are counted and discarded by their error, however long it is", async () => {
    const long = "no mailbox ".repeat(90).trim();
    const discarded = await fail(400, long);
    await fail(300, "timeout");
    await openJobs();
    const counts = page.getByRole("region", { name: `Errors in ${top}` }).getByText(/^\d+ jobs$/);
    await expect.poll(() => counts.allTextContents()).toEqual(["400 jobs", "300 jobs"]);
    await press(`Discard jobs with ${long}`);
    await see("Discard 400 jobs?");
    await inspect(page, "discard");
    const changes = await changesBy(`Really discard jobs with ${long}`, "400 jobs are discarded.");
    expect(changes).toEqual(discarded);
  });

  it("stay if they fail after the question", async () => {
    const discarded = await fail(3, "timeout");
    await openJobs();
    await press("Discard all failed jobs");
    await see("Discard 3 jobs?");
    await fail(2, "timeout");
    await see("Failed jobs · 5");
    expect(await changesBy("Really discard all failed jobs", "are discarded.")).toEqual(discarded);
  });

  it("stay if they get new data after the question", async () => {
    const queue = workQueue(team.admin, top);
    const unchanged = await queue.put("second");
    await openJobs();
    await press("Discard all waiting jobs");
    await see("Discard 2 jobs?");
    await queue.put("new", { key: "key", ifExists: "replace" });
    const changes = await changesBy("Really discard all waiting jobs", /(is|are) discarded\./);
    expect(changes).toEqual([`-${unchanged}`]);
    await see("1 job is discarded.");
  });

  it("are retried, except for a job whose key is in the queue again", async () => {
    await fail(1, "timeout", "@key");
    await fail(201, "timeout");
    await openJobs();
    await press("Retry all failed jobs");
    await see("201 jobs are back in the queue. The hub has refused 1 job. A job with its key is");
    expect((await team.admin.children(`${top}/failed`)).children).toEqual(["job-0000000000@key"]);
  });
});
