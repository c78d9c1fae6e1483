/** A server that reads with the tokens of several users shows nobody another user's value. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ClientPorts, type Credential, connect, open, textNode } from "@copse/client";
import { fileCache } from "@copse/client/file-cache";
import { type LiveValuesOptions, liveValues } from "@copse/client/server";
import { TestEnsemble } from "@copse/testing";
import { build } from "esbuild";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { readAsUser } from "../../../apps/docs/snippets/read-as-user.ts";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { Issuer } from "../../support/issuer.ts";
import { sized } from "../../support/sizes.ts";
import { url } from "../under-failure/rig.ts";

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

  it("B4: a forged token gets nothing from a cache", async () => {
    const { hub, copse, path, forged } = await start();
    const folder = temporaryFolder("cache");
    await copse.store(path, { cache: fileCache(folder, { user: "ann" }) }).ready();
    const client = open(hub.url, { token: forged });
    onTestFinished(() => client.close());
    expect(() => client.store(path, { cache: fileCache(folder) })).toThrow("a cache with a user");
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
    (await hub.until(valuesOf(options).read(path, { initial: "" }))).value;
  return { hub, copse, stat, sign, valuesOf, read, cache: fileCache(temporaryFolder("cache")) };
}

it.each([
  ["token", (token: string) => ({ token })],
  ["auth", (token: string) => ({ auth: () => asToken(token) })],
  ["an async auth", (token: string) => ({ auth: async () => asToken(token) })],
])("B4: with %s, a cache needs a user, and then serves a renewed token", async (_, optionsOf) => {
  const { hub, sign, read, valuesOf, cache: unnamed } = await simulated();
  expect(() => valuesOf({ ...optionsOf(sign("ann")), cache: unnamed })).toThrow(TypeError);
  const cache = fileCache(temporaryFolder("cache"), { user: "ann" });
  expect(await read({ ...optionsOf(sign("ann")), cache })).toBe("secret");
  hub.kill("1");
  expect(await read({ ...optionsOf(sign("ann")), cache })).toBe("secret");
});

it("B4: a cache without a user keeps nothing after a later login", async () => {
  const { hub, sign, cache } = await simulated();
  const copse = await hub.connect();
  copse.store("/private", { cache }).subscribe(() => {});
  await hub.until(copse.auth(asToken(sign("ann"))[0]!));
  await hub.advance(100);
  expect(hub.client().store("/private", { cache }).get()).toBe("");
});

it("B4: while auth fails, a cache with a user serves", async () => {
  const { hub, sign } = await simulated();
  const cache = fileCache(temporaryFolder("cache"), { user: "ann" });
  const storeOf = (auth: () => Promise<Credential[]>) =>
    hub.client({ auth }).store("/private", { cache });
  await hub.until(storeOf(async () => asToken(sign("ann"))).ready());
  const store = storeOf(() => Promise.reject(new Error("the issuer is down")));
  await hub.advance(10_000);
  expect(store.get()).toBe("secret");
});

it.each(["expired", "revoked"])(
  "B2: a later call with a token that is %s gets nothing",
  async (how) => {
    const { hub, sign, read } = await simulated();
    const admin = await hub.connect({ auth: () => [{ scheme: "super", credential: "secret" }] });
    const ports = { ...(admin.clock as ClientPorts), wallNow: () => 1e12 + hub.now() };
    const options = { ports, token: sign("ann", how === "expired" ? 1e12 + 60_000 : undefined) };
    expect(await read(options)).toBe("secret");
    if (how === "revoked") await hub.until(admin.revoke("token sim:ann"));
    await hub.advance(70_000);
    expect(await read(options)).toBe("");
  },
);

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

it("a client needs no BigInt, in its syntax or at run time", async () => {
  const { warnings: ofBundler } = await build({
    stdin: { contents: 'export * from "copse/client"', resolveDir: import.meta.dirname },
    ...{ bundle: true, write: false, format: "esm", target: "es2017" },
  });
  expect(ofBundler).toEqual([]);
  const { hub, sign } = await simulated();
  vi.stubGlobal("BigInt", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect((await hub.connect({ token: sign("ann") })).state).toBe("connected");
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
  expect(warnings).toEqual([expect.stringContaining("too many clients")]);
});

it.each(["is down", "is up"])(
  "B5: 200 tenants keep their values if the hub %s",
  { tags: "ci" },
  async (how) => {
    const { hub, sign, valuesOf } = await simulated();
    const tenants = Array.from({ length: 200 }, (_, at) => valuesOf({ token: sign(`${at}`) }));
    const roundMs = async (): Promise<number> => {
      const from = hub.now();
      for (const one of tenants) expect((await hub.until(one.read("/public"))).value).toBe("first");
      return hub.now() - from;
    };
    await roundMs();
    if (how === "is down") hub.kill("1");
    expect(await roundMs()).toBeLessThan(200 * 100);
  },
);

it("B6: each call with one auth function reads as the user of that call", async () => {
  const { sign, read } = await simulated();
  let subject = "ann";
  const auth = () => asToken(sign(subject));
  expect(await read({ auth })).toBe("secret");
  subject = "bob";
  expect(await read({ auth })).toBe("");
});

it("B6: the result of a call never becomes another user", async () => {
  const { hub, sign, valuesOf } = await simulated();
  let subject = "bob";
  const values = valuesOf({ auth: () => asToken(sign(subject)) });
  const read = async () => (await hub.until(values.read("/private", { initial: "" }))).value;
  expect(await read()).toBe("");
  subject = "ann";
  hub.dropConnections();
  await hub.advance(20_000);
  expect(await read()).toBe("");
});
