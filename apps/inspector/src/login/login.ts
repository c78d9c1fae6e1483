/**
 * The credentials of the page's user. They are only in memory, unless the user stays logged in.
 *
 * Invariants: the token of a link leaves the address before anything else happens, and it never
 * replaces a login without the user's consent.
 */

import type { AuthReason, Credential } from "@copse/client";
import { pageAt } from "../model/other-members.ts";
import { isLoginOf, loginFor } from "./invitation.ts";
import { hasKeptSession } from "./kept-session.ts";
import { KeptToken } from "./kept-token.ts";
import type { Provider, Tokens } from "./oidc.ts";

export class Login {
  readonly page: string;
  provider: Provider | null = null;
  problem: string | null = null;
  /** The last user that the hub has confirmed, until a logout. */
  user: string | null = null;
  /** The hub has no majority, so it can't resume the session that holds the login. */
  isCutOff = false;
  /** The form that was used last. */
  way: "token" | "password" | null = null;
  /** The token of a link, until it is used or declined. */
  offer: string | null = null;
  readonly #kept: KeptToken;
  #credentials: readonly Credential[] = [];
  #tokens: Tokens | null = null;
  #isFromProvider = false;
  readonly #changed: () => void;
  readonly #otherMember: () => string | undefined;

  /** @param otherMember returns the URL of the member that the page has moved to, if any */
  constructor(page: string, changed: () => void, otherMember: () => string | undefined) {
    this.#otherMember = otherMember;
    this.page = page;
    this.#changed = changed;
    this.#kept = new KeptToken(page, (token) => {
      if (token === this.token) this.#forget();
    });
    const token = this.#kept.adopt(hasKeptSession(page));
    if (token !== null) this.#keep({ token, refreshToken: null });
    this.takeOffer();
  }

  /** Returns true if the address had a link's token. */
  takeOffer(): boolean {
    // A link that was copied from a sentence may end in punctuation, which no token does.
    const [, token] = /^#\/?login=(.*?)(?:[.,;:!?)\]']|%22|%3E){0,4}$/.exec(location.hash) ?? [];
    if (token === undefined) return false;
    history.replaceState(null, "", this.page);
    this.offer = isLoginOf(token, this.token) ? null : token;
    return true;
  }

  /** Without an exchange the link's own token is used, so the form can say why it is refused. */
  async acceptOffer(): Promise<void> {
    const { offer } = this;
    if (offer === null) return;
    this.offer = null;
    const token = await loginFor(this.page, offer);
    const other = this.#otherMember();
    // A member gives a login only to its own page.
    if (token === undefined && other !== undefined)
      location.href = `${pageAt(other)}#login=${offer}`;
    else this.withToken(token ?? offer, token != null && !this.#kept.isOfAnotherUser(token));
  }

  /** Null for a password. */
  get token(): string | null {
    return this.#tokens?.token ?? null;
  }

  /** Null if this login can't be kept: a password, or a provider's short-lived token. */
  get stays(): boolean | null {
    if (this.token === null || this.#isFromProvider) return null;
    return this.#kept.has(this.token);
  }

  set stays(stays: boolean) {
    if (stays) this.#kept.keep(this.token!);
    else this.#kept.leave(this.token);
  }

  /** A new tab should not begin with a token that the hub refuses. */
  refused(): void {
    if (this.stays === true) this.stays = false;
  }

  /** A provider has redirected to this page. */
  readonly isReturning: boolean = isReturn(new URL(location.href));

  async prepare(): Promise<void> {
    try {
      const answer = await fetch(new URL("login.json", this.page));
      this.provider = answer.ok ? ((await answer.json()) as Provider | null) : null;
      if (!answer.ok && answer.status !== 404) this.problem = (await answer.text()).trim();
    } catch {
      // The user can log in with a password or a token.
    }
    if (this.provider === null || !this.isReturning) return;
    try {
      const { finish } = await import("./oidc.ts");
      this.#keep(await finish(this.provider, this.page, new URL(location.href)));
      this.#isFromProvider = true;
      this.#kept.leave(null);
    } catch (error) {
      this.problem = (error as Error).message;
    }
  }

  get isIn(): boolean {
    return this.#credentials.length > 0;
  }

  get renews(): boolean {
    return this.#tokens?.refreshToken != null;
  }

  async credentials(reason: AuthReason): Promise<readonly Credential[]> {
    const tokens = this.#tokens;
    const refreshToken = tokens?.refreshToken ?? null;
    if (reason === "connect" || this.provider === null || refreshToken === null)
      return this.#credentials;
    const { refresh } = await import("./oidc.ts");
    const fresh = await refresh(this.provider, refreshToken);
    // The user may have logged out meanwhile.
    if (this.#tokens === tokens)
      this.#keep({ ...fresh, refreshToken: fresh.refreshToken ?? refreshToken });
    return this.#credentials;
  }

  withPassword(user: string, password: string): void {
    this.way = "password";
    this.offer = null;
    this.#kept.leave(null);
    this.#tokens = null;
    this.#credentials =
      user === "super"
        ? [{ scheme: "super", credential: password }]
        : [{ scheme: "digest", credential: `${user}:${password}` }];
    this.#changed();
  }

  withToken(token: string, stays = false): void {
    this.way = "token";
    this.offer = null;
    this.#isFromProvider = false;
    this.#keep({ token: token.trim(), refreshToken: null });
    if (stays) this.#kept.keep(this.token!);
    else this.#kept.leave(null);
    this.#changed();
  }

  async withProvider(): Promise<void> {
    const { begin } = await import("./oidc.ts");
    if (this.provider !== null) await begin(this.provider, this.page);
  }

  /** Also ends an earlier login that was kept, because a reload would return to it. */
  out(): void {
    this.#kept.clear();
    this.#forget();
  }

  #forget(): void {
    this.#kept.leave(this.token);
    this.#tokens = null;
    this.#credentials = [];
    this.problem = this.user = null;
    this.#changed();
  }

  #keep(tokens: Tokens): void {
    this.#tokens = tokens;
    this.#credentials = [{ scheme: "token", credential: tokens.token }];
    this.problem = null;
  }
}

function isReturn(address: URL): boolean {
  return (
    address.searchParams.has("state") &&
    (address.searchParams.has("code") || address.searchParams.has("error"))
  );
}
