/**
 * The entries since the last snapshot, in memory, and how far they are stored, committed and
 * applied.
 *
 * Invariants:
 * - applied ≤ applying ≤ committed ≤ last index.
 * - A committed entry is never replaced, and is removed only after it was applied or a snapshot has
 *   it.
 * - An entry that replaces another is stored again.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import { type Entry, type SnapshotHead, sizeOf, sizeOfAll } from "./entry.ts";

const none: readonly Entry[] = [];

export class RaftLog {
  /** The last entry that was compacted. */
  #base: { index: number; term: number };
  #entries: Entry[];
  /** The highest index that is durable or being stored. */
  #handedOut: number;
  /** A leader's snapshot that is not durable yet. */
  #snapshot: SnapshotHead | null = null;
  #isSnapshotHandedOut = false;
  committed: number;
  applying: number;
  applied: number;
  #applyingBytes = 0;
  readonly #applyingBytesMax: number;
  #isApplyingPaused = false;

  constructor(
    base: { readonly index: number; readonly term: number },
    entries: readonly Entry[],
    applyingBytesMax: number,
  ) {
    this.#base = { index: base.index, term: base.term };
    this.#entries = [...entries];
    this.#handedOut = this.lastIndex;
    this.committed = base.index;
    this.applying = base.index;
    this.applied = base.index;
    this.#applyingBytesMax = applyingBytesMax;
  }

  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries[this.#entries.length - 1]?.term ?? this.#base.term;
  }

  term(index: number): number | null {
    if (index === this.#base.index) return this.#base.term;
    if (index < this.#base.index || index > this.lastIndex) return null;
    return this.#entries[index - this.firstIndex]!.term;
  }

  matches(term: number, index: number): boolean {
    return this.term(index) === term;
  }

  slice(
    from: number,
    to: number = this.lastIndex + 1,
    bytesMax: number = Number.POSITIVE_INFINITY,
  ): readonly Entry[] {
    const start = from - this.firstIndex;
    const end = Math.min(to - this.firstIndex, this.#entries.length);
    if (end - start < 2 || bytesMax === Number.POSITIVE_INFINITY)
      return this.#entries.slice(start, end);
    // Only the entries that fit are copied, so a long log is read in linear time.
    let fitting = start + 1;
    for (let bytes = sizeOf(this.#entries[start]!); fitting < end; fitting++) {
      bytes += sizeOf(this.#entries[fitting]!);
      if (bytes > bytesMax) break;
    }
    return this.#entries.slice(start, fitting);
  }

  /** Adds entries, replaces conflicting ones, and returns the last index. */
  append(entries: readonly Entry[]): number {
    const first = entries[0];
    if (first === undefined) return this.lastIndex;
    if (first.index <= this.committed)
      throw new Error(
        `entry ${first.index} would replace what is committed up to ${this.committed}`,
      );
    if (first.index > this.lastIndex + 1)
      throw new Error(`entry ${first.index} would leave a gap after ${this.lastIndex}`);
    if (first.index <= this.lastIndex) this.#entries.length = first.index - this.firstIndex;
    for (const entry of entries) this.#entries.push(entry);
    this.#handedOut = Math.min(this.#handedOut, first.index - 1);
    return this.lastIndex;
  }

  /** @returns the last index sent, or null if the logs differ at (`term`, `index`) */
  maybeAppend(
    term: number,
    index: number,
    entries: readonly Entry[],
    commit: number,
  ): number | null {
    if (!this.matches(term, index)) return null;
    const conflict = entries.findIndex((entry) => !this.matches(entry.term, entry.index));
    if (conflict >= 0) this.append(entries.slice(conflict));
    const last = index + entries.length;
    this.commitTo(Math.min(commit, last));
    return last;
  }

  /** The highest entry at which the logs may agree. */
  findConflict(index: number, term: number): { readonly index: number; readonly term: number } {
    for (let at = index; at > 0; at--) {
      const own = this.term(at);
      if (own === null) return { index: at, term: 0 };
      if (own <= term) return { index: at, term: own };
    }
    return { index: 0, term: 0 };
  }

  isUpToDate(term: number, index: number): boolean {
    return term > this.lastTerm || (term === this.lastTerm && index >= this.lastIndex);
  }

  commitTo(index: number): void {
    if (index <= this.committed) return;
    if (index > this.lastIndex)
      throw new Error(`commit ${index} is beyond the log's ${this.lastIndex}: was the log lost?`);
    this.committed = index;
  }

  restore(snapshot: SnapshotHead): void {
    this.#base = { index: snapshot.index, term: snapshot.term };
    this.#entries = [];
    this.#snapshot = snapshot;
    this.#isSnapshotHandedOut = false;
    this.#handedOut = snapshot.index;
    this.committed = snapshot.index;
  }

  compact(index: number): void {
    if (index <= this.#base.index) return;
    const term = this.term(index);
    if (term === null || index > this.applied)
      throw new Error(`can't compact to ${index}: applied is ${this.applied}`);
    this.#entries = this.#entries.slice(index - this.#base.index);
    this.#base = { index, term };
  }

  get hasSnapshot(): boolean {
    return this.#snapshot !== null;
  }

  get snapshotToStore(): SnapshotHead | null {
    return this.#isSnapshotHandedOut ? null : this.#snapshot;
  }

  get hasEntriesToStore(): boolean {
    return this.#handedOut < this.lastIndex;
  }

  get entriesToStore(): readonly Entry[] {
    return this.hasEntriesToStore ? this.slice(this.#handedOut + 1) : none;
  }

  get hasEntriesToApply(): boolean {
    return !this.#isApplyingPaused && this.#snapshot === null && this.applying < this.committed;
  }

  get entriesToApply(): readonly Entry[] {
    if (!this.hasEntriesToApply) return none;
    return this.slice(
      this.applying + 1,
      this.committed + 1,
      this.#applyingBytesMax - this.#applyingBytes,
    );
  }

  acceptStore(): void {
    this.#handedOut = this.lastIndex;
    if (this.#snapshot !== null) this.#isSnapshotHandedOut = true;
  }

  acceptApply(entries: readonly Entry[]): void {
    const last = entries[entries.length - 1];
    if (last === undefined) return;
    this.applying = last.index;
    this.#applyingBytes += sizeOfAll(entries);
    this.#isApplyingPaused =
      this.#applyingBytes >= this.#applyingBytesMax || last.index < this.committed;
  }

  storedSnapshot(index: number): void {
    if (this.#snapshot?.index !== index) return;
    this.#snapshot = null;
    this.appliedTo(index, 0);
  }

  appliedTo(index: number, bytes: number): void {
    if (index > this.committed)
      throw new Error(`applied ${index} is beyond what is committed, ${this.committed}`);
    this.applied = Math.max(this.applied, index);
    this.applying = Math.max(this.applying, this.applied);
    this.#applyingBytes = Math.max(0, this.#applyingBytes - bytes);
    this.#isApplyingPaused = this.#applyingBytes >= this.#applyingBytesMax;
  }
}
