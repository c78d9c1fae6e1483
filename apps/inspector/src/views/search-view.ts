/** The search in all names and values. Each request checks a limited number of znodes. */

import { searchValues, type ValueMatch } from "@copse/analysis/diagnosis";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { findPaths, includesText } from "../model/finding.ts";
import { findLandmarks } from "../model/landmarks.ts";
import { znodeHash } from "../model/route.ts";
import { spelledOut } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { sentence } from "../parts/sentence.ts";
import { countOf, numberOf } from "../parts/wording.ts";

const shownMax = 1_000;
/** The hub’s limit (SPEC.md, I6). */
const textUnitsMax = 256;

type SearchState =
  | { readonly kind: "idle" }
  | { readonly kind: "running" }
  | { readonly kind: "done" }
  | { readonly kind: "stopped" }
  | { readonly kind: "failed"; readonly why: string };

export class SearchView extends PageElement {
  static override properties = reactive("text", "state", "looked");
  static override styles = [
    css`
      ul {
        font: var(--code) / 2 var(--mono);
        overflow-wrap: anywhere;
      }
      .matches li {
        padding: var(--s2) var(--s4);
        line-height: 1.6;
      }
      .matches li + li {
        border-block-start: 1px solid var(--line);
      }
      .card {
        flex: none;
      }
      mark {
        background: var(--selected);
        color: inherit;
      }
    `,
  ];

