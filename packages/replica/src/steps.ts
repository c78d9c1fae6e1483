/**
 * Long work as a generator that pauses after each short piece. Its caller decides at each pause
 * whether the turn has time for more, so the work itself needs no clock.
 */
export type Steps<Result> = Generator<undefined, Result, undefined>;

/**
 * Runs the first step at once, and each later one as an input.
 * @param done gets a function that returns the result, or throws the work's exception
 */
export function inSteps<Result>(
  steps: Steps<Result>,
  defer: (run: () => void) => void,
  done: (result: () => Result) => void,
): void {
  let next: IteratorResult<undefined, Result>;
  try {
    next = steps.next();
  } catch (error) {
    return done(() => {
      throw error;
    });
  }
  const { value } = next;
  if (next.done === true) done(() => value as Result);
  else defer(() => inSteps(steps, defer, done));
}
