/** A subtree as it was at a chosen time. */
import { asOf, type PastZnode } from "@copse/client/history";
import { nameOf } from "@copse/client/path";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { lineOf } from "../model/values.ts";
import { pretty } from "../parts/data-forms.ts";
import { sentence } from "../parts/sentence.ts";
import { controls } from "../parts/shared-styles.ts";
import { countOf, numberOf, timeOf } from "../parts/wording.ts";

const shownMax = 1_000;
/** Each znode is read on its own. */
const readMax = 5_000;
const offeredMs = 3_600_000;

interface Past {
  readonly at: number;
  readonly znodes: readonly (readonly [string, PastZnode])[];
}

export class PastView extends LitElement {
  static override properties = {
    model: { attribute: false },
    path: { attribute: false },
    past: { state: true },
    isLoading: { state: true },
    problem: { state: true },
  };
  static override styles = [
    controls,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: var(--s4);
      }
      label {
        display: flex;
        gap: var(--s2);
        align-items: center;
        font-size: var(--small);
      }
      li {
        border-block-end: 1px solid var(--line);
        padding: var(--s1) 0;
      }
      ul {
        margin: 0;
        padding: 0;
        list-style: none;
        font: var(--small) / 1.6 var(--mono);
      }
      summary {
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
        cursor: pointer;
      }
      .value {
        color: var(--muted);
      }
      pre {
        margin: var(--s2) 0;
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
    `,
  ];

  declare model: Model;
  declare path: string;
  declare past: Past | null;
  declare isLoading: boolean;
  declare problem: string | null;
  #run: AbortController | null = null;
  readonly #offered: string = localOf(new Date(Date.now() - offeredMs));

  constructor() {
    super();
    this.past = null;
    this.isLoading = false;
    this.problem = null;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#run?.abort();
  }

  override render(): TemplateResult {
    return html`<form class="row" @submit=${(event: SubmitEvent) => void this.#loadPast(event)}>
        <label>Show the subtree as it was at<input name="at" type="datetime-local" step="1" required value=${this.#offered} /></label>
        <button class="primary" ?disabled=${this.isLoading}>Look back</button>
      </form>
      ${this.problem === null ? nothing : html`<p class="notice bad" role="alert">${this.problem}</p>`}
      ${this.isLoading ? html`<p class="empty" role="status">Waiting for the server …</p>` : this.#found()}`;
  }

  #found(): TemplateResult | typeof nothing {
    const { past } = this;
    if (past === null) return nothing;
    const { at, znodes } = past;
    if (znodes.length === 0)
      return html`<p class="notice" role="status">There was no such znode at ${timeOf(at)}.</p>`;
    const depth = this.path === "/" ? 0 : this.path.split("/").length - 1;
    return html`<p class="notice" role="status">${countOf(znodes.length, "znode")} as of ${timeOf(at)}. This is the past: it can't be edited.</p>
      <ul aria-label="Znodes of the past">
        ${znodes.slice(0, shownMax).map(([path, znode]) => {
          const level = path === "/" ? 0 : path.split("/").length - 1 - depth;
          return html`<li .style=${`padding-inline-start: ${level * 16}px`}>${rowOf(level === 0 ? path : nameOf(path), znode)}</li>`;
        })}
      </ul>
      ${znodes.length > shownMax ? html`<p class="empty">The first ${numberOf(shownMax)} are shown.</p>` : nothing}`;
  }

  async #loadPast(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const at = new Date(String(new FormData(event.target as HTMLFormElement).get("at")));
    this.#run?.abort();
    const run = new AbortController();
    this.#run = run;
    this.past = null;
    this.problem = null;
    this.isLoading = true;
    try {
      const found = await this.#read(at, run.signal);
      if (run.signal.aborted) return;
      const znodes = [...found].sort(([one], [other]) => (inOrder(one) < inOrder(other) ? -1 : 1));
      this.past = { at: at.getTime(), znodes };
    } catch (error) {
      if (!run.signal.aborted) this.problem = sentence(error);
    }
    if (!run.signal.aborted) this.isLoading = false;
  }

  async #read(at: Date, signal: AbortSignal): Promise<ReadonlyMap<string, PastZnode>> {
    const { model, path } = this;
    const count = await model.copse.count(path, { signal });
    if (count > readMax)
      throw `There are ${numberOf(count)} znodes below ${path}. Look back at a part with at most ${numberOf(readMax)}.`;
    return asOf(model.copse, path, at, { scope: "tree", signal });
  }
}

function rowOf(name: string, { data, data64, forgotten }: PastZnode): TemplateResult {
  const text = forgotten === true ? "(forgotten)" : (data ?? data64 ?? "");
  if (text === "") return html`${name}`;
  return html`<details>
    <summary>${name} <span class="value">${lineOf(text.slice(0, 256))}</span></summary>
    <pre>${pretty(text)}</pre>
  </details>`;
}

/** Sorts a znode directly before its children. */
function inOrder(path: string): string {
  return path.replaceAll("/", "\0");
}

/** The browser's input has no time zone. */
function localOf(time: Date): string {
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

customElements.define("copse-past", PastView);
