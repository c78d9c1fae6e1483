/** Asks before an undo or a restore, with the same review as a save. */

import { type ShownSubscribers, subscribers } from "@copse/client/subscribers";
import { css, html, nothing, type TemplateResult } from "lit";
import { ModalDialog } from "../dialogs/modal.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { notice } from "../parts/notice.ts";
import { reactive } from "../parts/page-element.ts";
import { countOf } from "../parts/wording.ts";
import { audienceOf } from "../values/audience.ts";
import "../values/difference-view.ts";
import { type Reversal, type ReversalWrite, refusalOf } from "./reversals.ts";

export class UndoDialog extends ModalDialog {
  static override properties = reactive("plan", "audience");
  static override styles = [
    dialogStyles,
    css`
      .audience {
        display: flex;
        gap: var(--s2);
      }
      h3 {
        overflow-wrap: anywhere;
      }
    `,
  ];

  plan: Reversal | null = null;
  audience: ShownSubscribers | null = null;
  #outcome: string | undefined;
  #closed = (): void => {};

  /** Returns the outcome in words, unless the user cancels. */
  async ask(plan: Reversal): Promise<string | undefined> {
    if (this.plan !== null) return undefined;
    this.plan = plan;
    this.audience = this.feedback = null;
    this.#outcome = undefined;
    if (plan.writes.length === 1)
      subscribers(this.model.copse, plan.writes[0]!.path).then(
        (shown) => {
          if (this.plan === plan) this.audience = shown;
        },
        () => {}, // The dialog then gives no number.
      );
    await this.show();
    await new Promise<void>((resolve) => (this.#closed = resolve));
    this.plan = null;
    return this.#outcome;
  }

  override render(): TemplateResult {
    return this.frame(this.plan && this.#form(this.plan), () => this.#closed());
  }

  #form({ title, note, isPrevented, writes, others, action }: Reversal): TemplateResult {
    return html`<form @submit=${this.#submit}>
      <h2 id="title" tabindex="-1" autofocus>${title}</h2>
      ${note === null ? nothing : notice(isPrevented ? "warn" : "note", note)}
      ${writes.map((write) => html`${writes.length > 1 ? html`<h3>${write.path}</h3>` : nothing}${shownWrite(write)}`)}
      ${others === 0 ? nothing : html`<p class="empty">And ${countOf(others, "more znode")}.</p>`}
      ${
        action === null
          ? nothing
          : html`<label>Why<input name="why" maxlength="1000" autocomplete="off"
            placeholder=${action.why} /></label>${audienceOf(this.audience)}`
      }
      ${this.feedbackNotice}
      <div class="row">
        ${this.cancelButton(action === null ? "Close" : "Cancel")}
        ${
          action === null
            ? nothing
            : html`<button class="primary" ?disabled=${this.isOff || this.isBusy} @click=${onlyFirstClick}>${action.title}</button>`
        }
      </div>
    </form>`;
  }

  async #submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const action = this.plan!.action!;
    const typed = String(new FormData(event.target as HTMLFormElement).get("why"));
    await this.perform(async () => {
      try {
        this.#outcome = await action.run(typed.replace(/\p{Cc}/gu, " ").trim() || action.why);
      } catch (error) {
        throw refusalOf(error);
      }
    });
  }
}

function shownWrite({ was, is }: ReversalWrite): TemplateResult {
  const fate =
    is === null ? "The znode is deleted." : was === null ? "The znode is created again." : "";
  return html`${fate === "" ? nothing : html`<p>${fate}</p>`}
    ${was || is ? html`<copse-difference .was=${was ?? ""} .is=${is ?? ""}></copse-difference>` : nothing}`;
}

customElements.define("copse-undo", UndoDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-undo": UndoDialog;
  }
}
