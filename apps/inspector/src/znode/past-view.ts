/** A subtree as it was at a chosen time. */

import { endOfSecond, isFuture, reachOf, shortestBelow } from "@copse/analysis/moments";
import { isCopseError } from "@copse/client";
import { asOf, history, type PastZnode } from "@copse/client/history";
import { nameOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { isHistoryOn } from "../changes/history-policy.ts";
import { lineOf } from "../model/values.ts";
import { pretty } from "../parts/data-forms.ts";
import { notice, waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { countOf, numberOf, timeOf } from "../parts/wording.ts";

const shownMax = 1_000;
/** Each znode is read on its own. */
const readMax = 5_000;
const offeredMs = 3_600_000;

interface Past {
  readonly at: number;
  readonly znodes: readonly (readonly [string, PastZnode])[];
}

export class PastView extends PageElement {
  static override properties = reactive("path", "past", "isLoading");
  static override styles = [
    css`
      label {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s2);
        align-items: center;
        font-size: var(--small);
      }
      li {
        border-block-end: 1px solid var(--line);
        padding: var(--s1) 0;
      }
      ul {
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
      }
    `,
  ];

  declare path: string;
  past: Past | null = null;
  isLoading: boolean = false;
  #run: AbortController | null = null;
  readonly #offered: string = localOf(new Date(Date.now() - offeredMs));

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#run?.abort();
  }

  override render(): TemplateResult {
    return html`<form class="row" @submit=${(event: SubmitEvent) => void this.#loadPast(event)}>
        <label>Show the subtree as it was at<input name="at" type="datetime-local" step="1" required value=${this.#offered} /></label>
        <button class="primary" ?disabled=${this.isLoading}>Look back</button>
      </form>
      ${this.feedbackNotice}
      ${this.isLoading ? waiting : this.#found()}`;
  }

  #found(): Markup {
    const { past } = this;
    if (past === null) return nothing;
    const { at, znodes } = past;
    if (znodes.length === 0) return notice("note", `There was no such znode at ${timeOf(at)}.`);
    const depth = this.path === "/" ? 0 : this.path.split("/").length - 1;
    return html`${notice("note", `${countOf(znodes.length, "znode")} as of ${timeOf(at)}. This is the past: it can't be edited.`)}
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
    this.feedback = null;
    this.isLoading = true;
    try {
      const found = await this.#read(at, run.signal);
      if (run.signal.aborted) return;
      const znodes = [...found].sort(([one], [other]) => (inOrder(one) < inOrder(other) ? -1 : 1));
      this.past = { at: at.getTime(), znodes };
    } catch (error) {
      if (!run.signal.aborted) this.fail(error);
    }
    if (!run.signal.aborted) this.isLoading = false;
  }

  async #read(at: Date, signal: AbortSignal): Promise<ReadonlyMap<string, PastZnode>> {
    const { model, path } = this;
    const count = await model.copse.count(path, { signal });
    if (count > readMax)
      throw `There are ${numberOf(count)} znodes below ${path}. Look back at a part with at most ${numberOf(readMax)}.`;
    const { copse } = model;
    const { time, policy } = await history(copse, path, { scope: "tree", limit: 1, data: false });
    if (isFuture(at, time)) throw "This time is in the future.";
    if (!(await isHistoryOn(copse, policy)))
      throw `No history is kept for ${path}. An admin can turn it on under Versions.`;
    return asOf(copse, path, endOfSecond(at), { scope: "tree", signal }).catch(
      async (error: unknown) => {
        if (!isCopseError(error, "NO_HISTORY")) throw error;
        const reach = await reachOf(copse, path, at, time);
        const child = await shortestBelow(copse, path);
        throw `The history${child === null ? "" : ` of ${child}`} does not reach back that far. It begins at ${timeOf(+reach)}.`;
      },
    );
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
