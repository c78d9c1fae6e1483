/** The filter and the page of a table whose rows the hub sends page by page. */
import { html, nothing } from "lit";
import type { Markup } from "./page-element.ts";

export class Pager<Cursor> {
  filter = "";
  #starts: Cursor[] = [];
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get start(): Cursor | undefined {
    return this.#starts.at(-1);
  }

  rewind(): void {
    this.#turn([]);
  }

  field(label: string): Markup {
    const onInput = ({ target }: Event): void => {
      this.filter = (target as HTMLInputElement).value.trim();
      this.#turn([]);
    };
    return html`<input type="search" aria-label=${label} placeholder=${label} @input=${onInput} />`;
  }

  buttons(next: Cursor | undefined): Markup {
    const starts = this.#starts;
    if (starts.length === 0 && next === undefined) return nothing;
    return html`<div class="row">
      <button ?disabled=${starts.length === 0} @click=${() => this.#turn(starts.slice(0, -1))}>Previous</button>
      <span class="empty" role="status">Page ${starts.length + 1}</span>
      <button ?disabled=${next === undefined} @click=${() => next !== this.start && this.#turn([...starts, next!])}>Next</button>
    </div>`;
  }

  #turn(starts: Cursor[]): void {
    this.#starts = starts;
    this.#changed();
  }
}
