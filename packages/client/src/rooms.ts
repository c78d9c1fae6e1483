/**
 * Recognizes a presence room (SPEC.md, O6). Its TTL is only a mark: a copy has never had a child,
 * so with that TTL it would be deleted within a second, together with its data.
 */
import type { Stat } from "@copse/protocol";

/** As in the protocol's layouts, which a page without a bundler can't import from here. */
const roomTtlMs = 997;

export function isRoom({ ttl, cversion }: Stat): boolean {
  return ttl === roomTtlMs && cversion > 0;
}
