/**
 * A JSON value as a form, by its schema, by the types of its values, or as feature flags.
 *
 * Invariants:
 * - The text is the only state. Each control changes its own place in it, so keys that the form
 *   does not know stay.
 * - Showing a form changes nothing: a default of the schema is a hint, and is never written
 * unasked.
 * - A field keeps its own spelling only while the text is the one that was typed.
 */

import {
  entriesOf,
  type JsonNode,
  type JsonPlace,
  treeOf,
  withValue,
} from "@copse/analysis/json-text";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { parsed } from "../parts/kinds.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import type { DraftViolation } from "./draft-check.ts";
import { fieldStyles } from "./field-styles.ts";
import "./flag-trial.ts";
import { type FormState, idOf, typedIn } from "./form-field.ts";
import { listedFlags, newFlag } from "./form-flags.ts";
import { mayAddKey } from "./form-keys.ts";
import { fieldOf, fieldsMax } from "./form-layout.ts";
import { schemaLike, shapeOf, textIn } from "./shapes.ts";

export interface FormDraft {
  readonly text: string;
  readonly place: JsonPlace;
  /** For a number that became null: true if it is only unfinished. */
  readonly isEmptied: boolean | undefined;
}

export class FormView extends PageElement implements FormState {
  static override properties = reactive(
    "text",
    "base",
    "name",
    "schema",
    "hasFlags",
    "violation",
    "isLocked",
    "filter",
    "adding",
  );
  static override styles = fieldStyles;

  text = "";
  base = "";
  /** The title of a value that is one field. */
  name = "";
  schema: unknown = null;
  hasFlags = false;
  violation: DraftViolation | null = null;
  isLocked = false;
  filter = "";
  baseRoot: JsonNode | null = null;
  fields = 0;
  typing: string | null = null;
  adding: string | null = null;
  caret: FormState["caret"] = null;
  readonly multiline: Set<string> = new Set();
  readonly emptied: Set<string> = new Set();
  #drafted = "";

  protected override shouldUpdate(changed: PropertyValues): boolean {
    return changed.size > 0;
  }

  protected override willUpdate(): void {
    if (this.isLocked || this.text !== this.#drafted) this.typing = null;
  }

  /** A row can move when it gets its first value, and the browser then takes its focus away. */
  protected override update(changed: PropertyValues): void {
    const focused = this.shadowRoot!.activeElement as HTMLElement | null;
    super.update(changed);
    if (focused?.isConnected && this.shadowRoot!.activeElement === null)
      focused.focus({ preventScroll: true });
  }

  override render(): TemplateResult {
    this.baseRoot = treeOf(this.base);
    this.fields = 0;
    if (!this.shadowRoot!.activeElement) this.multiline.clear();
    const node = treeOf(this.text) ?? undefined;
    // A change of one field would replace the whole value.
    if (node === undefined && this.text !== "")
      return html`<p class="empty">This value is too large for a form. Change it in JSON.</p>`;
    const ofFlags = node === undefined ? { type: "object" } : null;
    const shape = shapeOf(
      this.schema ?? (this.hasFlags ? ofFlags : schemaLike(parsed(this.base))),
      this.schema,
    );
    const title = textIn(shape, "title") ?? this.name;
    const root = {
      place: [],
      title,
      node,
      shape,
      isRequired: true,
      isDeclared: false,
      parent: null,
    };
    const fields = fieldOf(this, root);
    const isList = this.hasFlags && (node?.type ?? shape.type) === "object";
    const flags = entriesOf(node);
    // The filter is outside of the fieldset, so that a reader can use it.
    return html`${
      isList
        ? html`<div class="row tools"><input type="search" aria-label="Filter flags" placeholder="Filter flags"
      .value=${live(this.filter)} @input=${(event: Event) => (this.filter = typedIn(event))} />
      ${mayAddKey(this, root) ? newFlag(this, node, shape) : nothing}</div>`
        : nothing
    }
    <fieldset class="card" ?disabled=${this.isLocked} @focusout=${this.#endTyping}>
      ${fields}
      ${this.fields > fieldsMax ? html`<p class="rest">The first ${fieldsMax} fields are shown. JSON has all.</p>` : nothing}
    </fieldset>
    ${
      isList && flags.size > 0
        ? html`<copse-flag-trial .text=${this.text} .isDraft=${this.text !== this.base}
      .names=${listedFlags(this, [...flags.keys()], flags)}></copse-flag-trial>`
        : nothing
    }`;
  }

  /** The review may have appeared in front of the field that is being changed. */
  override updated(changed: PropertyValues): void {
    if (changed.has("adding")) this.find(".adder input")?.focus();
    if (!changed.has("text") && !changed.has("violation")) return;
    if (this.caret !== null) {
      const { id, at } = this.caret;
      const field = this.shadowRoot!.getElementById(id) as HTMLTextAreaElement | null;
      field?.focus({ preventScroll: true });
      field?.setSelectionRange(at, at);
      this.caret = null;
    }
    const focused = this.shadowRoot!.activeElement;
    // A slider must not move under the finger.
    if (this.text !== this.base && focused?.matches(":not([type=range])"))
      focused.scrollIntoView({ block: "nearest" });
  }

  #endTyping(): void {
    this.typing = null;
  }

  set(place: JsonPlace, json: string | null, isEmptied?: boolean): void {
    const text = withValue(this.text, place, json);
    this.#drafted = text;
    this.emit("draft", { text, place, isEmptied } satisfies FormDraft);
  }

  /** Moves to a new flag, key or attribute that is typed but not added, and returns its text. */
  showUnadded(): string | undefined {
    const inputs = this.renderRoot.querySelectorAll<HTMLInputElement>("form input");
    const input = [...inputs].find(({ value }) => value.trim() !== "");
    input?.closest("details")?.setAttribute("open", "");
    input?.focus();
    return input?.value.trim();
  }

  focusLater(place: JsonPlace): void {
    const at = (own: JsonPlace): HTMLElement | null => this.shadowRoot!.getElementById(idOf(own));
    requestAnimationFrame(() => {
      if (this.shadowRoot!.activeElement === null)
        (at(place) ?? at(place.slice(0, -1)) ?? this.find("summary, button"))?.focus({
          preventScroll: true,
        });
    });
  }
}

customElements.define("copse-form", FormView);
