/**
 * Keeps the spelling of numbers through an update. JavaScript writes `1.0` as `1`, which Python and
 * Java read as another type.
 *
 * Invariant: a number keeps its spelling only if its place and its value are the same, so a counter
 * never takes the spelling of a rate that happens to be equal.
 */

export const stringOrNumber: RegExp = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

const tokens = new RegExp(`${stringOrNumber.source}|[[\\]{},:]`, "g");
/** It finds each number that JavaScript would respell, except by rounding, and some other text. */
const oddNumber = /\.\d*0\b|\d[eE][\d+-]|\.0{6}/;

/** Returns a function that gives the unchanged numbers in JSON their spelling in `before`. */
export function spellingOf(before: string): (after: string) => string {
  const spellings = new Map<string, string>();
  if (oddNumber.test(before))
    replaceNumbers(before, (text, place) => {
      if (oddNumber.test(text)) spellings.set(`${+text} ${place()}`, text);
      return text;
    });
  return (after) =>
    spellings.size === 0
      ? after
      : replaceNumbers(after, (text, place) => spellings.get(`${+text} ${place()}`) ?? text);
}

function replaceNumbers(
  json: string,
  replace: (text: string, place: () => string) => string,
): string {
  /** The key or index at each level. */
  const steps: (string | number)[] = [];
  const place = (): string => JSON.stringify(steps);
  let string = "";
  return json.replace(tokens, (token) => {
    const last = steps.length - 1;
    if (token === "[" || token === "{") steps.push(token === "[" ? 0 : "");
    else if (token === "]" || token === "}") steps.pop();
    else if (token === ":") steps[last] = JSON.parse(string);
    else if (token[0] === '"') string = token;
    else if (token !== ",") return replace(token, place);
    else if (typeof steps[last] === "number") steps[last]++;
    return token;
  });
}
