/** A store that a framework creates late begins with what the other stores of its client show. */
import { defineNode, type Store, textNode } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { sealed } from "@copse/client/sealed";
import { defineFlags } from "@copse/openfeature/values";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { originOf } from "../../../packages/react/src/origin.ts";

const ignore = (): void => {};

async function withValue(data: string) {
  const hub = new TestEnsemble();
  onTestFinished(() => hub.close());
  const [writer, page] = [await hub.connect(), await hub.connect()];
  await writer.create("/a", data);
  return { hub, writer, page };
}

function firstValueOf<T>(store: { get(): T }): T {
  originOf(store as never)!.catchUp!();
  return store.get();
}

it("[Y23] keeps a rendered value that is newer than its lagging client's", async () => {
  const { hub, writer, page } = await withValue("old");
  page.store(textNode("/a")).subscribe(ignore);
  await hub.advance(100);
  hub.cutOff(page);
  await writer.set("/a", "new");
  const hydrated = await writer.get("/a");
  expect(firstValueOf(page.store(textNode("/a"), { hydrated }))).toBe("new");
  expect(firstValueOf(page.store(textNode("/a")))).toBe("old");
});

it("[Y23] checks the flags that it takes from a store that did not", async () => {
  const { hub, page } = await withValue('{"new":{"share":110,"on":true,"off":false}}');
  page.store(textNode("/a")).subscribe(ignore);
  await hub.advance(100);
  const late = page.store(defineFlags("/a"));
  firstValueOf(late);
  expect(late.error?.code).toBe("SCHEMA");
});

it("[Y23] parses nothing if the other store has a rendered value without its data", async () => {
  const { hub, writer, page } = await withValue("1");
  hub.cutOff(page);
  const node = defineNode("/a");
  page.store(node, { hydrated: await writer.get(node) }).subscribe(ignore);
  expect(firstValueOf(page.store(textNode("/a"), { initial: "initial" }))).toBe("initial");
});

it("[Y23] checks a running canary once", async () => {
  const { hub, writer, page } = await withValue("stable");
  page.store(textNode("/a"), { rollout: canaries() }).subscribe(ignore);
  await hub.advance(2_000);
  rollout(writer, [{ path: "/a", data: "canary" }], { steps: [1], holdMs: 600_000 }).catch(ignore);
  await hub.advance(5_000);
  const check = vi.fn(() => true);
  const late = page.store(textNode("/a"), { rollout: canaries({ check }) });
  expect(firstValueOf(late)).toBe("canary");
  late.subscribe(ignore);
  await hub.advance(1_000);
  expect(check).toHaveBeenCalledOnce();
});

