import { defaultLimits } from "@copse/protocol";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { RecordedMember } from "../support/recorded-member.ts";

let hub: Hub;
let writer: RawClient;
let watcher: RawClient;
let top: string;
let tests = 0;

beforeAll(async () => {
  hub = await startHub();
  writer = (await RawClient.connect(hub.url)).answering();
});
afterAll(async () => {
  await writer.cut();
  await hub.destroy();
});
beforeEach(async () => {
  top = `/w${++tests}`;
  await writer.ask({ op: "create", path: top });
  watcher = await RawClient.connect(hub.url);
});

/** The events since the last call, as paths below the top. */
async function heard(client: RawClient = watcher): Promise<string[]> {
  await client.ask({ op: "sync" });
  const events = client.events.map(
    (event) => `${event["event"]} ${event["path"].slice(top.length) || "."}`,
  );
  client.received.length = 0;
  return events;
}

async function write(...messages: Message[]): Promise<Message[]> {
  const replies = [];
  for (const message of messages)
    replies.push(await writer.ask({ ...message, path: top + message["path"] }));
  return replies;
}

describe("one-shot watches", () => {
  it("[W1] a data watch fires once: changed, deleted, or created", async () => {
    await write({ op: "create", path: "/a" });
    await watcher.ask({ op: "get", path: `${top}/a`, watch: true });
    await watcher.ask({ op: "exists", path: `${top}/b`, watch: true });
    await write(
      { op: "set", path: "/a" },
      { op: "set", path: "/a" },
      { op: "create", path: "/b" },
      { op: "set", path: "/b" },
    );
    expect(await heard()).toEqual(["changed /a", "created /b"]);
    await watcher.ask({ op: "exists", path: `${top}/a`, watch: true });
    await write(
      { op: "create", path: "/a/c" },
      { op: "delete", path: "/a/c" },
      { op: "delete", path: "/a" },
      { op: "create", path: "/a" },
    );
    expect(await heard()).toEqual(["deleted /a"]);
  });

  it("[W1] a child watch fires once: childrenChanged, or deleted", async () => {
    await write({ op: "create", path: "/a" });
    await watcher.ask({ op: "children", path: `${top}/a`, watch: true });
    await write(
      { op: "set", path: "/a" },
      { op: "create", path: "/a/1" },
      { op: "create", path: "/a/2" },
    );
    expect(await heard()).toEqual(["childrenChanged /a"]);
    await write({ op: "delete", path: "/a/1" }, { op: "delete", path: "/a/2" });
    await watcher.ask({ op: "children", path: `${top}/a`, watch: true });
    await watcher.ask({ op: "get", path: `${top}/a`, watch: true });
    await write({ op: "delete", path: "/a" });
    expect(await heard()).toEqual(["deleted /a"]);
  });

  it("[W4] a request that fails leaves no watch", async () => {
    await watcher.ask({ op: "get", path: `${top}/a`, watch: true });
    await watcher.ask({ op: "children", path: `${top}/a`, watch: true });
    await write({ op: "create", path: "/a" }, { op: "create", path: "/a/b" });
    expect(await heard()).toEqual([]);
    await watcher.ask({ op: "get", path: `${top}/a`, watch: true });
    await write({ op: "set", path: "/a", version: 9 }, { op: "create", path: "/a" });
    expect(await heard()).toEqual([]);
  });
});

describe("a connection that ends", () => {
  it("removes its watches, also those of waiting requests", async () => {
    const own = await startHub();
    for (let round = 0; round < 5; round++) {
      const client = await RawClient.connect(own.url);
      client.sendAll([
        { op: "create", path: `/${round}`, data: "x".repeat(100_000) },
        ...Array.from({ length: 100 }, (_, at) => ({
          op: "addWatch",
          path: `/w${at}`,
          mode: "recursive",
        })),
        ...Array.from({ length: 100 }, (_, at) => ({
          op: "subscribe",
          path: `/s${at}`,
          scope: "tree",
        })),
        { op: "get", path: "/", atLeast: 10_000_000, watch: true },
        { op: "exists", path: "/later", watch: true },
      ]);
      await client.cut();
    }
    const checker = await RawClient.connect(own.url);
    for (let at = 0; at < 20; at++) await checker.ask({ op: "create", path: `/after-${at}` });
    await expect
      .poll(() => own.member.figures)
      .toMatchObject({ connections: 1, watches: 0, subscriptions: 0, pending: 0 });
    await checker.cut();
    await own.destroy();
  });
});

