/** A subtree as one live value. */

import type { Copse } from "@copse/client";
import { type CachedZnode, treeCache } from "@copse/recipes/tree-cache";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, quiet } from "../../support/recipe-clients.ts";

describe("a cached tree", () => {
  it("is one value, in which unchanged parts stay the same objects", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const cache = treeCache(copse, "/t");
    const seen: (CachedZnode | null)[] = [];
    cache.subscribe((root) => seen.push(root));
    await cache.ready();
    expect([cache.get(), cache.status]).toEqual([null, "missing"]);
    for (const path of ["/t/a/x", "/t/b"]) await other.create(path, path, { parents: true });
    await quiet([copse]);
    const before = cache.get()!;
    const at = (root: CachedZnode | null, ...names: string[]): CachedZnode | undefined =>
      names.reduce<CachedZnode | undefined>(
        (znode, name) => znode?.children.get(name),
        root ?? undefined,
      );
    expect([at(before, "a", "x")?.data, at(before, "b")?.data]).toEqual(["/t/a/x", "/t/b"]);
    await other.set("/t/b", "new");
    await quiet([copse]);
    const after = cache.get()!;
    expect(after).not.toBe(before);
    expect([at(after, "b")?.data, at(before, "b")?.data]).toEqual(["new", "/t/b"]);
    expect(at(after, "a")).toBe(at(before, "a"));
    hub.dropConnections();
    await hub.advance(5_000);
    expect(cache.get()).toBe(after);
    await other.delete("/t/a", { recursive: true });
    await other.create("/t/__proto__", "data like any other");
    await quiet([copse]);
    expect([...cache.get()!.children.keys()]).toEqual(["b", "__proto__"]);
    expect(() => (cache.get()!.children as Map<string, unknown>).set("x", 1)).toThrow();
    await other.delete("/t", { recursive: true });
    await quiet([copse]);
    expect([cache.get(), cache.status]).toEqual([null, "missing"]);
  });

  it("keeps equal parts when the whole state is sent again", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
    for (const path of ["/t/a/x", "/t/b"]) await other.create(path, path, { parents: true });
    const cache = treeCache(copse, "/t");
    cache.subscribe(() => {});
    await cache.ready();
    const before = cache.get()!;
    // A change of permissions makes the server send the whole state again.
    await other.setAcl("/t/b", [{ scheme: "world", id: "anyone", perms: ["read", "admin"] }]);
    await quiet([copse]);
    const after = cache.get()!;
    expect(after.children.get("a")).toBe(before.children.get("a"));
    expect(after.children.get("b")).not.toBe(before.children.get("b"));
  });
});

it("stays denied while a child of its denied root changes", async () => {
  const [copse, other] = (await clientsOf(new TestEnsemble(), 2)) as [Copse, Copse];
  await other.create("/t/a", "secret", { parents: true });
  const cache = treeCache(copse, "/t", { whenDenied: "drop" });
  cache.subscribe(() => {});
  await cache.ready();
  await other.setAcl("/t", [{ scheme: "world", id: "anyone", perms: ["admin"] }]);
  await quiet([copse]);
  await other.set("/t/a", "new");
  await quiet([copse]);
  expect([cache.status, cache.get()]).toEqual(["denied", null]);
  await other.setAcl("/t", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  await quiet([copse]);
  expect([cache.status, cache.get()?.children.get("a")?.data]).toEqual(["live", "new"]);
});
