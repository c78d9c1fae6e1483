/**
 * The binary format of ZooKeeper's messages. Texts, buffers and lists have their length before
 * them; −1 means null.
 */

export class JuteError extends Error {}

const int = 4;
const long = 8;

export class JuteReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get at(): number {
    return this.#at;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  boolean(): boolean {
    return this.#bytes[this.#skip(1)] !== 0;
  }

  byte(): number {
    return this.#bytes[this.#skip(1)]!;
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#skip(int));
  }

  long(): bigint {
    return this.#bytes.readBigInt64BE(this.#skip(long));
  }

  buffer(): Buffer | null {
    const length = this.int();
    if (length < 0) return null;
    const from = this.#skip(length);
    return this.#bytes.subarray(from, from + length);
  }

  text(): string | null {
    const length = this.int();
    if (length < 0) return null;
    const from = this.#skip(length);
    return this.#bytes.toString("utf8", from, from + length);
  }

  list<T>(read: () => T): T[] {
    const items: T[] = [];
    // Each item takes at least a byte, so a wrong length ends with the message.
    for (let left = this.int(); left > 0; left--) {
      if (this.isAtEnd) throw new JuteError("a list is longer than its message");
      items.push(read());
    }
    return items;
  }

  #skip(length: number): number {
    const from = this.#at;
    if (from + length > this.#bytes.length) throw new JuteError("the message ends too early");
    this.#at += length;
    return from;
  }
}

const bytesAtFirst = 256;

export class JuteWriter {
  #bytes: Buffer = Buffer.allocUnsafe(bytesAtFirst);
  /** The packet's length comes first. */
  #length = int;
  /** Names that clients can't process. */
  hidden = 0;

  boolean(value: boolean): void {
    const at = this.#room(1);
    this.#bytes[at] = value ? 1 : 0;
  }

  int(value: number): void {
    const at = this.#room(int);
    this.#bytes.writeInt32BE(value, at);
  }

  /** @param value an integer up to 2^53 */
  long(value: number | bigint): void {
    const at = this.#room(long);
    if (typeof value === "bigint") this.#bytes.writeBigInt64BE(value, at);
    else {
      this.#bytes.writeInt32BE(Math.floor(value / 2 ** 32), at);
      this.#bytes.writeUInt32BE(value >>> 0, at + int);
    }
  }

  buffer(value: Uint8Array | null): void {
    this.int(value?.length ?? -1);
    if (value === null) return;
    const at = this.#room(value.length);
    this.#bytes.set(value, at);
  }

  /** Fill it before the next call. */
  emptyBuffer(length: number): Buffer {
    this.int(length);
    const at = this.#room(length);
    return this.#bytes.subarray(at, at + length);
  }

  text(value: string, length: number = Buffer.byteLength(value)): void {
    this.int(length);
    const at = this.#room(length);
    this.#bytes.write(value, at);
  }

  list<T>(items: readonly T[], write: (item: T) => void): void {
    this.int(items.length);
    for (const item of items) write(item);
  }

  /** Nothing may be added later. */
  packet(): Buffer {
    this.#bytes.writeInt32BE(this.#length - int, 0);
    return this.#bytes.subarray(0, this.#length);
  }

  #room(length: number): number {
    const from = this.#length;
    this.#length += length;
    if (this.#length > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(
        Math.max(this.#length + bytesAtFirst, 2 * this.#bytes.length),
      );
      this.#bytes.copy(larger, 0, 0, from);
      this.#bytes = larger;
    }
    return from;
  }
}
