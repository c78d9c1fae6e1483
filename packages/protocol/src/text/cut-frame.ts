/** A frame with placeholders for its large values. */
import type { Piece } from "./byte-writer.ts";
import { type Value, valueIn } from "./value.ts";

/** The first character of placeholders. */
const [mark, escapedMark] = ["#", "\\u0023"];

export class CutFrame {
  readonly text: string;
  /** Of the whole frame, in UTF-16 units or bytes. */
  readonly length: number;
  readonly #values: ReadonlyMap<string, Value>;

  constructor(text: string, length: number, values: ReadonlyMap<string, Value>) {
    this.text = text;
    this.length = length;
    this.#values = values;
  }

  restore(parsed: unknown): void {
    for (const message of Array.isArray(parsed) ? (parsed as unknown[]) : [parsed]) {
      restoreOne(message, this.#values);
      const ops =
        typeof message === "object" && message !== null
          ? (message as Record<string, unknown>)["ops"]
          : null;
      if (Array.isArray(ops)) for (const op of ops as unknown[]) restoreOne(op, this.#values);
    }
  }
}

/** Call `cut` for each value, in order, then `end`. */
export class FrameCutter {
  readonly #values: Map<string, Value> = new Map();
  #text = "";

  /** @param before the text since the value before */
  cut(before: string, value: Value): void {
    const placeholder = `${mark}${this.#values.size}`;
    this.#values.set(placeholder, value);
    this.#text += `${before}"${placeholder}"`;
  }

  /**
   * @param after the text after the last value
   * @param length of the whole frame
   * @returns null without values, or if another text may equal a placeholder, escaped or not
   */
  end(after: string, length: number): CutFrame | null {
    if (this.#values.size === 0) return null;
    const text = this.#text + after;
    const isClear = !text.includes(escapedMark) && countOf(text, `"${mark}`) === this.#values.size;
    return isClear ? new CutFrame(text, length, this.#values) : null;
  }
}

/** Returns null if the pieces must be joined and parsed. */
export function cutPieces(pieces: readonly Piece[], length: number): CutFrame | null {
  const cutter = new FrameCutter();
  let text = "";
  for (const piece of pieces) {
    const value = valueIn(piece);
    if (value !== null) cutter.cut(text, value);
    text = value === null ? text + piece : "";
  }
  return cutter.end(text, length);
}

function restoreOne(message: unknown, values: ReadonlyMap<string, Value>): void {
  if (typeof message !== "object" || message === null) return;
  const members = message as Record<string, unknown>;
  for (const name of ["data", "data64"]) {
    const placeholder = members[name];
    const value = typeof placeholder === "string" ? values.get(placeholder) : undefined;
    if (value !== undefined) members[name] = value;
  }
}

function countOf(text: string, part: string): number {
  let count = 0;
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length)) count++;
  return count;
}
