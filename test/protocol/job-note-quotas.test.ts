/** The notes of jobs use no room in a quota or budget, and are no way around one. */
import { writeFileSync } from "node:fs";
import { ttlMsMax } from "@copse/protocol";
import { SnapshotLoader, SnapshotWriter } from "@copse/tree";
import { expect, it, onTestFinished } from "vitest";
import { openIdentityFile, startHub } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { RawClient } from "../support/raw-client.ts";

const path = "/app/q";
const name = "job-0000000000";
const note = `${path}/job-notes/${name}`;
/** `/app`, the queue, `jobs`, `leases` and `job-notes`. */
const folders = 5;

async function usageSeenBy(client: RawClient) {
  return (await client.ask({ op: "quotas" }))["quotas"][0].used;
}

/** A token whose budget has room for ten jobs, but not for twenty. */
async function tenant() {
  const issuer = await Issuer.start();
  onTestFinished(() => issuer.stop());
  const identityFile = openIdentityFile();
  writeFileSync(
    identityFile,
    JSON.stringify({ anonymous: "session", issuers: [issuer.settings()] }),
  );
  const budget = { znodes: 19, createdBytes: 1_000 };
  const auth = [{ scheme: "token", credential: await issuer.token({ sub: "ada" }) }];
  return { settings: { identityFile, classes: { authenticated: budget, admin: budget } }, auth };
}

/** It has ten running jobs of one byte. */
async function limitedQueue(quota: object = { count: 40 }, hasToken = false) {
  const { settings, auth } = hasToken ? await tenant() : { settings: {}, auth: [] };
  const hub = await startHub(settings);
  onTestFinished(() => hub.destroy());
  const [admin, worker] = [
    await RawClient.connect(hub.url, { auth }),
    await RawClient.connect(hub.url),
  ];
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
  const { admin, worker } = await limitedQueue({ count: 40 }, true);
  await worker.ask({ op: "close" });
  await admin.ask({ op: "set", path: note, data: "x".repeat(256 + 100) });
  expect(await usageSeenBy(admin)).toEqual({ count: 10 + folders, bytes: 110 });
  await admin.ask({ op: "delete", path: note });
  await admin.ask({ op: "create", path: note, data: '{"crashes":1}', ttl: ttlMsMax });
  expect(await usageSeenBy(admin)).toEqual({ count: 11 + folders, bytes: 23 });
});

it("[L19] a member that loads a snapshot counts the same, for each quota", async () => {
  const { hub, admin, worker } = await limitedQueue();
  await admin.ask({
    op: "create",
    path: `/copse/quota${path}/jobs`,
    data: '{"count":40}',
    parents: true,
  });
  await worker.ask({ op: "close" });
  const [writer, loader] = [new SnapshotWriter(hub.member.tree), new SnapshotLoader()];
  for (let piece = writer.piece(500); piece !== null; piece = writer.piece(500)) loader.add(piece);
  writer.close();
  expect(loader.finish().quotas.all()).toMatchObject([
    { path: "/app", used: { count: 10 + folders, bytes: 10 } },
    { path: `${path}/jobs`, used: { count: 11, bytes: 10 } },
  ]);
});

it("[L19] notes leave a token its room for delays, but store no more than its budget", async () => {
  const { admin, worker, names } = await limitedQueue({}, true);
  await worker.ask({ op: "close" });
  for (const name of names) {
    await admin.ask({ op: "takeJob", path });
    const delay = { op: "delayJob", path, name, error: "503", delayMs: 60_000 };
    expect(await admin.ask(delay)).not.toHaveProperty("error");
  }
  const filled = await admin.ask({ op: "set", path: note, data: "x".repeat(1_000) });
  expect(filled).toMatchObject({ error: { code: "QUOTA_EXCEEDED" } });
});
