/** Participants see who else is there. */

import { type Copse, defineNode } from "@copse/client";
import { type Attention, type Participant, presence } from "@copse/recipes/presence";
import { services } from "@copse/recipes/service";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, ghosts, quiet } from "../../support/recipe-clients.ts";

describe("presence", () => {
  it("shows the others, whether their page is visible, and briefly that they are gone", async () => {
    const hub = new TestEnsemble();
    const [a, b] = (await clientsOf(hub, 2)) as [Copse, Copse];
    let state: "online" | "hidden" | "suspended" = "online";
    let look = (): void => {};
    const attention: Attention = {
      state: () => state,
      onChange: (listener) => {
        look = listener;
        return () => {};
      },
    };
    const room = await presence(a, "/room", { user: { name: "a" } });
    const other = await presence(b, "/room", { user: { name: "b" }, id: "b", attention });
    const seen: (readonly Participant<{ name: string }>[])[] = [];
    room.others.subscribe((list) => seen.push(list));
    await room.others.ready();
    const others = (): string =>
      room.others
        .get()
        .map(({ user, state: is }) => `${user.name} ${is}`)
        .join();
    expect(others()).toBe("b online");
    for (const next of ["hidden", "suspended"] as const) {
      state = next;
      look();
      await quiet([b, a]);
      expect(others()).toBe(`b ${next}`);
    }
    await other.update({ name: "bee" });
    await quiet([b, a]);
    expect(others()).toBe("bee suspended");
    await hub.expireSession(b);
    await hub.advance(500);
    expect(others()).toBe("bee suspended");
    expect(seen.some((list) => list[0]?.state === "gone")).toBe(true);
    await other.close();
    await quiet([a]);
    expect(others()).toBe("bee gone");
    await hub.advance(3_100);
    expect(others()).toBe("");
    await room.close();
    expect(ghosts(hub, "/room")).toEqual([]);
  });
});

describe("one participant in two tabs", () => {
  it("appears once, with the state of the visible tab", async () => {
    const hub = new TestEnsemble();
    const [a, first, second] = (await clientsOf(hub, 3)) as [Copse, Copse, Copse];
    const room = await presence(a, "/room", { user: "watcher" });
    room.others.subscribe(() => {});
    const hidden: Attention = { state: () => "hidden", onChange: () => () => {} };
    const tab = await presence(first, "/room", { user: "ann", id: "ann", attention: hidden });
    const others = (): string =>
      room.others
        .get()
        .map(({ id, user, state }) => `${id} ${user} ${state}`)
        .join();
    await quiet([first, a]);
    expect(others()).toBe("ann ann hidden");
    const other = await presence(second, "/room", { user: "Ann", id: "ann" });
    other.others.subscribe(() => {});
    await quiet([second, a]);
    expect([others(), other.others.get().map(({ user }) => user)]).toEqual([
      "ann Ann online",
      ["watcher"],
    ]);
    await tab.update("Anna");
    await quiet([first, a]);
    expect(others()).toBe("ann Anna online");
    await other.close();
    await quiet([second, a]);
    expect(others()).toBe("ann Anna hidden");
    await tab.close();
    await quiet([first, a]);
    expect(others()).toBe("ann Anna gone");
    await room.close();
    expect(ghosts(hub, "/room")).toEqual([]);
  });
});

it("a deeply nested value harms no reader of a room, a service or a store", async () => {
  const copse = await new TestEnsemble().connect();
  const deep = "[".repeat(10_000) + "]".repeat(10_000);
  const data = `{"url":"a","user":${deep},"meta":{"deep":${deep}}}`;
  for (const path of ["/room/deep", "/services/a/deep"])
    await copse.create(path, data, { parents: true });
  const { others } = await presence(copse, "/room", { user: {} });
  const { instances } = services(copse).discover("a", { onError: () => {} });
  const store = copse.store(defineNode<{ url?: string }>("/room/deep"), { initial: {} });
  for (const one of [others, instances, store]) await one.ready();
  expect([others.get().length, instances.get().length, store.get().url]).toEqual([0, 0, "a"]);
});

it("a member without a user is listed, and hides nobody else", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const { others } = await presence(copse, "/room", { user: {} });
  others.subscribe(() => {});
  await copse.create("/room/empty", "{}");
  await presence(copse, "/room", { id: "guest", user: null });
  await hub.advance(10);
  expect(others.get().map(({ user }) => user)).toEqual([undefined, null]);
});

it("a participant's state still changes after a refused update", async () => {
  const copse = await new TestEnsemble({ limits: { dataBytes: 1_000 } }).connect();
  let state: "online" | "hidden" = "online";
  let look = (): void => {};
  const attention: Attention = { state: () => state, onChange: (given) => (look = given) };
  const room = await presence(copse, "/room", { id: "a", user: "Ann", attention });
  await room.update("Anna");
  await expect(room.update("x".repeat(1_000))).rejects.toMatchObject({ code: "TOO_LARGE" });
  state = "hidden";
  look();
  expect(JSON.parse((await copse.get("/room/a")).data!)).toMatchObject({ user: "Anna", state });
});

it("a room stays denied when someone who has left is forgotten", async () => {
  const hub = new TestEnsemble();
  const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const { others } = await presence(copse, "/room", { user: "ann", keepRoom: true });
  const bob = await presence(other, "/room", { user: "bob" });
  others.subscribe(() => {});
  await others.ready();
  await bob.close();
  await other.setAcl("/room", [{ scheme: "world", id: "anyone", perms: ["admin"] }]);
  await hub.advance(5_000);
  expect(others.status).toBe("denied");
  await other.setAcl("/room", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  await quiet([copse]);
  expect([others.status, others.get()]).toEqual(["live", []]);
});
