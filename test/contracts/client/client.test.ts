/** The client works with the product's member in simulated time, also on bad networks. */
import { type Copse, CopseError, defineNode, isCopseError, liveStore } from "@copse/client";
import { edit } from "@copse/client/immer";
import { subscribers } from "@copse/client/subscribers";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { election } from "@copse/recipes/election";
import { lock, tryLock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble, testEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, ghosts, quiet } from "../../support/recipe-clients.ts";
import { settled } from "../../support/settled.ts";
import { linkTo, pathsIn } from "../../support/worker-clients.ts";

async function twoClients() {
  const hub = new TestEnsemble();
  const [a, b] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const use = async (path: string): Promise<void> => (await lock(a, path)).close();
  return { hub, a, b, use };
}

describe("the server's limits", () => {
  it("apply to each request: one that is too large fails, and the others continue", {
    tags: "ci",
  }, async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await expect(copse.create("/x", "x".repeat(3_000_000))).rejects.toMatchObject({
      code: "TOO_LARGE",
      outcome: "none",
    });
    await expect(copse.create("/x", "x".repeat(1_500_000))).rejects.toMatchObject({
      code: "TOO_LARGE",
    });
    hub.dropConnections();
    const creates = Array.from({ length: 5 }, (_, at) =>
      copse.create(`/large-${at}`, "é".repeat(450_000)),
    );
    await hub.until(Promise.all(creates));
    expect(hub.connections).toBe(2);
  });

  it("accept text and bytes as data, and nothing else", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/data", new Uint8Array([0, 255]));
    expect((await copse.get("/data")).bytes).toEqual(new Uint8Array([0, 255]));
    await copse.set("/data", "kept");
    for (const given of [{ theme: "dark" }, 7, true, new ArrayBuffer(2), ["x"]]) {
      const data = given as unknown as string;
      await expect(copse.set("/data", data)).rejects.toThrow(TypeError);
      const ops = [{ op: "set", path: "/data", data }] as const;
      await expect(copse.multi(ops)).rejects.toThrow(TypeError);
    }
    expect((await copse.get("/data")).data).toBe("kept");
  });

  it("apply to unanswered requests, also while watches and subscriptions are restored", async () => {
    const hub = new TestEnsemble({ limits: { requests: 20 } });
    const copse = await hub.connect();
    await hub.until(
      Promise.all(Array.from({ length: 300 }, (_, at) => copse.create(`/n${at}`, "x"))),
    );
    const stops = Array.from({ length: 50 }, (_, at) => copse.store(`/n${at}`).subscribe(() => {}));
    void copse.watch("/n1").next();
    await copse.sync();
    hub.dropConnections();
    await hub.until(copse.sync());
    // The client itself watches the ensemble's configuration.
    expect([
      hub.connections,
      hub.member().figures.subscriptions,
      hub.member().figures.watches,
    ]).toEqual([2, 50, 2]);
    for (const stop of stops) stop();
    await copse.sync();
    expect(hub.member().figures.subscriptions).toBe(0);
  });
});

