/** Exports, copies and restores of a queue whose jobs have notes. On simulated time. */
import { carrySubtree, writeSubtree } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { ttlMsMax } from "@copse/protocol";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

const notes = "/app/q/job-notes";
const note = `${notes}/job-0000000000`;

async function clientAfterCrash() {
  const hub = new TestEnsemble();
  const [copse, worker] = [await hub.connect(), await hub.connect()];
  await workQueue(copse, "/app/q").put("x");
  await workQueue(worker, "/app/q").take();
  await hub.expireSession(worker);
  return copse;
}

it("[L19] a copy has no notes, so it fits the quota that its source fits", async () => {
  const copse = await clientAfterCrash();
  await copse.create("/copse/quota/copy", '{"bytes":1}', { parents: true });
  const { znodes, jobNotes } = await carrySubtree(copse, "/app/q");
  expect(jobNotes).toEqual([notes]);
  await writeSubtree(copse, "/copy", znodes);
  expect(await copse.exists("/copy/job-notes")).toBeNull();
  expect(await workQueue(copse, "/copy").take()).toMatchObject({ data: "x", attempt: 1 });
});

it("[L19] a restore keeps the notes of a queue, unless it deletes the queue", async () => {
  const copse = await clientAfterCrash();
  const { znodes } = await carrySubtree(copse, "/app");
  expect((await planRestore(copse, "/app", znodes)).ops).toEqual([]);
  await restoreSubtree(copse, "/app", await planRestore(copse, "/app", znodes.slice(0, 1)));
  expect(await copse.exists("/app/q")).toBeNull();
});

it.each([`${notes}/mine`, `${note}/mine`])("a copy has a program's own %s", async (path) => {
  const copse = await clientAfterCrash();
  await copse.create(path, "kept");
  await writeSubtree(copse, "/copy", (await carrySubtree(copse, "/")).znodes);
  expect((await copse.get(`/copy${path}`)).data).toBe("kept");
});

it.each([
  { why: "has another name", name: "memos" },
  { why: "is no container", container: false },
  { why: "has data", data: "mine" },
  { why: "is not beside jobs", sibling: "tasks" },
])("a copy has a folder that $why", async (given) => {
  const { name = "job-notes", container = true, data = null, sibling = "jobs" } = given;
  const copse = await new TestEnsemble().connect();
  await copse.create(`/app/${sibling}`, null, { parents: true });
  await copse.create(`/app/${name}`, data, { container });
  await copse.create(`/app/${name}/one`, "kept", { ttl: ttlMsMax });
  expect((await carrySubtree(copse, "/app")).znodes).toHaveLength(4);
});
