/** Both OpenFeature providers work in their SDKs, with a real server. */
// @module-tag ci

import { OpenFeature, ProviderEvents, ProviderStatus } from "@openfeature/server-sdk";
import { ProviderEvents as BrowserEvents, OpenFeature as InBrowsers } from "@openfeature/web-sdk";
import { type Copse, connect, open } from "copse/client";
import { canaries } from "copse/client/canary";
import { CopseProvider } from "copse/openfeature/server";
import { flagValue } from "copse/openfeature/values";
import { CopseProvider as WebProvider } from "copse/openfeature/web";
import { rollout } from "copse/recipes/rollout";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";

const flags = {
  "new-header": true,
  "page-size": { variants: { small: 10, large: 50 }, defaultVariant: "small" },
  banner: { text: "Hello" },
};
let hub: Hub;
let copse: Copse;

beforeEach(async () => {
  hub = await startHub();
  copse = await connect(hub.url);
  await copse.create("/flags", JSON.stringify(flags));
});
afterEach(async () => {
  await OpenFeature.close();
  await InBrowsers.close();
  await copse.close();
  await hub.destroy();
});

it("on a server: returns values and variants, or the caller's default", async () => {
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  const client = OpenFeature.getClient();
  expect(await client.getBooleanValue("new-header", false)).toBe(true);
  expect(await client.getObjectValue("banner", {})).toEqual({ text: "Hello" });
  expect(await client.getNumberDetails("page-size", 1)).toMatchObject({
    value: 10,
    variant: "small",
    reason: "STATIC",
  });
  expect(await client.getStringDetails("page-size", "a")).toMatchObject({
    value: "a",
    errorCode: "TYPE_MISMATCH",
  });
  for (const name of ["none", "toString", "__proto__"])
    expect(await client.getBooleanDetails(name, false)).toMatchObject({
      value: false,
      errorCode: "FLAG_NOT_FOUND",
    });
});

it("in a browser: reports changed flags, and keeps the last good ones", async () => {
  await InBrowsers.setProviderAndWait(new WebProvider(copse, "/flags"));
  const client = InBrowsers.getClient();
  expect(client.getNumberValue("page-size", 1)).toBe(10);
  const changes: unknown[] = [];
  const next = (): Promise<void> =>
    new Promise((resolve) => {
      const heard = new AbortController();
      const changed = ({ flagsChanged }: Record<string, unknown> = {}): void => {
        changes.push(flagsChanged);
        heard.abort();
        resolve();
      };
      client.addHandler(BrowserEvents.ConfigurationChanged, changed, heard);
    });
  const large = { ...flags, "page-size": { ...flags["page-size"], defaultVariant: "large" } };
  const first = next();
  await copse.set("/flags", JSON.stringify(large));
  await first;
  expect(client.getNumberValue("page-size", 1)).toBe(50);

  const second = next();
  for (const text of ["[]", '{"new-header":']) await copse.set("/flags", text);
  await copse.set("/flags", JSON.stringify({ ...large, "new-header": false }));
  await second;
  expect(client.getNumberValue("page-size", 1)).toBe(50);
  expect(changes).toEqual([["page-size"], ["new-header"]]);
});

it("reports that its flags may be old during a lost connection, and when they are current again", async () => {
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  const client = OpenFeature.getClient();
  const told = (event: ProviderEvents): Promise<void> =>
    new Promise((resolve) => client.addHandler(event, () => resolve()));
  const stale = told(ProviderEvents.Stale);
  await hub.stop();
  await stale;
  expect(client.providerStatus).toBe(ProviderStatus.STALE);
  expect(await client.getBooleanValue("new-header", false)).toBe(true);
  hub = await startHub({ port: Number(new URL(hub.url).port) }, hub.data);
  await copse.connected();
  await expect.poll(() => client.providerStatus).toBe(ProviderStatus.READY);
});

it("reports an error if the flags can't be read", async () => {
  await copse.create("/hidden", "{}", {
    acl: [{ scheme: "token", id: "acme:ann", perms: ["read"] }],
  });
  await expect(OpenFeature.setProviderAndWait(new CopseProvider(copse, "/hidden"))).rejects.toThrow(
    "NO_AUTH",
  );
});

