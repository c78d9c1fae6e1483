/**
 * The txns of the history in the order of their zxids. They are in chunks, so that no operation
 * moves or visits a million of them. Dropped changes stay until their chunk is swept.
 *
 * Invariants: no chunk is empty. A sweep replaces the array of its chunk, so a reader keeps what it
 * has.
 */
import { assert } from "@copse/protocol/internal";
import { droppedChange, isDropped, isKept, type ZnodeChange } from "./change.ts";
import type { HistoryTxn } from "./kept-txn.ts";

const chunkTxnsMax = 1_024;
const sampled = 16;

export interface Moment {
  readonly zxid?: number;
  readonly time?: number;
}

export class TxnList {
  #chunks: HistoryTxn[][] = [];
  #next = 0;

  get newest(): HistoryTxn | undefined {
    const last = this.#chunks[this.#chunks.length - 1];
    return last?.[last.length - 1];
  }

  push(txn: HistoryTxn): void {
    assert(txn.zxid > (this.newest?.zxid ?? 0), "the history is in the order of zxids");
    const last = this.#chunks[this.#chunks.length - 1];
    if (last === undefined || last.length >= chunkTxnsMax) this.#chunks.push([txn]);
    else last.push(txn);
  }

  at(zxid: number): HistoryTxn | undefined {
    const [chunk, at] = this.#placeOf(zxid);
    const txn = this.#chunks[chunk]?.[at];
    return txn?.zxid === zxid ? txn : undefined;
  }

  firstAfter({ zxid = 0, time = 0 }: Moment): HistoryTxn | undefined {
    const isLater = (txn: HistoryTxn): boolean => txn.zxid > zxid && txn.time > time;
    const chunk = firstIndex(this.#chunks, (txns) => isLater(txns[txns.length - 1]!));
    for (const txns of this.#chunks.slice(chunk))
      for (let at = firstIndex(txns, isLater); at < txns.length; at++)
        if (txns[at]!.changes.some(isKept)) return txns[at];
    return undefined;
  }

  /** Oldest first, until `look` returns false. */
  visitFrom(zxid: number, look: (txn: HistoryTxn) => boolean): void {
    const [first, start] = this.#placeOf(zxid);
    for (let chunk = first, at = start; chunk < this.#chunks.length; chunk++, at = 0)
      for (const txns = this.#chunks[chunk]!; at < txns.length; at++) if (!look(txns[at]!)) return;
  }

  /** Newest first, until `look` returns false. */
  visit(zxid: number, look: (txn: HistoryTxn) => boolean): void {
    const [last, end] = this.#placeOf(zxid + 1);
    for (let chunk = last, at = end - 1; chunk >= 0;) {
      for (const txns = this.#chunks[chunk]; at >= 0; at--) if (!look(txns![at]!)) return;
      chunk--;
      at = (this.#chunks[chunk]?.length ?? 0) - 1;
    }
  }

  /** An estimate from a sample. */
  get middle(): number {
    const kept: number[] = [];
    for (const txns of this.#chunks)
      for (let at = 0; at < txns.length; at += sampled)
        if (txns[at]!.changes.some(isKept)) kept.push(txns[at]!.zxid);
    return kept[kept.length >> 1] ?? 0;
  }

  /** With readers, call `part` before. */
  replace(txn: HistoryTxn): void {
    const [chunk, at] = this.#placeOf(txn.zxid);
    this.#chunks[chunk]![at] = txn;
  }

  /** For readers, which must ignore newer txns. */
  chunks(): readonly (readonly HistoryTxn[])[] {
    return [...this.#chunks];
  }

  part(): void {
    this.#chunks = this.#chunks.map((txns) => [...txns]);
  }

  /** Frees the dropped changes of one chunk, and returns their bytes. */
  sweep(): number {
    if (this.#next >= this.#chunks.length) this.#next = 0;
    const txns = this.#chunks[this.#next];
    if (txns === undefined) return 0;
    let bytes = 0;
    const left: HistoryTxn[] = [];
    for (const txn of txns) {
      let kept = 0;
      for (const change of txn.changes)
        if (change.isKept) kept++;
        else bytes += change.bytes;
      if (kept === txn.changes.length) left.push(txn);
      else if (kept > 0) left.push(txn.with(txn.changes.map(withoutData)));
    }
    this.#put(left);
    return bytes;
  }

  #put(txns: HistoryTxn[]): void {
    const before = this.#chunks[this.#next - 1];
    if (before !== undefined && before.length + txns.length <= chunkTxnsMax)
      this.#chunks.splice(this.#next - 1, 2, [...before, ...txns]);
    else if (txns.length === 0) this.#chunks.splice(this.#next, 1);
    else this.#chunks[this.#next++] = txns;
  }

  /** The first txn with at least this zxid. */
  #placeOf(zxid: number): readonly [chunk: number, at: number] {
    const chunk = firstIndex(this.#chunks, (txns) => txns[txns.length - 1]!.zxid >= zxid);
    const txns = this.#chunks[chunk];
    return txns === undefined ? [chunk, 0] : [chunk, firstIndex(txns, (txn) => txn.zxid >= zxid)];
  }
}

function withoutData(change: ZnodeChange): ZnodeChange {
  return change.isKept || isDropped(change) ? change : droppedChange(change.znode, change.zxid);
}

function firstIndex<T>(items: readonly T[], isReached: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
