/** Subtrees are copied whole, and as the hub has them. */
import * as subtree from "@copse/client/subtree";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

it("a late conflict or oversized data lets writeSubtree write nothing", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/top/2599", "", { parents: true });
  const many = Array.from({ length: 2_600 }, (_, at) => ({ path: `${at}`, data: "" }));
  await expect(subtree.writeSubtree(copse, "/top", many)).rejects.toThrow("NODE_EXISTS");
  const large = [...many.slice(0, 250), { path: "2599", data: "x".repeat(1_100_000) }];
  const write = (conflict: subtree.Conflict) =>
    subtree.writeSubtree(copse, "/top", large, { conflict });
  await expect(write("overwrite")).rejects.toThrow("TOO_LARGE");
  expect(await copse.count("/top")).toBe(1);
  expect(await write("skip")).toEqual({ written: 250, skipped: 1 });
});

it("a late refusal lets writeSubtree write nothing, also below a missing parent", async () => {
  const copse = await new TestEnsemble().connect();
  const acl = [{ scheme: "world", id: "anyone", perms: ["read"] }] as const;
  const znodes = [
    { path: ".", data: "" },
    { path: "closed", data: "", kind: { acl } },
    ...Array.from({ length: 300 }, (_, at) => ({ path: `${at}`, data: "" })),
    { path: "closed/child", data: "" },
  ];
  await expect(subtree.writeSubtree(copse, "/missing/top", znodes)).rejects.toThrow("NO_AUTH");
  expect(await copse.exists("/missing")).toBeNull();
});

it("readSubtree waits for the hub, also if the client follows that tree", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const other = await hub.connect();
  copse.changes("/a", { scope: "tree" });
  await copse.create("/a", "old");
  hub.cutOff(copse);
  await other.set("/a", "new");
  const read = subtree.readSubtree(copse, "/a");
  hub.heal();
  expect(await hub.until(read)).toMatchObject([{ data: "new" }]);
});

it("a subtree with a new ACL is not the same", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/a");
  const read = async () => (await subtree.carrySubtree(copse, "/a")).znodes;
  const before = await read();
  expect(subtree.isSameSubtree(before, await read())).toBe(true);
  await copse.setAcl("/a", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  expect(subtree.isSameSubtree(before, await read())).toBe(false);
});

it("a plan counts no ephemerals", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/a/b", "", { parents: true, ephemeral: true });
  const { znodes } = await subtree.carrySubtree(copse, "/a", { ephemerals: true });
  expect((await subtree.planSubtree(copse, "/copy", znodes)).created).toBe(1);
});

it.each([
  ["above", "/copse/history", { "top/*": { type: "number" } }],
  ["below", "/copse/history/top/599", { ".": { type: "number" } }],
])(
  "a late misfit of a schema %s lets writeSubtree write nothing",
  { tags: "ci" },
  async (_, policy, schema) => {
    const copse = await new TestEnsemble().connect();
    const data = JSON.stringify({ schema });
    await ((await copse.exists(policy))
      ? copse.set(policy, data)
      : copse.create(policy, data, { parents: true }));
    // With so much data, the first trial has none.
    const fitting = Array.from({ length: 599 }, (_, at) => ({
      path: `${at}`,
      data: "1".padEnd(200),
    }));
    const write = (last: string, dryRun: boolean) =>
      subtree.writeSubtree(copse, "/top", [...fitting, { path: "599", data: last }], { dryRun });
    for (const dryRun of [true, false])
      await expect(write("true", dryRun)).rejects.toMatchObject({
        code: "SCHEMA",
        path: "/top/599",
      });
    await write("1", true);
    expect(await copse.exists("/top")).toBeNull();
    expect(await write("1", false)).toEqual({ written: 600, skipped: 0 });
  },
);
