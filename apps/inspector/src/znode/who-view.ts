/** The permissions for a znode. */

import type { Explanation, Permission } from "@copse/client";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { formStyles } from "../parts/form-styles.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { permissions } from "../parts/permissions.ts";
import { table, tableStyles } from "../parts/table.ts";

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
  answers: readonly (readonly [Permission, Explanation])[] | null = null;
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
      ${this.answers === null ? nothing : this.#table(this.answers)}`;
  }

  #table(answers: readonly (readonly [Permission, Explanation])[]): TemplateResult {
    return table(
      "Permissions",
      ["Permission", "Allowed", "Because"],
      answers.map(
        ([permission, { allowed, because, rules = [] }]) =>
          html`<tr>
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
    void this.#checkAccess(String(new FormData(event.target as HTMLFormElement).get("as")));
  }

  async #checkAccess(who: string): Promise<void> {
    const path = this.path;
    // The subject of a certificate has commas too, each before a name with "=".
    const as = who.split(/(?<!\\),(?![\w.]+=)/).flatMap((one) => one.trim() || []);
    const options = as.length === 0 ? {} : { as };
    try {
      const requests = permissions.map(
        async (permission) =>
          [permission, await this.model.copse.explain(path, permission, options)] as const,
      );
      const answers = await Promise.all(requests);
      if (path !== this.path) return;
      [this.answers, this.feedback] = [answers, null];
    } catch (error) {
      this.answers = null;
      this.fail(error);
    }
  }
}

customElements.define("copse-who", WhoView);
