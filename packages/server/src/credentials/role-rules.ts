/**
 * Tells whether a hub's rules are made for the roles of its own issuer. A secret may be added to a
 * hub with data, whose ACLs and rules rely on anonymous clients being refused.
 *
 * Invariant: such a hub admits no anonymous reader until an admin has set rules that name the
 * issuer, and deny all that they don't grant.
 */
import { rulesPath } from "@copse/protocol";
import { ownIssuer } from "@copse/protocol/layouts";
import { documentOf, type Member } from "@copse/replica";

type MemberTree = Member["tree"];

/** By the compiled rules, because each anonymous read asks. */
const answers: WeakMap<object, boolean> = new WeakMap();

export function hasRoleRules(tree: MemberTree | undefined): boolean {
  if (tree?.rules == null) return false;
  if (!answers.has(tree.rules)) answers.set(tree.rules, areForRoles(tree));
  return answers.get(tree.rules)!;
}

function areForRoles(tree: MemberTree): boolean {
  const document = documentOf(tree.find(rulesPath)?.value ?? null);
  if (document === null || typeof document === "string" || document.otherwise !== "deny")
    return false;
  return document.rules
    .flatMap(({ grants }) => grants.flatMap(({ item }) => item.all ?? [item]))
    .some(
      ({ scheme, id }) => /^(issuer|claim|token)$/.test(scheme) && id.split(":")[0] === ownIssuer,
    );
}
