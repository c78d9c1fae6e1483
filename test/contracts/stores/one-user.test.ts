/** All views of a path agree, and none shows the value of a former user. */
import { type ClientPorts, type Credential, defineNode, type Store, textNode } from "@copse/client";
import { sealed } from "@copse/client/sealed";
import { liveValues } from "@copse/client/server";
import { carrySubtree } from "@copse/client/subtree";
import { treeCache } from "@copse/recipes/tree-cache";
import { TestEnsemble } from "@copse/testing";
import * as fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import { originOf } from "../../../packages/react/src/origin.ts";
import { sized } from "../../support/sizes.ts";
import { url } from "../under-failure/rig.ts";

const ignore = (): void => {};
const tokenOf = (sub: string): string => JSON.stringify({ sub, iat: 1e12, exp: 1.001e12 });
// A session belongs to one token subject for life, so later users have passwords.
const login = (name: string): Credential => ({ scheme: "digest", credential: `${name}:secret` });
const onlyFor = (sub: string) => [{ scheme: "token", id: `sim:${sub}`, perms: ["read"] }] as const;

async function world() {
  const hub = new TestEnsemble();
  const admin = await hub.connect({ auth: () => [{ scheme: "super", credential: "secret" }] });
  await admin.create("/public", '"public 0"');
  for (const name of ["ann", "bob"]) {
    const owner = await hub.connect({ auth: () => [login(name)] });
    const acl = [...onlyFor(name), { scheme: "auth", id: "", perms: ["read"] }] as const;
    await owner.create(`/${name}`, `"${name} 0"`, { acl });
    await owner.close();
  }
  return { hub, admin };
}

async function annReads(options: object = {}) {
  const { hub, admin } = await world();
  onTestFinished(() => hub.close());
  const page = await hub.connect({ token: tokenOf("ann"), ...options });
  const mounted = <T>(store: Store<T>) => {
    const seen: T[] = [];
    store.subscribe((value) => seen.push(value));
    return { store, seen };
  };
  return { hub, admin, page, mounted };
}

describe.each([false, true])("[Y27] with readOnly: %s", (readOnly) => {
  it.each(["a logout", "another login"])("%s drops a store's value", async (how) => {
    const { hub, page, mounted } = await annReads({ readOnly });
    const { store, seen } = mounted(page.store("/ann", { whenDenied: "keep" }));
    const tree = mounted(treeCache(page, "/")).store;
    await hub.advance(100);
    expect(tree.get()?.children.get("ann")?.data).toBe('"ann 0"');
    await hub.until(
      how === "a logout" ? page.logout() : page.logout().then(() => page.auth(login("bob"))),
    );
    await hub.advance(100);
    expect([store.get(), seen.at(-1), store.status]).toEqual(["", "", "denied"]);
    expect(tree.get()?.children.get("ann")?.data ?? null).toBeNull();
  });

  it("a public value stays through a logout, without a flicker", async () => {
    const { hub, page, mounted } = await annReads({ readOnly });
    const { seen } = mounted(page.store("/public"));
    await hub.advance(100);
    await hub.until(page.logout());
    await hub.advance(100);
    expect(new Set(seen.slice(1))).toEqual(new Set(['"public 0"']));
  });

  it("a logout outlasts a reconnect", async () => {
    const { hub, page } = await annReads({ readOnly });
    await hub.until(page.logout());
    hub.dropConnections(page);
    await hub.advance(5_000);
    await expect(hub.until(page.get("/ann"))).rejects.toMatchObject({ code: "NO_AUTH" });
  });

  it("a logout in an outage drops the values at once", async () => {
    const { hub, page, mounted } = await annReads({ readOnly });
    const { store } = mounted(page.store("/ann"));
    await hub.advance(100);
    hub.kill("1");
    await hub.advance(100);
    page.logout().catch(ignore);
    expect(store.get()).toBe("");
  });

  it("a logout that has timed out drops the values when the outage is noticed", async () => {
    const { hub, page, mounted } = await annReads({ readOnly });
    const { store } = mounted(page.store("/ann"));
    await hub.advance(100);
    hub.cutOff(page);
    await expect(hub.until(page.logout({ timeoutMs: 100 }))).rejects.toThrow("TIMEOUT");
    await hub.advance(25_000);
    expect(store.get()).toBe("");
  });
});

it("[Y27] a store keeps its value if the same user only loses a right", async () => {
  const { hub, admin, page, mounted } = await annReads({ readOnly: true });
  const { store } = mounted(page.store("/ann"));
  await hub.advance(100);
  await hub.until(admin.revoke("token sim:ann"));
  await hub.advance(100);
  expect([store.get(), store.status]).toEqual(['"ann 0"', "denied"]);
});

it("[Y27] a store without a listener drops its value too", async () => {
  const { hub, page } = await annReads();
  const store = page.store("/ann");
  const stop = store.subscribe(ignore);
  await hub.advance(100);
  stop();
  await hub.until(page.logout());
  expect(store.get()).toBe("");
});

it("[Y27] a logout drops a sealed store's value", async () => {
  const { page, mounted } = await annReads();
  const aes = { name: "AES-GCM", length: 256 };
  const key = await crypto.subtle.generateKey(aes, false, ["encrypt", "decrypt"]);
  const vault = sealed(page, [{ id: "1", key }]);
  await page.create("/sealed", await vault.seal("/sealed", "secret"), { acl: onlyFor("ann") });
  const { store } = mounted(vault.store(textNode("/sealed"), { initial: "" }));
  await store.ready();
  expect(store.get()).toBe("secret");
  await page.logout();
  expect(store.get()).toBe("");
});

