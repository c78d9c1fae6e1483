/**
 * The options of an update that describe the znode, such as `acl` and `ttl`. They take effect only
 * if the update creates the znode.
 *
 * Invariant: an update never writes to a znode that is of another kind than its caller has asked
 * for, because a secret would be public, or a heartbeat permanent.
 */
import type { Identity, Stat } from "@copse/protocol";
import type { AclIdentity, AclItem } from "../calls/acl.ts";
import type { CallOptions, CreateKind } from "../calls/call.ts";
import { CopseError } from "../errors.ts";

export interface AccessCalls {
  getAcl(path: string, options: CallOptions): Promise<{ readonly acl: readonly AclItem[] }>;
  whoami(options: CallOptions): Promise<readonly Identity[]>;
}

/** @throws CopseError BAD_ARGUMENTS unless the existing znode is as `wanted` describes it */
export async function checkKind(
  calls: AccessCalls,
  path: string,
  stat: Stat,
  wanted: CreateKind,
  options: CallOptions,
): Promise<void> {
  const refuse = (name: string, advice: string): never => {
    const message = `the znode exists, and its ${name} differs from the option: ${advice}`;
    throw new CopseError("BAD_ARGUMENTS", message, { path });
  };
  const kind = {
    ephemeral: stat.ephemeralOwner !== null,
    container: !!stat.container,
    ttl: stat.ttl ?? Number.POSITIVE_INFINITY,
    sequential: false,
  };
  for (const [name, present] of Object.entries(kind))
    if ((wanted[name as keyof typeof kind] ?? present) !== present)
      refuse(name, "delete it first, or leave the option out");
  if (!wanted.acl) return;
  const [{ acl }, own] = await Promise.all([calls.getAcl(path, options), calls.whoami(options)]);
  const isFrom = (item: AclItem, stored: AclItem): boolean =>
    (item.scheme === "auth" ? own.map((identity) => ({ ...item, ...identity })) : [item]).some(
      (expanded) => textOf(expanded as AclItem) === textOf(stored),
    );
  const isSame =
    acl.every((stored) => wanted.acl!.some((item) => isFrom(item, stored))) &&
    wanted.acl.every((item) => acl.some((stored) => isFrom(item, stored)));
  if (!isSame) refuse("acl", "call setAcl first, or leave the option out");
}

/** It has no password hashes, because the hub masks them. */
function textOf(item: AclItem): string {
  const names = (item.all ?? [item as AclIdentity]).map(
    ({ scheme, id }) => `${scheme} ${/^(digest|scrypt)$/.test(scheme) ? id.split(":")[0] : id}`,
  );
  return JSON.stringify([[...new Set(item.perms)].sort(), names.sort()]);
}
