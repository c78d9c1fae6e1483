// @module-tag ci

import { history } from "@copse/client/history";
import { carrySubtree, writeSubtree } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { presence } from "@copse/recipes/presence";
import { TestEnsemble } from "@copse/testing";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { startHub } from "../../support/hub.ts";
import { killAll } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { reloaded } from "../../support/reloaded.ts";

afterEach(killAll);

async function withRoom() {
  const hub = new TestEnsemble({ reapMs: 500 });
  const copse = await hub.connect();
  await (await presence(copse, "/p/a", { user: 1 })).close();
  await copse.set("/p/a", "title");
  return { hub, copse };
}

it("the copy of a room keeps its data, and other TTLs still end", async () => {
  const { hub, copse } = await withRoom();
  await copse.create("/p/brief", "owner", { ttl: 997 });
  await writeSubtree(copse, "/copy", (await carrySubtree(copse, "/p")).znodes);
  await hub.advance(5_000);
  expect((await copse.children("/copy")).children).toEqual(["a"]);
});

it("a persistent znode of an export or a folder is restored into a room", async () => {
  const { copse } = await withRoom();
  const plan = await planRestore(copse, "/p/a", [{ path: ".", data: "earlier" }]);
  await restoreSubtree(copse, "/p/a", plan);
  expect((await copse.get("/p/a")).data).toBe("earlier");
});

it("[O6] a room keeps the history that its folder has", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/copse/history/docs", "{}", { parents: true });
  await (await presence(copse, "/docs/a", { user: 1 })).close();
  for (const data of ["first", "second"]) await copse.set("/docs/a", data);
  expect((await history(copse, "/docs/a")).changes[0]?.was?.data).toBe("first");
});

it("[O6] a history that begins later covers a room, and keeps it", async () => {
  const { hub, copse } = await withRoom();
  await copse.create("/copse/history/p", "{}", { parents: true });
  await copse.set("/p/a", null);
  await hub.advance(5_000);
  expect((await history(copse, "/p/a")).changes[0]?.was?.data).toBe("title");
  expect(await copse.exists("/p/a")).not.toBeNull();
});

it("[O6] a room has the stat of a persistent znode, so older commands export it as one", async () => {
  const { copse } = await withRoom();
  const fieldsOf = async (path: string) => Object.keys((await copse.get(path)).stat);
  expect(await fieldsOf("/p/a")).toEqual(await fieldsOf("/p"));
});

it("a room stays with keepRoom, and a program's own TTL folder ends with its data", async () => {
  const { hub, copse } = await withRoom();
  await copse.create("/p/own", "owner", { ttl: 997 });
  for (const name of ["kept", "own", "usual"])
    await (await presence(copse, `/p/${name}`, { user: 1, keepRoom: name === "kept" })).close();
  await hub.advance(5_000);
  expect((await copse.children("/p")).children).toEqual(["a", "kept"]);
});

it.each([
  { data: "" },
  { ttl: 5 },
  { ephemeral: true },
  { sequential: true },
  { container: true },
  { counter: 0 },
  { acl: [{ scheme: "world", id: "anyone", perms: ["read"] }] },
  { path: "/copse/history/a", parents: true },
  { path: "/copse/rules" },
])("[O6] a room excludes %j", async (other) => {
  const copse = await new TestEnsemble().connect();
  const created = copse.calls.write({ op: "create", path: "/a", room: true, ...other }, {});
  await expect(created).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
});

it("[O6] a visitor whom the rules allow only ephemerals joins rooms, but creates none", async () => {
  const { copse } = await withRoom();
  const allow = [{ scheme: "world", id: "anyone", perms: ["read", "create", "delete"] }];
  const rules = [{ path: "/p/**", ephemeral: true, allow }];
  await copse.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "allow", rules }));
  await (await presence(copse, "/p/a", { user: 1 })).close();
  await expect(presence(copse, "/p/b", { user: 1 })).rejects.toMatchObject({ code: "NO_AUTH" });
  expect(await copse.exists("/p/b")).toBeNull();
});

it("[O6] a room keeps an ACL that was still on its way when the leader found the room empty", async () => {
  let isLate = false;
  const sent = (_from: unknown, _to: string, message: unknown) => {
    if (!isLate || !JSON.stringify(message).includes("setAcl")) return;
    isLate = false;
    hub.freeze(600);
  };
  const watcher = { turned() {}, toServer() {}, toClient() {}, sent };
  const hub = new TestEnsemble({ members: 3, reapMs: 100, watcher });
  await hub.elected();
  const leader = hub.leader!;
  const copse = await hub.connect({ member: leader });
  await hub.advance(1_000);
  for (const name of ["empty", "given"])
    await (await presence(copse, `/p/${name}`, { user: 1 })).close();
  isLate = true;
  const given = copse.setAcl("/p/given", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  await hub.until(given);
  expect(isLate).toBe(false);
  await hub.advance(5_000);
  expect((await copse.children("/p")).children).toEqual(["given"]);
});

it("a second tab of a participant does not try to create the room", async () => {
  const { copse } = await withRoom();
  await presence(copse, "/p/a", { id: "ann", user: 1 });
  const creates = vi.spyOn(copse.calls, "write");
  await presence(copse, "/p/a", { id: "ann", user: 1 });
  expect(creates.mock.calls.map(([request]) => (request as { path?: string }).path)).toEqual([
    "/p/a/ann",
    expect.stringMatching(/^\/p\/a\/.{12}$/),
  ]);
});

it("a znode with another TTL is not restored into a room", async () => {
  const { copse } = await withRoom();
  const plan = planRestore(copse, "/p/a", [{ path: ".", data: "brief", kind: { ttl: 5_000 } }]);
  await expect(plan).rejects.toThrow("another kind");
});

it("[O6] a snapshot keeps its rooms, also one without a visit, which goes after five minutes", async () => {
  const { hub, copse } = await withRoom();
  await copse.calls.write({ op: "create", path: "/p/unused", room: true }, {});
  await hub.advance(290_000);
  expect(reloaded(hub.member().tree).rooms).toBe(2);
  await hub.advance(20_000);
  expect((await copse.children("/p")).children).toEqual(["a"]);
});

it("[O6] an empty room is deleted below a policy that keeps no versions", async () => {
  const { hub, copse } = await withRoom();
  await copse.create("/copse/history/p", '{"versions":0}', { parents: true });
  await (await presence(copse, "/p/empty", { user: 1 })).close();
  await hub.advance(5_000);
  expect((await copse.children("/p")).children).toEqual(["a"]);
});

it("[L3] the create of a room turns on no notices of queues", async () => {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const [page, other] = [await RawClient.connect(hub.url), await RawClient.connect(hub.url)];
  await page.ask({ op: "create", path: "/room", room: true });
  const place = { path: "/lock/lock-", ephemeral: true, sequential: true, parents: true };
  const { path } = await page.ask({ op: "create", ...place });
  expect(await other.ask({ op: "delete", path })).not.toHaveProperty("error");
  await page.ask({ op: "sync" });
  expect(page.events).toEqual([]);
});
