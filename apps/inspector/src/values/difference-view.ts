/** Shows the difference between two texts: in words, or line by line. */
import { type CSSResult, css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { pretty } from "../parts/data-forms.ts";
import { jsonUnitsMax } from "../parts/kinds.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { type Difference, differencesOf, excerpt, firstDifference } from "./differences.ts";
import { type Hunk, hunksOf } from "./hunks.ts";

const differencesMax = 50;
const linesMax = 300;
const lineUnitsMax = 400;
const contextLines = 2;

/** A line through the old value would hide what differs in "de-DE" and "de_DE". */
export const wordStyles: CSSResult = css`
  del,
  ins {
    padding: 1px 0.375rem;
    border-radius: 0.25rem;
    font: var(--code) / 1.7 var(--mono);
    text-decoration: none;
    white-space: pre-wrap;
    box-decoration-break: clone;
  }
  del {
    background: var(--flash-deleted);
  }
  ins {
    background: var(--flash-created);
  }
  .one {
    display: inline-block;
    margin-inline-end: var(--s2);
  }
`;

export function inWords({ place, was, is }: Difference): TemplateResult {
  const name = place === "" ? nothing : html`<b>${place}</b>: `;
  if (was === null) return html`${name}added <ins>${is}</ins>`;
  if (is === null) return html`${name}removed <del>${was}</del>`;
  return html`${name}<del>${was}</del> → <ins>${is}</ins>`;
}

function linesOf(text: string): readonly string[] {
  return text === "" ? [] : (text.length > jsonUnitsMax ? text : pretty(text)).split("\n");
}

/** One line for a row of a list. */
export function summaryOf(was: string, is: string): TemplateResult {
  const found = differencesOf(was, is);
  if (found === null) {
    const hunks = hunksOf(linesOf(was), linesOf(is));
    const added = hunks.reduce((sum, { lines }) => sum + lines.length, 0);
    const removed = hunks.reduce((sum, { from, to }) => sum + to - from, 0);
    return html`${countOf(added, "line")} added, ${numberOf(removed)} removed`;
  }
  const [first, second, ...others] = found;
  if (first === undefined) return html`Only the layout changed`;
  return html`<span class="one">${inWords(first)}</span> ${
    second &&
    html`<span
    class="one">${inWords(second)}</span>`
  }${others.length === 0 ? "" : ` and ${numberOf(others.length)} more`}`;
}

export class DifferenceView extends PageElement {
  static override properties = reactive("was", "is", "byLines");
  static override styles = [
    wordStyles,
    css`
      :host {
        gap: var(--s2);
        font-size: var(--small);
      }
      li {
        padding-block: 2px;
        overflow-wrap: anywhere;
      }
      b {
        font-weight: 600;
      }
      pre {
        max-height: 20rem;
        padding: var(--s1) 0;
        border-radius: var(--radius);
      }
      pre > * {
        display: block;
        padding: 0 var(--s2) 0 1.5rem;
        border-radius: 0;
      }
      pre > ::before {
        display: inline-block;
        width: 1rem;
        margin-inline-start: -1rem;
      }
      pre > del::before {
        content: "−";
      }
      pre > ins::before {
        content: "+";
      }
      pre > i {
        color: var(--muted);
      }
    `,
  ];

  was = "";
  is = "";
  /** Shows lines even if words would do. */
  byLines = false;

  /** A comparison is too slow for each change of the model. */
  protected override shouldUpdate(changed: PropertyValues): boolean {
    return changed.size > 0;
  }

  override render(): TemplateResult {
    if (this.was === this.is) return html`<p class="empty">There is no difference.</p>`;
    const found = differencesOf(this.was, this.is);
    if (found?.length === 0) return html`<p>Only the layout or the order of keys differs.</p>`;
    if (found === null || this.byLines || found.length > differencesMax) return this.#lines();
    return html`<ul aria-label="Difference">${found.map((one) => html`<li>${inWords(one)}</li>`)}</ul>`;
  }

  #lines(): TemplateResult {
    const lines = linesOf(this.was);
    const hunks = hunksOf(lines, linesOf(this.is));
    const rows: TemplateResult[] = [];
    let [done, left] = [0, 0];
    const add = (row: () => TemplateResult): unknown =>
      rows.length < linesMax ? rows.push(row()) : left++;
    const shown = (line: string, at = 0): string => excerpt(line, at, lineUnitsMax) || " ";
    const keep = (to: number): void => {
      for (; done < to; done++) add(() => html`<span>${shown(lines[done]!)}</span>`);
    };
    const skip = (to: number): void => {
      if (to - done < 2) return;
      add(() => html`<i>… ${numberOf(to - done)} equal lines</i>`);
      done = to;
    };
    const change = ({ from, to, lines: fresh }: Hunk): void => {
      const column = (at: number): number =>
        firstDifference(from + at < to ? lines[from + at]! : null, fresh[at] ?? null);
      for (let at = 0; at < to - from; at++)
        add(() => html`<del>${shown(lines[from + at]!, column(at))}</del>`);
      for (const [at, line] of fresh.entries())
        add(() => html`<ins>${shown(line, column(at))}</ins>`);
      done = to;
    };
    for (const [at, hunk] of hunks.entries()) {
      skip(hunk.from - contextLines);
      keep(hunk.from);
      change(hunk);
      keep(Math.min(done + contextLines, hunks[at + 1]?.from ?? lines.length));
    }
    skip(lines.length);
    keep(lines.length);
    return html`<pre tabindex="0" role="group" aria-label="Difference">${rows}</pre>
      ${left === 0 ? nothing : html`<p class="empty">${countOf(left, "more line")} are not shown.</p>`}`;
  }
}

customElements.define("copse-difference", DifferenceView);
