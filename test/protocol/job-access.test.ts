/** Jobs keep their protection wherever they move, and leave room in their creator's budget. */
import { type AclItem, type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { countJobs, discardJob, retryJob, workQueue } from "@copse/recipes/work-queue";
import { expect, it, onTestFinished } from "vitest";
import { openIdentityFile, startHub } from "../support/hub.ts";
import { until } from "../support/processes.ts";

const perms = ["read", "write", "create", "delete", "admin"] as const;
const acl: AclItem[] = [{ perms, scheme: "auth", id: "" }];
const denied = { code: "NO_AUTH" };
const fail = () => Promise.reject(new Error("secret ".repeat(100)));

async function clientsOf(settings: Parameters<typeof startHub>[0] = {}): Promise<[Copse, Copse]> {
  const hub = await startHub({ identityFile: openIdentityFile(), ...settings });
  const auth = () => [{ scheme: "digest", credential: "owner:secret" }] as const;
  const clients: [Copse, Copse] = [await connect(hub.url, { auth }), await connect(hub.url)];
  onTestFinished(async () => {
    for (const client of clients) await client.close();
    await hub.destroy();
  });
  return clients;
}

async function failNext(copse: Copse, attemptsMax: number): Promise<void> {
  await new Promise((resolve) => {
    const onError = (): void => resolve(worker.close());
    const worker = workQueue(copse, "/q").work(fail, { attemptsMax, retryMs: 600_000, onError });
  });
}

it("[L15] [L17] a job and its errors keep the job's ACL, and don't block other workers", async () => {
  const [owner, stranger] = await clientsOf();
  await owner.create("/q/jobs", null, { parents: true });
  for (const attemptsMax of [1, 2]) {
    await workQueue(owner, "/q", { acl }).put("private");
    await failNext(owner, attemptsMax);
  }
  for (const path of [
    "failed/job-0000000000",
    "failed/job-0000000000/error",
    "leases/job-0000000001",
  ]) {
    await expect(stranger.get(`/q/${path}`)).rejects.toMatchObject(denied);
    expect((await owner.get(`/q/${path}`)).data).toMatch(/private|secret/);
  }
  const listed = await stranger.calls.read({ op: "jobs", path: "/q", state: "failed" }, {});
  expect(listed).toMatchObject({ failed: 1, jobs: [] });
  await expect(retryJob(stranger, "/q", "job-0000000000")).rejects.toMatchObject(denied);
  await expect(stranger.get(await retryJob(owner, "/q", "job-0000000000"))).rejects.toMatchObject(
    denied,
  );
  await workQueue(stranger, "/q").put("public");
  expect((await workQueue(stranger, "/q").take()).data).toBe("public");
});

it("a take creates the queue's folders, with its ACL", async () => {
  const [owner, stranger] = await clientsOf();
  for (const jobs of [workQueue(owner, "/private", { acl }), workQueue(owner, "/open")])
    await expect(jobs.take({ waitMs: 0 })).rejects.toMatchObject({ code: "TIMEOUT" });
  await expect(workQueue(stranger, "/private").put("x")).rejects.toMatchObject(denied);
  await expect(stranger.calls.read({ op: "jobs", path: "/private" }, {})).rejects.toMatchObject(
    denied,
  );
  for (const path of ["/private", "/open"]) {
    await owner.create(`${path}/jobs/job-`, "plain", { sequential: true });
    expect((await workQueue(owner, path).take()).data).toBe("plain");
  }
});

it.each([{ znodes: 200 }, { createdBytes: 20_000 }])(
  "[L16] failed jobs stop their own queue before the creator's locks and other queues: %o",
  { tags: "ci" },
  async (budget) => {
    const [, copse] = await clientsOf({ classes: { anonymous: budget, admin: budget } });
    const jobs = workQueue(copse, "/q");
    const put = () => jobs.put("x".repeat(100));
    let count = 0;
    while (count < 300 && (await put().catch(() => false))) count++;
    const worker = jobs.work(fail, {
      attemptsMax: 2,
      retryMs: 1,
      concurrency: 8,
      onError: () => {},
    });
    await until(async () => (await jobs.size()) === 0);
    await worker.close();
    expect(count).toBeGreaterThan(170);
    await expect(put()).rejects.toThrow(`${count} failed jobs have nearly used up`);
    await expect(put()).rejects.toThrow("copse jobs /q --discard all");
    await lock(copse, "/locks/a", { data: "holder" });
    for (let other = 0; other < 5; other++) await workQueue(copse, "/other").put("x".repeat(100));
    const { children } = await copse.children("/q/failed");
    await Promise.all(children.map((name) => retryJob(copse, "/q", name)));
    expect(await jobs.size()).toBe(count);
  },
);

it.each([{ znodes: 200 }, { createdBytes: 20_000 }])(
  "[L16] the large group is refused before the other groups of its creator: %o",
  async (budget) => {
    const [, copse] = await clientsOf({ classes: { anonymous: budget, admin: budget } });
    const put = (group?: string) => workQueue(copse, "/q").put("x".repeat(100), { group });
    const results = await Promise.allSettled(Array.from({ length: 200 }, () => put("large")));
    expect(results.findIndex(({ status }) => status === "rejected")).toBeGreaterThan(170);
    for (const group of ["a", "b", "b", undefined]) await put(group);
    await expect(put("large")).rejects.toThrow(/0 failed jobs .* budget of [^;]*$/);
  },
);

it.each([{ znodes: 200 }, { createdBytes: 20_000 }])(
  "[L16] a queue of many small groups is refused before its creator's small queue: %o",
  async (budget) => {
    const [, copse] = await clientsOf({ classes: { anonymous: budget, admin: budget } });
    const put = (path: string, group?: string) =>
      workQueue(copse, path).put("x".repeat(100), { group });
    const puts = Array.from({ length: 200 }, (_, tenant) => put("/q", String(tenant)));
    expect((await Promise.allSettled(puts)).at(-1)!.status).toBe("rejected");
    for (let other = 0; other < 4; other++) await put("/other");
  },
);

it("[L26] a replacement keeps a failed job that its caller may not discard", async () => {
  const [owner, stranger] = await clientsOf();
  const terms = { key: "k", ifExists: "replace" } as const;
  await owner.create("/q/jobs", null, { parents: true });
  await workQueue(owner, "/q", { acl }).put("private", terms);
  await (await workQueue(owner, "/q").take()).fail("broken");
  await expect(discardJob(stranger, "/q", "job-0000000000@k")).rejects.toMatchObject(denied);
  await workQueue(stranger, "/q").put("public", terms);
  expect((await countJobs(owner, "/q")).failed).toBe(1);
  await workQueue(owner, "/q", { acl }).put("newer", terms);
  expect((await countJobs(owner, "/q")).failed).toBe(0);
});

it("[L16] failed jobs leave room in a quota that their queue shares", { tags: "ci" }, async () => {
  const [copse] = await clientsOf();
  await copse.create("/copse/quota", '{"count":100}');
  while (
    await workQueue(copse, "/q")
      .put("x")
      .catch(() => false)
  )
    await failNext(copse, 1);
  expect((await lock(copse, "/locks/a")).isHeld).toBe(true);
  expect((await copse.exists("/q/failed"))!.numChildren).toBeGreaterThan(35);
});

it.each(["delayJob", "snoozeJob", "returnJob", "startJob"] as const)(
  "[L13] [L19] %s needs the lease, and the permission to write the job",
  async (op) => {
    const [owner, worker] = await clientsOf();
    await workQueue(owner, "/q").put("x");
    const job = await workQueue(worker, "/q").take();
    const request = { op, path: "/q", name: "job-0000000000", error: "no", delayMs: 1 };
    await expect(owner.calls.write(request, {})).rejects.toMatchObject({ code: "GUARD_FAILED" });
    await owner.setAcl(job.path, [{ perms: ["read"], scheme: "world", id: "anyone" }]);
    await expect(worker.calls.write(request, {})).rejects.toThrow("the permission to write");
    expect((await owner.exists(job.guard.path))?.czxid).toBe(job.token);
  },
);

it("[L20] a key tells a client that may not put nothing", async () => {
  const [owner, stranger] = await clientsOf();
  await workQueue(owner, "/q", { acl }).put("x", { key: "a" });
  await expect(workQueue(stranger, "/q").put("x", { key: "a" })).rejects.toMatchObject(denied);
});
