/** Several locks are held together or not at all. */

import type { Copse } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { contend } from "../../support/contention.ts";
import { clientsOf, ghosts, peek, quiet } from "../../support/recipe-clients.ts";
import { linkTo } from "../../support/worker-clients.ts";

describe("several locks", () => {
  it("are acquired all or none, in any order, and have one guard", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    const [a, b, c] = clients as [Copse, Copse, Copse];
    const first = await multiLock(a, ["/l/b", "/l/a", "/l/b"]);
    expect(first.paths).toEqual(["/l/a", "/l/b"]);
    const second = multiLock(b, ["/l/a", "/l/b"]);
    const [hasSecond, hasOne] = [peek(second), peek(lock(c, "/l/b"))];
    await quiet(clients);
    expect([hasSecond(), hasOne()]).toEqual([null, null]);
    await a.create("/x", "1", { guard: first.guard });
    await first.close();
    await quiet(clients);
    // The client with one lock came before the second set of locks.
    const one = hasOne()!;
    expect(hasSecond()).toBeNull();
    await expect(a.set("/x", "2", { guard: first.guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
    await one.close();
    const held = await second;
    expect(held.tokenOf("/l/a")).toBeGreaterThan(first.tokenOf("/l/a"));
    expect(() => held.tokenOf("/l/c")).toThrow(RangeError);
    expect(() => multiLock(a, [])).toThrow(RangeError);
    await a.delete(held.guard[1]!.path);
    await quiet(clients);
    expect(held.signal.aborted).toBe(true);
    await held.close();
    expect(ghosts(hub, "/l")).toEqual([]);
  });

  it("fail after their time limit and leave nothing behind", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 2);
    const held = await lock(clients[0]!, "/l/b");
    await expect(
      hub.until(multiLock(clients[1]!, ["/l/a", "/l/b"], { waitMs: 500 })),
    ).rejects.toMatchObject({ code: "TIMEOUT" });
    await quiet(clients);
    expect(ghosts(hub, "/l")).toEqual([held.path]);
  });
});

describe("under cuts, lost sessions and restarts", () => {
  it("several locks never have two holders, and their tokens grow", { tags: "ci" }, async () => {
    const take = async (copse: Copse) => {
      const held = await multiLock(copse, ["/shared/b", "/shared/a"]);
      return Object.assign(held, { token: held.tokenOf("/shared/a") });
    };
    const { hub, mostAtOnce, tokens } = await contend({
      speeds: [0.95, 1, 1.05],
      rounds: 40,
      holdMs: 40,
      take,
    });
    expect(mostAtOnce).toBe(1);
    expect(tokens.length).toBeGreaterThan(20);
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
    expect(ghosts(hub, "/shared")).toEqual([]);
  });
});

describe("E3: 256 locks", () => {
  const paths = Array.from({ length: 256 }, (_, at) => `/l/${1_000 + at}`);

  it("take one round trip if they are free, and their guard fences each", async () => {
    const hub = new TestEnsemble();
    const { copse, sent, holdReplies } = await linkTo(hub);
    const release = holdReplies();
    const locking = multiLock(copse, paths);
    await hub.advance(10);
    expect(ghosts(hub, "/l")).toHaveLength(256);
    release();
    const { guard } = await locking;
    expect(sent).toHaveLength(256);
    await copse.create("/order", "1", { guard });
    await (await hub.connect()).delete(guard[255]!.path);
    await expect(copse.set("/order", "2", { guard })).rejects.toMatchObject({
      code: "GUARD_FAILED",
    });
    expect(() => multiLock(copse, [...paths, "/l/more"])).toThrow(RangeError);
  });

  it("hold no later path while they wait, and a try leaves nothing", async () => {
    const hub = new TestEnsemble();
    const [a, b] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const busy = await lock(a, paths[100]!);
    await expect(multiLock(b, paths, { waitMs: 0 })).rejects.toThrow("/l/1100 was not free");
    await hub.advance(10);
    expect(ghosts(hub, "/l")).toEqual([busy.path]);
    const waiting = multiLock(b, paths);
    await hub.advance(10);
    expect(ghosts(hub, "/l")).toHaveLength(102);
    await busy.close();
    expect((await waiting).guard).toHaveLength(256);
  });
});

it("holdMs releases the other locks after one was broken, and not earlier", async () => {
  const hub = new TestEnsemble();
  const [holder, rival] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const held = await multiLock(holder, ["/l/a", "/l/b"], { holdMs: 5_000 });
  const next = peek(lock(rival, "/l/b"));
  await rival.delete(held.guard[0]!.path);
  await hub.advance(4_000);
  expect([held.signal.aborted, next()]).toEqual([true, null]);
  await hub.advance(1_100);
  expect(next()).not.toBeNull();
});

it.each([
  ["connection", 5_000, 0],
  ["connection", undefined, 2],
  ["session", 5_000, 2],
] as const)(
  "with the policy %s and holdMs %s, a reconnect leaves %i locks",
  async (policy, holdMs, left) => {
    const hub = new TestEnsemble();
    await multiLock(await hub.connect(), ["/l/a", "/l/b"], { policy, holdMs });
    hub.dropConnections();
    await hub.advance(3_000);
    expect(ghosts(hub, "/l")).toHaveLength(left);
  },
);
