/**
 * Removes large literals from a frame before parsing, so that they need no copy and no new escapes.
 */
import { bytesIn, isBase64 } from "./base64.ts";
import { isShortEscape } from "./byte-escapes.ts";
import { type CutFrame, FrameCutter } from "./cut-frame.ts";
import { isPlain } from "./literal.ts";
import { copied } from "./text.ts";
import { keptLiteral, keptValue, type Value } from "./value.ts";

const largeUnits = 1_024;
/** A value is copied if it would keep more than this of its frame in memory. */
const spareUnits = 256;
/** The second quote ends the name. */
const member = '"data';
const [textMember, base64Member] = ['"data":', '"data64":'];

/** Returns null if there are no large values, or the parser must read them. */
export function cutLargeValues(frame: string): CutFrame | null {
  if (frame.length < largeUnits) return null;
  const cutter = new FrameCutter();
  let from = 0;
  for (let at = frame.indexOf(member); at >= 0; at = frame.indexOf(member, at + 1)) {
    const isBase64 = frame.startsWith(base64Member, at);
    if (!isBase64 && !frame.startsWith(textMember, at)) continue;
    const start = at + (isBase64 ? base64Member : textMember).length;
    // An escaped quote is inside of another name.
    if (frame.charCodeAt(at - 1) === 0x5c) continue;
    if (start < from || frame.charCodeAt(start) !== 0x22) continue;
    if (isShortAt(frame, start)) continue;
    const found = isBase64
      ? base64At(frame, start)
      : (plainAt(frame, start) ?? canonicalAt(frame, start));
    if (found === null) return null;
    const { end, value } = found;
    if (end - start < largeUnits) continue;
    cutter.cut(frame.slice(from, start), value ?? valueAt(frame, start, found, isBase64));
    from = end;
    at = end;
  }
  return cutter.end(frame.slice(from), frame.length);
}

function isShortAt(frame: string, start: number): boolean {
  const quote = frame.indexOf('"', start + 1);
  return quote >= 0 && quote + 1 - start < largeUnits && frame.charCodeAt(quote - 1) !== 0x5c;
}

interface LiteralEnd {
  readonly end: number;
  readonly bytes: number;
  /** If the host keeps it already. */
  readonly value?: Value;
}

function valueAt(
  frame: string,
  start: number,
  { end, bytes }: LiteralEnd,
  isBase64: boolean,
): Value {
  const json = frame.slice(start, end);
  const isMost = frame.length - json.length <= spareUnits;
  return keptValue(isMost ? json : copied(json), bytes, isBase64);
}

/** Returns null if the literal has escapes. */
function plainAt(frame: string, start: number): LiteralEnd | null {
  const quote = frame.indexOf('"', start + 1);
  if (quote < 0) return null;
  const found = { end: quote + 1, bytes: quote - start - 1 };
  const value = keptLiteral(frame.slice(start, found.end));
  if (value !== null) return { end: found.end, bytes: value.bytes, value };
  return isPlain(frame.slice(start + 1, quote)) ? found : null;
}

function base64At(frame: string, start: number): LiteralEnd | null {
  const quote = frame.indexOf('"', start + 1);
  const text = quote < 0 ? "" : frame.slice(start + 1, quote);
  return quote < 0 || !isBase64(text) ? null : { end: quote + 1, bytes: bytesIn(text) };
}

/** Returns null if the host would write the literal in another way. */
function canonicalAt(frame: string, start: number): LiteralEnd | null {
  let bytes = 0;
  for (let at = start + 1; at < frame.length; at++) {
    const unit = frame.charCodeAt(at);
    if (unit === 0x22) return frame.slice(start, at).isWellFormed() ? { end: at + 1, bytes } : null;
    if (unit === 0x5c && !isShortEscape(frame.charCodeAt(++at))) return null;
    if (unit < 0x20) return null;
    if (unit < 0x80) bytes += 1;
    // Each half of a surrogate pair counts two of four bytes.
    else if (unit < 0x800 || (unit >= 0xd800 && unit < 0xe000)) bytes += 2;
    else bytes += 3;
  }
  return null;
}