describe("persistent watches", () => {
  it("[W2] a persistent one sees its znode and its child list", async () => {
    await watcher.ask({ op: "addWatch", path: `${top}/a`, mode: "persistent" });
    await write(
      { op: "create", path: "/a" },
      { op: "set", path: "/a" },
      { op: "create", path: "/a/b" },
      { op: "set", path: "/a/b" },
      { op: "create", path: "/a/b/c" },
      { op: "delete", path: "/a", recursive: true },
      { op: "create", path: "/a" },
    );
    expect(await heard()).toEqual([
      "created /a",
      "changed /a",
      "childrenChanged /a",
      "childrenChanged /a",
      "deleted /a",
      "created /a",
    ]);
  });

  it("[W2] a recursive one sees all descendants, but no child lists", async () => {
    await watcher.ask({ op: "addWatch", path: top, mode: "recursive" });
    await write(
      { op: "create", path: "/a" },
      { op: "create", path: "/a/b" },
      { op: "set", path: "/a/b" },
      {
        op: "setAcl",
        path: "/a",
        acl: [{ perms: ["read", "delete"], scheme: "world", id: "anyone" }],
      },
      { op: "delete", path: "/a/b" },
    );
    await writer.ask({ op: "create", path: `${top}x` });
    expect(await heard()).toEqual(["created /a", "created /a/b", "changed /a/b", "deleted /a/b"]);
  });

  it("[W3] sends one event for each op and path, however many watches match", async () => {
    await write({ op: "create", path: "/a" });
    const path = `${top}/a`;
    await watcher.ask({ op: "get", path, watch: true });
    await watcher.ask({ op: "exists", path, watch: true });
    await watcher.ask({ op: "children", path, watch: true });
    await watcher.ask({ op: "addWatch", path, mode: "persistent" });
    await watcher.ask({ op: "addWatch", path: top, mode: "recursive" });
    await watcher.ask({ op: "addWatch", path: "/", mode: "recursive" });
    await write({ op: "set", path: "/a" }, { op: "delete", path: "/a" });
    expect(await heard()).toEqual(["changed /a", "deleted /a"]);
    await watcher.ask({ op: "addWatch", path: top, mode: "persistent" });
    await watcher.ask({ op: "children", path: top, watch: true });
    await writer.ask({
      op: "multi",
      ops: ["/x", "/y"].map((name) => ({ op: "create", path: top + name })),
    });
    expect(await heard()).toEqual([
      "created /x",
      "childrenChanged .",
      "created /y",
      "childrenChanged .",
    ]);
  });

  it("[W5] removeWatch removes one kind, or all", async () => {
    const path = `${top}/a`;
    await write({ op: "create", path: "/a" });
    const remove = async (mode?: string): Promise<string | undefined> =>
      (await watcher.ask({ op: "removeWatch", path, mode }))["error"]?.code;
    expect(await remove()).toBe("NO_WATCHER");
    await watcher.ask({ op: "get", path, watch: true });
    await watcher.ask({ op: "addWatch", path, mode: "persistent" });
    expect([
      await remove("child"),
      await remove("recursive"),
      await remove("persistent"),
      await remove("persistent"),
    ]).toEqual(["NO_WATCHER", "NO_WATCHER", undefined, "NO_WATCHER"]);
    await write({ op: "create", path: "/a/b" }, { op: "set", path: "/a" });
    expect(await heard()).toEqual(["changed /a"]);
    await watcher.ask({ op: "get", path, watch: true });
    await watcher.ask({ op: "children", path, watch: true });
    expect([await remove(), await remove("data")]).toEqual([undefined, "NO_WATCHER"]);
  });

  it("events are not sent to clients without read permission", async () => {
    const secret = [{ perms: ["write", "create", "delete"], scheme: "world", id: "anyone" }];
    await watcher.ask({ op: "addWatch", path: top, mode: "recursive" });
    await watcher.ask({ op: "addWatch", path: top, mode: "persistent" });
    await write(
      { op: "create", path: "/s", acl: secret },
      { op: "set", path: "/s" },
      { op: "create", path: "/s/open" },
    );
    expect(await heard()).toEqual(["childrenChanged .", "created /s/open"]);
  });

  it("the end of a session sends deleted and childrenChanged for each ephemeral", async () => {
    const owner = await RawClient.connect(hub.url);
    for (const name of ["b", "a"])
      await owner.ask({ op: "create", path: `${top}/${name}`, ephemeral: true });
    await watcher.ask({ op: "addWatch", path: top, mode: "persistent" });
    await watcher.ask({ op: "addWatch", path: top, mode: "recursive" });
    await owner.ask({ op: "close" });
    expect(await heard()).toEqual([
      "deleted /a",
      "childrenChanged .",
      "deleted /b",
      "childrenChanged .",
    ]);
  });
});

