/** The latest changes in the whole tree. */
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { LoggedChange } from "../model/change-log.ts";
import type { Model } from "../model/model.ts";
import { ModelController } from "../model/model-controller.ts";
import { znodeHash } from "../model/route.ts";
import { controls, wholeView } from "../parts/shared-styles.ts";
import { numberOf, spanOf } from "../parts/wording.ts";

const shownMax = 300;
const glyph = {
  created: "+",
  changed: "±",
  deleted: "−",
  acl: "⚿",
  children: "",
  childrenChanged: "",
  resync: "…",
} as const;
const words = {
  created: "created",
  changed: "changed",
  deleted: "deleted",
  acl: "access",
  children: "children",
  childrenChanged: "children",
  resync: "some were missed",
} as const;

export class ChangesView extends LitElement {
  static override properties = {
    model: { attribute: false },
    held: { state: true },
    text: { state: true },
    kind: { state: true },
    isOfHistory: { state: true },
  };
  static override styles = [
    controls,
    wholeView,
    css`
      input {
        flex: 0 1 20rem;
      }
      .kind {
        width: 8rem;
      }
    `,
  ];

  declare model: Model;
  /** Null while the view is live. */
  declare held: readonly LoggedChange[] | null;
  declare text: string;
  declare kind: string;
  declare isOfHistory: boolean;

  constructor() {
    super();
    this.held = null;
    this.text = "";
    this.kind = "";
    this.isOfHistory = false;
    new ModelController(this);
  }

  override render(): TemplateResult {
    return html`<div class="view">
      <h2>Changes</h2>
      <div class="row">
        <input
          type="search"
          aria-label="Filter paths and authors"
          placeholder=${this.isOfHistory ? "Filter paths, authors and reasons" : "Filter paths and authors"}
          spellcheck="false"
          @input=${(event: InputEvent) => (this.text = (event.target as HTMLInputElement).value.trim().toLowerCase())}
        />
        <button aria-pressed=${this.isOfHistory} @click=${() => this.#switch()}>History</button>
        ${this.isOfHistory ? nothing : this.#controls()}
      </div>
      ${this.isOfHistory ? html`<copse-txns .model=${this.model} .text=${this.text}></copse-txns>` : this.#recent()}
    </div>`;
  }

  #switch(): void {
    this.isOfHistory = !this.isOfHistory;
    void import("./txns-view.ts");
  }

  #controls(): TemplateResult {
    const { changes } = this.model;
    return html`<select aria-label="Kind" @change=${(event: Event) => (this.kind = (event.target as HTMLSelectElement).value)}>
        <option value="">all kinds</option>
        <option value="created">created</option>
        <option value="changed">changed</option>
        <option value="deleted">deleted</option>
        <option value="acl">access</option>
      </select>
      <button aria-pressed=${this.held !== null} @click=${() => (this.held = this.held === null ? [...changes.kept] : null)}>
        ${this.held === null ? "Pause" : "Resume"}
      </button>
      <span class="empty">${numberOf(changes.total)} since this page was opened · ${numberOf(changes.rate)} a second</span>`;
  }

  #recent(): TemplateResult {
    const { changes } = this.model;
    const all = this.held ?? changes.kept;
    const wanted: LoggedChange[] = [];
    for (let at = all.length - 1; at >= 0 && wanted.length < shownMax; at--) {
      const change = all[at]!;
      const isOfKind = this.kind === "" || change.kind === this.kind;
      const { path, by = "" } = change;
      if (isOfKind && [path, by].some((word) => word.toLowerCase().includes(this.text)))
        wanted.push(change);
    }
    return html`<p class="empty">${this.#coverageText()}</p>
      ${wanted.length === 0 ? this.#empty(all.length) : this.#table(wanted)}`;
  }

  /** Locks and presence change more often. */
  #coverageText(): string {
    const { persistent, all } = this.model.changes.since;
    const [long, short] = [periodOf(persistent), periodOf(all)];
    const rest = long === short ? "" : `; changes of locks and presence only ${short}`;
    return `Shows all changes ${long}${rest}.`;
  }

  #empty(count: number): TemplateResult {
    if (count === 0 && this.model.isRootHidden)
      return html`<p class="empty">Changes of znodes that your identity may read appear here.</p>`;
    return count === 0
      ? html`<p class="empty">Nothing has changed yet. Try: copse create /hello world</p>`
      : html`<p class="empty">No change fits the filter.</p>`;
  }

  #table(wanted: readonly LoggedChange[]): TemplateResult {
    return html`<div class="scrolls" tabindex="0" role="region" aria-label="Recent changes">
      <table>
        <thead>
          <tr>
            <th>Time</th>
            <th>Kind</th>
            <th>Path</th>
            <th>By</th>
            <th class="number">zxid</th>
          </tr>
        </thead>
        <tbody>
          ${wanted.map(
            ({ kind, path, zxid, at, by }) =>
              html`<tr>
                <td class="mono">${new Date(at).toLocaleTimeString("sv")}.${String(at % 1_000).padStart(3, "0")}</td>
                <td class="kind"><span aria-hidden="true">${glyph[kind]}</span> ${words[kind]}</td>
                <td class="mono"><a href=${znodeHash(path)}>${path}</a></td>
                <td>${by ?? ""}</td>
                <td class="number">${zxid}</td>
              </tr>`,
          )}
        </tbody>
      </table>
    </div>`;
  }
}

/** @param since 0 if nothing is missing */
function periodOf(since: number): string {
  return since === 0 ? "since the start" : `of the last ${spanOf(Date.now() - since)}`;
}

customElements.define("copse-changes", ChangesView);
