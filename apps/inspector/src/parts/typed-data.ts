/** Reads data that a user has typed. Only editors load it. */
import { jsonFault } from "@copse/analysis/kinds";

/** Preserves numbers and strings exactly. */
export function onOneLine(text: string): string {
  return jsonFault(text) === null
    ? text.replace(/("[^"\\]*(?:\\.[^"\\]*)*")|[ \t\r\n]+/g, "$1")
    : text;
}

export function bytesOfHex(text: string): Uint8Array | null {
  const digits = text.replace(/\s+/g, "");
  if (digits.length % 2 !== 0 || /[^0-9a-f]/i.test(digits)) return null;
  return Uint8Array.from({ length: digits.length / 2 }, (_, at) =>
    Number.parseInt(digits.slice(2 * at, 2 * at + 2), 16),
  );
}
