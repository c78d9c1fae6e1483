/** Denied, missing, empty and null data look different to a client. */
// @module-tag ci

import { type AclItem, type Change, type Copse, connect, defineNode } from "@copse/client";
import { presence } from "@copse/recipes/presence";
import { treeCache } from "@copse/recipes/tree-cache";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { expectCurrent, storeClients } from "../../support/store-clients.ts";

const all = ["read", "write", "create", "delete", "admin"] as const;
const owner: AclItem = { scheme: "auth", id: "", perms: all };
const open: AclItem = { scheme: "world", id: "anyone", perms: all };

let hub: Hub;
const clients: Copse[] = [];

beforeAll(async () => {
  hub = await startHub();
});
afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await hub.destroy();
});

/**
 * An owner, a reader without an identity, and a folder of the owner that the reader may or may not
 * list.
 */
async function world(
  isListed: boolean,
): Promise<{ own: Copse; reader: Copse; settled: () => Promise<void> }> {
  const own = await connect(hub.url, {
    auth: () => [{ scheme: "digest", credential: "owner:secret" }],
  });
  const reader = await connect(hub.url);
  clients.push(own, reader);
  await own.delete("/dir", { recursive: true }).catch(() => {});
  await own.create("/dir", null, { acl: isListed ? [open] : [owner] });
  // Changes arrive before the reply to a later request.
  return { own, reader, settled: () => reader.sync() };
}

describe.each([
  ["denied below what one may list", true],
  ["hidden with its parent", false],
])("a znode that is %s", (_name, isListed) => {
  describe.each(storeClients)("for %s", (_client, storesOf) => {
    it("makes a store denied, which keeps its last good value until it can read again", async () => {
      const { own, reader } = await world(isListed);
      const stores = storesOf(reader);
      await own.create("/dir/a", "1", { acl: [open] });
      const kept = stores.store(defineNode<number>("/dir/a"), { initial: 0 });
      const dropped = stores.store("/dir/a", { initial: "none", whenDenied: "drop" });
      const told: unknown[] = [];
      kept.subscribe((value) => told.push([value, kept.status]));
      dropped.subscribe(() => {});
      const shows = (value: number, status: string) =>
        expectCurrent(stores, () => [kept.get(), kept.status], [value, status]);
      await shows(1, "live");
      expect(kept.version).toBe(0);
      await own.setAcl("/dir/a", [owner]);
      await shows(1, "denied");
      expect(kept).toMatchObject({ error: { code: "NO_AUTH", path: "/dir/a" }, stat: null });
      expect([dropped.get(), dropped.status]).toEqual(["none", "denied"]);
      await own.set("/dir/a", "2");
      await own.setAcl("/dir/a", [open]);
      await shows(2, "live");
      expect(kept).toMatchObject({ error: null, version: 1 });
      expect(told).toEqual([
        [0, "waiting"],
        [1, "live"],
        [1, "denied"],
        [2, "live"],
      ]);
      await own.setAcl("/dir/a", [owner]);
      await own.delete("/dir/a");
      await shows(0, "missing");
      await own.create("/dir/a", "3", { acl: [owner] });
      await shows(0, "denied");
    });

    it("has no value at first, and a wait for one fails", async () => {
      const { own, reader } = await world(isListed);
      const stores = storesOf(reader);
      await own.create("/dir/a", "1", { acl: [owner] });
      const store = stores.store("/dir/a");
      await expect(store.ready()).rejects.toMatchObject({ code: "NO_AUTH", path: "/dir/a" });
      const stop = store.subscribe(() => {});
      for (let time = 0; time < 2; time++)
        await expect(store.ready()).rejects.toMatchObject({ code: "NO_AUTH", path: "/dir/a" });
      stop();
      await stores.store("/dir/b").ready();
    });
  });

  it("is a denied item in a stream, and a denied tree in a cache", async () => {
    const { own, reader, settled } = await world(isListed);
    await own.create("/dir/a", "1", { acl: [open] });
    await own.create("/dir/a/below", "x", { acl: [open] });
    const cache = treeCache(reader, "/dir/a");
    cache.subscribe(() => {});
    const changes = reader.changes("/dir/a", { scope: "tree" });
    await settled();
    expect(cache.get()?.children.get("below")?.data).toBe("x");
    await own.setAcl("/dir/a/below", [owner]);
    await settled();
    const below = cache.get()?.children.get("below");
    expect([cache.status, below?.isDenied, below?.data]).toEqual(["live", true, "x"]);
    await own.setAcl("/dir/a", [owner]);
    await settled();
    expect([cache.status, cache.error?.code, cache.get()?.data]).toEqual([
      "denied",
      "NO_AUTH",
      "1",
    ]);
    const seen: Change[] = [];
    while (seen.filter(({ kind }) => kind === "denied").length < 2)
      seen.push((await changes.next()).value!);
    expect(seen.map(({ kind, path }) => [kind, path])).toEqual([
      ["resync", "/dir/a"],
      ["denied", "/dir/a/below"],
      ["resync", "/dir/a"],
      ["denied", "/dir/a"],
    ]);
  });
});

describe("a presence room without read permission", () => {
  it("is denied, not empty", async () => {
    const { own, reader, settled } = await world(false);
    const room = await presence(own, "/dir/room", { user: "owner", acl: [owner] });
    const lobby = await presence(reader, "/lobby", { user: "reader" });
    await settled();
    const others = (await presence(own, "/dir/room", { user: "second", acl: [owner] })).others;
    await others.ready();
    expect(others.get().map(({ user }) => user)).toEqual(["owner"]);
    await expect(presence(reader, "/dir/room", { user: "reader" })).rejects.toMatchObject({
      code: "NO_AUTH",
    });
    await Promise.all([room.close(), lobby.close()]);
  });
});