it("becomes ready when the flags can be read, or arrive after a failed start", async () => {
  const [admin, anyone] = [
    { scheme: "world", id: "anyone", perms: ["admin"] },
    { scheme: "world", id: "anyone", perms: ["read", "admin"] },
  ];
  await copse.create("/later", '{"on":true}', { acl: [admin] });
  const client = OpenFeature.getClient();
  await expect(OpenFeature.setProviderAndWait(new CopseProvider(copse, "/later"))).rejects.toThrow(
    "NO_AUTH",
  );
  expect(client.providerStatus).toBe(ProviderStatus.ERROR);
  await copse.setAcl("/later", [anyone]);
  await expect.poll(() => client.providerStatus).toBe(ProviderStatus.READY);
  expect(await client.getBooleanValue("on", false)).toBe(true);

  const port = Number(new URL(hub.url).port);
  await hub.stop();
  const late = open(hub.url);
  const provider = new CopseProvider(late, "/flags", { startMs: 100 });
  await expect(OpenFeature.setProviderAndWait(provider)).rejects.toThrow(
    "not loaded within 100 ms",
  );
  hub = await startHub({ port }, hub.data);
  await expect.poll(() => client.providerStatus).toBe(ProviderStatus.READY);
  expect(await client.getBooleanValue("new-header", false)).toBe(true);
  await late.close();
});

it("reports that the flags are not JSON, if there never were good ones", async () => {
  await copse.create("/broken", '{"on":');
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/broken"));
  expect(await OpenFeature.getClient().getBooleanDetails("on", false)).toMatchObject({
    value: false,
    errorCode: "PARSE_ERROR",
  });
});

it("enables a flag for a share of the users, the same on servers and in browsers", async () => {
  const share = (percent: number): Promise<unknown> =>
    copse.set("/flags", JSON.stringify({ beta: { share: percent, on: "new", off: "old" } }));
  await share(10);
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  await InBrowsers.setProviderAndWait(new WebProvider(copse, "/flags"));
  const client = OpenFeature.getClient();
  const users = Array.from({ length: 2_000 }, (_, at) => `user-${at}`);
  const inside = async (): Promise<string[]> => {
    const values = await Promise.all(
      users.map((targetingKey) => client.getStringValue("beta", "", { targetingKey })),
    );
    return users.filter((_, at) => values[at] === "new");
  };
  const first = await inside();
  expect(Math.abs(first.length - 200)).toBeLessThan(50);
  await InBrowsers.setContext({ targetingKey: first[0]! });
  expect(InBrowsers.getClient().getStringDetails("beta", "")).toMatchObject({
    ...{ value: "new", variant: "on", reason: "SPLIT" },
  });
  expect(await client.getStringDetails("beta", "?")).toMatchObject({
    value: "?",
    errorCode: "TARGETING_KEY_MISSING",
  });
  await share(50);
  await copse.sync();
  const more = new Set(await inside());
  expect(more.size).toBeGreaterThan(800);
  expect(first.every((user) => more.has(user))).toBe(true);
});

it("returns the caller's default for a flag that is disabled, or has keys that are not evaluated", async () => {
  const on = { variants: { on: true, off: false }, defaultVariant: "on" };
  const all = { share: 100, on: true, off: false };
  const targeting = { if: [{ in: ["@example.com", { var: "email" }] }, "on", "off"] };
  const refused = { value: false, errorCode: "PARSE_ERROR" };
  const cases: readonly (readonly [flag: object, details: object])[] = [
    [
      { ...on, state: "DISABLED" },
      { value: false, reason: "DISABLED" },
    ],
    [
      { ...on, state: "DISABLED", targeting },
      { value: false, reason: "DISABLED" },
    ],
    [
      { ...all, state: "DISABLED" },
      { value: false, reason: "DISABLED" },
    ],
    [
      { ...on, state: "ENABLED", defaultVariant: null },
      { value: false, reason: "DEFAULT" },
    ],
    [{ ...on, state: "ENABLED", targeting: {}, metadata: { team: "web" } }, { value: true }],
    [{ ...on, state: "ENABLED", targeting }, refused],
    [{ ...on, state: "disabled" }, refused],
    [{ ...all, owner: "ann" }, { value: true }],
    [{ ...on, owner: "ann", ticket: 7 }, { value: true }],
    [{ ...on, ...all, share: 0 }, { value: true }],
    ...["rules", "segments", "conditions", "strategies", "enabled"].map(
      (key) => [{ ...all, [key]: false }, refused] as const,
    ),
    [{ ...all, targeting }, refused],
    [
      { ...on, disabled: true },
      { value: false, reason: "DISABLED" },
    ],
    [{ ...all, share: 110 }, refused],
    [{ ...on, defaultVariant: "huge" }, refused],
    [{ ...on, metadata: { team: "web" } }, { flagMetadata: { team: "web" } }],
    ...[{ staff: ["true"] }, { orgId: ["42"] }, { targetingKey: [1001] }].map(
      (lists) => [{ ...all, share: 0, for: lists }, { value: true }] as const,
    ),
  ];
  await copse.set("/flags", JSON.stringify({ ...cases.map(([flag]) => flag) }));
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  await InBrowsers.setProviderAndWait(new WebProvider(copse, "/flags"));
  const context = { targetingKey: "1001", staff: true, orgId: 42 };
  await InBrowsers.setContext(context);
  for (const [at, [, details]] of cases.entries()) {
    const name = String(at);
    expect(await OpenFeature.getClient().getBooleanDetails(name, false, context)).toMatchObject(
      details,
    );
    expect(InBrowsers.getClient().getBooleanDetails(name, false)).toMatchObject(details);
  }
  expect(await OpenFeature.getClient().getBooleanValue("0", true)).toBe(true);
});

