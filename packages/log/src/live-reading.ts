/**
 * A snapshot that is read while it is made, for a member without a disk. Its bytes equal those of
 * the file.
 *
 * Invariant: it is read forward only, with at most one piece and the requested bytes in memory.
 */
import type { Disk } from "./disk.ts";
import { encodeRecord } from "./record.ts";
import { type SnapshotPlace, type SnapshotReading, snapshotHead } from "./snapshot-store.ts";

export interface LiveReadingOptions {
  readonly codec: Pick<Disk, "encode" | "crc32" | "base64">;
  readonly directory: string;
  readonly place: SnapshotPlace;
  readonly nextPiece: () => string | null;
  readonly release: () => void;
}

export class LiveReading implements SnapshotReading {
  readonly #options: LiveReadingOptions;
  #made: Uint8Array[] = [];
  #offset = 0;
  #length = 0;
  #pieces = 0;
  #isWhole = false;
  #isClosed = false;

  constructor(options: LiveReadingOptions) {
    this.#options = options;
    this.#add(snapshotHead(options.directory, options.place));
  }

  get place(): SnapshotPlace {
    return this.#options.place;
  }

  next(done: (error: Error | null, piece: string | null) => void): void {
    done(null, this.#isClosed ? null : this.#options.nextPiece());
  }

  /** @param offset the end of the last read */
  bytes(
    offset: number,
    length: number,
    done: (error: Error | null, base64: string, count: number) => void,
  ): void {
    if (this.#isClosed || offset !== this.#offset)
      return done(new Error("the snapshot can only be read once, in order from offset 0"), "", 0);
    while (this.#length < length && !this.#isWhole) this.#make();
    const bytes = this.#read(Math.min(length, this.#length));
    done(null, this.#options.codec.base64(bytes), bytes.length);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#options.release();
  }

  #make(): void {
    const piece = this.#options.nextPiece();
    this.#isWhole = piece === null;
    this.#add(piece === null ? `Z${this.#pieces}` : `P${piece}`);
    this.#pieces++;
  }

  #add(payload: string): void {
    const record = encodeRecord(this.#options.codec, [payload]);
    this.#made.push(record);
    this.#length += record.length;
  }

  #read(length: number): Uint8Array {
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length;) {
      const first = this.#made.shift()!;
      const part = first.subarray(0, length - at);
      bytes.set(part, at);
      at += part.length;
      if (part.length < first.length) this.#made.unshift(first.subarray(part.length));
    }
    this.#length -= length;
    this.#offset += length;
    return bytes;
  }
}
