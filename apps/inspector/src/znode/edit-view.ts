/**
 * A value as a form or as text, with the review of its draft.
 *
 * Invariants:
 * - The only button that saves is in the review, below the difference that it would write.
 * - A save contains the version and czxid from the start of the edit, so it never overwrites
 *   another change unnoticed.
 * - What a field shows belongs to that version.
 */

import { jsonFault, looksLikeJson } from "@copse/analysis/kinds";
import { markerLinesOf } from "@copse/analysis/line-merge";
import { isCopseError, type LiveZnode } from "@copse/client";
import { nameOf } from "@copse/client/path";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { type Edit, editable, editOf, type SavedEdit } from "../model/edit.ts";
import type { ValueSchema } from "../model/policies.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { binaryOf, isOnOneLine } from "../parts/data-forms.ts";
import { formStyles } from "../parts/form-styles.ts";
import { hubName } from "../parts/hub-name.ts";
import { holdsFlags, jsonUnitsMax, parsed } from "../parts/kinds.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { asSentence, sentence } from "../parts/sentence.ts";
import type { TextEditor } from "../parts/text-editor.ts";
import { bytesOfHex, onOneLine } from "../parts/typed-data.ts";
import { audienceOf, outsidersOf } from "../values/audience.ts";
import "../values/difference-view.ts";
import { flagWarnings } from "@copse/analysis/flag-words";
import type { DraftCheck, DraftViolation } from "../values/draft-check.ts";
import type { FormDraft, FormView } from "../values/form-view.ts";
import { kindOfPlace, markerIn, mistakeIn, unfinishedField } from "../values/unfinished.ts";
import { editStyles } from "./edit-styles.ts";

export class EditView extends PageElement {
  static override properties = reactive("path", "znode", "isForm", "check", "filter");
  static override styles = [formStyles, editStyles];

  path = "/";
  /** Null if it was deleted. */
  znode: LiveZnode | null = null;
  isForm = false;
  filter = "";
  check: DraftCheck | null = null;
  #checkedSchema: ValueSchema | null = null;
  #verdict: { text: string; check: DraftCheck; violation: DraftViolation | null } | null = null;
  #editor: { readonly of: Edit; readonly text: TextEditor } | null = null;
  #isLoading = false;
  /** Invalid JSON that a second save accepts. */
  #warnedText: string | null = null;
  /** Outlasts a draft that passes through the saved value. */
  #why = "";

  /** On the window, because Safari gives a clicked switch no focus. */
  readonly #onKey = (event: KeyboardEvent): void => {
    if (!this.isForm || !(event.ctrlKey || event.metaKey) || event.altKey || event.key !== "s")
      return;
    event.preventDefault();
    this.find("[name=why]")?.focus();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("keydown", this.#onKey);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("keydown", this.#onKey);
    this.#closeEditor();
  }

