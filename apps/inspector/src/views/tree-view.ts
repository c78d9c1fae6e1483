/**
 * The tree: virtual rows, and the keyboard control of the ARIA tree pattern.
 *
 * The focus belongs to the tree, so it is never lost with a row. The content security policy blocks
 * style attributes, so positions are set as properties.
 */
import { parentOf } from "@copse/client/path";
import {
  elementScroll,
  observeElementOffset,
  observeElementRect,
  Virtualizer,
} from "@tanstack/virtual-core";
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { ModelController } from "../model/model-controller.ts";
import { searchHash, znodeHash } from "../model/route.ts";
import type { RowIndex, TreeRow } from "../model/row-index.ts";
import { controls } from "../parts/shared-styles.ts";
import { treeStyles } from "../parts/tree-styles.ts";
import { ageOf, countOf, numberOf } from "../parts/wording.ts";

const rowPx = 28;
const typeAheadMs = 700;
/** Delay until the selection follows the active row. */
const followMs = 150;
/** Each znode needs a subscription. */
const expandedAtOnceMax = 100;
const glyph = { created: "+", changed: "±", deleted: "−" } as const;

export class TreeView extends LitElement {
  static override properties = { model: { attribute: false } };
  static override styles = [controls, treeStyles];

  declare model: Model;
  #virtualizer: Virtualizer<HTMLElement, HTMLElement> | null = null;
  #unmount: () => void = () => {};
  #activePath = "/";
  #awaited: string | null = null;
  #typed = "";
  #typedAt = 0;
  #following: ReturnType<typeof setTimeout> | undefined;
  #shown: readonly TreeRow[] = [];

  constructor() {
    super();
    new ModelController(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#following);
    this.#unmount();
  }

  override render(): TemplateResult {
    const { rows } = this.model;
    const virtualizer = this.#virtualizer;
    virtualizer?.setOptions({ ...virtualizer.options, count: rows.length });
    const items = virtualizer?.getVirtualItems() ?? [];
    const shown = items.flatMap(({ index, start }) => {
      const place = rows.at(index);
      return place === undefined ? [] : [{ place, start }];
    });
    this.#shown = shown.map(({ place }) => place);
    // Other rows are not in the page.
    const isActiveShown = shown.some(({ place }) => place.path === this.#activePath);
    return html`
      ${this.#bar()}
      <div
        class="scroller"
        role="tree"
        tabindex="0"
        aria-label="Znodes"
        aria-activedescendant=${isActiveShown ? this.#idOf(this.#activePath) : nothing}
        @keydown=${this.#onKey}
        @focus=${() => this.#reveal()}
      >
        ${this.model.isRootHidden ? html`<p class="empty">Your identity may not read the root, so nothing is listed. Type a path that you may read, above.</p>` : nothing}
        ${this.#noMatch()}
        <div class="rows" role="none" .style=${`height: ${rows.length * rowPx}px`}>
          ${shown.map(({ place, start }) => this.#row(place, start))}
        </div>
      </div>
    `;
  }

  #bar(): TemplateResult {
    const { model } = this;
    const { rate } = model.changes;
    const what = model.isPaused
      ? `${countOf(model.missed, "change")} since`
      : rate > 0
        ? `${numberOf(rate)} changes/s`
        : "";
    return html`<div class="bar">
      <input
        type="search"
        aria-label="Filter names"
        placeholder="Filter names"
        spellcheck="false"
        autocomplete="off"
        .value=${model.filter}
        @input=${(event: InputEvent) => (model.filter = (event.target as HTMLInputElement).value)}
      />
      <span class="rate">${what}</span>
      <button aria-pressed=${model.isPaused} @click=${() => (model.isPaused = !model.isPaused)}>${model.isPaused ? "Resume" : "Pause"}</button>
    </div>`;
  }

  #noMatch(): TemplateResult | typeof nothing {
    const filter = this.model.filter.trim();
    if (filter === "" || !this.model.isFilteredOut) return nothing;
    return html`<p class="no-match" role="status">
      No open znode has this name.
      <a href=${searchHash(filter)}>Search the whole tree for “${filter}”</a>
    </p>`;
  }

