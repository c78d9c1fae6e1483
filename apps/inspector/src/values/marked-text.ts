/**
 * Marks the words in which two texts differ, and shortens what is long.
 *
 * Invariant: each changed part keeps its beginning and its end, wherever it is in the text.
 */

import { hunksOf } from "@copse/analysis/hunks";
import { html } from "lit";

const equalUnitsMax = 72;
const changedUnitsMax = 240;
/** With more changed words, all between the equal ends is one part. */
const wordEditsMax = 60;

export interface MarkedSides {
  readonly was: unknown;
  readonly is: unknown;
  readonly isShortened: boolean;
}

export function markedSides(was: string, is: string, isWhole: boolean): MarkedSides {
  const [old, fresh] = unitsOf(was, is);
  const sides = { was: [] as unknown[], is: [] as unknown[], isShortened: false };
  const shown = (words: readonly string[], unitsMax: number): string => {
    const text = words.join("");
    if (isWhole) return text;
    sides.isShortened ||= text.length > unitsMax;
    return shortened(text, unitsMax);
  };
  let done = 0;
  for (const { from, to, lines } of hunksOf(old, fresh, wordEditsMax)) {
    const equal = shown(old.slice(done, from), equalUnitsMax);
    const marked = (words: readonly string[]): unknown => {
      const text = shown(words, changedUnitsMax);
      return text === "" || to - from === old.length
        ? text
        : html`<mark>${text.replaceAll("\r", "␍")}</mark>`;
    };
    sides.was.push(equal, marked(old.slice(from, to)));
    sides.is.push(equal, marked(lines));
    done = to;
  }
  const rest = shown(old.slice(done), was === is ? changedUnitsMax : equalUnitsMax);
  sides.was.push(rest);
  sides.is.push(rest);
  return sides;
}

/** A text that keeps none of its words is replaced whole, whatever spaces both sides have. */
function unitsOf(was: string, is: string): readonly [readonly string[], readonly string[]] {
  if (was === is || was === "" || is === "") return [[was], [is]];
  const [old, fresh] = [wordsIn(was), wordsIn(is)];
  const words = new Set(old.filter((word) => /[\p{L}\p{N}]/u.test(word)));
  return words.size === 0 || fresh.some((word) => words.has(word)) ? [old, fresh] : [[was], [is]];
}

/** Leaves out the middle of a long text. */
export function shortened(text: string, unitsMax: number = equalUnitsMax): string {
  return text.length <= unitsMax
    ? text
    : `${text.slice(0, unitsMax / 2)}…${text.slice(1 - unitsMax / 2)}`;
}

/** A long word, such as a key in base64, counts as several, so a change in its middle is found. */
function wordsIn(text: string): readonly string[] {
  return text.match(/[\p{L}\p{M}\p{N}]{1,32}|./gsu) ?? [];
}
