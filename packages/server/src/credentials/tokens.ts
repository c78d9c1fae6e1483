/**
 * Tokens (JWT). Each is checked by the issuer that it names, with one of that issuer's algorithms.
 * Only operators learn the reason of a refusal.
 */

import { createHash, createPublicKey, KeyObject, type webcrypto } from "node:crypto";
import { nestingMax, nestsWithin, tokenBytesMax } from "@copse/protocol";
import { ownIssuer } from "@copse/protocol/layouts";
import type { Proof, SignedToken } from "@copse/replica";
import {
  type CompactJWSHeaderParameters,
  type CryptoKey,
  compactVerify,
  decodeJwt,
  decodeProtectedHeader,
} from "jose";
import { ConfigError } from "../config-error.ts";
import type { MemberFault } from "../fault.ts";
import { readTextFile } from "../text-file.ts";
import type { ClaimMapping, IssuerSettings } from "./identity-file.ts";
import { type LoginOutcome, loginClaim, loginFor } from "./invitations.ts";
import { discover, fileKeySet, type KeyFinder, RemoteKeySet } from "./key-set.ts";
import { keyFaults, keyIn, readSecretFile } from "./secret-file.ts";

export type TokenOutcome =
  | { readonly proof: Proof }
  | { readonly wrong: "expired" | "refused"; readonly why: string; readonly signed?: SignedToken }
  | { readonly unavailable: string };

/** How far `nbf` and `iat` may be ahead of this machine's clock. */
export const leewayMs = 60_000;
export const idBytesMax = 256;
const identitiesMax = 64;
const loneSurrogate = /\p{Surrogate}/u;
const latest = Number.MAX_SAFE_INTEGER;

interface SecretFile {
  readonly bytes: Buffer;
  readonly faults: readonly MemberFault[];
}

interface VerifiedToken {
  /** Null if it is nested too deep. */
  readonly payload: Record<string, unknown> | null;
  /** Its fingerprint. */
  readonly key: string;
}

export class TokenIssuer {
  readonly settings: IssuerSettings;
  readonly key: string;
  /** Of all keys that may verify a token. Published keys share one, because they rotate often. */
  readonly fingerprints: ReadonlySet<string>;
  readonly keyFaults: readonly MemberFault[];
  readonly #byKey: WeakMap<object, string> = new WeakMap();
  readonly #secrets: readonly Uint8Array[] | null;
  readonly #find: KeyFinder;
  readonly #published: RemoteKeySet | null = null;

  /**
   * @param clock ms on a clock that never jumps
   * @throws ConfigError if a key file can't be used
   */
  constructor(settings: IssuerSettings, clock?: () => number) {
    this.settings = settings;
    const { keys, issuer, name } = settings;
    let held = "";
    let files: readonly SecretFile[] = [];
    let known: readonly (Uint8Array | KeyObject | string)[] = [JSON.stringify(keys)];
    try {
      if ("secretFiles" in keys || "secrets" in keys) {
        if ("secretFiles" in keys) files = keys.secretFiles.map(secretIn);
        this.#secrets = "secrets" in keys ? keys.secrets : files.map(({ bytes }) => bytes);
        held = this.#secrets
          .map((secret) => createHash("sha256").update(secret).digest("hex"))
          .join(" ");
        known = this.#secrets;
        this.#find = () => Promise.resolve([]);
      } else {
        this.#secrets = null;
        if ("jwksFile" in keys) {
          held = readTextFile(keys.jwksFile);
          this.#find = fileKeySet(keys.jwksFile);
          known = publicKeysIn(held);
        } else {
          this.#published = new RemoteKeySet(() => keysUrl(keys, issuer), clock);
          this.#find = this.#published.find;
        }
      }
    } catch (error) {
      throw new ConfigError(
        `identity: the keys of ${name} can't be used: ${(error as Error).message}`,
      );
    }
    this.keyFaults = files.flatMap(({ faults }) => faults);
    this.fingerprints = new Set(known.map((key) => fingerprintOf(issuer, key)));
    this.key = JSON.stringify([
      settings,
      [...settings.claims].map(({ values }) => [...(values ?? [])]),
      held,
    ]);
  }

  /** @param now ms since the epoch */
  async prove(token: string, now: number): Promise<TokenOutcome> {
    const header = decodeProtectedHeader(token) as CompactJWSHeaderParameters;
    if (typeof header.alg !== "string" || !this.settings.algorithms.includes(header.alg))
      return refusal(`the algorithm ${String(header.alg)} is not allowed`);
    const verified = await this.#verifyPayload(token, header);
    if (verified === "unavailable")
      return { unavailable: `the keys of ${this.settings.name}: ${this.#published!.fault}` };
    const unsigned = `no key of the issuer ${this.settings.name} fits the signature: its key is retired or unknown`;
    if (verified === null)
      return refusal(this.#secrets === null ? unsigned : `${unsigned}. ${secretRule}`);
    const outcome = this.#judge(verified, now);
    // Another issuer also signs tokens for other audiences, which say nothing about this hub.
    const isForThisHub =
      "wrong" in outcome && (outcome.wrong === "expired" || this.settings.name === ownIssuer);
    const signed = isForThisHub ? this.#signed(verified.payload ?? {}) : null;
    return signed === null ? outcome : { ...outcome, signed };
  }

  #signed(payload: Record<string, unknown>): SignedToken | null {
    const { sub, iat } = payload;
    if (typeof sub !== "string") return null;
    const subject = `${this.settings.name}:${sub}`;
    const identities = this.#identitiesOf(subject, payload);
    if (typeof identities === "string") return null;
    return {
      identities,
      subject,
      issuedAt: millisecondsOf(iat) ?? 0,
      isInvitation: loginClaim in payload,
    };
  }

