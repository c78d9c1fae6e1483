/** HMAC-SHA-256 (RFC 2104) from two hashes: for short frames, `createHmac` takes twice as long. */
import { createHmac, hash } from "node:crypto";

const blockBytes = 64;
const digestBytes = 32;
const shortBytes = 4_096;

export class FrameHmac {
  readonly #key: Buffer;
  readonly #inner: Buffer;
  readonly #outer: Buffer;

  constructor(key: Buffer) {
    this.#key = key.length > blockBytes ? hash("sha256", key, "buffer") : key;
    this.#inner = padKey(this.#key, 0x36, shortBytes);
    this.#outer = padKey(this.#key, 0x5c, digestBytes);
  }

  /** @param head ASCII before the body */
  digest(head: string, body: Buffer | Buffer[]): Buffer {
    if (Array.isArray(body) || head.length + body.length > shortBytes) {
      const hmac = createHmac("sha256", this.#key).update(head);
      for (const part of [body].flat()) hmac.update(part);
      return hmac.digest();
    }
    const from = blockBytes + this.#inner.write(head, blockBytes, "latin1");
    this.#inner.set(body, from);
    const inner = hash("sha256", this.#inner.subarray(0, from + body.length), "binary");
    this.#outer.write(inner, blockBytes, "latin1");
    return Buffer.from(hash("sha256", this.#outer, "binary"), "latin1");
  }
}

function padKey(key: Buffer, pad: number, roomBytes: number): Buffer {
  const block = Buffer.alloc(blockBytes + roomBytes, pad);
  for (const [at, byte] of key.entries()) block[at] = byte ^ pad;
  return block;
}
