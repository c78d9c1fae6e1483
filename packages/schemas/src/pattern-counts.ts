/**
 * Writes a pattern for RE2, which refuses counts above 1 000, also as the product of nested counts.
 * A higher count becomes several lower ones. They are nested alternatives, so that only a few
 * states are active at a time: in `x{0,1000}x{0,1000}` there would be a thousand.
 */

const re2CountMax = 1_000;
/** The automaton has about two states for each repeat. */
export const repeatsMax = 70_000;

interface PatternAtom {
  readonly start: number;
  /** The highest product of nested counts within it: as written for RE2, and in all. */
  counted: number;
  repeats: number;
}

export class CountedPattern {
  source = "";
  readonly #groups: PatternAtom[] = [];
  #last: PatternAtom = { start: 0, counted: 1, repeats: 1 };

  /** Adds one token. Returns false if the pattern repeats too much. */
  add(token: string, isInClass: boolean): boolean {
    const count = isInClass ? null : /^\{(\d+)(,?)(\d*)\}\??$/.exec(token);
    if (count !== null) {
      const min = Number(count[1]);
      const max = count[2] === "" ? min : count[3] === "" ? null : Number(count[3]);
      if (!this.#repeat(token, min, max)) return false;
    } else {
      const atom = { start: this.source.length, counted: 1, repeats: 1 };
      if (!isInClass && token.startsWith("(")) this.#groups.push({ ...atom });
      if (!isInClass) this.#last = (token === ")" ? this.#groups.pop() : undefined) ?? atom;
      this.source += token;
    }
    const group = this.#groups.at(-1);
    if (group === undefined) return true;
    group.counted = Math.max(group.counted, this.#last.counted);
    group.repeats = Math.max(group.repeats, this.#last.repeats);
    return true;
  }

  /** @param max null for no limit */
  #repeat(token: string, min: number, max: number | null): boolean {
    const last = this.#last;
    const times = Math.max(1, max ?? min);
    const most = Math.max(1, Math.floor(re2CountMax / last.counted));
    last.repeats *= times;
    last.counted *= Math.min(times, most);
    if (last.repeats > repeatsMax) return false;
    const atom = this.source.slice(last.start);
    // RE2 reports a count without an atom, or with its bounds reversed.
    if (times <= most || atom === "" || min > times) {
      this.source += token;
      return true;
    }
    const block = `${atom}{${most}}`;
    const needed = `${block.repeat(Math.floor(min / most))}${atom}{${min % most}}`;
    let optional = max === null ? `${atom}*` : `${atom}{0,${(max - min) % most}}`;
    for (let left = (max ?? min) - min; left >= most; left -= most)
      optional = `(?:${block}${optional}|${atom}{0,${most - 1}})`;
    this.source = `${this.source.slice(0, last.start)}(?:${needed}${optional})`;
    return true;
  }
}
