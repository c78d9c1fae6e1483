import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let hub: Hub;
let ann: RawClient;
let count = 0;

const digest = (name: string): Message => ({ scheme: "digest", credential: `${name}:secret` });
const connect = (name: string, members: Message = {}): Promise<RawClient> =>
  RawClient.connect(hub.url, { auth: [digest(name)], ...members });
const codeOf = (reply: Message): string | undefined => reply["error"]?.code;

async function kept(policy: Message | null = {}): Promise<string> {
  const top = `/kept${++count}`;
  await ann.ask({ op: "create", path: top });
  if (policy !== null) await cover(top, policy);
  return top;
}

async function cover(path: string, policy: Message): Promise<Message> {
  const data = JSON.stringify(policy);
  return ann.ask({ op: "create", path: `/copse/history${path}`, data, parents: true });
}

async function changesOf(path: string, members: Message = {}, client = ann): Promise<Message[]> {
  const reply = await client.ask({ op: "history", path, ...members });
  expect(reply["error"]).toBeUndefined();
  return reply["changes"];
}

beforeAll(async () => {
  hub = await startHub();
  ann = await connect("ann", { name: "the page" });
});
afterAll(() => hub.destroy());

describe("a policy", () => {
  test("[V1] applies to a path and everything below it; the nearest one counts", async () => {
    const top = await kept();
    await ann.ask({ op: "create", path: `${top}/a`, data: "1" });
    await cover(`${top}/off`, { versions: 0 });
    await ann.ask({ op: "create", path: `${top}/off`, data: "1" });
    await ann.ask({ op: "set", path: top, data: "2" });
    const changes = await changesOf(top, { scope: "tree" });
    expect(changes.map(({ path }) => path)).toEqual([top, `${top}/a`]);
    expect(codeOf(await cover("/copse/quota", {}))).toBe("BAD_ARGUMENTS");
    for (const data of ["[]", "1", '{"versions":-1}', '{"other":1}', "none"])
      expect(codeOf(await ann.ask({ op: "set", path: `/copse/history${top}`, data })), data).toBe(
        "BAD_ARGUMENTS",
      );
  });

  test("[V2] is a plain znode, which only admins create, set and delete", async () => {
    const top = await kept();
    const path = `/copse/history${top}`;
    expect(codeOf(await ann.ask({ op: "create", path: `${path}/x`, ephemeral: true }))).toBe(
      "BAD_ARGUMENTS",
    );
    expect(codeOf(await ann.ask({ op: "delete", path: "/copse/history", recursive: true }))).toBe(
      "BAD_ARGUMENTS",
    );
    expect((await ann.ask({ op: "get", path })).data).toBe("{}");
    const own = await startHub();
    const root = await RawClient.connect(own.url, { auth: [digest("root")] });
    const all = ["read", "write", "create", "delete", "admin"];
    const acl = [
      { scheme: "auth", id: "", perms: all },
      { scheme: "world", id: "anyone", perms: all.slice(0, 4) },
    ];
    await root.ask({ op: "setAcl", path: "/", acl });
    const create = { op: "create", path: "/copse/history/x", data: "{}", parents: true };
    const stranger = await RawClient.connect(own.url);
    expect(codeOf(await stranger.ask(create))).toBe("NO_AUTH");
    expect(codeOf(await root.ask(create))).toBeUndefined();
    for (const op of ["set", "delete"])
      expect(codeOf(await stranger.ask({ op, path: create.path, data: "{}" }))).toBe("NO_AUTH");
    await own.destroy();
  });

  test("[V3] applies at once, also to older changes", async () => {
    const top = await kept({ versions: 5 });
    for (let at = 1; at <= 5; at++) await ann.ask({ op: "set", path: top, data: `${at}` });
    const path = `/copse/history${top}`;
    await ann.ask({ op: "set", path, data: '{"versions":2}' });
    expect((await changesOf(top)).map(({ is }) => is.data)).toEqual(["5", "4"]);
    await ann.ask({ op: "delete", path });
    const reply = await ann.ask({ op: "history", path: top });
    expect([reply["changes"], reply["policy"], reply["complete"]]).toEqual([[], null, null]);
  });
});

