/**
 * The tree, with the keyboard control of the ARIA tree pattern. All rows have one height, and only
 * those in view exist.
 *
 * The focus belongs to the tree, so it is never lost with a row. The content security policy blocks
 * style attributes, so positions are set as properties.
 */

import { joinPath, parentOf } from "@copse/client/path";
import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import { busyRate } from "../model/change-log.ts";
import { before } from "../model/child-rows.ts";
import { searchHash, znodeHash } from "../model/route.ts";
import type { RowIndex, TreeRow } from "../model/row-index.ts";
import { icon } from "../parts/icons.ts";
import { cut, withJobsDecoded } from "../parts/names.ts";
import { type Markup, PageElement } from "../parts/page-element.ts";
import { treeStyles } from "../parts/tree-styles.ts";
import { ageOf, countOf, numberOf } from "../parts/wording.ts";

/** Rows are higher on a telephone, for fingers. */
const narrow = matchMedia("(max-width: 44rem)");
const rowPx = (): number => (narrow.matches ? 44 : 30);
/** Rows beyond each edge of the window. */
const spareRows = 8;
const typeAheadMs = 700;
/** Delay until the selection follows the active row. */
const followMs = 150;
/** Each znode needs a subscription. */
const expandedAtOnceMax = 100;
const glyph = { created: "+", changed: "±", deleted: "−" } as const;

export class TreeView extends PageElement {
  static override styles = treeStyles;

  readonly #resized = new ResizeObserver(() => this.requestUpdate());
  #activePath = "/";
  #awaited: string | null = null;
  #typed = "";
  #typedAt = 0;
  #following: ReturnType<typeof setTimeout> | undefined;
  #shown: readonly TreeRow[] = [];
  #inView = { first: 0, count: 0 };
  /** The keyboard has moved to this row, which is still loading. */
  #awaitedIndex: number | null = null;

  /** The rows of the last render, by path. */
  #indexes: ReadonlyMap<string, number> = new Map();
  /** The scroll position that keeps the user's row in place, if rows above it came or went. */
  #keptTop: number | null = null;

  override connectedCallback(): void {
    super.connectedCallback();
    this.model.isTreeShown = true;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#following);
    this.#resized.disconnect();
    this.model.isTreeShown = false;
  }

