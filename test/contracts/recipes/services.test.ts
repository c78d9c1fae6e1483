/** The rules D1 to D10 of service discovery, on simulated time. `service-fetch` has D2. */
import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ClientPorts, Copse } from "@copse/client";
import { fileCache } from "@copse/client/file-cache";
import { liveValues } from "@copse/client/server";
import {
  type DiscoverOptions,
  type RegisterOptions,
  type ServiceCallOptions,
  services,
  setDrained,
} from "@copse/recipes/service";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { clientsOf, peek, quiet } from "../../support/recipe-clients.ts";

const never = () => new Promise<never>(() => {});
const onError = () => {};
const refuse = () => Promise.reject(new Error("no", { cause: { code: "ECONNREFUSED" } }));
const fail = () => Promise.reject(new Error("broken"));
const repeatable = { isRetryable: () => true };

/** Each name is an address, and its first letter is its zone. */
async function fleet(names: readonly string[], discovering: DiscoverOptions = {}) {
  const hub = new TestEnsemble();
  const connect = () => hub.connect({ sessionTimeoutMs: 4_000, allowClusterChange: true });
  const add = async (url: string, options: RegisterOptions = {}) => {
    const copse = await connect();
    const self = await hub.until(
      services(copse).register("pay", { url, zone: url[0]! }, { onError, ...options }),
    );
    await hub.advance(0);
    return { copse, self };
  };
  const all = [];
  for (const name of names) all.push(await add(name));
  const caller = await connect();
  const pay = services(caller).discover("pay", { onError, ...discovering });
  const tries: string[] = [];
  const faults: Record<string, () => unknown> = {};
  const call = (options?: ServiceCallOptions) =>
    pay.call(({ url }) => tries.push(url) && (faults[url]?.() ?? url), {
      ...repeatable,
      ...options,
    });
  /** The addresses that answer a hundred calls. */
  const served = async (options?: ServiceCallOptions) => {
    const answers = new Set();
    await hub.advance(0);
    for (let count = 0; count < 100; count++) answers.add(await call(options).catch(() => "none"));
    return [...answers].sort();
  };
  return { hub, add, all, caller, pay, tries, faults, call, served };
}

describe("D1: call", () => {
  it("tries an invalid URL last", async () => {
    const invalid = "http://host:undefined";
    const { hub, call, caller, faults, served } = await fleet(["a1"]);
    await caller.create("/services/pay/other", JSON.stringify({ url: invalid }), {
      ephemeral: true,
    });
    expect(await served()).toEqual(["a1"]);
    faults["a1"] = fail;
    expect(await hub.until(call())).toBe(invalid);
  });

  it("waits for the first list, and tries other addresses and zones", async () => {
    const { hub, call, faults, tries } = await fleet(["a1", "a2", "a3", "a4", "b1"]);
    Object.assign(faults, { a1: fail, a2: never, a3: fail, a4: never });
    expect(await hub.until(call({ zone: "a", tryMs: 200 }))).toBe("b1");
    expect([tries.map(([zone]) => zone).join(""), new Set(tries).size]).toEqual(["aab", 3]);
  });

  it("names the service and each address, and has a message for an unknown service", async () => {
    const { hub, call, faults, caller } = await fleet(["a1", "b1"]);
    Object.assign(faults, { a1: fail, b1: never });
    await expect(hub.until(call({ zone: "a" }))).rejects.toThrow(
      "a1 (broken), b1 (TIMEOUT: no answer in 5000 ms) (/services/pay)",
    );
    await expect(services(caller).discover("pya").call(fail)).rejects.toThrow(
      /NO_NODE: unknown service.*pya/,
    );
    await expect(call({ triesMax: 0 })).rejects.toThrow(RangeError);
  });

  it("passes on the caller's abort and an error that is not retryable, without a rest", async () => {
    const { hub, pay, served } = await fleet(["a1", "b1"]);
    await expect(pay.call(fail, { zone: "a", isRetryable: () => false })).rejects.toThrow(
      /^broken$/,
    );
    const stop = new AbortController();
    const signals: AbortSignal[] = [];
    const calling = pay.call((_, { signal }) => signals.push(signal) && never(), {
      zone: "a",
      signal: stop.signal,
    });
    await hub.advance(10);
    stop.abort("enough");
    await expect(calling).rejects.toBe("enough");
    expect([signals.map(({ reason }) => reason), await served({ zone: "a" })]).toEqual([
      ["enough"],
      ["a1"],
    ]);
  });
});

