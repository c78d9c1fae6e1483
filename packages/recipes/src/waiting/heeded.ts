/** Finds out whether a function that has returned after an abort may have been cut short by it. */
import { lookingSignal } from "@copse/client";
import { onAbort } from "./joined.ts";

export interface HeededSignal {
  readonly signal: AbortSignal;
  /** True if the function has read the signal after its abort, or was listening to it then. */
  readonly isHeeded: boolean;
}

/** Follows `source`, which must be short-lived. */
export function heeded(source: AbortSignal): HeededSignal {
  const controller = new AbortController();
  const listeners = new Set<unknown>();
  let isHeeded = false;
  const signal = lookingSignal(controller, () => (isHeeded ||= source.aborted));
  const { addEventListener: add, removeEventListener: remove } = signal;
  signal.addEventListener = (...given: Parameters<typeof add>): void => {
    listeners.add(given[1]);
    add.apply(signal, given);
  };
  signal.removeEventListener = (...given: Parameters<typeof remove>): void => {
    listeners.delete(given[1]);
    remove.apply(signal, given);
  };
  onAbort(source, () => {
    isHeeded ||= listeners.size > 0 || hasDependants(signal);
    const before = isHeeded;
    controller.abort(source.reason);
    // The host itself may read the signal while it aborts.
    isHeeded = before;
  });
  return {
    signal,
    get isHeeded() {
      return isHeeded;
    },
  };
}

/** `AbortSignal.any` neither reads nor listens. Node leaves only this trace of it. */
function hasDependants(signal: AbortSignal): boolean {
  return Object.getOwnPropertySymbols(signal).some(
    ({ description }) => description === "kDependantSignals",
  );
}
