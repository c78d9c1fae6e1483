/** Checks all credentials of a client. */

import type { Credential, Identity } from "@copse/protocol";
import { type AuthOutcome, type Proof, type Trace, withAdmin } from "@copse/replica";
import type { Logger } from "pino";
import type { MemberFault } from "../fault.ts";
import { TokenBucket } from "../rates.ts";
import { traceLog } from "../trace-log.ts";
import { Failures } from "./failures.ts";
import { type IdentitySettings, noIdentitySettings } from "./identity-file.ts";
import type { LoginOutcome } from "./invitations.ts";
import { PasswordProver, type ProverLimits } from "./passwords.ts";
import { TokenProver } from "./tokens.ts";

export interface ProofRequest {
  readonly credentials: readonly Credential[];
  readonly salt: string;
  readonly proved: readonly Identity[] | null;
  readonly address: string;
  readonly isWanted: () => boolean;
  readonly done: (outcome: AuthOutcome) => void;
}

/** Strangers can send any number of wrong credentials. */
const refusalLines = { perSecond: 1, burst: 60 };

export class CredentialProver {
  readonly passwords: PasswordProver;
  readonly #logger: Logger;
  readonly #trace: Trace;
  readonly #lines: TokenBucket = new TokenBucket(refusalLines);
  #unlogged = 0;
  #tokens: TokenProver = new TokenProver([]);
  #settings: IdentitySettings = noIdentitySettings;

  readonly #failures: Failures;
  /** Tokens that were throttled because their address has sent too many wrong ones. */
  throttled = 0;
  /** Runs a check at once, or when a new hub has its first rules. */
  schedule: (check: () => void) => void = (check) => check();
  /** For the revocations that a restored hub has not repeated yet. */
  kept: { refuses(proof: Proof): boolean; readonly isBlind: boolean } | undefined;

  constructor(
    superHash: string | null,
    limits: ProverLimits & { readonly tokenFailuresPerMinute: number },
    logger: Logger,
  ) {
    this.#failures = new Failures(limits.tokenFailuresPerMinute);
    this.#trace = traceLog(logger);
    this.passwords = new PasswordProver(superHash, limits, this.#trace);
    this.#logger = logger;
  }

  /** @throws ConfigError if an issuer's keys can't be used; then nothing changes */
  become(settings: IdentitySettings): void {
    this.#tokens = new TokenProver(settings.issuers, this.#tokens);
    this.#settings = settings;
    for (const { text, remedy } of this.#tokens.keyFaults) this.#logger.warn(`${text}. ${remedy}`);
  }

  get faults(): readonly MemberFault[] {
    return this.#tokens.faults;
  }

  get fingerprints(): TokenProver["fingerprints"] {
    return this.#tokens.fingerprints;
  }

  prove(proving: ProofRequest): void {
    const { credentials, isWanted, done } = proving;
    const proofs: Proof[] = [];
    const next = (at: number): void => {
      if (!isWanted()) return done({ wrong: "refused" });
      const credential = credentials[at];
      if (credential === undefined) return done({ proofs });
      this.#proveOne(credential, proving, (outcome) => {
        if (typeof outcome === "string" || "wrong" in outcome) return done(outcome);
        for (const proof of outcome.proofs) proofs.push(this.withAdmin(proof));
        next(at + 1);
      });
    };
    this.schedule(() => next(0));
  }

  /** A wrong invitation counts against its address like any wrong token. */
  async acceptInvitation(invitation: string, address: string): Promise<LoginOutcome> {
    // A foreign page can send the request, but not its header, and must not lock out its visitor.
    if (invitation === "") return "refused";
    const outcome = await new Promise<AuthOutcome>((done) =>
      this.#proveToken(invitation, address, done),
    );
    if (typeof outcome === "string") return "throttled";
    return "wrong" in outcome ? "refused" : this.#tokens.loginFor(invitation);
  }

  withAdmin(proof: Proof): Proof {
    return withAdmin(proof, this.#settings.admins);
  }

  #proveOne(
    { scheme, credential }: Credential,
    proving: ProofRequest,
    done: (outcome: AuthOutcome) => void,
  ): void {
    if (scheme !== "token") return this.passwords.proveOne({ scheme, credential }, proving, done);
    this.#proveToken(credential, proving.address, done);
  }

  #proveToken(credential: string, address: string, done: (outcome: AuthOutcome) => void): void {
    const failures = this.#failures.of(address);
    const throttle = (): void => {
      this.throttled++;
      this.#trace.tell({ kind: "over-budget", budget: "tokenFailuresPerMinute" });
      done("throttled");
    };
    const isOver = failures.isEmpty;
    // All clients within `trustProxy` share the unknown address, and one must not lock out the
    // others. Unlike a password, a signature can't be guessed.
    if (isOver && address !== "") return throttle();
    void this.#tokens.prove(credential, Date.now()).then((outcome) => {
      if ("proof" in outcome) {
        if (this.kept?.isBlind) return done("busy");
        const { proof } = outcome;
        return done(this.kept?.refuses(proof) ? { wrong: "refused" } : { proofs: [proof] });
      }
      if (isOver && "wrong" in outcome && outcome.wrong === "refused") return throttle();
      const why = "why" in outcome ? outcome.why : outcome.unavailable;
      this.logRefusal("a token was refused", address, why);
      if ("wrong" in outcome && outcome.wrong === "refused") failures.acquire();
      done("wrong" in outcome ? outcome : "busy");
    });
  }

  logRefusal(words: string, address: string, why: string): void {
    if (this.#lines.isEmpty) {
      this.#unlogged++;
      return;
    }
    this.#lines.acquire();
    this.#logger.warn(
      { address, why, ...(this.#unlogged === 0 ? {} : { others: this.#unlogged }) },
      words,
    );
    this.#unlogged = 0;
  }
}
