/**
 * A znode's data as a JSON string literal, because the server writes it into JSON only. Text with
 * many escapes is an exception (escaped-text.ts). `null` is no data.
 */
import { isRefusal, type Refusal, refuse } from "../replies/error-code.ts";
import { base64Encode, bytesIn, isBase64 } from "./base64.ts";
import { ByteWriter } from "./byte-writer.ts";
import { isBetterAsBase64, literalOf, unitsIn } from "./escaped-text.ts";
import { escapesIn, isPlain } from "./literal.ts";
import { enclose, LongText, type Piece, type Text, uncopiedUnits } from "./long-text.ts";
import { flat } from "./text.ts";
import { textOfUnits, unitsOf } from "./units.ts";
import { utf8Encode, utf8Length } from "./utf8.ts";

export interface Value {
  /** With its quotes: the text, or the bytes as base64. */
  readonly json: string;
  /** The bytes are not UTF-8, or have many escapes (`isBetterAsBase64`). */
  readonly isBase64: boolean;
  readonly bytes: number;
}

const longUnits = 4_096;

/** UTF-8 outside of the strings of the host. */
export interface KeptText extends Piece {
  readonly bytes: Uint8Array;
  /** Set if the text is the checked literal of a value. */
  readonly data: Omit<Value, "json"> | null;
  equals(other: KeptText): boolean;
}

export interface TextKeeper {
  literal(json: string, data: KeptText["data"]): KeptText | string;
  /** Both return null for a literal that the parser must read. */
  literalOfData(bytes: Uint8Array): KeptText | null;
  plainLiteral(json: string): KeptText | null;
  writer(): ByteWriter;
}

let keeper: TextKeeper = {
  literal: (json) => json,
  literalOfData: () => null,
  plainLiteral: () => null,
  writer: () => new ByteWriter(),
};

/** Sets how the host keeps long texts, which the garbage collector would otherwise copy. */
export function keepLongTexts(by: TextKeeper): void {
  keeper = by;
}

export function hostWriter(): ByteWriter {
  return keeper.writer();
}

/** Parsed JSON never has values of this class. */
abstract class KnownValue implements Value {
  abstract readonly json: string;
  abstract readonly isBase64: boolean;
  readonly bytes: number;

  constructor(bytes: number) {
    this.bytes = bytes;
  }
}

class LongValue extends KnownValue {
  readonly literal: KeptText;
  readonly isBase64: boolean;

  constructor(literal: KeptText, bytes: number, isBase64: boolean) {
    super(bytes);
    this.literal = literal;
    this.isBase64 = isBase64;
  }

  get json(): string {
    return this.literal.toString();
  }
}

class TextValue extends KnownValue {
  readonly json: string;

  constructor(json: string, bytes: number) {
    super(bytes);
    this.json = json;
  }

  get isBase64(): boolean {
    return false;
  }
}

class BytesValue extends TextValue {
  override get isBase64(): boolean {
    return true;
  }
}

class EscapedTextValue extends BytesValue {
  readonly literalBytes: number;

  constructor(json: string, bytes: number, escapes: number) {
    super(json, bytes);
    this.literalBytes = bytes + escapes + 2;
  }
}

/** A value in a tree. Plain text needs no object, which saves memory. */
export type KeptValue = Value | string | null;

export function toKept(value: Value | null): KeptValue {
  const isText = value instanceof TextValue && !value.isBase64;
  return isText && value.json.length === value.bytes + 2 ? value.json : value;
}

export function fromKept(kept: KeptValue): Value | null {
  return typeof kept === "string" ? new TextValue(kept, kept.length - 2) : kept;
}

export function keptBytes(kept: KeptValue): number {
  return typeof kept === "string" ? kept.length - 2 : (kept?.bytes ?? 0);
}

/**
 * For longer texts, escapes are counted before the literal is written, which may be six times as
 * long.
 */
const countedUnits = 65_536;

export function literalIn(value: Value): KeptText | string {
  return value instanceof LongValue ? value.literal : value.json;
}

function knownValue(json: string, bytes: number, isBase64: boolean): Value {
  const literal = json.length < longUnits ? json : keeper.literal(json, { bytes, isBase64 });
  if (typeof literal !== "string") return new LongValue(literal, bytes, isBase64);
  return isBase64 ? new BytesValue(json, bytes) : new TextValue(json, bytes);
}

/**
 * @param text well-formed text, or base64. It is flattened, because joined strings take twice the
 * memory.
 */
export function madeValue(text: string, bytes: number, isBase64: boolean): Value {
  if (isBase64) return valueOfBase64(flat(`"${text}"`), bytes);
  if (isPlain(text)) return knownValue(flat(`"${text}"`), bytes, false);
  const json = text.length < countedUnits ? JSON.stringify(text) : null;
  const escapes = json === null ? escapesIn(unitsOf(text)) : json.length - text.length - 2;
  return isBetterAsBase64(escapes, bytes)
    ? new EscapedTextValue(flat(`"${base64Encode(utf8Encode(text))}"`), bytes, escapes)
    : knownValue(flat(json ?? JSON.stringify(text)), bytes, false);
}

