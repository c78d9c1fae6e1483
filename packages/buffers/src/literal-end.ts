/**
 * Finds the end of a JSON string literal with escapes, four bytes at a time.
 *
 * If the string is itself JSON, nearly all of its escapes are quotes. So a word is skipped if each
 * backslash in it is before a quote, and each quote after a backslash. The rest is read by bytes.
 */
import type { Buffer } from "node:buffer";
import { isShortEscape } from "@copse/protocol";
import { highBits } from "./buffer-text.ts";

const [quote, backslash] = [0x22, 0x5c];
/** Read by bytes before words are tried again, because other escapes usually come in numbers. */
const stretchBytes = 64;

/**
 * @param start the place of the opening quote
 * @returns the place after the closing quote; null without one, or at an escape that isn't short
 */
export function literalEnd(bytes: Buffer, start: number): { end: number; escapes: number } | null {
  const { buffer, byteOffset, length } = bytes;
  const view = new DataView(buffer, byteOffset, length);
  let [at, escapes] = [start + 1, 0];
  while (at < length && bytes[at] !== quote) {
    const from = at;
    for (; at + 4 < length; at += 4) {
      const marks = placesOf(backslash, view.getInt32(at, true));
      if (marks !== placesOf(quote, view.getInt32(at + 1, true))) break;
      escapes += highBits(marks);
    }
    // The last skipped word has counted this escape.
    if (at > from && bytes[at] === quote) at++;
    for (const end = Math.min(at + stretchBytes, length); at < end; at++) {
      const byte = bytes[at]!;
      if (byte === quote) break;
      if (byte !== backslash) continue;
      if (!isShortEscape(bytes[++at]!)) return null;
      escapes++;
    }
  }
  return at < length ? { end: at + 1, escapes } : null;
}

/** Sets the highest bit of each byte of `word` that equals `byte`, and no other bit. */
function placesOf(byte: number, word: number): number {
  const differences = word ^ Math.imul(byte, 0x01010101);
  return ~(((differences & 0x7f7f7f7f) + 0x7f7f7f7f) | differences | 0x7f7f7f7f);
}
