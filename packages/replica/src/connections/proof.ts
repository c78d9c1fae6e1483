/**
 * The result of the credentials in a connect or an auth. The host checks them, because that takes
 * time and needs keys; the core sees only identities.
 */
import { type Identity, type Refusal, refuse } from "@copse/protocol";
import { adminIdentity, type Identities, noIdentities, type Proof } from "@copse/tree";

/**
 * `wrong`: not accepted, or expired. `busy`: too many are waiting, or the issuer doesn't answer.
 * `throttled`: too many wrong ones from this address. `why` is only for operators.
 */
export type AuthOutcome =
  { readonly proofs: readonly Proof[] } | WrongCredential | "busy" | "throttled";

export interface WrongCredential {
  readonly wrong: "expired" | "refused";
  readonly why?: string;
  /** Whose token it is, if its signature is good. It grants nothing. */
  readonly signed?: SignedToken;
}

export interface SignedToken extends Proof {
  readonly subject: string;
  /** True if it was made for a person's login. */
  readonly isInvitation: boolean;
}

/** Splits proofs for a txn: single identities that don't expire use the format of older builds. */
export function split(proofs: readonly Proof[]): {
  readonly plain: readonly Identity[];
  readonly more: readonly Proof[];
} {
  return {
    plain: proofs
      .filter((proof) => !needsIdentitiesFormat(proof))
      .flatMap(({ identities }) => identities),
    more: proofs.filter(needsIdentitiesFormat),
  };
}

export function needsIdentitiesFormat({ subject, expiresAt, identities }: Proof): boolean {
  return (
    subject !== undefined ||
    expiresAt !== undefined ||
    // A revocation refuses only whole proofs, so a SASL login must be one.
    identities.some(({ scheme }) => scheme === adminIdentity.scheme || scheme === "sasl")
  );
}

/** @param at the time of the proof */
export function identitiesOf(proofs: readonly Proof[], at: number): Identities {
  const { plain, more } = split(proofs);
  return noIdentities.renewedBy(
    plain,
    more.map((proof) => ({ ...proof, provedAt: at })),
  );
}

/** The log has the details. */
export function authFailed(reason: "expired" | "refused"): Refusal {
  const message =
    reason === "expired" ? "the credential has expired" : "the credential is not accepted";
  return { ...refuse("AUTH_FAILED", message), reason };
}

const readersAlone: Refusal = {
  ...refuse(
    "AUTH_FAILED",
    "without a credential only readOnly connections are let in: connect with { readOnly: true }, or with a token",
  ),
  reason: "refused",
};
const noAnonymous: Refusal = {
  ...refuse("AUTH_FAILED", "nobody is let in without a credential"),
  reason: "refused",
};

export const forwarded: Refusal = {
  ...refuse(
    "AUTH_FAILED",
    "this hub trusts only its own machine, not forwarded clients: set it up with copse init, or pass --insecure",
  ),
  reason: "refused",
};

export function notLetIn(anonymous: "deny" | "follow" | "session"): Refusal {
  return anonymous === "follow" ? readersAlone : noAnonymous;
}

export function isNotLetIn(refusal: Refusal): boolean {
  return refusal === readersAlone || refusal === noAnonymous;
}
