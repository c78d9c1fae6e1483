/** What `JSON.parse` accepts in a file, although programs would lose a value or fail on it. */
import { visit } from "jsonc-parser";
import { jsonIn } from "../files/text-files.ts";

/** JSON has no comments, so people repeat such keys. */
const commentKey = /^(\/\/|#|[_$]*comment_*)$/;

/** @throws UsageError if the text is not JSON */
export function jsonDoubtsIn(text: string, file: string): readonly string[] {
  jsonIn(text, file);
  const doubts: string[] = [];
  /** For each open object or array: the line of each key. */
  const open: Map<string, number>[] = [];
  const begin = (): void => void open.push(new Map());
  const end = (): void => void open.pop();
  visit(text, {
    onObjectBegin: begin,
    onArrayBegin: begin,
    onObjectEnd: end,
    onArrayEnd: end,
    onObjectProperty: (key, _offset, _length, line) => {
      const earlier = open.at(-1)!.get(key);
      if (earlier !== undefined && !commentKey.test(key))
        doubts.push(
          `${file}: line ${line + 1}: the key ${key} occurs twice, first in line ${earlier}: remove one`,
        );
      open.at(-1)!.set(key, line + 1);
    },
  });
  return doubts;
}

/** Parses JSON so that two numbers are equal only if they are spelled alike. */
export function withSpellings(json: string): unknown {
  const keep = (_key: string, value: unknown, context?: { readonly source?: string }): unknown =>
    typeof value === "number" && `${value}` !== context!.source ? `\0${context!.source}` : value;
  return JSON.parse(json, keep);
}
