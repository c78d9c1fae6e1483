/** `lead` in the shape of a lock, for tests that treat both alike. */
import { type Copse, CopseError } from "@copse/client";
import { type Candidate, type LeadOptions, lead } from "@copse/recipes/election";

const tryMs = 1_000;

/** Resolves when the candidate leads. Rejects with its first error, or with `waitMs` a TIMEOUT. */
export function leading(
  copse: Copse,
  path: string,
  { waitMs, ...options }: LeadOptions & { readonly waitMs?: number } = {},
): Promise<Candidate> {
  return new Promise((resolve, reject) => {
    const onError = (error: unknown): void => void candidate.close().then(() => reject(error));
    const candidate = lead(copse, path, { ...options, onError }, ({ signal }) => {
      resolve(candidate);
      return new Promise((ended) => signal.addEventListener("abort", ended));
    });
    if (waitMs !== undefined)
      copse.clock.after(tryMs, () => onError(new CopseError("TIMEOUT", "it does not lead")));
  });
}
