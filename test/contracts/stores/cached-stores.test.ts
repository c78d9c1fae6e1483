/** Nothing that a cache holds ends a store, or outlives the znode's value. */
import type { CachedValue, ValueCache } from "@copse/client";
import { localCache } from "@copse/client/cache";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { storeClients } from "../../support/store-clients.ts";

function cacheOf(first: CachedValue, isAsync = false): ValueCache & { kept: CachedValue | null } {
  return {
    kept: first,
    read() {
      return isAsync ? Promise.resolve(this.kept) : this.kept;
    },
    write(_key, value) {
      this.kept = value;
    },
  };
}

describe.each(storeClients)("with %s", (_name, storesOf) => {
  it.each([false, true])(
    "a store without a subscriber renews its cache (async: %s)",
    async (is) => {
      const hub = new TestEnsemble();
      const copse = await hub.connect();
      const paths = ["/changed", "/deleted", "/binary"];
      const caches = [];
      for (const path of paths) {
        await copse.create(path, "bad");
        caches.push(cacheOf(await copse.get(path), is));
      }
      await copse.set("/changed", "good");
      await copse.delete("/deleted");
      await copse.set("/binary", new Uint8Array([255]));
      for (const [at, cache] of caches.entries()) storesOf(copse).store(paths[at]!, { cache });
      await hub.advance(1_100);
      expect(caches.map(({ kept }) => kept?.data)).toEqual(["good", undefined, undefined]);
      expect((await copse.stats()).subscriptions).toBe(0);
    },
  );

  it("a second store doesn't cache a value on which a listener has thrown", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/a", "bad");
    const [stores, cache] = [storesOf(copse), cacheOf(await copse.get("/a"))];
    const first = stores.store("/a", { cache });
    first.subscribe(() => {});
    await hub.advance(1_100);
    expect(() => first.subscribe((text) => JSON.parse(text))).toThrow();
    stores.store("/a", { cache }).subscribe(() => {});
    await hub.advance(1_100);
    expect(cache.kept).toBeNull();
    await copse.set("/a", "1");
    await hub.advance(1_100);
    expect(cache.kept?.data).toBe("1");
  });

  it.each([["7"], [-1], [0.5], [2 ** 60], [null], [{}], [true]])(
    "a stat with %j for a number does not end the store",
    async (wrong) => {
      const copse = await new TestEnsemble().connect();
      const { stat } = await copse.create("/a", "live");
      for (const name of ["mzxid", "mtime", "version"]) {
        const stored = {
          data: name === "version" ? "live" : "old",
          stat: { ...stat, [name]: wrong },
        };
        const text = JSON.stringify(stored);
        const ignore = (): null => null;
        const storage = { getItem: () => text, setItem: ignore, removeItem: ignore, key: ignore };
        const cache = localCache({ storage: { ...storage, length: 1 } });
        expect(cache.read("/a")).toBeNull();
        for (const options of [{ cache }, { cache: cacheOf(stored) }, { hydrated: stored }]) {
          const store = storesOf(copse).store("/a", options);
          await store.ready();
          expect([store.get(), store.stat]).toEqual(["live", stat]);
        }
      }
    },
  );
});

it.each([
  [{ id: 5, secret: 6 }],
  [{}],
  ["text"],
  [{ id: "", secret: "" }],
  [{ id: "x".repeat(5_000), secret: "y" }],
])("a kept session that is damaged is replaced by a new one: %#", async (stored) => {
  const keep = { load: () => stored as never, save: () => {} };
  const copse = await new TestEnsemble().connect({ keep });
  expect((await copse.create("/a")).path).toBe("/a");
});

it("after a login by `auth()`, only a cache with a user gets values", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await hub.until(copse.auth({ scheme: "super", credential: "secret" }));
  await copse.create("/a", "private");
  const old = { data: "", stat: (await copse.get("/")).stat };
  expect(() => copse.store("/a", { cache: cacheOf(old) })).toThrow("needs a cache with a user");
  const cache = { ...cacheOf(old), user: "ann" };
  await copse.store("/a", { cache }).ready();
  expect(cache.kept?.data).toBe("private");
});

it("a visitor lacks the cached values of a user", async () => {
  await using hub = new TestEnsemble();
  const copse = await hub.connect({ auth: () => [{ scheme: "super", credential: "secret" }] });
  await copse.create("/a", "private");
  const kept = new Map<string, string>();
  const storage = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, text: string) => kept.set(key, text),
    removeItem: (key: string) => kept.delete(key),
  } as never;
  await copse.store("/a", { cache: localCache({ storage, user: "ann" }) }).ready();
  const visitors = hub.client().store("/a", { cache: localCache({ storage }) });
  expect([visitors.get(), kept.size]).toEqual(["", 1]);
});
