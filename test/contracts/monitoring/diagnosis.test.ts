/** The diagnosis names each cause and stays quiet about healthy programs, on simulated time. */
import { once } from "node:events";
import { diagnose, gatherFacts, holdingsOf, spareOf } from "@copse/analysis/diagnosis";
import type { Copse, MemberStats } from "@copse/client";
import { schedule } from "@copse/recipes/cron";
import { election } from "@copse/recipes/election";
import { lock, tryLock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { semaphore } from "@copse/recipes/semaphore";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { TimedHub } from "../../support/timed-hub.ts";

const ignore = (): void => {};

async function problemsOf(hub: Pick<TimedHub, "until">, copse: Copse): Promise<string[]> {
  return diagnose(await hub.until(gatherFacts(copse))).map(({ text }) => text);
}

async function start(members = 1) {
  const hub = new TestEnsemble({ members });
  const [a, b, c] = [
    await hub.connect({ name: "a" }),
    await hub.connect({ name: "b" }),
    await hub.connect({ name: "c" }),
  ];
  return { hub, a, b, c, problems: () => problemsOf(hub, c) };
}

describe("refusals", () => {
  it("[I9] names the folder that fills a quota, until the refusals stop", {
    tags: "ci",
  }, async () => {
    const { hub, a, problems } = await start(3);
    for (let count = 0; count < 20; count++)
      await a.create(`/app/cache/leak/${count}`, "", { parents: true });
    await a.create("/app/large/one", "x".repeat(500), { parents: true });
    await a.create("/copse/quota/app", '{"count":20,"bytes":10000}', { parents: true });
    const full = "The quota of /app is 125 % full: 25 of 20 znodes. /app/cache/leak uses the most";
    for (let tries = 0; tries < 5; tries++) {
      expect(await problems()).toEqual([full]);
      await hub.until(lock(a, "/app/lock").catch(ignore));
      await hub.advance(20_000);
    }
    expect((await problems())[0]).toMatch(
      /\(a at .*5 times: the quota of \/app .* \/app\/cache\/leak uses the most$/,
    );
    expect(diagnose(await hub.until(gatherFacts(a)))[0]?.remedy).toContain("copse quota set");
    await hub.advance(41_000);
    expect(await problems()).toEqual([full]);
  });

  it("[I9] ignores answers that programs expect", async () => {
    const { hub, a, b, problems } = await start();
    await lock(b, "/x");
    const queue = workQueue(a, "/jobs", { jobsMax: 1 });
    for (let tries = 0; tries < 10; tries++)
      await hub.until(
        Promise.allSettled([
          a.get("/none"),
          a.create("/x"),
          a.set("/x", "", { version: 9 }),
          tryLock(a, "/x"),
          queue.put(""),
        ]),
      );
    expect((await a.stats()).refusals["QUOTA_EXCEEDED"]).toBe(9);
    expect(await problems()).toEqual([]);
  });
});

describe("locks", () => {
  it("ignores a backlog that moves, and gives careful advice once it stops", async () => {
    const { hub, a, b, c, problems } = await start();
    const turns = Array.from({ length: 80 }, (_, at) => lock(at % 2 ? a : b, "/it's; x"));
    for (let done = 0; done < 70; done++) {
      const [held, at] = await hub.until(
        Promise.race(turns.map(async (turn, at) => [await turn, at] as const)),
      );
      turns.splice(at, 1);
      await hub.advance(1_000);
      await held.close();
    }
    expect(await problems()).toEqual([]);
    await hub.advance(61_000);
    const [problem] = diagnose(await hub.until(gatherFacts(c)));
    expect(problem?.remedy).toMatch(/^If it hangs, /);
    expect(problem?.commands?.[0]).toBe(String.raw`copse locks '/it'\''s; x'`);
  });

  it("[I3] names a holder whose waiters give up, until it lets go", async () => {
    const { hub, a, b, problems } = await start();
    const held = await lock(a, "/locks/x");
    for (let tries = 0; tries < 14; tries++)
      await hub.until(lock(b, "/locks/x", { waitMs: 5_000 }).catch(ignore));
    await hub.advance(1);
    expect(await problems()).toEqual(["/locks/x: a has held it for 70 s, and 14 waiters gave up"]);
    expect(hub.member().work.lockWaitMsMax).toBeGreaterThan(69_000);
    const next = lock(b, "/locks/x");
    await hub.advance(1);
    await held.close();
    await next;
    expect(await problems()).toEqual([]);
  });

  it("finds a cycle of three clients, and leaves their locks alone", async () => {
    const { hub, a, b, c, problems } = await start();
    const held = await Promise.all([a, b, c].map((one, at) => lock(one, `/${at}`)));
    for (const [at, one] of [a, b, c].entries()) lock(one, `/${(at + 1) % 3}`).catch(ignore);
    await hub.advance(50_000);
    expect(await problems()).toEqual([]);
    await hub.advance(15_000);
    const [text = "", ...others] = await problems();
    expect(text.replace("Probable deadlock: ", "").split("; ").sort()).toEqual([
      "a holds /0 and waits for /1",
      "b holds /1 and waits for /2",
      "c holds /2 and waits for /0",
    ]);
    expect(others).toEqual([]);
    expect(held.filter(({ signal }) => signal.aborted)).toEqual([]);
  });

  it("calls neither a chain nor two tasks of one client a deadlock", async () => {
    const { hub, a, b, problems } = await start();
    await Promise.all([lock(a, "/x"), lock(b, "/y")]);
    for (const path of ["/x", "/y"]) lock(a, path).catch(ignore);
    await hub.advance(65_000);
    expect((await problems()).sort()).toEqual([
      "/x: 1 client waiting for a, for 65 s",
      "/y: 1 client waiting for b, for 65 s",
    ]);
  });

  it("blames the holder of a permit and not its first waiter, also among many locks", async () => {
    const { hub, a, b, c, problems } = await start();
    for (let count = 0; count < 60; count++) await lock(a, `/locks/${count}`);
    await semaphore(a, "/pool", { permits: 1 });
    semaphore(b, "/pool", { permits: 1 }).catch(ignore);
    await hub.advance(65_000);
    expect(await problems()).toEqual(["/pool/leases: 1 client waiting for a, for 65 s"]);
    semaphore(c, "/pool", { permits: 1 }).catch(ignore);
    await hub.advance(65_000);
    expect(await problems()).toEqual(["/pool/leases: 2 clients waiting for a, for 2 min"]);
  });

  it("does not take two locks with the names of its folders for a semaphore", async () => {
    const { hub, a, b, problems } = await start();
    await lock(a, "/locks/leases");
    await lock(b, "/locks/queue");
    await hub.advance(65_000);
    expect(await problems()).toEqual([]);
  });

  it("[I3] names the holder of a semaphore whose waiters give up, once", async () => {
    const { hub, a, b, problems } = await start();
    const take = (one: Copse, waitMs?: number) => semaphore(one, "/pool", { permits: 2, waitMs });
    await take(a);
    const second = await take(a);
    for (let tries = 0; tries < 14; tries++) await hub.until(take(b, 5_000).catch(ignore));
    await hub.advance(1);
    expect(await problems()).toEqual([
      "/pool/leases: a has held it for 70 s, and 14 waiters gave up",
    ]);
    expect(hub.member().work.lockWaitMsMax).toBeGreaterThan(69_000);
    const next = take(b);
    await hub.advance(65_000);
    expect(await problems()).toHaveLength(1);
    await second.close();
    await next;
    await hub.advance(1);
    expect(await problems()).toEqual([]);
  });

  it("measures the waits that were given up at a semaphore with one permit", async () => {
    const { hub, a, b } = await start();
    await semaphore(a, "/pool", { permits: 1 });
    await hub.until(semaphore(b, "/pool", { permits: 1, waitMs: 70_000 }).catch(ignore));
    await hub.advance(1);
    expect(hub.member().work.lockWaitMsMax).toBeGreaterThan(69_000);
  });

  it("ignores a busy semaphore with one lasting holder", async () => {
    const { hub, a, b, c, problems } = await start();
    await semaphore(a, "/pool", { permits: 2 });
    for (let turns = 0; turns < 20; turns++) {
      const held = await semaphore(b, "/pool", { permits: 2 });
      await hub.until(semaphore(c, "/pool", { permits: 2, waitMs: 5_000 }).catch(ignore));
      expect(await problems()).toEqual([]);
      await held.close();
    }
  });

  it("ignores readers that come and go beside a lasting one, until a writer waits", async () => {
    const { hub, a, b, problems } = await start();
    await readLock(a, "/x");
    for (let count = 0; count < 3; count++) {
      const held = await readLock(b, "/x");
      await hub.advance(40_000);
      await held.close();
    }
    expect(await problems()).toEqual([]);
    writeLock(b, "/x").catch(ignore);
    await hub.advance(65_000);
    expect(await problems()).toEqual(["/x: 1 client waiting for a, for 65 s"]);
  });

  it("ignores a deploy of owners, cron jobs and idle workers", { tags: "ci" }, async () => {
    const { hub, problems } = await start();
    const workers: Copse[] = [];
    for (let count = 0; count < 6; count++) {
      const worker = await hub.connect();
      own(worker, "/bots", { partitions: 4 }, async (_, { signal }) => {
        await once(signal, "abort");
      });
      schedule(worker, "/cron/report", "* * * * *", ignore);
      workQueue(worker, "/mails").work(ignore);
      if (workers.push(worker) > 3) await hub.until(workers.splice(1, 1)[0]!.close());
      expect(await problems()).toEqual([]);
      await hub.advance(65_000);
      expect(await problems()).toEqual([]);
    }
  });

  it("ignores standbys through deploys, tries, and one waiter that gave up", {
    tags: "ci",
  }, async () => {
    const { hub, a, b, problems } = await start(3);
    await hub.until(election(a, "/leader").next());
    election(b, "/leader").next().catch(ignore);
    await hub.until(lock(a, "/locks/long"));
    lock(b, "/locks/long", { waitMs: 5_000 }).catch(ignore);
    for (let deploys = 0; deploys < 4; deploys++) {
      const standby = await hub.connect();
      election(standby, "/leader").next().catch(ignore);
      await hub.until(tryLock(standby, "/locks/long"));
      await hub.advance(31_000);
      await hub.until(standby.close());
      expect(await problems()).toEqual([]);
    }
  });
});

/** The problems of a healthy hub of three, if its members also reported this. */
async function diagnosisWith(reports: Record<string, Partial<MemberStats>>) {
  const { hub, a } = await start(3);
  const facts = await hub.until(gatherFacts(a));
  const members = facts.members.map((member) => ({
    ...member,
    stats: { ...member.stats!, paces: [], ...reports[member.id] },
  }));
  return diagnose({ ...facts, members });
}

async function problemsWith(reports: Record<string, Partial<MemberStats>>): Promise<string[]> {
  return (await diagnosisWith(reports)).map(({ text }) => text);
}

describe("members", () => {
  it.each([
    [3, 0],
    [5, 2],
  ])("sees a broken link between followers from each of %i members", async (members, spare) => {
    const hub = await new TimedHub({ members }).start();
    const [one, other] = hub.followers;
    hub.ensemble.cut(one.id, other.id, true);
    hub.ensemble.cut(other.id, one.id, true);
    await hub.advance(5_000);
    for (const node of hub.ensemble.nodes) {
      const facts = await hub.until(gatherFacts(await hub.connect(node)));
      const [far, near] = node === other ? [one, other] : [other, one];
      expect(diagnose(facts).map(({ text }) => text.split(".")[0])).toEqual([
        `Member ${far.id} is unreachable from member ${near.id}`,
      ]);
      expect(spareOf(facts.members)).toBe(spare);
    }
  });

  it("says that an edge lags", async () => {
    const hub = await new TimedHub().start();
    const edge = await hub.startEdge(hub.leader);
    const copse = await hub.connect(hub.leader);
    await hub.advance(20_000);
    expect(await problemsOf(hub, copse)).toEqual([]);
    hub.ensemble.linkDelayMs = (_, to) => (to === edge.id ? 8_000 : 1);
    await hub.until(copse.create("/x"));
    expect((await problemsOf(hub, copse)).join()).toMatch(/^Edge e1 lags/);
  });

  it("doesn't count a member with a hanging disk towards the majority", async () => {
    const pace = { diskMs: 1, linksMs: {}, isBusy: false, commitMs: null, ageMs: 0 };
    const paces = [{ ...pace, member: "3", diskStalledMs: 6_000 }];
    expect(await problemsWith({ 1: { paces } })).toEqual([
      "Member 3 stores nothing: its disk has not answered for 6.0 s. No other member may be stopped",
    ]);
  });

  it.each([
    [["3"], /^The other members have the tree. Stop it/],
    [["2", "3"], /^Don't stop it.*Save a snapshot first/],
  ])("advises a stop after a loss of data only if a majority is left: %j", async (ids, remedy) => {
    const reports = Object.fromEntries(ids.map((id) => [id, { dataLoss: "it was deleted" }]));
    expect(await diagnosisWith(reports)).toMatchObject(
      ids.map((id) => ({
        text: `Member ${id} has lost its data: it was deleted`,
        remedy: expect.stringMatching(remedy),
      })),
    );
  });

  it.each([
    ["budgets.followedBytes", "bytes"],
    ["budgets.connections", "connections"],
  ])("counts the nearly full %s in %s", async (budget, unit) => {
    const nearlyFull = [{ budget, of: "member", used: 9, limit: 10 }];
    expect(await problemsWith({ 1: { nearlyFull } })).toEqual([
      `The member 1 uses 90 % of a budget: 9 of 10 ${unit}`,
    ]);
  });

  it("names starvation, also if some of its pauses count as stalls", async () => {
    const pace = { diskMs: 1, diskStalledMs: 0, linksMs: {}, isBusy: false, commitMs: 1, ageMs: 0 };
    const paces = [{ ...pace, member: "3", pauseMs: 400 }];
    expect(await problemsWith({ 1: { paces } })).toEqual([
      "Member 3 is slow: it is starved of CPU time, and keeps pausing for 400 ms",
    ]);
    const stalls = [{ member: "3", count: 17, longestMs: 1_600 }];
    expect(await problemsWith({ 1: { paces }, 2: { paces }, 3: { paces, stalls } })).toEqual([
      "Member 3 is slow: its process stalled 17 times in the last minute, for up to 1.6 s; it is starved of CPU time, and keeps pausing for 400 ms",
    ]);
  });

  it("blames a stalling network only on the member that all others miss", async () => {
    const missing = (...ids: string[]): Partial<MemberStats> => ({
      stalls: ids.map((member) => ({ member, count: 3, longestMs: 2_000 })),
    });
    expect(await problemsWith({ 1: missing("3"), 2: missing("3"), 3: missing("1", "2") })).toEqual([
      "Member 3 is slow: its network stalled 3 times in the last minute, for up to 2.0 s",
    ]);
  });

  it("[I5] names the member whose links are slow, but none if all are equally far apart", {
    tags: "ci",
  }, async () => {
    const hub = await new TimedHub().start();
    const [slow, other] = hub.followers;
    const copse = await hub.connect(other);
    hub.ensemble.linkDelayMs = () => 150;
    await hub.advance(40_000);
    expect(await problemsOf(hub, copse)).toEqual([]);
    hub.ensemble.linkDelayMs = (from, to) => ([from, to].includes(slow.id) ? 300 : 1);
    await hub.advance(40_000);
    expect(await problemsOf(hub, copse)).toEqual([
      `Member ${slow.id} is slow: a round trip to the other members takes 600 ms (if it is far away on purpose, set tolerateSlowMembers)`,
    ]);
  });

  it("reports a member only while it is down during a rolling restart", async () => {
    const { hub, problems } = await start(3);
    for (const id of hub.members) {
      hub.kill(id);
      await hub.advance(8_000);
      expect(await problems()).toEqual([`Member ${id} is down`]);
      hub.start(id);
      await hub.advance(5_000);
      expect(await problems()).toEqual([]);
    }
  });
});

it("gives no all-clear for what it could not check", async () => {
  const { hub, a } = await start(3);
  const facts = await hub.until(gatherFacts(a));
  expect(diagnose(facts)).toEqual([]);
  const { stats: _, ...silent } = facts.members[0]!;
  const edges = [{ id: "e", url: "", of: "1", zxid: 1 }];
  const gaps = [
    { isAdmin: false },
    { unanswered: ["locks"] },
    { edges },
    { members: [silent, ...facts.members.slice(1)] },
  ];
  for (const gap of gaps)
    expect(diagnose({ ...facts, ...gap })).toMatchObject([{ kind: "unchecked" }]);
});

it("finds a failed job behind a hundred healthy queues", async () => {
  const { hub, a, problems } = await start();
  for (let count = 0; count < 100; count++) await workQueue(a, `/jobs/${count}`).put("");
  await workQueue(a, "/jobs/z").put("");
  workQueue(a, "/jobs/z").work(() => Promise.reject("no"), { attemptsMax: 1, onError: ignore });
  await hub.advance(1_000);
  expect(await problems()).toEqual(["/jobs/z: 1 failed job"]);
});

it("finds a silent holder behind a thousand held locks", { tags: "ci" }, async () => {
  const { hub, a, b, problems } = await start();
  await lock(b, "/z");
  hub.cutOff(b);
  await hub.advance(22_000);
  const silent = [expect.stringMatching(/^b holds \/z and /)];
  expect(await problems()).toEqual(silent);
  await hub.until(Promise.all(Array.from({ length: 1_000 }, (_, at) => lock(a, `/a/${at}`))));
  expect(await problems()).toEqual(silent);
});

it("the first waiter of a semaphore holds nothing", async () => {
  const { hub, a, b } = await start();
  await semaphore(a, "/s", { permits: 1 });
  await lock(b, "/plain/queue");
  semaphore(b, "/s", { permits: 1 }).catch(ignore);
  await hub.advance(100);
  const held = holdingsOf((await a.queues()).queues);
  expect(held.get(a.sessionId!)).toEqual(["/s/leases"]);
  expect(held.get(b.sessionId!)).toEqual(["/plain/queue"]);
});

it("[I2] finds a silent holder behind a thousand sessions", { tags: "ci" }, async () => {
  const { hub, problems } = await start();
  const all: Copse[] = [];
  for (let at = 0; at <= 1_000; at++) {
    all.push(await hub.connect({ name: "worker" }));
    await all[at]!.create(`/e${at}`, null, { ephemeral: true });
  }
  const last = all.reduce((one, other) => (one.sessionId! > other.sessionId! ? one : other));
  await lock(last, "/z");
  hub.cutOff(last);
  await hub.advance(22_000);
  expect(await problems()).toEqual([expect.stringMatching(/^worker holds .*\/z/)]);
});
