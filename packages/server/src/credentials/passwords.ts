/**
 * The identities that passwords prove. A digest credential `user:password` proves ZooKeeper's
 * `user:base64(sha1(user:password))` and an identity derived with scrypt; a scrypt credential
 * proves only the second. Derivations share threads with the disk, so at most `atOnceMax` run.
 */
import { createHash, createHmac, randomBytes, scrypt, timingSafeEqual } from "node:crypto";
import type { Credential, Identity } from "@copse/protocol";
import { type AuthOutcome, accountKey, type Trace } from "@copse/replica";
import { FairQueue } from "@copse/replica/internal";
import { Failures } from "./failures.ts";

const scryptBytes = 32;
const scryptCost = { N: 16_384, r: 8, p: 1 } as const;
const saltBytes = 16;
const atOnceMax = 2;
const waitingMax = 10_000;
const hashPattern = /^scrypt:([A-Za-z0-9+/=]{8,200}):([A-Za-z0-9+/]{43}=)$/;

/** May do everything except change reserved znodes. */
export const superIdentity: Identity = { scheme: "super", id: "super" };

export function isPasswordHash(text: string): boolean {
  return hashPattern.test(text);
}

/** Returns `scrypt:SALT:HASH`, both base64, for a configuration. */
export function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(saltBytes).toString("base64");
  return new Promise((resolve, reject) => {
    scrypt(password, salt, scryptBytes, scryptCost, (error, hash) =>
      error === null ? resolve(`scrypt:${salt}:${hash.toString("base64")}`) : reject(error),
    );
  });
}

export interface ProverLimits {
  readonly derivationsPerAddress: number;
  readonly superFailuresPerMinute: number;
}

export interface PasswordRequest {
  readonly salt: string;
  readonly proved: readonly Identity[] | null;
  readonly address: string;
  readonly isWanted: () => boolean;
}

interface Derivation {
  readonly name: string;
  readonly password: string;
  readonly salt: string;
  readonly isWanted: () => boolean;
  readonly done: (hash: Buffer | null) => void;
}

const wrong: AuthOutcome = { wrong: "refused" };

const rememberedMax = 10_000;

export class PasswordProver {
  superHash: string | null;
  readonly #limits: ProverLimits;
  readonly #resuming: FairQueue<string, Derivation> = new FairQueue();
  readonly #waiting: FairQueue<string, Derivation> = new FairQueue();
  #running = 0;
  /** By a keyed hash of password and salt; the key exists only in this process. */
  readonly #remembered: Map<string, Buffer> = new Map();
  readonly #key: Buffer = randomBytes(32);
  readonly #failures: Failures;
  /** Apart, so that a program with a wrong password does not lock out the operator. */
  readonly #saslFailures: Failures;
  readonly #trace: Trace | null;
  derived = 0;
  readonly refusals: Map<string, number> = new Map();

  constructor(superHash: string | null, limits: ProverLimits, trace: Trace | null = null) {
    this.#trace = trace;
    this.superHash = superHash;
    this.#limits = limits;
    this.#saslFailures = new Failures(limits.superFailuresPerMinute);
    this.#failures = new Failures(limits.superFailuresPerMinute);
  }

  get waiting(): number {
    return this.#resuming.size + this.#waiting.size;
  }

  /** Returns null, and counts a refusal, if the address has sent too many wrong SASL passwords. */
  saslFailuresOf(address: string): ReturnType<Failures["of"]> | null {
    const failures = this.#saslFailures.of(address);
    if (!failures.isEmpty) return failures;
    this.#count("superFailuresPerMinute");
    return null;
  }

