/** Calls that are repeated if a member has no quorum or throttles this client. */
import { type Copse, isCopseError } from "@copse/client";
import { whileNone } from "./joined.ts";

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

/**
 * For a call that takes, keeps or releases something. It ends only with its session, because after
 * `callTimeoutMs` or a refused token its znode could stay without an owner.
 */
export const patiently: { readonly timeoutMs: number } = { timeoutMs: Number.POSITIVE_INFINITY };

/** Like `copse.connected`, but rejects if the hub refuses the client's fixed token. */
export async function accepted(copse: Copse, signal: AbortSignal | undefined): Promise<void> {
  const refused = new AbortController();
  const stop = copse.status.subscribe(() => {
    const refusal = copse.calls.tokenRefusal();
    if (refusal !== null) refused.abort(refusal);
  });
  await whileNone([signal, refused.signal], (ended) => copse.connected(ended)).finally(stop);
}