describe("subscriptions", () => {
  it("that end during a lost connection end no others", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const names = ["/a", "/b", "/c"];
    for (const name of names) await copse.create(name, "0");
    const stores = names.map((name) => copse.store(name));
    const stops = stores.map((store) => store.subscribe(() => {}));
    await copse.sync();
    hub.dropConnections();
    stops[0]!();
    await hub.until(copse.set("/b", "1"));
    await copse.set("/c", "1");
    await copse.sync();
    expect(stores.map((store) => store.get())).toEqual(["0", "1", "1"]);
    expect(hub.member().figures.subscriptions).toBe(2);
  });

  it("share one on the server, and a listener that throws affects no other", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/s", "0");
    const thrown: unknown[] = [];
    const before = process.listeners("uncaughtException");
    process.removeAllListeners("uncaughtException");
    process.on("uncaughtException", (error) => thrown.push(error));
    const seen: string[] = [];
    const stop = [
      copse.observe(
        "/s",
        {},
        {
          state: () => {
            throw new Error("listener");
          },
          changes: () => {},
          failed: () => {},
        },
      ),
      copse.store("/s").subscribe((value) => seen.push(value)),
    ];
    const got = copse.get("/s");
    expect((await got).data).toBe("0");
    await copse.set("/s", "1");
    await copse.sync();
    await settled();
    process.removeAllListeners("uncaughtException");
    for (const listener of before) process.on("uncaughtException", listener);
    expect([seen[seen.length - 1], hub.member().figures.subscriptions]).toEqual(["1", 1]);
    expect(thrown).toMatchObject([{ message: "listener" }]);
    for (const end of stop) end();
  });

  it("of another source can answer at once, also if nobody but `ready` waits", async () => {
    let running = 0;
    const store = liveStore("before", ({ live }) => {
      running++;
      live("now");
      return () => void running--;
    });
    store.subscribe(() => {})();
    expect([store.get(), running]).toEqual(["now", 0]);
    for (let time = 0; time < 2; time++) await store.ready();
    expect(running).toBe(1);
  });

  it("and watches end with the client, and report another cluster", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 9_000, allowClusterChange: true });
    await copse.create("/s", "old");
    const store = copse.store("/s");
    store.subscribe(() => {});
    const watch = copse.watch("/s");
    const changes = copse.changes("/s");
    await copse.sync();
    hub.restart({ wiped: true });
    await hub.advance(10_000);
    expect(copse.state).toBe("connected");
    expect((await watch.next()).value).toMatchObject({ event: "resync", path: "/s" });
    await copse.create("/s", "new");
    await copse.sync();
    expect((await watch.next()).value).toMatchObject({ event: "created", path: "/s" });
    expect(store.get()).toBe("new");
    const kinds = [(await changes.next()).value?.kind, (await changes.next()).value?.kind];
    expect(kinds).toEqual(["resync", "created"]);
    const ends = [watch.next(), changes.next()];
    await copse.close();
    expect(await Promise.all(ends)).toEqual([
      { value: undefined, done: true },
      { value: undefined, done: true },
    ]);
  });
});

describe("writes", () => {
  it("made while the session ends happen once", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 3_000 });
    await copse.create("/q");
    const created: Promise<{ path: string }>[] = [];
    copse.onState((state) => {
      if (state === "expired") created.push(copse.create("/q/job-", null, { sequential: true }));
    });
    hub.freeze(2_500);
    await hub.advance(5_000);
    expect((await hub.until(Promise.all(created))).map(({ path }) => path)).toEqual([
      "/q/job-0000000000",
    ]);
    expect((await copse.children("/q")).children).toHaveLength(1);
  });

  it("can be aborted, and the session continues", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 30_000 });
    hub.cutOff();
    const late = copse.create("/late", null, { timeoutMs: 500 }).catch((error: unknown) => error);
    const controller = new AbortController();
    const aborted = copse
      .create("/aborted", null, { signal: controller.signal })
      .catch((error: unknown) => error);
    await hub.advance(600);
    controller.abort(new Error("enough"));
    expect(isCopseError(await late, "TIMEOUT")).toBe(true);
    expect(await late).toMatchObject({ outcome: "unknown", retryable: true });
    expect(await aborted).toMatchObject({ message: "enough" });
    hub.heal();
    await hub.until(copse.create("/next"));
    expect((await copse.children("/")).children).toEqual(["aborted", "copse", "late", "next"]);
  });

  it("by update are repeated until no other client has written in between", async () => {
    const hub = new TestEnsemble();
    const clients = await Promise.all([1, 2, 3].map(() => hub.connect()));
    const rounds = clients.flatMap((copse) =>
      Array.from({ length: 10 }, () =>
        copse.update("/counter", (value) => String(Number(value ?? 0) + 1)),
      ),
    );
    await hub.until(Promise.all(rounds));
    expect((await clients[0]!.get("/counter")).data).toBe("30");
  });
});

