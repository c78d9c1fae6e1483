/** An ephemeral that its client creates again until it is closed. */

import type { Copse } from "@copse/client";
import { persistentEphemeral } from "@copse/recipes/persistent-ephemeral";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { clientsOf, ghosts, quiet } from "../../support/recipe-clients.ts";

describe("a kept ephemeral", () => {
  it("exists through lost sessions and deletions, with its newest data, until it is closed", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const kept = await persistentEphemeral(copse, "/here/a", "1");
    const { token } = kept;
    expect(await other.get("/here/a")).toMatchObject({
      data: "1",
      stat: { czxid: token, ephemeralOwner: copse.sessionId },
    });
    await kept.set("2");
    await other.delete("/here/a");
    await hub.advance(1_000);
    expect((await other.get("/here/a")).data).toBe("2");
    await hub.expireSession(copse);
    await hub.advance(1_000);
    expect(await other.get("/here/a")).toMatchObject({
      data: "2",
      stat: { ephemeralOwner: copse.sessionId },
    });
    expect(kept.token).toBeGreaterThan(token);
    await other.create("/x", null, { guard: kept.guard });
    await kept.close();
    expect([await other.exists("/here/a"), kept.signal.aborted]).toEqual([null, true]);
    await hub.advance(1_000);
    expect(await other.exists("/here/a")).toBeNull();
  });

  it("waits until the present holder leaves, can be aborted, and reports a refusal", async () => {
    const hub = new TestEnsemble();
    const clients = await clientsOf(hub, 3);
    const [one, two, three] = clients as [Copse, Copse, Copse];
    const first = await persistentEphemeral(one, "/here/a", "one");
    const second = persistentEphemeral(two, "/here/a", "two");
    const controller = new AbortController();
    const third = persistentEphemeral(three, "/here/a", "three", { signal: controller.signal });
    await quiet(clients);
    controller.abort(new Error("enough"));
    await expect(third).rejects.toThrow("enough");
    await first.close();
    expect((await hub.until(second)).path).toBe("/here/a");
    expect((await one.get("/here/a")).data).toBe("two");
    await expect(persistentEphemeral(three, "/here/a/below")).rejects.toMatchObject({
      code: "NO_CHILDREN_FOR_EPHEMERALS",
    });
  });

  it("leaves nothing behind when it is closed at any moment", async () => {
    for (let delay = 0; delay < 12; delay++) {
      const hub = new TestEnsemble();
      const copse = await hub.connect();
      const controller = new AbortController();
      const kept = persistentEphemeral(copse, "/here/a", "1", { signal: controller.signal }).catch(
        () => null,
      );
      for (let turn = 0; turn < delay; turn++)
        await new Promise((resolve) => setImmediate(resolve));
      controller.abort();
      await (await kept)?.close();
      await quiet([copse]);
      expect(ghosts(hub, "/here")).toEqual([]);
    }
  });

  it("survives a refused change", async () => {
    const hub = new TestEnsemble();
    const [copse, other] = [await hub.connect(), await hub.connect()];
    const kept = await persistentEphemeral(copse, "/here", "good");
    await expect(kept.set("x".repeat(1_100_000))).rejects.toMatchObject({ code: "TOO_LARGE" });
    await hub.expireSession(copse);
    await hub.advance(500);
    expect((await other.get("/here")).data).toBe("good");
    expect(kept.signal.aborted).toBe(false);
  });
});

it("data that is set while another client has the path waits for the next znode", async () => {
  const hub = new TestEnsemble();
  const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const kept = await persistentEphemeral(copse, "/a", "1");
  hub.cutOff(copse);
  await other.multi([
    { op: "delete", path: "/a" },
    { op: "create", path: "/a", data: "other" },
  ]);
  const unaware = kept.set("2");
  hub.heal();
  await hub.until(unaware);
  await hub.advance(2_000);
  // Without a znode, it does not need the hub.
  hub.cutOff(copse);
  await hub.until(kept.set("3"));
  expect([copse.state, (await other.get("/a")).data]).toEqual(["connected", "other"]);
  hub.heal();
  await other.delete("/a");
  await hub.advance(2_000);
  expect((await other.get("/a")).data).toBe("3");
});

it("a call that has waited for another holder resolves only with its own znode", async () => {
  const hub = new TestEnsemble();
  const [copse, other] = (await clientsOf(hub, 2)) as [Copse, Copse];
  await other.create("/a");
  const token = persistentEphemeral(copse, "/a", "1").then((kept) => kept.token);
  await hub.advance(100);
  await other.delete("/a");
  await hub.advance(2_000);
  expect(await token).toBe((await other.get("/a")).stat.czxid);
});

it("a refused set keeps the data of an earlier set that is under way", async () => {
  const hub = new TestEnsemble({ limits: { frameBytes: 20_000 } });
  const copse = await hub.connect();
  const kept = await persistentEphemeral(copse, "/a", "1");
  await Promise.all([kept.set("2"), expect(kept.set("x".repeat(20_000))).rejects.toThrow()]);
  await copse.delete("/a");
  await hub.advance(100);
  expect((await copse.get("/a")).data).toBe("2");
});

it.each([
  [1, "x", []],
  [2_000, "2", [{ code: "TOO_LARGE" }]],
])("returns after %i bytes were set without a session", async (size, data, reported) => {
  const hub = new TestEnsemble({ limits: { dataBytes: 1_000 } });
  const copse = await hub.connect();
  const errors: unknown[] = [];
  const kept = await persistentEphemeral(copse, "/a", "1", { onError: (one) => errors.push(one) });
  await kept.set("2");
  hub.cutOff(copse);
  await hub.advance(2 * copse.sessionTimeoutMs);
  await kept.set("x".repeat(size));
  errors.length = 0;
  hub.heal();
  await hub.advance(30_000);
  expect((await copse.get("/a")).data).toBe(data);
  expect(errors).toMatchObject(reported);
});
