/** Clients enter and leave a double barrier together. */

import type { Copse } from "@copse/client";
import { doubleBarrier, type Inside } from "@copse/recipes/double-barrier";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, ghosts, peek, quiet } from "../../support/recipe-clients.ts";
import { linkTo } from "../../support/worker-clients.ts";

describe("a double barrier", () => {
  it("begins when enough clients are there, ends when all have left, and begins again", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    for (let round = 0; round < 3; round++) {
      const entering = clients
        .slice(0, 3)
        .map((copse) => doubleBarrier(copse, "/db", { count: 3 }));
      const inside = await Promise.all(entering);
      const late = peek(doubleBarrier(clients[3]!, "/db", { count: 3 }).then((one) => one.close()));
      const left = inside.slice(1).map((one) => one.leave());
      const hasLeft = left.map((one) => peek(one.then(() => "left")));
      await quiet(clients);
      expect([hasLeft.map((look) => look()), late()]).toEqual([[null, null], null]);
      await inside[0]!.leave();
      await Promise.all(left);
      const more = await Promise.all(
        clients.slice(0, 2).map((copse) => doubleBarrier(copse, "/db", { count: 3 })),
      );
      await Promise.all(more.map((one) => one.leave()));
      await quiet(clients);
      expect(ghosts(hub, "/db")).toEqual([]);
    }
  });

  it("ignores a client that crashes before the round, and counts one that crashes inside as gone", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    const [a, b, c, d] = clients as [Copse, Copse, Copse, Copse];
    const lost = doubleBarrier(a, "/db", { count: 2 }).catch((error: unknown) => error);
    await quiet(clients);
    await hub.expireSession(a);
    expect(await lost).toMatchObject({ code: "SESSION_EXPIRED" });
    const entering = doubleBarrier(b, "/db", { count: 2 });
    const hasEntered = peek(entering);
    await quiet(clients);
    expect(hasEntered()).toBeNull();
    const other: Inside = await doubleBarrier(c, "/db", { count: 2 });
    const one = await entering;
    const leaving = other.leave();
    await quiet(clients);
    await hub.expireSession(b);
    expect(one.signal.aborted).toBe(true);
    await leaving;
    await expect(
      hub.until(doubleBarrier(d, "/db", { count: 2, waitMs: 100 })),
    ).rejects.toMatchObject({ code: "TIMEOUT" });
    await quiet(clients);
    expect(ghosts(hub, "/db")).toEqual([]);
  });
});

describe("a double barrier with participants that rules hide", () => {
  it("rejects, because it can't count them", async () => {
    const hub = new TestEnsemble();
    const [admin, copse] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const waiting = doubleBarrier(admin, "/db", { count: 2 }).catch((error: unknown) => error);
    await quiet([admin]);
    const anyone = { scheme: "world", id: "anyone" };
    const all = [{ ...anyone, perms: ["read", "write", "create", "delete", "admin"] }];
    const rules = [
      ...["/", "/db", "/db/round", "/db/participants"].map((path) => ({ path, allow: all })),
      { path: "/db/participants/participant-0000000000", allow: [] },
      { path: "/db/participants/participant-0000000001", allow: all },
    ];
    await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
    await expect(
      hub.until(doubleBarrier(copse, "/db", { count: 2, waitMs: 1_000 })),
    ).rejects.toMatchObject({ code: "NO_AUTH", path: "/db/participants" });
    await quiet([copse]);
    expect(ghosts(hub, "/db")).toEqual(["/db/participants/participant-0000000000"]);
    await admin.close();
    await waiting;
  });
});

describe("a double barrier", () => {
  it("ends although other clients come at once, and continues after all inside have crashed", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 4);
    const [a, b, c, d] = clients as [
      (typeof clients)[0],
      (typeof clients)[0],
      (typeof clients)[0],
      (typeof clients)[0],
    ];
    const [one, two] = await Promise.all([
      doubleBarrier(a, "/db", { count: 2 }),
      doubleBarrier(b, "/db", { count: 2 }),
    ]);
    const late = doubleBarrier(c, "/db", { count: 2 });
    await quiet(clients);
    await Promise.all([one.leave(), two.leave()]);
    const other = await doubleBarrier(d, "/db", { count: 2 });
    const third = await late;
    expect(other.round).toBe(third.round);
    const next = [doubleBarrier(a, "/db", { count: 2 }), doubleBarrier(b, "/db", { count: 2 })];
    await quiet(clients);
    await hub.expireSession(c);
    await hub.expireSession(d);
    const inside = await hub.until(Promise.all(next));
    expect(inside[0]!.round).toBeGreaterThan(third.round);
    await Promise.all(inside.map((each) => each.leave()));
    expect(ghosts(hub, "/db")).toEqual([]);
  });
});

it.each([false, true])(
  "a leave that times out blocks nobody (repeated: %s)",
  async (isRepeated) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const enter = () => doubleBarrier(copse, "/db", { count: 2 });
    const [first, second] = await Promise.all([enter(), enter()]);
    await expect(hub.until(first.leave({ waitMs: 100 }))).rejects.toMatchObject({
      code: "TIMEOUT",
    });
    const again = isRepeated ? peek(first.leave().then(() => "left")) : () => null;
    await hub.advance(100);
    expect(again()).toBeNull();
    await hub.until(second.leave({ waitMs: 100 }));
    await hub.advance(100);
    expect([again(), ghosts(hub, "/db")]).toEqual([isRepeated ? "left" : null, []]);
  },
);

it("a leave that times out before the hub's first answer holds nobody back", async () => {
  const hub = new TestEnsemble();
  const [link, other] = [await linkTo(hub), await hub.connect()];
  const enter = (copse: Copse) => doubleBarrier(copse, "/db", { count: 2 });
  const [hasty, patient] = await hub.until(Promise.all([enter(link.copse), enter(other)]));
  const deliver = link.holdReplies();
  await expect(hub.until(hasty.leave({ waitMs: 0 }))).rejects.toMatchObject({ code: "TIMEOUT" });
  deliver();
  await hub.until(patient.leave({ waitMs: 1_000 }));
  expect(ghosts(hub, "/db")).toEqual([]);
});

it("leave keeps its waitMs if the link stalls at its delete", async () => {
  const hub = new TestEnsemble();
  const link = await linkTo(hub);
  const inside = await doubleBarrier(link.copse, "/db", { count: 1 });
  link.sent.push = (op) => {
    if (op === "delete") link.holdReplies();
    return 0;
  };
  const left = peek(inside.leave({ waitMs: 1_000 }).catch((error) => error));
  await hub.advance(1_100);
  expect(left()).toMatchObject({ code: "TIMEOUT" });
});
