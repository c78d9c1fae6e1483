/**
 * The keys of one issuer. Whatever strangers send, an issuer that answers gets at most one request
 * in `cooldownMs`. Known keys stay valid while it is down.
 */
import {
  type CryptoKey,
  createLocalJWKSet,
  errors,
  type JSONWebKeySet,
  type JWTHeaderParameters,
} from "jose";
import { readTextFile } from "../text-file.ts";

/** Returns none if the keys are unknown, and null if the issuer does not answer now. */
const failureShownMs = 60_000;

export type KeyFinder = (header: JWTHeaderParameters) => Promise<readonly CryptoKey[] | null>;

export const cooldownMs = 30_000;
/** Until the first retry; it doubles each time. */
const retryMs = 1_000;
/** Keys of this age are fetched again on use, so that withdrawn ones disappear. */
const staleMs = 600_000;
const fetchMsMax = 5_000;
const answerBytesMax = 1_048_576;
/** UTF-16 units of an issuer's answer in an error. */
const shownMax = 200;

export class RemoteKeySet {
  readonly #locate: () => Promise<string>;
  readonly #now: () => number;
  #keys: PublishedKeys | null = null;
  #fetchedAt = Number.NEGATIVE_INFINITY;
  /** No request before this time. */
  #restsUntil = Number.NEGATIVE_INFINITY;
  #failures = 0;
  #fetching: Promise<void> | null = null;
  asked = 0;
  #fault: string | null = null;

  /**
   * @param locate returns the URL of the keys
   * @param now ms on a clock that never jumps
   */
  constructor(locate: () => Promise<string>, now: () => number = () => performance.now()) {
    this.#locate = locate;
    this.#now = now;
  }

  readonly find: KeyFinder = async (header) => {
    if (this.#keys?.names(header) === true) {
      if (this.#now() - this.#fetchedAt > staleMs) void this.#fetchKeys();
      return this.#keys.find(header);
    }
    const before = this.#fetchedAt;
    await this.#fetchKeys();
    return this.#fetchedAt === before || this.#keys === null ? null : this.#keys.find(header);
  };

  /**
   * Fetches the keys because a signature fits none: a restarted issuer may have a new key.
   * @returns "known" if the present keys are recent, "unavailable" without an answer
   */
  async renew(): Promise<"fresh" | "known" | "unavailable"> {
    const before = this.#fetchedAt;
    await this.#fetchKeys();
    if (this.#fetchedAt !== before) return "fresh";
    return this.#failures > 0 ? "unavailable" : "known";
  }

  /** Why the newest fetch has failed. Only logins cause a fetch, so an old failure says nothing. */
  get recentFailure(): string | null {
    return this.#now() < this.#restsUntil + failureShownMs ? this.#fault : null;
  }

  get fault(): string {
    return (
      this.#fault ??
      `the token's key is unknown, and keys are fetched at most every ${cooldownMs / 1_000} s`
    );
  }

  #fetchKeys(): Promise<void> {
    if (this.#fetching !== null) return this.#fetching;
    if (this.#now() < this.#restsUntil) return Promise.resolve();
    this.asked++;
    this.#fetching = this.#fetch().finally(() => {
      this.#fetching = null;
    });
    return this.#fetching;
  }

  async #fetch(): Promise<void> {
    try {
      this.#keys = new PublishedKeys(
        (await fetchJson(await this.#locate())) as unknown as JSONWebKeySet,
      );
      this.#fetchedAt = this.#now();
      this.#failures = 0;
      this.#fault = null;
      this.#restsUntil = this.#fetchedAt + cooldownMs;
    } catch (error) {
      this.#fault = faultOf(error);
      this.#restsUntil = this.#now() + Math.min(retryMs * 2 ** this.#failures, cooldownMs);
      this.#failures++;
    }
  }
}

/** @throws Error if the file has no key */
export function fileKeySet(file: string): KeyFinder {
  const keys = new PublishedKeys(JSON.parse(readTextFile(file)) as JSONWebKeySet);
  return (header) => keys.find(header);
}

class PublishedKeys {
  readonly #local: ReturnType<typeof createLocalJWKSet>;
  readonly #ids: ReadonlySet<string>;

  /** An empty set would refuse every token. */
  constructor(keys: JSONWebKeySet) {
    if (keys.keys.length === 0) throw new Error("the key set is empty");
    this.#local = createLocalJWKSet(keys);
    this.#ids = new Set(keys.keys.flatMap(({ kid }) => kid ?? []));
  }

  names({ kid }: JWTHeaderParameters): boolean {
    return kid === undefined || this.#ids.has(kid);
  }

  async find(header: JWTHeaderParameters): Promise<readonly CryptoKey[]> {
    try {
      return [await this.#local(header)];
    } catch (error) {
      if (!(error instanceof errors.JWKSMultipleMatchingKeys)) return [];
      const keys: CryptoKey[] = [];
      for await (const key of error) keys.push(key);
      return keys;
    }
  }
}

export async function discover(issuer: string): Promise<Record<string, unknown>> {
  const metadata = await fetchJson(`${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
  if (metadata["issuer"] !== issuer)
    throw new Error(
      `the metadata names the issuer ${String(metadata["issuer"]).slice(0, shownMax)}, not ${issuer}`,
    );
  return metadata;
}

async function fetchJson(url: string): Promise<Record<string, unknown>> {
  if (!isTrustedUrl(url)) throw new Error("an issuer's URL must use https");
  const answer = await fetch(url, {
    signal: AbortSignal.timeout(fetchMsMax),
    redirect: "error",
    headers: { accept: "application/json" },
  });
  if (!answer.ok || answer.body === null) throw new Error(`the issuer answered ${answer.status}`);
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  for await (const piece of answer.body as unknown as AsyncIterable<Uint8Array>) {
    bytes += piece.length;
    if (bytes > answerBytesMax) throw new Error("the issuer's answer is too large");
    pieces.push(piece);
  }
  return JSON.parse(Buffer.concat(pieces).toString("utf8")) as Record<string, unknown>;
}

/** The reason of a failed `fetch` is in its cause, which may have only a code. */
export function faultOf(error: unknown): string {
  const { message, cause } = error as Error & { cause?: NodeJS.ErrnoException };
  const reason = cause?.message || cause?.code;
  return reason === undefined ? message : `${message}: ${reason}`;
}

export function isTrustedUrl(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname } = new URL(text);
  return (
    protocol === "https:" ||
    (protocol === "http:" && /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(hostname))
  );
}