  get faults(): readonly MemberFault[] {
    const { name } = this.settings;
    const why = this.#published?.recentFailure ?? null;
    if (why === null) return this.keyFaults;
    const remedy = "Check that this member can reach the issuer, or its tokens will be refused.";
    return [
      { subject: `Issuer ${name}: keys unavailable`, text: `the keys of ${name}: ${why}`, remedy },
    ];
  }

  loginFor(proved: string): Promise<LoginOutcome> {
    return loginFor(proved, this.#secrets ?? []);
  }

  async #verifyPayload(
    token: string,
    header: CompactJWSHeaderParameters,
  ): Promise<VerifiedToken | null | "unavailable"> {
    const keys = this.#secrets ?? (await this.#find({ ...header, alg: header.alg! }));
    if (keys === null) return "unavailable";
    const payload = await this.#verifiedBy(keys, token);
    if (payload !== null || this.#published === null || keys.length === 0) return payload;
    const renewed = await this.#published.renew();
    if (renewed === "unavailable") return "unavailable";
    if (renewed === "known") return null;
    const fresh = await this.#find({ ...header, alg: header.alg! });
    return fresh === null ? "unavailable" : this.#verifiedBy(fresh, token);
  }

  async #verifiedBy(
    keys: readonly (CryptoKey | Uint8Array)[],
    token: string,
  ): Promise<VerifiedToken | null> {
    const { algorithms } = this.settings;
    for (const key of keys) {
      try {
        const { payload } = await compactVerify(token, key, { algorithms: [...algorithms] });
        const text = new TextDecoder("utf-8", { fatal: true }).decode(payload);
        return {
          payload: nestsWithin(text, nestingMax)
            ? (JSON.parse(text) as Record<string, unknown>)
            : null,
          key: this.#fingerprintOf(key),
        };
      } catch {
        // The next key may fit.
      }
    }
    return null;
  }

  #fingerprintOf(key: CryptoKey | Uint8Array): string {
    if (this.#published !== null) return [...this.fingerprints][0]!;
    const fingerprint =
      this.#byKey.get(key) ??
      fingerprintOf(
        this.settings.issuer,
        key instanceof Uint8Array ? key : KeyObject.from(key as never),
      );
    this.#byKey.set(key, fingerprint);
    return fingerprint;
  }

  #judge({ payload, key }: VerifiedToken, now: number): TokenOutcome {
    const { name, issuer, audience, lifetimeMsMax } = this.settings;
    if (payload === null) return refusal("the claims are nested too deep");
    const { iss, aud, sub, exp, iat, nbf } = payload;
    if (iss !== issuer) return refusal("iss: it does not match the issuer");
    const audiences: readonly unknown[] = Array.isArray(aud) ? aud : [aud];
    if (!audiences.some((one) => typeof one === "string" && audience.includes(one)))
      return refusal(`aud: it is ${shown(aud)}, and the identity file has ${shown(audience)}`);
    if (typeof sub !== "string" || sub === "")
      return refusal("sub: it is missing, or not a string");
    const issuedAt = millisecondsOf(iat);
    const expires = millisecondsOf(exp);
    if (issuedAt === null) return refusal("iat: it is missing, or not a valid time");
    if (expires === null) return refusal("exp: it is missing, or not a valid time");
    if (issuedAt > now + leewayMs) return refusal("iat: it is in the future");
    if (nbf != null) {
      const notBefore = millisecondsOf(nbf);
      if (notBefore === null || notBefore > now + leewayMs)
        return refusal("nbf: the token is not valid yet");
    }
    const expiresAt = Math.min(expires, issuedAt + lifetimeMsMax);
    if (expiresAt <= now) return { wrong: "expired", why: "exp: the token has expired" };
    const subject = `${name}:${sub}`;
    const identities = this.#identitiesOf(subject, payload);
    if (typeof identities === "string") return refusal(identities);
    return { proof: { identities, subject, issuedAt, expiresAt, key } };
  }

  /** A string is the reason to refuse the token. */
  #identitiesOf(subject: string, payload: Record<string, unknown>): Proof["identities"] | string {
    const { name, claims } = this.settings;
    const identities = [
      { scheme: "token", id: subject },
      { scheme: "issuer", id: name },
    ];
    for (const mapping of claims) {
      const values = valuesOf(payload, mapping);
      if (values === null)
        return `the claim ${mapping.name}: not text, a number, true, false, or a list of them`;
      for (const value of values)
        identities.push({ scheme: "claim", id: `${name}:${mapping.name}=${value}` });
    }
    if (identities.length > identitiesMax)
      return `it maps to more than ${identitiesMax} identities`;
    const isUsable = ({ id }: { id: string }): boolean =>
      Buffer.byteLength(id) <= idBytesMax && !loneSurrogate.test(id);
    if (!identities.every(isUsable))
      return `an id is over ${idBytesMax} bytes, or has a lone surrogate`;
    return identities;
  }
}

