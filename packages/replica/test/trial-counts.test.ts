/** A crowd is counted in steps, so that no turn is long. */

import { expect, it } from "vitest";
import { mark, type ParticipantLine } from "../src/reports/participants.ts";
import { sightingsOf } from "../src/reports/sightings.ts";
import { countTrial, type TrialCounts } from "../src/reports/trial-counts.ts";
import { inSteps, type Steps } from "../src/steps.ts";

/** Returns the outcome, and the number of later inputs that it took. */
function run<Result>(steps: Steps<Result>): { result: () => Result; inputs: number } {
  const queue: (() => void)[] = [];
  const outcomes: (() => Result)[] = [];
  inSteps(
    steps,
    (next) => queue.push(next),
    (result) => outcomes.push(result),
  );
  for (const next of queue) next();
  expect(outcomes).toHaveLength(1);
  return { result: outcomes[0]!, inputs: queue.length };
}

it("counts each of 10 000 participants once, although two members report them", () => {
  const lines = (marks: number): ParticipantLine[] =>
    Array.from({ length: 10_000 }, (_, at) => [`p${at}`, at, marks, ""]);
  const lists = [mark.lost, mark.present].map((marks) => ({
    participants: lines(marks),
    details: [],
  }));
  const { result, inputs } = run<TrialCounts>(
    (function* () {
      return yield* countTrial(yield* sightingsOf(lists), 100);
    })(),
  );
  expect(result().trial).toMatchObject({
    canary: { total: 100, lost: 0 },
  });
  expect(result().shown.control).toMatchObject({ total: 9_900, lost: 0 });
  expect(inputs).toBeGreaterThan(20);
});

it("gives an exception of a later step to the caller, not to the loop", () => {
  const broken = (function* (): Steps<never> {
    yield;
    throw new RangeError("late");
  })();
  expect(run(broken).result).toThrow("late");
});
