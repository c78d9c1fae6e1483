/** What `JSON.parse` accepts in a file, although programs would lose a value or fail on it. */
import { visit } from "jsonc-parser";
import { jsonIn } from "../files/text-files.ts";

/** Of JSON and YAML. Most parsers and validators are recursive. */
export const levelsMax = 500;
/** JSON has no comments, so people repeat such keys. */
const commentKey = /^(\/\/|#|[_$]*comment_*)$/;

/** @throws UsageError if the text is not JSON */
export function jsonDoubtsIn(text: string, file: string): readonly string[] {
  jsonIn(text, file);
  const doubts: string[] = [];
  /** For each open object or array: the line of each key. */
  const open: Map<string, number>[] = [];
  const begin = (_offset: number, _length: number, line: number): void => {
    if (open.push(new Map()) > levelsMax)
      throw new RangeError(`line ${line + 1}: the limit for nesting is ${levelsMax} levels`);
  };
  const end = (): void => void open.pop();
  try {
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
  } catch (error) {
    return [`${file}: ${(error as Error).message}`];
  }
  return doubts;
}
