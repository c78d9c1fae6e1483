/** What the page says before an undo, from the history of a simulated hub. */
// @module-tag ci

import { history } from "@copse/client/history";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { planUndo } from "../src/changes/reversals.ts";

const path = "/app";
const acl = [{ scheme: "world", id: "anyone", perms: ["read", "write", "admin"] }] as const;

it.each(["never", "with the data", "later"])("tells of an ACL that changed %s", async (when) => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/copse/history/app", "{}", { parents: true });
  await copse.create(path, "one");
  const narrowing = { op: "setAcl", path, acl } as const;
  await copse.multi([
    { op: "set", path, data: "two" },
    ...(when === "with the data" ? [narrowing] : []),
  ]);
  const { changes } = await history(copse, path, { limit: 1 });
  if (when === "later") await copse.multi([{ op: "set", path, data: "three" }, narrowing]);
  const { note, action } = await planUndo(copse, changes);
  await action!.run("a mistake");
  expect((await copse.getAcl(path)).acl[0]!.perms).toContain("delete");
  expect(String(note).includes("ACL")).toBe(when !== "never");
  await copse.close();
});
