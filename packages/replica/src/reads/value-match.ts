/**
 * Finds a string in one value, as it is stored or as a person reads it: with the escapes of JSON
 * resolved, in either layout of JSON, and with text that isn't UTF-8 read as Latin-1.
 *
 * Invariant: a line number is that of the stored value.
 */
import { textOf, type Value } from "@copse/protocol";
import { base64Decode } from "@copse/protocol/internal";

/** UTF-16 units on each side of a match. */
const contextUnits = 80;
/** Bytes that become text in one call, because the number of arguments is limited. */
const bytesAtOnce = 8_192;
/** A run of escapes, except those of a line break. Its bound limits the stack of the match. */
const escapes = /(?:\\["\\/t]|\\u(?!000[aA])[\da-fA-F]{4}){1,256}/g;

/** The text `folded`. With a key of JSON, it also comes in the compact and the usual layout. */
export function spellingsOf(text: string): readonly string[] {
  const wanted = folded(text);
  const spaced = (gap: string): string => wanted.replace(/(":|,(?= *"[^"]*":)) */g, `$1${gap}`);
  return [...new Set([wanted, spaced(""), spaced(" ")])];
}

/** @param wanted from `spellingsOf` */
export function matchIn(value: Value, wanted: readonly string[]): MatchingLine | null {
  const text = textOf(value) ?? latin1Of(value);
  const stored = matchingLine(text, wanted);
  // Resolving is slow, and a short escape hides only its own character.
  const mayHide = text.includes(/["\\/\t]/.test(wanted[0]!) ? "\\" : "\\u");
  if (stored !== null || !mayHide) return stored;
  return matchingLine(text.replace(escapes, resolved), wanted);
}

function resolved(run: string): string {
  if (run === "\\t") return "\t";
  return run.length === 2 ? run.charAt(1) : (JSON.parse(`"${run}"`) as string);
}

/** "" for binary data, which has control characters below the tab. */
function latin1Of({ json }: Value): string {
  const bytes = base64Decode(json.slice(1, -1));
  if (bytes.some((byte) => byte < 9)) return "";
  let text = "";
  for (let at = 0; at < bytes.length; at += bytesAtOnce)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + bytesAtOnce));
  return text;
}

export interface MatchingLine {
  readonly line: number;
  readonly text: string;
}

/** Keeps all positions: only the lower case of İ has another length. */
export function folded(text: string): string {
  return text.replaceAll("İ", "i").toLowerCase().replaceAll("ς", "σ");
}

function matchingLine(text: string, spellings: readonly string[]): MatchingLine | null {
  const searched = folded(text);
  const wanted = spellings.find((one) => searched.includes(one));
  if (wanted === undefined) return null;
  const at = searched.indexOf(wanted);
  let line = 1;
  let start = 0;
  for (let end = text.indexOf("\n"); end >= 0 && end < at; end = text.indexOf("\n", start)) {
    line++;
    start = end + 1;
  }
  const lineBreak = text.indexOf("\n", at + wanted.length);
  const end = lineBreak < 0 ? text.length : lineBreak;
  const from = Math.max(start, at - contextUnits);
  const to = Math.min(end, at + wanted.length + contextUnits);
  const shown = text
    .slice(from, to)
    .replace(/\p{Surrogate}/gu, "")
    .trim();
  return { line, text: `${from > start ? "…" : ""}${shown}${to < end ? "…" : ""}` };
}
