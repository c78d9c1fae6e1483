/** A lock for each key: what it leaves, what it costs, and how it ends. */
import { type Copse, isCopseError } from "@copse/client";
import { barrier } from "@copse/recipes/barrier";
import { election } from "@copse/recipes/election";
import { lock, tryLock, withLock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { semaphore } from "@copse/recipes/semaphore";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { digestOf, SnapshotLoader, SnapshotWriter } from "@copse/tree";
import { describe, expect, it } from "vitest";
import { hasCommit } from "../../support/missing.ts";
import { previousCommit } from "../../support/older-build.ts";
import { previousClient } from "../../support/previous-client.ts";
import { clientsOf, peek, quiet } from "../../support/recipe-clients.ts";
import { reloaded } from "../../support/reloaded.ts";
import { linkTo, pathsIn } from "../../support/worker-clients.ts";

const perms = ["read", "write", "create", "delete", "admin"] as const;
const acl = [
  { perms, scheme: "world", id: "anyone" },
  { perms: ["read"], scheme: "ip", id: "10.0.0.0/8" },
] as const;

async function twoClients() {
  const hub = new TestEnsemble();
  const [a, b] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const use = async (path: string): Promise<void> => (await lock(a, path)).close();
  return { hub, a, b, use };
}

const noNode = { code: "NO_NODE" };

describe("the folders of a lock", () => {
  it("[L4] go with the last waiter, in its txn, and the tokens keep rising", async () => {
    const { hub, a, b } = await twoClients();
    await a.create("/locks");
    const first = await lock(a, "/locks/user/42/cart");
    const next = lock(b, "/locks/user/42/cart");
    await quiet([a, b]);
    await first.close();
    const second = await next;
    const { zxid } = hub.member().tree;
    await second.close();
    expect([pathsIn(hub), hub.member().tree.zxid]).toEqual([["/locks"], zxid + 1]);
    const third = await lock(a, "/locks/user/42/cart");
    expect([third.token > second.token, third.path]).toEqual([true, first.path]);
  });

  it("[L4] go after a crash, also after a restart from a snapshot", async () => {
    const { hub, a, b } = await twoClients();
    await Promise.all([
      lock(a, "/l/a/b"),
      writeLock(a, "/l/rw"),
      semaphore(a, "/l/s", { permits: 1 }),
    ]);
    semaphore(a, "/l/s", { permits: 1 }).catch(() => {});
    await quiet([a, b]);
    const { tree } = hub.member();
    const loaded = reloaded(tree);
    expect([digestOf(loaded), loaded.transientFolders, loaded.queues.size]).toEqual([
      digestOf(tree),
      6,
      4,
    ]);
    hub.restart();
    await hub.elected();
    await hub.expireSession(a);
    expect(pathsIn(hub)).toEqual(["/l"]);
  });

  const uses: Record<string, (copse: Copse) => Promise<unknown>> = {
    data: (copse) => copse.set("/l/key", "mine"),
    "an ACL": (copse) => copse.setAcl("/l/key", acl),
    "a quota": (copse) => copse.create("/copse/quota/l/key", '{"count":9}', { parents: true }),
    "a policy": (copse) => copse.create("/copse/history/l/key", "{}", { parents: true }),
    "another child": (copse) => copse.create("/l/key/x").then(() => copse.delete("/l/key/x")),
    "Curator's names": (copse) =>
      lock(copse, "/l/key", { naming: "curator", waitMs: 1 }).catch(() => {}),
  };
  it.each(Object.entries(uses))("[L5] stay once they have %s", async (_name, use) => {
    const { hub, a, b } = await twoClients();
    const held = await lock(a, "/l/key");
    await hub.until(use(b));
    await quiet([a, b]);
    await held.close();
    expect([pathsIn(hub), (await a.exists("/l"))?.container]).toEqual([
      ["/l", "/l/key"],
      undefined,
    ]);
  });

  it("[L5] stay if the lock has an ACL or Curator's names, and go after a multi that failed", async () => {
    const { hub, a } = await twoClients();
    await (await lock(a, "/own", { acl })).close();
    await (await lock(a, "/shared", { naming: "curator" })).close();
    const held = await lock(a, "/plain");
    const ops = [
      { op: "set", path: "/plain", data: "x" },
      { op: "check", path: "/none" },
    ] as const;
    await expect(a.multi(ops)).rejects.toMatchObject({ code: "NO_NODE" });
    await held.close();
    expect([pathsIn(hub), (await a.getAcl("/own")).acl]).toEqual([["/own", "/shared"], acl]);
  });

  it("add nothing to the history, nor to the recent changes of configuration", async () => {
    const { hub, a } = await twoClients();
    await a.create("/l");
    await a
      .create("/copse/history", "{}", { parents: true })
      .catch(() => a.set("/copse/history", "{}"));
    await withLock(a, "/l/user/key", {}, async () => {});
    expect([hub.member().tree.history.isOn, hub.member().figures.historyChanges]).toEqual([
      true,
      0,
    ]);
    const { changes } = await a.recent({ changes: 0, persistent: true });
    expect(changes!.filter(({ path }) => path.startsWith("/l/"))).toEqual([]);
  });
});

describe("requests", () => {
  it("are one to take and one to release, also for a hand-over and a free permit", async () => {
    const hub = new TestEnsemble();
    const [a, b] = [await linkTo(hub), await linkTo(hub)];
    const held = await lock(a.copse, "/l", { waitMs: 1_000 });
    const next = withLock(b.copse, "/l", {}, async ({ signal }) => signal.aborted);
    await hub.advance(10);
    await held.close();
    expect(await next).toBe(false);
    await (await semaphore(a.copse, "/s", { permits: 2 })).close();
    expect([a.sent, b.sent]).toEqual([
      ["acquire", "delete", "acquire", "delete"],
      ["acquire", "delete"],
    ]);
  });

  it("are reads and watches after a reconnect, which has lost the notices", async () => {
    const { hub, a, b } = await twoClients();
    const held = await lock(a, "/l");
    const next = lock(b, "/l");
    await quiet([a, b]);
    hub.dropConnections();
    await hub.until(held.close());
    const second = await hub.until(next);
    await a.delete(second.path);
    await quiet([a, b]);
    expect(second.signal.reason).toMatchObject({ code: "SESSION_EXPIRED" });
  });
});

describe("a queue that other clients share", () => {
  it("has one holder at a time, in order, with a client of the previous release", {
    tags: "ci",
  }, async () => {
    if (!hasCommit("the previous release", previousCommit())) return;
    const old = await previousClient();
    const hub = new TestEnsemble();
    const takes = [
      [await linkTo(hub), lock],
      [await linkTo(hub, { build: old }), old.lock],
      [await linkTo(hub), lock],
    ] as const;
    const waits = [];
    for (const [{ copse }, take] of takes) {
      waits.push(take(copse, "/l/key"));
      await hub.advance(10);
    }
    const looks = waits.map(peek);
    for (const [at, wait] of waits.entries()) {
      const held = await hub.until(wait);
      await hub.advance(10);
      expect(looks.map((look) => look()?.isHeld === true)).toEqual(
        waits.map((_, other) => other === at),
      );
      await held.close();
    }
    expect(pathsIn(hub)).toEqual(["/l"]);
  });

  it("[L4] keeps the folder of the leases while a client has a place in `queue`", async () => {
    const { hub, a, b } = await twoClients();
    const lease = await semaphore(a, "/s", { permits: 1 });
    await lock(b, "/s/queue");
    await lease.close();
    expect(pathsIn(hub)).toContain("/s/leases");
  });

  it("[L4] never gives the name of a broken lock to the next holder", async () => {
    const { hub, a, b } = await twoClients();
    const names = new Set<string>();
    for (let round = 0; round < 3; round++) {
      const held = await lock(a, "/l");
      await b.delete(held.path);
      names.add(held.path);
    }
    expect([pathsIn(hub), reloaded(hub.member().tree).brokenLocks.all()]).toEqual([
      [],
      [["/l", 3]],
    ]);
    names.add(
      (await b.create("/l/lock-", null, { ephemeral: true, sequential: true, parents: true })).path,
    );
    expect([...names].map((name) => /^\/l\/lock-\d{10}$/.test(name))).toEqual([
      true,
      true,
      true,
      true,
    ]);
  });
});

describe("a client that ends its own holding", () => {
  type Held = { readonly signal: AbortSignal; readonly guard: unknown };
  const kinds: Record<string, (copse: Copse) => Promise<Held>> = {
    lock: (copse) => lock(copse, "/top/l"),
    "write lock": (copse) => writeLock(copse, "/top/l"),
    "several locks": (copse) => multiLock(copse, ["/top/a", "/top/b"]),
    semaphore: (copse) => semaphore(copse, "/top/s", { permits: 1 }),
    term: async (copse) => (await election(copse, "/top/e").next()).value!,
    job: async (copse) => {
      const jobs = workQueue(copse, "/top/q");
      await jobs.put("job");
      return jobs.take();
    },
  };
  const pathOf = ({ guard }: Held): string => ([guard].flat()[0] as { path: string }).path;
  const ways: Record<string, (copse: Copse, held: Held) => Promise<unknown>> = {
    close: (copse) => copse.close(),
    endSession: (copse) => copse.endSession(copse.sessionId!),
    delete: (copse, held) => copse.delete(pathOf(held)),
    multi: (copse, held) => copse.multi([{ op: "delete", path: pathOf(held) }]),
    "a recursive delete": (copse) => copse.delete("/top", { recursive: true }),
    revoke: (copse) =>
      copse.revoke(copse.identities.get().map(({ scheme, id }) => `${scheme} ${id}`)[0]!),
  };
  it.each(Object.keys(ways))(
    "by %s has aborted its signal before the request leaves",
    async (way) => {
      const hub = new TestEnsemble();
      const auth =
        way === "revoke" ? () => [{ scheme: "digest", credential: "ann:secret" }] : () => [];
      for (const [name, take] of Object.entries(kinds)) {
        const { copse, holdReplies } = await linkTo(hub, { auth });
        const held = await hub.until(take(copse));
        const deliver = holdReplies();
        const ended = ways[way]!(copse, held).catch(() => {});
        expect([name, held.signal.aborted]).toEqual([name, true]);
        deliver();
        await hub.until(ended);
        await hub.until(copse.close());
        if (way === "revoke") return;
      }
    },
  );

  it("keeps its other locks", async () => {
    const { a } = await twoClients();
    const [one, other] = [await lock(a, "/l/a"), await lock(a, "/l/ab")];
    await a.delete("/l/a", { recursive: true });
    await expect(a.delete("/l/ab")).rejects.toMatchObject({ code: "NOT_EMPTY" });
    expect([one.isHeld, other.isHeld]).toEqual([false, true]);
  });
});

describe("holdMs", () => {
  const kinds = {
    lock: (copse: Copse) => lock(copse, "/l", { holdMs: 1_000 }),
    "write lock": (copse: Copse) => writeLock(copse, "/l", { holdMs: 1_000 }),
    "several locks": (copse: Copse) => multiLock(copse, ["/a", "/b"], { holdMs: 1_000 }),
    semaphore: (copse: Copse) => semaphore(copse, "/s", { permits: 1, holdMs: 1_000 }),
  };
  it.each(Object.entries(kinds))(
    "of a %s aborts and then releases, unless it is extended",
    async (_name, take) => {
      const { hub, a, b } = await twoClients();
      const held = await take(a);
      const next = peek(take(b).then(() => held.signal.reason));
      await hub.advance(900);
      held.extend();
      await hub.advance(900);
      expect([held.isHeld, next()]).toEqual([true, null]);
      await hub.advance(200);
      expect(next()).toMatchObject({ code: "TIMEOUT" });
      expect(() => held.extend()).toThrow("longer than 1000 ms");
    },
  );

  it("is noticed after a pause before any timer, and must be positive", async () => {
    const { hub, a } = await twoClients();
    const held = await readLock(a, "/l", { holdMs: 1_000 });
    hub.freeze(1_000);
    expect(held.signal.aborted).toBe(true);
    await expect(lock(a, "/l", { holdMs: 0 })).rejects.toThrow(RangeError);
  });
});

describe("a try", () => {
  it("of twenty pollers always finds a free lock, and a loser writes nothing", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 20);
    for (let round = 0; round < 5; round++) {
      const won = (await Promise.all(clients.map((copse) => tryLock(copse, "/l")))).filter(Boolean);
      expect([won.length, (await clients[0]!.exists("/l"))!.cversion]).toEqual([1, 1]);
      await won[0]!.close();
    }
  });

  it("with waitMs 0 takes what is free, and nothing else", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const jobs = workQueue(copse, "/q");
    await jobs.put("job");
    const once = { waitMs: 0 };
    const gate = barrier(copse, "/gate");
    const tries = [
      () => lock(copse, "/l", once),
      () => writeLock(copse, "/rw", once),
      () => multiLock(copse, ["/a", "/b"], once),
      () => semaphore(copse, "/s", { ...once, permits: 1 }),
      () => jobs.take(once),
      () => gate.passed(once).then(() => gate.raise()),
    ];
    const startedAt = hub.now();
    for (const attempt of tries) {
      await attempt();
      await expect(attempt()).rejects.toMatchObject({ code: "TIMEOUT" });
    }
    expect(hub.now()).toBe(startedAt);
  });

  it("waits through a short outage, and names the hub after a long one", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 10_000 });
    hub.kill("1");
    await hub.advance(100);
    const short = tryLock(copse, "/l");
    await hub.advance(2_000);
    hub.start("1");
    await (await hub.until(short))!.close();
    hub.kill("1");
    await hub.advance(100);
    const from = hub.now();
    const failure = (error: unknown) => [
      isCopseError(error) && error.code,
      String(error),
      hub.now() - from,
    ];
    const errors = [tryLock(copse, "/l"), lock(copse, "/l", { waitMs: 1_000 })].map((one) =>
      one.catch(failure),
    );
    expect(await hub.until(Promise.all(errors))).toEqual(
      [10_000, 1_000].map((ms) => [
        "TIMEOUT",
        expect.stringContaining(`hub did not answer within ${ms} ms`),
        ms,
      ]),
    );
  });
});

