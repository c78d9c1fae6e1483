/**
 * A page of a znode's children, with a column for each JSON key if most have the same. Its
 * columns sort the folder, and its rows can be selected and deleted.
 */

import { fieldTextsOf } from "@copse/analysis/json-text";
import { joinPath, nameOf, parentOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { ChildSelection } from "../dialogs/delete-dialog.ts";
import {
  type ChildCursor,
  type ChildOrder,
  type ChildRow,
  type ChildrenPage,
  ChildTable,
  sortedMax,
} from "../model/child-table.ts";
import { Poll } from "../model/poll.ts";
import { lineOf } from "../model/values.ts";
import { icon } from "../parts/icons.ts";
import { isFields, parsed } from "../parts/kinds.ts";
import { sessionLink, withJobsDecoded, znodeLink } from "../parts/names.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { RowSelection } from "../parts/row-selection.ts";
import { table, tableStyles } from "../parts/table.ts";
import { ageOf, bytesOf, countOf, numberOf } from "../parts/wording.ts";
import "../views/queue-view.ts";

const unfilteredMax = 10;
const columnsMax = 8;
const pauseMs = 2_000;
const ordersMax = 100;
/** By folder, the order that the user has chosen, so that Back finds it again. */
const orders: Map<string, ChildOrder> = new Map();

type FieldTexts = ReadonlyMap<string, string>;

export class ChildrenView extends PageElement {
  static override properties = reactive("path");
  static override styles = [
    tableStyles,
    css`
      td.mono {
        max-width: min(24rem, 40vw);
        overflow: hidden;
        text-overflow: ellipsis;
      }
      th button.plain {
        font: inherit;
        text-decoration: none;
      }
      th .icon {
        width: 0.875rem;
        rotate: 90deg;
        opacity: 0.35;
      }
      th[aria-sort],
      th[aria-sort] .icon {
        color: var(--text);
        opacity: 1;
      }
      th[aria-sort="ascending"] .icon {
        rotate: -90deg;
      }
      td.pick {
        width: 0;
        padding: 0;
        user-select: none;
      }
      .pick + * {
        padding-inline-start: 0;
      }
      .pick label {
        display: flex;
        padding: var(--s2) var(--s3);
      }
      .pick input {
        flex: none;
        width: 1rem;
        min-height: 1.5rem;
        margin: 0;
        scroll-margin-block-end: 7rem;
      }
      tbody tr:has(:checked) {
        background: var(--selected);
      }
      /* Below the table, so that no row moves when it appears. */
      .selection {
        position: sticky;
        inset-block-end: 0;
        padding: var(--s2) var(--s3);
        border-color: var(--accent);
        box-shadow: var(--float);
        font-size: var(--small);
      }
      .selection b {
        flex: auto;
      }
    `,
  ];

  declare path: string;

  #order: ChildOrder = { by: "name", isDescending: false };
  #source: ChildTable | undefined;
  #unlisten = (): void => {};
  readonly #selection = new RowSelection(() => this.requestUpdate());
  readonly #pager: Pager<ChildCursor> = new Pager(() => this.#poll.hurry());
  readonly #poll: Poll<ChildrenPage> = new Poll(this, () => this.#fetchRows(), pauseMs);

  override connectedCallback(): void {
    super.connectedCallback();
    this.#order = orders.get(this.path) ?? this.#order;
    this.#unlisten = this.model.changes.listen(({ kind, path }) => {
      if (kind === "resync") return this.#source?.touch(null);
      if (path === "/" || parentOf(path) !== this.path) return;
      this.#source?.touch(nameOf(path));
      if (kind === "deleted") this.#selection.names.delete(nameOf(path));
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#unlisten();
  }

  override updated(): void {
    if (this.#poll.value?.queue) this.emit("queue");
  }

  async #fetchRows(): Promise<ChildrenPage> {
    this.#source ??= new ChildTable(this.model.copse, this.path);
    const [source, { filter }] = [this.#source, this.#pager];
    const page = await this.#pager.read(
      (start) => source.read(this.#order, filter, start),
      ({ children }) => children.length === 0,
    );
    // A folder that has crossed `sortedMax` has another order, so it was read from its start.
    if (typeof this.#pager.start === (page.sorted === null ? "number" : "string"))
      this.#pager.rewind();
    // The watch misses deletions while it rests.
    if (page.sorted !== null && filter === "" && this.#selection.names.size > 0) {
      const names = new Set(page.sorted.names);
      this.#selection.set(
        [...this.#selection.names].filter((name) => !names.has(name)),
        false,
      );
    }
    return page;
  }

  override render(): TemplateResult {
    return this.#poll.show("The children are shown as soon as they can be listed.", (page) => {
      const { queue, total, sorted } = page;
      const hasOthers = sorted === null ? total !== queue?.size : page.children.length > 0;
      const isListed =
        queue === null || hasOthers || this.#pager.filter !== "" || this.#pager.start !== undefined;
      return html`${queue === null ? nothing : html`<h3>Queue</h3><copse-queue .queue=${queue}></copse-queue>`}
        ${isListed ? this.#children(page) : nothing}`;
    });
  }

  #children(page: ChildrenPage): TemplateResult {
    const { children, total, next, sorted } = page;
    const hasFilter = total > unfilteredMax || this.#pager.filter !== "";
    return html`<div class="row apart"><h3>Children</h3>${hasFilter ? this.#pager.field("Filter children by name") : nothing}</div>
      ${sorted === null ? html`<p class="empty">This folder is too large to sort: it has over ${numberOf(sortedMax)} children. Names are listed character by character, so 10 precedes 2.</p>` : nothing}
      ${sorted?.unread ? html`<p class="empty">Not sorted, and listed last: ${countOf(sorted.unread, "value")} (over 1 KiB, binary or not readable).</p>` : nothing}
      ${page.isBehind ? html`<p class="empty">The folder changes faster than it is sorted, so new children may be missing for up to a minute.</p>` : nothing}
      ${children.length === 0 ? html`<p class="empty">${total > 0 && this.#pager.filter === "" ? "Your identity may not see these children." : "No children to show."}</p>` : html`<div @keydown=${this.#key}>${this.#table(page)}</div>`}
      ${this.#pager.buttons(next)}${this.#selectionBar(page)}`;
  }

  #table({ children, sorted }: ChildrenPage): TemplateResult {
    const order = sorted?.order;
    // The sorted column stays, whatever the values on this page have in common.
    const isByValue = order?.by === "value" && order.key === undefined;
    const records = children.map(({ value }) => fieldTextsOf(value ?? ""));
    const usual = isByValue ? [] : usualKeysOf(records);
    const keys = [...new Set([...usual, ...(order?.key === undefined ? [] : [order.key])])];
    const fits = records.map(
      (record) => !!record?.size && [...record.keys()].every((key) => usual.includes(key)),
    );
    const hasValues = fits.includes(false);
    const names = children.map(({ name }) => name);
    const hasOwners = children.some(({ stat }) => stat.ephemeralOwner !== null);
    const maySelect = !this.model.copse.isReadOnly && !`${this.path}/`.startsWith("/copse/");
    const row = ({ name, stat, value }: ChildRow, at: number): TemplateResult => {
      const { ephemeralOwner: owner, dataLength, mtime } = stat;
      const cells = keys.map((key) => textOf(records[at]?.get(key) ?? ""));
      if (hasValues && (fits[at] || dataLength === 0)) cells.push("");
      else if (hasValues) cells.push(value === null ? bytesOf(dataLength) : previewOf(value));
      return html`<tr>
        ${maySelect ? this.#selection.cell(names, at) : nothing}
        <td>${znodeLink(joinPath(this.path, name), withJobsDecoded(name))}</td>
        ${cells.map((cell) => html`<td class="mono">${cell}</td>`)}
        <td>${mtime === 0 ? "" : `${ageOf(mtime)} ago`}</td>
        ${hasOwners ? html`<td>${owner === null ? "" : sessionLink(this.model, owner)}</td>` : nothing}
      </tr>`;
    };
    const heads = [
      ...(maySelect ? [this.#selection.headCell(names)] : []),
      this.#head("Name", { by: "name" }, order),
      ...keys.map((key) => this.#head(key, { by: "value", key }, order)),
      ...(hasValues ? [this.#head("Value", { by: "value" }, order)] : []),
      this.#head("Changed", { by: "time" }, order),
      ...(hasOwners ? ["Owner"] : []),
    ];
    return table(
      "Children",
      heads,
      repeat(children, ({ name }) => name, row),
    );
  }

  /** @param shown the order of the rows, which follows a click only when they have arrived */
  #head(title: string, column: Pick<ChildOrder, "by" | "key">, shown?: ChildOrder): TemplateResult {
    if (shown === undefined) return html`<th>${title}</th>`;
    const isOwn = ({ by, key }: ChildOrder): boolean => by === column.by && key === column.key;
    const sort = (): void =>
      this.#sort({
        ...column,
        isDescending: isOwn(this.#order) ? !this.#order.isDescending : column.by === "time",
      });
    const direction = shown.isDescending ? "descending" : "ascending";
    return html`<th aria-sort=${isOwn(shown) ? direction : nothing}><button class="plain" @click=${sort}>${title}${icon("next")}</button></th>`;
  }

  #sort(order: ChildOrder): void {
    if (orders.size >= ordersMax) orders.clear();
    orders.set(this.path, order);
    this.#order = order;
    this.#pager.rewind();
  }

  #selectionBar({ sorted }: ChildrenPage): Markup {
    const { names } = this.#selection;
    if (names.size === 0) return nothing;
    const all = sorted?.names ?? [];
    return html`<div class="row card selection"><b role="status">${numberOf(names.size)} selected</b>
      ${all.every((name) => names.has(name)) ? nothing : html`<button class="quiet" @click=${() => this.#selection.set(all, true)}>Select all ${numberOf(all.length)}</button>`}
      <button class="quiet" @click=${() => this.#selection.set(names, false)}>Clear</button>
      <button class="danger" ?disabled=${this.isOff} @click=${this.#delete}>Delete selected …</button></div>`;
  }

  #key({ key }: KeyboardEvent): void {
    const { names } = this.#selection;
    if (key === "Escape") this.#selection.set(names, false);
    else if (key === "Delete" && names.size > 0 && !this.isOff) this.#delete();
  }

  #delete(): void {
    const { names } = this.#selection;
    const onDeleted = (): void => {
      this.#selection.set(names, false);
      this.#sort({ ...this.#order });
    };
    const paths = [...names].map((name) => joinPath(this.path, name));
    this.emit("delete", { paths, onDeleted } satisfies ChildSelection);
  }
}

/** The keys that most values have, unless they are too many for columns. */
function usualKeysOf(records: readonly (FieldTexts | null)[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const key of records.flatMap((record) => [...(record?.keys() ?? [])]))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  const usual = [...counts.keys()].filter((key) => counts.get(key)! > records.length / 2);
  return usual.length > columnsMax ? [] : usual;
}

/** In one line, the keys of an object are easier to read than its JSON. */
function previewOf(value: string): string {
  const fields = parsed(value);
  if (isFields(fields) && typeof fields["url"] === "string") return fields["url"];
  return isFields(fields) ? `{ ${Object.keys(fields).join(", ")} }` : lineOf(value);
}

/** A string keeps its quotes if it would look like another value without them. */
function textOf(json: string): string {
  const value = parsed(json);
  const isPlain =
    typeof value === "string" &&
    value !== "" &&
    lineOf(value) === value &&
    parsed(value) === undefined;
  return isPlain ? value : json;
}

customElements.define("copse-children", ChildrenView);
