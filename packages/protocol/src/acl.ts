/**
 * Checks only the shape of ACLs. Permissions, schemes and ids are checked when the txn is applied,
 * because `auth` and scrypt depend on the session.
 */
import { type Refusal, refuse } from "./replies/error-code.ts";

/** An entry of an access control list. With `all`, a client needs all of those identities. */
export type AclItem = { readonly perms: readonly string[] } & (
  | (Identity & { readonly all?: undefined })
  | { readonly all: readonly Identity[]; readonly scheme?: undefined; readonly id?: undefined }
);

/** A name that a client has proved, or that an ACL demands. */
export interface Identity {
  /** The kind of identity, such as `token`. */
  readonly scheme: string;
  /** The name within the scheme. */
  readonly id: string;
}

export function demanded(item: AclItem): readonly Identity[] {
  return item.all ?? [item];
}

export function identityText({ scheme, id }: Identity): string {
  return `${scheme} ${id}`;
}

/** In one ACL. Units are those of its schemes and ids, in UTF-16. */
export const aclItemsMax = 100;
export const demandedMax = 8;
export const aclUnitsMax = 65_536;
/** For all ACLs of one write. */
export const writeAclUnitsMax = 4_194_304;

export const permissions = ["read", "write", "create", "delete", "admin"] as const;
export type Permission = (typeof permissions)[number];

export const openAcl: readonly AclItem[] = [{ perms: permissions, scheme: "world", id: "anyone" }];

const permissionUnitsMax = 32;

export function decodeAcl(member: unknown, name = "acl"): AclItem[] | Refusal {
  if (!Array.isArray(member)) return refuse("BAD_ARGUMENTS", `${name} must be an array`);
  if (member.length > aclItemsMax)
    return refuse("BAD_ARGUMENTS", `${name} has at most ${aclItemsMax} items`);
  const items: AclItem[] = [];
  let units = 0;
  for (const item of member as unknown[]) {
    if (typeof item !== "object" || item === null)
      return refuse("BAD_ARGUMENTS", `${name}: an item must be an object`);
    const { perms, all } = item as Record<string, unknown>;
    if (!Array.isArray(perms) || !perms.every((perm) => typeof perm === "string")) {
      return refuse("BAD_ARGUMENTS", `${name}: perms must be an array of strings`);
    }
    if (
      perms.length > permissions.length ||
      perms.some((perm) => (perm as string).length > permissionUnitsMax)
    )
      return refuse("BAD_ARGUMENTS", `${name}: too many perms`);
    const identities: Identity[] = [];
    if (all != null && (!Array.isArray(all) || all.length === 0 || all.length > demandedMax))
      return refuse(
        "BAD_ARGUMENTS",
        `${name}: all must be an array of 1 to ${demandedMax} identities`,
      );
    for (const one of (all ?? [item]) as unknown[]) {
      const identity = decodeIdentity(one, name);
      if ("code" in identity) return identity;
      units += identity.scheme.length + identity.id.length;
      identities.push(identity);
    }
    if (units > aclUnitsMax)
      return refuse("BAD_ARGUMENTS", `${name} has at most ${aclUnitsMax} characters`);
    items.push({
      perms: [...(perms as string[])],
      ...(all == null ? identities[0]! : { all: identities }),
    });
  }
  return items;
}

function decodeIdentity(given: unknown, name: string): Identity | Refusal {
  if (typeof given !== "object" || given === null)
    return refuse("BAD_ARGUMENTS", `${name}: an identity must be an object`);
  const { scheme, id } = given as Record<string, unknown>;
  if (typeof scheme !== "string" || !scheme.isWellFormed())
    return refuse("BAD_ARGUMENTS", `${name}: scheme must be a string`);
  if (typeof id !== "string" || !id.isWellFormed())
    return refuse("BAD_ARGUMENTS", `${name}: id must be a string`);
  return { scheme, id };
}

/** Replaces the secret half of an id. */
const mask = ":x";

/** For callers that are not admins. */
export function maskedItem(item: AclItem): AclItem {
  if (item.all !== undefined) return { perms: item.perms, all: item.all.map(maskedIdentity) };
  return { perms: item.perms, ...maskedIdentity(item) };
}

function maskedIdentity({ scheme, id }: Identity): Identity {
  return {
    scheme,
    id: scheme === "digest" || scheme === "scrypt" ? id.slice(0, id.indexOf(":")) + mask : id,
  };
}

/**
 * True for an id without its secret half, which grants nothing.
 * @example
 * isMasked({ scheme: "digest", id: "bob:x" }); // true
 */
export function isMasked({ scheme, id }: Identity): boolean {
  return (
    (scheme === "digest" || scheme === "scrypt") &&
    id.endsWith(mask) &&
    id.indexOf(":") === id.length - mask.length
  );
}

/**
 * Items are equal in any order of `perms`, and `auth` with any id (ZOOKEEPER-1877). Returns the
 * same array if none is repeated.
 */
export function uniqueItems(items: readonly AclItem[]): readonly AclItem[] {
  if (new Set(items.map(whomOf)).size === items.length) return items;
  const seen = new Set<string>();
  const unique = items.filter((item) => {
    const whose = demanded(item).flatMap(({ scheme, id }) => [scheme, scheme === "auth" ? "" : id]);
    const text = JSON.stringify([[...new Set(item.perms)].sort(), ...whose]);
    return !seen.has(text) && seen.add(text);
  });
  return unique.length === items.length ? items : unique;
}

function whomOf(item: AclItem): string {
  if (item.all !== undefined) return item.all.map(identityText).join("\n");
  return item.scheme === "auth" ? item.scheme : identityText(item);
}
