/** The rules about who gets a value. */
import { type Copse, type Store, textNode, type ValueCache } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { flagValue } from "@copse/openfeature/values";
import { CopseProvider, type CopseProviderProps, useCopse, useNode } from "@copse/react";
import { group } from "@copse/recipes/group";
import { presence } from "@copse/recipes/presence";
import { reservations } from "@copse/recipes/reservations";
import { treeCache } from "@copse/recipes/tree-cache";
import { workQueue } from "@copse/recipes/work-queue";
import { createElement as h } from "react";
import { renderToString } from "react-dom/server";
import { expect } from "vitest";
import { ignore, onlyFor, type Scene, soon, tokenOf, url } from "./scene.ts";
import { gives, never, type Row, refuses, testedBy, trial } from "./table.ts";

const asAnn = { token: tokenOf("ann") };
const login = (name: string) => ({ scheme: "digest", credential: `${name}:secret` });
const half = { share: 50, on: true, off: false };

function cacheOf(user: string, entries = new Map()): ValueCache {
  return {
    user,
    read: (key) => entries.get(key) ?? null,
    write: (key, value) => void (value ? entries.set(key, value) : entries.delete(key)),
  };
}

async function loaded<T>({ hub }: Scene, store: Store<T>): Promise<() => void> {
  const stop = store.subscribe(ignore);
  await hub.until(store.ready());
  return stop;
}

/** What a view of Ann's value has after a logout, or without one. */
function atLogout(name: string, view: (scene: Scene, ann: Copse) => Promise<() => unknown>) {
  return gives(name, [true, ""], [false, "private"], async (scene, logsOut) => {
    const ann = await scene.hub.connect(asAnn);
    const look = await view(scene, ann);
    if (logsOut) await scene.hub.until(ann.logout());
    return look();
  });
}

/** Renders Ann's value for her, and then for this user. Another user needs another client. */
async function shownTo(scene: Scene, next: string, wanted: object): Promise<void> {
  const page = scene.page(() => ({ ...useNode("/ann"), client: useCopse(), present }));
  let present = "ann";
  const auth = () => [{ scheme: "token", credential: tokenOf(present) }];
  const props = () => ({ url, options: { auth, ports: scene.ports }, user: present });
  const render = () => page.render((hook) => h(CopseProvider, props(), hook));
  const shown = () => scene.hub.advance(100).then(page.result);
  render();
  await expect.poll(shown, soon).toMatchObject({ value: "private" });
  const first = page.result()!.client;
  present = next;
  render();
  await expect.poll(shown, soon).toMatchObject({ ...wanted, present });
  expect(page.result()!.client === first).toBe(next === "ann");
}

