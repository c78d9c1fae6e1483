/** What the files of nginx and Caddy have in common: blocks in braces. */

export type MembersChange = (addresses: readonly string[]) => readonly string[];

/** The lines between two braces. */
export interface BracedLines {
  readonly start: number;
  readonly end: number;
  readonly inner: readonly string[];
  /** The indentation of its first line, and of the inner lines. */
  readonly outerIndent: string;
  readonly indent: string;
}

export const codeOf = (line: string): string => line.replace(/(^|\s)#.*/, "").trim();
const indentOf = (line: string): string => /^\s*/.exec(line)![0];
export const depthOf = (lines: readonly string[]): number =>
  lines.map(codeOf).reduce((sum, code) => sum + code.split("{").length - code.split("}").length, 0);

export function blocksOf(lines: readonly string[], head: RegExp): BracedLines[] {
  return lines.flatMap((line, start) => {
    if (!head.test(codeOf(line))) return [];
    const end = lines.findIndex((_, at) => at > start && depthOf(lines.slice(start, at + 1)) === 0);
    if (end < 0) return [];
    const inner = lines.slice(start + 1, end);
    const indent = indentOf(inner.find((one) => one.trim() !== "") ?? `  ${line}`);
    return { start, end, inner, outerIndent: indentOf(line), indent };
  });
}
