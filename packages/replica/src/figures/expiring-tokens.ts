/**
 * The long-lived tokens in use that expire soon. No program renews such a token, so an operator
 * must. A token stays listed after its client has left, because a nightly job connects briefly.
 */

import { inspectorName } from "@copse/protocol/layouts";
import type { Proof } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";

const dayMs = 86_400_000;
/** Tokens with a shorter life are logins, or are renewed. */
const lifeMsMin = 7 * dayMs;
const warningMs = 28 * dayMs;
const rememberedMs = 2 * dayMs;
const lookEveryMs = 5_000;
const subjectsMax = 1_000;
const namedMax = 5;

/** A person whose login to the inspector expires asks for a new link, which needs no alert. */
export function programProofsOf({ name, identities }: Connection): readonly Proof[] {
  return name === inspectorName ? [] : identities.held.proofs;
}

export class ExpiringTokens {
  readonly #bySubject: Map<string, { readonly expiresAt: number; readonly seenAt: number }> =
    new Map();
  #lookedAt = 0;
  /** For operators, the earliest first. */
  warnings: readonly string[] = [];

  get size(): number {
    return this.#bySubject.size;
  }

  note({ subject, issuedAt, expiresAt }: Proof, wall: number): void {
    if (subject === undefined || issuedAt === undefined || expiresAt === undefined) return;
    const lifeMs = expiresAt - issuedAt;
    if (lifeMs <= lifeMsMin) return;
    const known = this.#bySubject.get(subject);
    // A newer token replaces the known one only if no client uses that any longer.
    if (known && known.expiresAt < expiresAt && wall - known.seenAt <= 2 * lookEveryMs) return;
    if (expiresAt - wall > Math.min(warningMs, lifeMs / 2)) this.#bySubject.delete(subject);
    else if (known || this.size < subjectsMax)
      this.#bySubject.set(subject, { expiresAt, seenAt: wall });
  }

  tick(wall: number, inUse: () => Iterable<Proof>): void {
    if (Math.abs(wall - this.#lookedAt) < lookEveryMs) return;
    this.#lookedAt = wall;
    for (const proof of inUse()) this.note(proof, wall);
    for (const [subject, { seenAt }] of this.#bySubject)
      if (wall - seenAt > rememberedMs) this.#bySubject.delete(subject);
    const all = [...this.#bySubject].sort(([, one], [, other]) => one.expiresAt - other.expiresAt);
    this.warnings = all.slice(0, namedMax).map(([subject, { expiresAt }]) => {
      const days = Math.ceil((expiresAt - wall) / dayMs);
      const when = days > 0 ? `expires within ${days} day${days === 1 ? "" : "s"}` : "has expired";
      return `tokens: the token of ${subject} is in use, and ${when}`;
    });
  }
}
