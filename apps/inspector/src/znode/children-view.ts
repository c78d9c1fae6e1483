/**
 * A page of a znode's children, with a column for each JSON key if all have the same.
 */

import type { Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { childPage } from "../model/finding.ts";
import { Poll } from "../model/poll.ts";
import { findQueue, type QueueRow } from "../model/queues.ts";
import { lineOf } from "../model/values.ts";
import { isFields, parsed } from "../parts/kinds.ts";
import { sessionLink, znodeLink } from "../parts/names.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { table, tableStyles } from "../parts/table.ts";
import { ageOf, bytesOf } from "../parts/wording.ts";
import { fieldTextsOf } from "../values/json-text.ts";
import "../views/queue-view.ts";

const childrenMax = 50;
const unfilteredMax = 10;
const columnsMax = 8;
const valueBytesMax = 1_024;
const pauseMs = 2_000;

type FieldTexts = ReadonlyMap<string, string>;

interface ChildRow {
  readonly name: string;
  readonly stat: Stat;
  /** Null if it is too long, binary, or may not be read. */
  readonly value: string | null;
}

interface ChildrenPage {
  readonly children: readonly ChildRow[];
  readonly total: number;
  readonly next?: string | undefined;
  readonly queue: QueueRow | null;
}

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
    `,
  ];

  declare path: string;

  readonly #pager: Pager<string> = new Pager(() => this.#poll.hurry());
  readonly #poll: Poll<ChildrenPage> = new Poll(this, () => this.#fetchRows(), pauseMs);

  async #fetchRows(): Promise<ChildrenPage> {
    const { path, model } = this;
    const { copse } = model;
    const { filter, start } = this.#pager;
    const { children, total, next } = await childPage(copse, path, filter, start, childrenMax);
    const names = children.map(({ name }) => name);
    const queue = await findQueue(copse, path, names);
    if (queue !== null) return { children: [], total, queue };
    const short = names.filter((_, at) => children[at]!.stat.dataLength <= valueBytesMax);
    const ops = short.map((name) => ({ op: "get", path: joinPath(path, name) }) as const);
    const read = ops.length === 0 ? [] : await copse.read(ops);
    const values = new Map(
      read.map((znode, at) => [short[at], znode instanceof Error ? null : znode.data]),
    );
    return {
      children: children.map((child) => ({ ...child, value: values.get(child.name) ?? null })),
      total,
      next,
      queue,
    };
  }

  override render(): TemplateResult {
    return this.#poll.show("The children are shown as soon as they can be listed.", (found) => {
      const { children, total, queue, next } = found;
      if (queue !== null) return html`<h3>Queue</h3><copse-queue .queue=${queue}></copse-queue>`;
      const hasFilter = total > unfilteredMax || this.#pager.filter !== "";
      const records = recordsOf(children);
      return html`<div class="row apart"><h3>Children</h3>${hasFilter ? this.#pager.field("Filter children by name") : nothing}</div>
        ${children.length === 0 ? html`<p class="empty">No children to show.</p>` : records === null ? this.#plain(children) : this.#recordTable(children, records)}
        ${this.#pager.buttons(next)}`;
    });
  }

  #plain(children: readonly ChildRow[]): TemplateResult {
    const hasOwners = children.some(({ stat }) => stat.ephemeralOwner !== null);
    const row = ({ name, stat, value }: ChildRow): TemplateResult => {
      const { ephemeralOwner: owner, dataLength, mtime } = stat;
      return html`<tr>
        <td>${this.#link(name)}</td>
        <td class="mono">${value === null ? (dataLength === 0 ? "" : bytesOf(dataLength)) : previewOf(value)}</td>
        <td>${mtime === 0 ? "" : `${ageOf(mtime)} ago`}</td>
        ${
          hasOwners
            ? html`<td>${owner === null ? "" : sessionLink(this.model, owner)}</td>`
            : nothing
        }
      </tr>`;
    };
    const heads = ["Name", "Value", "Changed", ...(hasOwners ? ["Owner"] : [])];
    return table(
      "Children",
      heads,
      repeat(children, ({ name }) => name, row),
    );
  }

  #recordTable(children: readonly ChildRow[], records: readonly FieldTexts[]): TemplateResult {
    const keys = [...records[0]!.keys()];
    const row = ({ name }: ChildRow, at: number): TemplateResult =>
      html`<tr><td>${this.#link(name)}</td>${keys.map((key) => html`<td class="mono">${textOf(records[at]!.get(key)!)}</td>`)}</tr>`;
    return table(
      "Children",
      ["Name", ...keys],
      repeat(children, ({ name }) => name, row),
    );
  }

  #link(name: string): TemplateResult {
    return znodeLink(joinPath(this.path, name), name);
  }
}

function recordsOf(children: readonly ChildRow[]): readonly FieldTexts[] | null {
  const records: FieldTexts[] = [];
  let keys = "";
  for (const { value } of children) {
    const record = fieldTextsOf(value ?? "");
    if (record === null) return null;
    const own = [...record.keys()];
    const sorted = own.sort().join("\n");
    if (own.length === 0 || own.length > columnsMax || (keys !== "" && sorted !== keys))
      return null;
    keys = sorted;
    records.push(record);
  }
  return records;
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
