/**
 * JSON whose numbers keep their stored digits, because Python and Java tell `1.0` from `1`, and
 * read integers of 64 bits.
 *
 * A number that JavaScript would respell travels as a string with a mark. `JSON.rawJSON` would need
 * a reviver, which overflows the stack on one deep value, and so would spoil all flags beside it.
 */
import { randomUUID } from "node:crypto";

/** No client ever sees this mark, so no stored string contains it. */
const mark = randomUUID();
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const marked = new RegExp(`"${mark}([^"]*)"`, "g");

/**
 * Returns undefined if `JSON.parse` keeps all spellings.
 * @param json must be valid
 */
export function parseSpelled(json: string): unknown {
  const text = json.replace(stringOrNumber, (token) =>
    token[0] === '"' || `${+token}` === token ? token : `"${mark}${token}"`,
  );
  return text.length === json.length ? undefined : JSON.parse(text);
}

export function stringifySpelled(value: unknown): string {
  return JSON.stringify(value).replace(marked, "$1");
}
