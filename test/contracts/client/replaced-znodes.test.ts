/** A write that follows a read never hits another znode with the same path and version. */
import type { Copse } from "@copse/client";
import { carrySubtree, withAcls } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { lock } from "@copse/recipes/lock";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

async function replace(copse: Copse, path: string) {
  await copse.delete(path);
  await copse.create(path, "B");
}

it.each([0, 1, 16, 255, 256])(
  "update starts again, beside %i guards of its caller",
  async (count) => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const options = { guard: Array(count).fill((await lock(copse, "/l")).guard), initial: "" };
    await copse.create("/a", "A");
    const change = async (text: string) => {
      if (text === "A") await replace(copse, "/a");
      return `${text}+`;
    };
    expect((await hub.until(copse.update("/a", change, options))).value).toBe("B+");
  },
);

it("update creates a znode that has expired meanwhile", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/a", "A", { ttl: 1_000 });
  const updated = copse.update("/a", async (text = "none") => {
    await new Promise<void>((resolve) => hub.after(3_000, resolve));
    return `${text}+`;
  });
  expect((await hub.until(updated)).value).toBe("none+");
});

it.each(["/a", "/other"])("update fails at once if its caller's guard %s fails", async (path) => {
  const copse = await new TestEnsemble().connect();
  await Promise.all([copse.create("/a", "A"), copse.create("/other")]);
  const options = { guard: { path, czxid: (await copse.exists(path))!.czxid }, initial: "" };
  let calls = 0;
  const change = () => replace(copse, path).then(() => `${++calls}`);
  await expect(copse.update("/a", change, options)).rejects.toMatchObject({
    code: "GUARD_FAILED",
    path,
  });
  expect(calls).toBe(1);
});

it.each([1, 20])("a restore of %i znodes spares a znode that was replaced", async (count) => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/top");
  const { znodes } = await carrySubtree(copse, "/top");
  for (let at = 0; at < count; at++) await copse.create(`/top/${at}`, "A");
  const plan = await planRestore(copse, "/top", znodes);
  const { path } = plan.ops.at(-1)!;
  await replace(copse, path);
  await expect(restoreSubtree(copse, "/top", plan)).rejects.toMatchObject({
    code: "BAD_VERSION",
    path,
  });
  await restoreSubtree(copse, "/top", await planRestore(copse, "/top", znodes));
  expect(await copse.count("/top")).toBe(0);
});

it("a restore doesn't reuse the sequence numbers of ephemerals", async () => {
  const copse = await new TestEnsemble().connect();
  for (const ephemeral of [true, false, true])
    await copse.create("/top/n-", "", { parents: true, sequential: true, ephemeral });
  const { znodes } = await carrySubtree(copse, "/top", { ephemerals: true });
  const all = await withAcls(copse, "/top", znodes);
  await restoreSubtree(copse, "/copy", await planRestore(copse, "/copy", all, { counters: true }));
  expect((await copse.getAcl("/copy")).counter).toBe(3);
});

it("a restore continues the sequence numbers of a znode that exists", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/top");
  const znodes = [
    { path: ".", data: null, counter: 2 },
    { path: "n-0000000001", data: null },
  ];
  await restoreSubtree(copse, "/top", await planRestore(copse, "/top", znodes, { counters: true }));
  expect((await copse.create("/top/n-", "", { sequential: true })).path).toBe("/top/n-0000000002");
});

it("a restore says that its data is written, but that a sequence can't be continued", async () => {
  const copse = await new TestEnsemble().connect();
  const acl = [{ scheme: "world", id: "anyone", perms: ["read", "write", "create"] }] as const;
  await copse.create("/top", "old", { acl });
  const znodes = [{ path: ".", data: "new", counter: 3 }];
  const plan = await planRestore(copse, "/top", znodes, { counters: true });
  await expect(restoreSubtree(copse, "/top", plan)).rejects.toThrow("the data is restored, but");
  expect((await copse.get("/top")).data).toBe("new");
});

it.each([[[]], [["a"]]])(
  "a restore continues the sequence of a folder with the children %j, without phantom children",
  async (names) => {
    const copse = await new TestEnsemble().connect();
    await copse.create("/top");
    const children = names.map((path) => ({ path, data: null }));
    const znodes = [{ path: ".", data: null, counter: 20_000 }, ...children];
    await restoreSubtree(
      copse,
      "/top",
      await planRestore(copse, "/top", znodes, { counters: true }),
    );
    expect(await copse.exists("/top")).toMatchObject({ cversion: names.length });
    const { path } = await copse.create("/top/id-", "", { sequential: true });
    expect(path).toBe("/top/id-0000020000");
  },
);