describe.each([false, true])("[Y27] with readOnly: %s", (readOnly) => {
  const Private = textNode("/ann");
  const login = (name: string) => ({ scheme: "digest", credential: `${name}:secret` });

  async function annReads() {
    const { hub } = await withValue("public");
    const user = { name: "ann" };
    const ann = await hub.connect({ auth: () => [login("ann")] });
    const acl = [{ scheme: "auth", id: "", perms: ["read", "write", "admin"] }] as const;
    await ann.create("/ann", "private", { acl });
    const page = await hub.connect({ readOnly, auth: () => [login(user.name)] });
    for (const node of [textNode("/a"), Private]) page.store(node).subscribe(ignore);
    await hub.advance(100);
    return { hub, ann, page, user };
  }

  it.each(["a logout", "a new connection"])("no store has Ann's value after %s", async (how) => {
    const { hub, ann, page, user } = await annReads();
    const hydrated = await ann.get("/ann");
    const seen = new Set<string>();
    const mount = (): void => {
      for (const options of [{}, { hydrated }]) {
        const store = page.store(Private, { initial: "", ...options });
        firstValueOf(store);
        store.subscribe((value) => seen.add(value));
      }
    };
    page.addEventListener("identities", mount);
    user.name = "bob";
    if (how === "a logout") await hub.until(page.logout().then(() => page.auth(login("bob"))));
    else if (readOnly) hub.dropConnections(page);
    else await ann.endSession(page.sessionId!);
    await hub.advance(5_000);
    mount();
    expect([...seen, firstValueOf(page.store("/a"))]).toEqual(["", "public"]);
  });

  it("Ann's hydrated value needs the hub's confirmation after a logout", async () => {
    const { hub, ann, page } = await annReads();
    await ann.create("/unfollowed", "rendered");
    const rendered = { "/unfollowed": await ann.get("/unfollowed"), "/a": await ann.get("/a") };
    const mount = (): string[] =>
      Object.entries(rendered).map(([path, hydrated]) => page.store(path, { hydrated }).get());
    expect([...mount(), ...mount()]).toEqual(["rendered", "public", "rendered", "public"]);
    await hub.until(page.logout());
    expect(mount()).toEqual(["", "public"]);
    rendered["/unfollowed"] = await page.get("/unfollowed");
    expect(mount()).toEqual(["rendered", "public"]);
  });

  it("Ann's late store has the value that her other stores keep", async () => {
    const { hub, ann, page } = await annReads();
    hub.dropConnections(page);
    await ann.setAcl("/ann", [{ scheme: "auth", id: "", perms: ["admin"] }]);
    await hub.advance(5_000);
    const late = page.store(Private, { initial: "" });
    expect([firstValueOf(late), late.status]).toEqual(["private", "denied"]);
  });

  it("a rejection does not return to Ann's value", async () => {
    const { hub, ann, page } = await annReads();
    await page.logout();
    await ann.set("/ann", "published");
    await ann.setAcl("/ann", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
    await hub.advance(100);
    const late = page.store(Private, { initial: "" });
    expect(firstValueOf(late)).toBe("published");
    late.reject("no");
    expect(late.get()).toBe("");
  });
});

it("[Y27] takes nothing from another user's cache", async () => {
  const { hub, writer, page } = await withValue("private");
  const cached = await writer.get("/a");
  hub.cutOff(page);
  page.store("/a", { cache: { user: "ann", read: () => cached, write: ignore } }).subscribe(ignore);
  const firstOf = (user: string): string =>
    firstValueOf(page.store("/a", { cache: { user, read: () => null, write: ignore } }));
  expect(["bob", "ann"].map(firstOf)).toEqual(["", "private"]);
});

it("a sealed store is ready again after a time without listeners", async () => {
  const aes = { name: "AES-GCM", length: 256 };
  const key = await crypto.subtle.generateKey(aes, false, ["encrypt", "decrypt"]);
  const secrets = sealed(await new TestEnsemble().connect(), [{ id: "1", key }]);
  const node = defineNode<string[]>("/secret");
  await secrets.update(node, () => ["a"]);
  const store = secrets.store(node, { initial: [] });
  await store.ready();
  const first = store.get();
  const stop = store.subscribe(() => {});
  await expect.poll(() => store.status).toBe("live");
  expect(store.get()).toBe(first);
  store.reject("bad");
  stop();
  await store.ready();
  expect([first, store.get()]).toEqual([["a"], []]);
});

it("a late store is not hydrated with a rejected value", async () => {
  await using hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/a", "good");
  const first = copse.store("/a");
  first.subscribe(() => {});
  await hub.advance(10);
  await copse.set("/a", "bad");
  const hydrated = await copse.get("/a");
  expect(copse.store("/a", { hydrated }).get()).toBe("bad");
  first.reject("a render has thrown");
  const late = copse.store("/a", { hydrated });
  originOf(late)!.catchUp!();
  expect(late.get()).toBe("good");
});

it.each([["no"], [Symbol("no")], [Object.create(null)]])(
  "a check rejects its canary whatever it throws: %#",
  async (error) => {
    await using hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/a", "1");
    const check = () => Promise.reject(error);
    copse.store("/a", { rollout: canaries({ check }) }).subscribe(() => {});
    await hub.advance(100);
    expect(await hub.until(rollout(copse, [{ path: "/a", data: "2" }]))).toMatchObject({
      outcome: "withdrawn",
      reasons: [{ reason: error === "no" ? "no" : typeof error }],
    });
  },
);

describe.each<[string, (hub: TestEnsemble) => Store<unknown>]>([
  ["a client", (hub) => hub.client().store("/a")],
  ["a reader", (hub) => hub.openReader().store("/a")],
  ["canaries", (hub) => hub.client().store(textNode("/a"), { rollout: canaries() })],
])("ready with waitMs, in a store of %s,", (_, storeOf) => {
  it("resolves with the value", async () => {
    const { hub } = await withValue("1");
    const store = storeOf(hub);
    await hub.until(store.ready({ waitMs: 60_000 }));
    expect(store.get()).toBe("1");
    expect(() => store.ready(1_500 as never)).toThrow("waitMs");
  });

  it("resolves in time while the hub is down, and the value follows", async () => {
    const { hub } = await withValue("1");
    hub.kill("1");
    const [store, resolved] = [storeOf(hub), vi.fn()];
    void store.ready({ waitMs: 1_500 }).then(resolved);
    await hub.advance(1_400);
    expect(resolved).not.toHaveBeenCalled();
    await hub.advance(200);
    expect([resolved.mock.calls.length, store.status]).toEqual([1, "waiting"]);
    hub.start("1");
    await hub.advance(40_000);
    expect(store.get()).toBe("1");
  });

  it("resolves if the hub refuses", async () => {
    const { hub, writer } = await withValue("1");
    await writer.setAcl("/a", [{ scheme: "ip", id: "192.0.2.1", perms: ["read"] }]);
    const store = storeOf(hub);
    await hub.until(store.ready({ waitMs: 60_000 }));
    expect(store.status).toBe("denied");
  });
});
