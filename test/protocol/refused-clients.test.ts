/** Reaches each limit of the configuration in turn, and finds it in the diagnosis. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { diagnose, gatherFacts } from "@copse/analysis/diagnosis";
import { connect } from "@copse/client";
import { defaultLimits } from "@copse/protocol";
import { openClassBudget } from "@copse/replica";
import { hashPassword } from "@copse/server";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { defaultBudgets } from "../../packages/server/src/settings/budgets.ts";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

const issuer = await Issuer.start();
const retired = await issuer.token();
await issuer.rotate("first");
const identityFile = join(temporaryFolder("refused"), "identity.json");
writeFileSync(
  identityFile,
  JSON.stringify({
    issuers: [issuer.settings()],
    anonymous: "session",
    admins: ["token acme:ada"],
  }),
);
const superHash = await hashPassword("secret");
const token = await issuer.token({ sub: "shop" });
afterAll(() => issuer.stop());

/** What one connection of the client does. */
interface Visit {
  readonly asks?: Message[];
  readonly auth?: Message[];
  readonly headers?: Record<string, string>;
  readonly isParallel?: boolean;
  readonly isUnbatched?: boolean;
  readonly readsNothing?: boolean;
}

const times = (count: number, make: (at: number) => Message): Message[] =>
  Array.from({ length: count }, (_, at) => make(at));
const repeated = (count: number, ask: Message): Visit => ({ asks: times(count, () => ask) });
const login = (scheme: string, credential: string): Visit => ({ auth: [{ scheme, credential }] });
const create = { op: "create", path: "/app/leak/n", sequential: true };
const exists = { op: "exists", path: "/app" };
const large = repeated(1, { ...create, data: "x".repeat(300_000) });
const flood = repeated(200, { ...exists, path: `/${"x".repeat(400)}` });
const multi = repeated(1, { op: "multi", ops: times(5, () => create) });
const ephemerals = repeated(3, { ...create, ephemeral: true });
const watches = {
  asks: times(3, (at) => ({ op: "addWatch", mode: "persistent", path: `/app/${at}` })),
};
const subscriptions = repeated(3, { op: "subscribe", path: "/app", scope: "node" });
const unread = { ...repeated(40, { op: "get", path: "/large" }), readsNothing: true };
const passwords = times(31, (at) => ({ scheme: "digest", credential: `u${at}:p` }));
const floods = /^error: worker .*acme:shop.* floods|^error: .*arriving at once/;

