/**
 * Decides which writes have the format `logins`.
 *
 * Invariant: a write has it only if an older build could apply it differently, so a hub that uses
 * neither SASL nor certificates as owners stays readable for that build.
 */
import { type AclItem, rulesPath, type SingleWrite, type Write } from "@copse/protocol";
import type { Authenticate, Tree } from "@copse/tree";
import {
  hasSaslRules,
  isSasl,
  namesSasl,
  ownIdentities,
  singleWritesOf,
  txnFormat,
} from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";

/** True for a SASL login and each later write, whose permissions and author depend on it. */
export function isOfLogin(write: Write | Authenticate, { identities }: Connection): boolean {
  if (identities.hasSaslLogin) return true;
  if (write.op !== "auth") return false;
  return (write.proofs ?? []).some((proof) => proof.identities.some(isSasl));
}

export function grantsToSasl(
  write: Write | Authenticate,
  { caller }: Connection,
  tree: Tree,
): boolean {
  if (write.op === "undo" || write.op === "tryUndo")
    return singleWritesOf(write, tree, caller).some((one) => hasItem(one, namesSasl));
  if ((write.op === "set" || write.op === "create") && write.path === rulesPath)
    return hasSaslRules(write.value);
  return hasItem(write, namesSasl);
}

/** True if `auth` in an ACL of the write is to mean other identities than in older formats. */
export function hasNewOwners(write: Write | Authenticate, { caller }: Connection): boolean {
  if (!hasItem(write, isAuth)) return false;
  const older = ownIdentities(caller, txnFormat.identities);
  const newer = ownIdentities(caller, txnFormat.logins);
  // A password's znodes stay closed to others with the same certificate.
  if (newer.some((one) => !older.includes(one))) return older.length === 0;
  return newer.length !== older.length;
}

function isAuth({ scheme }: AclItem): boolean {
  return scheme === "auth";
}

function hasItem(
  write: SingleWrite | Write | Authenticate,
  isWanted: (item: AclItem) => boolean,
): boolean {
  if (write.op === "multi") return write.ops.some((one) => hasItem(one, isWanted));
  if (write.op === "setAcl" && write.defaultAcl?.some(isWanted) === true) return true;
  return "acl" in write && write.acl?.some(isWanted) === true;
}
