/**
 * A signal that aborts with the first of several.
 *
 * `AbortSignal.any` leaves memory on a session's signal, which lives for days, for each derived
 * signal.
 */
import { lookingSignal } from "@copse/client";

export interface JoinedSignal {
  readonly signal: AbortSignal;
  stop(): void;
}

export function joined(...given: readonly (AbortSignal | undefined)[]): JoinedSignal {
  const sources = given.filter((source) => source !== undefined);
  const controller = new AbortController();
  const stop = (): void => {
    for (const [at, source] of sources.entries())
      source.removeEventListener("abort", listeners[at]!);
  };
  const listeners = sources.map((source) => (): void => {
    stop();
    controller.abort(source.reason);
  });
  for (const [at, source] of sources.entries()) {
    if (controller.signal.aborted) break;
    if (source.aborted) listeners[at]!();
    else source.addEventListener("abort", listeners[at]!, { once: true });
  }
  // Reading a source can abort it, which calls its listeners.
  return {
    signal: lookingSignal(controller, () => void sources.some((source) => source.aborted)),
    stop,
  };
}

/** The work continues if the signal aborts. */
export function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T> {
  const rejectOnAbort = (given: AbortSignal): Promise<never> =>
    new Promise((_, reject) => {
      const abort = (): void => reject(given.reason);
      if (given.aborted) abort();
      else given.addEventListener("abort", abort, { once: true });
    });
  return whileNone([signal], (given) => Promise.race([work, rejectOnAbort(given)]));
}

export async function whileNone<T>(
  sources: readonly (AbortSignal | undefined)[],
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { signal, stop } = joined(...sources);
  try {
    return await work(signal);
  } finally {
    stop();
  }
}
