/**
 * ZooKeeper shows `user:x` in place of a digest to a client that may not administer the znode. A
 * copy of such an ACL would match no password.
 */
import { type AclItem, CopseError } from "@copse/client";

/** @throws CopseError INVALID_ACL */
export function refuseMaskedDigests(path: string, acl: readonly AclItem[]): void {
  const masked = acl.find(({ scheme, id }) => scheme === "digest" && /^[^:]*:x$/.test(id));
  if (masked === undefined) return;
  const user = String(masked.id).slice(0, -":x".length);
  throw new CopseError(
    "INVALID_ACL",
    `ZooKeeper hides the digests in this ACL from clients that may not administer the znode. Set ZOOKEEPER_AUTH=${user}:PASSWORD, or read its dataDir`,
    { path },
  );
}
