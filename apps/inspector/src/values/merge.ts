/**
 * A three-way merge by lines. Changes of neighbouring lines are no conflict, because each flag has
 * one line. JSON is laid out for the merge if its own lines do not allow one.
 */
import { formatJson } from "@copse/client/subtree-text";
import { looksLikeJson } from "../parts/data-forms.ts";
import { jsonFault } from "../parts/typed-data.ts";
import { type Hunk, hunksOf } from "./hunks.ts";

export interface MergeResult {
  readonly text: string;
  /** Both changed the same lines, which are marked; or the result is not valid JSON. */
  readonly hasConflict: boolean;
}

export function merge(base: string, mine: string, theirs: string): MergeResult {
  const plain = mergeLines(base, mine, theirs);
  if (![base, mine, theirs].every((text) => looksLikeJson(text) && isJson(text))) return plain;
  if (!plain.hasConflict && isJson(plain.text)) return plain;
  const { text, hasConflict } = mergeLines(formatJson(base), formatJson(mine), formatJson(theirs));
  if (hasConflict || !isJson(text)) return { text, hasConflict: true };
  return { text: theirs.trim().includes("\n") ? text : formatJson(text, 0), hasConflict };
}

function isJson(text: string): boolean {
  return jsonFault(text) === null;
}

function mergeLines(base: string, mine: string, theirs: string): MergeResult {
  const lines = base.split("\n");
  const hunks = [mine, theirs]
    .flatMap((text, side) => hunksOf(lines, text.split("\n")).map((hunk) => ({ ...hunk, side })))
    .sort((one, other) => one.from - other.from || one.to - other.to);
  const merged: (readonly string[])[] = [];
  let [done, hasConflict] = [0, false];
  for (let at = 0; at < hunks.length; ) {
    const first = at;
    let { from, to } = hunks[at++]!;
    // The order of two insertions at one place is unknown, so they also overlap.
    while (at < hunks.length && (hunks[at]!.from < to || hunks[at]!.to === from))
      to = Math.max(to, hunks[at++]!.to);
    const group = hunks.slice(first, at);
    const sideOf = (wanted: number): readonly string[] =>
      applied(
        lines,
        from,
        to,
        group.filter(({ side }) => side === wanted),
      );
    const [one, other] = [sideOf(0), sideOf(1)];
    merged.push(lines.slice(done, from));
    if (group.length === 1) merged.push(group[0]!.lines);
    else if (one.length === other.length && one.every((line, index) => line === other[index]))
      merged.push(one);
    else {
      merged.push(["<<<<<<< mine"], one, ["======="], other, [">>>>>>> theirs"]);
      hasConflict = true;
    }
    done = to;
  }
  return { text: [...merged, lines.slice(done)].flat().join("\n"), hasConflict };
}

function applied(
  lines: readonly string[],
  from: number,
  to: number,
  hunks: readonly Hunk[],
): readonly string[] {
  const changed = hunks.flatMap((hunk, at) => [
    ...lines.slice(hunks[at - 1]?.to ?? from, hunk.from),
    ...hunk.lines,
  ]);
  return [...changed, ...lines.slice(hunks.at(-1)?.to ?? from, to)];
}
