/**
 * Without a SASL login, `auth` in an ACL means a writer's passwords and not its certificate,
 * because programs often share a certificate. The tree would name both, so the proposer names the
 * owners.
 */
import { type AclItem, type Write, withAcls } from "@copse/protocol";
import type { Caller } from "@copse/tree";
import { isSasl, ownIdentities, txnFormat } from "@copse/tree/internal";

/** Returns the same write if the tree's own rule is right for it. */
export function withPasswordOwners(write: Write, caller: Caller): Write {
  const own = ownIdentities(caller, txnFormat.logins);
  const passwords = own.filter(({ scheme }) => scheme === "digest");
  if (passwords.length === 0 || passwords.length === own.length || own.some(isSasl)) return write;
  const owners = (item: AclItem): AclItem[] =>
    item.scheme === "auth" ? passwords.map((one) => ({ perms: item.perms, ...one })) : [item];
  return withAcls(write, (acl) => acl.flatMap(owners));
}