  get #edit(): Edit | undefined {
    return this.model.edits.get(this.path);
  }

  get #schema(): ValueSchema | null {
    return this.model.policies.schemaOf(this.path) ?? null;
  }

  /** True while a field has text that the draft lacks, so it can't follow the hub. */
  get #isTyping(): boolean {
    return this.find<FormView>("copse-form")?.typing != null;
  }

  override willUpdate(changed: PropertyValues<this>): void {
    const shown = changed.get("znode");
    if (shown && this.#edit === undefined && this.#isTyping) {
      const edit = { ...editOf(shown), why: this.#why };
      if (this.#isOutdated(edit)) this.model.edits.set(this.path, edit);
    }
    this.#loadCheck();
  }

  #isOutdated({ version, czxid }: Edit): boolean {
    const stat = this.znode?.stat;
    return stat !== undefined && (stat.version !== version || stat.czxid !== czxid);
  }

  /** The validator is large, so it is loaded with the first draft. */
  #loadCheck(): void {
    const schema = this.#schema;
    if (this.#edit === undefined || schema === this.#checkedSchema) return;
    this.#checkedSchema = schema;
    this.check = null;
    if (schema === null) return;
    this.need(
      import("../values/draft-check.ts").then(({ checkFor }) => {
        if (schema === this.#checkedSchema) this.check = checkFor(schema);
      }),
    );
  }

  get #violation(): DraftViolation | null {
    const { check } = this;
    const edit = this.#edit;
    if (edit === undefined) return null;
    const unfinished = this.isForm ? unfinishedField(edit, holdsFlags(this.znode!)) : null;
    if (unfinished !== null || check === null) return unfinished;
    const { text } = edit;
    if (this.#verdict?.text !== text || this.#verdict.check !== check)
      this.#verdict = { text, check, violation: check(text) };
    return this.#verdict.violation;
  }

  override render(): TemplateResult {
    const edit = this.#edit;
    return html`${this.feedbackNotice}
      <div class="parts ${this.isForm ? "form" : ""}">
        ${this.isForm ? this.#form() : html`<div class="editor"></div>`}
        ${edit === undefined ? this.#invitation() : html`${this.#shortcut()}${this.#review(edit)}`}
      </div>`;
  }

  #form(): TemplateResult {
    this.need(import("../values/form-view.ts"));
    const [edit, znode] = [this.#edit, this.znode!];
    const base = edit?.base ?? editable(znode);
    const isLocked = this.#whyLocked !== null || edit?.isSaving === true;
    return html`<copse-form .text=${edit?.text ?? base} .base=${base} .name=${nameOf(this.path)} .schema=${this.#schema}
      .hasFlags=${holdsFlags(znode)} .violation=${this.#violation}
        .isLocked=${isLocked} .filter=${this.filter} @draft=${this.#onDraft}></copse-form>`;
  }

  get #whyLocked(): string | null {
    const { copse, permissions } = this.model;
    if (copse.status.get().isStale) return "Nothing can be changed at the moment.";
    if (!copse.isReadOnly && permissions.refusal("write") === null) return null;
    return copse.identities.get().length === 0
      ? "Visitors may read this value, but not change it."
      : "You may read this value, but not change it.";
  }

  /** For windows in which the review is out of view. */
  #shortcut(): TemplateResult {
    const show = (): void => {
      this.find(".review")!.scrollIntoView({ block: "nearest" });
      this.find(".findings")!.focus();
    };
    return html`<button class="shortcut" @click=${show}>${this.#violation === null ? "Go to the review" : "See what is wrong"}</button>`;
  }

  #invitation(): TemplateResult {
    return html`<p class="invitation empty ${this.#whyLocked === null ? "" : "locked"}">
      ${this.#whyLocked ?? "Change a setting to see the difference. Nothing is saved until you have reviewed it."}
    </p>`;
  }

  /** A form that is back at its start has no draft, so it follows the hub again. */
  #onDraft({ detail: { text, place, isEmptied } }: CustomEvent<FormDraft>): void {
    const edit = this.#edit ?? { ...editOf(this.znode!), why: this.#why };
    const emptied = new Set(edit.emptied);
    if (isEmptied) emptied.add(kindOfPlace(place));
    else if (isEmptied === false) emptied.delete(kindOfPlace(place));
    Object.assign(edit, { text, emptied });
    this.#why = edit.why;
    edit.problem = null;
    const isKept = text !== edit.base || (this.#isTyping && this.#isOutdated(edit));
    this.model.setEdit(this.path, isKept ? edit : null);
    this.emit("begun");
  }

  #review(edit: Edit): TemplateResult {
    // While saving, a new version may be our own.
    const theirs = !edit.isSaving && this.#isOutdated(edit) ? this.znode : null;
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      void (theirs === null ? this.#save(edit) : this.#merge(edit, theirs));
    };
    return html`<section class="review card" aria-labelledby="title">
      <form @submit=${submit}>
        <div class="row apart">
          <h3 id="title">Review${hubName === null ? "" : ` for ${hubName}`}</h3>
          <span class="badge">${theirs === null ? "Not saved yet" : `Yours, compared with version ${theirs.stat.version}`}</span>
        </div>
        <div class="findings stack" tabindex="0" role="group" aria-label="What will change">
          ${this.#warning(edit, theirs)} ${this.#fault(edit)}
          ${flagWarnings(parsed(edit.base), parsed(edit.text)).map((text) => notice("warn", text))}
          <copse-difference .was=${theirs === null ? edit.base : editable(theirs)} .is=${edit.text}></copse-difference>
        </div>
        <label class="why">Why<input name="why" maxlength="1000" autocomplete="off"
          placeholder="A note for your team" .value=${edit.why}
          @input=${(event: Event) => (edit.why = (event.target as HTMLInputElement).value.replace(/\p{Cc}/gu, " "))} /></label>
        ${audienceOf(this.model.subscribers)}
        ${edit.isHex || theirs !== null ? nothing : outsidersOf(this.model.subscribers)}
        ${this.model.subscribers?.canary ? notice("note", "A rollout of this value is running. A save ends it.") : nothing}
        <div class="row buttons">
          ${theirs === null ? this.#buttons(edit) : this.#choices(edit, theirs)}
          <button type="button" class="quiet" @click=${() => this.#end(edit, null)}>Cancel</button>
        </div>
      </form>
    </section>`;
  }

  #buttons(edit: Edit): TemplateResult {
    const { rollouts, subscribers } = this.model;
    const isOff = this.#isBlocked(edit) || this.znode === null || edit.text === edit.base;
    const isTrying = rollouts.of(edit.path)?.kind === "running";
    return html`<button class="primary" ?disabled=${isOff}
      @click=${onlyFirstClick}>${this.#warnedText === edit.text ? "Save anyway" : "Save"}</button>
      ${
        edit.isHex || !subscribers?.total || subscribers.outside === subscribers.total
          ? nothing
          : html`<button type="button" ?disabled=${isOff || isTrying}
            title="Gives it to 1 %, 10 % and 50 % of the subscribers for a minute each, and withdraws it if they are in trouble"
            @click=${() => this.#save(edit, true)}>Try on a few first</button>`
      }`;
  }

  #choices(edit: Edit, theirs: LiveZnode): TemplateResult {
    const overwrite = (): void => {
      Object.assign(edit, editOf(theirs), { text: edit.text, isHex: edit.isHex, why: edit.why });
      void this.#save(edit);
    };
    const giveWay = (): void => {
      this.#why = "";
      this.model.setEdit(edit.path, this.isForm ? null : editOf(theirs));
    };
    return html`<button class="primary">Merge both</button>
      <button type="button" ?disabled=${this.#isBlocked(edit)} @click=${overwrite}>Save mine over theirs</button>
      <button type="button" @click=${giveWay}>Use theirs</button>`;
  }

  #isBlocked(edit: Edit): boolean {
    return edit.isSaving || this.isOff || this.#violation !== null || mistakeIn(edit) !== null;
  }

  #warning(edit: Edit, theirs: LiveZnode | null): Markup {
    if (edit.problem !== null) return notice("bad", edit.problem);
    const marked =
      "Both of you changed the same lines: they are marked in the text. Decide, then save.";
    const isMarked = edit.ownMarkers !== undefined && markerIn(edit) !== null;
    if (theirs === null) return isMarked ? notice("bad", marked) : nothing;
    const { version } = theirs.stat;
    return notice(
      "warn",
      `The znode was changed while you were editing: it has version ${version} now. Nothing was overwritten.`,
    );
  }

  #fault(edit: Edit): Markup {
    const violation = this.#violation;
    if (violation !== null) {
      const line = this.isForm
        ? ""
        : `Line ${edit.text.slice(0, violation.from).split("\n").length}: `;
      return notice(
        "bad",
        `This can't be saved. ${line}${violation.pointer || "The value"} ${violation.problem}.`,
      );
    }
    const mistake = mistakeIn(edit);
    const fault = this.#isJson(edit) && markerIn(edit) === null ? jsonFault(edit.text) : null;
    return html`${mistake === null ? nothing : notice("bad", `This can't be saved. ${asSentence(mistake)}`)}
      ${fault === null ? nothing : html`<p class="empty">This is not valid JSON: ${fault}</p>`}`;
  }

  #isJson({ base, text, isHex }: Edit): boolean {
    if (isHex || Math.max(base.length, text.length) > jsonUnitsMax) return false;
    // A section of an INI or TOML file begins with a bracket, too.
    const beginsAsJson = /^\s*(\{|\[\s*["{])/.test(base);
    return (
      this.#schema !== null || beginsAsJson || (looksLikeJson(base) && jsonFault(base) === null)
    );
  }

  override updated(): void {
    const edit = this.isForm ? undefined : this.#edit;
    if (edit === undefined) return this.#closeEditor();
    if (this.#editor?.of !== edit) return this.need(this.#openEditor());
    const { text } = this.#editor;
    if (text.text !== edit.text) text.show(edit.text);
    text.freeze(edit.isSaving);
    text.checkWith(this.check);
  }

  async #openEditor(): Promise<void> {
    if (this.#isLoading) return;
    this.#isLoading = true;
    this.#closeEditor();
    const { createTextEditor } = await import("../parts/text-editor.ts");
    this.#isLoading = false;
    const [place, edit] = [this.find(".editor"), this.#edit];
    if (!this.isConnected || place === null || edit === undefined) return;
    const text = createTextEditor(place, {
      text: edit.text,
      label: "Data",
      isJson: this.#isJson(edit),
      onInput: (typed) => {
        edit.text = typed;
        if (this.#warnedText !== null && this.#warnedText !== typed)
          this.#warnedText = edit.problem = null;
        this.requestUpdate();
      },
      onSave: () => this.find("[name=why]")?.focus(),
      onEscape: () => edit.text === edit.base && this.#end(edit, null),
    });
    this.#editor = { of: edit, text };
    text.focus();
    this.requestUpdate();
  }

  #closeEditor(): void {
    this.#editor?.text.end();
    this.#editor = null;
  }

  async #save(edit: Edit, isTried = false): Promise<void> {
    const { znode } = this;
    if (this.#isBlocked(edit) || znode === null) return;
    this.requestUpdate();
    const unadded = this.find<FormView>("copse-form")?.showUnadded?.();
    if (unadded) {
      edit.problem = `Not saved: “${unadded}” is typed, but not added. Add it, or clear its field.`;
      return;
    }
    const fault = this.#isJson(edit) && jsonFault(edit.base) === null ? jsonFault(edit.text) : null;
    if (fault !== null && this.#warnedText !== edit.text) {
      this.#warnedText = edit.text;
      edit.problem = "The znode holds JSON, and programs may expect it.";
      return;
    }
    const text = isOnOneLine(znode.data ?? "") ? onOneLine(edit.text) : edit.text;
    const data = edit.isHex ? bytesOfHex(edit.text) : text;
    if (data === null) {
      edit.problem =
        "Not valid hexadecimal: enter pairs of the digits 0 to 9 and a to f, optionally separated by white space.";
      return;
    }
    edit.problem = null;
    if (isTried) {
      void this.model.rollouts.begin(edit, text);
      return this.#end(edit, null);
    }
    edit.isSaving = true;
    const { path, version, czxid } = edit;
    const why = edit.why.trim() === "" ? {} : { why: edit.why.trim() };
    try {
      const stat = await this.model.copse.set(path, data, {
        version,
        guard: { path, czxid },
        ...why,
      });
      this.#end(edit, { path, stat, replaced: znode.bytes ?? znode.data, written: data });
    } catch (error) {
      edit.isSaving = false;
      edit.problem = isCopseError(error, "BAD_VERSION")
        ? `Not saved: another client has changed the znode since you began. It has version ${error.stat?.version}, and you began from ${version}.`
        : sentence(error);
      this.requestUpdate();
    }
  }

  async #merge(edit: Edit, theirs: LiveZnode): Promise<void> {
    const { merge, mergeAgain } = await import("@copse/analysis/merge");
    if (edit.isHex || binaryOf(theirs) !== null)
      edit.problem = "Binary data can't be merged: choose one version.";
    else {
      const mergeDraft = markerIn(edit) === null ? merge : mergeAgain;
      const { text, hasConflict } = mergeDraft(edit.base, edit.text, editable(theirs));
      if (hasConflict) {
        const [was, mine, other] = [edit.base, edit.text, editable(theirs)].map(
          (side) => markerLinesOf(side, true).length,
        );
        edit.ownMarkers ??= Math.max(mine!, other!, mine! + other! - was!);
      }
      Object.assign(edit, editOf(theirs), { text, why: edit.why });
    }
    if (this.#edit === edit)
      this.model.setEdit(edit.path, this.isForm && edit.text === edit.base ? null : edit);
  }

  #end(edit: Edit, saved: SavedEdit | null): void {
    this.#why = "";
    this.emit("ended", saved);
    if (this.model.edits.get(edit.path) === edit) this.model.setEdit(edit.path, null);
  }
}

customElements.define("copse-edit", EditView);