describe("D1: a call without isRetryable", () => {
  const plain = { zone: "a", isRetryable: undefined };
  const reset = () => Promise.reject(new Error("closed", { cause: { code: "ECONNRESET" } }));

  it.each([never, fail, reset])("is not repeated if it may have arrived (%#)", async (fault) => {
    const { hub, call, faults, tries } = await fleet(["a1", "b1", "b2"]);
    faults["a1"] = fault;
    await expect(hub.until(call(plain))).rejects.toMatchObject({
      code: "UNAVAILABLE",
      outcome: "unknown",
      message: expect.stringContaining("isRetryable"),
    });
    expect(tries).toEqual(["a1"]);
  });

  it("avoids the address that has failed", async () => {
    const { call, faults } = await fleet(["a1", "b1"]);
    faults["a1"] = fail;
    await expect(call(plain)).rejects.toThrow("broken");
    expect(await call(plain)).toBe("b1");
  });

  it("is repeated after a refused connection", async () => {
    const { call, faults } = await fleet(["a1", "b1"]);
    faults["a1"] = refuse;
    expect(await call(plain)).toBe("b1");
  });
});

describe("D3: an address that fails", () => {
  it("rests for 1 to 5 s, is probed by one call, and returns", async () => {
    const { hub, call, faults, served } = await fleet(["a1", "b1"]);
    const [from, probes] = [hub.now(), [] as number[]];
    faults["a1"] = () => probes.push(hub.now() - from) && fail();
    for (let step = 0; step < 44; step++) {
      await Promise.all([call({ zone: "a" }), call({ zone: "a" })]);
      await hub.advance(500);
    }
    expect(probes).toEqual([0, 0, 1_000, 3_000, 7_000, 12_000, 17_000]);
    delete faults["a1"];
    expect(await served({ zone: "a" })).toEqual(["a1"]);
  });

  it.each([refuse, fail])("gets ten saved retries, then one for five calls (%#)", async (fault) => {
    const { faults, served, tries } = await fleet(["a1", "a2", "a3"]);
    const retriesOfHundredCalls = async () => {
      tries.length = 0;
      await served();
      return tries.length - 100;
    };
    expect(await retriesOfHundredCalls()).toBe(0);
    Object.assign(faults, { a1: fault, a2: fault, a3: fault });
    // The first call finds no address ejected, so its two retries are free.
    expect(await retriesOfHundredCalls()).toBe(31);
    expect(await retriesOfHundredCalls()).toBe(20);
  });

  it("does not get every call while it hangs and the others refuse connections", async () => {
    const { hub, call, faults, tries } = await fleet(["a1", "a2", "a3"]);
    Object.assign(faults, { a1: refuse, a2: refuse, a3: never });
    for (let count = 0; count < 300; count++) await hub.until(call({ tryMs: 10 }).catch(onError));
    expect(tries.filter((url) => url === "a3").length).toBeLessThan(200);
  });

  it("is probed after a refused connection, also when no retries are left", async () => {
    const { hub, call, faults, served } = await fleet(["a1", "a2", "b1"]);
    Object.assign(faults, { a1: refuse, a2: refuse, b1: refuse });
    expect(await served()).toEqual(["none"]);
    delete faults["b1"];
    await hub.advance(5_000);
    expect(await call({ zone: "a" })).toBe("b1");
  });

  it("gets no retry while it refuses connections and another ejected address answers", async () => {
    const { faults, served, tries } = await fleet(["a1", "a2", "a3"]);
    Object.assign(faults, { a1: fail, a2: fail, a3: refuse });
    await served();
    tries.length = 0;
    await served({ triesMax: 2 });
    expect(new Set(tries)).toEqual(new Set(["a1", "a2"]));
  });

  it("is used if all rest, with few retries", async () => {
    const { faults, served, tries } = await fleet(["a1", "a2", "a3"]);
    Object.assign(faults, { a1: fail, a2: fail, a3: fail });
    expect([await served(), new Set(tries.slice(50)).size]).toEqual([["none"], 3]);
    expect(tries.length).toBeLessThan(135);
    delete faults["a2"];
    await served();
    expect(await served()).toEqual(["a2"]);
  });
});

