/**
 * Recovers the log from its files at the start.
 *
 * Invariants:
 * - No acknowledged entry is lost in silence. Bytes after the last whole record of the newest
 *   segment are a torn write, which was never acknowledged, and are cut. Any other bad record is
 *   refused.
 * - Entries follow each other and the snapshot without a gap. An entry replaces all from its index
 *   on. Entries that do not continue the snapshot were never committed, and are dropped.
 * - If the newest snapshot is damaged, the one before it and the log since then give the same
 *   state. One of an unknown format is not damaged: it is refused before any file is removed.
 *
 * Zeros at the end of a segment are room for further records.
 */
import type { Configuration, Entry, HardState } from "@copse/raft";
import type { Disk } from "./disk.ts";
import { findRecord, readRecordBytes } from "./record.ts";
import { decodeGroup, decodeSegmentHead, type EntryPlace, segmentIndex } from "./segment.ts";
import {
  isTemporary,
  loadSnapshot,
  type SnapshotRecord,
  snapshotIndex,
  unknownFormat,
} from "./snapshot-store.ts";
import type { Segment } from "./wal.ts";

export interface RecoveredLog {
  readonly snapshot: EntryPlace & { readonly configuration: Configuration | null };
  readonly snapshotNames: readonly string[];
  readonly damaged: readonly string[];
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
  readonly segments: readonly Segment[];
  readonly segmentBytes: number;
  readonly tornBytes: number;
}

/** The message names the file. */
export class CorruptLogError extends Error {
  override readonly name: string = "CorruptLogError";
}

/** No release could use the files. The host adds the remedy, because it knows path and member. */
export class DamagedLogError extends CorruptLogError {}

/** A snapshot has all entries of the damaged segment, so the log is whole without it. */
export class NeedlessSegmentError extends DamagedLogError {
  /** The damaged segment and all older segments, which `Wal.truncateBefore` would remove. */
  readonly segments: readonly string[];

  constructor(message: string, segments: readonly string[]) {
    super(message);
    this.segments = segments;
  }
}

/**
 * @param receivePiece receives the pieces of the newest snapshot
 * @param again discards them, because an older snapshot follows
 * @throws CorruptLogError
 */
export function recover(
  disk: Disk,
  directory: string,
  receivePiece: (piece: string) => void,
  again?: () => void,
): RecoveredLog {
  disk.finishRewrites();
  const names = disk.list();
  const snapshotNames = names.filter((name) => snapshotIndex(name) !== null);
  const segments = names.flatMap((name) => {
    const firstIndex = segmentIndex(name);
    return firstIndex === null ? [] : [{ name, firstIndex }];
  });
  const damaged: string[] = [];
  let head: SnapshotRecord | null = null;
  for (const name of [...snapshotNames].reverse()) {
    try {
      head = loadSnapshot(disk, name, directory, receivePiece);
      break;
    } catch (error) {
      // The file is whole, and the newer build needs it.
      if (error instanceof Error && error.name === unknownFormat)
        throw new CorruptLogError(`${name}: ${error.message}. Start the release that wrote it.`);
      const isLast = damaged.length === snapshotNames.length - 1;
      if (again === undefined || isLast)
        throw corrupt(damaged[0] ?? name, error instanceof Error ? error.message : String(error));
      damaged.push(name);
      again();
    }
  }
  for (const name of names) if (isTemporary(name)) disk.remove(name, ignoreLeftover);
  const snapshot =
    head === null
      ? noSnapshot
      : { index: head.index, term: head.term, configuration: head.configuration ?? null };
  const oldest = segments[0];
  if (oldest !== undefined && oldest.firstIndex > snapshot.index + 1) {
    throw corrupt(
      oldest.name,
      `the log begins at entry ${oldest.firstIndex}, and no snapshot holds the ${oldest.firstIndex - 1} before it`,
    );
  }
  const reading = new SegmentReading(disk, directory, snapshot);
  for (const [at, segment] of segments.entries()) {
    const next = segments[at + 1];
    try {
      reading.read(segment, next === undefined);
    } catch (thrown) {
      const error = corrupt(
        segment.name,
        thrown instanceof Error ? thrown.message : String(thrown),
      );
      if (next === undefined || next.firstIndex > snapshot.index + 1) throw error;
      const needless = segments.slice(0, at + 1).map(({ name }) => name);
      throw new NeedlessSegmentError(error.message, needless);
    }
  }
  // The damaged snapshot held all acknowledged entries up to its index.
  const [lost] = damaged;
  if (lost !== undefined && snapshot.index + reading.entries.length < snapshotIndex(lost)!) {
    throw corrupt(
      lost,
      "it is damaged, and the log does not lead from the previous snapshot up to this one",
    );
  }
  for (const name of damaged) disk.remove(name, ignoreLeftover);
  const whole = reading.isNewestEmpty ? segments.slice(0, -1) : segments;
  const last = whole[whole.length - 1];
  if (last !== undefined) disk.rewrite(last.name, reading.doubtedFrom);
  return {
    snapshot,
    snapshotNames: snapshotNames.filter((name) => !damaged.includes(name)),
    damaged,
    entries: reading.entries,
    hardState: atLeastTerm(reading.hardState, snapshot.term),
    segments: whole,
    segmentBytes: last === undefined ? 0 : disk.size(last.name),
    tornBytes: reading.tornBytes,
  };
}

