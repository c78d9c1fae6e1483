/** What a new user tries first either works, or names the right call. */
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Copse, defineNode } from "@copse/client";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { startHub } from "../../support/hub.ts";
import { root } from "../../support/processes.ts";
import { storeClients } from "../../support/store-clients.ts";

it("create takes a definition, whose schema checks the value", async () => {
  const copse = await new TestEnsemble().connect();
  const web = defineNode("/config/web", z.object({ theme: z.enum(["light", "dark"]) }));
  // @ts-expect-error: pink is no theme
  const wrong = copse.create(web, { theme: "pink" }, { parents: true });
  await expect(wrong).rejects.toMatchObject({ code: "SCHEMA" });
  expect((await copse.create(web, { theme: "dark" }, { parents: true })).path).toBe("/config/web");
  expect((await copse.get(web)).value).toEqual({ theme: "dark" });
  await expect(copse.create(web, { theme: "dark" })).rejects.toMatchObject({ code: "NODE_EXISTS" });
  await copse.create(defineNode("/untyped"), { any: 1 });
  expect((await copse.get("/untyped")).data).toBe('{"any":1}');
  // @ts-expect-error: a plain path takes no object
  await expect(copse.create("/plain", { any: 1 })).rejects.toThrow("data must be a string");
});

it("create refuses a definition without a value, as set does", async () => {
  const copse = await new TestEnsemble().connect();
  const limits = defineNode<{ limit: number }>("/limits");
  await expect(copse.create(limits, undefined as never)).rejects.toThrow(TypeError);
  expect(await copse.exists("/limits")).toBeNull();
});

it("a path is no definition, even if a library has given strings a format method", async () => {
  const copse = await new TestEnsemble().connect();
  Reflect.set(String.prototype, "format", () => "formatted");
  onTestFinished(() => void Reflect.deleteProperty(String.prototype, "format"));
  await copse.create("/a", "first");
  await copse.set("/a", "second");
  expect((await copse.get("/a")).data).toBe("second");
  await expect(copse.create({ path: "/b" } as never)).rejects.toThrow("path must be a string");
});

it.each(storeClients)(
  "a %s's store of a plain path refuses an initial object",
  async (_, storesOf) => {
    const stores = storesOf(await new TestEnsemble().connect());
    expect(stores.store(defineNode("/a"), { initial: {} }).get()).toEqual({});
    expect(() => stores.store("/a", { initial: {} as never })).toThrow("store(defineNode(path))");
  },
);

it("flagValue refuses a store, a promise and a string", async () => {
  const store = (await new TestEnsemble().connect()).store(defineFlags("/flags"));
  expect(flagValue({ subscribe: true }, "subscribe", false)).toBe(true);
  for (const flags of [store, store.ready(), '{"new":true}'])
    expect(() => flagValue(flags as never, "new", false)).toThrow("flagValue(store.get(), …)");
});

it("the types of flagValue need no package of OpenFeature", () => {
  const flags = "--listFilesOnly --ignoreConfig --module nodenext".split(" ");
  const types = join(root, "dist/openfeature/values.d.ts");
  const files = String(execFileSync(join(root, "test/node_modules/.bin/tsc"), [...flags, types]));
  expect(files).toContain("flag-set.d.ts");
  expect(files).not.toContain("@openfeature");
});

it("copse/package.json is exported", () => {
  expect(createRequire(join(root, "index.js"))("copse/package.json").name).toBe("copse");
});

it("new Copse(url) opens a client", async () => {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const copse = new Copse(hub.url);
  expect((await copse.create("/a")).path).toBe("/a");
  await copse.close();
});