  override willUpdate(): void {
    const { rows } = this.model;
    const { scrollTop = 0, clientHeight = 0 } = this.#scroller ?? {};
    const visible = [...this.#indexes].filter(
      ([path, at]) =>
        (at + 1) * rowPx() > scrollTop &&
        at * rowPx() < scrollTop + clientHeight &&
        rows.indexOf(path) >= 0,
    );
    const anchor = visible.find(([path]) => path === this.#activePath) ?? visible[0];
    const moved = anchor === undefined ? 0 : rows.indexOf(anchor[0]) - anchor[1];
    this.#keptTop = moved === 0 ? null : scrollTop + moved * rowPx();
  }

  override render(): TemplateResult {
    const { rows } = this.model;
    const { scrollTop = 0, clientHeight = 0 } = this.#scroller ?? {};
    const count = Math.ceil(clientHeight / rowPx()) + 2 * spareRows;
    // The browser scrolls back only after the rows have become fewer.
    const wanted = Math.min(
      Math.floor((this.#keptTop ?? scrollTop) / rowPx()) - spareRows,
      rows.length - count,
    );
    const first = Math.max(0, wanted);
    const slots = Array.from({ length: count }, (_, at) => rows.at(first + at));
    const shown = slots.filter((row) => row !== undefined);
    this.#inView = { first, count };
    this.#shown = shown;
    this.#indexes = new Map(shown.map((row) => [row.path, first + slots.indexOf(row)]));
    // Other rows are not in the page.
    const isActiveShown = shown.some(({ path }) => path === this.#activePath);
    return html`
      ${this.#bar()} ${this.#noMatch()}
      <div
        class="scroller"
        role="tree"
        tabindex="0"
        aria-label="Znodes"
        aria-activedescendant=${isActiveShown ? this.#idOf(this.#activePath) : nothing}
        @keydown=${this.#onKey}
        @focus=${() => this.#scroller!.matches(":focus-visible") && this.#reveal()}
        @scroll=${() => this.requestUpdate()}
      >
        <div class="rows" role="none" .style=${`height: ${rows.length * rowPx()}px`}>
          ${repeat(
            shown,
            ({ path }) => path,
            (row) => this.#row(row, this.#indexes.get(row.path)! * rowPx()),
          )}
        </div>
      </div>
      <p class="rate empty">${this.#activity()}</p>
    `;
  }

  get #scroller(): HTMLElement | null {
    return this.find(".scroller");
  }

  #activity(): string {
    const { isPaused, missed, changes, isRootHidden } = this.model;
    if (isPaused) return `${changes.hasGaps ? "At least " : ""}${countOf(missed, "change")} since`;
    if (changes.isBusy) return `More than ${busyRate} changes a second`;
    if (changes.rate > 0) return `${countOf(changes.rate, "change")} a second`;
    return isRootHidden ? "Only the parts that you may see" : "";
  }

  #bar(): TemplateResult {
    const { model } = this;
    return html`<div class="bar">
      <input
        type="search"
        aria-label="Filter names"
        placeholder="Filter names"
        spellcheck="false"
        autocomplete="off"
        .value=${live(model.filter)}
        @input=${(event: InputEvent) => (model.filter = (event.target as HTMLInputElement).value)}
      />
      <button aria-pressed=${model.isPaused}
        @click=${() => (model.isPaused = !model.isPaused)}>${model.isPaused ? "Resume" : "Pause"}</button>
    </div>`;
  }

  #noMatch(): Markup {
    const filter = this.model.filter.trim();
    if (filter === "" || !this.model.isFilteredOut) return nothing;
    return html`<p class="empty" role="status">
      No open znode has this name.
      <a href=${searchHash(filter)}>Search the whole tree for “${filter}”</a>
    </p>`;
  }

  override firstUpdated(): void {
    this.#resized.observe(this.#scroller!);
  }

