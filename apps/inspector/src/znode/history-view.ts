/** The changes of a znode. */
import { isCopseError, type Stat } from "@copse/client";
import { type HistoryChange, history } from "@copse/client/history";
import { css, html, nothing, type TemplateResult } from "lit";
import "../changes/change-list.ts";
import { entriesOfHistory, type ListedChange } from "../changes/entries.ts";
import { isHistoryOn, turnHistoryOn } from "../changes/history-policy.ts";
import { notice, waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { sentence } from "../parts/sentence.ts";
import { noteHubTime } from "../parts/wording.ts";

const pageChanges = 100;

type HistoryResult =
  | { readonly kind: "loading" }
  | { readonly kind: "failed"; readonly error: unknown }
  | { readonly kind: "off" }
  | {
      readonly kind: "on";
      readonly versions: readonly HistoryChange[];
      readonly listed: readonly ListedChange[];
      readonly hasMore: boolean;
    };

export class HistoryView extends PageElement {
  static override properties = reactive("path", "stat", "found", "limit");
  static override styles = css`
    button {
      white-space: normal;
    }
  `;

  path = "/";
  /** Null without a znode. A new stat reloads the list. */
  stat: Stat | null = null;
  found: HistoryResult = { kind: "loading" };
  limit = pageChanges;
  #loaded = "";
  #isLoading = false;

  override willUpdate(): void {
    const { stat, limit } = this;
    const wanted = `${stat?.czxid}.${stat?.version}.${stat?.aversion} ${limit} ${this.model.connection}`;
    if (wanted === this.#loaded || this.#isLoading) return;
    this.#loaded = wanted;
    void this.#load();
  }

  async #load(): Promise<void> {
    this.#isLoading = true;
    try {
      const options = { data: false, limit: this.limit };
      const { changes, policy, time, after } = await history(this.model.copse, this.path, options);
      noteHubTime(time);
      const listed = entriesOfHistory(changes).map((entry) => ({ entry, count: 1 }));
      this.found =
        changes.length === 0 && !(await isHistoryOn(this.model.copse, policy))
          ? { kind: "off" }
          : { kind: "on", versions: changes, listed, hasMore: after !== undefined };
    } catch (error) {
      this.found = { kind: "failed", error };
    }
    this.#isLoading = false;
  }

  override render(): TemplateResult {
    return html`${this.feedbackNotice}${this.#content()}`;
  }

  #content(): Markup {
    const { found, stat } = this;
    if (found.kind === "on" && found.listed.length > 0)
      return html`<copse-change-list .label=${"History"} .changes=${found.listed} .versions=${found.versions}></copse-change-list>
        ${
          found.hasMore
            ? html`<div class="row"><button @click=${() => (this.limit += pageChanges)}>Older changes</button></div>`
            : nothing
        }`;
    if (stat === null) return nothing;
    switch (found.kind) {
      case "loading":
        return waiting;
      case "failed":
        return isCopseError(found.error, "NO_AUTH")
          ? notice("note", "Only those who may change this znode see its history.")
          : notice("bad", sentence(found.error));
      case "off":
        return html`<p class="empty">This znode has no history. With a history you see who changed it and can restore earlier versions.</p>
          ${
            this.model.standing?.isAdmin
              ? html`<div class="row"><button class="primary" ?disabled=${this.isOff}
                @click=${() => this.attempt(() => this.#turnOn())}>Keep the history of this znode and all below it</button></div>`
              : html`<p class="empty">An admin can turn it on.</p>`
          }`;
      case "on":
        return html`<p class="empty">Nothing has changed since the history was turned on.</p>`;
    }
  }

  async #turnOn(): Promise<string> {
    await turnHistoryOn(this.model.copse, this.path);
    await this.#load();
    return "The history is on.";
  }
}

customElements.define("copse-history", HistoryView);
