/** Limits for one identity, over all its connections (SPEC.md, part A). */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let issuer: Issuer;
let hub: Hub;
const identityFile = join(temporaryFolder("classes"), "identity.json");
const limits = {
  connections: 3,
  sessions: 2,
  znodes: 3,
  createdBytes: 10,
  ephemerals: 1,
  watches: 2,
  subscriptions: 1,
  changesPerTxn: 2,
  receivedBytes: 100_000,
};
const settings = { identityFile, classes: { authenticated: limits } };

const as = async (sub: string, members: Message = {}): Promise<RawClient> => {
  const client = await RawClient.open(hub.url);
  client.session = await client.ask({
    op: "connect",
    auth: [{ scheme: "token", credential: await issuer.token({ sub }) }],
    ...members,
  });
  return client;
};
const code = (reply: Message): string => reply["error"]?.["code"] ?? "done";

beforeAll(async () => {
  issuer = await Issuer.start();
  writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()] }));
});
afterAll(() => issuer.stop());
beforeEach(async () => {
  hub = await startHub(settings);
  return () => hub.destroy();
});

test("[A17] limits connections and sessions, without an effect on other identities", async () => {
  const [one, two] = [await as("ada"), await as("ada")];
  const third = await as("ada");
  expect(third.session["error"]).toMatchObject({ code: "QUOTA_EXCEEDED" });
  await third.closed;
  const follower = await as("ada", { readOnly: true });
  expect(follower.session["error"]).toBeUndefined();
  const fourth = await as("ada", { readOnly: true });
  expect(code(fourth.session)).toBe("QUOTA_EXCEEDED");
  expect((await fourth.closed).code).toBe(4429);
  expect(code((await as("bob")).session)).toBe("done");
  await two.ask({ op: "close" });
  await expect.poll(async () => code((await as("ada")).session)).toBe("done");
  one.socket.close();
});

test("[A17] limits sessions that get their token after the connect, but no renewal", async () => {
  const file = join(temporaryFolder("classes"), "identity.json");
  const admins = ["token acme:root"];
  writeFileSync(
    file,
    JSON.stringify({ issuers: [issuer.settings()], admins, anonymous: "session" }),
  );
  const own = await startHub({
    identityFile: file,
    trustProxy: ["127.0.0.9"],
    classes: { authenticated: { sessions: 1 } },
  });
  const tokenOf = async (sub: string) => ({
    scheme: "token",
    credential: await issuer.token({ sub }),
  });
  const logIn = async (client: RawClient, sub = "ada") =>
    code(await client.ask({ op: "auth", ...(await tokenOf(sub)) }));
  const anonymous = () => RawClient.connect(own.url);
  const [one, two] = [await anonymous(), await anonymous()];
  expect([await logIn(one), await logIn(one), await logIn(two)]).toEqual([
    "done",
    "done",
    "QUOTA_EXCEEDED",
  ]);
  const resume = { session: two.session["session"], auth: [await tokenOf("ada")] };
  expect(code((await RawClient.connect(own.url, resume)).session)).toBe("QUOTA_EXCEEDED");
  await one.ask({ op: "close" });
  expect(await logIn(two)).toBe("done");
  for (const admin of [await anonymous(), await anonymous()])
    expect(await logIn(admin, "root")).toBe("done");
  await own.destroy();
});

test("[A17] limits connections that begin at the same time", async () => {
  const own = await startHub({ identityFile, classes: { authenticated: { connections: 3 } } });
  const credential = await issuer.token({ sub: "ada" });
  const connect = { auth: [{ scheme: "token", credential }] };
  const clients = await Promise.all(
    Array.from({ length: 12 }, () => RawClient.connect(own.url, connect)),
  );
  const codes = clients.map(({ session }) => code(session)).sort();
  expect(codes).toEqual([...Array(9).fill("QUOTA_EXCEEDED"), ...Array(3).fill("done")]);
  await own.destroy();
});

test("[A17] limits the size of one txn, and unanswered bytes over all connections", async () => {
  const [one, two] = [await as("ada"), await as("ada")];
  const create = (path: string): Message => ({ op: "create", path });
  const ops = ["/a", "/b", "/c"].map(create);
  expect(code(await one.ask({ op: "multi", ops }))).toBe("TOO_LARGE");
  expect(code(await one.ask({ op: "multi", ops: ops.slice(1) }))).toBe("done");
  const bob = await as("bob");
  await bob.ask(create("/a"));
  await bob.ask(create("/a/1"));
  await bob.ask(create("/a/2"));
  expect(code(await bob.ask({ op: "delete", path: "/a", recursive: true }))).toBe("TOO_LARGE");
  // Earlier unanswered requests count, too.
  const eve = await as("eve");
  const ids = eve.sendAll([
    ...["/e", "/e/1", "/e/2"].map(create),
    { op: "delete", path: "/e", recursive: true },
  ]);
  expect(code(await eve.reply(ids.at(-1)!))).toBe("TOO_LARGE");
  // Four such identities in an ACL are as long as a znode may be.
  const named = (count: number): Message => ({
    op: "setAcl",
    path: "/a",
    acl: Array.from({ length: count }, (_, at) => ({
      perms: ["read"],
      scheme: "ip",
      id: `10.0.0.${at}`,
    })),
  });
  expect(code(await bob.ask(named(8)))).toBe("TOO_LARGE");
  expect(code(await bob.ask(named(7)))).toBe("done");
  const waiting = { op: "exists", path: `/${"x".repeat(3_000)}`, atLeast: 1_000_000 };
  one.sendAll(Array.from({ length: 40 }, () => waiting));
  const refused = await two.ask({ op: "get", path: "/", data: "y".repeat(70_000) });
  expect(code(refused)).toBe("THROTTLED");
  expect(code(await two.ask({ op: "exists", path: "/" }))).toBe("done");
  expect(code(await bob.ask({ op: "get", path: "/", data: "y".repeat(70_000) }))).toBe("done");
});

