/** The box in the header. It opens the path of a znode, and searches for any other text. */

import { isCopseError } from "@copse/client";
import { joinPath, nameOf, parentOf } from "@copse/client/path";
import { css, html, type PropertyValues, type TemplateResult } from "lit";
import { before } from "../model/child-rows.ts";
import { searchHash, znodeHash } from "../model/route.ts";
import { icon } from "./icons.ts";
import { PageElement, reactive } from "./page-element.ts";

const offeredMax = 20;
const existsMsMax = 2_000;

export class FindBox extends PageElement {
  static override properties = reactive("text");
  static override styles = css`
    form {
      position: relative;
    }
    .icon {
      position: absolute;
      inset: 0 0.625rem;
      margin-block: auto;
      color: var(--muted);
    }
    input {
      width: 100%;
      padding-inline-start: 2.125rem;
      background: var(--ground);
    }
  `;

  text = "";
  /** True while the results for `text` are shown below. */
  hasHits = false;
  #offered: readonly string[] = [];

  override render(): TemplateResult {
    return html`<form role="search" @submit=${(event: SubmitEvent) => void this.#go(event)}>
      ${icon("search")}<input
          name="wanted"
          aria-label="Find or go to"
          title="Press / to type here"
          placeholder="Find text or /path"
          autocapitalize="off"
          spellcheck="false"
          autocomplete="off"
          list="offered"
          @keydown=${this.#key}
          @input=${(event: InputEvent) => void this.#complete((event.target as HTMLInputElement).value)}
      />
      <datalist id="offered">${this.#offered.map((path) => html`<option value=${path}></option>`)}</datalist>
    </form>`;
  }

  /** Other updates do not replace what is typed. */
  override updated(changed: PropertyValues): void {
    if (changed.has("text")) this.#input.value = this.text;
  }

  override focus(): void {
    this.#input.focus();
    this.#input.select();
  }

  get #input(): HTMLInputElement {
    return this.renderRoot.querySelector("input")!;
  }

  #key(event: KeyboardEvent): void {
    if (event.key !== "ArrowDown" || !this.hasHits || this.#input.value.trim() !== this.text)
      return;
    event.preventDefault();
    this.emit("hits");
  }

  async #go(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const wanted = this.#input.value.trim();
    if (wanted === "") return;
    const path = wanted.replace(/(?<=.)\/+$/, "");
    // Whoever enters the path that is open already wants to know where it is used.
    const isPath =
      wanted.startsWith("/") && location.hash !== znodeHash(path) && (await this.#mayExist(path));
    if (!isPath && this.hasHits && wanted === this.text) this.emit("again");
    else location.hash = isPath ? znodeHash(path) : searchHash(wanted);
  }

  #mayExist(path: string): Promise<boolean> {
    return this.model.copse.exists(path, { timeoutMs: existsMsMax }).then(
      (stat) => stat !== null,
      (error: unknown) => path === "/" || isCopseError(error, "TIMEOUT"),
    );
  }

  async #complete(typed: string): Promise<void> {
    if (!typed.startsWith("/")) return;
    const parent = parentOf(typed);
    const prefix = nameOf(typed);
    const { children } = await this.model.copse
      .children(parent, { after: before(prefix), limit: offeredMax })
      .catch(() => ({ children: [] }));
    this.#offered = children
      .filter((name) => name.startsWith(prefix))
      .map((name) => joinPath(parent, name));
    this.requestUpdate();
  }
}

customElements.define("copse-find", FindBox);

declare global {
  interface HTMLElementTagNameMap {
    "copse-find": FindBox;
  }
}
