/**
 * A program of the first release compiles and runs. The compiler reads this file with all tests.
 *
 * Where the types of two releases contradict each other, the exact ones win: each expected error is
 * a case that the upgrade guide names.
 */
import {
  type AclItem,
  type Change,
  type Copse,
  connect,
  defineNode,
  type LiveZnode,
  liveStore,
  type Observer,
  SessionEvent,
  type Store,
  type StoreStatus,
  textNode,
} from "@copse/client";
import { edit } from "@copse/client/immer";
import type { useNode } from "@copse/react";
import { presence } from "@copse/recipes/presence";
import { expect, expectTypeOf, it } from "vitest";
import { startHub } from "../support/hub.ts";

interface Web {
  theme: string;
  limit: number;
}
const web = defineNode<Web>("/config/web");

// @ts-expect-error a store may also be "cached" or "denied"
export const words: Record<StoreStatus, string> = {
  waiting: "…",
  live: "",
  missing: "none",
  failed: "!",
};

// @ts-expect-error a change may also be "denied"
export function pathOf(change: Change): string {
  switch (change.kind) {
    case "created":
    case "changed":
    case "deleted":
    case "acl":
    case "children":
    case "resync":
      return change.path;
  }
}

export const observer: Observer = {
  state: (znodes: ReadonlyMap<string, LiveZnode>, zxid: number) => [znodes.size, zxid],
  changes: () => {},
  failed: () => {},
};

export async function follow(copse: Copse): Promise<void> {
  for await (const change of copse.changes("/a")) console.log(pathOf(change));
  const store = copse.store("/a");
  console.log(words[store.status]);
}

export function replaceStores(copse: Copse, other: Store<number>): void {
  let ofZnode = copse.store("/a");
  ofZnode = liveStore("", () => () => {});
  let own = liveStore(0, () => () => {});
  own = other;
  console.log(ofZnode, own);
}

type UsedNode = ReturnType<typeof useNode>;
const stub = { value: 1, status: "live", error: null, stat: null } as const;
export const stubs: readonly UsedNode[] = [
  stub,
  { ...stub, isCanary: false, reject: (error) => console.log(error) },
];
export const rejectCanary = ({ isCanary, reject }: UsedNode): unknown => isCanary && reject("no");

/** A program of fb1369bf that would not compile if `id` were text in every item. */
export async function granteesOf(copse: Copse): Promise<string[]> {
  const { acl } = await copse.getAcl("/a");
  return acl.flatMap((item) => (item.id === undefined ? item.all.map(({ id }) => id) : item.id));
}

it("the types are exact", () => {
  type Yielded = ReturnType<Copse["changes"]> extends AsyncIterable<infer Item> ? Item : never;
  expectTypeOf<Yielded["kind"]>().toEqualTypeOf<
    "created" | "changed" | "deleted" | "acl" | "children" | "resync" | "denied"
  >();
  expectTypeOf<StoreStatus>().toEqualTypeOf<
    "waiting" | "cached" | "live" | "missing" | "denied" | "failed"
  >();
});

it("a program of the first release runs", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url, { timeoutMs: 12_000 });
  expect(copse.timeoutMs.toFixed()).toBe("12000");
  await copse.create("/config/web", '{"theme":"dark","limit":1}', { parents: true });
  // @ts-expect-error without `initial`, the value may be undefined
  await copse.update(web, (value) => ({ ...value, limit: value.limit + 1 }));
  await copse.update(web, (value: Web) => value);
  // A program of fb1369bf that would not compile if the value were always there.
  await copse.update(web, (value) => ({ theme: "light", ...value, limit: 2 }));
  await copse.update(
    web,
    edit((draft) => {
      draft.limit++;
    }),
  );
  expect((await copse.get(web)).value.limit).toBe(3);
  await copse.update("/plain", (text: string) => `${text}!`);
  // @ts-expect-error as above
  await copse.update(textNode("/plain"), (text) => text.trim());

  const acl = [{ scheme: "world", id: "anyone", perms: ["read", "admin"] }];
  await copse.create("/a", "x", { acl });
  await copse.setAcl("/a", acl);
  const { acl: items } = await copse.getAcl("/a");
  // @ts-expect-error an item with `all` has no scheme and no id
  expect(items.map((item) => `${item.scheme.length} ${item.id.split("o")[0]}`)).toEqual(["5 any"]);
  const mine: AclItem[] = items.map((item) => ({
    ...item,
    perms: item.perms.filter((perm: string) => perm !== "read"),
  }));
  await copse.setAcl("/a", mine);
  const ensemble: Record<string, unknown> = await copse.ensemble();
  expect((ensemble["members"] as { id: string }[]).length).toBe(1);
  expect(new SessionEvent("expired")).toMatchObject({ type: "state", state: "expired" });
  await copse.close();
  await hub.destroy();
});

it("the znode of a participant is named after its id, and each further tab has its own name", async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  const enter = (id: string): ReturnType<typeof presence> =>
    presence(copse, "/room", { id, user: { name: id } });
  const first = await enter("ann");
  // Several at once, like restored tabs, and ids that can't be names.
  const others = await Promise.all(["ann", "ann", "a/b", ""].map(enter));
  const { children } = await copse.children("/room");
  expect([children.length, children.includes("ann")]).toEqual([5, true]);
  const seen = await enter("bob");
  await seen.others.ready();
  expect(seen.others.get().map(({ id }) => id)).toEqual(["", "a/b", "ann"]);
  for (const room of [first, ...others, seen]) await room.close();
  await copse.close();
  await hub.destroy();
});
