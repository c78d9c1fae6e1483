/** The state of a flag provider. */

import type { Credential } from "@copse/client";
import { FlagProvider } from "@copse/openfeature/server";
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