describe("a change", () => {
  test("[V4] is recorded if a persistent znode is created, deleted, or gets other data or another ACL", async () => {
    const top = await kept();
    const path = `${top}/a`;
    const acl = [{ perms: ["read", "write", "admin"], scheme: "world", id: "anyone" }];
    await ann.ask({ op: "create", path, data: "1" });
    await ann.ask({ op: "set", path, data: "1" });
    await ann.ask({ op: "set", path, data: "2" });
    await ann.ask({ op: "setAcl", path, acl });
    await ann.ask({ op: "create", path: `${top}/e`, ephemeral: true });
    await ann.ask({ op: "create", path: `${top}/t`, ttl: 100_000 });
    await ann.ask({ op: "create", path: `${top}/c`, container: true });
    await ann.ask({ op: "delete", path });
    const changes = await changesOf(top, { scope: "tree" });
    expect(changes.map(({ op }) => op)).toEqual(["delete", "setAcl", "set", "create"]);
    // A set that changes nothing adds a version, but no change.
    expect(changes[2]).toMatchObject({ was: { version: 1, data: "1" }, is: { version: 2 } });
    expect(changes[3]).toMatchObject({ was: null, is: { version: 0 } });
    expect(changes[0]).toMatchObject({ was: { acl }, is: null });
  });

  test("[V5] is dropped when its znode has too many, or the policy too many bytes", async () => {
    const top = await kept({ bytes: 3_000 });
    const data = (at: number): string => `${at}`.padEnd(700, ".");
    for (let at = 1; at <= 6; at++) await ann.ask({ op: "set", path: top, data: data(at) });
    const { changes, complete } = await ann.ask({ op: "history", path: top });
    expect(changes.map(({ is }: Message) => is.data)).toEqual([6, 5, 4].map(data));
    expect(complete).toBe(changes[2].zxid - 1);
    const { zxid } = await ann.ask({
      op: "multi",
      ops: [1, 2, 3, 4].map((at) => ({ op: "set", path: top, data: `${at}`.repeat(4_000) })),
    });
    await ann.ask({ op: "set", path: top, data: "small" });
    const after = await ann.ask({ op: "history", path: top });
    expect([after["changes"], after["complete"]]).toEqual([[], zxid + 1]);
  });

  test("[V6] outlives its znode, and a new znode continues the history", async () => {
    const top = await kept();
    const path = `${top}/a`;
    await ann.ask({ op: "create", path, data: "1" });
    await ann.ask({ op: "delete", path });
    expect(await changesOf(path)).toHaveLength(2);
    await ann.ask({ op: "create", path, data: "2" });
    expect((await changesOf(path)).map(({ is }) => is?.data)).toEqual(["2", undefined, "1"]);
  });
});

