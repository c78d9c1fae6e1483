/** Calls that are repeated if a member has no quorum or throttles this client. */
import { type Copse, isCopseError } from "@copse/client";

const retryMs = 50;
const passing = ["UNAVAILABLE", "THROTTLED", "OVERLOADED"] as const;

export async function withRetries<T>(
  copse: Copse,
  signal: AbortSignal | undefined,
  read: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!passing.some((code) => isCopseError(error, code))) throw error;
      await pause(copse, retryMs);
      await copse.connected(signal);
    }
  }
}

export function pause(copse: Copse, ms: number): Promise<void> {
  return new Promise((resolve) => void copse.clock.after(ms, resolve));
}
