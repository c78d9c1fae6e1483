/**
 * The identities of a session, or of a connection without one, with the end of their validity.
 *
 * Invariants:
 * - An `Identities` is immutable, and `all` has each identity once.
 * - A new credential replaces the earlier identities of its user or token subject, because another
 *   password results in another identity.
 * - Credentials that expire, or that prove several identities, are in `proofs`; all others are in
 *   `plain`.
 */
import { type Identity, identityText } from "@copse/protocol";

/** A credential that expires, or proves several identities. Times are in ms since the epoch. */
export interface Proof {
  readonly identities: readonly Identity[];
  readonly subject?: string;
  readonly issuedAt?: number;
  readonly expiresAt?: number;
  readonly provedAt?: number;
  /**
   * A fingerprint of the key that verified a token. The state only stores it, and so do older
   * builds, because they copy a proof whole.
   */
  readonly key?: string;
}

/** Can't be proved by a credential or named by an ACL. */
export const adminIdentity: Identity = { scheme: "admin", id: "admin" };

export class Identities {
  readonly plain: readonly Identity[];
  readonly proofs: readonly Proof[];
  readonly all: readonly Identity[];
  /** Infinity if none expires. */
  readonly endsAt: number;

  constructor(plain: readonly Identity[], proofs: readonly Proof[] = []) {
    this.plain = plain;
    this.proofs = proofs;
    this.all = proofs.reduce((all, proof) => joined(all, proof.identities), plain);
    this.endsAt = proofs.reduce(
      (first, { expiresAt }) => Math.min(first, expiresAt ?? first),
      Number.POSITIVE_INFINITY,
    );
  }

  /** For builds before format 3. */
  joinedBy(proved: readonly Identity[]): Identities {
    const plain = joined(this.plain, proved);
    return plain === this.plain ? this : new Identities(plain, this.proofs);
  }

  renewedBy(proved: readonly Identity[], proofs: readonly Proof[] = []): Identities {
    const users = new Set(
      [...proved, ...proofs.flatMap(({ identities }) => identities)].map(userOf),
    );
    const isSameUser = (identity: Identity): boolean => users.has(userOf(identity));
    const kept = this.plain.filter(
      (identity) => !isSameUser(identity) || proved.some((one) => isSame(one, identity)),
    );
    const plain = joined(kept.length === this.plain.length ? this.plain : kept, proved);
    const isReplaced = (proof: Proof): boolean =>
      proof.subject === undefined
        ? proof.identities.some(
            (identity) => identity.scheme !== adminIdentity.scheme && isSameUser(identity),
          )
        : proofs.some(({ subject }) => subject === proof.subject);
    const others = this.proofs.filter((proof) => !isReplaced(proof));
    if (plain === this.plain && proofs.length === 0 && others.length === this.proofs.length)
      return this;
    return new Identities(plain, [...others, ...proofs]);
  }

  at(time: number): Identities {
    if (time < this.endsAt) return this;
    return new Identities(
      this.plain,
      this.proofs.filter(({ expiresAt }) => expiresAt === undefined || time < expiresAt),
    );
  }

  /**
   * Removes all credentials that proved this identity.
   * @param before keeps tokens that were issued later
   */
  without(identity: string, before: number): Identities {
    if (!this.all.some((one) => identityText(one) === identity)) return this;
    const users = new Set(this.plain.filter((one) => identityText(one) === identity).map(userOf));
    const isRevoked = ({ identities, issuedAt }: Proof): boolean =>
      (issuedAt === undefined || issuedAt < before) &&
      identities.some((one) => identityText(one) === identity);
    const plain = this.plain.filter((one) => !users.has(userOf(one)));
    const proofs = this.proofs.filter((proof) => !isRevoked(proof));
    return plain.length === this.plain.length && proofs.length === this.proofs.length
      ? this
      : new Identities(plain, proofs);
  }

  get subject(): string | null {
    return this.proofs.find(({ subject }) => subject !== undefined)?.subject ?? null;
  }
}

export const noIdentities: Identities = new Identities([]);

function joined(held: readonly Identity[], proved: readonly Identity[]): readonly Identity[] {
  const fresh = proved.filter((identity) => !held.some((known) => isSame(known, identity)));
  return fresh.length === 0 ? held : [...held, ...fresh];
}

function isSame(one: Identity, other: Identity): boolean {
  return one.scheme === other.scheme && one.id === other.id;
}

/** Digest and scrypt identities with the same name belong to one user. */
function userOf({ scheme, id }: Identity): string {
  return scheme === "digest" || scheme === "scrypt"
    ? `user ${id.split(":", 1)[0]}`
    : `${scheme} ${id}`;
}
