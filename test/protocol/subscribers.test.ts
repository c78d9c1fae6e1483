/** Subscribers and canaries, on the wire and in stores. */

import { type ConnectOptions, type Copse, connect, defineNode, textNode } from "@copse/client";
import { sealed } from "@copse/client/sealed";
import { rejectedValues, subscribers } from "@copse/client/subscribers";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { metric } from "../support/ensemble.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { until } from "../support/processes.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { RecordedMember } from "../support/recorded-member.ts";
import { expectCurrent, storeClients } from "../support/store-clients.ts";
import { asSuper, forVisitors } from "../support/visitors.ts";

let hub: Hub;
let admin: Copse;
const clients: Copse[] = [];

const path = "/config/shop";
const canary = "/copse/canary/%2Fconfig%2Fshop";
const step = "/copse/rollout/%2Fconfig%2Fshop";
const code = (reply: Message): string => reply["error"]?.code ?? "done";
const user = (name: string) => [{ scheme: "digest", credential: `${name}:secret` }];
const all = ["read", "write", "create", "delete", "admin"] as const;
const own = { scheme: "auth", id: "", perms: all } as const;
const world = (...perms: string[]): never => ({ scheme: "world", id: "anyone", perms }) as never;
const number = defineNode<number>(path, {
  "~standard": {
    version: 1,
    vendor: "test",
    validate: (value) =>
      typeof value === "number" ? { value } : { issues: [{ message: "no number" }] },
  },
});

async function client(options: ConnectOptions = {}): Promise<Copse> {
  clients.push(await connect(hub.url, options));
  return clients.at(-1)!;
}

async function raw(members: Message = {}, subscribes = true): Promise<RawClient> {
  const one = await RawClient.connect(hub.url, members);
  if (subscribes) await one.ask({ op: "subscribe", path, scope: "node" });
  return one;
}

/** Answers each question with these reports. */
function answering(one: RawClient, ...reports: Message[]): void {
  one.socket.on("message", (bytes) => {
    if (String(bytes).includes('"event":"report"'))
      one.sendAll(reports.map((report) => ({ op: "report", path, ...report })));
  });
}

beforeEach(async () => {
  hub = await startHub();
  admin = await client({ auth: () => user("ann") });
  await admin.create(path, "1", { parents: true });
});

afterEach(async () => {
  await Promise.all(clients.splice(0).map((one) => one.close()));
  await hub.destroy();
});

