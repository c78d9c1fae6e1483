/** The history of the whole tree by txn. */
import { isCopseError } from "@copse/client";
import { type HistoryChange, history, undo } from "@copse/client/history";
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { Poll } from "../model/poll.ts";
import { znodeHash } from "../model/route.ts";
import { sentence } from "../parts/sentence.ts";
import { controls } from "../parts/shared-styles.ts";
import { timeOf } from "../parts/wording.ts";

const listedMax = 500;
const namedMax = 5;

type Txns = readonly (readonly HistoryChange[])[];
type TxnsResult = Txns | "searching";

export class TxnsView extends LitElement {
  static override properties = {
    model: { attribute: false },
    text: { attribute: false },
    feedback: { state: true },
    found: { state: true },
  };
  static override styles = [
    controls,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: var(--s4);
      }
      td a {
        display: block;
      }
    `,
  ];

  declare model: Model;
  /** Lowercase. */
  declare text: string;
  declare feedback: string | null;
  /** Null if there was no search for this text. */
  declare found: TxnsResult | null;
  readonly #poll: Poll<Txns> = new Poll(this, async () => {
    const options = { scope: "tree", data: false, limit: listedMax } as const;
    return txnsOf((await history(this.model.copse, "/", options)).changes);
  });
  #search: AbortController | null = null;
  #isWhole = true;

  constructor() {
    super();
    this.text = "";
    this.feedback = null;
    this.found = null;
  }

  override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has("text")) return;
    this.#search?.abort();
    this.found = null;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#search?.abort();
  }

  override render(): TemplateResult {
    const { value, problem } = this.#poll;
    if (problem !== null) return html`<p class="notice bad" role="alert">${problem}</p>`;
    if (value === null) return html`<p class="empty">Waiting for the server …</p>`;
    const wanted =
      this.found === null || this.found === "searching"
        ? value.filter((txn) => txn.some((change) => this.#isWanted(change)))
        : this.found;
    return html`${this.feedback === null ? nothing : html`<p class="notice" role="status">${this.feedback}</p>`}
      ${
        wanted.length === 0
          ? html`<p class="empty">${value.length === 0 ? "No history is kept yet. Turn it on in the History tab of a znode." : "No change fits the filter."}</p>`
          : this.#table(wanted)
      }
      ${this.text === "" ? nothing : this.#more()}`;
  }

  /** The list has only the latest changes, without data. */
  #more(): TemplateResult {
    if (this.found === "searching") return html`<p class="empty" role="status">Searching …</p>`;
    return this.found === null
      ? html`<p><button @click=${() => this.#searchAll()}>Search older changes and values</button></p>`
      : html`<p class="empty" role="status">These are ${this.#isWhole ? "all" : `the newest ${listedMax}`} changes with “${this.text}” in their path, author, reason or value.</p>`;
  }

  async #searchAll(): Promise<void> {
    const run = new AbortController();
    this.#search = run;
    this.found = "searching";
    const options = { scope: "tree", data: false, limit: listedMax, signal: run.signal } as const;
    try {
      const wanted = { ...options, contains: this.text };
      const { changes, after } = await history(this.model.copse, "/", wanted);
      if (run.signal.aborted) return;
      this.#isWhole = after === undefined;
      this.found = txnsOf(changes);
    } catch (error) {
      if (run.signal.aborted) return;
      this.found = null;
      this.feedback = sentence(error);
    }
  }

  #isWanted({ path, by, why = "" }: HistoryChange): boolean {
    return [path, why, by.name ?? "", ...by.identities].some((word) =>
      word.toLowerCase().includes(this.text),
    );
  }

  #table(txns: Txns): TemplateResult {
    const isOff = this.model.connection !== "connected" || this.model.copse.isReadOnly;
    return html`<div class="scrolls" tabindex="0" role="region" aria-label="History by txn">
      <table>
        <thead>
          <tr>
            <th>Time</th>
            <th>By</th>
            <th>Reason</th>
            <th>Znodes</th>
            <td></td>
          </tr>
        </thead>
        <tbody>
          ${txns.map((txn) => {
            const { zxid, time, by, why = "" } = txn[0]!;
            return html`<tr>
              <td class="mono" title="zxid ${zxid}">${timeOf(time)}</td>
              <td title=${by.identities.join(", ")}>${by.identities[0] ?? by.name ?? "anonymous"}</td>
              <td>${why}</td>
              <td class="mono">
                ${txn.slice(0, namedMax).map(({ path }) => html`<a href=${znodeHash(path, "history")}>${path}</a>`)}
                ${txn.length > namedMax ? html`and ${txn.length - namedMax} more` : nothing}
              </td>
              <td><button ?disabled=${isOff} @click=${() => this.#undo(zxid)}>Undo</button></td>
            </tr>`;
          })}
        </tbody>
      </table>
    </div>`;
  }

  async #undo(zxid: number): Promise<void> {
    try {
      const { znodes } = await undo(this.model.copse, zxid, { why: `undid ${zxid}` });
      this.feedback = `Undone: ${znodes} ${znodes === 1 ? "znode has" : "znodes have"} been reverted.`;
    } catch (error) {
      this.feedback = isCopseError(error, "BAD_VERSION")
        ? `Not undone: ${error.path} has changed since. Restore it in its history.`
        : sentence(error);
    }
  }
}

function txnsOf(changes: readonly HistoryChange[]): Txns {
  const txns: HistoryChange[][] = [];
  for (const change of changes) {
    const newest = txns.at(-1);
    if (newest?.[0]?.zxid === change.zxid) newest.push(change);
    else txns.push([change]);
  }
  return txns;
}

customElements.define("copse-txns", TxnsView);