const noSnapshot: RecoveredLog["snapshot"] = { index: 0, term: 0, configuration: null };
export const noHardState: HardState = { term: 0, vote: 0, commit: 0 };

/** The process may have ended before it stored the snapshot's term. */
function atLeastTerm(state: HardState, term: number): HardState {
  return state.term >= term ? state : { ...state, term, vote: 0 };
}

function ignoreLeftover(): void {}

function corrupt(name: string, what: string): CorruptLogError {
  return new DamagedLogError(`${name}: ${what}.`);
}

/** The last records that each start writes again. */
const doubtedRecordsMin = 2;
const doubtedBytes = 1_048_576;

/** Bytes of a segment that are read at once. */
const windowBytes = 1_048_576;

class SegmentReading {
  readonly entries: Entry[] = [];
  hardState: HardState = noHardState;
  tornBytes = 0;
  isNewestEmpty = false;
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #snapshot: EntryPlace;
  #records: readonly number[] = [];
  #isConnected = true;

  constructor(disk: Disk, directory: string, snapshot: EntryPlace) {
    this.#disk = disk;
    this.#directory = directory;
    this.#snapshot = snapshot;
  }

  /**
   * The offset from which the newest segment is written again: the disk may lack what the system
   * still shows. A full device may store a part of a write, report no error, and refuse only the
   * next one.
   */
  get doubtedFrom(): number {
    const end = this.#records.at(-1) ?? 0;
    const recent = this.#records.findIndex((offset) => offset >= end - doubtedBytes);
    const from = Math.min(recent, this.#records.length - doubtedRecordsMin);
    return from <= 1 ? 0 : this.#records[from]!;
  }

  read(segment: Segment, isNewest: boolean): void {
    const records: number[] = [];
    const size = this.#disk.size(segment.name);
    let offset = 0;
    for (let length = windowBytes; ;) {
      const from = offset;
      const bytes = this.#disk.read(segment.name, from, Math.min(length, size - from));
      for (;;) {
        const read = readRecordBytes(this.#disk, bytes, offset - from);
        if (read.kind !== "whole") break;
        if (offset === 0) this.#readHead(segment, this.#disk.decode(read.payload));
        else this.#readGroup(read.payload);
        records.push(offset);
        // A segment without any record does not count.
        this.#records = records;
        offset = from + read.next;
      }
      if (from + length >= size) {
        if (offset < size || offset === 0)
          this.#cut(segment, bytes.subarray(offset - from), offset, isNewest);
        return;
      }
      // The record is longer than the window, or damaged.
      if (offset === from) length *= 4;
    }
  }

  #readHead(segment: Segment, payload: string): void {
    const head = decodeSegmentHead(payload);
    if (head.directory !== this.#directory) throw new Error("it belongs to another data directory");
    if (head.firstIndex !== segment.firstIndex)
      throw new Error("its file name and its header disagree");
  }

  #readGroup(payload: Uint8Array): void {
    decodeGroup(
      this.#disk,
      payload,
      {
        entry: (entry) => this.#readEntry(entry),
        hardState: (state) => {
          this.hardState = state;
        },
        restart: ({ index }) => {
          if (index > this.#snapshot.index)
            throw new Error(`the log restarts after entry ${index}, but its snapshot is missing`);
          this.#isConnected = true;
          this.entries.length = 0;
        },
      },
      this.#snapshot.index,
    );
  }

  #readEntry(entry: Entry): void {
    const { index, term } = this.#snapshot;
    if (entry.index <= index) {
      this.entries.length = 0;
      this.#isConnected = entry.index < index || entry.term === term;
      return;
    }
    if (!this.#isConnected) return;
    const expected = (this.entries[this.entries.length - 1]?.index ?? index) + 1;
    if (entry.index > expected) throw new Error(`found entry ${entry.index}, expected ${expected}`);
    if (entry.index < expected) this.entries.length = entry.index - index - 1;
    this.entries.push(entry);
  }

  /** @param rest the segment from `offset` on */
  #cut(segment: Segment, rest: Uint8Array, offset: number, isNewest: boolean): void {
    const end = endOfContent(rest);
    if (!isNewest && offset > 0 && end === 0) return;
    if (!isNewest)
      throw new Error(`a record at byte ${offset} is damaged, and newer segments follow`);
    const whole = findRecord(this.#disk, rest, 1);
    if (whole >= 0)
      throw new Error(
        `a record at byte ${offset} is damaged, and a whole one follows at byte ${offset + whole}`,
      );
    this.tornBytes = end;
    if (offset > 0) this.#disk.truncate(segment.name, offset);
    else {
      this.isNewestEmpty = true;
      this.#disk.truncate(segment.name, 0);
      this.#disk.remove(segment.name, ignoreLeftover);
    }
  }
}

function endOfContent(bytes: Uint8Array): number {
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end--;
  return end;
}