const oneUser: Row = {
  "plain calls": [testedBy("contracts/stores/one-user", "a logout outlasts a reconnect")],
  ...never("each call asks the hub, with the client's present identities", "typed calls", "multi"),
  "sealed calls": [
    atLogout("a store after a logout", async (scene, ann) => {
      const vault = scene.vaultOf(ann);
      await ann.set("/ann", await vault.seal("/ann", "private"));
      const store = vault.store(textNode("/ann"), { initial: "" });
      await store.ready();
      return store.get;
    }),
  ],
  recipes: [
    atLogout("a tree cache after a logout", async (scene, ann) => {
      const tree = treeCache(ann, "/ann");
      await loaded(scene, tree);
      return () => tree.get()?.data ?? "";
    }),
  ],
  stores: [
    atLogout("a new store with the same cache", async (scene, ann) => {
      const cache = cacheOf("ann");
      (await loaded(scene, ann.store("/ann", { cache })))();
      return () => ann.store("/ann", { cache }).get();
    }),
    atLogout("a cache of an earlier visit", async (scene, ann) => {
      const cache = cacheOf("ann");
      await loaded(scene, (await scene.hub.connect(asAnn)).store("/ann", { cache }));
      return () => ann.store("/ann", { cache }).get();
    }),
    atLogout("a new client with the same cache", async (scene, ann) => {
      const cache = cacheOf("ann");
      (await loaded(scene, ann.store("/ann", { cache })))();
      return () => scene.hub.client(asAnn).store("/ann", { cache }).get();
    }),
    gives("a cache after the next login", ["bob", 0], ["ann", 1], async (scene, next) => {
      const client = await scene.hub.connect({ auth: () => [login("ann")] });
      const entries = new Map();
      const cache = cacheOf("ann", entries);
      (await loaded(scene, client.store("/value", { cache })))();
      await scene.hub.until(client.logout().then(() => client.auth(login(next))));
      await loaded(scene, client.store("/value", { cache }));
      return entries.size;
    }),
    gives("the unread cache of a rendered value", ["bob", 0], ["ann", 1], async (scene, next) => {
      const client = await scene.hub.connect({ auth: () => [login("ann")] });
      const entries = new Map();
      const hydrated = await client.get("/value");
      const store = client.store("/value", { cache: cacheOf("ann", entries), hydrated });
      await scene.hub.until(client.logout().then(() => client.auth(login(next))));
      await loaded(scene, store);
      return entries.size;
    }),
    refuses("a cache without a user", "user.id", [undefined, "ann"], ({ hub }, user) =>
      hub.client(asAnn).store("/ann", { cache: cacheOf(user) }),
    ),
  ],
  React: [
    trial(
      "another login behind auth",
      (scene) => shownTo(scene, "bob", { value: "", status: "denied" }),
      (scene) => shownTo(scene, "ann", { value: "private", status: "live" }),
    ),
    refuses("auth without a user", "user={user?.id ?? null}", [{}, { user: null }], (_, props) =>
      renderToString(
        h<CopseProviderProps>(CopseProvider, { url, options: { auth: () => [] }, ...props }),
      ),
    ),
    testedBy("browser/react-provider", "another user's token gets another client"),
  ],
  "shared tabs": [
    gives("a logout in another tab", [true, ""], [false, "private"], async (scene, logsOut) => {
      const [one, other] = [await scene.tab(asAnn), await scene.tab(asAnn)];
      const store = other.store("/ann");
      await loaded(scene, store);
      await scene.hub.until(logsOut ? one.logout() : one.close());
      await scene.hub.advance(100);
      scene.hub.dropConnections();
      await scene.hub.advance(5_000);
      return store.get();
    }),
    testedBy("browser/tabs", "a logout reaches the other tabs while the hub is unreachable"),
  ],
  liveValues: [testedBy("contracts/stores/users-on-a-server", "never becomes another user")],
  ...never("a process has one credential from its start to its end", "the command", "startHub"),
  HTTP: [testedBy("contracts/stores/users-on-a-server", "GET gives a value only to its user")],
  OFREP: [testedBy("protocol/ofrep", "private flags need the right to read")],
  "copse/testing": [testedBy("contracts/client/testing", "whose znodes others can't read")],
};

/** How many of 20 visitors get a canary for half of all clients. */
async function canaryGroupOf(scene: Scene, key: string): Promise<number> {
  const { hub } = scene;
  const stores = [];
  for (let visitor = 0; visitor < 20; visitor++) {
    const client = await hub.connect({ readOnly: true });
    stores.push(client.store("/value", { rollout: canaries({ key, errors: false }) }));
    stores.at(-1)!.subscribe(ignore);
  }
  await scene.tryOut("{}", 50);
  return stores.filter(({ isCanary }) => isCanary).length;
}

