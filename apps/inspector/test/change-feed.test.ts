/** What the list of changes leaves out and folds, from the history of a simulated hub. */
// @module-tag ci

import type { Copse } from "@copse/client";
import { TestEnsemble } from "@copse/testing";
import { afterEach, beforeEach, expect, it } from "vitest";
import { burstPrefixOf, withBurstsFolded } from "../src/changes/bursts.ts";
import { type ChangeEntry, mainPartsOf } from "../src/changes/entries.ts";
import { ChangeFeed } from "../src/changes/feed.ts";
import { ChangeLog } from "../src/model/change-log.ts";
import type { Model } from "../src/model/model.ts";

let hub: TestEnsemble;
let copse: Copse;
let feed: ChangeFeed;

beforeEach(async () => {
  hub = new TestEnsemble();
  copse = await hub.connect({ name: "shop" });
  await copse.create("/copse/history/app", "{}", { parents: true });
  await copse.create("/app");
  feed = ChangeFeed.of({ copse, changes: new ChangeLog(copse, () => true) } as Model);
});
afterEach(() => copse.close());

/** @param gapMs replaces the time between two changes */
async function rows(gapMs = 0): Promise<string[]> {
  const entries = (await feed.look()).filter((entry) => partOf(entry).path.startsWith("/app"));
  const listed = entries.map((entry, at) => ({ entry: { ...entry, time: -at * gapMs }, count: 1 }));
  return withBurstsFolded(listed).map(({ entry, similar }) => {
    const { kind, path } = partOf(entry);
    return `${kind} ${path}${similar ? ` and ${similar} in ${burstPrefixOf(entry)}` : ""}`;
  });
}

function partOf(entry: ChangeEntry): ChangeEntry["parts"][number] {
  return mainPartsOf(entry)[0]!;
}

it("lists a znode whose name looks sequential", async () => {
  for (const name of ["0000000001", "0000000002"]) await copse.create(`/app/${name}`, "open");
  expect(await rows()).toEqual(["created /app/0000000002", "created /app/0000000001"]);
});

it("leaves out a znode that expires, unless its change has a reason", async () => {
  await copse.create("/app/cache", "1", { ttl: 600_000 });
  await copse.create("/app/banner", "1", { ttl: 600_000, why: "Sale" });
  expect(await rows()).toEqual(["created /app/banner"]);
});

it("lists a folder once it gets data", async () => {
  expect(await rows()).toEqual([]);
  await copse.set("/app", "1");
  expect(await rows()).toContain("changed /app");
});

it("keeps another author's change out of a burst", async () => {
  const ann = await hub.connect({ name: "ann" });
  await ann.create("/app/own", "1");
  for (const name of "abcde") await copse.create(`/app/${name}`, "1");
  expect(await rows()).toEqual(["created /app/e and 4 in /app/", "created /app/own"]);
  await ann.close();
});

it("folds a numbered series at any pace, but neither its edits nor other names", async () => {
  const hourMs = 3_600_000;
  for (const day of "12345") await copse.create(`/app/day-${day}/sum`, "1", { parents: true });
  expect(await rows(hourMs)).toEqual(["created /app/day-5/sum and 4 in /app/day-"]);
  for (const day of "12345") await copse.set(`/app/day-${day}/sum`, "2");
  for (const name of "abcde") await copse.create(`/app/${name}`, "1");
  expect(await rows(hourMs)).toHaveLength(11);
});

it("keeps an older change when a series exceeds what the page remembers", async () => {
  await copse.set("/app", "1");
  const report = (): Promise<unknown> => copse.create("/app/r-", "ok", { sequential: true });
  for (let round = 0; round < 13; round++) {
    await Promise.all(Array.from({ length: 500 }, report));
    await feed.look();
  }
  expect(await rows()).toContain("changed /app");
});

it("does not call a znode that was replaced a change of access", async () => {
  const path = "/app/limit";
  await copse.create(path, "1");
  await copse.multi([
    { op: "delete", path },
    { op: "create", path, data: "2" },
  ]);
  expect((await rows())[0]).toBe("changed /app/limit");
  await copse.setAcl(path, [{ scheme: "world", id: "anyone", perms: ["read", "write", "admin"] }]);
  expect((await rows())[0]).toBe("acl /app/limit");
});
