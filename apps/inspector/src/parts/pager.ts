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

  /** Reads the present page or, if its rows are gone, the nearest page before it that has rows. */
  async read<Page>(
    load: (start: Cursor | undefined) => Promise<Page>,
    isEmpty: (page: Page) => boolean,
  ): Promise<Page> {
    for (;;) {
      const starts = this.#starts;
      const page = await load(this.start);
      // The user may have turned the page meanwhile.
      if (starts.length === 0 || starts !== this.#starts || !isEmpty(page)) return page;
      this.#starts = starts.slice(0, -1);
    }
  }

  /** For rows that the page has already, and whose cursor is their position. */
  keepWithin(this: Pager<number>, count: number): void {
    this.#starts = this.#starts.filter((start) => start < count);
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
