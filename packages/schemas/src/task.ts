/**
 * Runs recursive work on a stack of its own, so that the work can pause anywhere, is limited in
 * steps and depth, and never overflows the host's stack.
 *
 * A task calls another by yielding it, and receives its result. It may also yield a result that it
 * knows already, which comes straight back. Each yield is one step, and a task adds to
 * `effort.steps` whatever else takes time. The limits count steps and not time, so every member
 * gives the same answer.
 */

/** Long work that pauses after each short piece. Its caller decides when to continue. */
export type Pausing<Result> = Generator<undefined, Result, undefined>;

/** Runs the work without a pause. */
export function finished<Result>(work: Pausing<Result>): Result {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}

/** The work done so far. Checks that share one object also share the limit. */
export interface SchemaEffort {
  steps: number;
}

/** Steps for all values of one write: up to about a second, spread over many turns. */
export const schemaStepsMax = 5_000_000;
/** Tasks that wait for each other: up to three for each level of a value. */
export const schemaNestingMax = 4_096;
const stepsPerPause = 1_024;

// biome-ignore lint/suspicious/noExplicitAny: a yield has the type of the task that it calls
export type SchemaTask<Result> = Generator<unknown, Result, any>;

const generator = Object.getPrototypeOf(function* () {}).prototype as object;

function isTask(yielded: unknown): yielded is SchemaTask<unknown> {
  return Object.prototype.isPrototypeOf.call(generator, yielded as object);
}

/** Returns the task's result, or the name of the limit that it passed. */
export function* runTask<Result>(
  first: SchemaTask<Result>,
  effort: SchemaEffort,
): Pausing<{ readonly result: Result } | { readonly passed: "steps" | "nesting" }> {
  const waiting: SchemaTask<unknown>[] = [];
  let task: SchemaTask<unknown> = first;
  let result: unknown;
  let pauseAt = effort.steps + stepsPerPause;
  for (;;) {
    if (++effort.steps > schemaStepsMax) return { passed: "steps" };
    if (effort.steps >= pauseAt) {
      yield;
      pauseAt = effort.steps + stepsPerPause;
    }
    const next = task.next(result);
    result = next.value;
    if (next.done === true) {
      if (waiting.length === 0) return { result: result as Result };
      task = waiting.pop()!;
    } else if (isTask(result)) {
      if (waiting.push(task) > schemaNestingMax) return { passed: "nesting" };
      task = result;
    }
  }
}
