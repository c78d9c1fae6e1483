/**
 * Snapshots as files. `NNNN.snap` holds the state after entry NNNN: a head, the pieces, and an end
 * that counts them. Without its end it is invalid.
 *
 * Invariants:
 * - A file gets its name only when it is complete and durable.
 * - A piece is requested only after the one before it is written, so a snapshot needs little memory
 *   and no long turn.
 * - A piece is copied before the next is requested, so all pieces may share their memory.
 * - The newest two files stay, in case one is damaged, and older ones until their readers finish.
 */
import type { Configuration, Part } from "@copse/raft";
import type { Disk } from "./disk.ts";
import { encodeRecord, headBytes, payloadBytesMax, readRecord, recordFormat } from "./record.ts";
import type { EntryPlace } from "./segment.ts";

export interface SnapshotRecord extends EntryPlace {
  readonly format: number;
  readonly directory: string;
  /** Absent in the first files of format 1, which a single member wrote. */
  readonly configuration?: Configuration;
}

export function snapshotHead(
  directory: string,
  { index, term, configuration }: SnapshotPlace,
): string {
  const head: SnapshotRecord = { format: recordFormat, directory, index, term, configuration };
  return `A${JSON.stringify(head)}`;
}

export interface SnapshotPlace extends EntryPlace {
  readonly configuration: Configuration;
}

const temporarySuffix = ".tmp";

export function snapshotName(index: number): string {
  return `${String(index).padStart(16, "0")}.snap`;
}

export function snapshotIndex(name: string): number | null {
  return /^\d{16}\.snap$/.test(name) ? Number(name.slice(0, 16)) : null;
}

/** Only the names that the log and its disk make, because the directory may have a user's files. */
export function isTemporary(name: string): boolean {
  return /^(\d{16}\.(snap|wal)|removed-\d+)\./.test(name) && name.endsWith(temporarySuffix);
}

export class SnapshotStore {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #onError: (error: Error) => void;
  #names: string[];
  #newest: SnapshotPlace | null;
  #isWriting = false;
  readonly #readings: Map<string, number> = new Map();
  #files = 0;

  /** @param onError receives the first disk error; the owner must end */
  constructor(
    disk: Disk,
    names: readonly string[],
    newest: SnapshotPlace | null,
    directory: string,
    onError: (error: Error) => void,
  ) {
    this.#disk = disk;
    this.#names = [...names];
    this.#newest = newest;
    this.#directory = directory;
    this.#onError = onError;
  }

  get isWriting(): boolean {
    return this.#isWriting;
  }

  get newest(): SnapshotPlace | null {
    return this.#newest;
  }

  /** The log after this index must stay. */
  get oldestRead(): number {
    return Math.min(
      Number.POSITIVE_INFINITY,
      ...[...this.#readings.keys()].map((name) => snapshotIndex(name)!),
    );
  }

  /** @param done receives the size once the snapshot is durable */
  write(place: SnapshotPlace, nextPiece: () => Part | null, done: (bytes: number) => void): void {
    if (this.#isWriting) throw new Error("a snapshot is being written already");
    this.#isWriting = true;
    const file = this.create(place);
    let next = nextPiece();
    const step = (): void => {
      if (next !== null) {
        file.add(next, step);
        next = nextPiece();
        return;
      }
      file.finish((bytes) => {
        this.#isWriting = false;
        done(bytes);
      });
    };
    step();
  }

  create(place: SnapshotPlace): SnapshotFile {
    const { index } = place;
    const head = snapshotHead(this.#directory, place);
    // This member and a leader may write the same index at the same time.
    const temporary = `${snapshotName(index)}.${++this.#files}${temporarySuffix}`;
    return new SnapshotFile(this.#disk, temporary, head, this.#onError, (written, done) => {
      this.#disk.rename(temporary, snapshotName(index), (error) => {
        if (error !== null) return this.#onError(error);
        if (!this.#names.includes(snapshotName(index))) this.#names.push(snapshotName(index));
        if (this.#newest === null || index >= this.#newest.index) this.#newest = place;
        this.#removeOlder();
        done(written);
      });
    });
  }

  /** The caller must close it. */
  open(): StoredReading {
    const place = this.#newest;
    if (place === null) throw new Error("there is no snapshot yet");
    const name = snapshotName(place.index);
    this.#readings.set(name, (this.#readings.get(name) ?? 0) + 1);
    return new StoredReading(this.#disk, name, place, () => {
      const left = this.#readings.get(name)! - 1;
      if (left > 0) this.#readings.set(name, left);
      else this.#readings.delete(name);
      this.#removeOlder();
    });
  }

  /** The log after this index leads to the newest state if the newest snapshot is damaged. */
  get oldestKept(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#names.map((name) => snapshotIndex(name)!));
  }

  #removeOlder(): void {
    const newest = this.#newest?.index ?? 0;
    const [fallback] = this.#names
      .filter((name) => snapshotIndex(name)! < newest)
      .sort()
      .slice(-1);
    const isKept = (name: string): boolean =>
      snapshotIndex(name)! >= newest || name === fallback || this.#readings.has(name);
    for (const name of this.#names.filter((stored) => !isKept(stored))) {
      this.#disk.remove(name, (failure) => failure !== null && this.#onError(failure));
    }
    this.#names = this.#names.filter(isKept);
  }
}

/** Bytes between syncs: one large sync would delay those of the log. */
const syncedBytes = 4_194_304;

/** A snapshot in progress. The next piece may follow when the one before is written. */
export class SnapshotFile {
  readonly #disk: Disk;
  readonly #name: string;
  readonly #onError: (error: Error) => void;
  readonly #place: (bytes: number, done: (bytes: number) => void) => void;
  #head: string | null;
  #pieces = 0;
  #bytes = 0;
  #syncedBytes = 0;

