/** OpenFeature's stock provider for OFREP gives what copse's own providers and `flagValue` give. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { connect } from "@copse/client";
import { FlagProvider } from "@copse/openfeature/server";
import { defineFlags, flagValue } from "@copse/openfeature/values";
import { FlagProvider as WebProvider } from "@copse/openfeature/web";
import { OFREPProvider } from "@openfeature/ofrep-provider";
import { type EvaluationContext, type JsonValue, OpenFeature } from "@openfeature/server-sdk";
import { OpenFeature as InBrowsers } from "@openfeature/web-sdk";
import * as fc from "fast-check";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { startEdge } from "../../support/edge.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { untilReady } from "../../support/failure-scene.ts";
import { startHub } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { killAll, oneProcess, Process, root } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

afterEach(async () => {
  await OpenFeature.clearProviders();
  await InBrowsers.clearProviders();
  killAll();
});

async function hubWith(flags: object) {
  const hub = await startHub();
  const copse = await connect(hub.url);
  onTestFinished(() => copse.close().then(hub.destroy));
  await copse.create("/config/flags", JSON.stringify(flags), { parents: true });
  return { copse, port: hub.port, baseUrl: `http://127.0.0.1:${hub.port}` };
}

const ids = fc.oneof(
  fc.constantFrom("ann", "42", 42, "", " ", null, true),
  fc.string({ unit: "binary" }),
);
const values = fc.oneof(
  fc.boolean(),
  fc.string(),
  fc.integer(),
  fc.constantFrom(null, [1], { a: 1 }),
);
const notes = {
  state: fc.constantFrom("ENABLED", "ENABLED", "DISABLED", "off"),
  metadata: fc.constant({ team: "web" }),
};
const flag = fc.oneof(
  values,
  fc.record(
    {
      share: fc.oneof(fc.integer({ min: 0, max: 110 }), fc.constantFrom(0, 100, 0.5)),
      on: values,
      off: values,
      for: fc.dictionary(fc.constantFrom("targetingKey", "plan"), fc.array(ids, { maxLength: 3 })),
      ...notes,
    },
    { requiredKeys: ["share", "on", "off"] },
  ),
  fc.record(
    {
      variants: fc.record({ a: values, b: values }),
      defaultVariant: fc.constantFrom("a", "b", "c", null),
      ...notes,
    },
    { requiredKeys: ["variants", "defaultVariant"] },
  ),
);
/** This version of the stock provider puts a key into its URL as it is. */
const flagSets = fc.dictionary(fc.stringMatching(/^[a-zé][a-z/-]{0,6}$/), flag, {
  minKeys: 1,
  maxKeys: 6,
});
const contexts = fc.record({ targetingKey: ids, plan: ids }, { requiredKeys: [] });

it("OFREP, the providers and flagValue agree for random flags and contexts", {
  tags: "full",
}, async () => {
  const { copse, baseUrl } = await hubWith({});
  let count = 0;
  const agrees = async (given: object, context: EvaluationContext): Promise<void> => {
    const path = `/flags-${count++}`;
    await copse.create(path, JSON.stringify(given));
    const flags = defineFlags(path).parse(JSON.stringify(given));
    const base = `${baseUrl}/v1/flags${path}`;
    await OpenFeature.setProviderAndWait("stock", new OFREPProvider({ baseUrl: base }));
    await OpenFeature.setProviderAndWait("own", new FlagProvider(copse, path));
    await InBrowsers.setProviderAndWait(new WebProvider(copse, path), context);
    const body = JSON.stringify({ context });
    const bulk = await (
      await fetch(`${base}/ofrep/v1/evaluate/flags`, { method: "POST", body })
    ).json();
    expect(bulk.flags).toHaveLength(Object.keys(given).length);
    for (const { key, value, variant, errorCode } of bulk.flags)
      for (const otherwise of [false, true, "none", -1.5, { none: true }] as JsonValue[]) {
        const expected = flagValue(flags, key, otherwise, context as never);
        const own = await OpenFeature.getClient("own").getObjectDetails(key, otherwise, context);
        expect({
          bulk: typeof value === typeof otherwise ? value : otherwise,
          stock: await OpenFeature.getClient("stock").getObjectValue(key, otherwise, context),
          own: own.value,
          web: InBrowsers.getClient().getObjectValue(key, otherwise),
        }).toEqual({ bulk: expected, stock: expected, own: expected, web: expected });
        if (own.errorCode !== "TYPE_MISMATCH")
          expect([variant, errorCode]).toEqual([
            own.errorCode ? undefined : (own.variant ?? ""),
            own.errorCode,
          ]);
      }
  };
  await fc.assert(fc.property(flagSets, contexts as fc.Arbitrary<EvaluationContext>, agrees), {
    numRuns: sized(60, 600),
  });
});