  /** A new text begins a search. */
  text: string = "";
  state: SearchState = { kind: "idle" };
  looked: number = 0;
  #paths: string[] = [];
  #values: { matches: ValueMatch[]; looked: number; state: SearchState } = {
    matches: [],
    looked: 0,
    state: this.state,
  };
  #flags: TemplateResult[] = [];
  #run: AbortController | null = null;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#run?.abort();
  }

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("text") && this.text !== "") this.begin();
  }

  override render(): TemplateResult {
    const hasNames = this.#paths.length > 0;
    if (this.text.length > textUnitsMax)
      return html`<div class="view"><h2>Search</h2>${notice("bad", `Search for at most ${textUnitsMax} characters.`)}</div>`;
    return html`<div class="view" @keydown=${this.#key}>
      <div class="row apart"><h2>Search</h2>${this.#button()}</div>
      ${this.#flags.length === 0 ? nothing : html`<h3>Flags</h3><ul aria-label="Flags">${this.#flags}</ul>`}
      ${hasNames ? this.#names() : nothing}
      ${this.text === "" ? nothing : this.#matches()}
      ${hasNames ? nothing : this.#names()}
    </div>`;
  }

  /** Moves to the first hit. */
  override focus(): void {
    this.find("a")?.focus();
  }

  #key(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const hits = [...this.renderRoot.querySelectorAll("a")];
    const at = hits.indexOf(event.target as HTMLAnchorElement);
    if (step === undefined || at < 0) return;
    event.preventDefault();
    if (at + step < 0) this.emit("box");
    else hits[at + step]?.focus();
  }

  #names(): TemplateResult {
    const { text } = this;
    const opener = text.startsWith("/")
      ? html`<p><a href=${znodeHash(text)}>Open ${text} as a path</a></p>`
      : nothing;
    const rows = this.#paths.map((path) => html`<li>${this.#link(path)}</li>`);
    return html`${text === "" ? nothing : html`<h3>Names</h3>`}
      ${this.#summary(this.state, rows.length, this.looked, "path")}
      ${rows.length === 0 ? nothing : html`<ul aria-label="Found">${rows}</ul>`}${opener}`;
  }

  #matches(): TemplateResult {
    const { matches, looked, state } = this.#values;
    const rows = matches.map(
      ({ path, line, text }) =>
        html`<li><a href=${znodeHash(path)}>${spelledOut(path)}</a> <span class="empty">line ${line}</span><p>${this.#marked(text, 0)}</p></li>`,
    );
    return html`<h3>Values</h3>
      ${this.#summary(state, matches.length, looked, "value")}
      ${rows.length === 0 ? nothing : html`<ul class="card matches" aria-label="Values">${rows}</ul>`}`;
  }

  #button(): Markup {
    if (this.text === "") return nothing;
    return this.state.kind === "running" || this.#values.state.kind === "running"
      ? html`<div class="row"><button @click=${() => this.#stop()}>Stop</button></div>`
      : html`<div class="row"><button @click=${() => this.begin()}>Search again</button></div>`;
  }

  #summary(
    state: SearchState,
    count: number,
    looked: number,
    noun: "path" | "value",
  ): TemplateResult {
    const found = `${countOf(count, noun)} found in ${countOf(looked, "znode")}`;
    switch (state.kind) {
      case "idle":
        return html`<p class="empty">Type part of a name or a value in the box above to search the whole tree. Case is ignored.</p>`;
      case "running":
        return html`<p class="empty" role="status">${found} so far …</p>`;
      case "stopped":
        return notice(
          "note",
          `${found}. ${count >= shownMax ? `The first ${numberOf(shownMax)} are shown: type more to narrow the search.` : "Stopped before the end."}`,
        );
      case "done":
        if (noun === "path" && count === 0)
          return html`<p class="empty" role="status">No name contains that text.</p>`;
        return html`<p class="empty" role="status">${found}${noun === "value" ? " that you may read" : ""}.</p>`;
      case "failed":
        return notice("bad", state.why);
    }
  }

  #link(path: string): TemplateResult {
    const shown = spelledOut(path);
    return html`<a href=${znodeHash(path)}>${this.#marked(shown, this.text.includes("/") ? 0 : shown.lastIndexOf("/") + 1)}</a>`;
  }

  #marked(text: string, from: number): TemplateResult | string {
    const at = text.toLowerCase().indexOf(this.text.toLowerCase(), from);
    const end = at + this.text.length;
    return at < 0
      ? text
      : html`${text.slice(0, at)}<mark>${text.slice(at, end)}</mark>${text.slice(end)}`;
  }

  begin(): void {
    this.#run?.abort();
    if (this.text.length > textUnitsMax) return;
    this.#run = new AbortController();
    this.#paths = [];
    this.looked = 0;
    this.#flags = [];
    this.state = { kind: "running" };
    this.#values = { matches: [], looked: 0, state: this.state };
    void this.#search(this.text, this.#run.signal);
    void this.#searchValues(this.text, this.#run.signal).then(() => this.requestUpdate());
  }

  #stop(): void {
    this.#run?.abort();
    for (const part of [this, this.#values])
      if (part.state.kind === "running") part.state = { kind: "stopped" };
    this.requestUpdate();
  }

  async #searchValues(contains: string, signal: AbortSignal): Promise<void> {
    const values = this.#values;
    try {
      for await (const { matches, looked } of searchValues(this.model.copse, "/", contains)) {
        if (signal.aborted) return;
        values.matches.push(...matches.slice(0, shownMax - values.matches.length));
        values.looked += looked;
        if (values.matches.length >= shownMax) break;
        this.requestUpdate();
      }
      values.state = { kind: values.matches.length < shownMax ? "done" : "stopped" };
    } catch (error) {
      if (!signal.aborted) values.state = { kind: "failed", why: sentence(error) };
    }
  }

  async #search(contains: string, signal: AbortSignal): Promise<void> {
    try {
      const landmarks = await findLandmarks(this.model, []);
      if (signal.aborted) return;
      this.#flags = landmarks
        .flatMap(({ path, flags = [] }) =>
          flags
            .filter((name) => includesText(name, contains))
            .map(
              (text) =>
                html`<li><a href="${znodeHash(path)}?${new URLSearchParams({ text })}">${text}</a> in ${path}</li>`,
            ),
        )
        .slice(0, shownMax);
      for await (const page of findPaths(this.model, contains)) {
        if (signal.aborted) return;
        this.#paths.push(...page.paths.slice(0, shownMax - this.#paths.length));
        this.looked += page.looked;
        if (this.#paths.length >= shownMax) break;
      }
      this.state = { kind: this.#paths.length < shownMax ? "done" : "stopped" };
    } catch (error) {
      if (!signal.aborted) this.state = { kind: "failed", why: sentence(error) };
    }
  }
}

customElements.define("copse-search", SearchView);
