/**
 * The checkboxes that select rows of a table: by click, with Shift, and by keyboard.
 *
 * Invariant: it holds names and not positions, so it survives sorting, paging and live changes.
 */
import { html, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { withJobsDecoded } from "./names.ts";

export class RowSelection {
  readonly names: Set<string> = new Set();
  /** The row at which a range begins. */
  #anchor = "";
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  set(names: Iterable<string>, isSelected: boolean): void {
    for (const name of names)
      if (isSelected) this.names.add(name);
      else this.names.delete(name);
    this.#changed();
  }

  headCell(shown: readonly string[]): TemplateResult {
    const count = shown.filter((name) => this.names.has(name)).length;
    const isAll = count === shown.length;
    return html`<td class="pick"><label><input type="checkbox" aria-label="Select this page" .checked=${live(isAll)}
      .indeterminate=${live(count > 0 && !isAll)} @click=${() => this.set(shown, !isAll)} /></label></td>`;
  }

  cell(shown: readonly string[], at: number): TemplateResult {
    const name = shown[at]!;
    const onClick = ({ shiftKey }: MouseEvent): void => {
      const from = shiftKey && shown.includes(this.#anchor) ? shown.indexOf(this.#anchor) : at;
      this.#anchor = name;
      this.set(shown.slice(Math.min(from, at), Math.max(from, at) + 1), !this.names.has(name));
    };
    const onKey = (event: KeyboardEvent): void => {
      const to = { ArrowDown: at + 1, ArrowUp: at - 1 }[event.key] ?? -1;
      const next = shown[to];
      if (next === undefined) return;
      event.preventDefault();
      (event.target as Element).closest("tbody")!.querySelectorAll("input")[to]!.focus();
      if (!event.shiftKey) return;
      if (!this.names.has(name) || !shown.includes(this.#anchor)) this.#anchor = name;
      const from = shown.indexOf(this.#anchor);
      const isBack = Math.abs(to - from) < Math.abs(at - from);
      this.set(isBack ? [name] : [name, next], !isBack);
    };
    return html`<td class="pick"><label><input type="checkbox" aria-label="Select ${withJobsDecoded(name)}"
      .checked=${live(this.names.has(name))} @click=${onClick} @keydown=${onKey} /></label></td>`;
  }
}