it("[Y23] a second store has the first store's last good value", async () => {
  const { hub, admin, page, mounted } = await annReads();
  mounted(page.store(defineNode("/public")));
  await hub.advance(100);
  await admin.set("/public", "{");
  const { store } = mounted(page.store(defineNode("/public"), { initial: "default" }));
  await hub.advance(100);
  expect([store.get(), store.error?.code]).toEqual(["public 0", "SCHEMA"]);
});

describe("a store that was awaited without a listener", () => {
  it("stays current", async () => {
    const { hub, admin, page } = await annReads();
    const [store, tree] = [page.store("/public"), treeCache(page, "/public")];
    await hub.until(Promise.all([store.ready(), tree.ready()]));
    await admin.set("/public", "new");
    await hub.advance(100);
    expect([store.get(), tree.get()?.data, store.status]).toEqual(["new", "new", "live"]);
  });

  it("outlasts thousands that were awaited once, which don't use up the subscriptions", {
    tags: "ci",
  }, async () => {
    const { hub, admin, page } = await annReads();
    const kept = page.store("/public");
    await hub.until(kept.ready());
    for (let request = 0; request < 1_000; request++) {
      await hub.until(page.store(`/users/${request}`).ready());
      kept.get();
    }
    await admin.set("/public", "new");
    await hub.advance(100);
    expect(kept.get()).toBe("new");
    expect(hub.member().figures.subscriptions).toBeLessThanOrEqual(250);
  });
});

it("carrySubtree fails if the rules hide a part", async () => {
  const { hub, admin, page } = await annReads();
  for (const name of ["shown", "hidden"]) await admin.create(`/app/${name}`, "", { parents: true });
  expect((await hub.until(carrySubtree(page, "/app"))).znodes).toHaveLength(3);
  const rules = [{ path: "/app/hidden/**", allow: [] }];
  await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "allow", rules }));
  await expect(hub.until(carrySubtree(page, "/app"))).rejects.toMatchObject({ code: "NO_AUTH" });
  expect((await hub.until(carrySubtree(admin, "/"))).znodes.length).toBeGreaterThan(3);
});

const paths = ["/public", "/ann", "/bob"] as const;
const step = fc.tuple(
  fc.constantFrom(
    "login",
    "logout",
    "outage",
    "drop",
    "write",
    "break",
    "mount",
    "late",
    "unmount",
  ),
  fc.constantFrom(...paths),
  fc.constantFrom("ann", "bob"),
  fc.constantFrom(0, 1, 3_000),
);

it("[Y23] [Y27] views agree under random logins, outages and broken values", {
  tags: "full",
  timeout: sized(300_000, 2_400_000),
}, async () => {
  const steps = fc.array(step, { minLength: 5, maxLength: 25 });
  const property = fc.property(fc.boolean(), steps, async (readOnly, all) => {
    const { hub, admin } = await world();
    let user: string | null = "ann";
    const auth = () => (user === null ? [] : [login(user)]);
    const page = await hub.connect({ readOnly, auth });
    const views: { path: string; store: Store<unknown>; stop?: (() => void) | undefined }[] = [];
    const leaks: unknown[] = [];
    const note = (value: unknown): void => {
      if (/^(ann|bob)/.test(`${value}`) && !`${value}`.startsWith(`${user}`)) leaks.push(value);
    };
    for (const [count, [kind, path, name, pauseMs]] of all.entries()) {
      if (kind === "logout" || kind === "login") {
        await hub.until(page.logout());
        user = null;
        if (kind === "login") {
          user = name;
          await hub.until(page.auth(login(name)));
        }
      } else if (kind === "outage") {
        hub.kill("1");
        await hub.advance(pauseMs);
        hub.start("1");
      } else if (kind === "drop") hub.dropConnections(page);
      else if (kind === "write") await hub.until(admin.set(path, `"${path.slice(1)} ${count}"`));
      else if (kind === "break") await hub.until(admin.set(path, "{"));
      else if (kind === "unmount") {
        const view = views.find((one) => one.path === path && one.stop);
        view?.stop?.();
        if (view) view.stop = undefined;
      } else {
        const store = page.store(defineNode(path), { initial: "default" });
        if (kind === "late") originOf(store)!.catchUp();
        views.push({ path, store, stop: store.subscribe(note) });
      }
      await hub.advance(pauseMs);
      for (const { store } of views) note(store.get());
    }
    for (const view of views) view.stop ??= view.store.subscribe(note);
    await hub.advance(10_000);
    expect(leaks).toEqual([]);
    for (const path of paths) {
      const states = views
        .filter((view) => view.path === path)
        .map(({ store }) => `${store.get()} ${store.status} ${store.error?.code}`);
      expect(new Set(states).size, `${states}`).toBeLessThan(2);
    }
    await hub.close();
  });
  await fc.assert(property, { numRuns: sized(50, 3_000) });
});

it("[Y23] liveValues and a store of its client agree on a rejected value", async () => {
  const { hub, admin } = await world();
  const values = liveValues(url, {
    name: "views",
    ports: admin.clock as ClientPorts,
    onError: ignore,
  });
  await hub.until(values.read("/public"));
  await admin.set("/public", "bad");
  const store = values.client.store("/public");
  await hub.until(store.ready());
  store.reject("no");
  expect([store.get(), (await values.read("/public", { initial: "" })).value]).toEqual(
    Array(2).fill('"public 0"'),
  );
  await hub.close();
});
