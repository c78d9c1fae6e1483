/** No client sees the hub's notes on jobs, pays for them or has to delete them. */
import { writeFileSync } from "node:fs";
import { connect } from "@copse/client";
import { carrySubtree, readSubtree } from "@copse/client/subtree";
import { SnapshotLoader, SnapshotWriter } from "@copse/tree";
import { expect, it, onTestFinished } from "vitest";
import { openIdentityFile, startHub } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { notesIn } from "../support/job-notes.ts";
import { RawClient } from "../support/raw-client.ts";

/** A token whose budget has room for ten jobs, but not for twenty. */
async function tenant() {
  const issuer = await Issuer.start();
  onTestFinished(() => issuer.stop());
  const identityFile = openIdentityFile();
  writeFileSync(
    identityFile,
    JSON.stringify({ anonymous: "session", issuers: [issuer.settings()] }),
  );
  const budget = { znodes: 19 };
  const auth = [{ scheme: "token", credential: await issuer.token({ sub: "ada" }) }];
  return { settings: { identityFile, classes: { authenticated: budget, admin: budget } }, auth };
}

/** It has ten running jobs of one byte. */
async function runningQueue(path = "/q") {
  const { settings, auth } = await tenant();
  const hub = await startHub(settings);
  const copse = await connect(hub.url);
  onTestFinished(() => copse.close().then(() => hub.destroy()));
  const owner = await RawClient.connect(hub.url, { auth });
  const worker = await RawClient.connect(hub.url);
  const names: string[] = [];
  while (names.length < 10) {
    await owner.ask({ op: "putJob", path, data: "x" });
    names.push((await worker.ask({ op: "takeJob", path }))["path"].split("/").at(-1));
  }
  const { tree } = hub.member;
  const crash = async () => {
    await worker.ask({ op: "close" });
    expect(notesIn(tree)).toHaveLength(10);
  };
  return { tree, copse, owner, names, crash };
}

it.each(["/copse/quota/q", "/copse/quota"])("[L19] notes don't count in %s", async (quota) => {
  const { owner, crash } = await runningQueue();
  await owner.ask({ op: "create", path: quota, data: '{"count":40}', parents: true });
  const usage = async () => (await owner.ask({ op: "quotas" }))["quotas"][0].used;
  const { count, bytes } = await usage();
  await crash();
  // The leases are gone.
  expect(await usage()).toEqual({ count: count - 10, bytes });
});

it("[L19] notes leave a token its room for delays and other znodes", async () => {
  const { owner, names, crash } = await runningQueue();
  await crash();
  for (const name of names) {
    await owner.ask({ op: "takeJob", path: "/q" });
    const delay = { op: "delayJob", path: "/q", name, error: "503", delayMs: 60_000 };
    expect(await owner.ask(delay)).not.toHaveProperty("error");
  }
  expect(await owner.ask({ op: "create", path: "/more" })).not.toHaveProperty("error");
});

it("[L19] no read, watch, subscription or export shows a note", async () => {
  const { copse, owner, crash } = await runningQueue();
  const frames: string[] = [];
  owner.socket.addEventListener("message", ({ data }) => frames.push(String(data)));
  const askAll = async (...requests: Record<string, unknown>[]) => {
    for (const request of requests) expect(await owner.ask(request)).not.toHaveProperty("error");
  };
  await askAll(
    { op: "subscribe", path: "/", scope: "tree" },
    { op: "addWatch", path: "/", mode: "recursive" },
  );
  await crash();
  await askAll(
    { op: "children", path: "/copse" },
    { op: "search", path: "/", contains: "job" },
    { op: "stats", changes: 0 },
  );
  const seen = frames.join() + JSON.stringify(await carrySubtree(copse, "/"));
  expect(frames.join()).toContain("/q/leases/job-");
  expect(seen).not.toContain("job-notes");
});

it.each(["one by one", "in one multi", "recursively"])(
  "[L18] a queue with notes is deleted %s",
  async (how) => {
    const { tree, copse, crash } = await runningQueue();
    await crash();
    const paths = (await readSubtree(copse, "/q")).map(({ path }) => path).reverse();
    if (how === "one by one") for (const path of paths) await copse.delete(path);
    else if (how === "in one multi")
      await copse.multi(paths.map((path) => ({ op: "delete", path })));
    else expect(await copse.delete("/q", { recursive: true })).toBe(paths.length);
    expect(notesIn(tree)).toEqual([]);
  },
);

// A snapshot has the first queue before its notes, and the second after them.
it.each(["/a-1/%2F é", "/q"])("[L19] a snapshot has the crashes of %s", async (path) => {
  const { tree, crash } = await runningQueue(path);
  await crash();
  const [writer, loader] = [new SnapshotWriter(tree), new SnapshotLoader()];
  for (let piece = writer.piece(500); piece !== null; piece = writer.piece(500)) loader.add(piece);
  writer.close();
  const loaded = loader.finish();
  const jobs = loaded.jobs.of(loaded.find(path))!;
  expect(jobs.next(tree.time, 0)).toBeUndefined();
  expect(jobs.next(tree.time, 1)?.name).toBe("job-0000000000");
});

it("[L19] jobs that one multi has created have their own notes", async () => {
  const { copse, owner } = await runningQueue();
  await copse.multi(
    ["/a", "/b"].map((top) => ({ op: "create", path: `${top}/jobs/x`, parents: true })),
  );
  await copse.delete("/q", { recursive: true });
  const take = { op: "takeJob", path: "/a", interruptionsMax: 2 };
  await owner.ask(take);
  await owner.ask({ op: "returnJob", path: "/a", name: "x" });
  expect(await owner.ask(take)).toMatchObject({ returns: 1 });
  const other = await owner.ask({ ...take, path: "/b" });
  expect(other).toMatchObject({ attempt: 1 });
  expect(other).not.toHaveProperty("returns");
});

it("[L19] no request can name a note", async () => {
  const { tree, owner, crash } = await runningQueue();
  await crash();
  const path = `/copse/job-notes/${tree.find("/copse/job-notes")!.children!.first!.name}`;
  for (const request of [
    { op: "multi", ops: [{ op: "check", path }] },
    { op: "history", path },
    { op: "create", path: "/new", guard: { path, czxid: tree.find(path)!.czxid } },
  ])
    expect(await owner.ask(request)).toMatchObject({ error: { code: "BAD_ARGUMENTS" } });
});

it("[L19] a note is stored under the czxid and the path of its job", async () => {
  const { tree, crash } = await runningQueue("/100%");
  await crash();
  const { czxid } = tree.find("/100%/jobs/job-0000000000")!;
  const note = tree.find(`/copse/job-notes/${czxid}\x7f100%\x7fjobs\x7fjob-0000000000`);
  expect(JSON.parse(note!.value!.json)).toBe('{"crashes":1}');
});

it("[L19] notes don't push other changes out of the recent ones", { tags: "ci" }, async () => {
  const { copse, owner } = await runningQueue();
  await copse.create("/setting", "1");
  await owner.ask({ op: "putJob", path: "/r", data: "x" });
  for (let round = 0; round < 2_100; round += 50) {
    const returns = Array.from({ length: 50 }, () => [
      owner.ask({ op: "takeJob", path: "/r" }),
      owner.ask({ op: "returnJob", path: "/r", name: "job-0000000000" }),
    ]);
    for (const reply of await Promise.all(returns.flat()))
      expect(reply).not.toHaveProperty("error");
  }
  const recent = await owner.ask({ op: "stats", changes: 0, persistent: true, jobs: false });
  expect(JSON.stringify(recent)).toContain('"/setting"');
});
