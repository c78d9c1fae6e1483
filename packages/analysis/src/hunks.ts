/** The places at which two lists of lines differ. */
import { diffArrays } from "diff";

/** The search costs the square of this. Beyond it, all between the equal ends is one hunk. */
const lineEditsMax = 1_000;

/** The lines from `from` up to `to` are replaced. */
export interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}

export function hunksOf(
  was: readonly string[],
  is: readonly string[],
  editsMax: number = lineEditsMax,
): readonly Hunk[] {
  const shorter = Math.min(was.length, is.length);
  let [head, tail] = [0, 0];
  while (head < shorter && was[head] === is[head]) head++;
  while (head + tail < shorter && was.at(-1 - tail) === is.at(-1 - tail)) tail++;
  const [old, fresh] = [was.slice(head, was.length - tail), is.slice(head, is.length - tail)];
  const parts = diffArrays(old, fresh, { maxEditLength: editsMax });
  if (parts === undefined) return [{ from: head, to: head + old.length, lines: fresh }];
  const hunks: Hunk[] = [];
  let at = head;
  for (const { value, added, removed } of parts) {
    const from = at;
    if (!added) at += value.length;
    if (!added && !removed) continue;
    const open = hunks.at(-1)?.to === from ? hunks.pop()! : { from, lines: [] };
    hunks.push({ from: open.from, to: at, lines: added ? [...open.lines, ...value] : open.lines });
  }
  return hunks;
}
