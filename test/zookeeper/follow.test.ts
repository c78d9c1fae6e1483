/** `import --follow`, with another hub's port for ZooKeeper clients as its source. */
// @module-tag ci

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { startHub } from "../support/hub.ts";
import { command, killAll, Process } from "../support/processes.ts";
import { hubWith } from "./secured.ts";

afterEach(killAll);

it("neither overwrites nor deletes a znode that --conflict has skipped", async () => {
  const [[source, port], target] = await Promise.all([hubWith(), startHub()]);
  const [from, to] = await Promise.all([connect(source.url), connect(target.url)]);
  for (const name of "abc") await from.create(`/app/${name}`, "theirs", { parents: true });
  for (const name of "ab") await to.create(`/app/${name}`, "ours", { parents: true });
  const line = `import /app --from zookeeper://127.0.0.1:${port}/app --conflict skip --follow --url ${target.url}`;
  const following = new Process(process.execPath, [command, ...line.split(" ")]);
  await following.printed(/following the changes/);
  await Promise.all([from.set("/app/a", "new"), from.delete("/app/b"), from.set("/app/c", "new")]);
  following.child.kill("SIGINT");
  expect(await following.exited, following.err).toBe(0);
  const all = await Promise.all([..."abc"].map((name) => to.get(`/app/${name}`)));
  expect(all.map(({ data }) => data)).toEqual(["ours", "ours", "new"]);
  await Promise.all([from.close(), to.close()]);
  await target.destroy();
});

it("keeps the znodes that existed when the source deletes its top", async () => {
  const [[source, port], target] = await Promise.all([hubWith(), startHub()]);
  const [from, to] = await Promise.all([connect(source.url), connect(target.url)]);
  await from.create("/app/theirs", "1", { parents: true });
  await to.create("/app/ours", "1", { parents: true });
  const line = `import /app --from zookeeper://127.0.0.1:${port}/app --conflict skip --follow --url ${target.url}`;
  const following = new Process(process.execPath, [command, ...line.split(" ")]);
  await following.printed(/following the changes/);
  await from.delete("/app", { recursive: true });
  following.child.kill("SIGINT");
  expect(await following.exited, following.err).toBe(0);
  expect((await to.children("/app")).children).toEqual(["ours"]);
  await Promise.all([from.close(), to.close()]);
  await target.destroy();
});

it("keeps the hub's own znode when the source deletes its parent", async () => {
  const [[source, port], target] = await Promise.all([hubWith(), startHub()]);
  const [from, to] = await Promise.all([connect(source.url), connect(target.url)]);
  for (const name of "ab") await from.create(`/app/${name}/theirs`, "1", { parents: true });
  await to.create("/app/a/ours", "1", { parents: true });
  const line = `import /app --from zookeeper://127.0.0.1:${port}/app --conflict overwrite --follow --url ${target.url}`;
  const following = new Process(process.execPath, [command, ...line.split(" ")]);
  await following.printed(/following the changes/);
  await from.delete("/app", { recursive: true });
  following.child.kill("SIGINT");
  expect(await following.exited, following.err).toBe(0);
  expect((await to.children("/app")).children).toEqual(["a"]);
  expect((await to.children("/app/a")).children).toEqual(["ours"]);
  await Promise.all([from.close(), to.close()]);
  await target.destroy();
});

it("refuses a later znode whose digests the source hides", async () => {
  const [[source, port], target] = await Promise.all([hubWith(), startHub()]);
  const [from, to] = await Promise.all([connect(source.url), connect(target.url)]);
  await from.create("/app");
  const line = `import /app --from zookeeper://127.0.0.1:${port}/app --conflict overwrite --follow --url ${target.url}`;
  const following = new Process(process.execPath, [command, ...line.split(" ")]);
  await following.printed(/following the changes/);
  await from.create("/app/ann", "1", {
    acl: [
      { scheme: "world", id: "anyone", perms: ["read"] },
      { scheme: "digest", id: `ann:${"A".repeat(27)}=`, perms: ["admin"] },
    ],
  });
  following.child.kill("SIGINT");
  expect([await following.exited, following.err]).toEqual([
    1,
    expect.stringContaining("ZOOKEEPER_AUTH=ann:"),
  ]);
  await Promise.all([from.close(), to.close()]);
  await target.destroy();
});
