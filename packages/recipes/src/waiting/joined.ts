/**
 * Listening to signals that live for days and are shared by thousands of waits.
 *
 * `AbortSignal.any` leaves memory on a source for each derived signal. Node searches a signal's
 * list of listeners at each change, and warns above ten. So all recipes share one listener.
 */
import { lookingSignal } from "@copse/client";

interface AbortCalls {
  readonly listener: () => void;
  readonly calls: Set<() => void>;
}

const shared: WeakMap<AbortSignal, AbortCalls> = new WeakMap();

/** Calls `call` when the signal aborts, at once if it has. Returns a function that cancels it. */
export function onAbort(signal: AbortSignal | undefined, call: () => void): () => void {
  if (signal?.aborted !== false) {
    if (signal) call();
    return () => {};
  }
  const { calls, listener } = shared.get(signal) ?? share(signal);
  calls.add(call);
  return () => {
    if (!calls.delete(call) || calls.size > 0) return;
    shared.delete(signal);
    signal.removeEventListener("abort", listener);
  };
}

function share(signal: AbortSignal): AbortCalls {
  const calls = new Set<() => void>();
  const listener = (): void => {
    for (const call of calls) call();
  };
  shared.set(signal, { calls, listener });
  signal.addEventListener("abort", listener, { once: true });
  return { calls, listener };
}

export interface JoinedSignal {
  readonly signal: AbortSignal;
  stop(): void;
}

/** A signal that aborts with the first of several. */
export function joined(...given: readonly (AbortSignal | undefined)[]): JoinedSignal {
  const sources = given.filter((source) => source != null);
  const controller = new AbortController();
  const stops: (() => void)[] = [];
  const stop = (): void => {
    for (const one of stops) one();
  };
  for (const source of sources) {
    const abort = (): void => {
      stop();
      controller.abort(source.reason);
    };
    if (!controller.signal.aborted) stops.push(onAbort(source, abort));
  }
  // Reading a source can abort it, which calls its listeners.
  return {
    signal: lookingSignal(controller, () => void sources.some((source) => source.aborted)),
    stop,
  };
}

/** The work continues if the signal aborts. */
export function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    work.then(resolve, reject).finally(onAbort(signal, () => reject(signal?.reason)));
  });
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
