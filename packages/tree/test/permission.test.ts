/** A caller needs the grant of the ACL and of the rules, and only rules hide a znode. */
import { textValue, type Value } from "@copse/protocol";
import { expect, it } from "vitest";
import { aclOf, type Caller, nobody } from "../src/access/acl.ts";
import {
  isAdmin,
  isRootOpen,
  isShown,
  type PermissionSources,
  permits,
} from "../src/access/permission.ts";
import { Rules } from "../src/access/rules.ts";
import { documentOf, type RulesDocument } from "../src/access/rules-document.ts";

const whom = {
  world: { scheme: "world", id: "anyone" },
  ann: { scheme: "digest", id: "ann:p" },
  bob: { scheme: "digest", id: "bob:p" },
};
type Grantee = keyof typeof whom;
const ann: Caller = { identities: [whom.ann], address: "" };

/** The root's ACL grants the permission to one grantee, and the rules, if any, to another. */
function granting(perm: string, byAcl: Grantee, byRules: Grantee | null): PermissionSources {
  const itemsFor = (grantee: Grantee) => [{ ...whom[grantee], perms: [perm] }];
  const root = { acl: aclOf(itemsFor(byAcl)) };
  if (byRules === null) return { root, rules: null };
  const text = JSON.stringify({
    version: 1,
    otherwise: "deny",
    rules: [{ path: "/", allow: itemsFor(byRules) }],
  });
  return { root, rules: new Rules(documentOf(textValue(text, 1e6) as Value) as RulesDocument) };
}

const grantees = ["world", "ann", "bob"] as const;
const cases = grantees.flatMap((byAcl) =>
  [null, ...grantees].map((byRules) => ({ byAcl, byRules })),
);

it.each(cases)("the ACL grants to $byAcl, and the rules to $byRules", ({ byAcl, byRules }) => {
  const isGranted = byAcl !== "bob" && byRules !== "bob";
  const reading = granting("read", byAcl, byRules);
  expect(permits(reading, "read", "/", reading.root.acl, ann)).toBe(isGranted);
  expect([isShown(reading, "/", ann, true), isAdmin(reading, ann, true)]).toEqual([
    byRules !== "bob",
    false,
  ]);
  const administering = granting("admin", byAcl, byRules);
  for (const isWorldAdmin of [true, false]) {
    const expected = isGranted && (isWorldAdmin || byAcl === "ann" || byRules === "ann");
    expect(isAdmin(administering, ann, isWorldAdmin)).toBe(expected);
    expect(isShown(administering, "/copse/rules", ann, isWorldAdmin)).toBe(expected);
  }
  expect(
    isAdmin(administering, { ...nobody, identities: [{ scheme: "super", id: "" }] }, false),
  ).toBe(true);
});

it("the root is open if an anonymous client may create, delete or administer there", () => {
  const perms = ["read", "write", "create", "delete", "admin"];
  const openBy = (byRules: Grantee): string[] =>
    perms.filter((perm) => isRootOpen(granting(perm, "world", byRules)));
  expect([openBy("world"), openBy("ann")]).toEqual([["create", "delete", "admin"], []]);
});
