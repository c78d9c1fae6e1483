/**
 * Who has access to a znode, by its ACL and the hub's rules together.
 *
 * Invariant: the page only collects the identities that both mention. The hub gives each verdict.
 */
import { type AclItem, type Copse, isCopseError, type Permission } from "@copse/client";
import { joinPath, parentOf } from "@copse/client/path";
import { ownIssuer, refusalDetails } from "@copse/protocol/layouts";
import { permissions } from "../parts/permissions.ts";

const granteesMax = 30;
const roleGrantee = new RegExp(
  `^claim ${ownIssuer}:role=(reader|worker|editor|admin|deployer|service)(?: \\+ token ${ownIssuer}:(\\S+))?$`,
);

export interface EffectiveAccess {
  readonly rows: readonly { readonly who: string; readonly verdicts: readonly string[] }[];
  /** What the rows leave out. */
  readonly remark: string;
}

export interface StoredRule {
  readonly path: string;
  readonly allow: readonly AclItem[];
}

/** Null on a hub without rules, where the ACL says it all. */
export async function effectiveAccess(
  copse: Copse,
  path: string,
  acl: readonly AclItem[],
): Promise<EffectiveAccess | null> {
  const rowOf = async (who: string, options: { as?: readonly string[] }) => {
    const verdicts = permissions.map(async (permission) => {
      // As in an ACL, these two are about the children.
      const at = permission === "create" || permission === "delete" ? joinPath(path, "new") : path;
      const { allowed, because } = await copse.explain(at, permission, options);
      return allowed
        ? "yes"
        : refusalDetails(because).kind === "only-ephemerals"
          ? "ephemerals"
          : "–";
    });
    return { who, verdicts: await Promise.all(verdicts) };
  };
  const { isAdmin } = await copse.standing();
  const { rules: matching } = await copse.explain(path, "read", isAdmin ? { as: [] } : {});
  if (matching === undefined) return null;
  if (!isAdmin)
    return { rows: [await rowOf("You", {})], remark: "Only admins see the access of others." };
  const all = [...(await storedRules(copse)), { path, allow: acl }].flatMap((rule) =>
    granteesOf(rule, path),
  );
  const grantees = new Map(all.map((identities) => [identities.join(" + "), identities]));
  grantees.delete("world anyone");
  // The hub can't be asked about an address.
  const asked = [...grantees]
    .filter(([, identities]) => !identities.some((one) => one.startsWith("ip ")))
    .slice(0, granteesMax);
  const rows = await Promise.all([
    ...asked.map(([who, identities]) => rowOf(who, { as: identities })),
    rowOf("Anyone who can connect", { as: [] }),
  ]);
  const rest =
    asked.length < grantees.size
      ? " Addresses or further identities in /copse/rules or the ACL may have access too."
      : "";
  return { rows, remark: `The hub’s admins may do everything.${rest}` };
}

/**
 * The hub doesn't know which claims a user's token has. Returns the claims that would grant the
 * permission, or null unless `identities` has a token without any claim.
 */
export async function claimsThatGrant(
  copse: Copse,
  path: string,
  permission: Permission,
  identities: readonly string[],
): Promise<readonly string[] | null> {
  const issuer = identities.map((one) => /^token ([^:]+):/.exec(one)?.[1]).find(Boolean);
  if (issuer === undefined || identities.some((one) => one.startsWith("claim "))) return null;
  const own = await copse
    .getAcl(permission === "create" || permission === "delete" ? parentOf(path) : path)
    .catch(() => ({ acl: [] }));
  const named = [...(await storedRules(copse)), { path, allow: own.acl }].flatMap((rule) =>
    granteesOf(rule, path),
  );
  const claims = [...new Set(named.flat())].filter((one) => one.startsWith(`claim ${issuer}:`));
  const granting = claims.slice(0, granteesMax).map(async (claim) => {
    const as = [...identities, claim];
    return (await copse.explain(path, permission, { as })).allowed ? [claim] : [];
  });
  return (await Promise.all(granting)).flat();
}

/** For admins. Empty on a hub without rules. */
export async function storedRules(copse: Copse): Promise<readonly StoredRule[]> {
  const stored = await copse.get("/copse/rules").catch((error: unknown) => {
    if (!isCopseError(error, "NO_NODE")) throw error;
  });
  return stored?.data ? (JSON.parse(stored.data) as { rules: StoredRule[] }).rules : [];
}

/** Null unless `who` is one of the grantees that `copse init` writes. */
export function plainNameOf(who: string): string | null {
  if (who === `issuer ${ownIssuer}`) return "anyone with a token";
  const [, role, service] = roleGrantee.exec(who) ?? [];
  if (service === undefined) return role === undefined ? null : `${role}s`;
  if (role !== "service") return null;
  return service === "{name}" ? "each service, below its own name" : `the service ${service}`;
}

/** Those of a rule that concerns the path or its children, with its variables filled in. */
export function granteesOf({ path: pattern, allow }: StoredRule, path: string): string[][] {
  const [parts, names] = [pattern, path].map((one) => one.split("/").filter(Boolean)) as [
    string[],
    string[],
  ];
  const fits = names.every((name, at) =>
    at < parts.length ? parts[at] === name || /^[*{]/.test(parts[at]!) : parts.at(-1) === "**",
  );
  if (!fits || /^[^*{]/.test(parts[names.length] ?? "")) return [];
  const filled = (id: string): string =>
    id.replace(/\{[^}]+\}/, (variable) => names[parts.indexOf(variable)] ?? variable);
  return allow.map((item) =>
    (item.all ?? [item]).map(({ scheme, id }) => `${scheme} ${filled(id!)}`),
  );
}
