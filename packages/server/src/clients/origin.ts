/**
 * The origins that may connect (SPEC.md, C2). If all advertised URLs are wss, a page over plain
 * http is not accepted for its host name, because it may have been altered on its way.
 */
import type { LocalPages } from "../settings/fileless.ts";
import { memoized } from "./memoized.ts";

export class OriginList {
  readonly #own: () => string;
  readonly #urls: () => readonly string[];
  readonly #origins: ReadonlySet<string>;
  readonly #localPages: LocalPages | undefined;
  #hosts: ReadonlyMap<string, string | null> = new Map();
  #names: ReadonlySet<string | null> = new Set();
  #hasPlain = false;
  #read: readonly string[] = [];

  /** @param urls the same array until it changes */
  constructor(
    own: () => string,
    urls: () => readonly string[],
    origins: readonly string[],
    localPages?: LocalPages,
  ) {
    this.#localPages = localPages;
    this.#own = own;
    this.#urls = urls;
    this.#origins = new Set(origins.map(normalOrigin));
  }

  /**
   * @param isOperators true on the operators' port, which has no TLS
   * @param asked the request's header Host
   */
  allows(origin: string | undefined, isOperators = false, asked?: string): boolean {
    if (origin === undefined) return true;
    if (this.#origins.has(origin)) return !origin.includes("*");
    const host = webOrigin.test(origin) ? hostOf(origin) : null;
    if (host === null) return false;
    if (host === "localhost" && this.#localPages !== undefined)
      if (this.#localPages === "all" || origin.split("/")[2] === asked) return true;
    if (this.#origins.has(origin.replace(/\/\/[\w-]+\./, "//*."))) return true;
    const [own, advertised] = [this.#own(), this.#advertised];
    if (host !== hostOf(own) && !advertised.has(host)) return false;
    const isTrusted = /^https/i.test(origin) || host === "localhost" || isOperators;
    return isTrusted || isPlain(own) || this.#hasPlain;
  }

  get #advertised(): ReadonlySet<string | null> {
    const urls = this.#urls();
    if (urls !== this.#read) {
      const known = this.#hosts;
      this.#hosts = new Map(urls.map((url) => [url, known.get(url) ?? hostOf(url)]));
      this.#names = new Set(this.#hosts.values());
      this.#hasPlain = [...this.#hosts.keys()].some(isPlain);
      this.#read = urls;
    }
    return this.#names;
  }
}

/**
 * Scheme, host and port, and the slash that some programs add. Answers repeat an allowed origin in
 * their headers, and a proxy takes a long header for a fault of the member.
 */
const webOrigin = /^https?:\/\/(?:[\w.-]{1,253}|\[[\da-f:.]{2,45}\])(?::\d{1,5})?\/?$/i;

/** A wildcard is the whole leftmost label, before at least two others or before `localhost`. */
export function hasStrayWildcard(text: string): boolean {
  return text.replace(/^https?:\/\/\*\.(?=([\w-]+\.)+[a-z]|localhost\b)/i, "").includes("*");
}

/** Returns the origin that a host name without a scheme most likely means, or null. */
export function completedOrigin(text: string): string | null {
  if (text === "null" || !webOrigin.test(`https://${text}`) || !URL.canParse(`https://${text}`))
    return null;
  const isLocal = hostOf(`https://${text}`) === "localhost";
  return new URL(`${isLocal ? "http" : "https"}://${text}`).origin;
}

/** The origin as browsers send it. */
export function normalOrigin(text: string): string {
  const completed = completedOrigin(text);
  if (completed !== null) return completed;
  const origin = URL.canParse(text) ? new URL(text).origin : "null";
  // Origins of apps have schemes that `URL` does not know.
  return origin === "null" ? text.replace(/\/$/, "") : origin;
}

function isPlain(url: string): boolean {
  return /^(ws|http):/i.test(url);
}

const hostOf = memoized((url) => (URL.canParse(url) ? canonicalHost(new URL(url).hostname) : null));

function canonicalHost(host: string): string {
  return host === "127.0.0.1" || host === "[::1]" ? "localhost" : host;
}
