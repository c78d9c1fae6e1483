/**
 * The ACLs of a tree. Each is stored once for all znodes that have it.
 *
 * Invariant: the table counts the znodes of each ACL, and keeps no ACL without one. The open ACL,
 * which nearly all znodes have, is not counted.
 */
import type { AclItem } from "@copse/protocol";
import { Acl, open } from "./acl.ts";

export class AclTable {
  readonly #held: Map<string, { readonly acl: Acl; count: number }> = new Map();
  #bytes = 0;
  #defaults = 0;
  #byConnection = 0;

  get size(): number {
    return this.#held.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get dependsOnConnection(): boolean {
    return this.#byConnection > 0;
  }

  get hasDefaults(): boolean {
    return this.#defaults > 0;
  }

  /** @param defaultItems for children that are created without an ACL */
  of(items: readonly AclItem[], defaultItems: readonly AclItem[] | null): Acl {
    const acl = new Acl(items, defaultItems);
    return acl.key === open.key ? open : (this.#held.get(acl.key)?.acl ?? acl);
  }

  inherited({ defaultItems }: Acl): Acl {
    return defaultItems === null ? open : this.of(defaultItems, defaultItems);
  }

  count(acl: Acl, delta: 1 | -1): void {
    if (acl === open) return;
    const held = this.#held.get(acl.key);
    if (held === undefined) {
      this.#held.set(acl.key, { acl, count: 1 });
      this.#bytes += acl.bytes;
      if (acl.defaultItems !== null) this.#defaults++;
      if (acl.dependsOnConnection) this.#byConnection++;
      return;
    }
    held.count += delta;
    if (held.count > 0) return;
    this.#held.delete(acl.key);
    this.#bytes -= acl.bytes;
    if (acl.defaultItems !== null) this.#defaults--;
    if (acl.dependsOnConnection) this.#byConnection--;
  }
}
