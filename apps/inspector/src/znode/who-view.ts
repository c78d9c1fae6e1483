/** The permissions for a znode. */

import { identitiesIn } from "@copse/analysis/typed-identities";
import type { Explanation, Permission } from "@copse/client";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { claimsThatGrant } from "../model/access.ts";
import { formStyles } from "../parts/form-styles.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { permissions } from "../parts/permissions.ts";
import { table, tableStyles } from "../parts/table.ts";

interface AccessAnswer extends Explanation {
  /** For a refused token whose claims were not named: the claims with which it is allowed. */
  readonly claims?: readonly string[];
}

export class WhoView extends PageElement {
  static override properties = reactive("path", "who", "answers");
  static override styles = [
    tableStyles,
    formStyles,
    css`
      form {
        flex-flow: row wrap;
        gap: var(--s2);
        align-items: flex-end;
      }
      label {
        flex: 1;
        min-width: 12rem;
      }
      .no {
        color: var(--bad);
      }
    `,
  ];

  declare path: string;
  answers: readonly (readonly [Permission, AccessAnswer])[] | null = null;
  /** Identities, separated by commas; "" for the user. */
  who = "";

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("path") || changed.has("who")) void this.#checkAccess(this.who);
  }

  override render(): TemplateResult {
    // Only admins may ask about others.
    const form = html`<form @submit=${(event: SubmitEvent) => this.#submit(event)}>
        <label>Who (yourself, if empty)<input name="as" .value=${this.who} placeholder="token acme:ada" spellcheck="false" autocomplete="off" /></label>
        <button>Check</button>
      </form>`;
    return html`${this.model.standing?.isAdmin ? form : nothing}
      ${this.feedbackNotice}
      ${this.answers?.some(([, { claims }]) => claims) ? html`<p class="empty">Which role has this token? Add it after a comma, such as <code>editor</code>.</p>` : nothing}
      ${this.answers === null ? nothing : this.#table(this.answers)}`;
  }

  #table(answers: readonly (readonly [Permission, AccessAnswer])[]): TemplateResult {
    return table(
      "Permissions",
      ["Permission", "Allowed", "Because"],
      answers.map(([permission, { allowed, because, rules = [], claims }]) =>
        claims !== undefined
          ? html`<tr><td>${permission}</td><td class="words">depends on the role</td>
              <td class="words">${claims.length === 0 ? "only if it is an admin’s token" : `yes with ${claims.join(" or ")}`}</td></tr>`
          : html`<tr>
                <td>${permission}</td>
                <td class=${allowed ? "" : "no"}>${allowed ? "yes" : "no"}</td>
                <td class="words">${because}${
                  rules.length === 0
                    ? ""
                    : ` (rules that match: ${rules.map(({ index, granted }) => `${index}${granted ? " grants" : ""}`).join(", ")})`
                }</td>
              </tr>`,
      ),
    );
  }

  #submit(event: SubmitEvent): void {
    event.preventDefault();
    const input = this.find<HTMLInputElement>("[name=as]")!;
    // The field then shows whom the answer is about.
    input.value = identitiesOf(input.value).join(", ");
    void this.#checkAccess(input.value);
  }

  async #checkAccess(who: string): Promise<void> {
    const path = this.path;
    const as = identitiesOf(who);
    const options = as.length === 0 ? {} : { as };
    const { copse } = this.model;
    try {
      const requests = permissions.map(async (permission): Promise<[Permission, AccessAnswer]> => {
        const answer = await copse.explain(path, permission, options);
        const claims = answer.allowed ? null : await claimsThatGrant(copse, path, permission, as);
        return [permission, claims === null ? answer : { ...answer, claims }];
      });
      const answers = await Promise.all(requests);
      if (path !== this.path) return;
      [this.answers, this.feedback] = [answers, null];
    } catch (error) {
      this.answers = null;
      this.fail(error);
    }
  }
}

function identitiesOf(who: string): readonly string[] {
  // The subject of a certificate has commas too, each before a name with "=".
  return identitiesIn(who.split(/(?<!\\),(?![\w.]+=)/).flatMap((one) => one.trim() || []));
}

customElements.define("copse-who", WhoView);