describe("znodes that are deleted automatically", () => {
  it("are containers and TTL znodes without children, after their time", {
    tags: "ci",
  }, async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/used", null, { container: true });
    await copse.create("/used/child");
    await copse.create("/unused", null, { container: true });
    await copse.create("/ttl", "x", { ttl: 90_000 });
    await copse.create("/ttl-parent", null, { ttl: 1_000 });
    await copse.create("/ttl-parent/child");
    const names = async (): Promise<string[]> =>
      (await copse.children("/")).children.filter((name) => name !== "copse");
    await hub.advance(70_000);
    expect(await names()).toEqual(["ttl", "ttl-parent", "unused", "used"]);
    await copse.set("/ttl", "renewed");
    await copse.delete("/used/child");
    await hub.advance(61_000);
    expect(await names()).toEqual(["ttl", "ttl-parent", "unused"]);
    await hub.advance(61_000);
    expect(await names()).toEqual(["ttl-parent", "unused"]);
    await copse.delete("/ttl-parent/child");
    await hub.advance(61_000);
    expect(await names()).toEqual(["unused"]);
    await hub.advance(120_000);
    expect(await names()).toEqual([]);
  });
});

describe("drafts", () => {
  it("of immer are updates like any other", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const Web = defineNode<{ limit: number; tags: string[] }>("/web");
    await copse.create("/web", '{"limit":1,"tags":["a"]}');
    const store = copse.store(Web);
    store.subscribe(() => {});
    await copse.sync();
    const before = store.get();
    const { value } = await copse.update(
      Web,
      edit((draft) => void draft.tags.push("b")),
    );
    await copse.sync();
    expect([value, store.get(), before]).toEqual([
      { limit: 1, tags: ["a", "b"] },
      { limit: 1, tags: ["a", "b"] },
      { limit: 1, tags: ["a"] },
    ]);
  });

  it("and stores keep the last good value if a schema refuses a new one", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const schema = {
      "~standard": {
        version: 1 as const,
        vendor: "test",
        validate: (value: unknown) =>
          typeof value === "number" ? { value } : { issues: [{ message: "not a number" }] },
      },
    };
    const Limit = defineNode<number>("/limit", schema);
    await copse.create("/limit", "1");
    const store = copse.store(Limit, { initial: 0 });
    store.subscribe(() => {});
    await store.ready();
    await copse.set("/limit", '"x"');
    await copse.sync();
    expect([store.get(), store.error?.code, store.error?.issues]).toEqual([
      1,
      "SCHEMA",
      [{ message: "not a number" }],
    ]);
    await expect(copse.update(Limit, () => 2)).rejects.toMatchObject({ code: "SCHEMA" });
    await copse.set("/limit", "3");
    await copse.sync();
    expect([store.get(), store.error]).toEqual([3, null]);
    await copse.delete("/limit");
    await copse.sync();
    expect([store.get(), store.status]).toEqual([0, "missing"]);
  });
});

