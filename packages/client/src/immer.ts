/** Immer drafts for `update`. */
import { type Draft, isDraft, produce } from "immer";
import { CopseError } from "./errors.ts";

/**
 * Turns a change of a draft into a function for `update`.
 * @throws CopseError NO_NODE if there is no value
 * @example
 * await copse.update(
 *   Web,
 *   edit((draft) => {
 *     draft.limit += 1;
 *   }),
 *   { initial: { limit: 0 } },
 * );
 */
export function edit<T>(recipe: (draft: Draft<T>) => void): (value: T | undefined) => T {
  return (value) => {
    if (value === undefined)
      throw new CopseError("NO_NODE", "there is nothing to edit: give update an initial value");
    return produce<T>(value, (draft) => {
      if (!isDraft(draft)) return recipe(draft) as undefined;
      let isUsed = false;
      // Any use of the draft asks this handler for a trap, and gets none.
      const traps = new Proxy(
        {},
        {
          get: () => {
            isUsed = true;
          },
        },
      );
      const watched = new Proxy(draft as object, traps) as Draft<T>;
      const result: unknown = recipe(watched);
      const judge = (returned: unknown): unknown =>
        returned === watched ? undefined : replacementOf(value, returned, recipe.length, isUsed);
      if (!(result instanceof Promise)) return judge(result) as undefined;
      return result.then(judge) as never;
    });
  };
}

/**
 * Immer takes any result for the new value, but `(draft) => (draft.on = true)` has its result only
 * by accident. Returns undefined if the draft counts.
 */
function replacementOf(
  value: unknown,
  result: unknown,
  parameters: number,
  isUsed: boolean,
): unknown {
  // A function that takes no draft can only mean its result.
  if (parameters === 0) return result;
  if (result === undefined || (isUsed && typeof result !== "object")) return undefined;
  if (
    typeof result === "object" &&
    result !== null &&
    !isDraft(result) &&
    Array.isArray(result) === Array.isArray(value)
  )
    return result;
  throw new TypeError(
    "edit can't tell if its function's result is the new value: use { braces } without return, or update without edit",
  );
}
