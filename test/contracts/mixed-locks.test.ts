/** A plain lock and a read-write lock at one path ignore each other, and everyone is told so. */

import type { Copse } from "@copse/client";
import { standingOf } from "@copse/client/path";
import { type Lock, lock, tryLock } from "@copse/recipes/lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";

type Take = (copse: Copse, path: string) => Promise<Lock>;

it.each<[string, Take, Take, number]>([
  ["/lock-first", lock, writeLock, 1],
  ["/reader-first", readLock, lock, 1],
  ["/only-readers", readLock, readLock, 0],
])("[L1] a program may nest both at %s, and nobody waits", async (path, outer, inner, warnings) => {
  const warned = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warned.mockRestore());
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await outer(copse, path);
  await (await inner(copse, path)).close();
  await inner(copse, path);
  await hub.advance(5_000);
  expect(warned.mock.calls.flat()).toEqual(Array(warnings).fill(expect.stringContaining(path)));
  expect(hub.member().tree.queues.at(path)!.longestWaiter).toBeUndefined();
  expect((await copse.queues()).queues[0]).not.toHaveProperty("gaveUp");
  if (warnings > 0) expect(await tryLock(copse, path)).toBeNull();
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