export class TokenProver {
  readonly #byIssuer: Map<string, TokenIssuer>;

  /** @param former its keys are kept for issuers that did not change */
  constructor(issuers: readonly IssuerSettings[], former: TokenProver | null = null) {
    this.#byIssuer = new Map(
      issuers.map((settings) => {
        const fresh = new TokenIssuer(settings);
        const known = former === null ? undefined : former.#byIssuer.get(settings.issuer);
        return [settings.issuer, known?.key === fresh.key ? known : fresh];
      }),
    );
  }

  async loginFor(proved: string): Promise<LoginOutcome> {
    return this.#byIssuer.get(decodeJwt(proved).iss!)?.loginFor(proved) ?? "refused";
  }

  get faults(): readonly MemberFault[] {
    return [...this.#byIssuer.values()].flatMap(({ faults }) => faults);
  }

  get keyFaults(): readonly MemberFault[] {
    return [...this.#byIssuer.values()].flatMap((issuer) => issuer.keyFaults);
  }

  /** By the name of the issuer. */
  get fingerprints(): ReadonlyMap<string, ReadonlySet<string>> {
    return new Map(
      [...this.#byIssuer.values()].map((one) => [one.settings.name, one.fingerprints]),
    );
  }

  async prove(token: string, now: number): Promise<TokenOutcome> {
    if (Buffer.byteLength(token) > tokenBytesMax)
      return refusal(`it is over ${tokenBytesMax} bytes`);
    try {
      const { iss } = decodeJwt(token);
      const issuer = typeof iss === "string" ? this.#byIssuer.get(iss) : undefined;
      return issuer === undefined
        ? refusal(`iss: the identity file does not list ${shown(iss)}`)
        : await issuer.prove(token, now);
    } catch {
      return refusal("it is not a token");
    }
  }
}

/** Reveals no more about a secret than a token that it has signed. */
export function fingerprintOf(issuer: string, key: Uint8Array | KeyObject | string): string {
  const bytes = key instanceof KeyObject ? key.export({ type: "spki", format: "der" }) : key;
  return createHash("sha256").update(`${issuer}\n`).update(bytes).digest("hex").slice(0, 12);
}

function publicKeysIn(keySet: string): KeyObject[] {
  return (JSON.parse(keySet) as { keys: webcrypto.JsonWebKey[] }).keys.flatMap((key) => {
    try {
      return [createPublicKey({ key, format: "jwk" })];
    } catch {
      // A key that can't be read verifies no token.
      return [];
    }
  });
}

async function keysUrl(keys: IssuerSettings["keys"], issuer: string): Promise<string> {
  if ("jwksUri" in keys) return keys.jwksUri;
  return String((await discover(issuer))["jwks_uri"]);
}

const secretRule = "A trailing newline in the file is not part of the secret";

export function secretIn(file: string): SecretFile {
  const secret = keyIn(readSecretFile(file));
  if (secret.length < 32) throw new Error(`a secret must have at least 32 bytes. ${secretRule}`);
  return { bytes: secret, faults: keyFaults(file, secret) };
}

/** Characters of a claim in the log. */
const shownUnitsMax = 200;

function shown(claim: unknown): string {
  const isFlat = [claim].flat().every((one) => typeof one === "string");
  if (!isFlat) return claim === undefined ? "missing" : "not text";
  return JSON.stringify(claim).slice(0, shownUnitsMax);
}

function refusal(why: string): TokenOutcome {
  return { wrong: "refused", why };
}

function millisecondsOf(seconds: unknown): number | null {
  if (typeof seconds !== "number" || !Number.isFinite(seconds) || seconds < 0) return null;
  const ms = Math.floor(seconds * 1_000);
  return ms > latest ? null : ms;
}

/** Returns none if the claim is absent or null, and null if it is invalid. */
function valuesOf(
  payload: Record<string, unknown>,
  { pointer, values }: ClaimMapping,
): readonly string[] | null {
  let at: unknown = payload;
  for (const segment of pointer) {
    if (typeof at !== "object" || at === null || !Object.hasOwn(at, segment)) return [];
    at = (at as Record<string, unknown>)[segment];
  }
  const texts: string[] = [];
  for (const value of Array.isArray(at) ? (at as unknown[]) : [at]) {
    if (value === null) continue;
    if (
      typeof value !== "string" &&
      typeof value !== "boolean" &&
      !(typeof value === "number" && Number.isFinite(value))
    )
      return null;
    texts.push(String(value));
  }
  return [...new Set(texts)].filter((text) => values === null || values.has(text));
}
