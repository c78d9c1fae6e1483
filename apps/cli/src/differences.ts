/** The differences of two texts. */
import { formatJson } from "@copse/client/subtree-text";
import { diffComm } from "node-diff3";
import { print } from "./terminal.ts";

export interface DiffSide {
  readonly title: string;
  readonly lines: readonly string[];
}

export function printDifference(was: DiffSide, is: DiffSide): void {
  print(`--- ${was.title}`);
  print(`+++ ${is.title}`);
  for (const part of diffComm([...was.lines], [...is.lines])) {
    if ("common" in part) for (const line of part.common ?? []) print(`  ${line}`);
    else {
      for (const line of part.buffer1) print(`- ${line}`);
      for (const line of part.buffer2) print(`+ ${line}`);
    }
  }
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