describe("D4: an instance that vanishes", () => {
  it("is tried last, shares the traffic with a minority, and is forgotten when it refuses", async () => {
    const { hub, all, pay, served, faults } = await fleet(["a1", "a2", "a3"]);
    await pay.ready();
    await all[0]!.copse.close();
    expect(await served()).toEqual(["a2", "a3"]);
    await all[1]!.copse.close();
    expect([await served(), pay.instances.get().length]).toEqual([["a1", "a2", "a3"], 1]);
    faults["a1"] = refuse;
    await served();
    delete faults["a1"];
    faults["a3"] = fail;
    await hub.advance(6_000);
    expect([await served(), pay.pick()?.url]).toEqual([["a2"], "a3"]);
  });

  it("is kept for keepMs in which the hub was reachable", async () => {
    const { hub, all, pay, served } = await fleet(["a1"], { keepMs: 30_000 });
    await pay.ready();
    await all[0]!.copse.close();
    await hub.advance(10_000);
    hub.kill("1");
    await hub.advance(100_000);
    hub.start("1");
    await hub.advance(19_000);
    expect(await served()).toEqual(["a1"]);
    await hub.advance(12_000);
    expect(await served()).toEqual(["none"]);
  });
});

it("D5: an address counts once, and serves until all of its processes drain", async () => {
  const { all, pay, served } = await fleet(["a1", "a1/", "a1", "a1", "b1"]);
  await pay.ready();
  const picked = Array.from({ length: 100 }, (_, at) => pay.pick({ random: () => at / 100 })!.url);
  expect([picked.filter((url) => url === "b1").length, pay.instances.get().length]).toEqual([
    50, 5,
  ]);
  for (const at of [3, 0, 2, 1]) {
    expect(pay.pick({ zone: "a" })?.url).toMatch(/^a1/);
    expect(await served({ zone: "a" })).toEqual([expect.stringMatching(/^a1/)]);
    await all[at]!.self.drain();
  }
  expect([await served(), pay.pick({ zone: "a" })?.url]).toEqual([["b1"], "b1"]);
});

it("D6: callers, stores and liveValues start from a file cache, unless it is damaged", async () => {
  const folder = join(temporaryFolder("cache"), "copse");
  const { hub, caller } = await fleet(["a1"]);
  for (const path of ["/title", "/rendered"]) await caller.create(path, "Shop");
  let starts = 0;
  const start = async (
    terms: object = { auth: () => [{ scheme: "super", credential: "secret" }] },
  ) => {
    const [copse, cache] = [
      hub.client(terms),
      fileCache(folder, "auth" in terms ? { user: "shop" } : {}),
    ];
    const ports = copse.clock as ClientPorts;
    const values = liveValues("ws://member-1", {
      ...terms,
      cache,
      ports,
      onError,
      name: `start ${starts++}`,
    });
    const title = copse.store("/title", { cache });
    title.subscribe(() => {});
    const pay = services(copse).discover("pay", { cache, onError });
    const isReady = peek(pay.ready().then(() => true));
    const url = await hub.until(pay.call((one) => one.url).catch(({ code }) => code));
    const { value } = await hub.until(values.read("/rendered", { initial: "" }));
    return [url, title.get(), value, isReady()];
  };
  await start();
  hub.kill("1");
  expect(await start()).toEqual(["a1", "Shop", "Shop", true]);
  expect(await start({})).toEqual(["UNAVAILABLE", "", "", null]);
  const files = readdirSync(folder).map((name) => join(folder, name));
  expect(files.map((file) => statSync(file).mode & 0o777)).toEqual([0o600, 0o600, 0o600]);
  for (const file of files) writeFileSync(file, '{"format":1,"value":{"data":"x","stat":{}}}');
  const logged = vi.spyOn(console, "error").mockImplementation(onError);
  onTestFinished(() => logged.mockRestore());
  expect(await start()).toEqual(["UNAVAILABLE", "", "", null]);
  expect(logged).toHaveBeenCalledWith(expect.stringContaining("is damaged"));
});

