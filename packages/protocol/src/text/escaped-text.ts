/**
 * Text that is kept as base64, because escapes could make it six times as long. Clients get the
 * literal.
 */
import { base64Decode } from "./base64.ts";
import { LongText, type Piece, type Text } from "./long-text.ts";
import { isContinuation, utf8Decode } from "./utf8.ts";

/** Extra characters of a literal that are always accepted. */
const escapesFree = 64;

/**
 * Depends only on the text, so that all members keep it alike.
 * @param escapes the literal's extra characters (`escapesIn`)
 */
export function isBetterAsBase64(escapes: number, bytes: number): boolean {
  return escapes > bytes + escapesFree;
}

/** A multiple of four: a millisecond of work. */
const partDigits = 57_344;

/** Yields null for a part that is not UTF-8. */
export function* partsIn(json: string): Generator<string | null, undefined> {
  for (let from = 1; from < json.length - 1; from += partDigits) yield partAt(json, from);
}

/**
 * The last character may end in the next part, which skips its rest, so each byte is checked with
 * its character.
 */
function partAt(json: string, from: number): string | null {
  const end = Math.min(from + partDigits + 4, json.length - 1);
  const bytes = base64Decode(json.slice(from, end));
  let first = 0;
  // The part before has checked only three bytes of this one.
  const checked = from > 1 ? Math.min(3, bytes.length) : 0;
  while (first < checked && isContinuation(bytes[first]!)) first++;
  let last = Math.min(bytes.length, (partDigits / 4) * 3);
  while (last < bytes.length && isContinuation(bytes[last]!)) last++;
  return utf8Decode(bytes.subarray(first, last));
}

/** Longer literals are written when they are sent. */
const lateBytes = 4_096;

class LiteralPart implements Piece {
  readonly #json: string;
  readonly #from: number;
  readonly length: number;

  constructor(json: string, from: number, length: number) {
    this.#json = json;
    this.#from = from;
    this.length = length;
  }

  toString(): string {
    return JSON.stringify(partAt(this.#json, this.#from)!).slice(1, -1);
  }
}

export function literalOf(json: string, bytes: number): Text {
  const parts: Piece[] = [];
  for (let from = 1; from < json.length - 1; from += partDigits) {
    const share = Math.min(partDigits, json.length - 1 - from) / (json.length - 2);
    parts.push(new LiteralPart(json, from, Math.ceil(share * bytes)));
  }
  return bytes < lateBytes ? `"${parts.join("")}"` : new LongText(['"', ...parts, '"'], bytes);
}
