/** Finds the items of one list in another list by their content, although they may have changed. */
import { isObject, isSame } from "../following/equality.ts";

/** A value that more items have says little, and comparing them all would take quadratic time. */
const holdersMax = 16;

/**
 * Returns the index in `from` for each item of `to`, or -1. In lists of one length, each item keeps
 * its position unless another order fits better.
 */
export function pairs(from: readonly unknown[], to: readonly unknown[]): number[] {
  const positions = [...to.keys()];
  if (isSame(from, to)) return positions;
  const holders = new Map<string, number[]>();
  for (const [at, item] of from.entries())
    for (const trait of traitsOf(item).keys()) addTo(holders, trait, at);
  let scoreInPlace = 0;
  const candidates = positions.flatMap((at) => {
    const scores = new Map<number, number>();
    for (const [trait, weight] of traitsOf(to[at])) {
      const all = holders.get(trait) ?? [];
      if (all.length <= holdersMax)
        for (const source of all) scores.set(source, (scores.get(source) ?? 0) + weight);
    }
    scoreInPlace += scores.get(at) ?? 0;
    return [...scores].map(([source, score]) => [score, at, source] as const);
  });
  const found = positions.map(() => -1);
  const taken = new Set<number>();
  let total = 0;
  for (const [score, at, source] of candidates.sort(([one], [other]) => other - one)) {
    if (found[at]! >= 0 || taken.has(source)) continue;
    found[at] = source;
    taken.add(source);
    total += score;
  }
  return from.length === to.length && scoreInPlace >= total ? positions : found;
}

/** Its values and their weights: with their keys, and also without, because a schema may rename. */
function traitsOf(item: unknown): Map<string, number> {
  const traits = new Map([[lookOf(item), 1]]);
  const add = ([key, value]: [string, unknown]): void => {
    if (isObject(value) && typeof value["toJSON"] !== "function")
      return Object.entries(value).forEach(add);
    const weight = typeof value === "string" ? 16 : typeof value === "number" ? 4 : 1;
    const gist = gistOf(value);
    traits.set(`${key}:${gist}`, key === "id" ? 256 : weight).set(`:${gist}`, weight);
  };
  add(["", item]);
  return traits;
}

/** What is left of a leaf after the usual normalizing of its type, case and white space. */
export function gistOf(value: unknown): string {
  return lookOf(value)
    .replace(/^"\s*|\s*"$/g, "")
    .toLowerCase();
}

/** A text that equal values share. */
export function lookOf(value: unknown): string {
  try {
    return `${JSON.stringify(value)}`;
  } catch {
    // Only a bigint needs a replacer, which is several times slower.
    return JSON.stringify(value, (_, part) => (typeof part === "bigint" ? `${part}` : part));
  }
}

export function addTo<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  groups.get(key)?.push(item) ?? groups.set(key, [item]);
}
