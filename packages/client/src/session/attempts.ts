/** Attempts to connect. */
import type { ClientStatus, SessionState } from "./status.ts";

/** UTF-16 units: a peer may send any text. */
const reasonUnitsMax = 500;

export class Attempts {
  #count = 0;
  #reason: string | null = null;
  #nextTryMs: number | null = null;
  isStale = false;

  /** Since the last connection. */
  get count(): number {
    return this.#count;
  }

  begin(): void {
    this.#count++;
    this.#nextTryMs = null;
  }

  failed(reason: string, nextTryMs: number | null): void {
    this.stalled(reason);
    this.#nextTryMs = nextTryMs;
  }

  stalled(reason: string | null): void {
    this.#reason = reason?.slice(0, reasonUnitsMax) ?? null;
  }

  succeeded(): void {
    this.#count = 0;
    this.#reason = null;
  }

  status(state: SessionState, endpoint: string): ClientStatus {
    const isOver = state !== "connected";
    return Object.freeze({
      state,
      endpoint,
      attempt: this.#count,
      reason: this.#reason,
      nextTryMs: isOver ? this.#nextTryMs : null,
      ...(!isOver && this.isStale && { isStale: true }),
    });
  }
}
