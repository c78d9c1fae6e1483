/** Finds the keys that an object has twice. `JSON.parse` keeps only the last value. */
import { visit } from "jsonc-parser";
import { jsonFault } from "./kinds.ts";

/** JSON has no comments, so people repeat such keys. */
const commentKey = /^(\/\/|#|[_$]*comment_*)$/;

export interface RepeatedKey {
  readonly key: string;
  /** With its line and the remedy. */
  readonly words: string;
}

/** Empty unless the text is JSON. */
export function repeatedKeysIn(text: string): readonly RepeatedKey[] {
  if (jsonFault(text) !== null) return [];
  const found: RepeatedKey[] = [];
  /** For each open object: the line of each key. */
  const open: Map<string, number>[] = [];
  try {
    visit(text, {
      onObjectBegin: () => void open.push(new Map()),
      onObjectEnd: () => void open.pop(),
      onObjectProperty: (key, _offset, _length, line) => {
        const earlier = open.at(-1)!.get(key);
        if (earlier !== undefined && !commentKey.test(key)) {
          const words = `line ${line + 1}: the key ${key} occurs twice, first in line ${earlier}: remove one`;
          found.push({ key, words });
        }
        open.at(-1)!.set(key, line + 1);
      },
    });
  } catch {
    // The text is nested too deeply for the stack, and the keys before that place were checked.
  }
  return found;
}