test("[A17] counts created znodes for their creator until they are deleted, also after a restart", async () => {
  const data = temporaryFolder("creators");
  await hub.destroy();
  hub = await startHub(settings, data);
  const [one, two, bob] = [await as("ada"), await as("ada"), await as("bob")];
  for (const [client, path] of [
    [one, "/a"],
    [two, "/a/b"],
    [one, "/a/b/c"],
  ] as const)
    expect(code(await client.ask({ op: "create", path, data: "123" }))).toBe("done");
  expect(code(await two.ask({ op: "create", path: "/d" }))).toBe("QUOTA_EXCEEDED");
  expect(code(await one.ask({ op: "set", path: "/a", data: "12345" }))).toBe("QUOTA_EXCEEDED");
  expect(code(await one.ask({ op: "set", path: "/a", data: "1234" }))).toBe("done");
  expect(code(await bob.ask({ op: "create", path: "/d" }))).toBe("done");
  // It counts only until it is deleted, by any client.
  expect(code(await bob.ask({ op: "delete", path: "/a/b/c" }))).toBe("done");
  expect(code(await two.ask({ op: "create", path: "/e", ephemeral: true, data: "12" }))).toBe(
    "done",
  );
  expect(
    code(
      await one.ask({
        op: "multi",
        ops: [
          { op: "delete", path: "/a/b" },
          { op: "create", path: "/f", ephemeral: true },
        ],
      }),
    ),
  ).toBe("QUOTA_EXCEEDED");
  expect(
    code(
      await one.ask({
        op: "multi",
        ops: [
          { op: "delete", path: "/a/b" },
          { op: "create", path: "/f", data: "1" },
        ],
      }),
    ),
  ).toBe("done");
  await one.ask({ op: "close" });
  await two.ask({ op: "close" });
  for (const stop of [hub.stop]) await stop();
  hub = await startHub({ ...settings, snapshotLogBytes: 1 }, data);
  const again = await as("ada");
  expect(code(await again.ask({ op: "create", path: "/g" }))).toBe("done");
  expect(code(await again.ask({ op: "create", path: "/h" }))).toBe("QUOTA_EXCEEDED");
  await expect.poll(() => hub.member.figures.snapshots).toBeGreaterThan(0);
  await again.ask({ op: "close" });
  await hub.stop();
  hub = await startHub(settings, data);
  const last = await as("ada");
  expect(code(await last.ask({ op: "create", path: "/h" }))).toBe("QUOTA_EXCEEDED");
  await last.ask({ op: "delete", path: "/g" });
  expect(code(await last.ask({ op: "create", path: "/h" }))).toBe("done");
});

test("[A17] limits watches, subscriptions and rates, over all its connections", async () => {
  const [one, two] = [await as("ada"), await as("ada")];
  expect(code(await one.ask({ op: "addWatch", path: "/a", mode: "persistent" }))).toBe("done");
  expect(code(await two.ask({ op: "exists", path: "/b", watch: true }))).toBe("done");
  expect(code(await one.ask({ op: "exists", path: "/c", watch: true }))).toBe("QUOTA_EXCEEDED");
  expect(code(await two.ask({ op: "subscribe", path: "/", scope: "node" }))).toBe("done");
  expect(code(await one.ask({ op: "subscribe", path: "/", scope: "node" }))).toBe("QUOTA_EXCEEDED");
  await two.cut();
  await expect
    .poll(async () => code(await one.ask({ op: "subscribe", path: "/", scope: "node" })))
    .toBe("done");
  await hub.destroy();
  hub = await startHub({
    identityFile,
    classes: { authenticated: { requestsPerSecond: 1, requestsBurst: 4 } },
  });
  const [three, four, bob] = [await as("ada"), await as("ada"), await as("bob")];
  const outcomes: string[] = [];
  for (let at = 0; at < 6; at++)
    outcomes.push(code(await (at % 2 === 0 ? three : four).ask({ op: "exists", path: "/" })));
  expect(outcomes.slice(0, 4)).toEqual(["done", "done", "done", "done"]);
  expect(outcomes.slice(4)).toContain("THROTTLED");
  expect(code(await bob.ask({ op: "exists", path: "/" }))).toBe("done");
});

test("[A17] a connect over the budget of sessions closes with 4429", async () => {
  for (let count = 0; count < limits.sessions; count++)
    expect(code((await as("many")).session)).toBe("done");
  expect((await (await as("many")).closed).code).toBe(4429);
});

test("[A17] a resume takes the place of its own dead connection, and no other place", async () => {
  let last = await as("ada");
  const { session } = last.session;
  for (const _ of [1, 2]) await as("ada", { readOnly: true });
  const dead: RawClient[] = [];
  for (const _ of [1, 2]) {
    last.socket.pause();
    dead.push(last);
    last = await as("ada", { session });
    expect(last.session["resumed"]).toBe(true);
    expect(code(await last.ask({ op: "subscribe", path: "/", scope: "node" }))).toBe("done");
  }
  for (const { socket } of dead) socket.terminate();
  for (const members of [{}, { session: { ...session, secret: "wrong" } }])
    expect(code((await as("ada", members)).session)).toBe("QUOTA_EXCEEDED");
});
