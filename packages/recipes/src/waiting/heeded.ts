/**
 * The rule for a function that ends during a shutdown: it was interrupted if it throws, reads its
 * aborted signal, or still listens to that signal; otherwise it is done.
 *
 * Invariant: in doubt it was interrupted, because repeated work is better than lost work.
 */
import { type Clock, lookingSignal } from "@copse/client";
import { onAbort } from "./joined.ts";

export interface HeededSignal {
  readonly signal: AbortSignal;
  /** Call it as soon as the function has ended. True if the shutdown may have cut it short. */
  finish(): boolean;
}

/** A signal that aborts with `lost`, which must be short-lived, and with `stopping`. */
export function heeded(
  clock: Clock,
  lost: AbortSignal,
  stopping: AbortSignal | undefined,
): HeededSignal {
  const controller = new AbortController();
  const listeners = new Set<unknown>();
  let phase: "running" | "aborting" | "waking" | "unnoticed" | "noticed" | "ended" = "running";
  const abort = (next: "waking" | "noticed"): void => {
    // Listeners and the host read the signal while it aborts.
    phase = "aborting";
    controller.abort((stopping?.aborted ? stopping : lost).reason);
    phase = next;
  };
  const signal = lookingSignal(controller, () => {
    if (phase !== "aborting" && phase !== "ended" && (lost.aborted || stopping?.aborted))
      abort("noticed");
  });
  trackListeners(signal, listeners);
  const size = Reflect.ownKeys(signal).length;
  const stops = [onAbort(lost, () => abort("noticed"))];
  const shutDown = (): void => {
    // `AbortSignal.any` does not listen, but a host may attach the derived signal to its source.
    const isFollowed = Reflect.ownKeys(signal).length > size;
    if (isFollowed || listeners.size > 0) return abort("noticed");
    // The abort gets a task of its own, so a function that ends in that task was woken by it.
    const wake = (): void => {
      if (phase !== "running") return;
      abort("waking");
      stops.push(
        clock.after(0, () => {
          if (phase === "waking") phase = "unnoticed";
        }),
      );
    };
    stops.push(clock.after(0, wake));
  };
  stops.push(onAbort(stopping, shutDown));
  return {
    signal,
    finish: () => {
      const isHeeded = phase === "waking" || phase === "noticed";
      phase = "ended";
      for (const stop of stops) stop();
      if (stopping?.aborted) controller.abort(stopping.reason);
      return isHeeded;
    },
  };
}

function trackListeners(signal: AbortSignal, listeners: Set<unknown>): void {
  const { addEventListener: add, removeEventListener: remove } = signal;
  signal.addEventListener = (...given: Parameters<typeof add>): void => {
    listeners.add(given[1]);
    add.apply(signal, given);
  };
  signal.removeEventListener = (...given: Parameters<typeof remove>): void => {
    listeners.delete(given[1]);
    remove.apply(signal, given);
  };
}
