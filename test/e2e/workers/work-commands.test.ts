/**
 * What an operator sees of locks, jobs and owners, and workers that restart one after the other.
 */
// @module-tag ci

import { once } from "node:events";
import { createServer, connect as dial } from "node:net";
import { hostname } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { semaphore } from "@copse/recipes/semaphore";
import { workQueue } from "@copse/recipes/work-queue";
import { afterAll, beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";
import { aborted } from "../../support/worker-clients.ts";

let hub: ServedHub;
let client: Copse;
const run = (...args: string[]) => copse(hub.url, ...args);

beforeAll(async () => {
  hub = await serve(join(temporaryFolder("work"), "data"), await freePort());
  client = await connect(hub.url);
});
afterAll(async () => {
  await client.close();
  killAll();
});

it("locks shows the holder's process and data, and lock --wait 0 tries once", async () => {
  await lock(client, "/held/order-7", { data: "invoice 7\u001b[2J" });
  const [listed, busy, free] = await Promise.all([
    run("locks", "/held"),
    run("lock", "/held/order-7", "--wait", "0", "--", "true"),
    run("lock", "/free", "--wait", "0", "--", "true"),
  ]);
  expect(listed.out).toContain(`${hostname()} (pid ${process.pid}) copse/`);
  expect(listed.out).toMatch(/:\d\d +invoice 7\S+\[2J\n$/);
  expect([listed.out.includes("\u001b"), busy.err, free.code]).toEqual([
    false,
    expect.stringContaining("is held"),
    0,
  ]);
});

it("locks tells a semaphore's first waiter from the holder of a lock named queue", async () => {
  const held = await semaphore(client, "/pool", { permits: 1 });
  const waiting = semaphore(client, "/pool", { permits: 1 });
  await Promise.all([lock(client, "/rental/queue"), lock(client, "/rental/leases")]);
  await until(async () => (await client.exists("/pool/queue"))?.numChildren === 1);
  const [all, turns] = await Promise.all([run("locks"), run("locks", "/pool/queue")]);
  expect(turns.out).toMatch(/\/pool\/queue +lock-\d+ +waits /);
  expect(all.out).toMatch(/\/pool\/leases +lease-\d+ +holds /);
  expect(all.out).toMatch(/\/rental\/queue +lock-\d+ +holds /);
  await held.close();
  await (await waiting).close();
});

it("a job that hangs is listed and freed, and one that has failed is shown and put back", async () => {
  const jobs = workQueue(client, "/resize");
  await jobs.put("a.png");
  const job = await jobs.take();
  expect((await run("locks", "/resize")).out).toMatch(
    new RegExp(`/resize/leases +job-0+ +holds +${job.token} `),
  );
  expect((await run("unlock", "/resize", "--token", String(job.token))).code).toBe(0);
  await aborted(job.signal);
  const worker = jobs.work(() => Promise.reject(new Error("not an image")), {
    attemptsMax: 2,
    onError: () => {},
  });
  await until(async () => (await jobs.size()) === 0);
  await worker.close();
  expect((await run("jobs", "/resize")).out).toMatch(
    /^0 waiting, 0 running, 0 retrying, 1 failed\n.*\njob-0+ +\S+ +2 +not an image\n$/,
  );
  const [again, typo] = await Promise.all([
    run("jobs", "/resize", "--retry", "all"),
    run("jobs", "/resiez"),
  ]);
  expect([again.out, typo.code]).toEqual(["put 1 job back into /resize\n", 3]);
  expect(await jobs.take()).toMatchObject({ data: "a.png", attempt: 1 });
});

it("jobs reads only what it prints, survives nonsense, and acts on the job that onError named", async () => {
  const jobs = workQueue(client, "/mail", { jobsMax: Number.POSITIVE_INFINITY });
  for (const data of ["good", "a", "b"]) await jobs.put(data);
  const logged: string[] = [];
  const worker = jobs.work(({ data }) => data !== "good" && Promise.reject(new Error("no")), {
    attemptsMax: 1,
    onError: (_, job) => logged.push(job!.path),
  });
  await until(async () => (await jobs.size()) === 0);
  await worker.close();
  expect((await run("jobs", "/mail", "--retry", logged[0]!)).code).toBe(0);
  expect(await jobs.take()).toMatchObject({ data: "a", path: logged[0] });
  await client.create("/mail/failed/bare");
  await client.create("/mail/failed/odd/error", '{"error":{"toString":1}}', { parents: true });
  const count = sized(5_000, 500_000);
  const batch = Array(500).fill({ op: "create", path: "/mail/jobs/job-", sequential: true });
  for (let made = 0; made < count; made += batch.length) await client.multi(batch);
  let received = 0;
  const counter = createServer((near) => {
    const far = dial(hub.port, "127.0.0.1").on("data", ({ length }) => (received += length));
    pipeline(near, far, near, () => {});
  });
  const port = await freePort();
  await once(counter.listen(port, "127.0.0.1"), "listening");
  const { out, code } = await copse(`ws://127.0.0.1:${port}`, "jobs", "/mail");
  counter.close();
  expect([code, out.split("\n")[0]]).toEqual([
    0,
    `${count} waiting, 1 running, 0 retrying, 3 failed`,
  ]);
  expect(received).toBeLessThan(3_000);
  expect((await run("jobs", "/mail", "--discard", "all")).out).toBe("discarded 3 jobs of /mail\n");
  expect((await run("jobs", "/mail", "--discard", "bare")).code).toBe(3);
});

it("jobs cancels one job, and clears those that don't run", async () => {
  const jobs = workQueue(client, "/cleared");
  const paths = await Promise.all(["a", "b", "c", "d"].map((data) => jobs.put(data)));
  await jobs.take();
  expect((await run("jobs", "/cleared", "--cancel", paths[1]!)).out).toBe(
    `cancelled ${paths[1]}\n`,
  );
  expect((await run("jobs", "/cleared", "--cancel", paths[1]!)).err).toContain("NO_NODE");
  expect(await run("jobs", "/cleared", "--clear")).toMatchObject({
    code: 0,
    out: "cleared 2 jobs of /cleared\n",
    err: "1 running and 0 failed jobs stay\n",
  });
  expect((await run("jobs", "/claered", "--clear")).code).not.toBe(0);
});

it("five workers restart one after the other under load: one owner for each key, each job once", async () => {
  const keys = Array.from({ length: 100 }, (_, key) => `bot-${key}`);
  await Promise.all(
    keys.map((key) => client.create(`/jobs/bots/keys/${key}`, "", { parents: true })),
  );
  const all: Process[] = [];
  const start = async (): Promise<Process> => {
    const worker = new Process(process.execPath, [
      join(root, "test/support/owning-worker.js"),
      hub.url,
      `w${all.length}`,
    ]);
    all.push(worker);
    await worker.printed(/"start"/);
    return worker;
  };
  const workers = await Promise.all([1, 2, 3, 4, 5].map(start));
  const mail = workQueue(client, "/jobs/mail");
  let [put, isOver] = [0, false];
  const load = (async () => {
    for (; !isOver; await client.sync()) await mail.put(String(put++));
  })();
  for (const [at, worker] of workers.entries()) {
    worker.child.kill();
    expect(await worker.exited).toBe(0);
    expect(worker.err).toMatch(/^(copse: the worker stops after its running job .*\n)?$/);
    workers[at] = await start();
  }
  isOver = true;
  await load;
  await until(async () => (await mail.size()) === 0);
  const shown = await until(async () => {
    const { out } = await run("owners", "/jobs/bots");
    return out.includes("100 keys, 0 without an owner\n") && out;
  });
  expect(shown.match(/^\S+ +\d+ +w\d +\S+ \(pid \d+\)/gm)).toHaveLength(5);
  for (const { child } of workers) child.kill();
  await Promise.all(workers.map(({ exited }) => exited));
  const events = all
    .flatMap(({ out }) =>
      out
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    )
    .sort((one, other) => one.at - other.at);
  expect(
    events
      .filter(({ what }) => what === "job")
      .map(({ key }) => Number(key))
      .sort((a, b) => a - b),
  ).toEqual([...Array(put).keys()]);
  for (const key of keys) {
    const own = events.filter((event) => event.key === key);
    expect(own.map(({ what }) => what).join(" ")).toMatch(/^start end( start end)+$/);
    const tokens = own.flatMap(({ token }) => token ?? []);
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
  }
});

it("jobs --discard refuses the path of a job in a nested queue", async () => {
  const [own, nested] = ["/outer/failed/job-0000000000", "/outer/in/failed/job-0000000000"];
  for (const path of [own, nested]) await client.create(path, "1", { parents: true });
  expect((await run("jobs", "/outer", "--discard", nested)).code).toBe(2);
  expect((await run("jobs", "/outer", "--discard", own)).code).toBe(0);
});

it("locks shows every holder of a semaphore behind a long queue", async () => {
  const crowd = await connect(hub.url);
  const place = { ephemeral: true, sequential: true, parents: true };
  await Promise.all(Array.from({ length: 1_000 }, () => crowd.create("/crowd/lock-", "", place)));
  for (let count = 0; count < 2; count++) await semaphore(client, "/few", { permits: 2 });
  const { out } = await run("locks", "/few");
  await crowd.close();
  expect(out.match(/ holds +\d/g)).toHaveLength(2);
});

it("jobs --retry all accepts a queue in which no job has failed", async () => {
  await workQueue(client, "/flawless").put("1");
  const runs = ["/flawless", "/mistyped"].map((path) => run("jobs", path, "--retry", "all"));
  expect((await Promise.all(runs)).map(({ code }) => code)).toEqual([0, 3]);
});

it("jobs --discard all deletes nothing if there are more jobs than its limit", async () => {
  await client.create("/limited/failed/job-0000000000", "1", { parents: true });
  expect((await run("jobs", "/limited", "--discard", "all", "--limit", "0")).code).toBe(2);
  expect((await client.children("/limited/failed")).children).toHaveLength(1);
  expect((await run("jobs", "/limited", "--discard", "all", "--limit", "1")).code).toBe(0);
  expect((await client.children("/limited/failed")).children).toHaveLength(0);
});
