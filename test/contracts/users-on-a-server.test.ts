/** A server that reads with the tokens of several users shows nobody another user's value. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ClientPorts, type Credential, connect, open, textNode } from "@copse/client";
import { fileCache } from "@copse/client/file-cache";
import { type LiveValuesOptions, liveValues } from "@copse/client/server";
import { TestEnsemble } from "@copse/testing";
import { build } from "esbuild";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { readAsUser } from "../../apps/docs/snippets/read-as-user.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { sized } from "../support/sizes.ts";
import { url } from "./under-failure/rig.ts";

const onError = (): void => {};
const asToken = (credential: string): Credential[] => [{ scheme: "token", credential }];
let warnings: string[];

beforeEach(() => {
  warnings = [];
  const spy = vi.spyOn(console, "warn").mockImplementation((line) => void warnings.push(line));
  return () => spy.mockRestore();
});

describe("with signed tokens", () => {
  async function start() {
    const issuer = await Issuer.start();
    const identityFile = join(temporaryFolder("identity"), "identity.json");
    writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()] }));
    const hub = await startHub({ identityFile });
    const [ann, bob] = [await issuer.token({ sub: "ann" }), await issuer.token({ sub: "bob" })];
    const copse = await connect(hub.url, { token: ann });
    onTestFinished(() =>
      copse
        .close()
        .then(hub.destroy)
        .then(() => issuer.stop()),
    );
    const acl = [{ scheme: "token", id: "acme:ann", perms: ["read"] }] as const;
    const { path } = await copse.create("/ann's 100%?", "secret", { acl });
    return { hub, copse, path, ann, bob, forged: `${ann.slice(0, -8)}AAAAAAAA` };
  }

  it("B4: a store takes back a cached value when the hub refuses its new token", async () => {
    const { hub, copse, path, bob, forged } = await start();
    const cache = fileCache(temporaryFolder("cache"));
    await copse.store(path, { cache }).ready();
    const stores = [forged, bob, "x"].map((token) => {
      const client = open(hub.url, { token });
      onTestFinished(() => client.close());
      return client.store(path, { cache });
    });
    const shown = () => stores.map((store) => store.get());
    expect(shown()).toEqual(["secret", "", ""]);
    await expect.poll(shown).toEqual(["", "", ""]);
  });

  it("the guide's GET gives a value only to its user, and a store can hydrate it", async () => {
    const { hub, copse, path, ann, bob, forged } = await start();
    const read = (token: string, at = path) => readAsUser(hub.url, textNode(at), token);
    for (let round = 0; round < sized(2, 1_000); round++) {
      expect((await read(ann)).value).toBe("secret");
      await expect(read(bob)).rejects.toThrow("403");
    }
    expect(copse.store(path, { hydrated: await read(ann) }).get()).toBe("secret");
    expect(await read(ann, "/none")).toEqual({ value: undefined, data: null, stat: null });
    // These come last, because the hub then throttles the whole address.
    for (let round = 0; round < sized(2, 1_000); round++)
      await expect(read(forged)).rejects.toThrow(/401|429/);
  });
});

async function simulated() {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/public", "first");
  const acl = [{ scheme: "token", id: "sim:ann", perms: ["read"] }] as const;
  const { stat } = await copse.create("/private", "secret", { acl });
  const ports = copse.clock as ClientPorts;
  let signed = 0;
  const sign = (sub: string, exp = 1.001e12 + signed++) => JSON.stringify({ sub, iat: 1e12, exp });
  const valuesOf = (options: LiveValuesOptions) => liveValues(url, { ports, onError, ...options });
  const read = async (options: LiveValuesOptions, path = "/private") =>
    (await hub.until(valuesOf(options).read(path))).value;
  return { hub, copse, stat, sign, valuesOf, read, cache: fileCache(temporaryFolder("cache")) };
}

describe.each([
  ["token", (token: string) => ({ token })],
  ["auth", (token: string) => ({ auth: () => asToken(token) })],
  ["an async auth", (token: string) => ({ auth: async () => asToken(token) })],
])("a cache without a user, with %s", (_, optionsOf) => {
  it.each(["this release", "0.11"])("B4: an entry of %s serves a renewed token", async (writer) => {
    const { hub, stat, sign, read, cache } = await simulated();
    const readWith = (token: string) => read({ ...optionsOf(token), cache });
    cache.write(`auth ${url} /private`, { data: "secret", stat });
    if (writer !== "0.11") expect(await readWith(sign("ann"))).toBe("secret");
    for (const refused of ["x", sign("ann", 1)]) expect(await readWith(refused)).toBe("");
    hub.kill("1");
    expect([await readWith(sign("ann")), await readWith("y")]).toEqual(["secret", ""]);
    if (writer !== "0.11") expect(await readWith(sign("bob"))).toBe("");
  });

  it("B4: a server that restarts with an expired token has that token's values", async () => {
    const { hub, sign, valuesOf, read, cache } = await simulated();
    const token = sign("ann", 1e12 + 60_000);
    const first = { ...optionsOf(token), cache };
    await read(first);
    await hub.until(valuesOf(first).close());
    await hub.advance(200_000);
    const restarted = { ...optionsOf(token), cache, name: "restarted" };
    expect([await read(restarted), await read(restarted, "/public")]).toEqual(["secret", ""]);
  });
});

it("B4: a wrong password gets nothing from the cache", async () => {
  const { hub, cache } = await simulated();
  const storeOf = (credential: string) =>
    hub.client({ auth: () => [{ scheme: "super", credential }] }).store("/private", { cache });
  await hub.until(storeOf("secret").ready());
  expect([storeOf("secret").get(), storeOf("wrong").get()]).toEqual(["secret", ""]);
});

it("B4: while auth fails, only a cache with a user serves, and each client of the other warns", async () => {
  const { hub, sign, cache } = await simulated();
  const shown = [];
  for (const one of [fileCache(temporaryFolder("cache"), { user: "ann" }), cache]) {
    const storeOf = (auth: () => Promise<Credential[]>) =>
      hub.client({ auth }).store("/private", { cache: one });
    await hub.until(storeOf(async () => asToken(sign("ann"))).ready());
    const store = storeOf(() => Promise.reject(new Error("the issuer is down")));
    await hub.advance(10_000);
    shown.push(store.get(), warnings.filter((line) => line.includes("{ user }")).length);
  }
  expect(shown).toEqual(["secret", 0, "", 2]);
});

it("B4: a cache without a user warns at a healthy start, if auth is asynchronous", async () => {
  const { hub, sign, cache, read } = await simulated();
  const auth = () => asToken(sign("ann"));
  await (await hub.connect({ auth })).store("/private", { cache }).ready();
  expect(warnings).toEqual([]);
  await (await hub.connect({ auth: async () => auth() })).store("/private", { cache }).ready();
  expect(await read({ auth: async () => auth(), cache })).toBe("secret");
  expect(warnings).toEqual(Array(2).fill(expect.stringContaining("{ user }")));
  expect(await read({ auth: async () => asToken(sign("bob")), cache })).toBe("");
});

it("options that are getters of a class apply beside auth", async () => {
  const { hub, copse, sign } = await simulated();
  class Options {
    readonly #timeoutMs = 9_000;
    readonly ports = copse.clock as ClientPorts;
    readonly auth = () => asToken(sign("ann"));
    get sessionTimeoutMs(): number {
      return this.#timeoutMs;
    }
  }
  class PageOptions extends Options {
    get readOnly(): boolean {
      return true;
    }
  }
  const [worker, page] = await hub.until(
    Promise.all([connect(url, new Options()), connect(url, new PageOptions())]),
  );
  expect([worker.sessionTimeoutMs, page.sessionId]).toEqual([9_000, null]);
  expect((await page.get("/private")).data).toBe("secret");
});

it("a client without a private cache needs no BigInt, in its syntax or at run time", async () => {
  const { warnings: ofBundler } = await build({
    stdin: { contents: 'export * from "@copse/client"', resolveDir: import.meta.dirname },
    ...{ bundle: true, write: false, format: "esm", target: "es2017" },
  });
  expect(ofBundler).toEqual([]);
  const { hub, sign } = await simulated();
  vi.stubGlobal("BigInt", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect((await hub.connect({ token: sign("ann") })).state).toBe("connected");
});

it("B4: after auth(), a cache without a user keeps nothing and warns, except for a renewal", async () => {
  const { hub, sign, cache } = await simulated();
  const shown = [];
  for (const options of [{}, { token: sign("ann") }]) {
    const copse = await hub.connect(options);
    await hub.until(copse.auth(asToken(sign("ann"))[0]!));
    for (const path of ["/private", "/public"]) await copse.store(path, { cache }).ready();
    shown.push(hub.client(options).store("/private", { cache }).get());
  }
  expect([shown, warnings]).toEqual([["", "secret"], [expect.stringContaining("{ user }")]]);
});

it("B5: idle clients close, but not a client that is read or that the program has", async () => {
  const { hub, copse, sign, valuesOf, read } = await simulated();
  const { client } = valuesOf({ token: sign("taken") });
  const early = valuesOf({ token: sign("early") });
  await hub.until(early.read("/public"));
  await read({}, "/public");
  for (let user = 0; user < sized(130, 5_000); user++) {
    expect(await read({ token: sign(`${user}`) }, "/public")).toBe("first");
    // Simulated time stands still, so this read must come from memory.
    expect((await valuesOf({}).read("/public")).value).toBe("first");
  }
  await copse.set("/public", "second");
  expect((await hub.until(early.read("/public"))).value).toBe("second");
  await hub.advance(100);
  expect([hub.member().figures.connections, client.state]).toEqual([101, "connected"]);
  expect(warnings).toEqual([expect.stringContaining("many subjects")]);
});

it.each(["is down", "is up"])(
  "B5: 200 tenants keep their values if the hub %s",
  { tags: "slow" },
  async (how) => {
    const { hub, sign, read } = await simulated();
    const tokens = Array.from({ length: 200 }, (_, at) => sign(`${at}`));
    const roundMs = async (): Promise<number> => {
      const from = hub.now();
      for (const token of tokens) expect(await read({ token }, "/public")).toBe("first");
      return hub.now() - from;
    };
    await roundMs();
    if (how === "is down") hub.kill("1");
    expect(await roundMs()).toBeLessThan(200 * 100);
    // Tenants that return keep their clients.
    expect(await roundMs()).toBe(0);
  },
);

it.each([
  ["ann", "secret", []],
  ["bob", "", [expect.stringContaining("another subject")]],
])("B6: one auth function signs for ann, and then for %s", async (next, value, warned) => {
  const { hub, sign, read } = await simulated();
  let subject = "ann";
  const auth = () => asToken(sign(subject));
  expect(await read({ auth })).toBe("secret");
  subject = next;
  for (const step of ["kill", "start"] as const) {
    hub[step]("1");
    await hub.advance(20_000);
    expect(await read({ auth })).toBe(value);
  }
  expect([await read({ auth }, "/public"), warnings]).toEqual(["first", warned]);
});

it("B6: an inline auth gets one warning if it signs new tokens", async () => {
  const { sign, read } = await simulated();
  const fixed = sign("ann");
  for (let request = 0; request < 15; request++) await read({ auth: () => asToken(fixed) });
  expect(warnings).toEqual([]);
  for (let request = 0; request < 15; request++) await read({ auth: () => asToken(sign("ann")) });
  expect(warnings).toEqual([expect.stringContaining("once, outside the handler")]);
});
