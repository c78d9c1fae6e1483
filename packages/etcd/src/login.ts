/**
 * The token for etcd, which all of its nodes accept.
 *
 * A login hashes the password, which takes seconds on a busy etcd, and every call would wait for
 * it. So a JWT is replaced in the background when half of its life is over.
 */

/** If a JWT seems to live less, a clock is wrong. It is then replaced when etcd refuses it. */
const lifeMsMin = 2_000;

export class EtcdLogin {
  readonly #logIn: (isAhead: boolean) => Promise<string | null>;
  /** Null if a token must be requested. */
  #request: Promise<string | null> | null = null;
  #token: string | null = null;
  #renewAt = Number.POSITIVE_INFINITY;

  /** @param logIn resolves to null while etcd's authentication is off */
  constructor(logIn: (isAhead: boolean) => Promise<string | null>) {
    this.#logIn = logIn;
  }

  token(): Promise<string | null> {
    if (performance.now() >= this.#renewAt) {
      this.#renewAt = Number.POSITIVE_INFINITY;
      // After a failure, the old token serves until etcd refuses it.
      this.#logIn(true).then(
        (token) => this.#keep(token),
        () => {},
      );
    }
    this.#request ??= this.#logIn(false).then(
      (token) => this.#keep(token),
      (error: unknown) => {
        this.#request = null;
        throw error;
      },
    );
    return this.#request;
  }

  /** Many calls may report the same token, which needs only one login. */
  refused(token: string | null): void {
    if (token !== this.#token) return;
    this.#request = null;
    this.#token = "";
    this.#renewAt = Number.POSITIVE_INFINITY;
  }

  /** An etcd that was restored from a backup hangs on a simple token from after that backup. */
  unanswered(token: string | null): void {
    if (token !== null && expiryOf(token) === 0) this.refused(token);
  }

  #keep(token: string | null): string | null {
    const lifeMs = expiryOf(token ?? "") - Date.now();
    this.#renewAt = lifeMs >= lifeMsMin ? performance.now() + lifeMs / 2 : Number.POSITIVE_INFINITY;
    this.#token = token;
    this.#request = Promise.resolve(token);
    return token;
  }
}

/** In ms since the epoch; 0 for etcd's simple tokens, which live while they are used. */
function expiryOf(token: string): number {
  const claims = Buffer.from(token.split(".")[1] ?? "", "base64url").toString();
  return 1_000 * Number(/"exp":(\d+)/.exec(claims)?.[1] ?? 0);
}
