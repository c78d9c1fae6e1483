/**
 * Explains the mistakes that a program without types can make in the call of a recipe.
 *
 * Invariant: an unknown option is only a warning, because released programs may pass one.
 */

export const placeOptions: readonly string[] = ["acl", "data", "policy", "signal"];
export const waitOptions: readonly string[] = [...placeOptions, "waitMs", "holdMs"];

/** The words of other libraries, and the options that may be meant, the most likely first. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/timeout/i, "waitMs leaseMs holdMs stopMs"],
  [/ttl|duration|expir|lease|hold/i, "holdMs leaseMs"],
  [/attempts|retries/i, "attemptsMax"],
  [/id$/i, "key"],
];
const warningsMax = 100;
const warned: Set<string> = new Set();

/** Warns once for each call and option in a process. */
export function checkOptions(call: string, options: object, known: readonly string[]): void {
  for (const name in options) {
    if (known.includes(name) || options[name as keyof object] === undefined) continue;
    const problem = `${call} ignores the unknown option ${JSON.stringify(name)}`;
    if (warned.has(problem) || warned.size >= warningsMax) continue;
    warned.add(problem);
    const meant =
      known.find((one) => one.toLowerCase().startsWith(name.toLowerCase())) ??
      synonyms
        .find(([words]) => words.test(name))?.[1]
        .split(" ")
        .find((one) => known.includes(one));
    console.warn(
      `copse: ${problem}. ${meant ? `Did you mean ${meant}?` : `It has ${known.join(", ")}`}`,
    );
  }
}

/** @throws TypeError unless the function and the options are in their places */
export function checkOrder(usage: string, run: unknown, options: unknown): void {
  if (typeof run !== "function" || typeof options === "function")
    throw new TypeError(`the function is missing or in the wrong place: call ${usage}`);
}