const blankId: Row = {
  ...never("no argument names a user", "plain calls", "typed calls", "sealed calls", "multi"),
  recipes: [
    refuses("a job's key", "key", [" ", "7"], ({ copse }, key) =>
      workQueue(copse, "/queue").put("", { key }),
    ),
    refuses("a reservation's owner", "owner", [" ", "7"], ({ copse }, owner) =>
      reservations(copse, "/seats").take("12A", { owner, ttlMs: 1_000 }),
    ),
    gives("a participant's id", [" ", false], ["7", true], async ({ copse }, id) => {
      await using _ = await presence(copse, "/room", { user: 1, id });
      return (await copse.children("/room")).children.includes(id);
    }),
    refuses("a member's id", "BAD_ARGUMENTS", ["", "7"], ({ copse }, id) =>
      group(copse, "/group").join("", { id }),
    ),
  ],
  stores: [
    gives(
      "the key of canaries splits visitors",
      ["", true],
      ["ann", false],
      async (scene, key) => ![0, 20].includes(await canaryGroupOf(scene, key)),
    ),
    gives("a targetingKey", [" ", "default"], ["ann", "side"], (_, targetingKey) =>
      flagValue({ a: { ...half, on: "side", off: "side" } }, "a", "default", { targetingKey }),
    ),
    refuses(
      "a context in place of the default",
      "needs a default",
      [{ targetingKey: "ann" }, { theme: "dark" }],
      (_, otherwise) => flagValue({ a: half }, "a", otherwise),
    ),
    refuses("a cache's user", "user.id", ["", "ann"], ({ hub }, user) =>
      hub.client(asAnn).store("/ann", { cache: cacheOf(user) }),
    ),
  ],
  ...never("the hooks pass keys and caches to their stores", "React"),
  "shared tabs": [testedBy("browser/tabs", "tabs with a blank user share no connection")],
  liveValues: [
    refuses("a cache's user", "user.id", ["", "ann"], (scene, user) =>
      scene.values({ ...asAnn, cache: cacheOf(user) }),
    ),
  ],
  ...never("a user is the subject of a token, which the hub checks", "the command", "HTTP"),
  OFREP: [
    gives("a targetingKey", [" ", 400], ["ann", 200], async (scene, targetingKey) => {
      const body = JSON.stringify({ context: { targetingKey } });
      return (await scene.ofrep(JSON.stringify({ a: half }), body)).status;
    }),
  ],
  ...never("no option names a user", "startHub", "copse/testing"),
};

const open = [{ scheme: "world", id: "anyone", perms: ["read", "write"] }] as const;
const own = [{ scheme: "auth", id: "", perms: ["write", "read"] }] as const;

/** An update with the ACL of a private znode, after Ann has created the znode with `acl`. */
function withAcl(update: (scene: Scene, ann: Copse, options: object) => Promise<unknown>) {
  const step = async (scene: Scene, acl: typeof open | typeof own) => {
    const ann = await scene.hub.connect(asAnn);
    await ann.create("/secret", null, { acl });
    await update(scene, ann, { acl: onlyFor("ann") });
    await update(scene, ann, { acl: own });
  };
  return trial(
    "an update with an acl that the znode lacks",
    async (scene) => {
      await expect(step(scene, open)).rejects.toThrow("call setAcl first");
      expect(await scene.data("/secret")).toBeNull();
    },
    (scene) => step(scene, own),
  );
}

const secrets: Row = {
  "plain calls": [withAcl((_, ann, options) => ann.update("/secret", () => "key", options))],
  "typed calls": [
    withAcl((_, ann, options) => ann.update(textNode("/secret"), () => "key", options)),
  ],
  "sealed calls": [
    withAcl((scene, ann, options) =>
      scene.vaultOf(ann).update(textNode("/secret"), () => "key", options),
    ),
  ],
  multi: [
    refuses("an acl in a set", '"acl"', [{ acl: own }, {}], ({ copse }, more) =>
      copse.multi([{ op: "set", path: "/value", data: "key", ...more }]),
    ),
  ],
  ...never("they write no file, and pass their acl to each znode that they create", "recipes"),
  stores: [testedBy("contracts/stores/cached-stores", "a visitor lacks the cached values")],
  ...never("they keep values only in the caches of their stores", "React", "shared tabs"),
  liveValues: [testedBy("contracts/stores/users-on-a-server", "a forged token gets nothing")],
  "the command": [
    testedBy("e2e/command/command", "are never printed"),
    testedBy("e2e/services/service-commands", "follow creates a private file for a value"),
  ],
  HTTP: [testedBy("protocol/znodes", "[N5]")],
  OFREP: [testedBy("protocol/ofrep", "neither repeats nor logs it")],
  startHub: [testedBy("e2e/setup/start-hub", "hides its data from git")],
  ...never("its disks are in memory", "copse/testing"),
};

export const userRows: Readonly<Record<string, Row>> = {
  "[Y27] one user at a time": oneUser,
  "a blank id is no id": blankId,
  "secrets stay private": secrets,
};
