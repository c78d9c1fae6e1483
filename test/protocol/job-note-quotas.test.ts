/** The notes of jobs use no room in a quota, and no client can use that to get around one. */
import { ttlMsMax } from "@copse/protocol";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";

const path = "/app/q";
const name = "job-0000000000";
const note = `${path}/job-notes/${name}`;
/** `/app`, the queue, `jobs`, `leases` and `job-notes`. */
const folders = 5;

async function usageSeenBy(client: RawClient) {
  return (await client.ask({ op: "quotas" }))["quotas"][0].used;
}

/** It has ten running jobs of one byte. */
async function limitedQueue(quota: object = { count: 40 }) {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const [admin, worker] = [await RawClient.connect(hub.url), await RawClient.connect(hub.url)];
  const data = JSON.stringify(quota);
  await admin.ask({ op: "create", path: "/copse/quota/app", data, parents: true });
  for (const folder of ["jobs", "leases"])
    await admin.ask({ op: "create", path: `${path}/${folder}`, parents: true });
  const names: string[] = [];
  while (names.length < 10) {
    await admin.ask({ op: "putJob", path, data: "x" });
    names.push((await worker.ask({ op: "takeJob", path }))["path"].split("/").at(-1));
  }
  return { hub, admin, worker, names };
}

it.each([
  [{ count: 40 }, 30 - folders],
  [{ bytes: 40 }, 30],
])("[L19] a crash takes no room from the quota %j", async (quota, room) => {
  const { admin, worker } = await limitedQueue(quota);
  await worker.ask({ op: "close" });
  const put = { op: "putJob", path, data: "x" };
  for (let left = room; left > 0; left--) expect(await admin.ask(put)).not.toHaveProperty("error");
  expect(await admin.ask(put)).toMatchObject({ error: { code: "QUOTA_EXCEEDED" } });
});

it.each([[["returnJob"]], [["failJob", "retryJob"]]])("[L19] nor does %j", async (ops) => {
  const { admin, worker, names } = await limitedQueue();
  for (const name of names) for (const op of ops) await worker.ask({ op, path, name, error: "no" });
  await admin.ask({ op: "delete", path: `${path}/failed` });
  expect(await admin.ask({ op: "count", path: `${path}/job-notes` })).toMatchObject({ count: 10 });
  expect(await usageSeenBy(admin)).toEqual({ count: 10 + folders, bytes: 10 });
});

it("[L19] the usage is right after a refused multi, a restart and deletes", async () => {
  const { hub, admin, worker } = await limitedQueue();
  await worker.ask({ op: "close" });
  const cancel = { op: "delete", path: `${path}/jobs/${name}` };
  const ops = [{ op: "set", path: note, data: "{}" }, cancel, { op: "delete", path: note }, cancel];
  expect(await admin.ask({ op: "multi", ops })).toMatchObject({ error: { code: "NO_NODE" } });
  expect(await usageSeenBy(admin)).toEqual({ count: 10 + folders, bytes: 10 });
  await hub.stop();
  const restarted = await startHub({}, hub.data);
  onTestFinished(() => restarted.stop());
  const later = await RawClient.connect(restarted.url);
  await later.ask(cancel);
  expect(await usageSeenBy(later)).toEqual({ count: 9 + folders, bytes: 9 });
  await later.ask({ op: "delete", path, recursive: true });
  expect(await usageSeenBy(later)).toEqual({ count: 1, bytes: 0 });
});

it("[L19] a note counts if a client has created it, and so does data past its limit", async () => {
  const { admin, worker } = await limitedQueue();
  await worker.ask({ op: "close" });
  await admin.ask({ op: "set", path: note, data: "x".repeat(256 + 100) });
  expect(await usageSeenBy(admin)).toEqual({ count: 10 + folders, bytes: 110 });
  await admin.ask({ op: "delete", path: note });
  await admin.ask({ op: "create", path: note, data: '{"crashes":1}', ttl: ttlMsMax });
  expect(await usageSeenBy(admin)).toEqual({ count: 11 + folders, bytes: 23 });
});