describe("restoreWatches", () => {
  it("[W6] fires for missed changes, and sets the other watches again", async () => {
    const paths = ["changed", "still", "gone", "kids", "kept", "kidsGone"];
    for (const name of paths) await write({ op: "create", path: `/${name}` });
    const since = (await writer.ask({ op: "sync" }))["zxid"];
    await write(
      { op: "delete", path: "/gone" },
      { op: "set", path: "/changed" },
      { op: "create", path: "/kids/1" },
      { op: "create", path: "/new" },
      { op: "delete", path: "/kidsGone" },
    );
    await watcher.ask({
      op: "restoreWatches",
      since,
      data: ["changed", "still", "gone"].map((name) => `${top}/${name}`),
      exist: ["new", "later"].map((name) => `${top}/${name}`),
      child: ["kids", "kept", "kidsGone"].map((name) => `${top}/${name}`),
    });
    const zxids = watcher.events.map((event) => event["zxid"]);
    expect(zxids).toEqual([since + 1, since + 2, since + 3, since + 4, since + 5]);
    expect(await heard()).toEqual([
      "deleted /gone",
      "changed /changed",
      "childrenChanged /kids",
      "created /new",
      "deleted /kidsGone",
    ]);
    await write(
      { op: "set", path: "/changed" },
      { op: "set", path: "/still" },
      { op: "create", path: "/kept/1" },
      { op: "create", path: "/later" },
      { op: "create", path: "/gone" },
    );
    expect(await heard()).toEqual(["changed /still", "childrenChanged /kept", "created /later"]);
  });

  it("[W6] sends missed events of persistent and recursive watches once, in order", async () => {
    await write({ op: "create", path: "/a" });
    const since = (await writer.ask({ op: "sync" }))["zxid"];
    await write(
      { op: "set", path: "/a" },
      { op: "create", path: "/a/b" },
      { op: "set", path: "/a/b" },
      { op: "delete", path: "/a/b" },
    );
    const [id] = watcher.sendAll([
      {
        op: "restoreWatches",
        since,
        data: [`${top}/a`],
        persistent: [`${top}/a`],
        recursive: [top],
      },
    ]);
    await watcher.reply(id!);
    expect(watcher.received[watcher.received.length - 1]!["id"]).toBe(id);
    expect(await heard()).toEqual([
      "changed /a",
      "created /a/b",
      "childrenChanged /a",
      "changed /a/b",
      "deleted /a/b",
      "childrenChanged /a",
    ]);
    await write({ op: "set", path: "/a" });
    expect(await heard()).toEqual(["changed /a"]);
  });

  it("[W6] [P6] keeps the watch of a znode that was hidden and then deleted", async () => {
    const path = `${top}/a`;
    const { zxid } = await watcher.ask({ op: "sync" });
    await write(
      { op: "create", path: "/a" },
      { op: "setAcl", path: "/a", acl: [{ perms: ["write"], scheme: "world", id: "anyone" }] },
      { op: "delete", path: "/a" },
    );
    await watcher.ask({ op: "restoreWatches", since: zxid, data: [path] });
    expect(await heard()).toEqual([]);
    await write({ op: "create", path: "/a" });
    expect(await heard()).toEqual(["created /a"]);
  });

  it("[W6] [P6] fires for a change that was hidden before the connection broke", async () => {
    const acl = [{ perms: ["write", "admin"], scheme: "world", id: "anyone" }];
    await write({ op: "create", path: "/a" });
    await watcher.ask({ op: "get", path: `${top}/a`, watch: true });
    await write({ op: "setAcl", path: "/a", acl }, { op: "set", path: "/a" });
    const { zxid } = await watcher.ask({ op: "sync" });
    await watcher.cut();
    watcher = await RawClient.connect(hub.url);
    const paths = [`${top}/a`];
    await watcher.ask({ op: "restoreWatches", since: zxid, data: paths, persistent: paths });
    expect(await heard()).toEqual([]);
    const open = [{ ...acl[0], perms: ["read", "write", "admin"] }];
    await write({ op: "setAcl", path: "/a", acl: open });
    expect((await heard()).sort()).toEqual(["changed /a", "resync /a"]);
  });

  it.each([
    ["before the connection broke", true],
    ["while the client was away", false],
  ])("[W6] [P6] fires for a change that was hidden %s, and is shown again", async (_, isBefore) => {
    const acl = [{ perms: ["write", "create", "admin"], scheme: "world", id: "anyone" }];
    const open = [{ ...acl[0], perms: ["read", "write", "create", "admin"] }];
    const paths = ["/a", "/b", "/c/d"].map((path) => top + path);
    for (const path of ["/a", "/b", "/c", "/c/d"]) await write({ op: "create", path });
    const before = await watcher.ask({ op: "sync" });
    for (const path of ["/a", "/b", "/c/d"])
      await write(
        { op: "setAcl", path, acl },
        { op: "set", path },
        { op: "create", path: `${path}/e` },
      );
    const after = await watcher.ask({ op: "sync" });
    await watcher.cut();
    for (const path of ["/a", "/b", "/c/d"]) await write({ op: "setAcl", path, acl: open });
    watcher = await RawClient.connect(hub.url);
    await watcher.ask({
      op: "restoreWatches",
      since: (isBefore ? after : before)["zxid"],
      data: [paths[0]],
      child: [paths[0]],
      persistent: [paths[1]],
      recursive: [`${top}/c`],
    });
    const events = new Set(await heard());
    const wanted = ["/a", "/b", "/c/d"].map((path) => `changed ${path}`);
    for (const event of [...wanted, "childrenChanged /a", "childrenChanged /b"])
      expect(events).toContain(event);
    // One-shot watches have fired, and the others remain.
    for (const path of ["/a", "/b", "/c/d"]) await write({ op: "set", path });
    expect(await heard()).toEqual(["changed /b", "changed /c/d"]);
  });

  it("[W6] sends resync if the history is too short", async () => {
    const small = await startHub({ limits: { ...defaultLimits, historyChanges: 10 } });
    const own = await RawClient.connect(small.url);
    for (let at = 0; at < 30; at++) await own.ask({ op: "create", path: `/${at}` });
    await own.ask({
      op: "restoreWatches",
      since: 5,
      persistent: ["/"],
      recursive: ["/1"],
      data: ["/none"],
    });
    const { zxid } = await own.ask({ op: "sync" });
    expect(own.events).toEqual(
      [
        { event: "resync", path: "/", zxid },
        { event: "resync", path: "/1", zxid },
        { event: "deleted", path: "/none", zxid },
      ].sort(
        (a, b) =>
          own.events.findIndex((event) => event["path"] === a.path) -
          own.events.findIndex((event) => event["path"] === b.path),
      ),
    );
    await own.ask({ op: "set", path: "/1" });
    expect(own.events[own.events.length - 1]).toMatchObject({ event: "changed", path: "/1" });
    await own.cut();
    await small.destroy();
  });
});

