/**
 * The identities that ZooKeeper's ways to log in prove on this member: digests, certificates and
 * SASL, each with its super users. Refusals are limited, logged and counted here.
 *
 * Invariant: no SASL password reaches the member, its state or the log.
 */
import { createHash } from "node:crypto";
import type { TLSSocket } from "node:tls";
import type { Identity } from "@copse/protocol";
import type { AuthOutcome, Member, Proof, Trace } from "@copse/replica";
import { type DigestVerdict, withoutPassword } from "@copse/zookeeper";
import { certificateProof, certificateRefusal } from "../../credentials/certificate.ts";
import { superIdentity } from "../../credentials/passwords.ts";
import type { CredentialProver } from "../../credentials/prover.ts";
import type { ServerConfig, ZookeeperSettings } from "../../settings/config.ts";
import { traceLog } from "../../trace-log.ts";
import { javaSubject } from "./java-subject.ts";

export interface SaslOutcome {
  readonly outcome: AuthOutcome;
  /** For the client; null unless its password is right. */
  readonly token: Buffer | null;
}

const clientAt = (address: string) => ({ session: null, name: "ZooKeeper client", address });

export class ZookeeperLogins {
  /** By user; null without a JAAS file. */
  passwords: ReadonlyMap<string, string> | null;
  readonly #settings: ZookeeperSettings;
  readonly #prover: CredentialProver;
  readonly #member: () => Member;
  readonly #trace: Trace;

  constructor({ zookeeper, logger }: ServerConfig, prover: CredentialProver, member: () => Member) {
    this.#settings = zookeeper!;
    this.#prover = prover;
    this.#member = member;
    this.#trace = traceLog(logger);
    this.passwords = this.#settings.jaas?.users ?? null;
  }

  /** Proves a digest by one hash, as ZooKeeper does: that costs nothing under load. */
  digest(credential: string): readonly Identity[] {
    const { digestAlgorithm = "sha1", superDigest } = this.#settings;
    const hash = createHash(digestAlgorithm).update(credential).digest("base64");
    const id = `${credential.split(":", 1)[0]}:${hash}`;
    return [
      ...(id === superDigest ? [superIdentity] : []),
      // Releases up to 0.9 have stored the grants of such a credential without a user.
      ...(/^[^:]+$/.test(credential) ? [{ scheme: "digest", id: `:${hash}` }] : []),
      { scheme: "digest", id: withoutPassword(id) },
    ];
  }

  /** Null for a client that may connect without a certificate. */
  certificate(socket: TLSSocket, address: string): Proof | "wrong" | null {
    const proof = certificateProof(socket);
    if (proof === null && this.#settings.requiresCertificate !== true) return null;
    if (proof === null || proof === "wrong") {
      const missing = "the client has no certificate, which zookeeperRequireCertificate demands";
      this.refused(address, proof === null ? missing : certificateRefusal(socket));
      return "wrong";
    }
    const names = new Set(proof.identities.map(({ id }) => id));
    try {
      names.add(javaSubject(socket.getPeerCertificate().raw));
    } catch {
      // The client still has the name that OpenSSL has read.
    }
    return this.#withRoles({
      ...proof,
      identities: [...names].map((id) => ({ scheme: "x509", id })),
    });
  }

  /** @param verify is not called for an address that has sent too many wrong passwords */
  sasl(address: string, verify: () => DigestVerdict): SaslOutcome {
    const failures = this.#prover.passwords.saslFailuresOf(address);
    if (failures === null) return { outcome: "throttled", token: null };
    const verdict = verify();
    if ("confirmation" in verdict) {
      // A password has no date, so it counts as older than any revocation.
      const proof = this.#withRoles({
        identities: [{ scheme: "sasl", id: verdict.user }],
        issuedAt: 0,
      });
      return { outcome: { proofs: [proof] }, token: verdict.confirmation };
    }
    failures.acquire();
    const why = `SASL${verdict.user === undefined ? "" : ` user ${verdict.user}`}: ${verdict.why}`;
    this.#log(address, why);
    return { outcome: { wrong: "refused", why }, token: null };
  }

  /** True for a super user and for an admin. */
  passesRules(identity: Identity): boolean {
    return this.#withRoles({ identities: [identity] }).identities.length > 1;
  }

  /** Reports a refusal that the member has not counted. */
  refused(address: string, why: string): void {
    this.#log(address, why);
    this.#member().tally.refusedClients.stranger(clientAt(address), "login", why);
  }

  /** Reports a client that sends requests without an accepted identity. */
  missed(address: string): void {
    const why = "nobody is let in without a credential, except from the networks of zookeeperTrust";
    this.#trace.tell({ kind: "not-let-in", ...clientAt(address) });
    this.#member().tally.refusedClients.stranger(clientAt(address), "login", why);
  }

  #log(address: string, why: string): void {
    this.#prover.logRefusal("a ZooKeeper client's login was refused", address, why);
  }

  #withRoles(proof: Proof): Proof {
    const { superUsers = [] } = this.#settings;
    const isSuper = proof.identities.some(({ scheme, id }) =>
      superUsers.includes(`${scheme}:${id}`),
    );
    return this.#prover.withAdmin(
      isSuper ? { ...proof, identities: [...proof.identities, superIdentity] } : proof,
    );
  }
}