/** The value, a visit that exceeds it, and the diagnosis. A string is the reason alone. */
const limits: Record<string, readonly [number, Visit, string | RegExp]> = {
  "limits.dataBytes": [100, large, "over 100 bytes"],
  "limits.frameBytes": [200_000, large, "frame is too large"],
  "limits.pathBytes": [100, flood, "at most 100 bytes"],
  "limits.pathDepth": [4, repeated(1, { ...create, path: "/app/a/b/c/d" }), "4 segments"],
  "limits.requests": [20, repeated(50, create), "unanswered requests"],
  "limits.receivedBytes": [
    2_000,
    { ...repeated(90, create), isUnbatched: true },
    "bytes of unanswered",
  ],
  "limits.unsentBytes": [100_000, unread, "too slow"],
  "limits.multiOps": [2, multi, "2 operations"],
  "limits.recursiveDeletes": [
    1,
    { asks: [create, create, { op: "delete", path: "/app/leak", recursive: true }] },
    "at /app/leak",
  ],
  "limits.ephemerals": [2, ephemerals, "2 ephemerals.* /app/leak uses"],
  "limits.identities": [3, repeated(1, { op: "auth", ...passwords[0] }), "3 identities"],
  "limits.watches": [2, watches, "2 watches"],
  "limits.subscriptions": [2, subscriptions, "2 subscriptions"],
  "budgets.receivedBytes": [1_000, flood, floods],
  "budgets.receivedBytesPerAddress": [1_000, flood, floods],
  "budgets.followedBytes": [10, watches, "this member may hold"],
  "budgets.followedBytesPerAddress": [10, watches, "an address may hold"],
  "budgets.replyBytesPerAddress": [
    10,
    repeated(2, { op: "multi", ops: times(900, () => create) }),
    "not acknowledged",
  ],
  "budgets.sessionsPerAddress": [1, {}, "1 sessions"],
  "budgets.subscriptionsAnonymous": [2, { ...subscriptions, auth: [] }, /^note: .*2 subscriptions/],
  "budgets.requestsPerSecond": [50, flood, floods],
  "budgets.bytesPerSecond": [5_000, { ...flood, isUnbatched: true }, floods],
  "budgets.stallMs": [200, unread, "does not read"],
  "budgets.connections": [1, {}, /^note: .*limit connections /],
  "budgets.connectionsPerAddress": [1, {}, /^note: .*connectionsPerAddress/],
  "budgets.derivationsPerAddress": [1, { isParallel: true }, /^note: .*can't be verified now/],
  "budgets.superFailuresPerMinute": [1, login("super", "wrong"), /^note: .*too many wrong/],
  "budgets.tokenFailuresPerMinute": [1, login("token", "wrong"), /^note: .*too many wrong/],
  "handshakes.perSecond": [1, {}, /^note: .*handshakes/],
  "classes.connections": [1, {}, "1 connections"],
  "classes.watches": [2, watches, "2 watches"],
  "classes.subscriptions": [2, subscriptions, "2 subscriptions"],
  "classes.receivedBytes": [1_000, flood, floods],
  "classes.sessions": [1, {}, "sessions"],
  "classes.znodes": [
    2,
    { asks: [create, create, { ...create, path: "/app/lock" }] },
    "2 znodes, at /app/lock.* /app/leak uses",
  ],
  "classes.createdBytes": [400_000, large, "bytes of data.* /app/leak uses"],
  "classes.ephemerals": [2, ephemerals, "2 ephemerals.* /app/leak uses"],
  "classes.changesPerTxn": [2, multi, "2 znodes in one txn"],
  "classes.requestsPerSecond": [50, flood, floods],
  "classes.bytesPerSecond": [5_000, { ...flood, isUnbatched: true }, floods],
};

/** These refuse nothing: the client waits, or gets the whole state. */
const withoutRefusal = [
  "limits.historyChanges",
  "budgets.unsentBytes",
  "budgets.unsentBytesPerAddress",
  "classes.unsentBytes",
];

async function expectDiagnosis(settings: object, visit: Visit, wanted: string | RegExp) {
  const hub = await startHub({ identityFile, superHash, ...settings });
  const admin = await connect(hub.url, { token: await issuer.token() });
  const clients: RawClient[] = [];
  onTestFinished(async () => {
    await Promise.all([admin.close(), ...clients.map((client) => client.cut())]);
    await hub.destroy();
  });
  await admin.create("/app/leak", null, { parents: true });
  if (visit.readsNothing) await admin.create("/large", "x".repeat(500_000));
  await admin.setAcl("/", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  const { asks = [], auth = [{ scheme: "token", credential: token }], headers = {} } = visit;
  const run = async (): Promise<void> => {
    const client = await RawClient.open(hub.url, { headers });
    clients.push(client);
    await client.ask({
      op: "connect",
      name: "worker",
      auth: visit.isParallel ? [passwords[clients.length]] : auth,
    });
    if (visit.readsNothing) client.socket.pause();
    const ids = visit.isUnbatched
      ? asks.flatMap((ask) => client.sendAll([ask]))
      : client.sendAll(asks);
    if (!visit.readsNothing) await Promise.all(ids.map((id) => client.reply(id)));
  };
  // Many of these visits end with a refused or closed connection.
  if (visit.isParallel) await Promise.allSettled(Array.from({ length: 30 }, run));
  else for (let count = 0; count < 8; count++) await run().catch(() => {});
  const pattern =
    typeof wanted === "string"
      ? `^error: The token acme:shop .worker at .*${wanted}`
      : wanted.source;
  const lines = async () =>
    diagnose(await gatherFacts(admin))
      .map(({ severity, text }) => `${severity}: ${text}`)
      .join("\n");
  await expect.poll(lines, { interval: 250 }).toMatch(new RegExp(pattern, "m"));
  return hub;
}

it("knows each limit", () => {
  const groups = {
    limits: defaultLimits,
    budgets: defaultBudgets,
    classes: openClassBudget,
    handshakes: { perSecond: 0 },
  };
  const names = Object.entries(groups).flatMap(([group, all]) =>
    Object.keys(all).map((name) => `${group}.${name}`),
  );
  // Each burst is set together with its rate.
  expect([...Object.keys(limits), ...withoutRefusal].sort()).toEqual(
    names.filter((name) => !name.endsWith("Burst")).sort(),
  );
});

it.each(Object.entries(limits))(
  "[I9] shows %s",
  { tags: "ci" },
  async (setting, [value, visit, wanted]) => {
    const [group, name] = setting.split(".") as [string, string];
    const own = {
      [name]: value,
      ...(setting === "limits.receivedBytes" && { frameBytes: value, dataBytes: 100 }),
      [name.replace("PerSecond", "Burst").replace("perSecond", "burst")]: value,
    };
    const all =
      group === "classes"
        ? { authenticated: own }
        : { ...(group === "limits" && defaultLimits), ...own };
    await expectDiagnosis({ [group]: all }, visit, wanted);
  },
);

it("[I9] shows a missing permission, and only notes that of a stranger", {
  tags: "ci",
}, async () => {
  const visit = repeated(1, { op: "create", path: "/top" });
  await expectDiagnosis({}, visit, "permission.* at /top");
  await expectDiagnosis({}, { ...visit, auth: [] }, /^note: .*permission/);
});

it("[I9] only notes the flood of a stranger", async () => {
  await expectDiagnosis(
    { budgets: { requestsPerSecond: 50, requestsBurst: 50 } },
    { ...flood, auth: [] },
    /^note: .*floods/,
  );
});

it("[I9] notes a forgotten origin", async () => {
  await expectDiagnosis(
    {},
    { headers: { origin: "https://www.example.com" } },
    /^note: .*origin https:..www.example.com/,
  );
});

it("[I9] notes a retired key, and counts its logins", async () => {
  const hub = await expectDiagnosis(
    {},
    login("token", retired),
    /^note: .*worker at .*key is retired/,
  );
  expect(await hub.metrics()).toContain("copse_logins_refused_total 8");
});

it("[I9] only notes the expired token of a page that uses plain HTTP", async () => {
  const hub = await startHub({ identityFile });
  const admin = await connect(hub.url, { token: await issuer.token() });
  onTestFinished(() => admin.close().then(hub.destroy));
  for (const [sub, more] of Object.entries({ person: { origin: hub.page }, program: {} })) {
    const expired = await issuer.token({ sub, issuedAgo: 600, expiresIn: -300 });
    const headers = { ...more, authorization: `Bearer ${expired}` };
    for (let count = 0; count < 8; count++) await fetch(`${hub.page}/v1/znodes/`, { headers });
  }
  const errors = async () =>
    diagnose(await gatherFacts(admin))
      .flatMap(({ severity, text }) => (severity === "note" ? [] : [text]))
      .join("\n");
  await expect.poll(errors).toContain("acme:program");
  expect(await errors()).not.toContain("acme:person");
});
