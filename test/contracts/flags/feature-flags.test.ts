/** The state of a flag provider. */

import type { ClientPorts, Credential, ValueCache } from "@copse/client";
import { liveValues } from "@copse/client/server";
import { subscribers } from "@copse/client/subscribers";
import { FlagProvider } from "@copse/openfeature/server";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { TestEnsemble } from "@copse/testing";
import { OpenFeature } from "@openfeature/server-sdk";
import { expect, it } from "vitest";

const onError = (): void => {};
const admin: Credential[] = [{ scheme: "super", credential: "secret" }];
const nobody = [{ scheme: "token", id: "sim:nobody", perms: ["read"] }] as const;

it("a flag provider is stale with kept flags and no hub, and while it may not read them", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect({ auth: () => admin });
  await copse.create("/flags", '{"on":true}');
  const hydrated = await copse.get("/flags");
  hub.kill("1");
  OpenFeature.setProvider("kept", new FlagProvider(hub.client(), "/flags", { hydrated, onError }));
  const flags = OpenFeature.getClient("kept");
  const later = async () => {
    await hub.advance(20_000);
    return [flags.providerStatus, await flags.getBooleanValue("on", false)];
  };
  expect(await later()).toEqual(["STALE", true]);
  hub.start("1");
  expect(await later()).toEqual(["READY", true]);
  await copse.setAcl("/flags", nobody);
  expect(await later()).toEqual(["STALE", true]);
});

const good = { share: 100, on: "new", off: "old" };

it.each([
  { ...good, share: 1_000 },
  { ...good, share: "100" },
  { shar: 100, on: "new", off: "old" },
  { ...good, on: "newer", disabled: "true" },
  { ...good, state: "DISABLE" },
  { variants: { a: "a" }, defaultVariant: "b" },
])("B1: a flag with a typo keeps its last good form, and is reported: %j", async (typo) => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/flags", JSON.stringify({ header: good, limit: 1 }));
  const name = JSON.stringify(typo);
  const kept = new Map();
  const cache: ValueCache = {
    read: (key) => kept.get(key) ?? null,
    write: (key, value) => void kept.set(key, value),
  };
  const start = async () => {
    const provider = new FlagProvider(await hub.connect(), "/flags", { cache, onError });
    await provider.initialize();
    return provider;
  };
  const providers = [await start()];
  const values = liveValues("ws://member-1", { name, onError, ports: copse.clock as ClientPorts });
  const read = async () => (await hub.until(values.read(defineFlags("/flags")))).value;
  await read();
  await copse.set("/flags", JSON.stringify({ header: typo, limit: 2 }));
  providers.push(await start());
  expect(await hub.until(subscribers(copse, "/flags"))).toMatchObject({ total: 3, rejected: 3 });
  expect(await read()).toEqual({ header: good, limit: 2 });
  for (const provider of providers) {
    expect((await provider.resolveStringEvaluation("header", "default")).value).toBe("new");
    expect((await provider.resolveNumberEvaluation("limit", 0)).value).toBe(2);
  }
  await copse.set("/flags", JSON.stringify({ header: { ...good, share: 0 } }));
  expect(await hub.until(subscribers(copse, "/flags"))).toMatchObject({ rejected: 0 });
  expect(flagValue(await read(), "header", "default")).toBe("old");
});

it.each(["false", "False", "no", 0, "0", "", null])(
  "B1: a flag with `disabled: %j` is on",
  (disabled) => {
    expect(flagValue({ header: { ...good, disabled } }, "header", "default")).toBe("new");
  },
);

it('B1: a flag with `disabled: "true"` is invalid', () => {
  expect(flagValue({ header: { ...good, disabled: "true" } }, "header", "default")).toBe("default");
});

it("a provider whose kept flags are denied has the status ERROR", async () => {
  await using hub = new TestEnsemble();
  const copse = await hub.connect({ auth: () => admin });
  await copse.create("/flags", '{"on":true}', { acl: nobody });
  const options = { hydrated: await copse.get("/flags"), onError };
  const provider = new FlagProvider(hub.client(), "/flags", options);
  OpenFeature.setProviderAndWait("dropped", provider).catch(onError);
  const flags = OpenFeature.getClient("dropped");
  const later = async () => {
    await hub.advance(1_000);
    return [flags.providerStatus, await flags.getBooleanValue("on", false)];
  };
  expect(await later()).toEqual(["ERROR", false]);
  await copse.setAcl("/flags", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  expect(await later()).toEqual(["READY", true]);
});

it("an object flag keeps its identity until it changes itself", async () => {
  await using hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/flags", "{}");
  const store = copse.store(defineFlags("/flags"));
  store.subscribe(() => {});
  const themeAfter = async (colour: string, beta: boolean) => {
    await copse.set("/flags", JSON.stringify({ theme: { colour }, beta }));
    await hub.advance(100);
    return flagValue(store.get(), "theme", {});
  };
  const first = await themeAfter("red", false);
  expect(await themeAfter("red", true)).toBe(first);
  expect(await themeAfter("blue", true)).toEqual({ colour: "blue" });
});

it("a store shows the valid flags beside a flag that was never valid", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/flags", JSON.stringify({ header: good, broken: { ...good, share: 110 } }));
  const store = copse.store(defineFlags("/flags"));
  await store.ready();
  expect(flagValue(store.get(), "header", "default")).toBe("new");
});
