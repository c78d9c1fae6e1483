/** Frames: one JSON message or an array of them. Faults found here close the connection. */
import { commasMax, containersMax, namesMax, nestingMax } from "./limits.ts";
import type { ChunkKind } from "./replies/chunk-kind.ts";
import { isWireInteger } from "./requests/field-reader.ts";
import { isMessage } from "./requests/write.ts";
import { CutFrame } from "./text/cut-frame.ts";
import { arrayOf } from "./text/json.ts";
import { encloseLong, grouped, hasBytes, type Piece, type Text } from "./text/long-text.ts";
import { namesWithin, nestsWithin } from "./text/text.ts";

export interface RawMessage {
  readonly id: number;
  readonly members: Record<string, unknown>;
}

export interface DecodedFrame {
  /** The messages before the fault. */
  readonly messages: readonly RawMessage[];
  /** Why the connection must close with 4400. */
  readonly fault: string | null;
}

/** Never throws. */
export function decodeFrame(frame: string | CutFrame): DecodedFrame {
  const cut = frame instanceof CutFrame ? frame : null;
  const rest = cut?.text ?? (frame as string);
  if (!nestsWithin(rest, nestingMax, containersMax, commasMax)) {
    const isDeep = !nestsWithin(rest, nestingMax);
    return { messages: [], fault: isDeep ? "nested too deep" : "too many values" };
  }
  if (!namesWithin(rest, namesMax)) return { messages: [], fault: "too many object keys" };
  let parsed: unknown;
  try {
    parsed = JSON.parse(rest);
    cut?.restore(parsed);
  } catch {
    // The parser's message quotes the payload, which must not be echoed.
    return { messages: [], fault: "not JSON" };
  }
  return Array.isArray(parsed) ? decodeMessages(parsed) : decodeMessage(parsed);
}

function decodeMessage(message: unknown): DecodedFrame {
  const fault = faultOf(message);
  return { messages: fault === null ? [rawMessage(message)] : [], fault };
}

function decodeMessages(parsed: readonly unknown[]): DecodedFrame {
  const messages: RawMessage[] = [];
  for (const message of parsed) {
    const fault = faultOf(message);
    if (fault !== null) return { messages, fault };
    messages.push(rawMessage(message));
  }
  return { messages, fault: null };
}

function faultOf(message: unknown): string | null {
  if (!isMessage(message)) return "a message must be an object";
  const id = message["id"];
  return isWireInteger(id) && id >= 1 ? null : "the id of a message must be a positive integer";
}

function rawMessage(message: unknown): RawMessage {
  const members = message as RawMessage["members"];
  return { id: members["id"] as number, members };
}

/**
 * Messages that must share a frame, joined by commas. The text is a valid frame only if `messages`
 * is 1.
 */
export interface Chunk {
  readonly text: Piece;
  readonly messages: number;
  /** Null for whole messages. */
  readonly piece: "more" | "last" | null;
  readonly kind?: ChunkKind;
}

export function chunk(text: Piece): Chunk {
  return { text, messages: 1, piece: null };
}

export function chunksOf(text: Text, messages = 1): readonly Chunk[] {
  if (typeof text === "string") return [{ text, messages, piece: null }];
  const all = (messages === 1 ? text : encloseLong("[", text, "]")).pieces;
  const pieces = messages === 1 && all.some(hasBytes) ? grouped(all) : all;
  if (messages === 1 && pieces.length === 1) return [chunk(pieces[0]!)];
  return pieces.map((text, at, { length }) => ({
    text,
    messages: 1,
    piece: at < length - 1 ? "more" : "last",
  }));
}

export function unitsOfChunks(chunks: readonly Chunk[]): number {
  let units = 0;
  for (const { text } of chunks) units += text.length;
  return units;
}

/** Joins whole messages into frames of at most `unitsMax` UTF-16 units. A chunk is never split. */
export function framesOf(chunks: readonly Chunk[], unitsMax: number): Piece[] {
  const first = chunks[0];
  if (chunks.length === 1 && first !== undefined)
    return [first.messages === 1 ? first.text : arrayOf([first.text])];
  const frames: Piece[] = [];
  let texts: Piece[] = [];
  let units = 0;
  for (const { text } of chunks) {
    if (texts.length > 0 && units + text.length > unitsMax) {
      frames.push(arrayOf(texts));
      texts = [];
      units = 0;
    }
    texts.push(text);
    units += text.length + 1;
  }
  if (texts.length > 0) frames.push(arrayOf(texts));
  return frames;
}

export function encodeFrames(chunks: readonly Chunk[], unitsMax: number): string[] {
  return framesOf(chunks, unitsMax).map(String);
}