it("visitors without an id get the default, not one side of a share", async () => {
  const flags = { "dark-mode": { share: 4, on: true, off: false } };
  const { baseUrl } = await hubWith(flags);
  await OpenFeature.setProviderAndWait(new OFREPProvider({ baseUrl }));
  expect(flagValue(flags, "dark-mode", false, { targetingKey: "" })).toBe(false);
  expect(
    await OpenFeature.getClient().getBooleanDetails("dark-mode", false, { targetingKey: "" }),
  ).toMatchObject({
    value: false,
    errorCode: "TARGETING_KEY_MISSING",
  });
});

it("the guide's curl gets a flag", async () => {
  mayUse("the guide's curl", ["curl", "curl"]);
  const { port } = await hubWith({ "new-search": true });
  const [line] = /^curl .*/m.exec(readFileSync(`${root}/apps/docs/feature-flags.md`, "utf8"))!;
  const run = new Process("sh", ["-c", line.replace(":7181", `:${port}`)]);
  await run.exited;
  expect(JSON.parse(run.out)).toEqual({
    key: "new-search",
    value: true,
    reason: "STATIC",
    variant: "",
  });
});

/** Writes at `url`, and evaluates at `port` after each event, until an ACL forbids it. */
async function expectEvaluations(url: string, port: number): Promise<void> {
  const copse = await connect(url);
  onTestFinished(() => copse.close());
  await copse.create("/config/flags", "{}", { parents: true });
  for (let value = 0; value < 20; value++) {
    const stat = await copse.set("/config/flags", JSON.stringify({ a: value }));
    const target = `http://127.0.0.1:${port}/ofrep/v1/evaluate/flags?flagConfigEtag=${stat.mzxid}`;
    expect(await (await fetch(target, { method: "POST" })).json()).toMatchObject({
      flags: [{ value }],
    });
  }
  const reader = await connect(`ws://127.0.0.1:${port}`, { readOnly: true });
  expect(await reader.explain("/config/flags", "read")).toMatchObject({ public: true });
  await copse.setAcl("/config/flags", [{ scheme: "token", id: "a:b", perms: ["read"] }]);
  const bulk = `http://127.0.0.1:${port}/ofrep/v1/evaluate/flags`;
  await expect.poll(async () => (await fetch(bulk, { method: "POST" })).status).toBe(401);
  await reader.close();
  await copse.close();
}

it("[N21] an edge evaluates the flags that an event has announced", async () => {
  const ensemble = await EnsembleProcesses.start(3, { flags: oneProcess });
  const edge = await startEdge([ensemble.peerAddress("1")]);
  await untilReady(edge);
  await expectEvaluations(ensemble.members[1]!.url, edge.port);
});

it.runIf(hasEtcd("OFREP with etcd"))("[N21] so does another member, with etcd", async () => {
  const { members } = await EnsembleProcesses.start(2, { etcd: await EtcdProcesses.start(1) });
  await expectEvaluations(members[0]!.url, members[1]!.port);
});
