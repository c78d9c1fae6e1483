/** Values for rendering on a server come from memory, whatever happens to the hub. */
import { AsyncLocalStorage } from "node:async_hooks";
import { type ClientPorts, type Copse, type Credential, connect, defineNode } from "@copse/client";
import { type LiveValues, liveValues } from "@copse/client/server";
import { subscribers } from "@copse/client/subscribers";
import { defineFlags } from "@copse/openfeature/values";
import { TestEnsemble } from "@copse/testing";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { type Hub, startHub } from "../../support/hub.ts";
import { freePort } from "../../support/processes.ts";
import { url } from "../under-failure/rig.ts";

const Shop = defineNode("/shop", z.object({ limit: z.number() }));
const initial = { limit: 0 };
const empty = { initial: "" };

let hub: Hub;
let copse: Copse;
let values: LiveValues;
const limit = async (): Promise<number> => (await values.read(Shop, { initial })).value.limit;

beforeEach(async () => {
  hub = await startHub();
  copse = await connect(hub.url);
  await copse.create("/shop", '{"limit":1}');
  values = liveValues(hub.url, { waitMs: 60_000 });
});
afterEach(async () => {
  await Promise.all([values.close(), copse.close()]);
  await hub.destroy();
});

const onError = (): void => {};
const admin: Credential[] = [{ scheme: "super", credential: "secret" }];

it("connects at the first read, once for a process, and follows changes", async () => {
  expect([liveValues(hub.url), hub.member.figures.connections]).toEqual([values, 1]);
  expect(liveValues(hub.url)).toBe(values);
  expect(await Promise.all(Array.from({ length: 1_000 }, limit))).toEqual(Array(1_000).fill(1));
  // A hot reload makes a new definition.
  await values.read(defineNode("/shop"));
  expect(hub.member.figures).toMatchObject({ connections: 2, subscriptions: 1 });
  await copse.set("/shop", '{"limit":2}');
  await expect.poll(limit).toBe(2);
  await copse.delete("/shop");
  await expect
    .poll(() => values.read(Shop, { initial }))
    .toEqual({ value: initial, data: null, stat: null, status: "missing", error: null });
});

it("keeps the last good value when the data is invalid, reports that, and outlives the hub", async () => {
  await limit();
  for (const data of ['{"limit":2}', "{", '{"limit":"many"}']) {
    await copse.set("/shop", data);
    await values.client.sync();
  }
  expect(await subscribers(copse, "/shop")).toMatchObject({ total: 1, rejected: 1 });
  expect(await limit()).toBe(2);
  await copse.close();
  await hub.destroy();
  expect(await limit()).toBe(2);
  hub = await startHub();
});

it.each(["kept", "new in each read"])(
  "each definition, %s, has its last good value",
  async (how) => {
    const strict = async () => (await values.read(how === "kept" ? Shop : { ...Shop })).value;
    const lastGood = async () =>
      (await values.read(how === "kept" ? Shop : { ...Shop }, { initial })).value;
    const write = async (data: string): Promise<void> => {
      await values.read("/shop");
      await copse.set("/shop", data);
      await values.client.sync();
      expect((await values.read("/shop")).value).toBe(data);
    };
    await strict();
    await write('{"limit":2}');
    for (let count = 0; count < 24; count++) {
      await write(`{"limit":"${count}"}`);
      if (count < 12 || how !== "kept") expect(await lastGood()).toEqual({ limit: 2 });
    }
    expect(await lastGood()).toEqual({ limit: 2 });
    await copse.delete("/shop");
    await copse.create("/shop", "{");
    await values.client.sync();
    await expect(strict()).rejects.toMatchObject({ code: "SCHEMA" });
  },
);

it("B1: flags are mended beside a definition that gets the stored text", async () => {
  await values.read("/shop");
  const flag = { share: 100, on: true, off: false };
  for (let count = 0; count < 12; count++) {
    const data = JSON.stringify({ count, flag: count === 0 ? flag : { ...flag, share: "100" } });
    await copse.set("/shop", data);
    await values.client.sync();
    if (count > 2) expect((await values.read(defineFlags("/shop"))).value).toEqual({ count, flag });
    expect((await values.read("/shop")).value).toBe(data);
  }
});

