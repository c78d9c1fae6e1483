/**
 * The host's work on the log: what it has yet to store and to apply, and a snapshot on its way to
 * the disk. `readys.ts` hands this work out, and the host reports its end later.
 *
 * Invariants:
 * - Each entry that the log takes is handed out to be stored, also at an index that had one before.
 * - Committed entries are handed out to be applied once, in order (R4), and none while a snapshot
 *   is not durable, because they build on its state.
 * - The entries that the host is applying fit in `applyBytesMax`, but an idle host always gets one.
 */
import { type Entry, none, type SnapshotHead, sizeOf, sizeOfAll } from "./entry.ts";
import { broken } from "./invariant.ts";
import type { Log } from "./log.ts";

export class HostBacklog {
  /** The last entry that the host has been given to apply, or that a snapshot has. */
  applying: number;
  applied: number;
  readonly #log: Log;
  readonly #applyBytesMax: number;
  /** From this index on, the host has not been given the log's entries to store. */
  #storeFrom: number;
  #applyingBytes = 0;
  #snapshot: { readonly head: SnapshotHead; isHandedOut: boolean } | null = null;

  /** @param log all of it is stored, and the host has the state of its base */
  constructor(log: Log, applyBytesMax: number) {
    this.#log = log;
    this.#applyBytesMax = applyBytesMax;
    this.#storeFrom = log.lastIndex + 1;
    this.applying = log.firstIndex - 1;
    this.applied = this.applying;
  }

  get awaitsSnapshot(): boolean {
    return this.#snapshot !== null;
  }

  get snapshotToStore(): SnapshotHead | null {
    return this.#snapshot?.isHandedOut === false ? this.#snapshot.head : null;
  }

  get hasEntriesToStore(): boolean {
    return this.#storeFrom <= this.#log.lastIndex;
  }

  get entriesToStore(): readonly Entry[] {
    return this.#log.read(this.#storeFrom, this.#log.lastIndex);
  }

  get hasEntriesToApply(): boolean {
    const next = this.applying + 1;
    if (this.awaitsSnapshot || next > this.#log.committed) return false;
    const isIdle = this.applied === this.applying;
    return isIdle || sizeOf(this.#log.read(next, next)[0]!) <= this.#roomBytes;
  }

  get entriesToApply(): readonly Entry[] {
    if (!this.hasEntriesToApply) return none;
    return this.#log.read(this.applying + 1, this.#log.committed, this.#roomBytes);
  }

  get #roomBytes(): number {
    return this.#applyBytesMax - this.#applyingBytes;
  }

  /** The log has a new entry at this index. */
  addEntry(index: number): void {
    this.#storeFrom = Math.min(this.#storeFrom, index);
  }

  /** The log has restarted after this snapshot, which supersedes an earlier one. */
  addSnapshot(head: SnapshotHead): void {
    this.#snapshot = { head, isHandedOut: false };
    this.#storeFrom = head.index + 1;
    this.applying = head.index;
  }

  /** The host has been given all that there is to store, and these entries to apply. */
  handOut(toApply: readonly Entry[]): void {
    if (this.#snapshot !== null) this.#snapshot.isHandedOut = true;
    this.#storeFrom = this.#log.lastIndex + 1;
    this.applying += toApply.length;
    this.#applyingBytes += sizeOfAll(toApply);
  }

  finishSnapshot(index: number): void {
    if (this.#snapshot?.head.index !== index) return;
    this.#snapshot = null;
    this.applied = index;
  }

  /** The host may report entries that a snapshot has overtaken meanwhile. */
  finishEntries(lastIndex: number, bytes: number): void {
    if (lastIndex > this.#log.committed) broken(`entry ${lastIndex} is beyond what is committed`);
    this.applied = Math.max(this.applied, lastIndex);
    this.#applyingBytes -= bytes;
  }
}
