/** The client and the recipes refuse the mistakes of a program without types. */

import { type ClientPorts, Copse, type Guard, open } from "@copse/client";
import { localCache } from "@copse/client/cache";
import { asOf, forget } from "@copse/client/history";
import { openReader } from "@copse/client/reader";
import { liveValues } from "@copse/client/server";
import { writeSubtree } from "@copse/client/subtree";
import { barrier } from "@copse/recipes/barrier";
import { counter } from "@copse/recipes/counter";
import { schedule } from "@copse/recipes/cron";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { election, lead, observeLeader } from "@copse/recipes/election";
import { group } from "@copse/recipes/group";
import { lock, tryLock, withLock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { own, partitionOf } from "@copse/recipes/own";
import { persistentEphemeral } from "@copse/recipes/persistent-ephemeral";
import { presence } from "@copse/recipes/presence";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { rollout } from "@copse/recipes/rollout";
import { semaphore } from "@copse/recipes/semaphore";
import { services } from "@copse/recipes/service";
import { treeCache } from "@copse/recipes/tree-cache";
import { discardJob, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { linkTo } from "../../support/worker-clients.ts";

it("withLock needs no options", async () => {
  const copse = await new TestEnsemble().connect();
  expect(await withLock(copse, "/l", async ({ isHeld }) => isHeld)).toBe(true);
  expect(await copse.ephemerals("/")).toEqual([]);
});

it("swapped arguments get the right order", async () => {
  const copse = await new TestEnsemble().connect();
  const [run, options] = [async () => {}, {}] as [never, never];
  await expect(withLock(copse, "/l", run, options)).rejects.toThrow(
    "withLock(copse, path, options, fn)",
  );
  expect(() => own(copse, "/o", run, options)).toThrow("own(copse, path, options, fn)");
  expect(() => lead(copse, "/e", run, options)).toThrow("lead(copse, path, options, fn)");
  expect(() => lead(copse, "/e", options)).toThrow("lead(copse, path, options, fn)");
  expect(() => schedule(copse, "/c", "* * * * *", options, run)).toThrow(
    "expression, fn, options)",
  );
  expect(() => workQueue(copse, "/q").work(options, run)).toThrow("work(fn, options)");
});

it("an option that is undefined counts as missing", async () => {
  const copse = await new TestEnsemble().connect();
  expect((await lock(copse, "/a", { data: "", gone: undefined } as object)).isHeld).toBe(true);
});

const nothing = () => {};
const register = (copse: Copse, options = {}) =>
  services(copse).register("a", { url: "a" }, options);

it.each<[string, (copse: Copse) => unknown]>([
  ["BAD_ARGUMENTS", (copse) => schedule(copse, "/c", "daily", nothing)],
  ["count must be", (copse) => doubleBarrier(copse, "/b", { count: 0 })],
  ["stopMs must", (copse) => own(copse, "/o", { stopMs: -1 }, nothing)],
  ["stopMs must", (copse) => lead(copse, "/e", { stopMs: -1 }, nothing)],
  ["call lead(copse, path, fn)", (copse) => election(copse, "/e", nothing as never)],
  ["call lead(", (copse) => Reflect.apply(election, null, [copse, "/e", {}, nothing])],
  ["use for await", (copse) => observeLeader(copse, "/e", nothing as never)],
  ["steps must be rising", (copse) => rollout(copse, [], { steps: [50, 10] })],
  ["the hold must", (copse) => rollout(copse, [], { holdMs: 0 })],
  ["min must", (copse) => rollout(copse, [], { min: -1 })],
  ["the name of a job", (copse) => discardJob(copse, "/q", "")],
  ["keepMs must", (copse) => services(copse).discover("a", { keepMs: -1 })],
  ["checkMs must", (copse) => register(copse, { checkMs: 0 })],
  ["lingerMs must", async (copse) => (await register(copse)).leave({ lingerMs: -1 })],
  ["tryMs must", (copse) => services(copse).discover("a").call(nothing, { tryMs: 0 })],
  [
    "path must be a string",
    (copse) =>
      services(copse)
        .discover("a")
        .fetch({} as never),
  ],
  [
    "the discovery was closed",
    async (copse) => {
      const found = services(copse).discover("a");
      await found.close();
      await found.call(nothing);
    },
  ],
])("a call is refused: %s", async (message, call) => {
  await expect(new TestEnsemble().connect().then(call)).rejects.toThrow(message);
});

const untyped = (value: unknown) => value as never;

it.each<[string, (copse: Copse, path: string) => unknown]>([
  ...Object.entries({ lock, tryLock, readLock, writeLock, barrier, counter, group, treeCache }),
  ...Object.entries({ workQueue, persistentEphemeral }),
  ["withLock", (copse, path) => withLock(copse, path, async () => {})],
  ["multiLock", (copse, path) => multiLock(copse, [path])],
  ["semaphore", (copse, path) => semaphore(copse, path, { permits: 1 })],
  ["election", (copse, path) => election(copse, path).next()],
  ["lead", (copse, path) => lead(copse, path, nothing)],
  ["schedule", (copse, path) => schedule(copse, path, "* * * * *", nothing)],
  ["own", (copse, path) => own(copse, path, {}, nothing)],
  ["presence", (copse, path) => presence(copse, path, { user: 1 })],
  ["doubleBarrier", (copse, path) => doubleBarrier(copse, path, { count: 1 })],
  ["discardJob", (copse, path) => discardJob(copse, path, "a")],
  ["services", (copse, root) => services(copse, { root })],
])("%s needs a client and one path", async (name, recipe) => {
  const { copse, sent } = await linkTo(new TestEnsemble());
  const call = async (client: unknown, path: unknown) => recipe(untyped(client), untyped(path));
  await expect(call(copse, ["/locks/x", "/locks/y"])).rejects.toThrow("BAD_ARGUMENTS");
  for (const client of [Promise.resolve(copse), "/locks/x", undefined])
    await expect(call(client, "/x")).rejects.toThrow(`must be a client: ${name}(await connect`);
  expect(sent).toEqual([]);
});

it.each<[string, (copse: Copse) => unknown]>([
  ["multiLock(copse, paths)", (copse) => withLock(copse, untyped(["/x", "/y"]), async () => {})],
  ['multiLock(copse, ["', (copse) => multiLock(copse, untyped("/locks/x"))],
  ["withLock(copse, path, fn)", (copse) => lock(copse, "/l", untyped(nothing))],
  [
    "withLock(copse, path, options, fn)",
    (copse) => Reflect.apply(lock, null, [copse, "/l", {}, nothing]),
  ],
  [
    "takes no function",
    (copse) => Reflect.apply(semaphore, null, [copse, "/l", { permits: 1 }, nothing]),
  ],
  ["{ holdMs: 60_000 }", (copse) => lock(copse, "/l", untyped({ holdMs: "soon" }))],
  ["{ waitMs: 5_000 }", (copse) => lock(copse, "/l", untyped({ waitMs: "5s" }))],
  ["{ permits: 3 }", (copse) => semaphore(copse, "/l", untyped(undefined))],
  ["leaseMs must", (copse) => workQueue(copse, "/q", untyped({ leaseMs: "soon" })).work(nothing)],
  ["leaseMs must", (copse) => workQueue(copse, "/q", untyped({ leaseMs: "soon" })).take()],
  [
    "controller.signal",
    (copse) => copse.create("/a", "", untyped({ signal: new AbortController() })),
  ],
  ['create("/app', (copse) => copse.create(untyped(["/a"]))],
  ['set("/app', (copse) => copse.set(untyped(undefined), "")],
  ["JSON.stringify", (copse) => copse.set("/a", untyped({}))],
  ["for await", (copse) => copse.watch("/a", untyped(nothing))],
  ["multi([op, op])", (copse) => copse.multi(untyped({ op: "check", path: "/" }))],
  ["update needs a function", (copse) => copse.update("/a", untyped("text"))],
])("a call that can't work sends nothing, and shows %s", async (message, call) => {
  const { copse, sent } = await linkTo(new TestEnsemble());
  await expect((async () => call(copse))()).rejects.toThrow(message);
  await copse.sync();
  expect(sent).toEqual(["sync"]);
});

function openOffline(urls: string, clock: Copse["clock"]): Promise<void> {
  const transport = () => ({ send() {}, close() {} });
  return open(urls, { ports: { ...(clock as ClientPorts), transport } }).close();
}

it.each<[string, (copse: Copse) => unknown]>([
  ["{ version: 0 }", (copse) => copse.set("/", "", untyped(0))],
  ['no option "verison"', (copse) => copse.set("/", "", untyped({ verison: 0 }))],
  ["store.ready()", (copse) => copse.set("/", "", untyped({ version: copse.store("/").version }))],
  ["store.ready()", (copse) => copse.multi([untyped({ op: "delete", path: "/a", version: null })])],
  ["Did you mean acl?", (copse) => copse.create("/a", "", untyped({ acls: [] }))],
  ["Did you mean acl?", (copse) => copse.update("/a", () => "", untyped({ acls: [] }))],
  ["Did you mean ttl?", (copse) => copse.create("/a", "", untyped({ ttlMs: 5 }))],
  ["Did you mean ttl?", (copse) => copse.multi([untyped({ op: "create", path: "/a", ttlMs: 5 })])],
  ["ttl must be a number", (copse) => copse.create("/a", "", { ttl: Number.NaN })],
  ["ttl must be a number", (copse) => copse.create("/a", "", untyped({ ttl: "10s" }))],
  ['"keep"', (copse) => copse.revoke("token a:b", untyped({ keep: true }))],
  ['"dry"', (copse) => forget(copse, "/a", untyped({ dry: true }))],
  ['"default"', (copse) => copse.store("/a", untyped({ default: "" }))],
  ["keep or drop", (copse) => copse.store("/a", untyped({ whenDenied: "hide" }))],
  ["store(defineNode(path))", (copse) => copse.store("/a", untyped({ initial: {} }))],
  ['"users"', () => localCache(untyped({ users: "ann" }))],
  ['"token"', () => openReader("ws://a", untyped({ token: "x" }))],
  ['"cached"', () => liveValues("ws://a", untyped({ cached: true }))],
  ["fail or skip", (copse) => writeSubtree(copse, "/a", [], untyped({ conflict: "keep" }))],
  ["Did you mean sessionTimeoutMs?", () => open("ws://a", untyped({ sessionTimeout: 1 }))],
  ["Did you mean sessionTimeoutMs?", () => new Copse("ws://a", untyped({ timeoutMs: 1 }))],
  ["no chroot", ({ clock }) => openOffline("ws://a,ws://b/staging", clock)],
  ["Did you mean waitMs?", (copse) => lock(copse, "/l", untyped({ timeoutMs: 1 }))],
  ["It never waits", (copse) => tryLock(copse, "/l", untyped({ waitMs: 5 }))],
  ["connect has", (copse) => lock(copse, "/l", untyped({ sessionTimeoutMs: 5 }))],
  ["It has acl", (copse) => lock(copse, "/l", untyped({ releaseOnExit: true }))],
  ["session or connection", (copse) => lock(copse, "/l", untyped({ policy: "socket" }))],
  ["holdMs must", (copse) => lock(copse, "/l", { holdMs: Number.NaN })],
  ["holdMs must", (copse) => multiLock(copse, ["/l"], untyped({ holdMs: "2000" }))],
  ["stopMs must", (copse) => own(copse, "/o", untyped({ stopMs: "500" }), nothing)],
  ["timeZone is empty", (copse) => schedule(copse, "/c", "* * * * *", nothing, { timeZone: "" })],
  ["Did you mean delayMs?", (copse) => workQueue(copse, "/q").put("", untyped({ delay: 1 }))],
  ["work has attemptsMax", (copse) => workQueue(copse, "/q").put("", untyped({ attempts: 3 }))],
  ["a key must be a string", (copse) => workQueue(copse, "/q").put("", untyped({ key: 42 }))],
  ["String(id)", () => partitionOf(untyped(42), 16)],
  ["check its port", (copse) => services(copse).register("a", { url: "http://host:undefined" })],
])("a mistaken argument is a TypeError that says %s, and nothing is sent", async (advice, call) => {
  const { copse, sent } = await linkTo(new TestEnsemble());
  const error = await (async () => call(copse))().catch((thrown) => thrown);
  expect(error).toBeInstanceOf(TypeError);
  expect(`${error}`).toContain(advice);
  await copse.sync();
  expect(sent).toEqual(["sync"]);
});

it.each<[string, (copse: Copse) => Promise<unknown>]>([
  [
    "Did you mean lingerMs?",
    async (copse) => (await register(copse)).leave(untyped({ linger: 0 })),
  ],
  [
    "It has zone, triesMax",
    (copse) =>
      services(copse)
        .discover("a")
        .call(nothing, untyped({ tries: 1 })),
  ],
])("a mistaken option of a service says %s", async (advice, call) => {
  const hub = new TestEnsemble();
  await expect(hub.until(hub.connect().then(call))).rejects.toThrow(advice);
});

it.each<[string, (copse: Copse) => Promise<{ path: string; guard: Guard }>]>([
  ["an ephemeral", (copse) => persistentEphemeral(copse, "/e", "")],
  ["a group's member", (copse) => group(copse, "/g").join()],
  ["a registration", register],
])("%s as options guards the write", async (_, make) => {
  const copse = await new TestEnsemble().connect();
  const handle = await make(copse);
  await copse.update("/a", () => "guarded", handle);
  const deleted = copse.delete(handle.path);
  await expect(copse.set("/a", "late", handle)).rejects.toMatchObject({ code: "GUARD_FAILED" });
  await deleted;
});

it("a misspelled option beside a lock's fields is refused", async () => {
  const copse = await new TestEnsemble().connect();
  const options = untyped({ ...(await lock(copse, "/l")), verison: 0 });
  await expect(copse.set("/", "", options)).rejects.toThrow('no option "verison"');
});

it.each<[string, (copse: Copse) => unknown]>([
  ["no TTL", (copse) => copse.create("/a", "", { ttl: Number.POSITIVE_INFINITY })],
  ["URLs with paths", ({ clock }) => openOffline("ws://a/copse,ws://b/copse", clock)],
  ["a URL with /v1", ({ clock }) => openOffline("ws://a,ws://b/v1", clock)],
  ["a lock as options", async (copse) => copse.set("/", "", await lock(copse, "/l"))],
  ["several locks as options", async (copse) => copse.set("/", "", await multiLock(copse, ["/l"]))],
  ["a write lock as options", async (copse) => copse.set("/", "", await writeLock(copse, "/l"))],
  [
    "a job as options",
    async (copse) => {
      const queue = workQueue(copse, "/q");
      await queue.put("");
      await copse.set("/", "", await queue.take());
    },
  ],
  [
    "an ephemeral as options",
    async (copse) => copse.set("/", "", await persistentEphemeral(copse, "/e", "")),
  ],
  [
    "a group's member as options",
    async (copse) => copse.set("/", "", await group(copse, "/g").join()),
  ],
  [
    "a signal's name for leave",
    async (copse) => {
      const left = (await register(copse)).leave(untyped("SIGTERM"));
      await Promise.race([left, copse.sync()]);
    },
  ],
  ["a set of paths", (copse) => multiLock(copse, untyped(new Set(["/a", "/b"])))],
  ["a TTL for an update", (copse) => copse.update("/a", () => "", untyped({ ttl: 5 }))],
  ["an address without HTTP", (copse) => services(copse).register("a", { url: "db:5432" })],
])("a call with %s works", async (_, call) => {
  await expect(new TestEnsemble().connect().then(call)).resolves.not.toBeNull();
});

it("takes a signal of null for no signal, as fetch does", async () => {
  const copse = await new TestEnsemble().connect();
  const options = untyped({ signal: null, waitMs: 1_000 });
  expect((await lock(copse, "/a", options)).isHeld).toBe(true);
  expect((await multiLock(copse, ["/b"], options)).isHeld).toBe(true);
});

it.each<[string, (copse: Copse, waitMs: number) => Promise<unknown>]>([
  ["lock", (copse, waitMs) => lock(copse, "/l", { waitMs })],
  ["writeLock", (copse, waitMs) => writeLock(copse, "/l", { waitMs })],
  ["multiLock", (copse, waitMs) => multiLock(copse, [`/a${waitMs}`, "/l"], { waitMs })],
  ["semaphore", (copse, waitMs) => semaphore(copse, "/l", { permits: 1, waitMs })],
])("a timeout of %s names its caller, and its own client as the holder", async (_, take) => {
  const hub = new TestEnsemble();
  const [holder, other] = [await hub.connect(), await hub.connect()];
  await ((await take(other, 1)) as { close(): Promise<void> }).close();
  await take(holder, 1);
  async function chargeCard(copse: Copse, waitMs: number) {
    await take(copse, waitMs);
  }
  for (const waitMs of [0, 100])
    for (const copse of [holder, other]) {
      const error = await hub.until(chargeCard(copse, waitMs)).catch((thrown) => thrown);
      expect(error.stack).toContain("chargeCard");
      expect(error.message.includes("this client itself holds")).toBe(copse === holder);
    }
});

it("an array of one path is that lock, also for a waiter", async () => {
  const hub = new TestEnsemble();
  const first = await lock(await hub.connect(), "/l");
  const waiting = lock(await hub.connect(), untyped(["/l"]), { waitMs: 1_000 });
  hub.after(100, first.close);
  expect((await hub.until(waiting)).path).toBe("/l/lock-0000000001");
});

it("a BigInt counts as its number", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/a");
  const set = () => copse.set("/a", "x", { version: BigInt(0) as never });
  expect((await set()).version).toBe(1);
  await expect(set()).rejects.toMatchObject({ code: "BAD_VERSION" });
});

it("an `auth` that returns a bare token gets the right shape", async () => {
  const hub = new TestEnsemble();
  const copse = hub.client({ auth: () => "token" as never });
  await expect(hub.until(copse.connected(undefined, 100))).rejects.toThrow("auth must return [");
});

it("NaN is no point in the history", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/copse/history/a", "{}", { parents: true });
  const { stat } = await copse.create("/a", "old");
  await copse.set("/a", "new");
  await forget(copse, "/a", { until: Number.NaN }).catch(nothing);
  expect((await asOf(copse, "/a", stat.mzxid)).get("/a")?.data).toBe("old");
  await expect(asOf(copse, "/a", Number.NaN)).rejects.toThrow("NO_HISTORY");
});

it("a credential may have an id of its own", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const credential = { id: "ann", scheme: "super", credential: "secret" } as const;
  await hub.until(copse.auth(credential, { timeoutMs: 500 }));
  expect(hub.connections).toBe(1);
});

it("NaN is refused where it would mean no condition or no limit", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/a", "old");
  const version = Number.NaN;
  for (const call of [
    () => copse.set("/a", "new", { version }),
    () => copse.delete("/a", { version }),
    () => copse.multi([{ op: "check", path: "/a", version }]),
  ])
    await expect(call()).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
  await expect(copse.update("/a", () => "new", { version })).rejects.toThrow();
  expect((await copse.get("/a")).data).toBe("old");
  expect(() => open("ws://a", { sessionTimeoutMs: Number.NaN })).toThrow("sessionTimeoutMs");
});
