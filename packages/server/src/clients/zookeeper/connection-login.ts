/**
 * What one ZooKeeper connection has proved. The member asks for it as for any credential, so a
 * login is audited, counted and stored with the session like the others.
 *
 * Invariant: a connection gets one SASL challenge, and one try to answer it.
 */
import type { Credential, Identity } from "@copse/protocol";
import type { AuthOutcome, Proof } from "@copse/replica";
import { DigestChallenge, type LoginHost, type SaslStep } from "@copse/zookeeper";
import type { ZookeeperLogins } from "./logins.ts";

type SaslState =
  | { readonly kind: "new" }
  | { readonly kind: "challenged"; readonly challenge: DigestChallenge }
  | { readonly kind: "verified"; readonly outcome: AuthOutcome };

const digestsMax = 16;
const wrong: AuthOutcome = { wrong: "refused" };

export class ConnectionLogin implements LoginHost {
  readonly #logins: ZookeeperLogins;
  readonly #address: string;
  readonly #hasCertificate: boolean;
  #sasl: SaslState = { kind: "new" };
  /** The identities of its newest digests. */
  #digests: readonly Identity[] = [];
  #isReported = false;

  constructor(logins: ZookeeperLogins, address: string, hasCertificate: boolean) {
    this.#logins = logins;
    this.#address = address;
    this.#hasCertificate = hasCertificate;
  }

  sasl(given: Buffer): SaslStep {
    const { passwords } = this.#logins;
    const state = this.#sasl;
    if (passwords === null) {
      this.#logins.refused(
        this.#address,
        "the client logs in with SASL, which needs --zookeeper-jaas-file",
      );
      return { kind: "unsupported" };
    }
    if (state.kind === "new" && given.length === 0) {
      this.#sasl = { kind: "challenged", challenge: new DigestChallenge() };
      return { kind: "challenge", token: this.#sasl.challenge.token };
    }
    const { outcome, token } = this.#logins.sasl(this.#address, () => {
      if (state.kind === "challenged") return state.challenge.verify(given, passwords);
      if (state.kind === "verified") return { why: "a connection can log in only once" };
      return { why: "the client does not begin as in DIGEST-MD5, and Kerberos is not supported" };
    });
    this.#sasl = { kind: "verified", outcome };
    return { kind: "verified", token };
  }

  postponed(why: string): void {
    this.#logins.refused(this.#address, `SASL: the password is right, but ${why}`);
  }

  missed(): void {
    if (!this.#isReported) this.#logins.missed(this.#address);
    this.#isReported = true;
  }

  /** Returns null if a credential has a scheme that ZooKeeper does not have. */
  prove(credentials: readonly Credential[]): AuthOutcome | null {
    const proofs: Proof[] = [];
    for (const credential of credentials) {
      const outcome = this.#proveOne(credential);
      if (outcome === null || typeof outcome === "string" || "wrong" in outcome) return outcome;
      proofs.push(...outcome.proofs);
    }
    // The member would let a user's second password replace the first, but ZooKeeper keeps both.
    const hasDigest = credentials.some(({ scheme }) => scheme === "digest");
    return { proofs: hasDigest ? [...proofs, { identities: this.#digests }] : proofs };
  }

  #proveOne({ scheme, credential }: Credential): AuthOutcome | null {
    switch (scheme) {
      case "sasl":
        return this.#sasl.kind === "verified" ? this.#sasl.outcome : wrong;
      case "digest": {
        const proved = this.#logins.digest(credential);
        const others = this.#digests.filter(({ id }) => !proved.some((one) => one.id === id));
        this.#digests = [...proved, ...others].slice(0, digestsMax);
        return { proofs: [] };
      }
      // The connection has these identities already.
      case "ip":
        return { proofs: [] };
      case "x509":
        return this.#hasCertificate ? { proofs: [] } : wrong;
      default:
        return null;
    }
  }
}
