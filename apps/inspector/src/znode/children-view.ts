/**
 * The first children of a znode as a table, with a column for each JSON key if all have the same.
 */
import type { Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { Poll } from "../model/poll.ts";
import { findQueue, type QueueRow } from "../model/queues.ts";
import { sessionHash, znodeHash } from "../model/route.ts";
import { lineOf } from "../model/values.ts";
import { controls } from "../parts/shared-styles.ts";
import { ageOf, bytesOf, numberOf } from "../parts/wording.ts";
import "../views/queue-view.ts";

const childrenMax = 100;
const columnsMax = 8;
const valueBytesMax = 1_024;
const pauseMs = 2_000;

interface ChildRow {
  readonly name: string;
  readonly stat: Stat;
  /** Null if it is too long, binary, or may not be read. */
  readonly value: string | null;
}

interface ChildRows {
  readonly children: readonly ChildRow[];
  readonly total: number;
  readonly queue: QueueRow | null;
}

export class ChildrenView extends LitElement {
  static override properties = { model: { attribute: false }, path: { attribute: false } };
  static override styles = [
    controls,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: var(--s2);
      }
      h3 {
        font-size: var(--small);
        font-weight: 600;
        color: var(--muted);
      }
      td {
        max-width: 24rem;
        overflow: hidden;
        text-overflow: ellipsis;
      }
    `,
  ];

  declare model: Model;
  declare path: string;

  readonly #poll: Poll<ChildRows> = new Poll(this, () => this.#fetchRows(), pauseMs);

  async #fetchRows(): Promise<ChildRows> {
    const { path, model } = this;
    const { copse } = model;
    const { children, stat } = await copse.childrenWithStats(path, { limit: childrenMax });
    const names = children.map(({ name }) => name);
    const queue = await findQueue(copse, path, names);
    if (queue !== null) return { children: [], total: stat.numChildren, queue };
    const short = names.filter((_, at) => children[at]!.stat.dataLength <= valueBytesMax);
    const ops = short.map((name) => ({ op: "get", path: joinPath(path, name) }) as const);
    const read = ops.length === 0 ? [] : await copse.read(ops);
    const values = new Map(
      read.map((znode, at) => [short[at], znode instanceof Error ? null : znode.data]),
    );
    return {
      children: children.map((child) => ({ ...child, value: values.get(child.name) ?? null })),
      total: stat.numChildren,
      queue,
    };
  }

  override render(): TemplateResult {
    const { value, problem } = this.#poll;
    if (value === null)
      return html`<p class="empty">${problem === null ? "Waiting for the server …" : problem}</p>`;
    const { children, total, queue } = value;
    if (queue !== null)
      return html`<h3>Queue</h3><copse-queue .model=${this.model} .queue=${queue}></copse-queue>`;
    if (children.length === 0) return html``;
    const records = recordsOf(children);
    return html`<h3>Children</h3>
      <div class="scrolls" tabindex="0" role="region" aria-label="Children">
        <table>${records === null ? this.#plain(children) : this.#recordTable(children, records)}</table>
      </div>
      ${total > children.length ? html`<p class="empty">The first ${numberOf(children.length)} of ${numberOf(total)}.</p>` : nothing}`;
  }

  #plain(children: readonly ChildRow[]): TemplateResult {
    return html`<thead>
        <tr>${["Name", "Value", "Changed", "Owner"].map((head) => html`<th>${head}</th>`)}</tr>
      </thead>
      <tbody>
        ${children.map(({ name, stat, value }) => {
          const { ephemeralOwner: owner, dataLength, mtime } = stat;
          return html`<tr>
            <td class="mono">${this.#link(name)}</td>
            <td class="mono">${value === null ? (dataLength === 0 ? "" : bytesOf(dataLength)) : lineOf(value)}</td>
            <td>${ageOf(mtime)} ago</td>
            <td>${owner === null ? "" : html`<a href=${sessionHash(owner)} title=${owner}>${this.model.clients.of(owner)}</a>`}</td>
          </tr>`;
        })}
      </tbody>`;
  }

  #recordTable(children: readonly ChildRow[], records: readonly JsonObject[]): TemplateResult {
    const keys = Object.keys(records[0]!);
    return html`<thead>
        <tr>${["Name", ...keys].map((head) => html`<th>${head}</th>`)}</tr>
      </thead>
      <tbody>
        ${children.map(
          ({ name }, at) => html`<tr>
            <td class="mono">${this.#link(name)}</td>
            ${keys.map((key) => html`<td class="mono">${textOf(records[at]![key])}</td>`)}
          </tr>`,
        )}
      </tbody>`;
  }

  #link(name: string): TemplateResult {
    return html`<a href=${znodeHash(joinPath(this.path, name))}>${name}</a>`;
  }
}

type JsonObject = Readonly<Record<string, unknown>>;

function recordsOf(children: readonly ChildRow[]): readonly JsonObject[] | null {
  const records: JsonObject[] = [];
  let keys = "";
  for (const { value } of children) {
    const record = objectOf(value);
    if (record === null) return null;
    const own = Object.keys(record);
    const sorted = own.sort().join("\n");
    if (own.length === 0 || own.length > columnsMax || (keys !== "" && sorted !== keys))
      return null;
    keys = sorted;
    records.push(record);
  }
  return records;
}

function objectOf(value: string | null): JsonObject | null {
  if (value === null || !/^\s*\{/.test(value)) return null;
  try {
    return JSON.parse(value) as JsonObject;
  } catch {
    return null;
  }
}

function textOf(value: unknown): string {
  return typeof value === "string" ? lineOf(value) : JSON.stringify(value);
}

customElements.define("copse-children", ChildrenView);