it("takes part in rollouts: rejects flags that fail its check, and announces good ones", async () => {
  const check = (tried: object): boolean => "banner" in tried;
  await OpenFeature.setProviderAndWait(
    new CopseProvider(copse, "/flags", { rollout: canaries({ check }) }),
  );
  const client = OpenFeature.getClient();
  const changed: unknown[] = [];
  client.addHandler(ProviderEvents.ConfigurationChanged, (details) => {
    changed.push(details?.flagsChanged);
  });
  const tryOut = (next: object): ReturnType<typeof rollout> =>
    rollout(copse, [{ path: "/flags", data: JSON.stringify(next) }], { steps: [1], holdMs: 3_000 });
  expect(await tryOut({ "new-header": false })).toMatchObject({ outcome: "withdrawn" });
  expect(changed).toEqual([]);
  const result = tryOut({ ...flags, "new-header": false });
  await expect.poll(() => client.getBooleanValue("new-header", true)).toBe(false);
  expect(JSON.parse((await copse.get("/flags")).data!)).toEqual(flags);
  expect(await result).toMatchObject({ outcome: "promoted" });
  expect(await client.getBooleanValue("new-header", true)).toBe(false);
  expect(changed).toEqual([["new-header"]]);
});

it.each([
  ["makes a flag unreadable", { share: 100, on: true, off: false, rules: [] }, /does not evaluate/],
  ["changes the type of a flag", "yes", /is a string, not a boolean/],
  ["fails for a caller", { share: 50, on: true, off: false }, /is on for 50 % of the users/],
])("rejects a canary that %s, and answers with the stable flags", async (_, flag, reason) => {
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags", { rollout: canaries() }));
  const answers: Promise<boolean>[] = [];
  const client = OpenFeature.getClient();
  const ask = (): void => void answers.push(client.getBooleanValue("new-header", false));
  client.addHandler(ProviderEvents.ConfigurationChanged, ask);
  const data = JSON.stringify({ ...flags, "new-header": flag });
  expect(await rollout(copse, [{ path: "/flags", data }])).toMatchObject({
    outcome: "withdrawn",
    reasons: [{ reason: expect.stringMatching(reason) }],
  });
  ask();
  client.removeHandler(ProviderEvents.ConfigurationChanged, ask);
  expect(new Set(await Promise.all(answers))).toEqual(new Set([true]));
});

