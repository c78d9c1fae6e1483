/**
 * Valid credentials that are refused, by the identities that they prove. Revocations are part of
 * the state.
 *
 * Invariant: a revocation is kept as long as a credential that it refuses could be valid. The txn
 * contains that time, because members may have different settings. The next revocation after it
 * removes the old one.
 */
import type { Revocation } from "@copse/protocol";
import { identityText } from "@copse/protocol";
import type { Proof } from "./identities.ts";

export interface KeptRevocation extends Revocation {
  /** Ms since the epoch. */
  readonly until: number;
}

export const revocationsMax = 10_000;

export class Revocations {
  readonly #byIdentity: Map<string, KeptRevocation> = new Map();

  get size(): number {
    return this.#byIdentity.size;
  }

  /** Returns false if there are too many. */
  add(revocation: KeptRevocation): boolean {
    for (const [identity, { until }] of this.#byIdentity)
      if (until <= revocation.at) this.#byIdentity.delete(identity);
    if (this.size >= revocationsMax && !this.#byIdentity.has(revocation.identity)) return false;
    this.#byIdentity.delete(revocation.identity);
    this.#byIdentity.set(revocation.identity, revocation);
    return true;
  }

  of(identity: string): KeptRevocation | undefined {
    return this.#byIdentity.get(identity);
  }

  lift(identity: string): void {
    this.#byIdentity.delete(identity);
  }

  refuses({ issuedAt, identities }: Proof): boolean {
    if (this.size === 0 || issuedAt === undefined) return false;
    return identities.some(
      (identity) =>
        issuedAt <
        (this.#byIdentity.get(identityText(identity))?.before ?? Number.NEGATIVE_INFINITY),
    );
  }

  all(): readonly KeptRevocation[] {
    return [...this.#byIdentity.values()];
  }
}
