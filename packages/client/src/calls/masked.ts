/** Secrets that `getAcl` hides without admin permission. */
import type { AclItem, Identity } from "@copse/protocol";

/**
 * True if the hub has hidden an identity's password hash. Don't write such an item back.
 * @example
 * isMasked({ scheme: "digest", id: "bob:x" }); // true
 */
export function isMasked(item: AclItem | Identity): boolean {
  const named = "all" in item && item.all !== undefined ? item.all : [item as Identity];
  return named.some(
    ({ scheme, id }) => (scheme === "digest" || scheme === "scrypt") && /^[^:]*:x$/.test(id),
  );
}
