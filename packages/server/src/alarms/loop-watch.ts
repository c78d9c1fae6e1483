/** Notices a blocked event loop. */
const lateMsMax = 1_000;
const reportMs = 10_000;

export class LoopWatch {
  readonly #everyMs: number;
  /** Undefined until the first tick, because the start of a server keeps no client waiting. */
  #lookedAt: number | undefined;
  #late: { readonly ms: number; readonly at: number } | null = null;

  constructor(everyMs: number) {
    this.#everyMs = everyMs;
  }

  look(now: number): void {
    const ms = now - (this.#lookedAt ?? now) - this.#everyMs;
    this.#lookedAt = now;
    if (ms > lateMsMax) this.#late = { ms, at: now };
    else if (this.#late !== null && now - this.#late.at > reportMs) this.#late = null;
  }

  get why(): string | null {
    return this.#late === null
      ? null
      : `the event loop was blocked for ${(this.#late.ms / 1_000).toFixed(1)} s`;
  }
}
