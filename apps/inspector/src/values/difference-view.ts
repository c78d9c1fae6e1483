/** Shows the difference between two texts: in words, or line by line. */

import { byteOrderMarkChanges, type Difference, differencesOf } from "@copse/analysis/differences";
import { type Hunk, hunksOf } from "@copse/analysis/hunks";
import { type CSSResult, css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { pretty } from "../parts/data-forms.ts";
import { jsonUnitsMax } from "../parts/kinds.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { type MarkedSides, markedSides } from "./marked-text.ts";

const differencesMax = 50;
const linesMax = 300;
/** Each click adds this many lines. */
const moreLines = 5_000;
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
  mark {
    border-block-end: 2px solid;
    background: none;
    color: inherit;
    font-weight: 700;
  }
  .one {
    display: inline-block;
    margin-inline-end: var(--s2);
  }
`;

function inWords(
  { place, was, is }: Difference,
  sides: MarkedSides = markedSides(was ?? "", is ?? "", false),
): TemplateResult {
  const name = place === "" ? nothing : html`<b>${place}</b>: `;
  if (was === null) return html`${name}added <ins>${sides.is}</ins>`;
  if (is === null) return html`${name}removed <del>${sides.was}</del>`;
  return html`${name}<del>${sides.was}</del> → <ins>${sides.is}</ins>`;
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
  static override properties = reactive("was", "is", "byLines", "openings");
  static override styles = [
    wordStyles,
    css`
      :host {
        gap: var(--s2);
        font-size: var(--small);
      }
      button {
        align-self: flex-start;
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
        min-height: 1.65em;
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
  /** How often the user has asked for what was left out. */
  openings = 0;
  #isShortened = false;

  /** A comparison is too slow for each change of the model. */
  protected override shouldUpdate(changed: PropertyValues): boolean {
    return changed.size > 0;
  }

  override render(): TemplateResult {
    this.#isShortened = false;
    const difference = this.#difference();
    const open = (): void => {
      this.openings++;
      this.find("ul, pre")?.focus();
    };
    return html`${difference}${this.#isShortened ? html`<button class="plain" @click=${open}>Open the shortened text</button>` : nothing}`;
  }

  #marked(was?: string | null, is?: string | null): MarkedSides {
    const sides = markedSides(was ?? "", is ?? "", this.openings > 0);
    this.#isShortened ||= sides.isShortened;
    return sides;
  }

  #difference(): TemplateResult {
    if (this.was === this.is) return html`<p class="empty">There is no difference.</p>`;
    const found = differencesOf(this.was, this.is);
    if (found?.length === 0) return html`<p>Only the layout or the order of keys differs.</p>`;
    if (found === null || this.byLines || found.length > differencesMax) return this.#lines();
    return html`<ul tabindex="-1" aria-label="Difference">${found.map((one) => html`<li>${inWords(one, this.#marked(one.was, one.is))}</li>`)}</ul>`;
  }

  #lines(): TemplateResult {
    const lines = linesOf(this.was);
    const hunks = hunksOf(lines, linesOf(this.is));
    const rows: TemplateResult[] = [];
    let [done, left] = [0, 0];
    const add = (row: () => TemplateResult): unknown =>
      rows.length < linesMax + this.openings * moreLines ? rows.push(row()) : left++;
    const keep = (to: number): void => {
      for (; done < to; done++)
        add(() => html`<span>${this.#marked(lines[done], lines[done]).is}</span>`);
    };
    const skip = (to: number): void => {
      if (to - done < 2) return;
      add(() => html`<i>… ${numberOf(to - done)} equal lines</i>`);
      done = to;
    };
    const change = ({ from, to, lines: fresh }: Hunk): void => {
      const pairs: MarkedSides[] = [];
      const pair = (at: number): MarkedSides =>
        (pairs[at] ??= this.#marked(from + at < to ? lines[from + at] : null, fresh[at]));
      for (let at = 0; at < to - from; at++) add(() => html`<del>${pair(at).was}</del>`);
      for (const at of fresh.keys()) add(() => html`<ins>${pair(at).is}</ins>`);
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
    this.#isShortened ||= left > 0;
    return html`${byteOrderMarkChanges(this.was, this.is).map((one) => html`<p>${inWords(one)}</p>`)}
      <pre tabindex="0" role="group" aria-label="Difference">${rows}</pre>
      ${left === 0 ? nothing : html`<p class="empty">${countOf(left, "more line")} are not shown.</p>`}`;
  }
}

customElements.define("copse-difference", DifferenceView);
