/** The log-in form. */

import { claimsOf } from "@copse/client/internal";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { formStyles } from "../parts/form-styles.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import type { Login } from "./login.ts";

const ways = { token: "With a token", password: "With a user and a password" } as const;

export class LoginView extends PageElement {
  static override properties = reactive("login", "provider", "why", "way");
  static override styles = [
    formStyles,
    css`
      :host {
        overflow: auto;
        padding: 8vh var(--s4) var(--s4);
      }
      .card {
        flex: none;
        gap: var(--s4);
        width: min(27rem, 100%);
        margin-inline: auto;
        padding: var(--gutter);
      }
      .segments {
        align-self: stretch;
      }
      .segments button {
        flex: auto;
        padding-inline: var(--s2);
        white-space: normal;
      }
      textarea {
        min-height: 6rem;
        overflow-wrap: anywhere;
      }
    `,
  ];

  declare login: Login;
  provider: Login["provider"] = null;
  /** Null if a log-in is optional. */
  why: string | null = null;
  way: keyof typeof ways | null = null;

  override render(): TemplateResult {
    const { login, provider, why } = this;
    const problem = login.problem ?? (login.isIn ? why : null);
    const way = this.way ?? login.way ?? (provider === null ? "token" : null);
    return html`<div class="card stack">
      <h2>Log in</h2>
      ${
        problem === null
          ? this.feedbackNotice
          : notice(
              "bad",
              html`<span>${problem}</span> ${problem === why ? reasonOf(login.token) : ""}`,
            )
      }
      ${
        provider === null
          ? nothing
          : html`<button class=${way === null ? "primary" : ""}
            @click=${() => this.attempt(() => login.withProvider())}>Continue with ${provider.issuer}</button>`
      }
      <div class="segments">
        ${(["token", "password"] as const).map(
          (one) =>
            html`<button aria-pressed=${one === way} @click=${() => (this.way = one)}>${ways[one]}</button>`,
        )}
      </div>
      ${way === null ? nothing : html`<form @submit=${this.#submit}>${fields[way]}<button class="primary">Log in</button></form>`}
      ${this.#leave()}
    </div>`;
  }

  /** Puts the focus into the first field, when the form opens and when the user picks another. */
  protected override updated(changed: PropertyValues): void {
    if (changed.has("way")) this.find("textarea, input")?.focus();
  }

  #leave(): Markup {
    if (this.why === null)
      return html`<button class="quiet" @click=${() => this.emit("stay")}>Cancel</button>`;
    return this.login.isIn
      ? html`<button class="quiet" @click=${() => this.login.out()}>Go on without a login</button>`
      : nothing;
  }

  #submit(event: SubmitEvent): void {
    event.preventDefault();
    const given = new FormData(event.target as HTMLFormElement);
    if (given.has("token")) this.login.withToken(String(given.get("token")), given.has("stays"));
    else this.login.withPassword(String(given.get("user")), String(given.get("password")));
  }
}

/** The hub says only "expired" or "refused" (SPEC.md, A11). The token itself tells the rest. */
function reasonOf(token: string | null): string {
  if (token === null) return "";
  const { exp, iat, nbf, iss, sub } = claimsOf(token) ?? {};
  const timeOf = (seconds: unknown): string => new Date(Number(seconds) * 1_000).toLocaleString();
  const now = Date.now() / 1_000;
  if (token.split(".").length !== 3 || iss === undefined)
    return "This is not a whole token. A token has three parts, separated by dots.";
  if (Number(exp) <= now) return `The token expired on ${timeOf(exp)}. Ask for a new one.`;
  const start = Math.max(Number(nbf ?? 0), Number(iat ?? 0));
  if (start > now + 60) return `The token is not valid before ${timeOf(start)}.`;
  return `The token of ${sub} is revoked or incomplete, its key was retired, or it is for another hub. The hub's log has the details.`;
}

const fields = {
  token: html`<label>Token<textarea name="token" required spellcheck="false" autocomplete="off" autocapitalize="off"></textarea></label>
    <p class="empty">Paste the token that you got from whoever runs this hub. The page stores it only if you stay logged in.</p>
    <label class="check"><input type="checkbox" name="stays" />Stay logged in, also in new tabs</label>`,
  password: html`<label>User<input name="user" required autocomplete="username" autocapitalize="off"
    spellcheck="false" pattern="[^:]+" title="A user name must not contain a colon" /></label>
    <label>Password<input name="password" type="password" required autocomplete="current-password" /></label>
    <p class="empty">The user “super” has the password of <code>--super-file</code>.</p>`,
} as const;

customElements.define("copse-login", LoginView);
