/** Reservations, on simulated time. */
import { open } from "@copse/client";
import { encodeName } from "@copse/client/path";
import { lock, withLock } from "@copse/recipes/lock";
import { reservations } from "@copse/recipes/reservations";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";

const [ann, bob] = [{ owner: "ann" }, { owner: "bob" }];
const ttlMs = 2_000;

async function twoProcesses() {
  const hub = new TestEnsemble();
  onTestFinished(() => hub.close());
  const [copse, other] = [await hub.connect(), await hub.connect()];
  return { hub, copse, other, here: reservations(copse, "/r"), there: reservations(other, "/r") };
}

it("E8: takes all keys or none, and any process releases them for their owner", async () => {
  const { copse, here, there } = await twoProcesses();
  const token = await here.take(["a/1", "", "a/1"], { ...ann, ttlMs });
  expect(await copse.get("/r/a%2F1")).toMatchObject({
    data: "ann",
    stat: { czxid: token, ttl: ttlMs },
  });
  expect(await here.take("", { ...ann, ttlMs })).toBeNull();
  expect(await there.take(["free", ""], { ...bob, ttlMs })).toBeNull();
  expect(await there.get("")).toEqual({ ...ann, token });
  expect(await here.release("", bob)).toBe(false);
  expect(await there.release("", ann)).toBe(true);
  expect(await there.break("a/1")).toBe(true);
  expect(await there.break("a/1")).toBe(false);
  expect(await copse.count("/r")).toBe(0);
});

it.each([
  { ends: "is cut off", taken: 2_000, lasts: 2_000 },
  { ends: "exits", taken: 5_000, lasts: 5_000 },
  { ends: "exits", taken: 1_000, extended: 5_000, lasts: 5_000 },
  { ends: "exits", taken: 2_000, extended: 2_000, lasts: 2_000 },
  { ends: "exits", taken: Number.POSITIVE_INFINITY, extended: 1_000, lasts: 1_000 },
])("lasts its own time: %o", async ({ ends, taken, extended, lasts }) => {
  const { hub, copse, here, there } = await twoProcesses();
  const token = await here.take("a", { ...ann, ttlMs: taken });
  if (extended !== undefined) {
    await hub.advance(800);
    expect(await here.extend("a", { ...ann, ttlMs: extended })).toBeGreaterThanOrEqual(token!);
  }
  if (ends === "exits") await copse.close();
  else hub.cutOff(copse);
  await hub.advance(lasts - 10);
  expect(await there.take("a", { ...bob, ttlMs })).toBeNull();
  await hub.advance(300);
  expect(await there.take("a", { ...bob, ttlMs })).toBeGreaterThan(token!);
});

it("outlives a restart of the hub", async () => {
  const { hub, here, there } = await twoProcesses();
  const token = await here.take("a", { ...ann, ttlMs: 60_000 });
  hub.restart();
  await hub.advance(10_000);
  expect(await there.get("a")).toEqual({ ...ann, token });
});

it.each(["taken", "overwritten"])(
  "a late call spares a key that another owner has %s",
  async (how) => {
    const { hub, other, here, there } = await twoProcesses();
    const keys = ["a", "b", "c"];
    await here.take(keys, { ...ann, ttlMs });
    if (how === "taken") await hub.advance(3_000).then(() => there.take(keys, { ...bob, ttlMs }));
    else for (const key of keys) await other.set(`/r/${key}`, "bob");
    expect(await here.release("a", ann)).toBe(false);
    expect(await here.extend("b", { ...ann, ttlMs })).toBeNull();
    expect(await here.extend("c", { ...ann, ttlMs: 9 })).toBeNull();
    for (const key of keys) expect(await here.get(key)).toMatchObject(bob);
  },
);