  override updated(): void {
    if (this.#keptTop !== null) this.#scroller!.scrollTop = this.#keptTop;
    if (this.#awaited !== null) this.#reveal();
    if ((this.#awaitedIndex ?? 0) >= this.model.rows.length) this.#awaitedIndex = null;
    if (this.#awaitedIndex !== null) this.#move(this.model.rows.at(this.#awaitedIndex));
    this.model.showRows(this.#inView.first, this.#inView.count);
    this.model.values.look(this.#shown);
  }

  override focus(): void {
    this.#scroller?.focus();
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
        .style=${`transform: translateY(${start}px); height: ${rowPx()}px; padding-inline-start: ${depth * 14}px`}
        @click=${(event: MouseEvent) => this.#click(event, path)}
        @dblclick=${() => this.#toggle(place)}
      >
        <span class="twist" aria-hidden="true"
          @click=${(event: Event) => this.#twist(event, place)}>${hasChildren ? icon("next") : nothing}</span>
        ${icon(hasChildren || stat.dataLength === 0 ? "folder" : "value")}${cut(withJobsDecoded(name))}
        ${hasChildren ? html`<span class="note">${stat.numChildren.toLocaleString("en")}</span>` : nothing}
        ${
          stat.ephemeralOwner !== null
            ? html`<span class="badge" role="img" aria-label="ephemeral" title="Ephemeral: deleted with its session">E</span>`
            : nothing
        }
        ${isLoading ? html`<span class="note">loading …</span>` : nothing}
        ${isHidden ? html`<span class="note">its children may not be listed</span>` : nothing}
        <span class="value">${value}</span>
        ${
          hidden > 0
            ? html`<span class="badge" title="Changes below, since it was last expanded">${numberOf(hidden)}${this.model.changes.hasGaps ? "+" : ""} new</span>`
            : nothing
        }
        ${flash !== null ? html`<span class="mark" role="img" aria-label=${flash}>${glyph[flash]}</span>` : nothing}
        <span class="note age" title="Time since the last change">${hasChildren && stat.dataLength === 0 ? "" : ageOf(stat.mtime)}</span>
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
    this.#awaitedIndex = null;
    this.emit("choose", path);
    this.requestUpdate();
  }

  #onKey(event: KeyboardEvent): void {
    const { rows } = this.model;
    const own = this.#awaitedIndex ?? rows.indexOf(this.#activePath);
    const at = own < 0 ? rows.indexBefore(this.#activePath) : own;
    const row = rows.at(at);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const targets: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: own < 0 ? at : at - 1,
      PageDown: at + this.#page(),
      PageUp: at - this.#page(),
      Home: 0,
      End: rows.length - 1,
    };
    const target = targets[event.key];
    // These keys also work while the active row is loading.
    if (target !== undefined) {
      event.preventDefault();
      return this.#moveTo(target);
    }
    if (row === undefined) return;
    switch (event.key) {
      case "ArrowRight":
        if (row.isExpanded)
          this.#move(rows.at(at + 1)?.depth === row.depth + 1 ? rows.at(at + 1) : undefined);
        else this.#toggle(row);
        break;
      case "ArrowLeft":
        if (row.isExpanded && row.path !== "/") this.#toggle(row);
        else this.#move(rows.at(rows.indexOf(parentOf(row.path))));
        break;
      case "*":
        this.#expandSiblings(row);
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

  #expandSiblings({ path }: TreeRow): void {
    const { model } = this;
    const folders = model
      .childrenOf(parentOf(path))
      .filter((one) => one.stat.numChildren > 0 && model.rows.indexOf(one.path) >= 0);
    for (const folder of folders.slice(0, expandedAtOnceMax)) model.expand(folder.path);
  }

  #typeAhead(unit: string, rows: RowIndex, at: number): void {
    const now = performance.now();
    this.#typed = now - this.#typedAt > typeAheadMs ? unit : this.#typed + unit;
    this.#typedAt = now;
    const wanted = this.#typed.toLowerCase();
    for (const place of rows.from(this.#typed.length === 1 ? at + 1 : at)) {
      if (place.name.toLowerCase().startsWith(wanted)) return this.#move(place);
    }
    const folder = parentOf(this.#activePath);
    if (this.model.isLarge(folder)) void this.attempt(() => this.#seek(folder, this.#typed));
  }

  async #seek(folder: string, typed: string): Promise<void> {
    const [name] = (await this.model.copse.children(folder, { after: before(typed), limit: 1 }))
      .children;
    if (typed !== this.#typed || !name?.startsWith(typed)) return;
    clearTimeout(this.#following);
    this.emit("follow", joinPath(folder, name));
  }

  #moveTo(wanted: number): void {
    const { rows } = this.model;
    this.#awaitedIndex = Math.max(0, Math.min(wanted, rows.length - 1));
    this.#awaited = null;
    clearTimeout(this.#following);
    this.#scrollTo(this.#awaitedIndex);
    this.#move(rows.at(this.#awaitedIndex));
  }

  #page(): number {
    return Math.max(1, Math.floor(this.#scroller!.clientHeight / rowPx()) - 1);
  }

  #move(row: TreeRow | undefined): void {
    if (row === undefined) return;
    this.#awaitedIndex = null;
    this.#activePath = row.path;
    this.#reveal();
    clearTimeout(this.#following);
    this.#following = setTimeout(() => this.emit("follow", row.path), followMs);
  }

  #reveal(): void {
    const at = this.model.rows.indexOf(this.#activePath);
    if (at < 0 || !this.#scroller?.clientHeight) return;
    this.#awaited = null;
    this.#scrollTo(at);
  }

  #scrollTo(at: number): void {
    const scroller = this.#scroller!;
    const top = at * rowPx();
    const least = top + rowPx() - scroller.clientHeight;
    scroller.scrollTop = Math.min(top, Math.max(least, scroller.scrollTop));
    this.requestUpdate();
  }
}

customElements.define("copse-tree", TreeView);

declare global {
  interface HTMLElementTagNameMap {
    "copse-tree": TreeView;
  }
}
