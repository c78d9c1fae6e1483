/**
 * Matches the patterns of schemas in linear time, with pauses.
 *
 * re2js compiles a pattern into an automaton. Its own matcher can't pause, and a long string would
 * take a whole turn, so this file runs the automaton: it follows all possible states at once, one
 * character after the other (Thompson's algorithm). A look-ahead is an automaton of its own, which
 * runs wherever it is reached. Only that can take more than linear time, within the limit of work.
 *
 * Validation messages are taken from Ajv (MIT): see THIRD-PARTY-NOTICES.md.
 */
import { RE2JS, RE2JSException } from "re2js";
import { failure, type Pattern } from "./part.ts";
import { inRe2Syntax, splitLookAheads } from "./pattern-syntax.ts";
import type { Pausing, SchemaEffort, SchemaTask } from "./task.ts";

/** An instruction of re2js, as in Go's `regexp/syntax`. */
interface Instruction {
  readonly op: number;
  readonly out: number;
  readonly arg: number;
  matchRune(codePoint: number): boolean;
}

interface Automaton {
  readonly inst: readonly Instruction[];
  readonly start: number;
  /** The conditions that hold wherever a match begins. */
  startCond(): number;
}

interface CompiledPattern {
  readonly automaton: Automaton;
  /** By the argument of the `capture` instruction that stands for each. */
  readonly lookAheads?: ReadonlyMap<number, CompiledPattern & { readonly isWanted: boolean }>;
}

const op = {
  alt: 1,
  altMatch: 2,
  capture: 3,
  emptyWidth: 4,
  fail: 5,
  match: 6,
  nop: 7,
  anyRune: 10,
  anyRuneButNewline: 11,
} as const;

/** The bits of an `emptyWidth` instruction's argument. */
const at = {
  lineStart: 1,
  lineEnd: 2,
  textStart: 4,
  textEnd: 8,
  wordBoundary: 16,
  noWordBoundary: 32,
} as const;

const newline = 10;
/** In place of a character, before and after the text. */
const outside = -1;
const statesPerStep = 4;
const statesPerYield = 1_024;

/** Returns the fault if the pattern can't be matched in linear time, or is none. */
export function* compilePattern(source: string): Pausing<Pattern | string> {
  const split = splitLookAheads(source);
  const outer = yield* compiled(split.rest);
  if (typeof outer === "string") return outer;
  const groups = outer.namedGroups() as Readonly<Record<string, number>>;
  const lookAheads = new Map<number, CompiledPattern & { readonly isWanted: boolean }>();
  for (const { name, source: inner, isWanted } of split.lookAheads) {
    const own = yield* compiled(inner);
    if (typeof own === "string") return own;
    lookAheads.set(2 * groups[name]!, { automaton: automatonOf(own), isWanted });
  }
  const pattern = { automaton: automatonOf(outer), lookAheads };
  return {
    test: (text, effort) => matches(pattern, text, effort),
    failure: failure(`must match pattern "${source}"`),
  };
}

function* compiled(source: string): Pausing<RE2JS | string> {
  const translated = yield* inRe2Syntax(source);
  if ("fault" in translated) return translated.fault;
  let made: RE2JS;
  try {
    made = RE2JS.compile(RE2JS.translateRegExp(translated.source));
  } catch (error) {
    if (error instanceof RE2JSException) return `is no pattern: ${error.message.slice(0, 150)}`;
    throw error;
  }
  yield;
  return made;
}

function automatonOf(made: RE2JS): Automaton {
  return made.re2().prog as unknown as Automaton;
}

/** @param from the only position at which the match may begin */
function* matches(
  { automaton, lookAheads }: CompiledPattern,
  text: string,
  effort: SchemaEffort,
  from?: number,
): SchemaTask<boolean> {
  const { inst, start } = automaton;
  const first = from ?? 0;
  const isAnchored = from !== undefined || (automaton.startCond() & at.textStart) !== 0;
  /** For each state, one more than the position at which it was last reached. */
  const reachedAt = new Array<number>(inst.length).fill(0);
  effort.steps += 4 + inst.length / 64;
  let states: number[] = [];
  let following: number[] = [];
  let before = first === 0 ? outside : text.charCodeAt(first - 1);
  let visited = 0;
  for (let position = first; ;) {
    const next = text.codePointAt(position) ?? outside;
    if (position === first || !isAnchored) states.push(start);
    for (let state = states.pop(); state !== undefined; state = states.pop()) {
      if (reachedAt[state] === position + 1) continue;
      reachedAt[state] = position + 1;
      visited++;
      const instruction = inst[state]!;
      switch (instruction.op) {
        case op.match:
          effort.steps += visited / statesPerStep;
          return true;
        case op.alt:
        case op.altMatch:
          states.push(instruction.out, instruction.arg);
          break;
        case op.capture: {
          const ahead = lookAheads?.get(instruction.arg);
          if (ahead !== undefined) {
            yield;
            if ((yield* matches(ahead, text, effort, position)) !== ahead.isWanted) break;
          }
          states.push(instruction.out);
          break;
        }
        case op.nop:
          states.push(instruction.out);
          break;
        case op.emptyWidth:
          if ((instruction.arg & ~between(before, next)) === 0) states.push(instruction.out);
          break;
        default:
          if (next !== outside && accepts(instruction, next)) following.push(instruction.out);
      }
    }
    const isOver = next === outside || (isAnchored && following.length === 0);
    if (isOver || visited >= statesPerYield) {
      effort.steps += visited / statesPerStep;
      visited = 0;
      if (isOver) return false;
      yield;
    }
    const empty = states;
    states = following;
    following = empty;
    before = next;
    position += next > 0xffff ? 2 : 1;
  }
}

function accepts(instruction: Instruction, codePoint: number): boolean {
  if (instruction.op === op.anyRune) return true;
  if (instruction.op === op.anyRuneButNewline) return codePoint !== newline;
  return instruction.op !== op.fail && instruction.matchRune(codePoint);
}

/** The conditions that hold between two characters. */
function between(before: number, next: number): number {
  let conditions = isWord(before) === isWord(next) ? at.noWordBoundary : at.wordBoundary;
  if (before === outside) conditions |= at.textStart;
  if (before === outside || before === newline) conditions |= at.lineStart;
  if (next === outside) conditions |= at.textEnd;
  if (next === outside || next === newline) conditions |= at.lineEnd;
  return conditions;
}

function isWord(codePoint: number): boolean {
  return codePoint > 0 && codePoint < 128 && /\w/.test(String.fromCharCode(codePoint));
}
