/**
 * Files that are stored as bytes, although they look like text. Clients decode only UTF-8, so a
 * store would show nothing of them. It is only a warning, because any bytes may be meant.
 */
import { isUtf8 } from "node:buffer";
import { decodeText, placeIn } from "@copse/client/subtree-text";

/** The control characters of ASCII, except those that text files have. */
const binary = /(?![\t\n\f\r\x80-\x9f])\p{Cc}/u;

/** @param remedy how the user says that the bytes are meant */
export function encodingWarnings(bytes: Buffer, file: string, remedy: string): readonly string[] {
  const encoding = /\.bin$/i.test(file) ? null : otherEncodingOf(bytes);
  if (encoding === null) return [];
  return [
    `warning: ${file} looks like text in ${encoding}, so it is stored as bytes, which stores can't show. Save it as UTF-8, or ${remedy} if you mean the bytes`,
  ];
}

function otherEncodingOf(bytes: Buffer): string | null {
  if (isUtf8(bytes)) return null;
  try {
    return isProse(decodeText(bytes)) ? "UTF-16" : null;
  } catch {
    if (!isProse(bytes.toString("latin1"))) return null;
  }
  const text = bytes.toString();
  return `Latin-1 or another encoding that is not UTF-8 (${placeIn(text, text.indexOf("\ufffd"))})`;
}

/** A short random key may lack control characters, but rarely has these traits too. */
function isProse(text: string): boolean {
  if (text === "" || binary.test(text)) return false;
  return text.endsWith("\n") || 2 * text.replace(/\P{ASCII}/gu, "").length >= text.length;
}