describe("history", () => {
  test("[V7] is newest first, then by path, in pages, between two zxids", async () => {
    const top = await kept();
    const paths = ["c", "a", "b"].map((name) => `${top}/${name}`);
    const first = await ann.ask({
      op: "multi",
      ops: paths.map((path) => ({ op: "create", path, data: "1" })),
    });
    const second = await ann.ask({ op: "set", path: paths[0], data: "2" });
    const reply = await ann.ask({ op: "history", path: top, scope: "tree" });
    expect(reply).toMatchObject({ policy: top, time: expect.any(Number) });
    expect(reply["complete"]).toBeLessThan(first["zxid"]);
    expect(reply["after"]).toBeUndefined();
    const all = reply["changes"].map(({ zxid, path }: Message) => [zxid, path]);
    expect(all).toEqual([
      [second["zxid"], `${top}/c`],
      ...["a", "b", "c"].map((name) => [first["zxid"], `${top}/${name}`]),
    ]);
    const paged: unknown[] = [];
    for (let after: string | undefined, more = true; more; more = after !== undefined) {
      const page = await ann.ask({ op: "history", path: top, scope: "tree", limit: 1, after });
      paged.push(...page["changes"].map(({ zxid, path }: Message) => [zxid, path]));
      after = page["after"];
    }
    expect(paged).toEqual(all);
    const tree = { scope: "tree" } as const;
    expect(await changesOf(top, { ...tree, since: first["zxid"] })).toHaveLength(1);
    expect(await changesOf(top, { ...tree, until: first["zxid"] })).toHaveLength(3);
    expect(await changesOf(top, { ...tree, contains: "2" })).toMatchObject([
      { zxid: second["zxid"] },
    ]);
    expect(await changesOf(top, { ...tree, contains: "/C" })).toHaveLength(2);
    expect(await changesOf(top, { ...tree, contains: "3" })).toEqual([]);
    expect(codeOf(await ann.ask({ op: "history", path: `${top}/none` }))).toBe("NO_NODE");
    expect(codeOf(await ann.ask({ op: "history", path: top, scope: "all" }))).toBe("BAD_ARGUMENTS");
  });

  test("[V8] shows its author, its time, and the znode before and after", async () => {
    const top = await kept();
    const { zxid } = await ann.ask({ op: "set", path: top, data64: "AP8=" });
    const [change] = await changesOf(top);
    expect(change).toEqual({
      zxid,
      time: expect.any(Number),
      path: top,
      op: "set",
      by: { identities: ["digest:ann", "scrypt:ann"], name: "the page", address: "127.0.0.1" },
      was: { version: 0, acl: expect.any(Array) },
      is: { version: 1, data64: "AP8=", acl: expect.any(Array) },
    });
    const [bare] = await changesOf(top, { data: false });
    expect(bare!["is"]).toEqual({ version: 1, acl: expect.any(Array) });
  });

  test("[V9] is for clients that can read and write the znode now, and could read it then", async () => {
    const top = await kept();
    const path = `${top}/a`;
    const bob = await connect("bob");
    const own = { scheme: "auth", id: "", perms: ["read", "write", "admin"] };
    const everyone = { scheme: "world", id: "anyone", perms: ["read", "write"] };
    await ann.ask({ op: "create", path, data: "secret", acl: [own] });
    expect(codeOf(await bob.ask({ op: "history", path }))).toBe("NO_AUTH");
    expect(await changesOf(top, { scope: "tree" }, bob)).toEqual([]);
    await ann.ask({ op: "setAcl", path, acl: [own, everyone] });
    await ann.ask({ op: "set", path, data: "open" });
    expect((await changesOf(path, {}, bob)).map(({ op }) => op)).toEqual(["set"]);
    expect((await changesOf(path, {}, bob))[0]!["by"].address).toBe("127.0.0.1");
    await ann.ask({ op: "delete", path });
    expect(await changesOf(path, {}, bob)).toHaveLength(2);
    bob.socket.close();
  });

  test("[V10] contains the reason of the write; a repeated write may have another reason", async () => {
    const top = await kept();
    const set = { id: 90_000 + count, op: "set", path: top, data: "x", why: "ticket 7" };
    const { zxid } = await ann.ask(set);
    expect((await ann.ask({ ...set, why: "another" }))["zxid"]).toBe(zxid);
    expect((await changesOf(top))[0]!["why"]).toBe("ticket 7");
    for (const why of ["x".repeat(1_001), "two\nlines", 7])
      expect(codeOf(await ann.ask({ op: "set", path: top, data: "y", why }))).toBe("BAD_ARGUMENTS");
    const { changes } = await ann.ask({ op: "stats", changes: zxid - 1 });
    expect(changes[0]).toMatchObject({ path: top, why: "ticket 7" });
  });

  test("[V11] can lose its data, except what the znode has now", async () => {
    const top = await kept();
    await ann.ask({ op: "set", path: top, data: "secret", why: "because of the secret" });
    await ann.ask({ op: "set", path: top, data: "new" });
    expect((await ann.ask({ op: "forget", path: top }))["error"]).toBeUndefined();
    const changes = await changesOf(top);
    expect(changes[0]).toMatchObject({ was: { forgotten: true }, is: { data: "new" } });
    expect(changes[1]).toMatchObject({ is: { forgotten: true } });
    expect(JSON.stringify(changes)).not.toContain('secret"');
    expect(changes[1]!["why"]).toBeUndefined();
    const { zxid } = changes[0]!;
    expect(codeOf(await ann.ask({ op: "undo", path: top, since: zxid - 1, until: zxid }))).toBe(
      "NO_HISTORY",
    );
  });
});

