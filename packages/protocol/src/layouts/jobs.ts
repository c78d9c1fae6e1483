/** The znodes of a work queue. */
import { countIn, fieldsOf } from "./fields.ts";

export const jobPrefix = "job-";
/** The child of a failed job. */
export const jobErrorName = "error";

/** The data of that child, and of a job's delay. */
export interface JobFailure {
  readonly error: string | undefined;
  readonly attempts: number | undefined;
}

export function jobFailureIn(value: unknown): JobFailure {
  const { error, attempts } = fieldsOf(value);
  return { error: typeof error === "string" ? error : undefined, attempts: countIn(attempts) };
}
