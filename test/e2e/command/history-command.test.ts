/** [V16] [V17] The history from the command line and through the client. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect, type Znode } from "@copse/client";
import { asOf, history, restore, undo } from "@copse/client/history";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, type ServedHub, serve, until } from "../../support/processes.ts";

let hub: ServedHub;
const run = (...args: string[]): ReturnType<typeof copse> => copse(hub.url, ...args);

beforeAll(async () => {
  hub = await serve(
    temporaryFolder("history"),
    await freePort(),
    "--log-level",
    "error",
    "--first-history",
    "/config",
  );
});
afterAll(killAll);

it("lists changes with their reasons, shows them, and restores old data", async () => {
  expect(await run("history", "on", "/config", "--versions", "5")).toMatchObject({ code: 0 });
  await run("create", "/config", '{"theme":"dark"}', "--why", "the first");
  await run("set", "/config", "oops", "--force");
  const { out } = await run("history", "/config");
  const lines = out.trimEnd().split("\n").slice(1);
  expect(lines.map((line) => line.split(/ {2,}/)[2])).toEqual(["changed", "created"]);
  expect(lines[1]).toMatch(/\/config +v0 +copse command +the first$/);
  const shown = await run("diff", "/config");
  expect(shown.out).toContain('-   "theme": "dark"\n');
  expect(shown.out).toContain("+ oops\n");
  const [zxid = ""] = lines[0]!.split(" ");
  expect((await run("undo", zxid, "--dry-run")).out).toContain("would revert 1 znode");
  expect((await run("get", "/config")).out).toBe("oops\n");
  expect(await run("undo", zxid, "--why", "it broke the page")).toMatchObject({ code: 0 });
  expect((await run("get", "/config")).out).toBe('{"theme":"dark"}\n');
  expect(await run("restore", "/config", "--at", "v1")).toMatchObject({ code: 0 });
  expect((await run("get", "/config")).out).toBe("oops\n");
  const changes = (await run("-o", "json", "history", "/config")).out.trimEnd().split("\n");
  expect(changes.map((line) => JSON.parse(line).op)).toEqual(["undo", "undo", "set", "create"]);
  expect(await run("undo", "999999")).toMatchObject({
    code: 3,
    err: expect.stringContaining("NO_HISTORY"),
  });
  expect(await run("history", "/none")).toMatchObject({ code: 3 });
  expect(await run("restore", "/config", "--at", "soon")).toMatchObject({ code: 2 });
});

it("says why there is nothing to restore where no history is kept", async () => {
  await run("create", "/plain", "1");
  await run("set", "/plain", "2");
  const err = expect.stringContaining(
    "no history is kept here; to keep one: copse history on /plain",
  );
  expect(await run("restore", "/plain", "--at", "v0")).toMatchObject({ code: 2, err });
  expect(await run("restore", "/plain", "--at", "10m")).toMatchObject({ code: 3, err });
  expect(await run("diff", "/plain")).toMatchObject({ code: 3, err });
  await run("history", "on", "/plain");
  expect((await run("restore", "/plain", "--at", "v0")).err).toContain("lists what is kept");
  expect((await run("restore", "/plain", "--at", "10m")).err).toMatch(/are not kept\n$/);
});

it("names the child whose history is too short to restore its subtree", async () => {
  await run("history", "on", "/deep", "--versions", "2");
  await using client = await connect(hub.url);
  const { stat } = await client.create("/deep/child", "0", { parents: true });
  for (const data of "123") await client.set("/deep/child", data);
  const { err } = await run("restore", "/deep", "--tree", "--at", `${stat.mzxid}`);
  expect(err).toContain("because the history of /deep/child is shorter");
});

it("reports NO_HISTORY also to a client that may not ask for the cause", async () => {
  const client = await connect(hub.url);
  await client.create("/readable", "1", {
    acl: [{ scheme: "world", id: "anyone", perms: ["read"] }],
  });
  await client.close();
  const err = expect.stringContaining("NO_HISTORY");
  expect(await run("diff", "/readable", "--tree")).toMatchObject({ code: 3, err });
});

it("writes the reason of an operator's command to the audit log", async () => {
  const file = join(temporaryFolder("reasons"), "audit");
  const { url } = await serve(temporaryFolder("reasons"), await freePort(), "--audit-file", file);
  const hubPeer = ["--hub-peer", `127.0.0.1:${await freePort()}`];
  const commands = [
    ["time", "step"],
    ["lock", "/lock", "--", "true"],
    ["member", "add", "2", "--observer", "--peer", `127.0.0.1:${await freePort()}`, ...hubPeer],
    ["member", "remove", "2"],
  ];
  for (const words of commands) {
    const why = `because of ${words[0]} ${words[1]}`;
    expect(await copse(url, ...words.toSpliced(2, 0, "--why", why))).toMatchObject({ code: 0 });
    await expect.poll(() => readFileSync(file, "utf8"), { timeout: 10_000 }).toContain(why);
  }
});

it("accepts a path without its first slash, as other commands do", { tags: "full" }, async () => {
  for (const path of ["plain", "/plain"]) {
    expect(await run("history", "on", path)).toMatchObject({
      code: 0,
      out: "/plain has a history\n",
    });
    await run("set", path, path, "--create");
    expect((await run("history", path)).out).toContain("  /plain  ");
    expect(await run("history", "off", path)).toMatchObject({ code: 0 });
  }
  expect(await run("history", "on")).toMatchObject({ code: 2 });
});

it("gives a former state also while others write, and of large bytes", async () => {
  const [client, other] = [await connect(hub.url), await connect(hub.url)];
  await run("history", "on", "/busy");
  const bytes = new Uint8Array(500_000).fill(255);
  await client.create("/busy", bytes);
  await client.create("/busy/a", "then");
  await client.create("/busy/b", "there");
  const { zxid } = client;
  const get = client.get.bind(client);
  const late = async (path: string): Promise<Znode> => {
    if (path === "/busy/a") await other.set(path, "later");
    return get(path);
  };
  const getAcl = client.getAcl.bind(client);
  const gone = async (path: string): ReturnType<typeof getAcl> => {
    if (path === "/busy/b") await other.delete(path);
    return getAcl(path);
  };
  Object.assign(client, { get: late, getAcl: gone });
  const found = await asOf(client, "/busy", zxid, { scope: "tree" });
  expect(found.get("/busy/a")?.data).toBe("then");
  expect(found.get("/busy/b")?.data).toBe("there");
  expect(Buffer.from(found.get("/busy")!.data64!, "base64").equals(bytes)).toBe(true);
  for (const one of [client, other]) await one.close();
});

it("keeps the schemas of a policy when its limits change", async () => {
  const client = await connect(hub.url);
  const schema = { a: { type: "number" } };
  await client.create("/copse/history/typed", JSON.stringify({ schema }), { parents: true });
  expect(await run("history", "on", "/typed", "--versions", "7")).toMatchObject({ code: 0 });
  const { data } = await client.get("/copse/history/typed");
  expect(JSON.parse(data!)).toEqual({ versions: 7, schema });
  expect(await run("create", "/typed/a", "text", "--parents")).toMatchObject({
    code: 1,
    err: expect.stringContaining("SCHEMA: the data is not JSON"),
  });
  await client.close();
});

it("restores a subtree to a time", async () => {
  const client = await connect(hub.url);
  // The hub's time only follows the wall clock, so it can differ from `Date.now()` (T1).
  const hubTime = async () => (await client.stats()).time;
  const early = new Date(await hubTime());
  await until(async () => (await hubTime()) > early.getTime() + 1);
  await run("history", "on", "/app");
  await client.create("/app/a", "1", { parents: true });
  const { stat } = await client.create("/app/b", "1");
  const { zxid } = client;
  await until(async () => (await hubTime()) > stat.ctime);
  await client.set("/app/a", "2", { why: "more" });
  await client.delete("/app/b");
  await client.create("/app/c", "new");
  const before = await asOf(client, "/app", zxid, { scope: "tree" });
  expect([...before].map(([path, { data }]) => [path, data]).sort()).toEqual([
    ["/app", undefined],
    ["/app/a", "1"],
    ["/app/b", "1"],
  ]);
  expect(await asOf(client, "/app", new Date(stat.ctime), { scope: "tree" })).toEqual(before);
  expect((await asOf(client, "/app/a", new Date(await hubTime()))).get("/app/a")?.data).toBe("2");
  for (const when of [early, new Date(0)])
    await expect(asOf(client, "/app", when)).rejects.toMatchObject({ code: "NO_HISTORY" });
  expect(await restore(client, "/app", zxid, { scope: "tree", dryRun: true })).toMatchObject({
    znodes: 0,
  });
  expect(await restore(client, "/app", zxid, { scope: "tree" })).toMatchObject({ znodes: 3 });
  expect((await client.children("/app")).children).toEqual(["a", "b"]);
  const [newest] = (await history(client, "/app/a")).changes;
  expect(await undo(client, newest!.zxid, { path: "/app" })).toMatchObject({ znodes: 3 });
  expect((await client.get("/app/a")).data).toBe("2");
  await client.close();
});

it("restores the state of a line from the time that the line shows", async () => {
  const client = await connect(hub.url);
  await run("history", "on", "/timed");
  let { stat } = await client.create("/timed", "0");
  // At least two of them are in one second.
  for (const data of ["1", "2"]) {
    await until(async () => (await client.stats()).time > stat.mtime + 1);
    stat = await client.set("/timed", data);
  }
  // Later writes must not be in the second of the last line.
  await until(async () => (await client.stats()).time > stat.mtime + 1_000);
  const lines = (await run("history", "/timed")).out.trimEnd().split("\n").slice(1).reverse();
  const times = lines.map((line) => line.split(/ {2,}/)[1]!);
  expect(times[2]).toMatch(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/);
  for (const [data, time] of times.entries()) {
    expect(await run("restore", "/timed", "--at", time)).toMatchObject({ code: 0 });
    expect((await client.get("/timed")).data).toBe(`${data}`);
  }
  await client.close();
});

it("changes only the named settings, and keeps the schemas without a history", async () => {
  const client = await connect(hub.url);
  const policyOf = async (path: string): Promise<unknown> =>
    JSON.parse((await client.get(`/copse/history${path}`)).data!);
  const count = async (): Promise<number> => (await history(client, "/kept/a")).changes.length;
  await run("history", "on", "/kept", "--versions", "500");
  await client.create("/kept/a", "0", { parents: true });
  await Promise.all(Array.from({ length: 149 }, (_, at) => client.set("/kept/a", `${at + 1}`)));
  await run("history", "on", "/kept", "--bytes", "50000000");
  // A new policy begins with the limits that applied before.
  await run("history", "on", "/kept/a");
  expect(await run("history", "on", "/kept/a", "--versions", "")).toMatchObject({ code: 2 });
  const limits = { versions: 500, bytes: 50_000_000 };
  expect([await count(), await policyOf("/kept/a")]).toEqual([150, limits]);
  // The policy above it must not take over.
  await run("history", "off", "/kept/a");
  expect(await count()).toBe(0);

  const schema = { b: { type: "number" } };
  await client.set("/copse/history/kept", JSON.stringify({ schema }));
  await client.create("/kept/b", "1");
  expect(await run("history", "off", "/kept")).toMatchObject({
    code: 0,
    err: expect.stringContaining("its schemas still apply"),
  });
  await expect(client.set("/kept/b", '"x"')).rejects.toMatchObject({ code: "SCHEMA" });
  expect((await run("history", "/kept/b")).err).toContain("no history is kept here");
  const { mzxid } = await client.set("/kept/b", "2");
  await client.set("/kept/b", "3");
  expect(await run("restore", "/kept/b", "--at", `${mzxid}`)).toMatchObject({ code: 3 });
  await run("history", "on", "/kept");
  expect(await policyOf("/kept")).toEqual({ schema });
  await client.close();
});

it("claims no past as complete where no versions are kept", async () => {
  const client = await connect(hub.url);
  await client.create("/copse/history/unkept", '{"versions":0}', { parents: true });
  await client.create("/unkept", "old");
  const { time } = await history(client, "/unkept");
  await until(async () => (await client.set("/unkept", "new")).mtime > time);
  const { mzxid } = await client.set("/unkept", "new");
  const page = await client.calls.read({ op: "history", path: "/unkept", sinceTime: time }, {});
  expect(page.complete).toBeGreaterThanOrEqual(mzxid);
  expect(page.since).toBeNull();
  await client.close();
});

describe("a moment", () => {
  it("[V17] in the future is refused, and an ETag is a zxid", async () => {
    const ada = await connect(hub.url);
    await ada.create("/copse/history/when", "{}", { parents: true });
    await ada.create("/when", "1");
    const { headers } = await fetch(`${hub.url.replace("ws:", "http:")}/v1/znodes/when`, {
      method: "PUT",
      body: "2",
    });
    for (const at of ["1798300000", "2999-01-01"])
      expect(await run("restore", "/when", "--at", at)).toMatchObject({
        code: 2,
        err: expect.stringContaining("expected a zxid, a time such as"),
      });
    expect((await run("undo", headers.get("etag")!)).code).toBe(0);
    expect((await ada.get("/when")).data).toBe("1");
    await ada.close();
  });
});

it("diff --to alone shows the last change up to then", async () => {
  const client = await connect(hub.url);
  await client.create("/copse/history/upto", "{}", { parents: true });
  await client.create("/upto", "0");
  for (const data of "123") await client.set("/upto", data);
  await client.close();
  expect((await run("diff", "/upto", "--to", "v1")).out).toContain("- 0\n+ 1\n");
  expect((await run("diff", "/upto", "--to", "0s")).out).toContain("- 2\n+ 3\n");
});

it("history off refuses to delete only some changes", async () => {
  await run("history", "on", "/filtered");
  expect((await run("history", "off", "/filtered", "--contains", "secret")).code).toBe(2);
  expect((await run("history", "off", "/filtered")).code).toBe(0);
});
