/** `lockHolder` names the holder of a lock, and changes nothing. */
import type { AclItem } from "@copse/client";
import { lock, lockHolder } from "@copse/recipes/lock";
import { testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { quiet } from "../../support/recipe-clients.ts";

const anyone = { scheme: "world", id: "anyone" } as const;
const blind: AclItem[] = [{ perms: ["create", "delete"], ...anyone }];

it.each([
  ["copse", "curator"],
  ["curator", "copse"],
] as const)("E9: it follows a lock from the naming %s to %s", async (first, second) => {
  const hub = await testEnsemble();
  const [copse, asking] = [await hub.connect(), await hub.connect({ readOnly: true })];
  expect(await lockHolder(asking, "/locks/a")).toBeNull();
  const held = await lock(copse, "/locks/a", { naming: first, data: "ann" });
  const next = lock(copse, "/locks/a", { naming: second });
  await quiet([copse]);
  const { zxid } = hub.member().tree;
  const holder = await lockHolder(asking, "/locks/a");
  expect(holder).toEqual({ token: held.token, data: "ann", waiters: 1 });
  expect(hub.member().tree.zxid).toBe(zxid);
  await held.close();
  const { token, close } = await next;
  expect(await lockHolder(asking, "/locks/a")).toEqual({ token, data: null, waiters: 0 });
  await close();
  expect(await lockHolder(asking, "/locks/a")).toBeNull();
});

it("a path is not held because of the locks below it, whatever their names are", async () => {
  const copse = await (await testEnsemble()).connect();
  for (const key of ["42", "lock-0000000000"]) await lock(copse, `/locks/user/${key}`);
  expect(await lockHolder(copse, "/locks/user")).toBeNull();
  const { token } = await lock(copse, "/locks/user");
  expect(await lockHolder(copse, "/locks/user")).toEqual({ token, data: null, waiters: 0 });
});

it("it answers while the lock changes hands all the time", async () => {
  const hub = await testEnsemble();
  const [copse, asking] = [await hub.connect(), await hub.connect()];
  const dataByToken = new Map<number, string>();
  const turns = Array.from({ length: 30 }, async (_, at) => {
    const held = await lock(copse, "/locks/busy", { data: `${at}` });
    dataByToken.set(held.token, `${at}`);
    await held.close();
  });
  const answers = [];
  while (dataByToken.size < turns.length) answers.push(await lockHolder(asking, "/locks/busy"));
  const holders = answers.filter((holder) => holder !== null);
  expect(holders.length).toBeGreaterThan(1);
  for (const { token, data } of holders) expect(data).toBe(dataByToken.get(token));
});

it.each(["the folder", "the holder"])(
  "it names the permission if an ACL hides %s",
  async (what) => {
    const copse = await (await testEnsemble()).connect();
    const held = await lock(copse, "/locks/a");
    await copse.setAcl(what === "the folder" ? "/locks/a" : held.path, blind);
    await expect(lockHolder(copse, "/locks/a")).rejects.toThrow(/NO_AUTH.*permission to read/);
  },
);

it.each(["/other/**", "/locks/a"])("it doesn't say null if rules show only %s", async (path) => {
  const copse = await (await testEnsemble()).connect();
  await lock(copse, "/locks/a");
  const rules = [
    { path, allow: [{ perms: ["read"], ...anyone }] },
    { path: "/", allow: [{ perms: ["admin"], ...anyone }] },
  ];
  await copse.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
  await expect(lockHolder(copse, "/locks/a")).rejects.toThrow(/NO_AUTH.*permission to read/);
});

it("it rejects a bad path, and a closed client", async () => {
  const copse = await (await testEnsemble()).connect();
  await expect(lockHolder(copse, "locks")).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
  await copse.close();
  await expect(lockHolder(copse, "/locks")).rejects.toMatchObject({ code: "CLOSED" });
});
