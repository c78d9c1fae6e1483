/** Splits a stream into packets. */
import { JuteError } from "./jute.ts";

const lengthBytes = 4;

export class LongPacketError extends JuteError {}

export class Packets {
  readonly #bytesMax: number;
  #chunks: Buffer[] = [];
  /** Where the first chunk continues. */
  #from = 0;
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
  }

  /** Does not remove the bytes. */
  start(length: number): Buffer | null {
    return this.#bytes < length
      ? null
      : this.#first(length).subarray(this.#from, this.#from + length);
  }

  /**
   * Returns null until the packet is complete.
   * @throws LongPacketError if it is too long
   */
  next(bytesMax: number = this.#bytesMax): Buffer | null {
    if (this.#bytes < lengthBytes) return null;
    const length = this.#first(lengthBytes).readInt32BE(this.#from);
    if (length < 0 || length > bytesMax) throw new LongPacketError("the packet is too long");
    const size = lengthBytes + length;
    if (this.#bytes < size) return null;
    const first = this.#first(size);
    const from = this.#from + lengthBytes;
    this.#from += size;
    this.#bytes -= size;
    if (this.#from === first.length) {
      this.#chunks.shift();
      this.#from = 0;
    }
    return first.subarray(from, from + length);
  }

  /** Joins chunks until the first is long enough. */
  #first(length: number): Buffer {
    const first = this.#chunks[0]!;
    if (first.length - this.#from >= length) return first;
    const joined = Buffer.concat([first.subarray(this.#from), ...this.#chunks.slice(1)]);
    this.#chunks = [joined];
    this.#from = 0;
    return joined;
  }
}
