/** The differences of two texts. */
import { styleText } from "node:util";
import { formatJson } from "@copse/client/subtree-text";
import { diffArrays } from "diff";
import { printable } from "./terminal.ts";

export interface DiffSide {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Added and removed lines. The search costs their square, so more are shown as a whole. */
const editsMax = 2_000;

/** Unchanged lines before and after each change. */
const contextLines = 3;

export function printDifference(was: DiffSide, is: DiffSide): void {
  const lines = [
    `--- ${was.title}`,
    `+++ ${is.title}`,
    ...inContext(markedLines(was.lines, is.lines)),
  ];
  process.stdout.write(lines.map((line) => `${colored(printable(line))}\n`).join(""));
}

/** Replaces each long run of unchanged lines with their number. */
function inContext(lines: readonly string[]): string[] {
  const shown: string[] = [];
  for (let from = 0, to = 0; from < lines.length; from = ++to) {
    while (lines[to]?.startsWith(" ")) to++;
    const [head, tail] = [from === 0 ? 0 : contextLines, to === lines.length ? 0 : contextLines];
    const hidden = to - from - head - tail;
    if (hidden <= contextLines) shown.push(...lines.slice(from, to + 1));
    else {
      const gap = `  … ${hidden} unchanged lines`;
      shown.push(...lines.slice(from, from + head), gap, ...lines.slice(to - tail, to + 1));
    }
  }
  return shown;
}

/** Removed lines are red and added lines green, if Node finds that the output takes colours. */
function colored(line: string): string {
  return line.startsWith(" ") ? line : styleText(line.startsWith("-") ? "red" : "green", line);
}

/** Only the added and removed lines. */
export function changedLines(was: readonly string[], is: readonly string[]): string[] {
  return markedLines(was, is).filter((line) => !line.startsWith(" "));
}

function markedLines(was: readonly string[], is: readonly string[]): string[] {
  const parts = diffArrays([...was], [...is], { maxEditLength: editsMax }) ?? [
    { value: was, added: false, removed: true },
    { value: is, added: true, removed: false },
  ];
  return parts.flatMap(({ value, added, removed }) =>
    value.map((line) => `${added ? "+" : removed ? "-" : " "} ${line}`),
  );
}

/** JSON on one line is formatted. */
export function linesOfValue(text: string): string[] {
  return indentIfJson(text).split("\n");
}

function indentIfJson(text: string): string {
  if (!/^\s*[[{]/.test(text) || text.trim().includes("\n")) return text;
  try {
    JSON.parse(text);
    return formatJson(text);
  } catch {
    return text;
  }
}
