/**
 * One message as the bytes of WebSocket frames, which are made once for all sockets that get it.
 *
 * In its compressed form (RFC 7692), each long value has its own blocks of DEFLATE, and all other
 * text is in stored blocks. That form is one frame (SPEC.md, C19).
 */
import { BufferText, BufferWriter, textOf } from "@copse/buffers";
import { hasBytes, type Piece } from "@copse/protocol";
import { type ChunkKind, keptUnitsMin } from "@copse/protocol/internal";
import type { CompressedValues } from "../compression/compressed-values.ts";

/** Bits of a frame's first byte. */
export const frameBits = { final: 0x80, compressed: 0x40, text: 0x01, ping: 0x09 } as const;
const wholeText = frameBits.final | frameBits.text;
const storedBytesMax = 65_535;
/** The start of an empty stored block, which ends every compressed message. */
const lastByte: Buffer = Buffer.alloc(1);
const pingFrame: Buffer = Buffer.from([frameBits.final | frameBits.ping, 0]);

/** Immutable. They are written together. */
export type FrameBytes = readonly (Buffer | string)[];

/** Bytes of text, or a long value. */
export type MessagePart = Buffer | BufferText;

/** Copies text, but not long values. */
class PartWriter extends BufferWriter {
  #parts: MessagePart[] = [];

  /** Without a long value, it returns the bytes, which are valid only until the next call. */
  split(piece: Piece): MessagePart[] | Buffer {
    const parts = this.piece(piece).#parts;
    if (parts.length === 0) return this.release();
    this.#cut();
    this.#parts = [];
    return parts;
  }

  override piece(piece: Piece): this {
    if (!(piece instanceof BufferText) || piece.data === null) return super.piece(piece);
    this.#cut();
    this.#parts.push(piece);
    return this;
  }

  #cut(): void {
    if (this.length > 0) this.#parts.push(Buffer.from(this.release()));
  }
}

const writer = new PartWriter();

export function partsOf(piece: Piece): MessagePart[] {
  const parts = writer.split(piece);
  return Array.isArray(parts) ? parts : [Buffer.from(parts)];
}

export function bytesOf(part: MessagePart): Buffer {
  return part instanceof BufferText ? part.bytes : part;
}

export class WsMessage {
  /** Of the plain form. */
  readonly bytes: number;
  plain: FrameBytes;
  readonly isOfSubscription: boolean;
  /** Null without a long value. */
  readonly #parts: readonly MessagePart[] | null;
  #compressed: FrameBytes | Promise<unknown> | null = null;

  /** Long text stays a string, because a buffer outside of Node's pool costs more. */
  static of(text: Piece, kind?: ChunkKind): WsMessage {
    if (text.length >= keptUnitsMin && !hasBytes(text)) return WsMessage.#ofString(String(text));
    const parts = writer.split(text);
    if (Array.isArray(parts)) return WsMessage.ofParts(parts, kind);
    if (parts.length >= keptUnitsMin) return WsMessage.#ofString(textOf(parts), parts.length);
    const frame = joinedFrame(parts);
    // Its client sends nothing, so the ping of C15 would follow, and cost another write.
    return new WsMessage([kind === "alive" ? Buffer.concat([frame, pingFrame]) : frame]);
  }

  static #ofString(text: string, bytes: number = Buffer.byteLength(text)): WsMessage {
    return new WsMessage([headOf(wholeText, bytes), text]);
  }

  static ofParts(parts: readonly MessagePart[], kind?: ChunkKind): WsMessage {
    const hasValue = parts.some((part) => part instanceof BufferText);
    return new WsMessage(frameOf(wholeText, parts.map(bytesOf)), hasValue ? parts : null, kind);
  }

  private constructor(
    plain: FrameBytes,
    parts: readonly MessagePart[] | null = null,
    kind?: ChunkKind,
  ) {
    this.isOfSubscription = kind === "subscription";
    this.plain = plain;
    this.bytes = lengthOf(plain);
    this.#parts = parts;
  }

  /** Call it if a second socket gets the message: each would encode a string again. */
  share(): void {
    const text = this.plain[1];
    if (typeof text === "string") this.plain = [joinedFrame(Buffer.from(text))];
  }

  /** Returns a promise while a value is being compressed; then call it again. */
  compressed(values: CompressedValues): FrameBytes | Promise<unknown> {
    const parts = this.#parts;
    if (parts === null) return this.plain;
    if (this.#compressed !== null) return this.#compressed;
    const forms = parts.map((part) =>
      part instanceof BufferText ? values.blocksOf(part.bytes) : null,
    );
    this.#compressed = forms.some((form) => form instanceof Promise)
      ? Promise.all(forms).then((made) => {
          this.#compressed = this.#frameWith(parts, made);
        })
      : this.#frameWith(parts, forms as (Buffer | null)[]);
    return this.#compressed;
  }

  #frameWith(parts: readonly MessagePart[], forms: readonly (Buffer | null)[]): FrameBytes {
    if (forms.every((form) => form === null)) return this.plain;
    const blocks = parts.flatMap((part, at) => forms[at] ?? storedBlocks(bytesOf(part)));
    return frameOf(wholeText | frameBits.compressed, [...blocks, lastByte]);
  }
}

export function frameOf(firstByte: number, payload: readonly Buffer[]): FrameBytes {
  return [headOf(firstByte, lengthOf(payload)), ...payload];
}

function headOf(firstByte: number, length: number): Buffer {
  const head = Buffer.allocUnsafe(headBytesFor(length));
  writeHead(head, firstByte, length);
  return head;
}

/** One buffer is quicker to send than two. */
function joinedFrame(bytes: Buffer): Buffer {
  const start = headBytesFor(bytes.length);
  const frame = Buffer.allocUnsafe(start + bytes.length);
  writeHead(frame, wholeText, bytes.length);
  frame.set(bytes, start);
  return frame;
}

function headBytesFor(length: number): number {
  return length < 126 ? 2 : length < 65_536 ? 4 : 10;
}

function writeHead(frame: Buffer, firstByte: number, length: number): void {
  const bytes = headBytesFor(length);
  frame[0] = firstByte;
  frame[1] = bytes === 2 ? length : bytes === 4 ? 126 : 127;
  if (bytes === 4) frame.writeUInt16BE(length, 2);
  else if (bytes === 10) frame.writeBigUInt64BE(BigInt(length), 2);
}

/** RFC 1951, section 3.2.4. */
function storedBlocks(bytes: Buffer): Buffer[] {
  const blocks: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += storedBytesMax) {
    const block = bytes.subarray(at, at + storedBytesMax);
    const [low, high] = [block.length & 0xff, block.length >> 8];
    blocks.push(Buffer.from([0, low, high, ~low, ~high]), block);
  }
  return blocks;
}

/** Counts a string in units, like a stream. */
export function lengthOf(buffers: FrameBytes): number {
  let bytes = 0;
  for (const { length } of buffers) bytes += length;
  return bytes;
}
