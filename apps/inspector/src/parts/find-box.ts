/** The box in the header. A text that begins with a slash is a path, any other a search. */
import { joinPath, nameOf, parentOf } from "@copse/client/path";
import { css, html, LitElement, type PropertyValues, type TemplateResult } from "lit";
import { before } from "../model/child-list.ts";
import type { Model } from "../model/model.ts";
import { searchHash, znodeHash } from "../model/route.ts";
import { controls } from "./shared-styles.ts";

const offeredMax = 20;

export class FindBox extends LitElement {
  static override properties = { model: { attribute: false }, text: { attribute: false } };
  static override styles = [
    controls,
    css`
      label {
        display: flex;
        gap: var(--s2);
        align-items: center;
        font-size: var(--small);
        color: var(--muted);
        white-space: nowrap;
      }
      input {
        flex: 1;
        min-width: 0;
      }
    `,
  ];

  declare model: Model;
  declare text: string;
  #offered: readonly string[] = [];

  override render(): TemplateResult {
    return html`<form role="search" @submit=${(event: SubmitEvent) => this.#go(event)}>
      <label title="Press / to type here">Find or go to<input
          name="wanted"
          placeholder="a name, or a path from /"
          spellcheck="false"
          autocomplete="off"
          list="offered"
          @input=${(event: InputEvent) => void this.#complete((event.target as HTMLInputElement).value)}
      /></label>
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

  #go(event: SubmitEvent): void {
    event.preventDefault();
    const wanted = this.#input.value.trim();
    if (wanted === "") return;
    location.hash = wanted.startsWith("/")
      ? znodeHash(wanted.length > 1 ? wanted.replace(/\/+$/, "") : wanted)
      : searchHash(wanted);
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