  override firstUpdated(): void {
    const scroller = this.renderRoot.querySelector<HTMLElement>(".scroller");
    this.#virtualizer = new Virtualizer<HTMLElement, HTMLElement>({
      count: this.model.rows.length,
      getScrollElement: () => scroller,
      estimateSize: () => rowPx,
      overscan: 12,
      scrollToFn: elementScroll,
      observeElementRect,
      observeElementOffset,
      onChange: () => this.requestUpdate(),
    });
    this.#unmount = this.#virtualizer._didMount();
    this.#virtualizer._willUpdate();
    this.requestUpdate();
  }

  override updated(_changed: PropertyValues): void {
    this.#virtualizer?._willUpdate();
    if (this.#awaited !== null) this.#reveal();
    this.model.values.look(this.#shown);
  }

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>(".scroller")?.focus();
  }

  showSelected(): void {
    this.#activePath = this.model.selectedPath;
    this.#awaited = this.#activePath;
    this.requestUpdate();
  }

  #row(place: TreeRow, start: number): TemplateResult {
    const { path, name, depth, stat, isExpanded, isLoading, isHidden, position, siblings } = place;
    const flash = this.model.flashOf(path);
    const isSelected = path === this.model.selectedPath;
    const hasChildren = stat.numChildren > 0;
    const hidden = isExpanded ? 0 : this.model.hiddenOf(path);
    const value = this.model.values.of(place);
    const classes = [
      "row",
      isSelected ? "selected" : "",
      path === this.#activePath ? "active" : "",
      flash ?? "",
    ].join(" ");
    return html`
      <div
        class=${classes}
        id=${this.#idOf(path)}
        role="treeitem"
        aria-level=${depth + 1}
        aria-posinset=${position}
        aria-setsize=${siblings}
        aria-selected=${isSelected}
        aria-expanded=${hasChildren || isExpanded ? String(isExpanded) : nothing}
        data-path=${path}
        .style=${`transform: translateY(${start}px); padding-inline-start: ${depth * 16 + 4}px`}
        @click=${(event: MouseEvent) => this.#click(event, path)}
        @dblclick=${() => this.#toggle(place)}
      >
        <span class="twist" aria-hidden="true" @click=${(event: Event) => this.#twist(event, place)}>${hasChildren ? (isExpanded ? "▾" : "▸") : ""}</span>
        <span class="name">${name}</span>
        ${hasChildren ? html`<span class="note">${stat.numChildren.toLocaleString("en")}</span>` : nothing}
        ${stat.ephemeralOwner !== null ? html`<span class="note" role="img" aria-label="ephemeral" title="Ephemeral: deleted with its session">E</span>` : nothing}
        ${isLoading ? html`<span class="note">loading …</span>` : nothing}
        ${isHidden ? html`<span class="note">its children may not be listed</span>` : nothing}
        <span class="value">${value}</span>
        ${hidden > 0 ? html`<span class="note new" title="Changes below, since it was last expanded">${numberOf(hidden)} new</span>` : nothing}
        ${flash !== null ? html`<span class="mark" role="img" aria-label=${flash}>${glyph[flash]}</span>` : nothing}
        <span class="note" title="Time since the last change">${ageOf(stat.mtime)}</span>
      </div>
    `;
  }

  /** With a modifier key, a row opens like a link. */
  #click(event: MouseEvent, path: string): void {
    if (event.ctrlKey || event.metaKey) window.open(znodeHash(path), "_blank", "noopener");
    else this.#choose(path);
  }

  #idOf(path: string): string {
    return `row-${encodeURIComponent(path)}`;
  }

  #twist(event: Event, row: TreeRow): void {
    event.stopPropagation();
    this.#activePath = row.path;
    this.#toggle(row);
  }

  #toggle({ path, isExpanded, stat }: TreeRow): void {
    if (isExpanded) this.model.collapse(path);
    else if (stat.numChildren > 0) this.model.expand(path);
  }

  #choose(path: string): void {
    clearTimeout(this.#following);
    this.#activePath = path;
    this.dispatchEvent(new CustomEvent("choose", { detail: path, bubbles: true, composed: true }));
    this.requestUpdate();
  }

  #onKey(event: KeyboardEvent): void {
    const { rows } = this.model;
    const at = Math.max(0, rows.indexOf(this.#activePath));
    const row = rows.at(at);
    if (row === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    switch (event.key) {
      case "ArrowDown":
        this.#move(rows.at(at + 1));
        break;
      case "ArrowUp":
        this.#move(rows.at(at - 1));
        break;
      case "ArrowRight":
        if (row.isExpanded)
          this.#move(rows.at(at + 1)?.depth === row.depth + 1 ? rows.at(at + 1) : undefined);
        else this.#toggle(row);
        break;
      case "ArrowLeft":
        if (row.isExpanded && row.path !== "/") this.#toggle(row);
        else this.#move(rows.at(rows.indexOf(parentOf(row.path))));
        break;
      case "Home":
        this.#move(rows.at(0));
        break;
      case "End":
        this.#move(rows.at(rows.length - 1));
        break;
      case "PageDown":
        this.#move(rows.at(Math.min(rows.length - 1, at + this.#page())));
        break;
      case "PageUp":
        this.#move(rows.at(Math.max(0, at - this.#page())));
        break;
      case "*":
        this.#expandSiblings(rows, rows.indexOf(parentOf(row.path)) + 1, row);
        break;
      case "Enter":
      case " ":
        this.#choose(row.path);
        break;
      default:
        // "/" and "?" are page shortcuts.
        if (event.key.length !== 1 || event.key === "/" || event.key === "?") return;
        this.#typeAhead(event.key, rows, at);
    }
    event.preventDefault();
  }

  #expandSiblings(rows: RowIndex, first: number, { path, siblings }: TreeRow): void {
    const paths: string[] = [];
    for (let at = first, seen = 0; seen < siblings && paths.length < expandedAtOnceMax; at++) {
      const place = rows.at(at);
      if (place === undefined) break;
      if (parentOf(place.path) !== parentOf(path)) continue;
      seen++;
      if (place.stat.numChildren > 0) paths.push(place.path);
    }
    for (const one of paths) this.model.expand(one);
  }

  #typeAhead(unit: string, rows: RowIndex, at: number): void {
    const now = performance.now();
    this.#typed = now - this.#typedAt > typeAheadMs ? unit : this.#typed + unit;
    this.#typedAt = now;
    const wanted = this.#typed.toLowerCase();
    for (const place of rows.from(this.#typed.length === 1 ? at + 1 : at)) {
      if (place.name.toLowerCase().startsWith(wanted)) return this.#move(place);
    }
  }

  #page(): number {
    return Math.max(
      1,
      Math.floor((this.renderRoot.querySelector(".scroller")?.clientHeight ?? 0) / rowPx) - 1,
    );
  }

  #move(row: TreeRow | undefined): void {
    if (row === undefined) return;
    this.#activePath = row.path;
    this.#reveal();
    clearTimeout(this.#following);
    this.#following = setTimeout(() => {
      const { path: detail } = row;
      this.dispatchEvent(new CustomEvent("follow", { detail, bubbles: true, composed: true }));
    }, followMs);
  }

  #reveal(): void {
    const at = this.model.rows.indexOf(this.#activePath);
    if (at < 0 || this.#virtualizer === null) return;
    this.#awaited = null;
    this.#virtualizer.scrollToIndex(at, { align: "auto" });
    this.requestUpdate();
  }
}

customElements.define("copse-tree", TreeView);

declare global {
  interface HTMLElementTagNameMap {
    "copse-tree": TreeView;
  }
}