describe("names", () => {
  it("[L2] of other locks never block one", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/l");
    // The last one is the name that the next place would get.
    const names = ["lock-0000000000", "my-lock-0", "write-access", "s/leases/x", "lock-0000000005"];
    for (const name of names) await lock(copse, `/l/${name}`);
    const once = { waitMs: 0 };
    const takes = [
      () => lock(copse, "/l", once),
      () => readLock(copse, "/l", once),
      () => semaphore(copse, "/l/s", { ...once, permits: 1 }),
    ];
    for (const take of takes) {
      const held = await take();
      expect(held.isHeld).toBe(true);
      await held.close();
    }
  });
});

it("the longest wait for a lock or a permit is a figure, without candidates", async () => {
  const { hub, a, b } = await twoClients();
  for (const copse of [a, b]) void election(copse, "/e").next();
  await hub.advance(3_000);
  const waitMs = (): number => Math.round(hub.member().work.lockWaitMsMax / 1_000);
  for (const take of [
    (copse: Copse) => lock(copse, "/l"),
    (copse: Copse) => semaphore(copse, "/s", { permits: 1 }),
  ]) {
    const held = await take(a);
    expect(waitMs()).toBe(0);
    const next = take(b);
    await hub.advance(2_000);
    expect(waitMs()).toBe(2);
    await held.close();
    await next;
  }
});