it("[W7] a txn with too many events gives persistent watches one resync, and one-shot watches fire", async () => {
  const crowd = await Promise.all(Array.from({ length: 20 }, () => RawClient.connect(hub.url)));
  for (const one of crowd) await one.ask({ op: "addWatch", path: top, mode: "recursive" });
  await watcher.ask({ op: "exists", path: `${top}/0`, watch: true });
  const ops = Array.from({ length: 1_001 }, (_, at) => ({ op: "create", path: `${top}/${at}` }));
  const { zxid } = await writer.ask({ op: "multi", ops });
  for (const one of [watcher, ...crowd]) await one.ask({ op: "sync" });
  expect(watcher.events).toEqual([{ event: "created", path: `${top}/0`, zxid }]);
  for (const one of crowd) expect(one.events).toEqual([{ event: "resync", path: top, zxid }]);
  // Fewer events are sent one by one.
  await writer.ask({ op: "multi", ops: ops.slice(0, 100).map((op) => ({ ...op, op: "delete" })) });
  await crowd[0]!.ask({ op: "sync" });
  expect(crowd[0]!.events).toHaveLength(1 + 100);
  for (const one of crowd) await one.cut();
});

/** Connection 1 is super. The others may read only `/app/open` and all below it. */
async function withOneOpenFolder(watchers: number): Promise<RecordedMember> {
  const limits = { ...defaultLimits, historyChanges: 2 };
  const member = await new RecordedMember(0, ["1"], { limits }).withClients(
    { auth: [{ scheme: "super", credential: "super" }] },
    ...Array.from({ length: watchers }, () => ({ readOnly: true })),
  );
  const allow = [{ perms: ["read"], scheme: "world", id: "anyone" }];
  const rules = { version: 1, otherwise: "deny", rules: [{ path: "/app/open/**", allow }] };
  await member.call(1, { op: "create", path: "/copse/rules", data: JSON.stringify(rules) });
  await member.call(1, { op: "create", path: "/app/open", parents: true });
  return member;
}

