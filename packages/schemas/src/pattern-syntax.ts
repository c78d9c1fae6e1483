/**
 * The patterns of schemas are ECMAScript's, with the flag `u`. This file rewrites what RE2 would
 * read differently. RE2's own additions, such as `(?i)`, pass, because Helm's schemas have them.
 */

import { CountedPattern, repeatsMax } from "./pattern-counts.ts";
import type { Pausing } from "./task.ts";

/** First and last code point. */
type CodeRange = readonly [number, number];

const codePointMax = 0x10ffff;
const codePointsPerPause = 8_192;

/** An escape, a count, the start of a group with a mark, `[:name:]`, or one character. */
const tokens =
  /\\Q.*?\\E|\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|\\[pPux]\{[\w=]+\}|\\u[\da-fA-F]{4}|\\x[\da-fA-F]{2}|\\[cpP][A-Z]|\{\d+(?:,\d*)?\}\??|\\k<|\\.|\(\?<?[=!]|\[:\^?[a-z]+:\]|./gsu;

interface PatternToken {
  readonly text: string;
  readonly index: number;
  readonly isInClass: boolean;
  /** Groups around it. A parenthesis is outside of its own group. */
  readonly depth: number;
}

function* tokensOf(source: string): Generator<PatternToken> {
  let isInClass = false;
  let depth = 0;
  for (const { 0: text, index } of source.matchAll(tokens)) {
    if (!isInClass && text === ")") depth--;
    yield { text, index, isInClass, depth };
    if (!isInClass && text.startsWith("(")) depth++;
    if (text === "[" || text === "]") isInClass = text === "[";
  }
}

export interface LookAhead {
  /** Of the empty group that stands in its place. */
  readonly name: string;
  readonly source: string;
  /** False for `(?!…)`. */
  readonly isWanted: boolean;
}

/**
 * Takes the look-aheads out of a pattern that begins with `^`, as zod writes them for `email` and
 * `duration`. In any other pattern they would be tried at every character, so they stay, and are
 * refused. So do those after a flag such as `(?i)`, which they would lose.
 */
export function splitLookAheads(source: string): { rest: string; lookAheads: LookAhead[] } {
  const all = [...tokensOf(source)].filter(({ isInClass }) => !isInClass);
  const lookAheads: LookAhead[] = [];
  if (all[0]?.text !== "^" || all.some(({ text, depth }) => text === "|" && depth === 0))
    return { rest: source, lookAheads };
  let [rest, from] = ["", 0];
  let open: PatternToken | null = null;
  for (const token of all) {
    const { text, index, depth } = token;
    if (open === null) {
      if (text === "(" && /^\(\?[imsU-]/.test(source.slice(index, index + 3))) break;
      if (/^\(\?[=!]$/.test(text)) open = token;
    } else if (text === ")" && depth === open.depth) {
      const name = `copseLookAhead${lookAheads.length}`;
      const inner = source.slice(open.index + open.text.length, index);
      lookAheads.push({ name, source: inner, isWanted: open.text === "(?=" });
      rest += `${source.slice(from, open.index)}(?<${name}>)`;
      [from, open] = [index + 1, null];
    }
  }
  return { rest: rest + source.slice(from), lookAheads };
}

/** The characters and classes of a pattern once its counts are written out. */
export function atomsOf(source: string): number {
  const groupStarts: number[] = [];
  let [atoms, last] = [0, 0];
  for (const { text, isInClass } of tokensOf(source)) {
    if (isInClass) continue;
    const count = /^\{(\d+),?(\d*)\}/.exec(text);
    if (count !== null) atoms += last * Math.max(0, Number(count[2] || count[1]) - 1);
    else if (text.startsWith("(")) groupStarts.push(atoms);
    else if (text === ")") last = Math.max(1, atoms - (groupStarts.pop() ?? 0));
    else if (!"?*+".includes(text)) {
      last = text.startsWith("\\Q") ? text.length : 1;
      atoms += last;
    }
  }
  return atoms;
}

export function* inRe2Syntax(
  source: string,
): Pausing<{ readonly source: string } | { readonly fault: string }> {
  // With RE2's flag `s`, the dot has the meaning that its author knows from there.
  const hasOwnDot = /\(\?[imU]*s[imU]*[:)]/.test(source);
  const pattern = new CountedPattern();
  for (const { text, isInClass } of tokensOf(source)) {
    if (!isInClass && /^\(\?<?[=!]$/.test(text))
      return {
        fault:
          "has look-around, which is supported only as look-ahead in a pattern that begins with ^",
      };
    if (!isInClass && /^\\([1-9]|k<)$/.test(text))
      return { fault: "has a back-reference, which can't be checked in linear time" };
    const ranges = /^\\([sS]$|[pP]\{)/.test(text) ? yield* rangesOf(text) : null;
    let written = text;
    if (ranges !== null) written = isInClass ? classOf(ranges) : `[${classOf(ranges)}]`;
    else if (text === "." && !isInClass && !hasOwnDot) written = "[^\\n\\r\\x{2028}\\x{2029}]";
    else if (text === "\\b" && isInClass) written = "\\x08";
    else if (/^\\u\w{4}\\u/.test(text)) written = joinedSurrogates(text);
    if (!pattern.add(written, isInClass))
      return { fault: `has counts that repeat a part over ${repeatsMax} times` };
  }
  return { source: pattern.source };
}

function joinedSurrogates(text: string): string {
  const units = [text.slice(2, 6), text.slice(8)].map((hex) => Number.parseInt(hex, 16));
  return String.fromCharCode(...units);
}

/** Every item is written as a range, so that a hyphen after it stays a character. */
function classOf(ranges: readonly CodeRange[]): string {
  return ranges.map((ends) => ends.map((end) => `\\x{${end.toString(16)}}`).join("-")).join("");
}

/** By escape. The host knows a few thousand of them at most. */
const knownRanges: Map<string, readonly CodeRange[]> = new Map();

/** Asks the host which characters an escape matches. Returns null to leave it to RE2. */
function* rangesOf(escaped: string): Pausing<readonly CodeRange[] | null> {
  // RE2 has the same tables for `\p{L}` and `\p{Lu}`.
  if (/^\\[pP]\{[A-Z][a-z]?\}$/.test(escaped)) return null;
  const known = knownRanges.get(escaped);
  if (known !== undefined) return known;
  let member: RegExp;
  try {
    member = new RegExp(escaped, "u");
  } catch {
    // RE2 knows the name, as in `\p{Greek}`, or reports it.
    return null;
  }
  // No white space lies beyond the first plane.
  const lastTried = /^\\[sS]$/.test(escaped) ? 0x10000 : codePointMax;
  const ranges: [number, number][] = [];
  for (let codePoint = 0; codePoint <= lastTried; codePoint++) {
    if (codePoint % codePointsPerPause === 0) yield;
    if (!member.test(String.fromCodePoint(codePoint))) continue;
    const end = codePoint === lastTried ? codePointMax : codePoint;
    const last = ranges.at(-1);
    if (last?.[1] === codePoint - 1) last[1] = end;
    else ranges.push([codePoint, end]);
  }
  knownRanges.set(escaped, ranges);
  return ranges;
}
