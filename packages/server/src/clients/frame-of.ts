/** Decodes a client's message. Long ASCII values stay bytes. */
import { Buffer, isAscii } from "node:buffer";
import { type CutFrame, type Frame, FrameCutter, type Value, valueOfKept } from "@copse/protocol";
import { keptCopy, longBytes } from "../kept-text.ts";

const member: Buffer = Buffer.from('"data":"');
const [quote, backslash] = [0x22, 0x5c];
/** The characters after a backslash in the host's literals, except `u`. */
const isShortEscape: Uint8Array = new Uint8Array(128);
for (const character of '"\\bfnrt') isShortEscape[character.charCodeAt(0)] = 1;

/** @param bytes valid UTF-8, which may change after the call */
export function frameOf(bytes: Buffer): Frame {
  return (bytes.length < longBytes ? null : cutFrame(bytes)) ?? bytes.toString();
}

/** Returns null if the bytes must be decoded as a whole. */
function cutFrame(bytes: Buffer): CutFrame | null {
  const cutter = new FrameCutter();
  let from = 0;
  for (let at = bytes.indexOf(member); at >= 0; at = bytes.indexOf(member, from)) {
    const start = at + member.length - 1;
    const literal = literalAt(bytes, start);
    if (literal === null) return null;
    cutter.cut(bytes.toString("utf8", from, start), literal.value);
    from = literal.end;
  }
  return cutter.end(bytes.toString("utf8", from), bytes.length);
}

interface Literal {
  readonly value: Value;
  readonly end: number;
}

function literalAt(bytes: Buffer, start: number): Literal | null {
  const end = bytes.indexOf(quote, start + 1) + 1;
  const hasEscapes = end > 0 && bytes.subarray(start, end).includes(backslash);
  if (hasEscapes) return escapedAt(bytes, start);
  return end - start < longBytes ? null : literalIn(bytes, start, end, 0);
}

/** For texts with escapes like those of the host. */
function escapedAt(bytes: Buffer, start: number): Literal | null {
  let escapes = 0;
  for (let at = start + 1; at < bytes.length; at++) {
    const byte = bytes[at]!;
    if (byte === quote)
      return at - start < longBytes ? null : literalIn(bytes, start, at + 1, escapes);
    if (byte !== backslash) continue;
    if (isShortEscape[bytes[++at]!] !== 1) return null;
    escapes++;
  }
  return null;
}

function literalIn(bytes: Buffer, start: number, end: number, escapes: number): Literal | null {
  const literal = bytes.subarray(start, end);
  const value = isAscii(literal) ? valueOfKept(keptCopy(literal), escapes) : null;
  return value === null ? null : { value, end };
}