describe("locks and elections", () => {
  it("leave no znode when they are aborted at any moment", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const held = await lock(other, "/l");
    for (let turns = 0; turns < 12; turns++) {
      const controller = new AbortController();
      const waiting = lock(copse, "/l", { signal: controller.signal }).catch(
        (error: unknown) => error,
      );
      for (let turn = 0; turn < turns; turn++)
        await new Promise((resolve) => setImmediate(resolve));
      controller.abort(new Error("given up"));
      expect(await waiting).toMatchObject({ message: "given up" });
    }
    expect(await tryLock(copse, "/l")).toBeNull();
    await copse.sync();
    expect((await other.children("/l")).children).toHaveLength(1);
    await held.close();
    const mine = await tryLock(copse, "/l");
    expect(mine?.token).toBeGreaterThan(held.token);
    expect(held.signal.aborted).toBe(true);
  });

  it("are free when any call of close returns, whichever it is", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const queue = workQueue(copse, "/q");
    await queue.put("a");
    const kinds = [
      () => lock(copse, "/l"),
      () => multiLock(copse, ["/m", "/n"]),
      () => queue.take(),
    ];
    for (const acquire of kinds) {
      const held = await acquire();
      const first = held.close();
      await held.close();
      expect(["/l", "/m", "/n", "/q/leases"].flatMap((path) => ghosts(hub, path))).toEqual([]);
      await first;
    }
  });

  it("leave the queue if the client may not read it", async () => {
    const hub = new TestEnsemble();
    const [admin, copse] = [await hub.connect(), await hub.connect()];
    const acl = [{ scheme: "world", id: "anyone", perms: ["create", "delete"] }] as const;
    await admin.create("/l", null, { acl });
    await expect(lock(copse, "/l", { acl })).rejects.toMatchObject({ code: "NO_AUTH" });
    await quiet([copse]);
    await hub.advance(1_000);
    expect(ghosts(hub, "/l")).toEqual([]);
  });

  it("give their ACL to the parent, also if the server is busy at first", async () => {
    const hub = new TestEnsemble();
    const copse = busyAtFirst(await hub.connect());
    const acl = [{ scheme: "world", id: "anyone", perms: ["read", "create", "delete"] }] as const;
    const locked = lock(copse, "/closed", { acl });
    await hub.advance(1_000);
    await locked;
    expect((await copse.getAcl("/closed")).acl).toEqual(acl);
  });

  it("wake one waiter for each release, in order", async () => {
    const hub = new TestEnsemble();
    const clients = await Promise.all(Array.from({ length: 20 }, () => hub.connect()));
    const order: number[] = [];
    const all = clients.map(async (copse, at) => {
      const held = await lock(copse, "/fair");
      order.push(at);
      await held.close();
    });
    await Promise.all(all);
    expect(order).toEqual([...order].sort((a, b) => a - b));
    await clients[0]!.sync();
    // Only the clients' own watches on the ensemble's configuration are left.
    expect(hub.member().figures.watches).toBe(clients.length);
  });

  it("wake only one waiter for a release, however many there are", { tags: "ci" }, async () => {
    const hub = new TestEnsemble();
    const clients = await Promise.all(Array.from({ length: 10 }, () => hub.connect()));
    const first = await lock(clients[0]!, "/herd");
    const waiting = Array.from({ length: 1_000 }, (_, at) =>
      lock(clients[at % clients.length]!, "/herd"),
    );
    for (const copse of clients) await copse.sync();
    await settled();
    const looks = (): number => hub.member().figures.requests.get("children") ?? 0;
    const before = looks();
    await first.close();
    const second = await waiting[0]!;
    for (const copse of clients) await copse.sync();
    await settled();
    expect(looks() - before).toBe(0);
    expect(second.token).toBeGreaterThan(first.token);
    expect(hub.member().tree.find("/herd")?.numChildren).toBe(1_000);
  });

  it("end when another client deletes their znode", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const held = await lock(copse, "/l");
    await (await hub.connect()).delete(held.path);
    await copse.sync();
    await settled();
    expect(held.signal.aborted).toBe(true);
    await expect(copse.set("/l", "x", { guard: held.guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
  });

  it("pass from leader to leader, and a candidate can withdraw without a connection", async () => {
    const hub = new TestEnsemble();
    const [first, second] = [await hub.connect(), await hub.connect({ sessionTimeoutMs: 9_000 })];
    const terms = election(first, "/e", { data: "first" });
    const term = (await terms.next()).value!;
    const controller = new AbortController();
    const candidate = election(second, "/e", { data: "second", signal: controller.signal });
    const won = candidate.next();
    await settled();
    await term.resign();
    const next = (await won).value!;
    expect(next.token).toBeGreaterThan(term.token);
    expect(term.signal.aborted).toBe(true);
    await terms.return();
    hub.cutOff();
    await hub.advance(20_000);
    expect(next.signal.aborted).toBe(true);
    const again = candidate.next();
    await hub.advance(100);
    controller.abort();
    expect((await hub.until(again)).done).toBe(true);
    expect(second.state).not.toBe("closed");
  });
});