it("says why a value is the default, and rejects without one", async () => {
  const Strict = defineNode("/shop", z.object({ limit: z.string() }));
  const result = await values.read(Strict, { initial: { limit: "none" } });
  expect([result.value, result.status, result.error?.code]).toEqual([
    { limit: "none" },
    "live",
    "SCHEMA",
  ]);
  expect(Object.keys(result)).not.toContain("error");
  await expect(values.read(Strict)).rejects.toMatchObject({ code: "SCHEMA" });
  expect(await values.read(defineNode("/none"))).toMatchObject({ status: "missing" });
});

it("tells a denied read from a missing znode", async () => {
  const acl = [{ scheme: "token", id: "sim:nobody", perms: ["read"] }] as const;
  await copse.create("/private", "secret", { acl });
  values = liveValues(hub.url, { name: "denied", waitMs: 60_000, onError });
  expect(await values.read("/private", empty)).toMatchObject({ value: "", status: "denied" });
  await expect(values.read("/private")).rejects.toMatchObject({ code: "NO_AUTH" });
});

it("reads another client's write after a sync, as the guide shows", { tags: "ci" }, async () => {
  for (let count = 0; count < 200; count++) {
    await copse.set(Shop, { limit: count });
    await values.client.sync();
    expect(await limit()).toBe(count);
  }
});

it("without a hub, waits once and then gives the default at once", { tags: "ci" }, async () => {
  values = liveValues(`ws://127.0.0.1:${await freePort()}`, { waitMs: 200 });
  expect(await limit()).toBe(0);
  const timer = new Promise((resolve) => setImmediate(resolve, "later"));
  expect(await Promise.race([limit(), timer])).toBe(0);
});

it("without a hub, first reads in a row share one wait, and wait again once it is up", {
  tags: "ci",
}, async () => {
  const port = await freePort();
  values = liveValues(`ws://127.0.0.1:${port}`, { waitMs: 3_000 });
  await values.read("/first", empty);
  const nextTurn = new Promise((resolve) => setImmediate(resolve, "waited"));
  for (const path of ["/a", "/b", "/c", "/d"])
    expect(await Promise.race([values.read(path, empty), nextTurn])).toMatchObject({ stat: null });
  const late = await startHub({ port });
  await values.client.sync();
  expect((await values.read("/")).stat).not.toBeNull();
  await values.close();
  await late.destroy();
});

it("gives stores their first value, as does a typed get", async () => {
  for (const hydrated of [await values.read(Shop), await copse.get(Shop)]) {
    const store = copse.store(Shop, { hydrated: JSON.parse(JSON.stringify(hydrated)) });
    expect([store.get(), store.status]).toEqual([{ limit: 1 }, "cached"]);
    await store.ready();
  }
  const hydrated = await values.read(defineNode("/none"));
  expect(copse.store(Shop, { hydrated, initial })).toMatchObject({ status: "waiting" });
});

/** Each call of `fresh` has another token of Ann, who alone may read `/private`. */
async function tokensOfAnn(name: string) {
  const ensemble = new TestEnsemble();
  const operator = await ensemble.connect({ auth: () => admin });
  const acl = [{ scheme: "token", id: "sim:ann", perms: ["read"] }] as const;
  for (const path of ["/private", "/other"]) await operator.create(path, "secret", { acl });
  const ports = { ...(operator.clock as ClientPorts), wallNow: () => 1e12 + ensemble.now() };
  let signed = 0;
  const read = async (own: LiveValues, path = "/private") =>
    (await ensemble.until(own.read(path, empty))).value;
  const fresh = async ({ readOnly = true, lifeMs = 1e9, isRenewed = false } = {}) => {
    const sign = (iat = Math.floor(ports.wallNow())) =>
      JSON.stringify({ sub: "ann", iat, exp: iat + lifeMs + signed++ });
    const first = sign();
    const auth = (): Credential[] => [{ scheme: "token", credential: isRenewed ? sign() : first }];
    const own = liveValues(url, { name, auth, onError, ports, readOnly });
    expect(await read(own)).toBe("secret");
    return own;
  };
  const revoke = () =>
    operator.revoke("token sim:ann", { before: Math.floor(ports.wallNow()) - 500 });
  return { ensemble, revoke, fresh, read };
}

it("B2: a caller that may write gets no read-only client of the same user", async () => {
  const { ensemble, fresh } = await tokensOfAnn("writer");
  await fresh();
  const { client } = await fresh({ readOnly: false });
  expect(await ensemble.until(client.create("/new", "x"))).toMatchObject({ path: "/new" });
});

