/** A member without a quorum still answers reads, with values that may have been overwritten. */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { type SharedFlags, withClient } from "../terminal/terminal.ts";

/**
 * Runs `work` with a client whose reads reflect all writes before this call. Every command that
 * prints stored state uses it, and has `--stale`. Those that diagnose the members don't.
 * @throws CopseError UNAVAILABLE
 */
export function withCurrentReader(
  shared: SharedFlags,
  work: (copse: Copse) => Promise<void>,
): Promise<void> {
  return withClient(shared, { readOnly: true }, async (copse) => {
    if (shared.acceptsStale !== true)
      await copse.sync({ timeoutMs: shared.waitMs }).catch(adviseStale);
    await work(copse);
  });
}

function adviseStale(error: unknown): never {
  if (!isCopseError(error, "TIMEOUT") && !isCopseError(error, "UNAVAILABLE")) throw error;
  throw new CopseError(
    "UNAVAILABLE",
    "the member reaches no quorum, so its values may be outdated; --stale reads them anyway",
  );
}