describe("a watch that is set before the client is connected", () => {
  it("sees later events, and nothing older", async () => {
    const hub = new TestEnsemble();
    const other = await hub.connect();
    await other.create("/old");
    const copse = hub.client();
    const events = copse.watch("/", { mode: "recursive" });
    const next = events.next();
    await hub.until(copse.connected());
    await copse.sync();
    await other.create("/new");
    expect((await next).value).toMatchObject({ event: "created", path: "/new" });
  });
});

/** Each `create` of a new path is throttled once. */
function busyAtFirst(copse: Copse): Copse {
  const create = copse.create.bind(copse);
  const known = new Set<string>();
  const busyCreate = async (...[path, ...given]: Parameters<typeof create>) => {
    if (known.has(path)) return create(path, ...given);
    known.add(path);
    throw new CopseError("THROTTLED", "too many requests");
  };
  return Object.assign(copse, { create: busyCreate });
}

describe("a busy server", () => {
  it("delays a worker and a double barrier, and ends neither", async () => {
    const hub = new TestEnsemble();
    const [busy, copse] = [busyAtFirst(await hub.connect()), await hub.connect()];
    const taken = workQueue(busy, "/queue").take();
    const entered = doubleBarrier(busy, "/double", { count: 1 });
    await hub.advance(1_000);
    await workQueue(copse, "/queue").put("job");
    await hub.advance(1_000);
    expect((await taken).data).toBe("job");
    await entered;
  });
});

describe("a call that is aborted", () => {
  it("before it was sent is never executed, and reports so", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    hub.cutOff(copse);
    hub.dropConnections(copse);
    await hub.advance(20_000);
    expect(copse.state).not.toBe("connected");
    const late = copse.create("/late", null, { timeoutMs: 100 }).catch((error: unknown) => error);
    const controller = new AbortController();
    const aborted = copse
      .create("/aborted", null, { signal: controller.signal })
      .catch((error: unknown) => error);
    await hub.advance(200);
    controller.abort(new Error("enough"));
    expect(await late).toMatchObject({ code: "TIMEOUT", outcome: "none" });
    expect(await aborted).toMatchObject({ message: "enough" });
    hub.heal();
    await hub.until(copse.connected());
    expect(await copse.exists("/late")).toBeNull();
    expect(await copse.exists("/aborted")).toBeNull();
  });

  it("frees its place, and a reconnect still restores subscriptions", {
    tags: "full",
  }, async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect({ sessionTimeoutMs: 4_000 });
    await copse.create("/a", "1");
    const store = copse.store("/a");
    store.subscribe(() => {});
    await store.ready();
    hub.cutOff(copse);
    hub.dropConnections(copse);
    await hub.advance(8_000);
    const calls = Array.from({ length: 100_000 }, () =>
      copse.get("/a").catch((error: unknown) => error),
    );
    await expect(copse.get("/a")).rejects.toMatchObject({ code: "OVERLOADED" });
    hub.heal();
    await hub.until(copse.connected());
    await hub.until(Promise.all(calls));
    await copse.set("/a", "2");
    expect(store.get()).toBe("2");
  });
});

