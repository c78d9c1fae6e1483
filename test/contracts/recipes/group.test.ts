/** A group lists its live members. */

import { type Copse, connect } from "@copse/client";
import { group } from "@copse/recipes/group";
import { presence } from "@copse/recipes/presence";
import { services } from "@copse/recipes/service";
import { treeCache } from "@copse/recipes/tree-cache";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { startHub } from "../../support/hub.ts";
import { clientsOf, quiet } from "../../support/recipe-clients.ts";

describe("a group", () => {
  it("lists its members live, in order, and keeps the objects of unchanged ones", async () => {
    const hub = new TestEnsemble();
    const [a, b, watcher] = (await clientsOf(hub, 3)) as [Copse, Copse, Copse];
    const { members } = group(watcher, "/g");
    const seen: string[][] = [];
    const stop = members.subscribe((list) => seen.push(list.map(({ id }) => id)));
    await members.ready();
    const one = await group(a, "/g").join("data of a", { id: "a" });
    const two = await group(b, "/g").join(null, { id: "b" });
    await quiet([watcher]);
    const [first] = members.get();
    expect(members.get()).toMatchObject([
      { id: "a", data: "data of a", token: one.token },
      { id: "b" },
    ]);
    await two.set("changed");
    await quiet([watcher]);
    expect(members.get()[0]).toBe(first);
    expect(members.get()[1]?.data).toBe("changed");
    await hub.expireSession(a);
    await hub.advance(500);
    expect(members.get().map(({ id }) => id)).toEqual(["a", "b"]);
    await one.close();
    await two.close();
    await quiet([watcher]);
    expect(members.get()).toEqual([]);
    expect(seen).toContainEqual(["b"]);
    stop();
    expect((await group(a, "/g").join()).id).toMatch(/^[\w-]{21}$/);
  });
});

it("a change of the folder itself gives no new list", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const { members, join } = group(copse, "/g");
  await join();
  members.subscribe(() => {});
  await members.ready();
  const before = members.get();
  await copse.set("/g", "title");
  await hub.advance(100);
  expect(members.get()).toBe(before);
});

it("refuses an id that no list would show, and so does a service", async () => {
  const [copse, id] = [await new TestEnsemble().connect(), "prod/pod-1"];
  const refusal = { code: "BAD_ARGUMENTS" };
  await expect(group(copse, "/g").join(null, { id })).rejects.toMatchObject(refusal);
  await expect(services(copse).register("a", { url: "a" }, { id })).rejects.toMatchObject(refusal);
});

it.each([
  ["a group", (copse: Copse) => group(copse, "/g").members],
  ["a cached tree", (copse: Copse) => treeCache(copse, "/g")],
])("%s becomes live when another client frees the budget of subscriptions", async (_, storeOf) => {
  const budget = { subscriptions: 1 };
  const hub = await startHub({ classes: { anonymous: budget, admin: budget } });
  const [first, second] = [await connect(hub.url), await connect(hub.url)];
  await first.create("/g");
  const [taken, store] = [storeOf(first), storeOf(second)];
  const stop = taken.subscribe(() => {});
  await taken.ready();
  store.subscribe(() => {});
  await expect(store.ready()).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
  stop();
  await expect.poll(() => store.status).toBe("live");
  await Promise.all([first.close(), second.close()]);
  await hub.destroy();
});

it("is denied for as long as its denied folder exists", async () => {
  const [copse, other] = (await clientsOf(new TestEnsemble(), 2)) as [Copse, Copse];
  await other.create("/g/a", "old", { parents: true });
  const { members } = group(copse, "/g");
  members.subscribe(() => {});
  await members.ready();
  await other.setAcl("/g", [{ scheme: "world", id: "anyone", perms: ["delete"] }]);
  await quiet([copse]);
  await other.set("/g/a", "new");
  await other.delete("/g/a");
  await quiet([copse]);
  expect(members.status).toBe("denied");
  await other.delete("/g");
  await quiet([copse]);
  expect([members.status, members.get()]).toEqual(["live", []]);
});

it("a room gets ready at a later call, when the budget of subscriptions is free", async () => {
  const budget = { subscriptions: 1 };
  const hub = await startHub({ classes: { anonymous: budget, admin: budget } });
  const [first, second] = [await connect(hub.url), await connect(hub.url)];
  try {
    const { members } = group(first, "/g");
    members.subscribe(() => {});
    await members.ready();
    const { others } = await presence(second, "/room", { user: "ann" });
    await expect(others.ready()).rejects.toMatchObject({ code: "QUOTA_EXCEEDED" });
    await first.close();
    await expect.poll(() => others.ready().catch(String), { timeout: 5_000 }).toBeUndefined();
  } finally {
    await Promise.all([first.close(), second.close()]);
    await hub.destroy();
  }
});

it("a member or instance at its other path has that name as its id", async () => {
  const ids: string[] = [];
  for (const copse of await clientsOf(new TestEnsemble(), 2)) {
    ids.push((await group(copse, "/g").join(null, { id: "a", otherPath: "/g/b" })).id);
    const options = { id: "a", otherPath: "/services/s/b" };
    ids.push((await services(copse).register("s", { url: "u" }, options)).id);
  }
  expect(ids).toEqual(["a", "a", "b", "b"]);
});