it("gives named users `on`, and needs no targetingKey for a share of 0 or 100", async () => {
  const sides = { on: true, off: false };
  const named = { ...sides, share: 0, for: { targetingKey: ["ann"], plan: ["pro"], seats: [5] } };
  const all = {
    named,
    everyone: { ...sides, share: 100 },
    broken: { ...named, for: { plan: "pro" } },
  };
  await copse.set("/flags", JSON.stringify(all));
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  const match = { value: true, reason: "TARGETING_MATCH" };
  for (const [name, context, details] of [
    ["named", { targetingKey: "ann" }, match],
    ["named", { plan: "pro" }, match],
    ["named", { seats: "5" }, match],
    [
      "named",
      { targetingKey: "anna", plan: "Pro", seats: "05" },
      { value: false, reason: "SPLIT" },
    ],
    ["named", {}, { value: false, variant: "off" }],
    ["everyone", {}, { value: true, variant: "on" }],
    ["broken", { plan: "pro" }, { value: false, errorCode: "PARSE_ERROR" }],
  ] as const) {
    expect(await OpenFeature.getClient().getBooleanDetails(name, false, context)).toMatchObject(
      details,
    );
    expect(flagValue(all, name, false, context)).toBe(details.value);
  }
});

it.each(["hydrated", "cache"])(
  "answers from `%s` before it has a connection, and then follows the hub",
  async (option) => {
    const { stat } = await copse.get("/flags");
    const kept = { data: '{"new-header":false,"kept":true}', stat: { ...stat, mtime: 1 } };
    const options =
      option === "hydrated" ? { hydrated: kept } : { cache: { read: () => kept, write: () => {} } };
    const late = open(hub.url);
    InBrowsers.setProvider(new WebProvider(late, "/flags", options));
    OpenFeature.setProvider(new CopseProvider(late, "/flags", options));
    const changed: unknown[] = [];
    InBrowsers.getClient().addHandler(BrowserEvents.ConfigurationChanged, (details) =>
      changed.push(details?.flagsChanged),
    );
    expect(InBrowsers.getClient().getBooleanValue("kept", false)).toBe(true);
    expect(await OpenFeature.getClient().getBooleanValue("kept", false)).toBe(true);
    await expect.poll(() => changed.flat()).toContain("new-header");
    expect(InBrowsers.getClient().getBooleanValue("new-header", false)).toBe(true);
    await late.close();
  },
);

it.each([
  [{ share: 10, on: true }, 'a share needs a number in "share", and both "on" and "off"'],
  [{ share: "10", on: true, off: false }, "a share needs a number"],
  [{ share: 10, on: true, off: false }, "needs a targetingKey"],
  [{ text: "Hello" }, /is an object, not a boolean$/],
  [null, "is null, not a boolean"],
])("says what is wrong with %j", async (flag, message) => {
  await copse.set("/flags", JSON.stringify({ flag }));
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/flags"));
  const { errorMessage } = await OpenFeature.getClient().getBooleanDetails("flag", false);
  expect(errorMessage).toMatch(message);
});

it("emits READY or ERROR itself, before `initialize` ends", async () => {
  await copse.create("/hidden", "{}", { acl: [{ scheme: "token", id: "a:b", perms: ["read"] }] });
  const told: string[] = [];
  for (const path of ["/flags", "/hidden"]) {
    const provider = new CopseProvider(copse, path);
    for (const event of [ProviderEvents.Ready, ProviderEvents.Error])
      provider.events.addHandler(event, () => void told.push(event));
    await provider.initialize().then(
      () => told.push("resolved"),
      () => told.push("rejected"),
    );
    await provider.onClose();
  }
  expect(told).toEqual(["PROVIDER_READY", "resolved", "PROVIDER_ERROR", "rejected"]);
});

it.each([
  ["READY", "/flags", ProviderEvents.Ready, BrowserEvents.Ready],
  ["ERROR", "/hidden", ProviderEvents.Error, BrowserEvents.Error],
] as const)("a handler of %s runs once at the start", async (_, path, onServers, inBrowsers) => {
  await copse.create("/hidden", "{}", { acl: [{ scheme: "token", id: "a:b", perms: ["read"] }] });
  const told: string[] = [];
  const domain = `once ${path}`;
  const [server, web] = [new CopseProvider(copse, path), new WebProvider(copse, path)];
  const started = [
    OpenFeature.setProviderAndWait(domain, server),
    InBrowsers.setProviderAndWait(domain, web),
  ];
  OpenFeature.getClient(domain).addHandler(onServers, () => void told.push("server"));
  InBrowsers.getClient(domain).addHandler(inBrowsers, () => void told.push("web"));
  await Promise.allSettled(started);
  // The providers look at their status again in a timer.
  await new Promise<void>((resolve) => copse.clock.after(0, resolve));
  expect(told.sort()).toEqual(["server", "web"]);
});