const eventsAt = (member: RecordedMember, connection: number): string[] =>
  member.received(connection).flatMap(({ event, path }) => (event ? `${event} ${path}` : []));

it("[W6] [P4] a recursive watch above the visible znodes gets resync, too", async () => {
  const member = await withOneOpenFolder(1);
  const set = { op: "set", path: "/app/open" };
  const { zxid: since } = await member.call(1, set);
  await member.call(1, set, set, set, set);
  const recursive = ["/app/open", "/app", "/missing"];
  await member.call(2, { op: "restoreWatches", since, recursive, persistent: ["/"] });
  expect(eventsAt(member, 2)).toEqual(recursive.map((path) => `resync ${path}`));
});

it("[W7] [P4] the resync of a large txn reaches a hidden root, but no other hidden path", async () => {
  const member = await withOneOpenFolder(20);
  for (let connection = 2; connection <= 21; connection++)
    for (const path of ["/", "/app/open", "/secret"])
      await member.call(connection, { op: "addWatch", path, mode: "recursive" });
  const sets = Array.from({ length: 501 }, () => ({ op: "set", path: "/app/open" }));
  const ops = [...sets, { op: "create", path: "/secret" }];
  await member.give(0, {
    kind: "frame",
    connection: 1,
    text: JSON.stringify({ id: 1_000, op: "multi", ops }),
  });
  await member.call(2, { op: "sync" });
  expect(eventsAt(member, 2).sort()).toEqual(["resync /", "resync /app/open"]);
});

it("[W6] [P6] each missed event needs the permission to read its own path", async () => {
  const member = await new RecordedMember().withClients({}, {});
  const acl = [{ perms: ["create"], scheme: "world", id: "anyone" }];
  await member.call(1, { op: "create", path: "/closed", acl });
  const { zxid: since } = await member.call(1, { op: "create", path: "/open" });
  await member.call(1, { op: "create", path: "/closed/a" }, { op: "create", path: "/open/a", acl });
  const persistent = ["/closed", "/open"];
  await member.call(2, { op: "restoreWatches", since, persistent, recursive: ["/"] });
  expect(eventsAt(member, 2)).toEqual(["created /closed/a", "childrenChanged /open"]);
});
