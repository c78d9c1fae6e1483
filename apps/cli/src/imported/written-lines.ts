/** What the command says about an imported file: warnings, advice, and the line of an error. */
import { ancestorsOf, mayBeEdited, parseImport } from "@copse/analysis/import-lines";
import { isCopseError } from "@copse/client";
import { absolutePath, relativePath } from "@copse/client/path";
import type { Conflict } from "@copse/client/subtree";
import { parseSubtree, type SubtreeText } from "@copse/client/subtree-text";
import { UsageError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";

export interface NumberedText extends SubtreeText {
  /** The line of each path. */
  readonly lines?: ReadonlyMap<string, number>;
}

/** The hub refuses these for what a line says, and not for the state of the tree. */
const faultsOfLine = ["BAD_ARGUMENTS", "INVALID_ACL", "SCHEMA", "TOO_LARGE"] as const;

/** @throws UsageError */
export function readLines(
  text: string,
  isUnchecked: boolean,
  conflict: Conflict,
  hasAcls = true,
): NumberedText {
  try {
    const parsed = parseImport(linesIn(text), isUnchecked, conflict, hasAcls);
    for (const text of parsed.warnings) note(text.startsWith("line") ? `warning: ${text}` : text);
    return parsed;
  } catch (error) {
    const { message } = error as Error;
    throw new UsageError(message + adviceFor(message, linesIn(text), isUnchecked));
  }
}

/** One at a time, so that a wrong file is refused at its first line. */
function* linesIn(text: string): Generator<string> {
  for (const [, line] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) yield line!;
}

function adviceFor(message: string, lines: Iterable<string>, isUnchecked: boolean): string {
  const isCut = message.endsWith("line is missing");
  if (mayBeEdited(message, isUnchecked))
    return '. If you have edited it, remove its first and last line, {"copse":…} and {"end":…}, and pass --unchecked. Otherwise it is damaged, so export it again';
  try {
    if (isCut) parseSubtree(lines, { isUnchecked: true });
    return isCut
      ? ". Pass --unchecked for a file without the first and last line of an export"
      : "";
  } catch {
    return "";
  }
}

/** Returns the error of an import, with the line that has caused it. */
export function withLine(
  error: unknown,
  top: string,
  { lines = new Map() }: NumberedText,
  isReplacing: boolean,
): unknown {
  if (!isCopseError(error) || error.path === undefined) return error;
  const line = lines.get(relativePath(top, error.path));
  if (line !== undefined && faultsOfLine.some((code) => code === error.code))
    error.message += `; see line ${line}`;
  if (!isReplacing || (error.code !== "NO_NODE" && error.code !== "NOT_EMPTY")) return error;
  for (const [path, at] of lines) {
    const [parent] = ancestorsOf(path);
    if (parent !== undefined && !lines.has(parent) && absolutePath(top, parent) !== "/")
      return new UsageError(
        `line ${at}: --replace keeps only the znodes of the file, so add the line ${JSON.stringify({ path: parent })} for the parent of ${path}`,
      );
  }
  return error;
}
