/**
 * Cuts two long JSON objects down to the fields that differ, because a tree of all their fields
 * takes several times as long as this scan.
 *
 * Invariant: each field keeps its text, and the fields keep their order.
 */
import { isFields } from "@copse/protocol/layouts";
import { parsed } from "./kinds.ts";

const longUnitsMin = 4_096;
const stringOrBracket = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g;

/** In a history, each value is compared twice in a row. */
let last: { text: string; fields: readonly string[] | null } = { text: "", fields: null };

/** Returns other texts unchanged. */
export function changedFields(was: string, is: string): readonly [was: string, is: string] {
  const after = is.length < longUnitsMin ? null : fieldsOf(is);
  const before = after && fieldsOf(was);
  if (before === null || after === null) return [was, is];
  return [objectOf(before, new Set(after)), objectOf(after, new Set(before))];
}

function objectOf(fields: readonly string[], shared: ReadonlySet<string>): string {
  return `{${fields.filter((field) => !shared.has(field)).join(",")}}`;
}

/** Null unless the text is an object that repeats no key. */
function fieldsOf(text: string): readonly string[] | null {
  if (text === last.text) return last.fields;
  const value = parsed(text);
  const fields = isFields(value) ? split(text) : null;
  last = { text, fields: fields?.length === Object.keys(value ?? {}).length ? fields : null };
  return last.fields;
}

function split(text: string): string[] {
  const fields: string[] = [];
  let [depth, from] = [0, text.indexOf("{") + 1];
  stringOrBracket.lastIndex = 0;
  while (stringOrBracket.test(text)) {
    const end = stringOrBracket.lastIndex;
    const mark = text[end - 1];
    if (mark === "{" || mark === "[") depth++;
    else if (mark === "}" || mark === "]") depth--;
    if (depth > 1 || (depth === 1 && mark !== ",")) continue;
    fields.push(text.slice(from, end - 1).trim());
    from = end;
  }
  return fields;
}