/** Returns null if the host does not keep the literal, or it has escapes. */
export function keptLiteral(json: string): Value | null {
  if (json.length < longUnits || json.includes("\\") || !json.isWellFormed()) return null;
  return valueIn(keeper.plainLiteral(json));
}

export function valueIn(piece: Piece | null): Value | null {
  const data = (piece as Partial<KeptText> | null)?.data ?? null;
  return data === null ? null : new LongValue(piece as KeptText, data.bytes, data.isBase64);
}

export function valueOfBytes(bytes: Uint8Array): Value | null {
  return bytes.length < longUnits ? null : valueIn(keeper.literalOfData(bytes));
}

export function isSameValue(one: Value | null, other: Value | null): boolean {
  if (one === other || one === null || other === null) return one === other;
  if (one.isBase64 !== other.isBase64 || one.bytes !== other.bytes) return false;
  return one instanceof LongValue && other instanceof LongValue
    ? one.literal.equals(other.literal)
    : one.json === other.json;
}

export function keptValue(json: string, bytes: number, isBase64: boolean): Value {
  return isBase64 ? valueOfBase64(json, bytes) : knownValue(json, bytes, false);
}

/** @param json flat, and valid base64 */
function valueOfBase64(json: string, bytes: number): Value {
  const literals = ['"'];
  let escapes = 0;
  for (const units of unitsIn(json)) {
    if (units === null) return knownValue(json, bytes, true);
    const more = escapesIn(units);
    escapes += more;
    if (isBetterAsBase64(escapes, bytes)) continue;
    const text = textOfUnits(units);
    literals.push(more === 0 ? text : JSON.stringify(text).slice(1, -1));
  }
  return isBetterAsBase64(escapes, bytes)
    ? new EscapedTextValue(json, bytes, escapes)
    : knownValue([...literals, '"'].join(""), bytes, false);
}

/** Decodes `data` or `data64`; null if both are absent. */
export function decodeValue(
  message: Record<string, unknown>,
  dataBytesMax: number,
): Value | null | Refusal {
  const data = message["data"] ?? null;
  const data64 = message["data64"] ?? null;
  if (data === null && data64 === null) return null;
  if (data !== null && data64 !== null)
    return refuse("BAD_ARGUMENTS", "data and data64 exclude each other");
  // It was removed from the frame before parsing, which never creates this class.
  const value = data ?? data64;
  if (value instanceof KnownValue)
    return value.bytes > dataBytesMax ? tooLarge(dataBytesMax) : value;
  if (data !== null) {
    if (typeof data !== "string") return refuse("BAD_ARGUMENTS", "data must be a string");
    return textValue(data, dataBytesMax);
  }
  if (typeof data64 !== "string") return refuse("BAD_ARGUMENTS", "data64 must be a string");
  if (data64.length > Math.ceil(dataBytesMax / 3) * 4) return tooLarge(dataBytesMax);
  if (!isBase64(data64)) return refuse("BAD_ARGUMENTS", "data64 is not base64");
  const bytes = bytesIn(data64);
  return bytes > dataBytesMax ? tooLarge(dataBytesMax) : madeValue(data64, bytes, true);
}

export function textValue(text: string, dataBytesMax: number): Value | Refusal {
  if (text.length > dataBytesMax) return tooLarge(dataBytesMax);
  if (isPlain(text)) return knownValue(flat(`"${text}"`), text.length, false);
  const bytes = utf8Length(text);
  if (bytes > dataBytesMax) return tooLarge(dataBytesMax);
  if (!text.isWellFormed()) return refuse("BAD_ARGUMENTS", "data contains a lone surrogate");
  return madeValue(text, bytes, false);
}

/** The member has a comma before it. Decoding it returns the same value. */
export function encodeData(value: Value | null): string {
  if (value === null) return "";
  const { json } = value;
  return value.isBase64 ? `,"data64":${json}` : `,"data":${json}`;
}

/** `encodeData` for clients, with all text in `data`. */
export function shownData(value: Value | null): Text {
  return value instanceof EscapedTextValue
    ? enclose(',"data":', literalOf(value.json, value.literalBytes), "")
    : encodeData(value);
}

/** `shownData` without a copy of long literals. */
export function readData(value: Value | null): Text {
  if (value === null || value instanceof EscapedTextValue) return shownData(value);
  const literal = literalIn(value);
  if (typeof literal === "string" && literal.length < uncopiedUnits) return shownData(value);
  const name = value.isBase64 ? ',"data64":' : ',"data":';
  const bytes = typeof literal === "string" ? utf8Length(literal) : literal.bytes.length;
  return new LongText([name, literal, ""], name.length + bytes);
}

export function textOf(value: Value): string | null {
  if (value instanceof EscapedTextValue)
    return Array.from(unitsIn(value.json), (units) => textOfUnits(units!)).join("");
  return value.isBase64 ? null : (JSON.parse(value.json) as string);
}

export function documentIn(value: Value): unknown {
  const text = textOf(value);
  try {
    return text === null ? undefined : (JSON.parse(text) as unknown);
  } catch {
    return undefined;
  }
}

function tooLarge(dataBytesMax: number): Refusal {
  return refuse("TOO_LARGE", `data is over ${dataBytesMax} bytes`);
}

export function isValue(decoded: Value | null | Refusal): decoded is Value | null {
  return decoded === null || !isRefusal(decoded);
}
