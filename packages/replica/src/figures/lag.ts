/** The age of this member's state. Five hundred missing txns may be an instant or half a minute. */
import type { Clock } from "../ports.ts";

export interface LagPosition {
  readonly index: number;
  readonly zxid: number;
}

export class Lag {
  readonly #clock: Pick<Clock, "now">;
  /** The ensemble's position at some time; null until this member has caught up once. */
  #mark: (LagPosition & { readonly at: number }) | null = null;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  /**
   * Milliseconds for which this member has been behind; infinite until it has caught up once.
   * @param ensemble null while unknown
   */
  behindMs(own: LagPosition, ensemble: LagPosition | null): number {
    const now = this.#clock.now();
    if (ensemble !== null) {
      const { index, zxid } = this.#mark ?? ensemble;
      if (own.index >= index && own.zxid >= zxid) this.#mark = { ...ensemble, at: now };
    }
    return this.#mark === null ? Number.POSITIVE_INFINITY : now - this.#mark.at;
  }
}