it("releases without a read, unless another process has extended the key", async () => {
  const { copse, here, there } = await twoProcesses();
  const reads = vi.spyOn(copse, "get");
  await here.take(["a", "b"], { ...ann, ttlMs });
  expect(await reservations(copse, "/r").release("a", ann)).toBe(true);
  expect(reads).not.toHaveBeenCalled();
  await there.extend("b", { ...ann, ttlMs: 9_000 });
  expect(await here.release("b", ann)).toBe(true);
});

it("gives up at timeoutMs, and at its signal", async () => {
  const { hub, copse, here } = await twoProcesses();
  hub.cutOff(copse);
  await expect(hub.until(here.release("a", { ...ann, timeoutMs: 500 }))).rejects.toThrow("TIMEOUT");
  await expect(here.take("a", { ...ann, ttlMs, signal: AbortSignal.abort("stop") })).rejects.toBe(
    "stop",
  );
});

it("explains the usual mistakes at once", async () => {
  const { copse, here } = await twoProcesses();
  await expect(here.take("a", ann as never)).rejects.toThrow("ttlMs must be");
  await expect(here.take("a", { owner: "", ttlMs })).rejects.toThrow("owner must be");
  await expect(here.take([], { ...ann, ttlMs })).rejects.toThrow("at least one key");
  expect(() => encodeName(42 as never)).toThrow("must be a string, not number");
  expect(() => open("ws://127.0.0.1:7181", { auth: "TOKEN" as never })).toThrow("{ token }");
  const extend: (given: unknown) => void = (await lock(copse, "/l", { holdMs: 1_000 })).extend;
  extend("a chunk of a stream");
  expect(() => extend(20_000)).toThrow("extend takes no number");
  const sum: number =
    (await withLock(copse, "/s", () => 1)) + (await withLock(copse, "/s", {}, () => 2));
  expect(sum).toBe(3);
});

it("E8: releases those keys of a list that the owner has", async () => {
  const { copse, here, there } = await twoProcesses();
  await here.take(["12A", "12B", "12C"], { ...ann, ttlMs });
  await there.take("12D", { ...bob, ttlMs });
  expect(await here.release(["12A", "12B", "12A"], ann)).toBe(true);
  expect(await there.release(["12D", "12A", "12C"], ann)).toBe(false);
  expect([await copse.count("/r"), await here.get("12D")]).toMatchObject([1, bob]);
});

it("an extension by the same time keeps the token", async () => {
  const { here } = await twoProcesses();
  const token = await here.take("a", { ...ann, ttlMs });
  expect(await here.extend("a", { ...ann, ttlMs })).toBe(token);
});

it("releases a key for its new owner, although this process knew the earlier owner", async () => {
  const { here, there } = await twoProcesses();
  await here.take("a", { ...ann, ttlMs });
  await there.release("a", ann);
  await there.take("a", { ...bob, ttlMs });
  expect(await here.release("a", bob)).toBe(true);
});

it("a release that the hub forbids is not repeated", async () => {
  const { copse, here } = await twoProcesses();
  await here.take("a", { ...ann, ttlMs });
  await copse.setAcl("/r", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  const deletes = vi.spyOn(copse, "delete");
  await expect(here.release("a", ann)).rejects.toMatchObject({ code: "NO_AUTH" });
  expect(deletes).toHaveBeenCalledOnce();
});

it("E8: a member that lags never reports a former owner", async () => {
  const hub = new TestEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  await hub.elected();
  const [lagging, other] = hub.members.filter((id) => id !== hub.leader) as [string, string];
  const here = reservations(await hub.connect({ member: hub.leader! }), "/r");
  const there = reservations(await hub.connect({ member: lagging }), "/r");
  await hub.until(here.take("a", { ...ann, ttlMs: 600_000 }));
  hub.partition([lagging], [hub.leader!, other]);
  await hub.until(here.release("a", ann));
  await hub.until(here.take("a", { ...bob, ttlMs: 600_000 }));
  const found = there.get("a");
  await hub.advance(100);
  hub.heal();
  expect(await hub.until(found)).toMatchObject(bob);
});