describe("subscribers", () => {
  test("[Y1] [Y2] [Y3] each is in exactly one count", { tags: "ci" }, async () => {
    const { mzxid } = await admin.set(path, "2");
    const store = admin.store(path);
    store.subscribe(() => {});
    admin.observe(path, { scope: "node", data: false }, { state() {}, changes() {}, failed() {} });
    await store.ready();
    answering(await raw({ reports: true }), { mzxid: mzxid - 1 });
    const tabs = await raw({ reports: true, name: "tabs" });
    answering(tabs, { mzxid, of: 2 }, { mzxid, of: 2, rejected: `\ud800${"x".repeat(999)}` });
    await raw({ reports: true });
    await raw();
    answering(await raw({ reports: true }), {});
    await raw({ reports: false });
    await (await raw({ reports: true }, false)).ask({ op: "subscribe", path, scope: "tree" });
    const startedAt = performance.now();
    const asked = subscribers(admin, path);
    expect(await Promise.race([asked, admin.exists(path)])).toMatchObject({ mzxid });
    expect(await asked).toEqual({
      path,
      version: 1,
      total: 6,
      current: 1,
      behind: 1,
      rejected: 1,
      silent: 1,
      unknown: 2,
      reasons: [{ reason: `\ufffd${"x".repeat(199)}`, count: 1, clients: ["tabs (127.0.0.1)"] }],
      missing: [],
      canary: null,
    });
    expect(performance.now() - startedAt).toBeGreaterThan(1_990);
    await expect(subscribers(admin, "/none")).rejects.toMatchObject({ code: "NO_NODE" });
  });

  test("[Y3] there are at most 20 reasons, the most frequent first, with 10 clients", async () => {
    const { mzxid } = (await admin.exists(path))!;
    for (let at = 0; at < 37; at++)
      answering(await raw({ reports: true }), {
        mzxid,
        rejected: at < 25 ? `rare ${at}` : "usual",
      });
    const { reasons, rejected } = await subscribers(admin, path);
    expect([rejected, reasons.length]).toEqual([37, 20]);
    expect(reasons[0]).toMatchObject({ reason: "usual", count: 12, clients: { length: 10 } });
  });

  test("[Y3] a report answers only the oldest open question", async () => {
    const slow = await raw({ reports: true });
    const questions = (count: number): Promise<void> =>
      expect.poll(() => slow.received.filter(({ event }) => event === "report").length).toBe(count);
    const before = (await admin.exists(path))!;
    const first = subscribers(admin, path);
    await questions(1);
    const after = await admin.set(path, "2");
    const second = subscribers(admin, path);
    await questions(2);
    slow.sendAll([before, after].map(({ mzxid }) => ({ op: "report", path, mzxid })));
    expect(await first).toMatchObject({ current: 1 });
    expect(await second).toMatchObject({ current: 1, behind: 0 });
  });

  test("[Y5] are for those who may read and write, and their names for admins", async () => {
    await admin.setAcl("/", [own, world("read")]);
    const { mzxid } = (await admin.exists(path))!;
    answering(await raw({ reports: true }), { mzxid, rejected: "no" });
    const stranger = await client();
    expect((await subscribers(stranger, path)).reasons).toEqual([
      { reason: "no", count: 1, clients: [] },
    ]);
    await expect(rejectedValues(stranger)).rejects.toMatchObject({ code: "NO_AUTH" });
    for (const perm of ["read", "write"]) {
      await admin.setAcl(path, [own, world(perm)]);
      await expect(subscribers(stranger, path)).rejects.toMatchObject({ code: "NO_AUTH" });
    }
    // A connection without the permission to read is no subscriber.
    await admin.set(path, "2");
    expect((await subscribers(admin, path)).total).toBe(0);
  });

  test("[Y6] reports cost no txn, no message until asked, and one round for many questions", async () => {
    const reader = await client({ readOnly: true });
    const store = reader.store(path);
    store.subscribe(() => {});
    await store.ready();
    const one = await raw({ reports: true, readOnly: true });
    const { mzxid } = await admin.set(path, "2");
    answering(one, { mzxid });
    await reader.sync();
    expect((await admin.stats()).requests["report"]).toBeUndefined();
    const others = await Promise.all([client(), client()]);
    const { zxid } = hub.member.tree;
    const answers = await Promise.all([admin, ...others].map((asker) => subscribers(asker, path)));
    expect(answers.map(({ current }) => current)).toEqual([2, 2, 2]);
    expect(one.received.filter(({ event }) => event === "report")).toHaveLength(1);
    expect(hub.member.tree.zxid).toBe(zxid);
  });
});

