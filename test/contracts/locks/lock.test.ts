/** The queue of a lock. `lock-per-key` has its folders, costs and ends. */

import type { Copse } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, peek, quiet } from "../../support/recipe-clients.ts";

describe("E1: a queue with numbers of more than ten digits", () => {
  it("still has one holder, in the order of the queue, and a writer that becomes a reader keeps its place", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    const [a, b, c] = clients as [Copse, Copse, Copse];
    for (const path of ["/lock", "/rw"]) {
      await a.create(path);
      // The state of a parent that has numbered so many children.
      await a.create(`${path}/x`);
      await a.delete(`${path}/x`);
      hub.member().tree.find(path)!.parentState!.creations = 9_999_999_999;
    }
    const first = await lock(a, "/lock");
    const second = lock(b, "/lock");
    const has = peek(second);
    await quiet(clients);
    expect(has()).toBeNull();
    await first.close();
    expect((await second).path).toBe("/lock/lock-10000000000");

    const writer = await writeLock(a, "/rw");
    await writer.close();
    const later = await writeLock(b, "/rw");
    const waiting = peek(readLock(c, "/rw"));
    await quiet(clients);
    expect(waiting()).toBeNull();
    expect((await later.downgrade()).path).toBe("/rw/read-10000000000");
    await quiet(clients);
    expect(waiting()?.path).toBe("/rw/read-10000000001");
  });
});

it("a waiter does not take another place of the same name for its own", async () => {
  const hub = new TestEnsemble();
  const [waiter, other] = [await hub.connect(), await hub.connect()];
  await lock(other, "/l");
  const waiting = lock(waiter, "/l").then(
    () => "holds",
    ({ code }) => code,
  );
  await hub.advance(10);
  hub.cutOff(waiter);
  hub.dropConnections(waiter);
  await other.delete("/l", { recursive: true });
  await other.create("/l/lock-0000000001", null, { ephemeral: true, parents: true });
  hub.heal();
  expect(await hub.until(waiting)).toBe("SESSION_EXPIRED");
});

it("only a broken lock's error has isBroken", async () => {
  await using ensemble = new TestEnsemble();
  const copse = await ensemble.connect();
  const [broken, expired] = [await lock(copse, "/a"), await lock(copse, "/b")];
  await (await ensemble.connect()).delete(broken.path);
  await ensemble.advance(0);
  expect(broken.signal.reason).toMatchObject({ code: "SESSION_EXPIRED", isBroken: true });
  await ensemble.expireSession(copse);
  expect(expired.signal.reason.code).toBe("SESSION_EXPIRED");
  expect(expired.signal.reason.isBroken).toBeUndefined();
});