  constructor(
    disk: Disk,
    name: string,
    head: string,
    onError: (error: Error) => void,
    place: (bytes: number, done: (bytes: number) => void) => void,
  ) {
    this.#disk = disk;
    this.#name = name;
    this.#head = head;
    this.#onError = onError;
    this.#place = place;
  }

  add(piece: Part, done: () => void): void {
    this.#pieces++;
    const isSynced = this.#bytes - this.#syncedBytes >= syncedBytes;
    if (isSynced) this.#syncedBytes = this.#bytes;
    this.#append(["P", piece], isSynced, done);
  }

  finish(done: (bytes: number) => void): void {
    this.#append([`Z${this.#pieces}`], true, () => this.#place(this.#bytes, done));
  }

  abandon(): void {
    this.#disk.remove(this.#name, () => {}); // Nothing depends on it, and the next start removes what is left.
  }

  #append(payload: readonly Part[], isSynced: boolean, next: () => void): void {
    let bytes: Uint8Array;
    try {
      const record = encodeRecord(this.#disk, payload);
      bytes = this.#head === null ? record : concat(encodeRecord(this.#disk, [this.#head]), record);
    } catch (error) {
      return this.#onError(error as Error);
    }
    this.#head = null;
    this.#bytes += bytes.length;
    this.#disk.append(this.#name, bytes, isSynced, (error) =>
      error === null ? next() : this.#onError(error),
    );
  }
}

function concat(first: Uint8Array, second: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(first.length + second.length);
  bytes.set(first);
  bytes.set(second, first.length);
  return bytes;
}

export interface SnapshotReading {
  readonly place: SnapshotPlace;
  /** Reads base64. An error means that the file is damaged or gone. */
  bytes(
    offset: number,
    length: number,
    done: (error: Error | null, base64: string, count: number) => void,
  ): void;
  /** Returns null after the last piece. */
  next(done: (error: Error | null, piece: string | null) => void): void;
  close(): void;
}

class StoredReading implements SnapshotReading {
  readonly place: SnapshotPlace;
  readonly #disk: Disk;
  readonly #name: string;
  readonly #release: () => void;
  #offset = 0;
  #isClosed = false;

  constructor(disk: Disk, name: string, place: SnapshotPlace, release: () => void) {
    this.#disk = disk;
    this.#name = name;
    this.place = place;
    this.#release = release;
  }

  bytes(
    offset: number,
    length: number,
    done: (error: Error | null, base64: string, count: number) => void,
  ): void {
    this.#disk.readLater(this.#name, offset, length, (error, bytes) => {
      if (!this.#isClosed) done(error, this.#disk.base64(bytes), bytes.length);
    });
  }

  next(done: (error: Error | null, piece: string | null) => void): void {
    this.#disk.readLater(this.#name, this.#offset, headBytes, (failure, head) => {
      if (this.#isClosed) return;
      if (failure !== null || head.length < headBytes)
        return done(failure ?? new Error(`${this.#name} is truncated`), null);
      const length = new DataView(head.buffer, head.byteOffset, headBytes).getUint32(4);
      if (length > payloadBytesMax) return done(new Error(`${this.#name} is damaged`), null);
      this.#disk.readLater(this.#name, this.#offset, headBytes + length, (error, bytes) => {
        if (this.#isClosed) return;
        if (error !== null) return done(error, null);
        const read = readRecord(this.#disk, bytes, 0);
        if (read.kind !== "whole") return done(new Error(`${this.#name} is damaged`), null);
        this.#offset += read.next;
        const kind = read.payload[0];
        if (kind === "A") this.next(done);
        else done(null, kind === "P" ? read.payload.slice(1) : null);
      });
    });
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#release();
  }
}

/**
 * @param directory the id that it must have; null accepts any
 * @throws Error if the file is damaged, incomplete, or of another format or directory
 */
export function loadSnapshot(
  disk: Disk,
  name: string,
  directory: string | null,
  receive: (piece: string) => void,
): SnapshotRecord {
  const size = disk.size(name);
  let head: SnapshotRecord | null = null;
  let pieces = 0;
  let isComplete = false;
  for (let offset = 0; offset < size;) {
    const length = new DataView(copy(disk.read(name, offset, headBytes)).buffer);
    if (length.byteLength < headBytes) break;
    const record = disk.read(name, offset, headBytes + length.getUint32(4));
    const read = readRecord(disk, record, 0);
    if (read.kind !== "whole") break;
    offset += read.next;
    const [kind, text] = [read.payload[0], read.payload.slice(1)];
    if (kind === "A") head = checkHead(JSON.parse(text) as SnapshotRecord, name, directory);
    else if (kind === "P") {
      pieces++;
      receive(text);
    } else isComplete = kind === "Z" && Number(text) === pieces && offset === size;
  }
  if (head === null || !isComplete)
    throw new Error(`${name} is damaged: the state it holds can't be trusted`);
  return head;
}

function copy(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return new Uint8Array(bytes);
}

/** The name of the error for a snapshot of another release. A receiver of pieces uses it too. */
export const unknownFormat = "UnknownFormatError";

function checkHead(head: SnapshotRecord, name: string, directory: string | null): SnapshotRecord {
  if (head.format !== recordFormat) {
    const why = `${name} has format ${head.format}; this build reads format ${recordFormat}`;
    throw Object.assign(new Error(why), { name: unknownFormat });
  }
  if (directory !== null && head.directory !== directory)
    throw new Error(`${name} belongs to another data directory`);
  return head;
}