describe("a store", () => {
  test("[Y3] [Y5] reports a value that does not fit its schema, unasked and after a reconnect", async () => {
    const page = await client({ name: "page" });
    const store = page.store(number, { initial: 0 });
    store.subscribe(() => {});
    await store.ready();
    const { mzxid } = await admin.set(path, '"two"');
    const reason = expect.stringContaining("no number");
    await until(async () => (await metric(hub.port, "copse_rejected_values")) === 1);
    expect(await rejectedValues(admin)).toEqual([{ path, mzxid, count: 1, reason }]);
    const { id } = (await admin.sessions()).sessions.find(({ name }) => name === "page")!;
    const expired = new Promise((resolve) => page.onState(resolve));
    await admin.endSession(id);
    await expired;
    await page.connected();
    await page.sync();
    expect(await rejectedValues(admin)).toHaveLength(1);
    await admin.set(path, "3");
    expect(await subscribers(admin, path)).toMatchObject({ total: 1, current: 1, reasons: [] });
    expect(await metric(hub.port, "copse_rejected_values")).toBe(0);
  });

  describe.each(storeClients)("of %s", (_client, storesOf) => {
    /** A reader has its first value before its WebSocket, which carries the reports. */
    const subscribed = () => expect.poll(() => hub.member.figures.subscriptions).toBe(1);

    test("[Y3] reports a first value that does not fit its schema, unasked", async () => {
      await admin.set(path, '"two"');
      const store = storesOf(await client()).store(number, { initial: 0 });
      store.subscribe(() => {});
      await expect
        .poll(() => rejectedValues(admin))
        .toMatchObject([{ path, count: 1, reason: expect.stringContaining("no number") }]);
    });

    test("[Y3] [Y4] reports a listener that throws, and keeps that value out of its cache", async () => {
      const kept = new Map<string, unknown>();
      const cache = {
        read: () => null,
        write: (key: string, value: unknown) => void kept.set(key, value),
      };
      const store = storesOf(await client()).store(path, { cache });
      store.subscribe(() => {});
      await store.ready();
      await subscribed();
      expect([...kept.values()]).toMatchObject([{ data: "1" }]);
      const throwing = (): void => {
        if (store.status === "live") throw new RangeError("wrong locale");
      };
      expect(() => store.subscribe(throwing)).toThrow("wrong locale");
      expect([store.get(), store.error, ...kept.values()]).toEqual(["1", null, null]);
      expect(await subscribers(admin, path)).toMatchObject({
        rejected: 1,
        reasons: [{ reason: "RangeError: wrong locale" }],
      });
    });

    test("[Y4] reject returns all stores of the path to the last good value, until the next change", async () => {
      const page = storesOf(await client());
      const kept: unknown[] = [];
      const cache = {
        read: () => null,
        write: (_: string, value: unknown) => void kept.push(value),
      };
      const [one, other] = [page.store(number, { initial: 0, cache }), page.store(path)];
      const seen: number[] = [];
      one.subscribe((value) => seen.push(value));
      other.subscribe(() => {});
      await one.ready();
      await subscribed();
      await admin.set(path, "2");
      await expectCurrent(page, one.get, 2);
      one.reject(new Error("stale"), 1);
      expect(one.get()).toBe(2);
      one.reject(new Error("blank page"), 2);
      one.reject(new Error("a second boundary"));
      expect([one.get(), other.get(), one.version, kept.at(-1)]).toEqual([1, "1", 0, null]);
      expect(other.error).toMatchObject({ code: "SCHEMA", cause: { message: "blank page" } });
      const later = page.store(number, { initial: -1 });
      await later.ready();
      expect(later.get()).toBe(1);
      expect(await subscribers(admin, path)).toMatchObject({
        total: 1,
        reasons: [{ reason: "Error: blank page" }],
      });
      await admin.set(path, "2");
      await expectCurrent(page, () => seen, [0, 1, 2, 1, 2]);
      expect(one).toMatchObject({ error: null, isCanary: false });
      expect(await subscribers(admin, path)).toMatchObject({ current: 1 });
    });
  });

  test("[Y3] that is sealed reports a fixed text", async () => {
    const key = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, [
      "encrypt",
      "decrypt",
    ]);
    const secrets = sealed(await client(), [{ id: "k", key }]);
    await admin.set(path, await secrets.seal(path, "hunter2"));
    const store = secrets.store(textNode(path), { initial: "" });
    store.subscribe(() => {});
    await store.ready();
    store.reject(new Error(`${store.get()} is wrong`));
    expect(store.get()).toBe("");
    expect((await subscribers(admin, path)).reasons).toMatchObject([
      { reason: "a sealed value can't be used" },
    ]);
  });
});

