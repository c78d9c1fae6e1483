/**
 * The TTL znodes without children, in the order in which they expire.
 *
 * Invariant: it follows from the znodes alone, so it is in no snapshot, and no txn depends on it.
 */

import { SortedList } from "./collections/sorted-list.ts";
import type { Znode } from "./znode.ts";

interface TtlEntry {
  readonly znode: Znode;
  readonly endsAt: number;
  /** Orders entries with the same end. */
  readonly number: number;
}

export class TtlIndex {
  readonly #byEnd: SortedList<TtlEntry, TtlEntry> = new SortedList(
    (one, other) => one.endsAt - other.endsAt || one.number - other.number,
  );
  readonly #entries: Map<Znode, TtlEntry> = new Map();
  #entriesMade = 0;

  /** Call it after a znode was linked, unlinked or written, and after its children have changed. */
  update(znode: Znode): void {
    const { ttl } = znode.kind;
    if (ttl === 0) return;
    const former = this.#entries.get(znode);
    if (former !== undefined) this.#byEnd.delete(former);
    this.#entries.delete(znode);
    const isLinked = znode.parent?.child(znode.name) === znode;
    if (!isLinked || (znode.children?.size ?? 0) > 0) return;
    const entry = { znode, endsAt: znode.mtime + ttl, number: this.#entriesMade++ };
    this.#entries.set(znode, entry);
    this.#byEnd.insert(entry, entry);
  }

  *expiredAt(time: number): Generator<Znode, undefined> {
    for (const { znode, endsAt } of this.#byEnd.after(null)) {
      if (endsAt >= time) return;
      yield znode;
    }
  }
}