describe("undo", () => {
  test("[V12] reverts the changes of a txn, in one txn", async () => {
    const top = await kept();
    const [a, b] = [`${top}/a`, `${top}/b`];
    await ann.ask({ op: "create", path: a, data: "1" });
    const { zxid } = await ann.ask({
      op: "multi",
      ops: [
        { op: "set", path: a, data: "2" },
        { op: "create", path: b, data: "new" },
      ],
    });
    await ann.ask({ op: "set", path: top, data: "other" });
    const undo = { op: "undo", path: "/", scope: "tree", since: zxid - 1, until: zxid };
    const { stat } = await ann.ask({ op: "exists", path: top });
    expect(await ann.ask({ ...undo, op: "tryUndo" })).toMatchObject({ znodes: 2 });
    expect(await ann.ask({ op: "exists", path: top })).toMatchObject({ stat });
    expect((await ann.ask({ op: "history", path: a }))["changes"]).toHaveLength(2);
    const undone = await ann.ask(undo);
    expect(undone).toMatchObject({ znodes: 2 });
    expect((await ann.ask({ op: "get", path: a })).data).toBe("1");
    expect((await ann.ask({ op: "exists", path: b }))["stat"]).toBeNull();
    const again = { ...undo, since: undone["zxid"] - 1, until: undone["zxid"] };
    expect(await ann.ask(again)).toMatchObject({ znodes: 2 });
    expect((await ann.ask({ op: "get", path: a })).data).toBe("2");
    expect((await ann.ask({ op: "get", path: b })).data).toBe("new");
  });

  test("[V13] is BAD_VERSION if a znode has changed since", async () => {
    const top = await kept();
    const { zxid } = await ann.ask({ op: "set", path: top, data: "1" });
    await ann.ask({ op: "set", path: top, data: "2" });
    const refused = await ann.ask({ op: "undo", path: top, since: zxid - 1, until: zxid });
    expect(refused["error"]).toMatchObject({ code: "BAD_VERSION", path: top });
    await ann.ask({ op: "set", path: top, data: "1" });
    expect(await ann.ask({ op: "undo", path: top, since: zxid - 1, until: zxid })).toMatchObject({
      znodes: 1,
    });
  });

  test("[V14] is NO_HISTORY if something is missing", async () => {
    const top = await kept({ versions: 2 });
    const bare = await kept(null);
    const { zxid } = await ann.ask({
      op: "multi",
      ops: [
        { op: "set", path: top, data: "1" },
        { op: "set", path: bare, data: "1" },
      ],
    });
    const undo = { op: "undo", since: zxid - 1, until: zxid };
    expect(codeOf(await ann.ask({ ...undo, path: "/", scope: "tree" }))).toBe("NO_HISTORY");
    expect(codeOf(await ann.ask({ ...undo, path: bare }))).toBe("NO_HISTORY");
    expect(codeOf(await ann.ask({ ...undo, path: top, since: zxid, until: zxid + 9 }))).toBe(
      "NO_HISTORY",
    );
    for (const data of ["2", "3"]) await ann.ask({ op: "set", path: top, data });
    expect(codeOf(await ann.ask({ ...undo, path: top }))).toBe("NO_HISTORY");
    expect(codeOf(await ann.ask({ ...undo, path: top, until: zxid + 9 }))).toBe("NO_HISTORY");
  });

  test("[V15] needs the permissions of the opposite writes, and restores a whole znode", async () => {
    const top = await kept();
    const path = `${top}/a`;
    const acl = [{ scheme: "auth", id: "", perms: ["read", "write", "create", "delete", "admin"] }];
    await ann.ask({ op: "create", path, data: "1", acl });
    await ann.ask({ op: "setAcl", path, default: acl });
    await ann.ask({ op: "create", path: `${path}/n-`, sequential: true });
    await ann.ask({ op: "delete", path: `${path}/n-0000000000` });
    const before = await ann.ask({ op: "getAcl", path });
    const { zxid } = await ann.ask({ op: "delete", path });
    const bob = await connect("bob");
    const undo = { op: "undo", path, since: zxid - 1, until: zxid };
    expect(codeOf(await bob.ask(undo))).toBe("NO_AUTH");
    bob.socket.close();
    expect(await ann.ask(undo)).toMatchObject({ znodes: 1 });
    const { acl: back, default: handedOn, counter } = await ann.ask({ op: "getAcl", path });
    expect([back, handedOn, counter]).toEqual([before["acl"], before["default"], 1]);
    expect((await ann.ask({ op: "get", path })).stat).toMatchObject({ version: 0, numChildren: 0 });
  });
});

