/** Writes UTF-8 into reused memory. Joined strings cause twenty times their size in garbage. */
import { escapeInto } from "./byte-escapes.ts";
import { fingerprintOfUtf8 } from "./fingerprint.ts";
import { integerUnits } from "./literal.ts";
import { utf8Decode, utf8Encode } from "./utf8.ts";

/** Text, or an object that writes it when it is sent. */
export interface Piece {
  /** UTF-16 units, estimated for unwritten text. */
  readonly length: number;
  toString(): string;
  writeTo?(writer: ByteWriter): void;
}

/** Constant ASCII, as words of eight bytes. */
export interface Phrase {
  readonly length: number;
  readonly words: readonly number[];
}

const wordBytes = 8;
const firstBytes = 1_024;
const keptBytesMax = 4_194_304;
/** Up to here, a loop copies quicker than a native call. */
const loopBytesMax = 512;
const integerBytesMax = 17;
const [minus, zero] = [0x2d, 0x30];

const digitPairs = Uint16Array.from(
  { length: 100 },
  (_, pair) => zero + Math.floor(pair / 10) + ((zero + (pair % 10)) << 8),
);

/**
 * A Float64 is the only way to store eight bytes in one step without a BigInt. ASCII never forms a
 * NaN, whose bits the host might change.
 */
export function phrase(text: string): Phrase {
  const count = Math.ceil(text.length / wordBytes);
  const view = new DataView(utf8Encode(text.padEnd(count * wordBytes)).buffer);
  const words: number[] = [];
  for (let at = 0; at < count; at++) words.push(view.getFloat64(at * wordBytes, true));
  return { length: text.length, words };
}

export class ByteWriter {
  protected memory: Uint8Array = this.allocate(firstBytes);
  #view: DataView = new DataView(this.memory.buffer);
  length = 0;

  phrase({ length, words }: Phrase): this {
    const from = this.reserve(length + wordBytes);
    const view = this.#view;
    for (let at = 0; at < words.length; at++)
      view.setFloat64(from + at * wordBytes, words[at]!, true);
    this.length = from + length;
    return this;
  }

  integer(integer: number): this {
    this.reserve(integerBytesMax);
    if (integer < 0) this.memory[this.length++] = minus;
    const size = Math.abs(integer);
    if (size < 1e9) return this.#digits(size | 0, integerUnits(size));
    const high = Math.floor(size / 1e8) | 0;
    return this.#digits(high, integerUnits(high)).#digits((size - high * 1e8) | 0, 8);
  }

  text(text: string): this {
    const from = this.reserve(text.length);
    const { memory } = this;
    for (let at = 0; at < text.length; at++) {
      const unit = text.charCodeAt(at);
      if (unit >= 0x80) return this.bytes(utf8Encode(text));
      memory[from + at] = unit;
    }
    this.length = from + text.length;
    return this;
  }

  bytes(bytes: Uint8Array): this {
    const from = this.reserve(bytes.length);
    this.memory.set(bytes, from);
    this.length = from + bytes.length;
    return this;
  }

  escaped(bytes: Uint8Array): this {
    const from = this.reserve(2 * bytes.length);
    this.length = escapeInto(bytes, this.memory, from);
    return this;
  }

  piece(piece: Piece): this {
    if (typeof piece === "string" || piece.writeTo === undefined) return this.text(String(piece));
    piece.writeTo(this);
    return this;
  }

  get fingerprint(): number {
    return fingerprintOfUtf8(this.memory, this.length);
  }

  /** Appends the content of `other`, and empties it. */
  move(other: ByteWriter): this {
    const { length } = other;
    if (length > loopBytesMax) return this.bytes(other.release());
    const from = this.reserve(length + 4);
    other.reserve(4);
    const source = other.#view;
    const view = this.#view;
    for (let at = 0; at < length; at += 4)
      view.setInt32(from + at, source.getInt32(at, true), true);
    this.length = from + length;
    other.length = 0;
    return this;
  }

  /** Returns the text, and empties the writer. */
  end(): Piece {
    return utf8Decode(this.release())!;
  }

  /** Like `end`, but the text is valid only until the next write, which may save a copy. */
  lend(): Piece {
    return this.end();
  }

  /** The result is valid until the next write. */
  protected release(): Uint8Array {
    const written = this.memory.subarray(0, this.length);
    this.length = 0;
    if (this.memory.length > keptBytesMax) this.#resize(firstBytes);
    return written;
  }

  protected allocate(bytes: number): Uint8Array {
    return new Uint8Array(bytes);
  }

  protected reserve(bytes: number): number {
    const { length } = this;
    if (length + bytes > this.memory.length) this.#resize(2 * length + bytes);
    return length;
  }

  #resize(bytes: number): void {
    const memory = this.allocate(bytes);
    memory.set(this.memory.subarray(0, this.length));
    this.memory = memory;
    this.#view = new DataView(memory.buffer);
  }

  #digits(integer: number, count: number): this {
    const { memory, length } = this;
    let left = integer;
    let at = length + count - 2;
    for (; at >= length; at -= 2) {
      const hundreds = (left / 100) | 0;
      this.#view.setUint16(at, digitPairs[left - hundreds * 100]!, true);
      left = hundreds;
    }
    if (at + 1 === length) memory[length] = zero + left;
    this.length = length + count;
    return this;
  }
}