describe("without a quorum for longer than an election", () => {
  it("live values, locks and leases continue in the same session", async () => {
    const ensemble = await testEnsemble({ members: 3 });
    const copse = await ensemble.connect({ sessionTimeoutMs: 60_000 });
    const { sessionId } = copse;
    await copse.create("/value", "1");
    const queue = workQueue(copse, "/q", { leaseMs: 20_000 });
    await queue.put("job");
    // These start after a write that can't be committed.
    ensemble.partition(...ensemble.members.map((one) => [one]));
    const stuck = copse.set("/value", "2");
    const store = copse.store("/value");
    store.subscribe(() => {});
    const taken = queue.take();
    const held = lock(copse, "/lock");
    await ensemble.advance(10_000);
    expect([copse.state, store.status, store.error]).toEqual(["suspended", "waiting", null]);
    ensemble.heal();
    await ensemble.until(Promise.all([stuck, taken, held, store.ready()]));
    expect([copse.sessionId, store.status, store.get()]).toEqual([sessionId, "live", "2"]);
    const job = await taken;
    const place = await held;
    await (await ensemble.connect()).delete(place.path);
    await ensemble.advance(25_000);
    expect(place.signal.aborted).toBe(true);
    expect(job.signal.reason).toMatchObject({ code: "TIMEOUT" });
    await ensemble.close();
  });
});

describe("a wait", () => {
  it("ends on time without any connection", async () => {
    const hub = new TestEnsemble();
    const copse = hub.client();
    hub.cutOff(copse);
    const waits = [
      workQueue(copse, "/q").take({ waitMs: 500 }),
      doubleBarrier(copse, "/db", { count: 2, waitMs: 500 }),
    ];
    const errors = Promise.all(waits.map((wait) => wait.catch((error: unknown) => error)));
    expect(await hub.until(errors)).toMatchObject([{ code: "TIMEOUT" }, { code: "TIMEOUT" }]);
    const aborted = tryLock(copse, "/l", { signal: AbortSignal.abort(new Error("enough")) });
    await expect(aborted).rejects.toThrow("enough");
    hub.heal();
    await hub.until(copse.connected());
    await hub.advance(5_000);
    expect([ghosts(hub, "/q"), ghosts(hub, "/db")]).toEqual([[], []]);
  });

  it("of a closed client ends", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const open = copse.store("/x");
    const ready = open.ready().catch((error: unknown) => error);
    await copse.close();
    expect((await copse.watch("/x").next()).done).toBe(true);
    expect((await copse.changes("/x").next()).done).toBe(true);
    await expect(copse.store("/x").ready()).rejects.toBeInstanceOf(CopseError);
    expect(await ready).toSatisfy((seen) => seen === undefined || seen instanceof CopseError);
  });

  it("for a watch fails if the server refuses the watch", async () => {
    const hub = new TestEnsemble({ limits: { watches: 3 } });
    const copse = await hub.connect();
    // The client itself watches the ensemble's configuration.
    const streams = ["/a", "/b", "/c"].map((path) => copse.watch(path));
    await expect(streams[2]!.next()).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
    const barred = hub.until(doubleBarrier(copse, "/db", { count: 2, waitMs: 1_000 }));
    await expect(barred).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
  });
});

it("close sends the calls of its tick at once, and answers those with a lock's signal", async () => {
  const hub = new TestEnsemble();
  const { copse, sent } = await linkTo(hub);
  const { signal } = await lock(copse, "/l");
  const calls = ["/a", "/b", "/c"].map((path) => copse.create(path, "", { signal }));
  const closed = copse.close();
  expect([signal.aborted, sent.slice(1, 4), sent.at(-1)]).toEqual([
    true,
    ["create", "create", "create"],
    "close",
  ]);
  await Promise.all([...calls, closed]);
  expect(pathsIn(hub)).toEqual(["/a", "/b", "/c"]);
});

it("a recursive delete above its own lock cancels neither itself nor earlier calls", async () => {
  const { hub, a } = await twoClients();
  const { signal, guard } = await lock(a, "/order/7/lock");
  const terms = { signal, guard };
  await Promise.all([
    a.create("/a", "", terms),
    a.create("/b", "", terms),
    a.delete("/order", { ...terms, recursive: true }),
  ]);
  await expect(a.create("/c", "", { signal })).rejects.toBe(signal.reason);
  expect(pathsIn(hub)).toEqual(["/a", "/b"]);
});

