/** Two kinds of lock on one path, on simulated time. */

import type { Copse } from "@copse/client";
import { standingOf } from "@copse/client/path";
import { lock } from "@copse/recipes/lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { reservations } from "@copse/recipes/reservations";
import { semaphore } from "@copse/recipes/semaphore";
import { workQueue } from "@copse/recipes/work-queue";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import { leading } from "../../support/leading.ts";

const path = "/locks/a";
const terms = { owner: "ann", ttlMs: 60_000 };
const takes: Record<string, (copse: Copse) => Promise<{ close(): Promise<unknown> } | null>> = {
  lock: (copse) => lock(copse, path),
  "lock with Curator's names": (copse) => lock(copse, path, { naming: "curator" }),
  "read-write lock, reading": (copse) => readLock(copse, path),
  "read-write lock, writing": (copse) => writeLock(copse, path),
  semaphore: (copse) => semaphore(copse, path, { permits: 2 }),
  election: (copse) => leading(copse, path),
  reservation: async (copse) => {
    const folder = reservations(copse, "/locks");
    const token = await folder.take("a", terms);
    return token === null ? null : { close: () => folder.release("a", { owner: "ann" }) };
  },
};
const kindOf = (name: string): string => /^(read-write lock|\w+)/.exec(name)![0];
const pairs = Object.keys(takes)
  .flatMap((first) => Object.keys(takes).map((second) => [first, second] as const))
  .filter(([first, second]) => kindOf(first) !== kindOf(second));

async function twoClients() {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  return { hub, one: await hub.connect(), other: await hub.connect() };
}

it.each(pairs)("[L24] beside a %s, a %s is refused until that has ended", async (first, second) => {
  const { hub, one, other } = await twoClients();
  const held = await hub.until(takes[first]!(one));
  const beside = hub.until(takes[second]!(other));
  if (second === "reservation") expect(await beside).toBeNull();
  else
    await expect(beside).rejects.toThrow(
      new RegExp(`BAD_ARGUMENTS: the path is in use by an? ${kindOf(first)}`),
    );
  await hub.until(held!.close());
  // These folders stay, because Curator expects that.
  if (/Curator|election/.test(first)) await hub.until(one.delete(path));
  expect(await hub.until(takes[second]!(other))).not.toBeNull();
});

it("[L24] a lock is refused beside a reservation without an end", async () => {
  const { hub, one, other } = await twoClients();
  await hub.until(
    reservations(one, "/locks").take("a", { ...terms, ttlMs: Number.POSITIVE_INFINITY }),
  );
  await expect(hub.until(lock(other, path))).rejects.toThrow("in use by a reservation");
});

it("[L24] a lock may guard a value, a folder with a TTL, a queue, or other kinds below it", async () => {
  const { hub, one, other } = await twoClients();
  await hub.until(one.create("/value", "1"));
  await hub.until(one.create("/fleeting", null, { ttl: 60_000 }));
  await hub.until(workQueue(one, "/queue").put("a"));
  await hub.until(workQueue(one, "/queue").take());
  await hub.until(semaphore(one, "/top/below", { permits: 1 }));
  for (const at of ["/value", "/fleeting", "/queue", "/top", "/top/below/queue"])
    expect((await hub.until(lock(other, at))).isHeld, at).toBe(true);
});

it.each([
  [lock, writeLock],
  [writeLock, lock],
])("[L24] kinds exclude each other at a path named leases (%#)", async (first, second) => {
  const { hub, one, other } = await twoClients();
  await hub.until(first(one, "/locks/leases"));
  await expect(hub.until(second(other, "/locks/leases"))).rejects.toThrow("BAD_ARGUMENTS");
});

it("[L24] a lock doesn't affect a read-write lock named leases below it", async () => {
  const { hub, one, other } = await twoClients();
  await hub.until(lock(one, path));
  expect((await hub.until(writeLock(other, `${path}/leases`))).isHeld).toBe(true);
});

it.each([
  ["lock-1 write-2 lock-3 read-4", "holds holds waits waits"],
  ["lock-1 lock-2 read-3 read-4 write-5", "holds waits reads reads waits"],
  ["lock-1 candidate-2 candidate-3", "holds leads waits"],
  ["ab__lock__1 cd__rlock__2", "holds waits"],
  ["job-1 job-2@key", "holds holds"],
])("lists show %s as %s", (places, shown) => {
  const names = places.split(" ");
  expect(names.map((_, at) => standingOf(names, at)).join(" ")).toBe(shown);
});
