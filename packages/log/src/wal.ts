/**
 * The write-ahead log: entries and hard states in order, each acknowledged once it is durable.
 * Appends that arrive during a write become one record, one write and one sync.
 *
 * Invariants:
 * - Callbacks come in the order of `append`.
 * - There is one write at a time.
 * - An entry replaces all entries from its index on.
 * - After a disk error no write begins: the owner is notified once, and must exit. A write that was
 *   under way when the removal of a segment failed is still acknowledged, because it is durable.
 */
import type { Entry, HardState } from "@copse/raft";
import type { Disk } from "./disk.ts";
import { encodeRecord } from "./record.ts";
import {
  type Addition,
  type EntryPlace,
  encodeGroup,
  encodeSegmentHead,
  segmentName,
} from "./segment.ts";

export interface WalOptions {
  readonly directory: string;
  readonly segmentBytesMax?: number;
  readonly nextIndex: number;
  readonly onError: (error: Error) => void;
}

export interface Segment {
  readonly name: string;
  readonly firstIndex: number;
}

const segmentBytesDefault = 67_108_864;
/** UTF-16 units in one group commit. An append is never split. */
const groupUnitsMax = 16_777_216;

interface Append extends Addition {
  readonly done: () => void;
}

export class Wal {
  readonly #disk: Disk;
  readonly #options: WalOptions;
  readonly #segments: Segment[];
  #segmentBytes: number;
  #nextIndex: number;
  #waiting: Append[] = [];
  #isWriting = false;
  #isSegmentOver = false;
  #hasFailed = false;
  readonly counts: { commits: number; entries: number; bytes: number } = {
    commits: 0,
    entries: 0,
    bytes: 0,
  };

  constructor(disk: Disk, segments: readonly Segment[], segmentBytes: number, options: WalOptions) {
    this.#disk = disk;
    this.#options = options;
    this.#segments = [...segments];
    this.#segmentBytes = segmentBytes;
    this.#nextIndex = options.nextIndex;
  }

  /**
   * Calls `done` when entries and hard state are durable.
   * @param restart a durable snapshot from another member
   */
  append(
    entries: readonly Entry[],
    hardState: HardState | null,
    done: () => void,
    restart: EntryPlace | null = null,
  ): void {
    this.#waiting.push({ entries, hardState, restart, done });
    if (!this.#isWriting) this.#write();
  }

  endSegment(): void {
    this.#isSegmentOver = true;
  }

  /** Removes segments without entries above `index`, except for the newest. */
  truncateBefore(index: number): void {
    while (this.#segments.length > 1 && this.#segments[1]!.firstIndex <= index + 1) {
      const { name } = this.#segments.shift()!;
      this.#disk.remove(name, (error) => error !== null && this.#fail(error));
    }
  }

  get segments(): readonly Segment[] {
    return this.#segments;
  }

  #write(): void {
    if (this.#hasFailed) return;
    if (this.#isWriting) throw new Error("the log has one write at a time");
    const group = this.#nextGroup();
    let record: Uint8Array;
    try {
      record = encodeRecord(this.#disk, encodeGroup(group));
    } catch (error) {
      return this.#fail(error as Error);
    }
    this.#isWriting = true;
    const first = this.#advance(group);
    const bytes = this.#needsSegment(first) ? this.#beginSegment(first, record) : record;
    this.#segmentBytes += bytes.length;
    this.counts.commits++;
    this.counts.entries += group.reduce((sum, { entries }) => sum + entries.length, 0);
    this.counts.bytes += bytes.length;
    this.#disk.commit(this.#segments[this.#segments.length - 1]!.name, bytes, (error) => {
      if (error !== null) return this.#fail(error);
      this.#isWriting = false;
      for (const { done } of group) done();
      // A callback may have appended, and so have begun the next write.
      if (!this.#isWriting && this.#waiting.length > 0) this.#write();
    });
  }

  #nextGroup(): readonly Append[] {
    let units = 0;
    let count = 0;
    for (const { entries } of this.#waiting) {
      units += entries.reduce((sum, { payload }) => sum + payload.length, 0);
      if (count > 0 && units > groupUnitsMax) break;
      count++;
    }
    const group = this.#waiting.slice(0, count);
    this.#waiting = this.#waiting.slice(count);
    return group;
  }

  #advance(group: readonly Append[]): number {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { entries, restart } of group) {
      if (restart !== null) this.#nextIndex = restart.index + 1;
      lowest = Math.min(lowest, entries[0]?.index ?? this.#nextIndex);
      this.#nextIndex = (entries[entries.length - 1]?.index ?? this.#nextIndex - 1) + 1;
    }
    return lowest;
  }

  /** Segments ascend by their first index, so older entries go into the newest one. */
  #needsSegment(first: number): boolean {
    const newest = this.#segments[this.#segments.length - 1];
    if (newest === undefined) return true;
    return (
      first > newest.firstIndex &&
      (this.#isSegmentOver ||
        this.#segmentBytes >= (this.#options.segmentBytesMax ?? segmentBytesDefault))
    );
  }

  #beginSegment(firstIndex: number, group: Uint8Array): Uint8Array {
    this.#segments.push({ name: segmentName(firstIndex), firstIndex });
    this.#segmentBytes = 0;
    this.#isSegmentOver = false;
    const head = encodeRecord(this.#disk, [encodeSegmentHead(this.#options.directory, firstIndex)]);
    const bytes = new Uint8Array(head.length + group.length);
    bytes.set(head);
    bytes.set(group, head.length);
    return bytes;
  }

  #fail(error: Error): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#options.onError(error);
  }
}
