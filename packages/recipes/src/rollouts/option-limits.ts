/** The limits of a rollout's options. The command also checks them in a dry run. */
import { CopseError } from "@copse/client";

const minMax = 10_000;

/** An option that is undefined passes. @throws CopseError BAD_ARGUMENTS */
export function checkRolloutOptions(steps: readonly number[] = [1], holdMs = 1, min = 0): void {
  const refuse = (why: string): never => {
    throw new CopseError("BAD_ARGUMENTS", why);
  };
  const isRising = steps.every((step, at) => step > (steps[at - 1] ?? 0) && step <= 100);
  if (steps.length === 0 || !isRising)
    refuse("steps must be rising percentages above 0, up to 100");
  if (!(holdMs > 0 && Number.isFinite(holdMs))) refuse("the hold must be longer than 0");
  if (!Number.isInteger(min) || min < 0 || min > minMax)
    refuse(`min must be an integer from 0 to ${minMax}`);
}
