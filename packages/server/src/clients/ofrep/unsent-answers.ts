/**
 * Counts the evaluations that have not left, because a short request may get a long answer, and a
 * request without credentials has no connection whose budgets would count it.
 *
 * Invariant: an address that has little unsent is never refused because others have much.
 */
import { accountKey } from "@copse/replica";

const bytesMax = { all: 67_108_864, perAddressBeyond: 262_144 } as const;

export class UnsentAnswers {
  readonly #byAddress: Map<string, number> = new Map();
  #bytes = 0;

  isOver(address: string): boolean {
    if (this.#bytes <= bytesMax.all) return false;
    return (this.#byAddress.get(accountKey(address)) ?? 0) > bytesMax.perAddressBeyond;
  }

  /** @param bytes negative once they have left */
  count(address: string, bytes: number): void {
    const key = accountKey(address);
    const own = (this.#byAddress.get(key) ?? 0) + bytes;
    this.#bytes += bytes;
    if (own === 0) this.#byAddress.delete(key);
    else this.#byAddress.set(key, own);
  }
}