it.each([0, 1])("B2: caller %i closes, and the other token still reads", async (closing) => {
  const { ensemble, fresh } = await tokensOfAnn(`closing ${closing}`);
  const both = [await fresh(), await fresh()];
  const reading = both[1 - closing]!.read("/other");
  await Promise.resolve();
  await ensemble.until(both[closing]!.close());
  expect((await ensemble.until(reading)).value).toBe("secret");
});

it.each(["expired", "revoked"])("B2: a token that is %s reads through no other", async (how) => {
  const { ensemble, revoke, fresh, read } = await tokensOfAnn(how);
  const lasting = await fresh({ isRenewed: true });
  const ending = await fresh({ lifeMs: how === "expired" ? 10_000 : 1e9 });
  await ensemble.advance(1_000);
  if (how === "revoked") {
    await revoke();
    // The shared client proves a new token when it reconnects.
    ensemble.kill(ensemble.members[0]!);
    ensemble.start(ensemble.members[0]!);
  }
  await ensemble.advance(20_000);
  expect(await read(lasting, "/other")).toBe("secret");
  expect(await read(ending, "/other")).toBe("");
});

it.each(["expired", "revoked"])("B2: a token that is %s harms no newer one", async (how) => {
  const { ensemble, revoke, fresh, read } = await tokensOfAnn(`older ${how}`);
  await fresh({ lifeMs: how === "expired" ? 10_000 : 1e9 });
  await ensemble.advance(1_000);
  const newer = await fresh();
  if (how === "revoked") await revoke();
  await ensemble.advance(20_000);
  expect(await read(newer, "/other")).toBe("secret");
  expect(await read(await fresh(), "/other")).toBe("secret");
});

it("B2: a wrong password shares nothing with the right one", { tags: "ci" }, async () => {
  const authOf = (credential: string) => (): Credential[] => [{ scheme: "digest", credential }];
  const ann = await connect(hub.url, { auth: authOf("ann:right") });
  await ann.create("/private", "secret", { acl: [{ scheme: "auth", id: "", perms: ["read"] }] });
  await ann.close();
  for (const password of ["right", "wrong"]) {
    const own = liveValues(hub.url, { auth: authOf(`ann:${password}`), onError, waitMs: 30_000 });
    onTestFinished(() => own.close());
    await own.read("/shop");
    expect((await own.read("/private", empty)).value).toBe(password === "right" ? "secret" : "");
  }
});

it("after one missed deadline, no read waits, also once the connection counts as lost", async () => {
  const ensemble = new TestEnsemble();
  const ports = (await ensemble.connect()).clock as ClientPorts;
  const own = liveValues(url, { name: "silent", onError, ports });
  await ensemble.until(own.read("/a"));
  ensemble.cutOff();
  await ensemble.until(own.read("/b", empty));
  await ensemble.advance(60_000);
  const from = ensemble.now();
  await ensemble.until(own.read("/c", empty));
  expect([own.client.state, ensemble.now() - from]).toEqual(["suspended", 0]);
});

it("an `auth` that reads the present user never gets an earlier user's client", async () => {
  const { ensemble, read } = await tokensOfAnn("present");
  const ports = (await ensemble.connect()).clock as ClientPorts;
  const claims = { sub: "", iat: 1e12, exp: 1.001e12 };
  const seen: string[] = [];
  for (const sub of ["ann", "bob", "ann"]) {
    claims.sub = sub;
    const auth = (): Credential[] => [{ scheme: "token", credential: JSON.stringify(claims) }];
    seen.push(await read(liveValues(url, { name: "present", auth, onError, ports })));
  }
  expect(seen).toEqual(["secret", "", "secret"]);
});

it("requests that begin together each read as their own user", async () => {
  const { ensemble } = await tokensOfAnn("together");
  const ports = (await ensemble.connect()).clock as ClientPorts;
  const request = new AsyncLocalStorage<string>();
  const sign = () => JSON.stringify({ sub: request.getStore(), iat: 1e12, exp: 1.001e12 });
  const render = async (): Promise<string> => {
    const auth = (): Credential[] => [{ scheme: "token", credential: sign() }];
    const own = liveValues(url, { name: "together", auth, onError, ports });
    return (await own.read("/private", empty)).value;
  };
  const pages = ["ann", "bob", "ann"].map((user) => request.run(user, render));
  expect(await ensemble.until(Promise.all(pages))).toEqual(["secret", "", "secret"]);
});
