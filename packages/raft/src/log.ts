/**
 * A member's entries, and how many of them are committed (paper, 5.3). The log begins after its
 * base, the last entry that a snapshot has replaced. It doesn't know what is stored or applied.
 *
 * Invariants:
 * - Indexes have no gaps, and terms never fall along the log.
 * - base ≤ committed ≤ last index. The commit never falls, and no committed entry changes (R3).
 */
import { type Entry, type EntryId, endWithin } from "./entry.ts";
import { broken } from "./invariant.ts";

export class Log {
  committed: number;
  #base: EntryId;
  #entries: Entry[];

  constructor(base: EntryId, entries: readonly Entry[]) {
    this.#base = base;
    this.#entries = [...entries];
    this.committed = base.index;
  }

  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get last(): EntryId {
    return this.#entries.at(-1) ?? this.#base;
  }

  /** Null before the base, and after the last entry. */
  termAt(index: number): number | null {
    if (index === this.#base.index) return this.#base.term;
    return this.#entries[index - this.firstIndex]?.term ?? null;
  }

  /** A log that has an entry of another log also has all of that log's entries before it (R2). */
  has({ index, term }: EntryId): boolean {
    return this.termAt(index) === term;
  }

  /**
   * The last entry whose index and term are both within the limit. If another log has the entry
   * `limit`, the two can agree only up to there. The term is 0 if the answer lies before the base.
   */
  lastWithin(limit: EntryId): EntryId {
    let within = this.#base.index - 1;
    let index = Math.min(limit.index, this.lastIndex);
    while (within < index) {
      const middle = Math.ceil((within + index) / 2);
      if (this.termAt(middle)! <= limit.term) within = middle;
      else index = middle - 1;
    }
    return { index, term: this.termAt(index) ?? 0 };
  }

  /** The entries from `first` to `last`, as many as fit in `bytesMax`, but at least one. */
  read(first: number, last: number, bytesMax?: number): readonly Entry[] {
    const start = first - this.firstIndex;
    if (start < 0) broken(`entry ${first} is compacted`);
    const end = Math.max(start, Math.min(last, this.lastIndex) - this.#base.index);
    return this.#entries.slice(
      start,
      bytesMax === undefined ? end : endWithin(this.#entries, start, end, bytesMax),
    );
  }

  /**
   * Writes an entry at its index, which removes all later entries. It returns false and removes
   * nothing if the log has that entry, because a late copy of an append must not take back what was
   * acknowledged since.
   */
  put(entry: Entry): boolean {
    const { index } = entry;
    if (this.has(entry)) return false;
    if (index <= this.committed) broken(`entry ${index} would replace what is committed`);
    if (index > this.lastIndex + 1) broken(`entry ${index} would leave a gap`);
    if (index <= this.lastIndex) this.#entries.length = index - this.firstIndex;
    this.#entries.push(entry);
    return true;
  }

  commit(index: number): void {
    if (index > this.lastIndex)
      broken(`entry ${index} is committed, but this log ends at ${this.lastIndex}`);
    this.committed = Math.max(this.committed, index);
  }

  /** For news of a commit in another log, which may differ from this one. */
  commitIfPresent(entry: EntryId): void {
    if (this.has(entry)) this.commit(entry.index);
  }

  /** Makes that entry the base. It must be committed, and after the present base. */
  dropThrough(index: number): void {
    const dropped = this.#entries.splice(0, index - this.#base.index);
    this.#base = { index, term: dropped.at(-1)!.term };
  }

  /** Drops all entries for a snapshot, whose last entry is committed. */
  restartAfter(base: EntryId): void {
    if (base.index < this.committed) broken(`snapshot ${base.index} is behind the commit`);
    this.#base = base;
    this.#entries = [];
    this.committed = base.index;
  }
}
