/**
 * Adds and removes the keys of a form, where the schema allows that. The validator judges the
 * name of a new key, as it judges every draft.
 */

import { entriesOf, nodeAt } from "@copse/analysis/json-text";
import { html, nothing } from "lit";
import { icon } from "../parts/icons.ts";
import { isFields } from "../parts/kinds.ts";
import type { Markup } from "../parts/page-element.ts";
import { type FormField, type FormState, idOf, isFixed, mayChange } from "./form-field.ts";
import { type FieldShape, numberIn, shapeOf } from "./shapes.ts";

const blanks: ReadonlyMap<string, string> = new Map([
  ["string", '""'],
  ["number", "0"],
  ["boolean", "false"],
  ["object", "{}"],
  ["array", "[]"],
]);

/** The JSON that a new key or item begins with. Undefined if the schema names no type. */
export function blankOf({ keywords, choices, type = "" }: FieldShape): string | undefined {
  if ("default" in keywords) return JSON.stringify(keywords["default"]);
  return choices?.[0]?.json ?? blanks.get(type === "integer" ? "number" : type);
}

export function mayRemove(
  form: FormState,
  { node, shape, parent, isRequired }: FormField,
): boolean {
  if (node === undefined || parent === null || !mayChange(form, shape)) return false;
  return !isRequired || form.schema === null || parent.node?.type === "array";
}

/** Removes a value, and the groups around it that existed only to hold it. */
export function erase(form: FormState, { place, node, parent, isDeclared }: FormField): void {
  if (node !== undefined && parent?.isDeclared && entriesOf(parent.node).size === 1) {
    const saved = nodeAt(form.baseRoot, parent.place);
    if (saved?.type === "null") return form.set(parent.place, "null");
    const isOptional = form.schema !== null && isDeclared && !parent.isRequired;
    if (saved === undefined || (isOptional && entriesOf(saved).size > 0))
      return erase(form, parent);
  }
  form.set(place, null);
}

export function mayAddKey(form: FormState, { node, shape }: FormField): boolean {
  const { additionalProperties, unevaluatedProperties, patternProperties } = shape.keywords;
  const isOpen =
    (additionalProperties ?? unevaluatedProperties) !== false || isFields(patternProperties);
  const hasRoom =
    entriesOf(node).size < (numberIn(shape, "maxProperties") ?? Number.POSITIVE_INFINITY);
  return mayChange(form, shape) && isOpen && hasRoom;
}

export function newKey(form: FormState, field: FormField): Markup {
  if (!mayAddKey(form, field)) return nothing;
  const { place, title, node, shape } = field;
  const id = idOf(place);
  const isOpen = form.adding === id;
  const blankFor = (schema: unknown): string | undefined =>
    form.schema === null ? undefined : blankOf(shapeOf(schema, form.schema));
  const blank = blankFor(shape.keywords["additionalProperties"]);
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    const inputs = event.target as HTMLFormElement;
    const input = inputs.querySelector("input")!;
    const key = input.value.trim();
    const declared = shape.properties.get(key);
    if (entriesOf(node).has(key)) input.setCustomValidity("This key exists already.");
    else if (isFixed(shapeOf(declared, form.schema)))
      input.setCustomValidity("This key is read-only.");
    if (!input.reportValidity()) return;
    form.set([...place, key], blankFor(declared) ?? blank ?? inputs.querySelector("select")!.value);
    form.adding = null;
    form.focusLater([...place, key]);
  };
  const types = html`<select aria-label="Type of the new key">${[...blanks].map(([type, json]) => html`<option value=${json}>${type}</option>`)}</select>`;
  const question = html`<form class="more" data-draft @submit=${add}>
    <input aria-label="Name of the new key" placeholder="Name" required pattern=".*\\S.*" autocomplete="off"
      autocapitalize="off" @input=${({ target }: Event) => (target as HTMLInputElement).setCustomValidity("")} />
    ${blank === undefined ? types : nothing}<button>Add</button>
  </form>`;
  return html`<div class="rest adder"><button id=${id} aria-expanded=${isOpen}
    @click=${() => (form.adding = isOpen ? null : id)}>${icon("plus")}New key<span class="unseen"> in ${title}</span></button>${isOpen ? question : nothing}</div>`;
}