it("[U11] a brief subscription has only czxids and owners, beside a whole one", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const top = await copse.create("/a", "data");
  const follow = (brief: boolean) => {
    const stats: unknown[] = [];
    copse.observe(
      "/a",
      { scope: "tree", brief },
      {
        state: (znodes) => stats.push(znodes.get("/a")!.stat),
        changes: (changes) => stats.push(...changes.map(({ stat }) => stat)),
        failed: (error) => stats.push(error),
      },
    );
    return stats;
  };
  const [brief, whole] = [follow(true), follow(false)];
  const { stat } = await copse.create("/a/b", null, { ephemeral: true });
  await hub.advance(0);
  expect(brief).toMatchObject([
    { czxid: top.stat.czxid, mtime: 0, ephemeralOwner: null },
    { czxid: stat.czxid, mtime: 0, ephemeralOwner: copse.sessionId },
  ]);
  expect(whole).toMatchObject([top.stat, stat, { numChildren: 1 }]);
});

it("a child without data never shows the data of its parent", async () => {
  const hub = new TestEnsemble({ limits: { historyChanges: 2 } });
  const copse = await hub.connect();
  await copse.multi([
    { op: "create", path: "/a", data: "top" },
    { op: "create", path: "/a/b" },
  ]);
  const states: unknown[] = [];
  copse.observe(
    "/a",
    { scope: "tree" },
    {
      state: (znodes) => states.push([...znodes.values()].map(({ data }) => data)),
      changes: () => {},
      failed: () => {},
    },
  );
  await copse.sync();
  const other = await hub.connect();
  hub.cutOff(copse);
  for (let at = 0; at < 10; at++) await other.create(`/other-${at}`);
  hub.dropConnections(copse);
  hub.heal();
  await hub.advance(1_000);
  expect(states).toEqual(Array(2).fill(["top", null]));
});

it("overlapping watches get a missed event once", async () => {
  const { hub, a, b } = await twoClients();
  const loops = [a.watch("/a"), a.watch("/", { mode: "recursive" })];
  await a.sync();
  hub.cutOff(a);
  await b.create("/a");
  await b.delete("/a");
  hub.dropConnections(a);
  hub.heal();
  await hub.advance(1_000);
  await a.close();
  for (const loop of loops) {
    const events: string[] = [];
    for await (const { event } of loop) events.push(event);
    expect(events).toEqual(["created", "deleted"]);
  }
});

it("an observer that joins amid changes gets the state first", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/a");
  const heard: string[] = [];
  const observe = (state: () => unknown, changes: () => unknown) =>
    copse.observe("/a", {}, { state, changes, failed: () => {} });
  const note = (what: string) => () => heard.push(what);
  const stop = observe(note("first"), () => {
    observe(note("state"), note("change"));
    stop();
  });
  await copse.sync();
  await Promise.all(["1", "2", "3"].map((data) => copse.set("/a", data)));
  expect(heard).toEqual(["first", "state", "change", "change"]);
});

it("a store that has failed doesn't make its client count as behind", async () => {
  const hub = new TestEnsemble({ limits: { subscriptions: 1 } });
  const [copse, operator] = [await hub.connect(), await hub.connect()];
  await copse.create("/a", "x");
  const stop = copse.store("/b").subscribe(() => {});
  const store = copse.store("/a");
  await expect(copse.store("/a").ready()).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
  stop();
  store.subscribe(() => {});
  await store.ready();
  expect(await hub.until(subscribers(operator, "/a"))).toMatchObject({ current: 1, behind: 0 });
});

it("a listener hears nothing after another listener has ended it", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const heard: string[] = [];
  const store = copse.store("/a");
  store.subscribe((text) => text && stop());
  const stop: () => void = store.subscribe((text) => text && heard.push(text));
  await copse.create("/a", "x");
  copse.onState((state) => state === "suspended" && copse.close());
  copse.onState((state) => heard.push(state));
  hub.dropConnections();
  await hub.advance(0);
  expect(heard).toEqual(["closed"]);
});
