/** The changes of a znode. Data is loaded only for a comparison. */
import type { Stat } from "@copse/client";
import { type HistoryChange, history, type PastZnode, restore } from "@copse/client/history";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { comparisonOf, comparisonStyles, type Side } from "../parts/comparison.ts";
import { sentence } from "../parts/sentence.ts";
import { controls } from "../parts/shared-styles.ts";
import { spanOf, timeOf } from "../parts/wording.ts";

const listedMax = 200;

/** After a change, or before the oldest one. */
interface PastState {
  /** The last zxid with this state. */
  readonly zxid: number;
  readonly change: HistoryChange;
  readonly side: "was" | "is";
}

type HistoryResult =
  | { readonly kind: "loading" }
  | { readonly kind: "failed"; readonly problem: string }
  | { readonly kind: "off" }
  | { readonly kind: "on"; readonly states: readonly PastState[]; readonly now: number };

export class HistoryView extends LitElement {
  static override properties = {
    model: { attribute: false },
    path: { attribute: false },
    stat: { attribute: false },
    found: { state: true },
    left: { state: true },
    right: { state: true },
    texts: { state: true },
    feedback: { state: true },
  };
  static override styles = [
    controls,
    comparisonStyles,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: var(--s4);
      }
      section {
        display: flex;
        flex-direction: column;
        gap: var(--s2);
        min-width: 0;
      }
      select {
        flex: 1;
        min-width: 0;
      }
      tr[aria-selected="true"] td {
        background: var(--raised);
      }
    `,
  ];

  declare model: Model;
  declare path: string;
  /** Null without a znode. A new stat reloads the list. */
  declare stat: Stat | null;
  declare found: HistoryResult;
  declare left: number;
  declare right: number;
  declare texts: readonly [string, string] | null;
  declare feedback: { readonly text: string; readonly isBad: boolean } | null;
  #loaded = "";

  constructor() {
    super();
    this.found = { kind: "loading" };
    this.left = 1;
    this.right = 0;
    this.texts = null;
    this.feedback = null;
  }

  override willUpdate(): void {
    const { path, stat } = this;
    const wanted = `${path} ${stat?.czxid}.${stat?.version}.${stat?.aversion}`;
    if (wanted === this.#loaded) return;
    if (!this.#loaded.startsWith(`${path} `)) {
      this.found = { kind: "loading" };
      this.feedback = null;
    }
    this.#loaded = wanted;
    void this.#load(wanted);
  }

  async #load(wanted: string): Promise<void> {
    const found = await this.#find();
    if (wanted !== this.#loaded) return;
    this.found = found;
    this.#compare(1, 0);
  }

  async #find(): Promise<HistoryResult> {
    try {
      const options = { data: false, limit: listedMax };
      const { changes, policy, time } = await history(this.model.copse, this.path, options);
      if (policy === null && changes.length === 0) return { kind: "off" };
      const states: PastState[] = changes.map((change) => ({
        zxid: change.zxid,
        change,
        side: "is",
      }));
      const oldest = changes.at(-1);
      if (oldest !== undefined) states.push({ zxid: oldest.zxid - 1, change: oldest, side: "was" });
      return { kind: "on", states, now: time };
    } catch (error) {
      return { kind: "failed", problem: sentence(error) };
    }
  }

  override render(): TemplateResult {
    const { found, feedback } = this;
    const notice =
      feedback === null
        ? nothing
        : html`<p class="notice ${feedback.isBad ? "bad" : ""}" role=${feedback.isBad ? "alert" : "status"}>${feedback.text}</p>`;
    switch (found.kind) {
      case "loading":
        return html`<p class="empty">Waiting for the server …</p>`;
      case "failed":
        return html`<p class="notice bad" role="alert">${found.problem}</p>`;
      case "off":
        return this.stat === null
          ? html``
          : html`${notice}
              <p class="empty">This znode has no history. With a history you see who changed it and can restore earlier versions.</p>
              <div class="row"><button class="primary" ?disabled=${this.#isOff} @click=${() => this.#turnOn()}>Keep the history of this znode and all below it</button></div>`;
      case "on":
        return found.states.length === 0
          ? html`${notice}<p class="empty">Nothing has changed since the history was turned on.</p>`
          : html`${notice} ${this.#list(found.states, found.now)} ${this.#comparison(found.states)}`;
    }
  }

  #list(states: readonly PastState[], now: number): TemplateResult {
    const hasReasons = states.some(({ change }) => change.why);
    return html`<div class="scrolls" tabindex="0" role="region" aria-label="History">
      <table>
        <thead>
          <tr>
            <th>Version</th>
            <th>Age</th>
            <th>By</th>
            ${hasReasons ? html`<th>Reason</th>` : nothing}
            <td></td>
          </tr>
        </thead>
        <tbody>
          ${states.slice(0, -1).map(({ change }, at) => {
            const { time, by, why } = change;
            return html`<tr aria-selected=${this.right === at && this.left === at + 1}>
              <td>${wordOf(change)}</td>
              <td title=${timeOf(time)}>${spanOf(now - time)}</td>
              <td title=${by.identities.join(", ")}>${by.identities[0] ?? by.name ?? "anonymous"}</td>
              ${hasReasons ? html`<td>${why ?? ""}</td>` : nothing}
              <td><button @click=${() => this.#compare(at + 1, at)}>Show</button></td>
            </tr>`;
          })}
        </tbody>
      </table>
    </div>`;
  }

  #comparison(states: readonly PastState[]): TemplateResult {
    const { left, right, texts } = this;
    if (texts === null) return html`<p class="empty">Waiting for the server …</p>`;
    const side = (at: number, name: string, choose: (at: number) => void): Side => ({
      text: texts[name === "Before" ? 0 : 1],
      label: `${name}: ${titleOf(states[at]!)}`,
      head: html`<div class="row">
        <select aria-label=${name} @change=${(event: Event) => choose(Number((event.target as HTMLSelectElement).value))}>
          ${states.map((state, place) => html`<option value=${place} ?selected=${place === at}>${name}: ${titleOf(state)}</option>`)}
        </select>
        <button ?disabled=${at === 0 || this.#isOff} @click=${() => this.#restore(states[at]!)}>Restore this</button>
      </div>`,
    });
    return comparisonOf(
      side(left, "Before", (at) => this.#compare(at, right)),
      side(right, "After", (at) => this.#compare(left, at)),
    );
  }

  get #isOff(): boolean {
    return this.model.connection !== "connected" || this.model.copse.isReadOnly;
  }

  #compare(left: number, right: number): void {
    const { found } = this;
    if (found.kind !== "on" || found.states.length === 0) return;
    this.left = left;
    this.right = right;
    void this.#fetch(found.states[left]!, found.states[right]!);
  }

  async #fetch(before: PastState, after: PastState): Promise<void> {
    const loaded = this.#loaded;
    const { left, right } = this;
    try {
      const texts = [await this.#textOf(before), await this.#textOf(after)] as const;
      if (loaded === this.#loaded && left === this.left && right === this.right) this.texts = texts;
    } catch (error) {
      this.feedback = { text: sentence(error), isBad: true };
    }
  }

  async #textOf({ change: { zxid }, side }: PastState): Promise<string> {
    const options = { since: zxid - 1, until: zxid };
    const { changes } = await history(this.model.copse, this.path, options);
    return textOf(changes[0]?.[side] ?? null);
  }

  async #restore(state: PastState): Promise<void> {
    await this.#do(`Restored: ${titleOf(state)}.`, () =>
      restore(this.model.copse, this.path, state.zxid, { why: `restored ${titleOf(state)}` }),
    );
  }

  async #turnOn(): Promise<void> {
    const policy = this.path === "/" ? "/copse/history" : `/copse/history${this.path}`;
    await this.#do("The history is on.", async () => {
      await this.model.copse.create(policy, "{}", { parents: true });
      this.found = await this.#find();
    });
  }

  async #do(done: string, change: () => Promise<unknown>): Promise<void> {
    try {
      await change();
      this.feedback = { text: done, isBad: false };
    } catch (error) {
      this.feedback = { text: sentence(error), isBad: true };
    }
  }
}

function wordOf({ was, is }: HistoryChange): string {
  if (is === null) return "deleted";
  if (was === null) return `${is.version}, created`;
  return is.version === was.version ? `${is.version}, access` : String(is.version);
}

function titleOf({ change, side }: PastState): string {
  const { [side]: znode, time } = change;
  if (znode === null) return side === "was" ? "no znode" : `deleted at ${timeOf(time)}`;
  return `version ${side === "was" ? znode.version : wordOf(change)}`;
}

function textOf(znode: PastZnode | null): string {
  if (znode === null) return "";
  if (znode.forgotten === true) return "(forgotten)";
  return znode.data ?? (znode.data64 === undefined ? "" : `base64 ${znode.data64}`);
}

customElements.define("copse-history", HistoryView);