  proveOne(
    { scheme, credential }: Credential,
    request: PasswordRequest,
    done: (outcome: AuthOutcome) => void,
  ): void {
    if (scheme === "super") return this.#proveSuper(credential, request, done);
    const colon = credential.indexOf(":");
    if ((scheme !== "digest" && scheme !== "scrypt") || colon < 1) return done(wrong);
    const user = credential.slice(0, colon);
    const identities: Identity[] =
      scheme === "scrypt"
        ? []
        : [
            {
              scheme: "digest",
              id: `${user}:${createHash("sha1").update(credential).digest("base64")}`,
            },
          ];
    const before = provedBefore(user, identities, request.proved);
    if (before !== null) return done({ proofs: [{ identities: before }] });
    this.#derive(credential.slice(colon + 1), request.salt + user, request, (hash) => {
      if (hash === null) return done("busy");
      done({
        proofs: [
          {
            identities: [
              ...identities,
              { scheme: "scrypt", id: `${user}:${hash.toString("base64")}` },
            ],
          },
        ],
      });
    });
  }

  #proveSuper(
    password: string,
    request: PasswordRequest,
    done: (outcome: AuthOutcome) => void,
  ): void {
    const [, salt, wanted] = hashPattern.exec(this.superHash ?? "") ?? [];
    if (salt === undefined || wanted === undefined) return done(wrong);
    const failures = this.#failures.of(request.address);
    const throttle = (): void => {
      this.#count("superFailuresPerMinute");
      done("throttled");
    };
    if (failures.isEmpty) return throttle();
    this.#derive(password, salt, request, (hash) => {
      // Other guesses may have used up the budget while this one waited.
      if (failures.isEmpty) return throttle();
      if (hash === null) return done("busy");
      if (timingSafeEqual(hash, Buffer.from(wanted, "base64")))
        return done({ proofs: [{ identities: [superIdentity] }] });
      failures.acquire();
      done(wrong);
    });
  }

  #derive(
    password: string,
    salt: string,
    { address, isWanted, proved }: PasswordRequest,
    done: Derivation["done"],
  ): void {
    const name = createHmac("sha256", this.#key)
      .update(JSON.stringify([password, salt]))
      .digest("base64");
    const remembered = this.#remembered.get(name);
    if (remembered !== undefined) {
      this.#remember(name, remembered);
      return done(remembered);
    }
    const key = accountKey(address);
    const own = this.#resuming.sizeOf(key) + this.#waiting.sizeOf(key);
    if (this.waiting >= waitingMax || own >= this.#limits.derivationsPerAddress) {
      this.#count("derivationsPerAddress");
      return done(null);
    }
    const line = proved === null ? this.#waiting : this.#resuming;
    line.add(key, { name, password, salt, isWanted, done });
    this.#run();
  }

  #remember(name: string, hash: Buffer): void {
    this.#remembered.delete(name);
    const [oldest] = this.#remembered.size >= rememberedMax ? this.#remembered.keys() : [];
    if (oldest !== undefined) this.#remembered.delete(oldest);
    this.#remembered.set(name, hash);
  }

  #run(): void {
    while (this.#running < atOnceMax) {
      const derivation = this.#resuming.next() ?? this.#waiting.next();
      if (derivation === null) return;
      const { name, password, salt, isWanted, done } = derivation;
      // Another client may have derived the same meanwhile.
      const remembered = this.#remembered.get(name);
      if (remembered !== undefined) {
        done(remembered);
        continue;
      }
      if (!isWanted()) {
        done(null);
        continue;
      }
      this.#running++;
      scrypt(password, salt, scryptBytes, scryptCost, (error, hash) => {
        this.#running--;
        this.derived++;
        if (error === null) this.#remember(name, hash);
        done(error === null ? hash : null);
        this.#run();
      });
    }
  }

  #count(bound: string): void {
    this.refusals.set(bound, (this.refusals.get(bound) ?? 0) + 1);
    this.#trace?.tell({ kind: "over-budget", budget: bound });
  }
}

/**
 * If the session has proved the same cheap hash before, the password is the same. Null if it must
 * be derived.
 */
function provedBefore(
  user: string,
  cheap: readonly Identity[],
  proved: readonly Identity[] | null,
): readonly Identity[] | null {
  const [digest] = cheap;
  if (
    digest === undefined ||
    proved === null ||
    !proved.some(({ scheme, id }) => scheme === "digest" && id === digest.id)
  )
    return null;
  const [derived, other] = proved.filter(
    ({ scheme, id }) => scheme === "scrypt" && id.slice(0, id.lastIndexOf(":")) === user,
  );
  // With two passwords of one user, nothing says which identity belongs to this one.
  return derived === undefined || other !== undefined ? null : [digest, derived];
}
