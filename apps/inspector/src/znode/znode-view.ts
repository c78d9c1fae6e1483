/** A znode with its data, facts and actions. Data is shown as text, never as markup. */

import type { LiveZnode, Stat } from "@copse/client";
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { DialogKind } from "../dialogs/dialogs.ts";
import { type ActionOutcome, editOf, type SavedEdit } from "../model/edit.ts";
import { type TabName, viewHash, znodeHash } from "../model/route.ts";
import { coloured } from "../parts/colours.ts";
import { binaryOf, hexOf, integerOf, pretty } from "../parts/data-forms.ts";
import { icon } from "../parts/icons.ts";
import { holdsFlags, isCronState, isFields, isSettings, parsed } from "../parts/kinds.ts";
import { menu } from "../parts/menu.ts";
import { sessionLink, spelledOut, znodeLink } from "../parts/names.ts";
import { notice, waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { sentence } from "../parts/sentence.ts";
import { ageOf, bytesOf, countOf, numberOf, spanOf, timeOf } from "../parts/wording.ts";
import "./subscribers-view.ts";
import { znodeStyles } from "./znode-styles.ts";

const headUnits = 65_536;
const hexBytesMax = 65_536;
const offeredMax = 50;

/** Four tabs. Each but the first has two parts. */
const tabs: readonly (readonly [string, Partial<Record<TabName, string>>])[] = [
  ["Data", { data: "" }],
  ["History", { history: "Versions", past: "Look back" }],
  ["Access", { acl: "Permissions", who: "Check access" }],
  ["Details", { raw: "Raw", watches: "Watches" }],
];

export class ZnodeView extends PageElement {
  static override properties = reactive(
    "tab",
    "filter",
    "isWhole",
    "prefersJson",
    "outcome",
    "isQueue",
  );
  static override styles = znodeStyles;

  tab: TabName = "data";
  isWhole = false;
  filter = "";
  prefersJson = false;
  /** The save or deletion that the feedback is about, until it is undone. */
  outcome: ActionOutcome | null = null;
  /** Its children are the places of a lock or an election. */
  isQueue = false;
  #shownPath = "";

  override willUpdate(): void {
    const { selectedPath, edits } = this.model;
    if (this.#shownPath === selectedPath) return;
    this.#shownPath = selectedPath;
    this.isWhole = this.prefersJson = this.isQueue = false;
    this.feedback = this.outcome = null;
    for (const [path, { text, base }] of edits) if (text === base) edits.delete(path);
  }

  override focus(): void {
    void this.updateComplete.then(() => this.find("h2")?.focus());
  }

  override render(): TemplateResult {
    const { selected, selectedPath: path, permissions } = this.model;
    const znode = selected.kind === "present" ? selected.znode : null;
    permissions.look(path, znode ? `${znode.stat.czxid}.${znode.stat.aversion}` : selected.kind);
    return html`<div class="view">
        <div class="head">
          <a class="back button quiet" href=${viewHash("tree", path)} aria-label="Back to the tree">${icon("back")}</a>
          <h2 tabindex="-1">${crumbsOf(path)}</h2>
          ${znode === null ? nothing : this.#actions(znode)}
        </div>
        ${this.#body()}
      </div>
      ${this.#toast()}`;
  }

  #body(): TemplateResult {
    const { selected, selectedPath: path, permissions, copse } = this.model;
    switch (selected.kind) {
      case "loading":
        return waiting;
      case "refused":
        return notice("bad", sentence(selected.error));
      case "hidden": {
        if (path === "/") return this.#hiddenRoot();
        const why = permissions.whyHidden === null ? "" : `: ${permissions.whyHidden}`;
        return notice("bad", `Your identity may not read this znode${why}.`);
      }
      case "missing": {
        // A client is often denied a znode that it wants to create.
        if (this.tab === "who")
          return html`<h3>Check access</h3><p class="empty">There is no such znode now.</p>${this.#access(path)}`;
        const create = (): unknown =>
          this.attempt(() => copse.create(path, null, { parents: true }));
        return html`${notice("note", "There is no such znode now. It is shown here as soon as it is created.")}
          ${
            copse.isReadOnly
              ? nothing
              : html`<div class="row"><button
                ?disabled=${this.isOff || permissions.refusal("create") !== null}
                title=${permissions.refusal("create") ?? nothing}
                @click=${create}>Create it, empty</button></div>`
          }
          ${this.model.edits.has(path) ? this.#editor(null, false) : nothing}
          ${this.#history(path, null)}`;
      }
      case "present":
        return this.#present(selected.znode);
    }
  }

  #access(path: string): TemplateResult {
    this.need(import("./who-view.ts"));
    return html`<copse-who .path=${path} .who=${this.filter}></copse-who>`;
  }

  #hiddenRoot(): TemplateResult {
    const open = this.model.childrenOf("/").slice(0, offeredMax);
    return html`${notice("note", "Your identity may not read the root itself. The tree has the parts that it may see.")}
      <ul class="row">${open.map(({ path }) => html`<li class="button">${icon("folder")}${znodeLink(path)}</li>`)}</ul>`;
  }

  #present(znode: LiveZnode): TemplateResult {
    const { path, stat } = znode;
    const mayAsk = !isSystem(path) && this.model.permissions.refusal("write") === null;
    const [, parts] = tabs.find(([, own]) => this.tab in own)!;
    const link = (tab: string, title: string, isCurrent: boolean): TemplateResult =>
      html`<a href=${znodeHash(path, tab as TabName)} aria-current=${isCurrent ? "true" : nothing}>${title}</a>`;
    return html`
      ${this.#facts(stat)}
      <nav class="tabs" aria-label="Znode views">
        ${tabs.map(([title, own]) => link(Object.keys(own)[0]!, title, own === parts))}
      </nav>
      ${
        this.tab === "data"
          ? nothing
          : html`<nav class="segments" aria-label="Parts">${Object.entries(parts)
              .filter(([tab]) => this.#mayUse(tab))
              .map(([tab, title]) => link(tab, title, tab === this.tab))}</nav>`
      }
      ${mayAsk && this.tab === "data" ? keyed(path, html`<copse-subscribers .znode=${znode}></copse-subscribers>`) : nothing}
      ${keyed(path, this.#tabContent(znode))}
    `;
  }

  #mayUse(tab: string): boolean {
    const { standing, permissions } = this.model;
    if (standing?.isAdmin) return true;
    return tab === "past" ? permissions.refusal("write") === null : tab !== "watches";
  }

  #facts(stat: Stat): TemplateResult {
    const { numChildren, dataLength, mtime, version, ephemeralOwner: owner, ttl } = stat;
    const kind =
      owner !== null
        ? html`Ephemeral of ${sessionLink(this.model, owner)} · `
        : ttl !== undefined
          ? `Deleted ${spanOf(ttl)} after its last change · `
          : stat.container && "Container · ";
    const size = dataLength < 1_024 ? countOf(dataLength, "byte") : bytesOf(dataLength);
    const children = `${numberOf(numChildren)} ${numChildren === 1 ? "child" : "children"}`;
    return html`<p class="facts empty">
      ${kind}Version ${version}${
        mtime === 0 ? "" : html` · <span title=${timeOf(mtime)}>changed ${ageOf(mtime)} ago</span>`
      }${dataLength === 0 ? "" : ` · ${size}`}${numChildren === 0 ? "" : ` · ${children}`}
    </p>`;
  }

  #actions(znode: LiveZnode): TemplateResult {
    const { path, stat, isDenied } = znode;
    const { permissions, edits, copse, connection } = this.model;
    const canWrite = !isSystem(path) && !copse.isReadOnly;
    const button = (
      style: string,
      title: unknown,
      act: () => void,
      whyNot: string | null = null,
    ): TemplateResult =>
      html`<button class=${style} ?disabled=${connection !== "connected" || whyNot !== null}
        title=${whyNot ?? nothing} @click=${act}>${title}</button>`;
    const item = (kind: DialogKind, title: string, whyNot: string | null = null): TemplateResult =>
      button(
        `quiet ${kind === "delete" ? "danger" : ""}`,
        title,
        () => this.emit("ask", kind),
        whyNot,
      );
    const [noCreate, noDelete] = [permissions.refusal("create"), permissions.refusal("delete")];
    const isEditable =
      this.tab === "data" &&
      !isDenied &&
      (binaryOf(znode)?.length ?? 0) <= hexBytesMax &&
      // A form without a schema only guesses the types, so the text stays one click away.
      !(this.#isForm(znode) && this.#hasOwnForm(znode));
    const isFolder = stat.dataLength === 0 && (stat.numChildren > 0 || path === "/");
    const begin = (): void => {
      this.feedback = null;
      this.prefersJson = true;
      this.model.setEdit(path, editOf(znode));
    };
    return html`<div class="actions">
      ${
        canWrite && isEditable && !edits.has(path)
          ? button(
              isFolder || this.#isForm(znode) || isCronState(parsed(znode.data)) ? "" : "primary",
              html`${icon("edit")}<span class=${isFolder ? "label" : ""}>Edit</span>`,
              begin,
              permissions.refusal("write"),
            )
          : nothing
      }
      ${
        canWrite && stat.ephemeralOwner === null
          ? button(
              isFolder &&
                !this.isQueue &&
                !stat.container &&
                this.tab === "data" &&
                !edits.has(path)
                ? "primary"
                : "",
              html`${icon("plus")}<span class="label">New child</span>`,
              () => this.emit("ask", "create"),
              noCreate,
            )
          : nothing
      }
      ${menu(
        html`<summary class="button">${icon("more")}<span class="label">More</span></summary>`,
        html`${item("export", "Export")}
          ${canWrite ? item("import", "Import", noCreate) : nothing}
          ${
            canWrite && path !== "/"
              ? html`${item("copy", "Copy to …", noCreate && permissions.refusal("write"))}${item("move", "Move to …", noDelete)}<hr />${item("delete", "Delete", noDelete)}`
              : nothing
          }`,
      )}
    </div>`;
  }

  #tabContent(znode: LiveZnode): TemplateResult {
    const { path, stat } = znode;
    switch (this.tab) {
      case "data":
        if (stat.numChildren > 0) this.need(import("./children-view.ts"));
        return html`${isSystem(path) ? notice("note", "This znode is maintained by the system and is read-only.") : nothing}
          ${this.#value(znode)}
          ${stat.numChildren === 0 ? nothing : html`<copse-children .path=${path} @queue=${() => (this.isQueue = true)} @breaking=${this.#onBreak}></copse-children>`}`;
      case "history":
        return this.#history(path, stat);
      case "past":
        this.need(import("./past-view.ts"));
        return html`<copse-past .path=${path}></copse-past>`;
      case "acl":
        this.need(import("./acl-view.ts"));
        return html`<copse-acl .path=${path} .stat=${stat}></copse-acl>`;
      case "who":
        return this.#access(path);
      case "watches":
        this.need(import("./watchers-view.ts"));
        return html`<copse-watchers .path=${path}></copse-watchers>`;
      case "raw":
        this.need(import("./raw-view.ts"));
        return html`<copse-raw .znode=${znode}></copse-raw>`;
    }
  }

  #history(path: string, stat: Stat | null): TemplateResult {
    this.need(import("./history-view.ts"));
    return html`${keyed(path, html`<copse-history .path=${path} .stat=${stat}></copse-history>`)}`;
  }

  #hasForm(znode: LiveZnode): boolean {
    const { path, data, bytes, isDenied, stat } = znode;
    if (isDenied || bytes !== null || isSystem(path)) return false;
    return (
      this.#hasOwnForm(znode) ||
      (stat.ephemeralOwner === null && isSettings(path, data, parsed(data)))
    );
  }

  /** By a schema, or for flags. */
  #hasOwnForm(znode: LiveZnode): boolean {
    const { path, data } = znode;
    const schema = this.model.policies.schemaOf(path);
    const value = parsed(data);
    return (isFields(schema) && (value !== undefined || data === null)) || holdsFlags(znode);
  }

  /** A draft that is not JSON can only be repaired as text. */
  #isForm(znode: LiveZnode): boolean {
    const edit = this.model.edits.get(znode.path);
    const isBroken = edit !== undefined && edit.text !== "" && parsed(edit.text) === undefined;
    return !this.prefersJson && !isBroken && this.#hasForm(znode);
  }

  #value(znode: LiveZnode): TemplateResult {
    const { path, data } = znode;
    const { policies, edits } = this.model;
    const value = parsed(data);
    // Otherwise JSON would appear for a moment before its form.
    if (value !== undefined && !edits.has(path) && policies.schemaOf(path) === undefined)
      return waiting;
    if (isCronState(value)) this.need(import("./cron-view.ts"));
    const isForm = this.#isForm(znode);
    const choice = (title: string, isJson: boolean): TemplateResult =>
      html`<button aria-pressed=${isJson !== isForm} @click=${() => (this.prefersJson = isJson)}>${title}</button>`;
    // The editor stays open when a draft becomes valid again.
    if (!isForm && edits.has(path)) this.prefersJson = true;
    return html`${isCronState(value) ? html`<copse-cron .state=${value} .stat=${znode.stat}></copse-cron>` : nothing}
      ${
        this.#hasForm(znode)
          ? html`<div class="segments" role="group" aria-label="Show as">${choice("Form", false)}${choice("JSON", true)}</div>`
          : nothing
      }
      ${isForm || edits.has(path) ? this.#editor(znode, isForm) : this.#data(znode)}`;
  }

  #data(znode: LiveZnode): Markup {
    const { path, data, isDenied, stat } = znode;
    const bytes = binaryOf(znode);
    const integer = bytes && integerOf(bytes);
    if (isDenied) return notice("note", "Your identity may not read the data of this znode.");
    if (bytes !== null)
      return html`<h3>Data · ${numberOf(bytes.length)} bytes, not text</h3><pre tabindex="0">${hexOf(bytes.subarray(0, 4_096))}</pre>
        ${integer === null ? nothing : html`<p>As a big-endian integer: <code>${integer}</code></p>`}`;
    if (data === null)
      return stat.numChildren > 0 || path === "/"
        ? nothing
        : html`<p class="empty">No data and no children.</p>`;
    if (data === "") return html`<p class="empty">Empty text.</p>`;
    const isLong = data.length > headUnits && !this.isWhole;
    const shown = isLong ? data.slice(0, headUnits) : pretty(data);
    return html`<pre tabindex="0" aria-label="Data">${isLong || parsed(data) === undefined ? shown : coloured(shown)}</pre>
      ${
        isLong
          ? html`<div class="row"><button
            @click=${() => (this.isWhole = true)}>Show all ${numberOf(data.length)} characters</button></div>`
          : nothing
      }`;
  }

  #editor(znode: LiveZnode | null, isForm: boolean): TemplateResult {
    this.need(import("./edit-view.ts"));
    return html`<copse-edit .path=${this.model.selectedPath} .znode=${znode} .isForm=${isForm} .filter=${this.filter}
      @begun=${() => (this.feedback = null)} @ended=${this.#onEnd}></copse-edit>`;
  }

  /** The outcome of an action stays in view, wherever the page is scrolled to. */
  #toast(): Markup {
    const { feedback, outcome } = this;
    if (feedback === null) return nothing;
    const dismiss = (): void => {
      this.feedback = null;
      this.focus();
    };
    const undo = feedback.text === outcome?.text && outcome.undo;
    return html`<div class="toast card ${feedback.tone}" role=${feedback.tone === "bad" ? "alert" : "status"} tabindex="-1">
      ${icon(feedback.tone)}<span>${feedback.text}</span>
      ${
        undo
          ? html`<button ?disabled=${this.isOff}
            @click=${(event: MouseEvent) => event.detail < 2 && this.#undo(undo)}>${icon("undo")}Undo</button>`
          : nothing
      }
      <button class="quiet" aria-label="Close this message" @click=${dismiss}>${icon("close")}</button>
    </div>`;
  }

  async #onEnd({ detail: saved }: CustomEvent<SavedEdit | null>): Promise<void> {
    if (saved !== null && saved.path !== this.#shownPath) return;
    await this.report(
      saved && {
        text: `Saved as version ${saved.stat.version}.`,
        undo: async () =>
          (await import("../changes/saved-undo.ts")).undoSave(this.model.copse, saved),
      },
    );
  }

  async report(outcome: ActionOutcome | null): Promise<void> {
    // Another znode may just have been selected, which clears the feedback.
    this.willUpdate();
    this.outcome = outcome;
    this.feedback = outcome && { text: outcome.text, tone: "good" };
    await this.#focusToast();
  }

  async #onBreak({ detail }: CustomEvent<Promise<string>>): Promise<void> {
    this.focus();
    await this.attempt(() => detail);
  }

  /** The button that had the focus is gone. */
  async #focusToast(): Promise<void> {
    await this.updateComplete;
    (this.find(".toast") ?? this.find("h2"))?.focus();
  }

  async #undo(undo: () => Promise<string>): Promise<void> {
    this.outcome = null;
    this.feedback = { text: "Undoing …", tone: "note" };
    await this.attempt(undo);
    await this.#focusToast();
  }
}

function isSystem(path: string): boolean {
  return path === "/copse" || path.startsWith("/copse/");
}

/** The path, with a link for each ancestor. */
function crumbsOf(path: string): TemplateResult {
  const names = path.split("/").slice(1);
  const own = names.pop();
  const link = (name: string, at: number): TemplateResult =>
    html`<a href=${znodeHash(`/${names.slice(0, at + 1).join("/")}`)}>/${spelledOut(name)}</a>`;
  return html`${names.map(link)}<span class=${own === "" ? "" : "slash"}>/</span>${spelledOut(own ?? "")}`;
}

customElements.define("copse-znode", ZnodeView);

declare global {
  interface HTMLElementTagNameMap {
    "copse-znode": ZnodeView;
  }
}
