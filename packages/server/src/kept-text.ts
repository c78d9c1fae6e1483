/** Long ASCII texts outside of the heap, so that the garbage collector does not copy them. */
import { Buffer, isAscii } from "node:buffer";
import { crc32 } from "node:zlib";
import { ByteWriter, type KeptText, keepLongTexts, type Piece } from "@copse/protocol";

/** Bytes of the longest character: with as many left over, nothing was cut off. */
const longestBytes = 4;

export class BufferText implements KeptText {
  readonly bytes: Buffer;
  #crc32: number | null = null;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get length(): number {
    return this.bytes.length;
  }

  get crc32(): number {
    this.#crc32 ??= crc32(this.bytes);
    return this.#crc32;
  }

  /** 32 bytes at a time take a sixth of the time of a regular expression. */
  get hasControls(): boolean {
    const { buffer, byteOffset, length } = this.bytes;
    const words = new Int32Array(buffer, byteOffset, length >> 2);
    const end = words.length & ~7;
    // A byte below a space borrows, which sets its highest bit.
    let borrows = 0;
    for (let at = 0; at < end; at += 8) {
      borrows |=
        (words[at]! - spaces) |
        (words[at + 1]! - spaces) |
        (words[at + 2]! - spaces) |
        (words[at + 3]! - spaces) |
        (words[at + 4]! - spaces) |
        (words[at + 5]! - spaces) |
        (words[at + 6]! - spaces) |
        (words[at + 7]! - spaces);
    }
    if ((borrows & highest) !== 0) return true;
    for (let byte = end * 4; byte < length; byte++) if (this.bytes[byte]! < 0x20) return true;
    return false;
  }

  toString(): string {
    return this.bytes.toString("latin1");
  }

  writeTo(writer: ByteWriter): void {
    writer.bytes(this.bytes);
  }
}

/** UTF-16 units from which a native call is quicker than a loop. */
const nativeUnits = 48;
const unitBytesMax = 3;
export const longBytes = 4_096;

export class BufferWriter extends ByteWriter {
  override text(text: string): this {
    if (text.length < nativeUnits) return super.text(text);
    const from = this.reserve(text.length * unitBytesMax);
    this.length = from + (this.memory as Buffer).write(text, from);
    return this;
  }

  override end(): Piece {
    const bytes = this.release();
    return bytes.length >= longBytes && isAscii(bytes) ? keptCopy(bytes) : bytes.toString();
  }

  override release(): Buffer {
    return super.release() as Buffer;
  }

  protected override allocate(bytes: number): Uint8Array {
    return Buffer.allocUnsafeSlow(bytes);
  }
}

/** A part of Node's pool would keep all of it in memory. */
export function keptCopy(bytes: Uint8Array): BufferText {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return new BufferText(copy);
}

const spaces = 0x20202020;
const highest = 0x80808080;

const [quote, backslash] = [0x22, 0x5c];

export function keepTexts(): void {
  keepLongTexts({ text: keptOf, literal: literalOf, writer: () => new BufferWriter() });
}

function keptOf(text: string): BufferText | string {
  const bytes = Buffer.allocUnsafeSlow(text.length + longestBytes);
  return bytes.write(text, "utf8") === text.length
    ? new BufferText(bytes.subarray(0, text.length))
    : text;
}

function literalOf(bytes: Uint8Array): BufferText | null {
  if (!isAscii(bytes) || bytes.includes(quote) || bytes.includes(backslash)) return null;
  const literal = Buffer.allocUnsafeSlow(bytes.length + 2);
  literal.set(bytes, 1);
  literal[0] = quote;
  literal[literal.length - 1] = quote;
  return new BufferText(literal);
}