it("[L4] the top folder above locks stays, but not a lock's own", async () => {
  const { hub, a, use } = await twoClients();
  await Promise.all([use("/locks/user/42"), use("/alone")]);
  await (await semaphore(a, "/permits", { permits: 1 })).close();
  expect(pathsIn(hub)).toEqual(["/locks"]);
});

it("[L5] a folder stays after a create has found it", async () => {
  const { hub, a, b } = await twoClients();
  const held = [await lock(a, "/l/a/key"), await lock(a, "/l/b")];
  expect(await b.exists("/l/a")).toHaveProperty("container");
  for (const create of [() => b.create("/l/a"), () => b.multi([{ op: "create", path: "/l/b" }])])
    await expect(create()).rejects.toMatchObject({ code: "NODE_EXISTS" });
  expect(await b.exists("/l/a")).not.toHaveProperty("container");
  for (const one of held) await one.close();
  expect(pathsIn(hub)).toEqual(["/l", "/l/a", "/l/b"]);
});

it("[L5] a swept folder can be deleted once, and comes back for a child", async () => {
  const { hub, a, b, use } = await twoClients();
  await Promise.all(["/l/a/key", "/l/b", "/l/c"].map(use));
  await expect(
    a.multi([
      { op: "delete", path: "/l/a/key" },
      { op: "check", path: "/none" },
    ]),
  ).rejects.toMatchObject({ index: 1 });
  await a.delete("/l/a/key");
  await a.delete("/l/a", { recursive: true });
  await expect(a.delete("/l/a")).rejects.toMatchObject(noNode);
  await expect(b.create("/l/a/child")).rejects.toMatchObject(noNode);
  await b.create("/l/b/child");
  expect(pathsIn(hub)).toEqual(["/l", "/l/b", "/l/b/child"]);
  await a.setAcl("/l", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  for (const write of [() => b.delete("/l/c"), () => b.create("/l/c/child")])
    await expect(write()).rejects.toMatchObject({ code: "NO_AUTH" });
});

it("[L5] the memory of swept folders is bounded, and part of a snapshot", {
  tags: "ci",
}, async () => {
  const { hub, use } = await twoClients();
  const pathOf = (key: number): string => `/l/${String(key).padEnd(250, "x")}`;
  for (let key = 0; key < 1_100; key++) await use(pathOf(key));
  const { tree } = hub.member();
  const [writer, loader] = [new SnapshotWriter(tree), new SnapshotLoader()];
  for (let piece = writer.piece(1e9); piece !== null; piece = writer.piece(1e9)) loader.add(piece);
  writer.close();
  const loaded = loader.finish();
  expect(digestOf(loaded)).toBe(digestOf(tree));
  expect([0, 600, 1_099].map((key) => loaded.sweptFolders!.has(pathOf(key)))).toEqual([
    false,
    true,
    true,
  ]);
});