describe("the cost", () => {
  test("[V18] [V19] metrics show the size, which is 0 without a policy", async () => {
    const own = await startHub();
    const client = await RawClient.connect(own.url, { name: "a name" });
    await client.ask({ op: "create", path: "/a", data: "1", why: "a reason" });
    const figures = async (): Promise<string> => (await fetch(`${own.page}/metrics`)).text();
    expect(await figures()).toMatch(/^copse_history_changes 0$/m);
    await client.ask({ op: "create", path: "/copse/history", data: "{}" });
    await client.ask({ op: "set", path: "/a", data: "2" });
    expect(await figures()).toMatch(/^copse_history_changes 1$/m);
    expect(await figures()).toMatch(/^copse_history_bytes 259$/m);
    await own.destroy();
  });
});

test("[V7] a tree is not complete before the changes that a policy within it has dropped", async () => {
  const top = await kept();
  const path = `${top}/short`;
  await cover(path, { versions: 1 });
  const { zxid: created } = await ann.ask({ op: "create", path, data: "1" });
  await cover(`${top}/off`, { versions: 0 });
  const complete = async (scope: string): Promise<number> =>
    (await ann.ask({ op: "history", path: top, scope }))["complete"];
  expect(await complete("tree")).toBeLessThan(created);
  const { zxid: dropped } = await ann.ask({ op: "set", path, data: "2" });
  await ann.ask({ op: "set", path, data: "3" });
  expect(await complete("tree")).toBe(dropped);
  expect(await complete("node")).toBeLessThan(created);
});

test("[L18] an undo that deletes a job also deletes its lease", async () => {
  const top = await kept();
  const { path, zxid } = await ann.ask({ op: "putJob", path: top });
  await ann.ask({ op: "takeJob", path: top });
  await ann.ask({ op: "undo", path, since: zxid - 1, until: zxid });
  expect((await ann.ask({ op: "children", path: `${top}/leases` }))["children"]).toEqual([]);
});

test("[V11] forget removes data that has outlasted a later change of the ACL", async () => {
  const path = `${await kept()}/key`;
  const { zxid: until } = await ann.ask({ op: "create", path, data: "leaked" });
  const acl = [{ scheme: "auth", id: "", perms: ["read", "write", "admin"] }];
  await ann.ask({ op: "setAcl", path, acl });
  for (const data of ["second", "third"]) await ann.ask({ op: "set", path, data });
  await ann.ask({ op: "forget", path, until });
  const changes = await changesOf(path);
  expect(JSON.stringify(changes)).not.toContain("leaked");
  expect(changes[0]).toMatchObject({ was: { data: "second" }, is: { data: "third" } });
});

test("[V13] an undo leaves an ephemeral that has taken the place of its znode", async () => {
  const path = `${await kept()}/leader`;
  const { zxid } = await ann.ask({ op: "create", path });
  const undo = { op: "undo", path, since: zxid - 1, until: zxid };
  expect(codeOf(await ann.ask(undo))).toBeUndefined();
  await ann.ask({ op: "create", path, ephemeral: true });
  expect(codeOf(await ann.ask(undo))).toBe("BAD_VERSION");
});

test("[V14] a new schema for an excluded subtree does not block an undo above it", async () => {
  const top = await kept();
  await cover(`${top}/off`, { versions: 0 });
  const { zxid: since } = await ann.ask({ op: "set", path: top, data: "1" });
  await ann.ask({ op: "set", path: top, data: "2" });
  const undo = { op: "tryUndo", path: top, scope: "tree", since, until: since + 100 };
  expect(codeOf(await ann.ask(undo))).toBeUndefined();
  const data = JSON.stringify({ versions: 0, schema: { "*": true } });
  await ann.ask({ op: "set", path: `/copse/history${top}/off`, data });
  expect(codeOf(await ann.ask(undo))).toBeUndefined();
});

test.each(["the folder", "only its child"])(
  "[F1] a folder that was created again continues its sequence after an undo of %s",
  async (what) => {
    const path = `${await kept()}/folder`;
    const next = () =>
      ann.ask({ op: "create", path: `${path}/n-`, sequential: true, parents: true });
    await ann.ask({ op: "delete", path: (await next())["path"] });
    const { zxid: since, path: child } = await next();
    await ann.ask({ op: "delete", path, recursive: true });
    const { zxid: until } = await ann.ask({ op: "create", path });
    const range = { path: what === "the folder" ? path : child, scope: "tree", since, until };
    expect(codeOf(await ann.ask({ op: "undo", ...range }))).toBeUndefined();
    expect(await next()).toMatchObject({ path: `${path}/n-0000000002` });
  },
);
