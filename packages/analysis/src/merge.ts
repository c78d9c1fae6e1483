/**
 * A three-way merge of a znode's data: JSON by key, and other text by line.
 *
 * Invariant: JSON is never merged by line, because equal lines of different keys get mixed up.
 */
import { formatJson } from "@copse/client/subtree-text";
import { mergeJson } from "./json-merge.ts";
import { jsonFault, looksLikeJson } from "./kinds.ts";
import { decidedFor, markDifferences, mergeLines } from "./line-merge.ts";

export interface MergeResult {
  readonly text: string;
  /** Both changed the same place, which is marked in the text. */
  readonly hasConflict: boolean;
}

export function merge(base: string, mine: string, theirs: string): MergeResult {
  if (mine === base || mine === theirs) return { text: theirs, hasConflict: false };
  if (theirs === base) return { text: mine, hasConflict: false };
  const texts = [base, mine, theirs];
  if (!texts.some(isDocument)) {
    const { lines, hasConflict } = mergeLines(linesOf(base), linesOf(mine), linesOf(theirs));
    return { text: lines.join("\n"), hasConflict };
  }
  const merged = texts.every(isDocument) ? mergeJson(base, mine, theirs) : null;
  if (merged === null) return conflict(mine, theirs);
  const [one, other] = merged;
  return one === other
    ? { text: one, hasConflict: false }
    : conflict(formatJson(one), formatJson(other));
}

/** For a draft with open conflicts, which stay unless their side now agrees with mine. */
export function mergeAgain(base: string, draft: string, theirs: string): MergeResult {
  const [one, other] = (["mine", "theirs"] as const).map((side) =>
    decidedFor(side, merge(base, decidedFor(side, draft), theirs).text),
  ) as [string, string];
  const [own, rival] =
    isDocument(one) && isDocument(other) ? [formatJson(one), formatJson(other)] : [one, other];
  return own === rival ? { text: other, hasConflict: false } : conflict(own, rival);
}

function conflict(mine: string, theirs: string): MergeResult {
  return { text: markDifferences(linesOf(mine), linesOf(theirs)).join("\n"), hasConflict: true };
}

function linesOf(text: string): readonly string[] {
  return text.split("\n");
}

function isDocument(text: string): boolean {
  return looksLikeJson(text) && jsonFault(text) === null;
}
