/** Who has access to a znode, and its ACL. */

import { jsonFault } from "@copse/analysis/kinds";
import { type AclItem, isCopseError, type Stat } from "@copse/client";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { type EffectiveAccess, effectiveAccess, plainNameOf } from "../model/access.ts";
import type { AclDraft } from "../model/edit.ts";
import { waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { permissions } from "../parts/permissions.ts";
import { sentence } from "../parts/sentence.ts";
import { table, tableStyles } from "../parts/table.ts";

const replaced = "Not saved: the znode was deleted since you began.";

export class AclView extends PageElement {
  static override properties = reactive("path", "stat", "shown");
  static override styles = [
    tableStyles,
    css`
      details > :not(summary) {
        margin-block-start: var(--s3);
      }
      .plain-name::first-letter {
        text-transform: uppercase;
      }
      td code {
        display: block;
        color: var(--muted);
        font-size: var(--tiny);
      }
      textarea {
        width: 100%;
        min-height: 10rem;
      }
    `,
  ];

  declare path: string;
  declare stat: Stat;
  shown: { readonly acl: readonly AclItem[]; readonly aversion: number } | null = null;
  /** The view was opened with a draft, which must not be folded away. */
  #hadDraft = false;
  #access: EffectiveAccess | null = null;

  override willUpdate(changed: PropertyValues): void {
    const before: Stat = changed.get("stat") ?? this.stat;
    const isOther = changed.has("path") || before.czxid !== this.stat.czxid;
    if (isOther) {
      this.shown = null;
      const { aclDrafts } = this.model;
      this.#hadDraft = aclDrafts.get(this.path)?.czxid === this.stat.czxid;
      if (!this.#hadDraft) aclDrafts.delete(this.path);
      // The refusal of a save may come before the znode's replacement is shown.
      if (changed.has("path") || this.feedback?.text !== replaced) this.feedback = null;
    }
    if (isOther || (changed.has("stat") && this.stat.aversion !== this.shown?.aversion))
      void this.#load();
  }

  override render(): TemplateResult {
    const { shown } = this;
    if (shown === null) return html`${this.feedback === null ? waiting : this.feedbackNotice}`;
    const draft = this.model.aclDrafts.get(this.path);
    const own = html`${this.#table(shown.acl)}${draft === undefined ? this.#begin() : this.#editor(draft)}`;
    if (this.#access === null) return html`${this.feedbackNotice}${own}`;
    const rows = this.#access.rows.map(
      ({ who, verdicts }) =>
        html`<tr><td class="words">${granteeOf(who)}</td>${verdicts.map((verdict) => html`<td>${verdict}</td>`)}</tr>`,
    );
    return html`${this.feedbackNotice}
      ${table("Effective access", ["Who", ...permissions], rows)}
      <p class="empty">${this.#access.remark} Create and delete apply to children.</p>
      ${this.model.standing?.isAdmin ? html`<div class="row"><button @click=${() => this.emit("ask", "invite")}>Invite a colleague</button></div>` : nothing}
      <details ?open=${this.#hadDraft}><summary>The znode’s ACL, before the hub’s rules narrow it</summary>${own}</details>`;
  }

  #table(acl: readonly AclItem[]): TemplateResult {
    return table(
      "ACL",
      ["Scheme", "Who", ...permissions],
      acl.map((item) => {
        const needed = item.all ?? [item];
        return html`<tr>
              <td>${needed.map(({ scheme }) => scheme).join(" + ")}</td>
              <td class="mono">${needed.map(({ id }) => id).join(" + ")}</td>
              ${permissions.map((permission) => html`<td>${item.perms.includes(permission) ? "yes" : "–"}</td>`)}
            </tr>`;
      }),
    );
  }

  #begin(): Markup {
    const { shown } = this;
    if (
      shown === null ||
      this.model.copse.isReadOnly ||
      this.path === "/copse" ||
      this.path.startsWith("/copse/")
    )
      return nothing;
    const edit = (): void => {
      const text = JSON.stringify(shown.acl, null, 2);
      this.model.aclDrafts.set(this.path, {
        text,
        aversion: shown.aversion,
        czxid: this.stat.czxid,
      });
      this.requestUpdate();
    };
    const whyNot = this.model.permissions.refusal("admin");
    return html`<div class="row"><button ?disabled=${this.isOff || whyNot !== null}
      title=${whyNot ?? nothing} @click=${edit}>Edit ACL</button></div>`;
  }

  #editor(draft: AclDraft): TemplateResult {
    const { text } = draft;
    const onInput = ({ target }: Event): void => {
      draft.text = (target as HTMLTextAreaElement).value;
      this.requestUpdate();
    };
    const cancel = (): void => {
      this.model.aclDrafts.delete(this.path);
      this.requestUpdate();
    };
    const fault = jsonFault(text);
    const isOff = fault !== null || this.isOff;
    return html`<textarea
        aria-label="ACL as JSON"
        spellcheck="false"
        .value=${text}
        @input=${onInput}
      ></textarea>
      ${fault === null ? nothing : html`<p class="empty">Not JSON yet: ${fault}</p>`}
      <div class="row">
        <button class="primary" ?disabled=${isOff} @click=${() => void this.#save(draft)}>Save ACL</button>
        <button @click=${cancel}>Cancel</button>
      </div>`;
  }

  async #load(): Promise<void> {
    const { path } = this;
    try {
      const { acl, stat } = await this.model.copse.getAcl(path);
      const access = await effectiveAccess(this.model.copse, path, acl).catch((error: unknown) => ({
        rows: [],
        remark: `The rules could not be applied. ${sentence(error)}`,
      }));
      if (path === this.path)
        [this.#access, this.shown] = [access, { acl, aversion: stat.aversion }];
    } catch (error) {
      if (path === this.path) this.fail(error);
    }
  }

  async #save(draft: AclDraft): Promise<void> {
    const { path } = this;
    const options = { version: draft.aversion, guard: { path, czxid: this.stat.czxid } };
    try {
      await this.model.copse.setAcl(path, JSON.parse(draft.text) as AclItem[], options);
      this.model.aclDrafts.delete(path);
      if (path !== this.path) return;
      this.feedback = null;
      await this.#load();
    } catch (error) {
      if (path !== this.path) return;
      if (isCopseError(error, "GUARD_FAILED")) return this.fail(replaced);
      if (!isCopseError(error, "BAD_VERSION")) return this.fail(error);
      this.fail(
        "Not saved: another client has changed the ACL since you began. It is shown above.",
      );
      // The next save replaces the version that is then shown.
      draft.aversion = error.stat?.aversion ?? draft.aversion;
      await this.#load();
    }
  }
}

function granteeOf(who: string): TemplateResult | string {
  const name = plainNameOf(who);
  return name === null ? who : html`<div class="plain-name">${name}</div> <code>${who}</code>`;
}

customElements.define("copse-acl", AclView);
