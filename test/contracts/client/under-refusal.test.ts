/** Followers and calls while the hub refuses them, and afterwards. No session is ended to help. */
import type { Copse, Store } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { carrySubtree } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { group } from "@copse/recipes/group";
import { lock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { ownerOf } from "@copse/recipes/own";
import { persistentEphemeral } from "@copse/recipes/persistent-ephemeral";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { rollout } from "@copse/recipes/rollout";
import { semaphore } from "@copse/recipes/semaphore";
import { services } from "@copse/recipes/service";
import { treeCache } from "@copse/recipes/tree-cache";
import { workQueue } from "@copse/recipes/work-queue";
import { type TestEnsembleOptions, testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import { ghosts, peek } from "../../support/recipe-clients.ts";
import { grantOnly } from "../under-failure/rules.ts";

const ignore = (): void => {};
const tokenAt = (iat = 1e12): string => JSON.stringify({ sub: "app", iat, exp: 1.001e12 });
const token = tokenAt();

async function world(options: TestEnsembleOptions = {}) {
  const hub = await testEnsemble(options);
  onTestFinished(() => hub.close());
  const admin = await hub.connect({ auth: () => [{ scheme: "super", credential: "secret" }] });
  await admin.create("/app", "old");
  const grant = async (subject: string, ms = 2_000): Promise<void> => {
    await grantOnly(admin, subject);
    await hub.advance(ms);
  };
  return { hub, admin, grant, copse: await hub.connect({ token }) };
}

const followers: Record<string, (copse: Copse) => Store<unknown>> = {
  group: (copse) => group(copse, "/app/owners/key").members,
  treeCache: (copse) => treeCache(copse, "/app"),
  ownerOf: (copse) => ownerOf(copse, "/app", "key"),
  discover: (copse) =>
    services(copse, { root: "/app/owners" }).discover("key", { onError: ignore }).instances,
};

it.each(Object.entries(followers))(
  "X11: %s is denied by a rule, and recovers",
  async (_, follow) => {
    const { hub, admin, copse, grant } = await world();
    const held = await lock(admin, "/app/owners/key", { data: '{"url":"a"}' });
    const begin = async (client: Copse): Promise<Store<unknown>> => {
      const store = follow(client);
      store.subscribe(ignore);
      await hub.advance(10);
      return store;
    };
    const old = await begin(copse);
    const last = old.get();
    await grant("other");
    await admin.set(held.path, '{"url":"b"}');
    const late = await begin(await hub.connect({ token }));
    for (const store of [old, late])
      expect([store.status, store.error?.code]).toEqual(["denied", "NO_AUTH"]);
    expect(old.get()).toBe(last);
    await grant("app");
    const fresh = await begin(admin);
    for (const store of [old, late])
      expect([store.status, store.get()]).toEqual(["live", fresh.get()]);
  },
);

const holders: Record<string, (copse: Copse) => Promise<{ close(): Promise<void> }>> = {
  lock: (copse) => lock(copse, "/app/a"),
  readLock: (copse) => readLock(copse, "/app/a"),
  writeLock: (copse) => writeLock(copse, "/app/a"),
  multiLock: (copse) => multiLock(copse, ["/app/a", "/app/b"]),
  semaphore: (copse) => semaphore(copse, "/app/a", { permits: 1 }),
  doubleBarrier: (copse) => doubleBarrier(copse, "/app/a", { count: 1 }),
  take: (copse) =>
    workQueue(copse, "/app/a")
      .put("job")
      .then(() => workQueue(copse, "/app/a").take()),
};

it.each(Object.entries(holders))("X12: %s repeats a refused release", async (_, hold) => {
  const { hub, copse, grant } = await world();
  const held = await hub.until(hold(copse));
  await grant("other");
  await expect(hub.until(held.close())).rejects.toMatchObject({ code: "NO_AUTH" });
  await hub.advance(1_000);
  await grant("app");
  expect(ghosts(hub, "/app")).toEqual([]);
  await hub.until(held.close());
});

it("X12: a waiter and a rollout that end during a refusal leave nothing", async () => {
  const { hub, admin, copse, grant } = await world();
  const held = await lock(admin, "/app/a");
  const stop = new AbortController();
  lock(copse, "/app/a", { signal: stop.signal }).catch(ignore);
  rollout(copse, [{ path: "/app", data: "new" }], { min: 0, signal: stop.signal }).catch(ignore);
  await hub.advance(3_000);
  expect(ghosts(hub, "/copse")).toHaveLength(2);
  await grant("other", 0);
  stop.abort();
  await hub.advance(1_000);
  await grant("app");
  expect(ghosts(hub, "/app").concat(ghosts(hub, "/copse"))).toEqual([held.path]);
});

it("X2: a waiter whose turn comes during a refusal gets the lock", async () => {
  const { hub, admin, copse, grant } = await world();
  const held = await lock(admin, "/app/a");
  const next = peek(lock(copse, "/app/a"));
  await hub.advance(10);
  await grant("other");
  await held.close();
  await grant("app");
  expect(next()?.isHeld).toBe(true);
});

it("X12: a repeated deletion spares a successor of the same session", async () => {
  const { hub, admin, copse, grant } = await world();
  const first = await persistentEphemeral(copse, "/app/a");
  await grant("other");
  await hub.until(first.close());
  await admin.delete("/app/a");
  await grant("app", 0);
  await copse.create("/app/a", null, { ephemeral: true });
  // Without the permission to read, no guard tells the two apart.
  await admin.setAcl("/app/a", [{ scheme: "world", id: "anyone", perms: ["write"] }]);
  await hub.advance(20_000);
  expect(ghosts(hub, "/app")).toEqual(["/app/a"]);
});

it.each(["quota http://a", "quota http://10.0.0.7:80", "rule http://a", "abort http://a"])(
  "D7: callers forget an instance that ends: %s",
  async (words) => {
    const [cause, url] = words.split(" ") as [string, string];
    const { hub, admin, copse, grant } = await world();
    const found = services(admin, { root: "/app" }).discover("pay");
    const stop = new AbortController();
    if (cause === "abort")
      group(copse, "/app/pay").members.subscribe(({ length }) => length > 0 && stop.abort());
    const self = await services(copse, { root: "/app" })
      .register("pay", { url }, { signal: stop.signal })
      .catch(() => null);
    expect(self === null).toBe(cause === "abort");
    if (cause === "quota") await admin.create("/copse/quota/app", '{"bytes":1}', { parents: true });
    if (cause === "rule") await grant("other");
    if (self) await hub.until(self.close());
    await grant("app");
    await expect(hub.until(found.call((one) => one.url))).rejects.toThrow("none is registered");
  },
);

it.each([true, false])(
  "[A20] a client logs in again after a revocation, readOnly: %s",
  async (readOnly) => {
    const { hub, admin } = await world();
    let credential = token;
    const renewing = await hub.connect({ readOnly, auth: () => [{ scheme: "token", credential }] });
    const fixed = await hub.connect({ readOnly, token });
    const signals = [renewing.connectionSignal, fixed.connectionSignal];
    const store = fixed.store("/app");
    store.subscribe(ignore);
    await admin.revoke("token sim:app", { before: 1e12 + 1, keepSessions: !readOnly });
    await hub.advance(1_000);
    expect([renewing.identities.get(), fixed.identities.get()]).toEqual([[], []]);
    credential = tokenAt(1e12 + 1_000);
    await hub.advance(2_000);
    expect(await renewing.whoami()).toContainEqual({ scheme: "token", id: "sim:app" });
    await admin.set("/app", "new");
    await hub.advance(10);
    expect([store.get(), signals.some(({ aborted }) => aborted)]).toEqual(["new", false]);
  },
);

it("[A20] a kept session has its lock while its new tokens are refused too", async () => {
  const { hub, admin } = await world();
  const auth = () => [{ scheme: "token", credential: tokenAt(1e12 + Math.floor(hub.now())) }];
  const copse = await hub.connect({ auth });
  const held = await lock(copse, "/app/a", { policy: "connection" });
  await admin.revoke("token sim:app", { before: 1e12 + 60_000, keepSessions: true });
  await hub.advance(50_000);
  expect(await copse.whoami()).not.toContainEqual({ scheme: "token", id: "sim:app" });
  await hub.advance(50_000);
  expect(await copse.whoami()).toContainEqual({ scheme: "token", id: "sim:app" });
  expect(held.isHeld).toBe(true);
});

it.each([
  ["revoked too", (now: number) => tokenAt(1e12 + now)],
  ["invalid", () => "Unauthorized"],
])("[A20] a revoked page follows public values while its new tokens are %s", async (_, next) => {
  const { hub, admin } = await world();
  await admin.create("/own", "old", { acl: [{ scheme: "token", id: "sim:app", perms: ["read"] }] });
  let sign = (_now: number): string => token;
  const auth = () => [{ scheme: "token", credential: sign(Math.floor(hub.now())) }];
  const page = await hub.connect({ readOnly: true, auth });
  const stores = [page.store("/app"), page.store("/own")];
  for (const store of stores) store.subscribe(ignore);
  await page.sync();
  sign = next;
  await admin.revoke("token sim:app", { before: 1e12 + 60_000 });
  await hub.advance(40_000);
  for (const path of ["/app", "/own"]) await admin.set(path, "new");
  await hub.advance(10);
  expect([stores.map((store) => store.get()), page.identities.get()]).toEqual([["new", "old"], []]);
  sign = () => tokenAt(1e12 + 60_001);
  await hub.advance(31_000);
  expect(stores[1]!.get()).toBe("new");
});

it.each(["reconnect", "auth", "auth below a hidden path"])(
  "[P6] a watch hears of a change during a logout: %s",
  async (way) => {
    const { hub, admin, copse, grant } = await world();
    await grant("app");
    const heard: string[] = [];
    const events = way.includes("hidden")
      ? copse.watch("/", { mode: "recursive" })
      : copse.watch("/app");
    void (async () => {
      for await (const { event } of events) heard.push(event);
    })();
    await copse.logout();
    await admin.set("/app", "new");
    await copse.sync();
    if (way === "reconnect") hub.dropConnections();
    await hub.until(copse.auth({ scheme: "token", credential: token }));
    await hub.advance(3_000);
    hub.dropConnections();
    await hub.advance(3_000);
    expect(heard).toEqual(["resync"]);
  },
);

it.each(["client", "reader"])(
  "[Y10] a store of a %s takes part once it may subscribe",
  async (kind) => {
    const { hub, admin, copse } = await world({ limits: { subscriptions: 2 } });
    const stores = kind === "client" ? copse : hub.openReader();
    const stops = ["/app", "/other"].map((path) => stores.store(path).subscribe(ignore));
    await hub.advance(5_000);
    const store = stores.store("/app", { rollout: canaries() });
    store.subscribe(ignore);
    await hub.advance(5_000);
    stops[1]!();
    await hub.advance(30_000);
    rollout(admin, [{ path: "/app", data: "new" }]).catch(ignore);
    await hub.advance(10_000);
    expect([store.get(), store.isCanary]).toEqual(["new", true]);
  },
);

it("a client that may only create restores a subtree, but not over a hidden one", async () => {
  const { admin, copse } = await world();
  const { znodes } = await carrySubtree(admin, "/app");
  const allow = [{ scheme: "token", id: "sim:app", perms: ["create"] }];
  const rules = [{ path: "/app/**", allow }];
  await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
  const restore = async (): Promise<void> =>
    restoreSubtree(copse, "/app/copy", await planRestore(copse, "/app/copy", znodes));
  await restore();
  expect((await admin.get("/app/copy")).data).toBe("old");
  await expect(restore()).rejects.toMatchObject({ code: "NODE_EXISTS" });
});
