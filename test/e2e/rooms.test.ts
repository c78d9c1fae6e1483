/** A presence room is stored with a TTL, but what it was given is as safe as in any other znode. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { history } from "@copse/client/history";
import { carrySubtree, writeSubtree } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { presence } from "@copse/recipes/presence";
import { TestEnsemble } from "@copse/testing";
import { afterEach, expect, it, vi } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { command, freePort, killAll, Process, serve } from "../support/processes.ts";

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

it("[O6] a room is persistent while a member is held at format 19", async () => {
  const hub = await serve(temporaryFolder("rooms"), await freePort(), "--hold-format", "19");
  const copse = await connect(hub.url);
  await (await presence(copse, "/p/a", { user: 1 })).close();
  expect((await copse.get("/p/a")).stat.ttl).toBeUndefined();
  await copse.close();
});

it("[O6] a visitor whom the rules allow only ephemerals joins rooms, but is offered none", async () => {
  const { copse } = await withRoom();
  const allow = [{ scheme: "world", id: "anyone", perms: ["read", "create", "delete"] }];
  const rules = [{ path: "/p/**", ephemeral: true, allow }];
  await copse.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "allow", rules }));
  await (await presence(copse, "/p/a", { user: 1 })).close();
  await expect(presence(copse, "/p/b", { user: 1 })).rejects.toMatchObject({ code: "NO_AUTH" });
  const { roomTtl } = await copse.calls.read({ op: "whoami", rooms: true, path: "/p/b" }, {});
  expect(roomTtl).toBeUndefined();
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
  for (const name of ["given", "empty"])
    await (await presence(copse, `/p/${name}`, { user: 1 })).close();
  await hub.advance(600);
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
  const creates = vi.spyOn(copse, "create");
  await presence(copse, "/p/a", { id: "ann", user: 1 });
  expect(creates.mock.calls.map(([path]) => path)).toEqual([
    "/p/a/ann",
    expect.stringMatching(/^\/p\/a\/.{12}$/),
  ]);
});

it("a znode with another TTL is not restored into a room", async () => {
  const { copse } = await withRoom();
  const plan = planRestore(copse, "/p/a", [{ path: ".", data: "brief", kind: { ttl: 5_000 } }]);
  await expect(plan).rejects.toThrow("another kind");
});

it("[O6] a hub that is held at format 19 reaps only empty rooms, in a format that 0.9 reads", async () => {
  const folder = temporaryFolder("rooms");
  const [data, config] = [join(folder, "data"), join(folder, "settings.json")];
  writeFileSync(config, JSON.stringify({ holdFormat: 19, reapMs: 300 }));
  const hub = await serve(data, await freePort(), "--config", config);
  const copse = await connect(hub.url);
  await copse.multi([
    { op: "create", path: "/given", data: "title", ttl: 997 },
    { op: "create", path: "/given/guest" },
    { op: "create", path: "/empty", ttl: 997 },
    { op: "create", path: "/empty/guest" },
  ]);
  for (const room of ["/given", "/empty"]) await copse.delete(`${room}/guest`);
  await expect.poll(() => copse.exists("/empty")).toBeNull();
  expect((await copse.get("/given")).data).toBe("title");
  await copse.close();
  await hub.process.kill9();
  const log = new Process(process.execPath, [command, "log", data]);
  await log.exited;
  expect(log.out).toContain('"kind":"reap"');
  expect(log.out).not.toContain('"format":20');
});