describe("D7", () => {
  it("leave drains, lingers and closes, and close lets a service go down to zero", async () => {
    const { hub, all, pay, served } = await fleet(["a1", "a2"]);
    const left = peek(all[0]!.self.leave().then(() => true));
    await hub.advance(990);
    expect([left(), await served(), pay.instances.get().length]).toEqual([null, ["a2"], 2]);
    await hub.advance(20);
    await all[1]!.self.close();
    expect([left(), await served(), pay.instances.get()]).toEqual([true, ["none"], []]);
    expect(hub.member().work.downServices).toBe(1);
  });

  it("leave needs at most two more seconds without a hub, and drain waits for the hub", async () => {
    const { hub, all } = await fleet(["a1", "a2"]);
    hub.kill("1");
    const left = peek(all[0]!.self.leave().then(() => true));
    await hub.advance(3_000);
    expect(left()).toBe(true);
    const { self } = all[1]!;
    const drained = peek(self.drain().then(() => hub.member().tree.find(self.path)!.value!.json));
    await hub.advance(5_000);
    hub.start("1");
    await hub.advance(10_000);
    expect(drained()).toContain("isDraining");
  });
});

it.each([() => false, fail, never])(
  "D8: a check that fails twice takes the instance out (%#)",
  async (bad) => {
    const { hub, add, all, pay, served } = await fleet(["a1"]);
    const errors: unknown[] = [];
    let failures = 1;
    await add("b1", {
      check: () => (failures-- > 0 ? bad() : true),
      onError: (error) => errors.push(error),
    });
    expect(errors).toHaveLength(1);
    await hub.advance(2_100);
    const { zxid } = hub.member().tree;
    failures = 1;
    await hub.advance(20_000);
    expect([await served(), hub.member().tree.zxid]).toEqual([["a1", "b1"], zxid]);
    failures = 1_000;
    await hub.advance(20_000);
    expect([await served(), hub.member().tree.zxid, errors.length]).toEqual([["a1"], zxid + 1, 2]);
    await all[0]!.self.close();
    expect([await served(), pay.instances.get()]).toMatchObject([["b1"], [{ isDraining: true }]]);
    expect(hub.member().work.downServices).toBe(1);
  },
);

it("D9: a registration repairs a lost session, a changed URL and a new hub", async () => {
  const { hub, add, caller, pay, served } = await fleet([]);
  const copse = await hub.connect({ allowClusterChange: true });
  const self = await services(copse).register("pay", { url: "a1" }, { onError });
  await hub.advance(10);
  const [sizes, { token }] = [new Set<number>(), self];
  pay.instances.subscribe(({ length }) => sizes.add(length));
  hub.kill("1");
  await hub.advance(60_000);
  hub.start("1");
  await hub.advance(60_000);
  expect([[...sizes], self.token > token]).toEqual([[1], true]);
  for (const data of ['{"url":"evil"}', "nonsense"]) {
    await caller.set(self.path, data);
    await hub.advance(500);
    expect([await served(), pay.pick()?.url]).toEqual([["a1"], "a1"]);
  }
  hub.restart({ wiped: true });
  await add("b1");
  await hub.advance(5_000);
  expect(pay.instances.get()).toHaveLength(2);
});

it("D10: an operator's drain outlasts updates and restarts, and covers fallbacks", async () => {
  const { hub, add, all, caller, pay, served } = await fleet(["a1", "b1"]);
  await pay.ready();
  await all[1]!.copse.close();
  for (const url of ["a1/", "b1"]) await setDrained(caller, "/services/pay", url, true);
  await all[0]!.self.update({ weight: 2, isDraining: false });
  await add("a1");
  expect(await served()).toEqual(["none"]);
  // That is all that a released caller reads.
  expect(pay.instances.get().map(({ isDraining }) => isDraining)).toEqual([true, true]);
  expect((await caller.calls.read({ op: "work" }, {})).downServices).toEqual(["/services/pay"]);
  await setDrained(caller, "/services/pay", "a1", false);
  await hub.advance(10);
  expect([await served(), hub.member().work.downServices]).toEqual([["a1"], 0]);
});

