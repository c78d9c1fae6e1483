/**
 * Frames between members: four bytes of length, eight of a tag, then UTF-8. The tag is a CRC-32
 * before the handshake and without a secret. After it, an HMAC over direction, number and text
 * keeps frames from being changed, dropped or repeated.
 */
import { timingSafeEqual } from "node:crypto";
import { crc32 } from "node:zlib";
import { FrameHmac } from "./frame-hmac.ts";

const headBytes = 12;
const tagBytes = 8;
export const peerFrameBytesMax = 134_217_728;
export const helloBytesMax = 16_384;

export interface Sealer {
  tag(body: Buffer | Buffer[]): Buffer;
}

export const checksum: Sealer = {
  tag(body) {
    const tag = Buffer.alloc(tagBytes);
    tag.writeUInt32BE(
      Array.isArray(body)
        ? body.reduce((sum, part) => (part.length === 0 ? sum : crc32(part, sum)), 0)
        : crc32(body),
    );
    return tag;
  },
};

/** @param direction prevents that a frame is sent back to its sender */
export function sealer(key: Buffer, direction: "dialer" | "acceptor"): Sealer {
  let number = 0;
  const hmac = new FrameHmac(key);
  return { tag: (body) => hmac.digest(`${direction} ${++number} `, body).subarray(0, tagBytes) };
}

export function encodePeerFrame(text: string, seal: Sealer): Buffer {
  const bytes = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(headBytes + bytes);
  frame.writeUInt32BE(bytes);
  frame.write(text, headBytes, "utf8");
  seal.tag(frame.subarray(headBytes)).copy(frame, 4);
  return frame;
}

export function peerFrameHead(body: Buffer[], seal: Sealer): Buffer {
  const head = Buffer.allocUnsafe(headBytes);
  head.writeUInt32BE(body.reduce((sum, { length }) => sum + length, 0));
  seal.tag(body).copy(head, 4);
  return head;
}

/** @throws Error if a frame is too large or its tag is wrong */
export class PeerFrameReader {
  #chunks: Buffer[] = [];
  #bytes = 0;
  #wanted = headBytes;
  seal: Sealer = checksum;
  bytesMax: number = helloBytesMax;

  push(chunk: Buffer, receive: (body: Buffer) => void): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    while (this.#bytes >= this.#wanted) {
      const bytes = this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks);
      this.#chunks = [bytes];
      const length = bytes.readUInt32BE(0);
      if (length > this.bytesMax)
        throw new Error(`a frame of ${length} bytes exceeds the limit of ${this.bytesMax} bytes`);
      this.#wanted = headBytes + length;
      if (bytes.length < this.#wanted) return;
      const body = bytes.subarray(headBytes, this.#wanted);
      if (!timingSafeEqual(this.seal.tag(body), bytes.subarray(4, headBytes)))
        throw new Error("a frame's tag is wrong");
      this.#chunks = bytes.length === this.#wanted ? [] : [bytes.subarray(this.#wanted)];
      this.#bytes -= this.#wanted;
      this.#wanted = headBytes;
      receive(body);
    }
  }
}
