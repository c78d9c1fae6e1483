/** Retries or discards many jobs, for the command and the inspector alike. */
import { type CopseError, isCopseError } from "@copse/client";
import { inBatches } from "@copse/client/internal";

/**
 * One job that is protected or invalid doesn't keep the others from their turn. A job that is gone,
 * or that a worker has taken, is passed over.
 * @returns the results of the accepted jobs, and the refusals of the others
 */
export async function forEachJob<Job, Result>(
  jobs: readonly Job[],
  act: (job: Job) => Promise<Result>,
): Promise<{ readonly done: readonly Result[]; readonly refusals: readonly CopseError[] }> {
  const refusals: CopseError[] = [];
  const tryOne = async (job: Job): Promise<Result[]> => {
    try {
      return [await act(job)];
    } catch (error) {
      if (!isCopseError(error) || error.retryable) throw error;
      if (error.code !== "NO_NODE" && error.code !== "BAD_VERSION") refusals.push(error);
      return [];
    }
  };
  return { done: (await inBatches(jobs, tryOne)).flat(), refusals };
}