describe("services", () => {
  it("are picked by zone and weight, and never while they drain", async () => {
    const hub = new TestEnsemble();
    const [a, b, caller] = (await clientsOf(hub, 3)) as [Copse, Copse, Copse];
    const found = services(caller).discover("pay");
    expect(services(caller).discover("pay")).toBe(found);
    expect(found.pick()).toBeNull();
    await found.ready();
    const one = await services(a).register(
      "pay",
      { url: "https://a", zone: "a", weight: 3 },
      { id: "1" },
    );
    const two = await services(b).register("pay", { url: "https://b", zone: "b" }, { id: "2" });
    await quiet([caller]);
    const picked = [0, 0.7, 0.76, 0.99].map((chance) => found.pick({ random: () => chance })?.url);
    expect(picked).toEqual(["https://a", "https://a", "https://b", "https://b"]);
    expect([
      found.pick({ zone: "b" })?.id,
      found.pick({ zone: "elsewhere", random: () => 0 })?.id,
    ]).toEqual(["2", "1"]);
    await one.drain();
    await quiet([caller]);
    expect(found.instances.get()).toMatchObject([
      { id: "1", isDraining: true, zone: "a" },
      { id: "2", weight: 1 },
    ]);
    expect(found.pick({ zone: "a" })?.id).toBe("2");
    await two.update({ weight: 0 });
    // A service with invalid data hides no other.
    await caller.create("/services/pay/broken", "{", {});
    await quiet([caller]);
    expect([found.pick(), found.instances.get().length]).toEqual([null, 2]);
    await expect(services(a).register("pay", { url: "" })).rejects.toMatchObject({
      code: "SCHEMA",
    });
    await expect(two.update({ weight: -1 })).rejects.toMatchObject({ code: "SCHEMA" });
    await found.close();
    await quiet([caller]);
    expect(hub.member().figures.subscriptions).toBe(0);
  });

  it("stay registered through lost sessions, with their newest data", async () => {
    const hub = new TestEnsemble();
    const [a, caller] = (await clientsOf(hub, 2)) as [Copse, Copse];
    const one = await services(a, { root: "/other" }).register("pay", { url: "https://a" });
    await one.update({ weight: 7 });
    await hub.expireSession(a);
    await hub.advance(500);
    const found = services(caller, { root: "/other" }).discover("pay");
    await found.ready();
    expect(found.pick()).toMatchObject({ id: one.id, weight: 7 });
    await one.close();
    await quiet([caller]);
    expect(found.instances.get()).toEqual([]);
  });
});

it("D3: an address that answers ranks above a fallback", async () => {
  const { all, pay, faults, call, served } = await fleet(["old", "new"]);
  await pay.ready();
  await all[0]!.copse.close();
  await served();
  faults["new"] = fail;
  await expect(call({ triesMax: 1 })).rejects.toThrow("broken");
  delete faults["new"];
  expect(await served({ triesMax: 1 })).toEqual(["new"]);
});

it.each([refuse, fail])(
  "D3: a route that fails everywhere costs other routes no call (%#)",
  async (crashed) => {
    const { hub, pay, faults, call } = await fleet(["a1", "a2", "a3"]);
    faults["a3"] = crashed;
    for (let count = 0; count < 500; count++) {
      expect(await call()).not.toBe("a3");
      for (const _ of [1, 2])
        await pay.call(({ url }) => (faults[url] ?? fail)(), repeatable).catch(onError);
      await hub.advance(20);
    }
  },
);

it("D6: users who share a folder share no cached value", async () => {
  const folder = temporaryFolder("cache");
  const { caller } = await fleet([]);
  const value = await caller.get("/");
  fileCache(folder, { user: "ann" }).write("key", value);
  expect(await fileCache(folder, { user: "ann" }).read("key")).toMatchObject({ stat: value.stat });
  expect(await fileCache(folder, { user: "bob" }).read("key")).toBeNull();
});

describe("D8: the reason of an unhealthy instance", () => {
  const secret = "psql postgres://app:hunter2@db";

  it.each([
    [Object.assign(new Error(secret), { code: 2, cmd: secret }), "code 2"],
    [new TypeError(secret, { cause: { code: "ECONNREFUSED" } }), "ECONNREFUSED"],
    [Object.assign(new Error(secret), { status: 503 }), "status 503"],
    [Object.assign(new RangeError(secret), { code: secret }), "RangeError"],
    [secret, "an error"],
  ])("leaves the error's text to the instance's log (%#)", async (thrown, shown) => {
    const { add } = await fleet([]);
    const errors: unknown[] = [];
    const { copse, self } = await add("a", {
      check: () => Promise.reject(thrown),
      onError: (error) => errors.push(error),
    });
    expect(JSON.parse((await copse.get(self.path)).data!).reason).toBe(`its check threw: ${shown}`);
    expect(String(errors)).toContain(secret);
  });

  it.each(["at the start", "later", "without a session"])(
    "is left out if a schema refuses it %s",
    async (when) => {
      const { hub, add } = await fleet([]);
      const properties = { url: {}, zone: {}, isDraining: {}, drainedBy: {} };
      const policy = JSON.stringify({
        schema: { "*": { properties, additionalProperties: false } },
      });
      await (await hub.connect()).create("/copse/history/services/pay", policy, { parents: true });
      let isHealthy = when !== "at the start";
      const { copse, self } = await add("a", { check: () => isHealthy });
      if (when === "without a session") hub.cutOff(copse);
      await hub.advance(5_000);
      isHealthy = false;
      await hub.advance(5_000);
      hub.heal();
      await hub.advance(10_000);
      expect(JSON.parse((await copse.get(self.path)).data!)).toEqual({
        url: "a",
        zone: "a",
        isDraining: true,
        drainedBy: "check",
      });
    },
  );
});

