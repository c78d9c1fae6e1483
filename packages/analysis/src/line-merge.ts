/** A three-way merge by lines. Changes of neighbouring lines are no conflict. */
import { type Hunk, hunksOf } from "./hunks.ts";

/** Conflicts are marked in the lines. */
export function mergeLines(
  lines: readonly string[],
  mine: readonly string[],
  theirs: readonly string[],
): { readonly lines: readonly string[]; readonly hasConflict: boolean } {
  const hunks = [mine, theirs]
    .flatMap((own, side) => hunksOf(lines, own).map((hunk) => ({ ...hunk, side })))
    .sort((one, other) => one.from - other.from || one.to - other.to);
  const merged: (readonly string[])[] = [];
  let [done, hasConflict] = [0, false];
  for (let at = 0; at < hunks.length;) {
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
      merged.push(marked(one, other));
      hasConflict = true;
    }
    done = to;
  }
  return { lines: [...merged, lines.slice(done)].flat(), hasConflict };
}

/** Marks each difference as a conflict. */
export function markDifferences(
  mine: readonly string[],
  theirs: readonly string[],
): readonly string[] {
  const hunks = hunksOf(mine, theirs).map((hunk) => ({
    ...hunk,
    lines: marked(mine.slice(hunk.from, hunk.to), hunk.lines),
  }));
  return applied(mine, 0, mine.length, hunks);
}

/** The numbers of the lines that `marked` may have written, from 1. */
export function markerLinesOf(text: string, withSeparators: boolean): readonly number[] {
  const isMarker = (line: string): boolean =>
    /^(<{7} mine|>{7} theirs)$/.test(line) || (withSeparators && line === "=======");
  return text.split("\n").flatMap((line, at) => (isMarker(line.trim()) ? at + 1 : []));
}

/** The text as it would be if one side won each conflict that `marked` has written. */
export function decidedFor(side: "mine" | "theirs", text: string): string {
  const conflicts = /^<{7} mine\r?\n(.*?)^={7}\r?\n(.*?)^>{7} theirs\r?\n/gms;
  return `${text}\n`.replace(conflicts, side === "mine" ? "$1" : "$2").slice(0, -1);
}

function marked(mine: readonly string[], theirs: readonly string[]): readonly string[] {
  return ["<<<<<<< mine", ...mine, "=======", ...theirs, ">>>>>>> theirs"];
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