describe("a canary", () => {
  const start = { op: "rollout", path, data: "2", salt: "s1" };

  test("[Y11] [Y12] is two ephemerals beside an unchanged znode, and a step does not carry it", async () => {
    const [driver, other] = [await raw({}, false), await raw({}, false)];
    const before = await admin.get(path);
    expect(code(await driver.ask({ ...start, version: 7 }))).toBe("BAD_VERSION");
    expect(code(await driver.ask({ ...start, path: "/none" }))).toBe("NO_NODE");
    expect(code(await driver.ask({ ...start, path: "/copse/config" }))).toBe("BAD_ARGUMENTS");
    expect(code(await driver.ask({ ...start, data: undefined, data64: "/w==" }))).toBe(
      "BAD_ARGUMENTS",
    );
    expect((await driver.ask(start))["stat"].ephemeralOwner).toBe(driver.session["session"].id);
    expect(code(await other.ask(start))).toBe("NODE_EXISTS");
    expect(code(await other.ask({ op: "rolloutStep", path, share: 5 }))).toBe("NO_NODE");
    await driver.ask({ op: "rolloutStep", path, share: 2 ** 31 });
    expect([(await admin.get(canary)).data, (await admin.get(step)).data]).toEqual([
      "2",
      '{"salt":"s1","share":2147483648}',
    ]);
    expect(await admin.get(path)).toEqual(before);
    expect(await (await fetch(`${hub.page}/v1/znodes${path}`)).text()).toBe("1");
    for (const write of [
      { op: "set", data: "3" },
      { op: "delete" },
      { op: "create", path: "/copse/canary/x" },
    ])
      expect(code(await driver.ask({ path: canary, ...write }))).toBe("BAD_ARGUMENTS");
    expect(code(await other.ask({ op: "withdraw", path }))).toBe("done");
    expect(code(await other.ask({ op: "withdraw", path }))).toBe("NO_NODE");
    expect([await admin.exists(canary), await admin.exists(step)]).toEqual([null, null]);
  });

  test("[Y12] must fit the schema, and is as readable as its znode", async () => {
    await admin.create("/copse/history/config", '{"schema":{"shop":{"type":"number"}}}', {
      parents: true,
    });
    const [driver, eve] = [await raw({ auth: user("ann") }, false), await raw({}, false)];
    expect(code(await driver.ask({ ...start, data: '"two"' }))).toBe("SCHEMA");
    const participate = async (): Promise<string> =>
      code(
        await eve.ask({
          op: "participate",
          path,
          rollout: (await admin.exists(step))!.czxid,
          participant: "e",
          bucket: 1,
        }),
      );
    const reads = (): Promise<unknown[]> =>
      Promise.all([
        ...[canary, step].map(async (at) => code(await eve.ask({ op: "get", path: at }))),
        eve.ask({ op: "children", path: "/copse/rollout" }).then(({ children }) => children.length),
        participate(),
      ]);
    await admin.setAcl(path, [own, world("read")]);
    expect(code(await eve.ask(start))).toBe("NO_AUTH");
    await driver.ask(start);
    expect(await reads()).toEqual(["done", "done", 1, "done"]);
    expect(code(await eve.ask({ op: "withdraw", path }))).toBe("NO_AUTH");
    const [digest] = (await driver.ask({ op: "whoami" }))["identities"];
    const rules = [{ path: "/**", allow: [{ ...digest, perms: all }] }];
    await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
    expect(await reads()).toEqual(["NO_AUTH", "NO_AUTH", 0, "NO_AUTH"]);
    await admin.delete("/copse/rules");
    await admin.setAcl(path, [own]);
    await driver.ask(start);
    expect(await reads()).toEqual(["NO_AUTH", "NO_AUTH", 0, "NO_AUTH"]);
  });

  test.each([
    ["a set", { op: "set", path, data: "3" }],
    ["a setAcl", { op: "setAcl", path, acl: [world(...all)] }],
    ["a recursive delete", { op: "delete", path: "/config", recursive: true }],
    [
      "a multi",
      {
        op: "multi",
        ops: [
          { op: "delete", path },
          { op: "create", path },
        ],
      },
    ],
    ["its session", { op: "close" }],
  ])("[Y13] ends in the txn of %s", async (_, write) => {
    const driver = await raw({}, false);
    await driver.ask(start);
    const failing = [
      { op: "set", path },
      { op: "check", path: "/none" },
    ];
    await driver.ask({ op: "multi", ops: failing });
    await admin.create(`${path}/child`);
    await admin.delete(`${path}/child`);
    const watcher = await raw({}, false);
    expect(
      (await watcher.ask({ op: "subscribe", path: step, scope: "node" }))["nodes"],
    ).toHaveLength(1);
    const { zxid } = await driver.ask(write);
    expect(await watcher.until(({ change }) => change === "deleted")).toMatchObject({ zxid });
    expect(await admin.exists(canary)).toBe(null);
  });

  test("[Y22] counts strangers of one address once in each group, if the hub is exposed", async () => {
    const counted = async (url: string, auth: Message): Promise<Message> => {
      const driver = await RawClient.connect(url, auth);
      await driver.ask({ op: "create", path: "/flag" });
      const { stat } = await driver.ask({ ...start, path: "/flag" });
      await driver.ask({ op: "rolloutStep", path: "/flag", share: 100 });
      const stranger = await RawClient.connect(url, { readOnly: true });
      for (const bucket of [1, 2, 3, 500, 600]) {
        const report = { rollout: stat.czxid, participant: `p${bucket}`, bucket, rejected: "no" };
        expect(code(await stranger.ask({ op: "participate", path: "/flag", ...report }))).toBe(
          "done",
        );
      }
      return (await driver.ask({ op: "subscribers", path: "/flag", ask: false }))["canary"];
    };
    expect(await counted(hub.url, {})).toMatchObject({ rejected: 3, control: { total: 2 } });
    const { hashPassword } = await import("@copse/server");
    const settings = {
      advertise: "wss://copse.example",
      anonymous: "follow",
    } as const;
    const exposed = await startHub({ ...settings, superHash: await hashPassword("secret") });
    const auth = [{ scheme: "super", credential: "secret" }];
    expect(await counted(`ws://127.0.0.1:${exposed.port}/v1`, { auth })).toMatchObject({
      rejected: 1,
      control: { total: 1 },
    });
    await exposed.destroy();
  });

  test("[Y22] [Y7] gives the subscribers of one address one vote, and marks their reasons", async () => {
    const exposed = await startHub({ ...forVisitors, advertise: "wss://copse.example" });
    const url = `ws://127.0.0.1:${exposed.port}/v1`;
    const clients = await Promise.all(
      [asSuper, asSuper, asSuper, ...Array(5).fill({ readOnly: true })].map((options) =>
        connect(url, options),
      ),
    );
    const [first] = clients as [Copse];
    await first.create("/flag", "1");
    const stores = clients.map((one) => one.store("/flag"));
    for (const store of stores) store.subscribe(() => {});
    await Promise.all(stores.map((store) => store.ready()));
    for (const [at, store] of [...stores.entries()].reverse())
      if (at > 0) store.reject(at < 3 ? "real" : "a lie");
    expect(await subscribers(first, "/flag")).toMatchObject({
      total: 8,
      rejected: 7,
      votes: { current: 1, reporting: 4 },
      reasons: [
        { reason: "real", count: 2 },
        { reason: "a lie", count: 5, anonymous: 5 },
      ],
    });
    expect(await rejectedValues(first)).toMatchObject([{ count: 3, anonymous: 1, reason: "real" }]);
    await Promise.all(clients.map((one) => one.close()));
    await exposed.destroy();
  });
});

test("[Y5] a client that may not read a value neither rejects it nor counts in its share", async () => {
  const auth = [{ scheme: "super", credential: "super" }];
  const member = await new RecordedMember().withClients({ auth }, {});
  const acl = [{ perms: ["write"], scheme: "world", id: "anyone" }];
  const { zxid: mzxid } = await member.call(1, { op: "create", path: "/a", acl });
  for (const connection of [1, 2]) {
    await member.call(connection, { op: "subscribe", path: "/a", scope: "node" });
    await member.call(connection, { op: "report", path: "/a", mzxid, rejected: "no" });
  }
  const { values } = await member.call(1, { op: "rejected", shares: ["/a"] });
  expect(values).toMatchObject([{ count: 1, share: { subscribers: 1, rejecting: 1 } }]);
});