it("two refused updates that overlap leave an instance able to report its health", async () => {
  const hub = new TestEnsemble({ limits: { dataBytes: 1_000 } });
  const copse = await hub.connect();
  let isHealthy = true;
  const self = await services(copse).register(
    "a",
    { url: "a" },
    { check: () => isHealthy, onError },
  );
  await self.update({ zone: "z" });
  const updates = [self.update({ meta: { long: "x".repeat(1_000) } }), self.update({ weight: 2 })];
  expect((await Promise.allSettled(updates))[0]!.status).toBe("rejected");
  isHealthy = false;
  await hub.advance(60_000);
  expect(JSON.parse((await copse.get(self.path)).data!)).toMatchObject({
    zone: "z",
    isDraining: true,
  });
});

it("a refused update does not undo a drain that is under way", async () => {
  const hub = new TestEnsemble({ limits: { frameBytes: 20_000 } });
  const copse = await hub.connect();
  const self = await services(copse).register("a", { url: "a" });
  const meta = { long: "x".repeat(20_000) };
  await Promise.all([self.drain(), expect(self.update({ meta })).rejects.toThrow()]);
  await hub.advance(100);
  expect(JSON.parse((await copse.get(self.path)).data!)).toEqual({ url: "a", isDraining: true });
});

it("calls work again when a folder that was denied is replaced", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/services");
  await copse.create("/services/a", null, {
    acl: [{ scheme: "world", id: "anyone", perms: ["admin"] }],
  });
  const call = () =>
    services(copse)
      .discover("a", { onError })
      .call(({ url }) => url);
  await expect(call()).rejects.toMatchObject({ code: "NO_AUTH" });
  await copse.delete("/services/a");
  await services(copse).register("a", { url: "a" });
  await hub.advance(100);
  expect(await call()).toBe("a");
});

it("D9: a refused set does not end the repairs, and an accepted one stays", async () => {
  const hub = new TestEnsemble({ limits: { dataBytes: 1_000 } });
  const copse = await hub.connect();
  const self = await services(copse).register("a", { url: "a" });
  await expect(self.set("x".repeat(2_000))).rejects.toThrow();
  await copse.set(self.path, '{"url":"other"}');
  await hub.advance(1_000);
  expect((await copse.get(self.path)).data).toBe('{"url":"a"}');
  await self.set('{"url":"raw"}');
  await hub.advance(1_000);
  expect((await copse.get(self.path)).data).toBe('{"url":"raw"}');
});

it("a spread context has its signal", async () => {
  const all = services(await new TestEnsemble().connect());
  await all.register("a", { url: "http://[::1]:8080" });
  const spread = await all.discover("a").call((_, context) => ({ ...context }));
  expect(spread.signal).toBeInstanceOf(AbortSignal);
});

it.each([false, true])(
  "an instance returns after too large an update without a session, draining: %s",
  async (isDraining) => {
    const hub = new TestEnsemble({ limits: { dataBytes: 1_000 } });
    const copse = await hub.connect();
    const errors: unknown[] = [];
    const self = await services(copse).register(
      "pay",
      { url: "http://a", zone: "a" },
      { onError: (one) => errors.push(one) },
    );
    const stored = async () => JSON.parse((await copse.get(self.path)).data!);
    hub.cutOff(copse);
    await hub.advance(2 * copse.sessionTimeoutMs);
    await self.update({ zone: "x".repeat(2_000) });
    await self.update({ url: "http://b", isDraining });
    errors.length = 0;
    hub.heal();
    await hub.advance(30_000);
    expect(await stored()).toEqual({ url: "http://b", zone: "a", isDraining });
    expect(errors).toMatchObject([{ code: "TOO_LARGE" }]);
    await hub.until(self.drain());
    expect(await stored()).toMatchObject({ isDraining: true });
  },
);
