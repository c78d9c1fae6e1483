/**
 * The author of a change, for the audit log and the history.
 *
 * A session may have many identities. If the ACL grants the change to a personal one, that is the
 * author. If it grants the change to a role, a claim or an address, `grant` names that.
 *
 * Invariant: a name never contains the hash of a password.
 */

import {
  type Identity,
  identityText,
  parentOf,
  type SingleWrite,
  type Write,
} from "@copse/protocol";
import type { Authenticate } from "../txn.ts";
import { opOf } from "../write-ops.ts";
import type { Znode } from "../znode.ts";
import { type Acl, type Caller, grantee } from "./acl.ts";
import { needs } from "./single-write.ts";

export interface Person {
  /** As scheme:user. */
  readonly identities: readonly string[];
  readonly grant?: string;
}

interface AclSource {
  readonly root: { readonly acl: Acl };
  find(path: string): Znode | undefined;
}

const opsMax = 100;

/** `tree` has the state after the write. */
export function authorOf(
  write: Write | Authenticate,
  caller: Pick<Caller, "identities" | "address">,
  tree: AclSource,
): Person {
  const granted = grantedTo(write, caller, tree);
  if (granted === null) return personOf(caller);
  const names = namesOf([granted]);
  if (personal.has(granted.scheme)) return { identities: names };
  const { identities } = personOf(caller);
  const [grant = ""] = names;
  return { identities: identities.length === 0 ? names : identities, grant };
}

export function personOf({ identities }: Pick<Caller, "identities">): Person {
  return { identities: namesOf(newestUser(identities)) };
}

/** Each identity belongs to one person or program. */
const personal: ReadonlySet<string> = new Set([
  "token",
  "x509",
  "sasl",
  "digest",
  "scrypt",
  "super",
]);

/** Without secrets. */
function namesOf(identities: readonly Identity[]): readonly string[] {
  return identities.map((identity) => {
    const { scheme, id } = identity;
    return scheme === "digest" || scheme === "scrypt" || scheme === "super"
      ? `${scheme}:${id.split(":", 1)[0]}`
      : identityText(identity);
  });
}

function newestUser(identities: readonly Identity[]): readonly Identity[] {
  const vouched = identities.filter(
    ({ scheme }) => scheme === "token" || scheme === "x509" || scheme === "sasl",
  );
  if (vouched.length > 0) return vouched;
  const newest = identities[identities.length - 1];
  return newest === undefined
    ? []
    : identities.filter(({ id }) => id.split(":", 1)[0] === newest.id.split(":", 1)[0]);
}

function grantedTo(
  write: Write | Authenticate,
  caller: Pick<Caller, "identities" | "address">,
  tree: AclSource,
): Identity | null {
  const op = opOf(write);
  switch (op.grantedBy) {
    case "nothing":
      return null;
    case "credential": {
      const { proofs, identities } = write as Authenticate;
      return proofs?.[0]?.identities[0] ?? identities[0] ?? null;
    }
    case "root":
      return grantee(tree.root.acl, "admin", caller);
    case "znodes":
      for (const one of op.named(write).slice(0, opsMax)) {
        const acl = grantingAcl(one, tree);
        const granted = acl === null ? null : grantee(acl, needs[one.op].permission, caller);
        if (granted !== null) return granted;
      }
      return null;
  }
}

export function grantingAcl({ op, path }: SingleWrite, tree: AclSource): Acl | null {
  const isOwn = needs[op].of === "own" || path === "/";
  return tree.find(isOwn ? path : parentOf(path))?.acl ?? null;
}
