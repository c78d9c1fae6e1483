/** The timers and pauses of a reader. Each of its state machines has one timer. */
import type { ClientPorts, Clock } from "../transport/transport.ts";

/** Without news, a reader asks for a value, or dials, at most once in this time. */
export const paceMs = 1_000;
/** A connection that delivers nothing for this long is dead. The hub sends `alive` every 9 s. */
export const silentMsMax = 15_000;
const pauseMsMax = 30_000;

/** Doubles with each failure. The jitter spreads a crowd that has failed together. */
export function pauseMs(failures: number, ports: ClientPorts): number {
  return Math.min(pauseMsMax, paceMs * 2 ** failures) * (1 - ports.random() / 2);
}

export class StateTimer {
  readonly #clock: Clock;
  #cancel: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Replaces what was set before. */
  set(ms: number, run: () => void): void {
    this.clear();
    this.#cancel = this.#clock.after(Math.max(0, ms), run);
  }

  clear(): void {
    this.#cancel?.();
  }
}
