/** An ACL as `getacl` prints it, and as `setacl` takes it. */
import type { AclItem } from "@copse/client";

/** "+" joins identities that are all required. */
export function textOfAclItem(item: AclItem): string {
  const named = (item.all ?? [item]).map(({ scheme, id }) => `${scheme}:${id}`);
  return `${named.join("+")}:${item.perms.join(",")}`;
}

/** True if it allows everything to everyone. */
export function isOpenAcl(acl: readonly Pick<AclItem, "scheme" | "perms">[]): boolean {
  return acl.some(({ scheme, perms }) => scheme === "world" && perms.length === 5);
}
