/**
 * Decides which entries a client may use in a cache that names no `user`.
 *
 * Invariants:
 * - A value is stored under the subject that the hub has accepted, and read under the subject that
 *   the client claims. Without a hub, a forged token can't be told from a renewed token.
 * - A token that the hub refuses keeps only the values that were read with this very token.
 * - After a login by `auth()` nothing is stored, because the next start wouldn't know that login.
 */
import type { Credential } from "@copse/protocol";
import type { CachedValue, CacheSlot, ValueCache } from "./store.ts";
import { claimedSubject } from "./subjects.ts";

interface OwnedValue extends CachedValue {
  /** The fingerprint of the tokens with which it was read. */
  readonly readWith?: string;
}

interface OwnerClaim {
  readonly subject: string | null;
  /** Only their fingerprints are stored. A password is an identity, so it is part of the key. */
  readonly passwords: string;
  readonly tokens: string;
}

/** After too many wrong tokens from an address, a hub refuses the next with another code. */
const refusals = /^AUTH_FAILED|^THROTTLED: too many/;

export class CacheOwner {
  readonly #hasAuth: boolean;
  #claimed: OwnerClaim | undefined;
  #accepted: OwnerClaim | undefined;
  #onClaim = (): void => {};
  readonly #firstClaim: Promise<void> = new Promise((resolve) => {
    this.#onClaim = resolve;
  });
  #isRefused = false;
  #hasLoggedIn = false;
  #hasWarned = false;
  /** True if `auth` has not answered in the tick of its first call. */
  #isClaimLate = false;
  /** One for each value that is shown on a claim alone, until the hub's first verdict. */
  #withdrawals: (() => void)[] = [];

  constructor(hasAuth: boolean) {
    this.#hasAuth = hasAuth;
  }

  claimed(credentials: readonly Credential[]): void {
    this.#claimed = claimOf(credentials);
    this.#onClaim();
  }

  started(): void {
    this.#isClaimLate = !this.#claimed;
  }

  accepted(credentials: readonly Credential[]): void {
    this.#accepted = claimOf(credentials);
    this.#isRefused = false;
    this.#withdrawals = [];
  }

  /** @param reason why the last connect has failed */
  failed(reason: string | null): void {
    if (!refusals.test(reason ?? "")) return;
    this.#isRefused = true;
    for (const withdraw of this.#withdrawals.splice(0)) withdraw();
  }

  loggedIn(credential: Credential): void {
    const isRenewal =
      credential.scheme === "token" && claimedSubject([credential]) === this.#claimed?.subject;
    this.#hasLoggedIn ||= !isRenewal;
  }

  /** @param key the key of an anonymous client */
  slot(cache: ValueCache, key: string): CacheSlot | undefined {
    if (!this.#hasAuth)
      return {
        read: () => cache.read(key),
        write: (value) => cache.write(key, this.#storable(value)),
      };
    if (!cache.isPrivate) return undefined;
    // It also warns while all is well, because in an outage the warning comes too late.
    if (this.#isClaimLate) this.#warn("until auth answers, a cache serves");
    // Releases up to 0.11 had this one entry for all subjects. The first write removes it.
    const sharedKey = `auth ${key}`;
    const keyOf = ({ subject, passwords }: OwnerClaim): string =>
      `auth ${subject} ${fingerprintOf(passwords)} ${key}`;
    const read: CacheSlot["read"] = (withdraw) => {
      const claim = this.#claimed;
      if (!claim) return this.#firstClaim.then(() => read(withdraw));
      const entry = mapEntry(
        cache.read(keyOf(claim)),
        (own) => own ?? (claim.subject === null ? null : cache.read(sharedKey)),
      );
      return mapEntry(entry, (value) => this.#admit(value, claim, withdraw));
    };
    const write: CacheSlot["write"] = (value) => {
      const claim = this.#accepted ?? (value ? undefined : this.#claimed);
      if (!claim) return;
      cache.write(sharedKey, null);
      const readWith = fingerprintOf(claim.tokens);
      cache.write(keyOf(claim), this.#storable(value && { ...value, readWith }));
    };
    return { read, write };
  }

  #admit(entry: OwnedValue | null, claim: OwnerClaim, withdraw = () => {}): CachedValue | null {
    if (!entry) return null;
    const { readWith, ...value } = entry;
    if (readWith === fingerprintOf(claim.tokens)) return value;
    if (this.#isRefused) {
      withdraw();
      return null;
    }
    if (!this.#accepted) this.#withdrawals.push(withdraw);
    return value;
  }

  #storable(value: OwnedValue | null): OwnedValue | null {
    if (!this.#hasLoggedIn) return value;
    this.#warn("after auth(), a cache keeps");
    return null;
  }

  #warn(start: string): void {
    if (!this.#hasWarned) console.warn(`copse: ${start} nothing unless you give it a { user }`);
    this.#hasWarned = true;
  }
}

type CacheAnswer = ReturnType<ValueCache["read"]>;

/** A synchronous cache stays synchronous, for the first paint. */
function mapEntry(
  entry: CacheAnswer,
  map: (value: CachedValue | null) => CacheAnswer,
): CacheAnswer {
  return entry instanceof Promise ? entry.then(map) : map(entry);
}

function claimOf(credentials: readonly Credential[]): OwnerClaim {
  const subject = claimedSubject(credentials);
  // A token that names nobody counts as a password.
  const tokens = credentials.filter(({ scheme }) => scheme === "token" && subject !== null);
  const passwords = credentials.filter((one) => !tokens.includes(one));
  const textOf = (some: Credential[]): string => some.map(({ credential }) => credential).join();
  return { subject, passwords: textOf(passwords), tokens: textOf(tokens) };
}

/**
 * FNV-1a with 64 bits, because Web Crypto is asynchronous. To match a fingerprint, a forger would
 * have to read the cache, which holds the values anyway. It has no BigInt literal, because a
 * bundler can't translate one for an older target.
 */
function fingerprintOf(text: string): string {
  let hash = BigInt("0xcbf29ce484222325");
  for (const character of text)
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.codePointAt(0)!)) * BigInt(0x100000001b3));
  return hash.toString(36);
}
