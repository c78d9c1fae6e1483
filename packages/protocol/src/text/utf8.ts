/** UTF-8, by the codecs that every host has. The core compiles without the host's types. */

declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: "utf-8",
  options: { fatal: true; ignoreBOM: true },
) => { decode(bytes: Uint8Array): string };

const encoder = /* @__PURE__ */ new TextEncoder();
const decoder = /* @__PURE__ */ new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

const ascii = /^[\0-\x7f]*$/;
/** From this length on, a regular expression takes less time than a loop. */
const regexpUnitsMin = 64;

/** A lone surrogate counts 3 bytes, like its replacement character. */
export function utf8Length(text: string): number {
  if (text.length >= regexpUnitsMin && ascii.test(text)) return text.length;
  let bytes = text.length;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit < 0x80) continue;
    if (unit < 0x800) bytes += 1;
    else if (unit >= 0xd800 && unit < 0xdc00 && isLowSurrogate(text.charCodeAt(at + 1))) {
      bytes += 2;
      at++;
    } else bytes += 2;
  }
  return bytes;
}

function isLowSurrogate(unit: number): boolean {
  return unit >= 0xdc00 && unit < 0xe000;
}

/** @param text well-formed */
export function utf8Encode(text: string): Uint8Array {
  return encoder.encode(text);
}

/** Returns null for bytes that are not UTF-8. A byte order mark is part of the text. */
export function utf8Decode(bytes: Uint8Array): string | null {
  if (beginsAsBinary(bytes)) return null;
  try {
    return decoder.decode(bytes);
  } catch {
    return null;
  }
}

const probedBytes = 32;

/** The decoder's exception takes 3 µs, ten times as long as all else for a short binary value. */
function beginsAsBinary(bytes: Uint8Array): boolean {
  for (let at = 0, before = 0; at < Math.min(bytes.length, probedBytes); before = bytes[at++]!)
    if (isContinuation(bytes[at]!) ? before < 0x80 : before >= 0xc0) return true;
  return false;
}

export function isContinuation(byte: number): boolean {
  return (byte & 0xc0) === 0x80;
}
