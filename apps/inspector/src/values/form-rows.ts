/** The frame of a field or a group: its title, notes, problem, and the button that removes it. */

import { type JsonPlace, nodeAt, pointerOf, sourceOf } from "@copse/analysis/json-text";
import { html, nothing, type TemplateResult } from "lit";
import { icon } from "../parts/icons.ts";
import type { Markup } from "../parts/page-element.ts";
import { type FormField, type FormState, idOf, isFlag } from "./form-field.ts";
import { erase, mayRemove } from "./form-keys.ts";
import { textIn } from "./shapes.ts";

export function rowOf(
  form: FormState,
  field: FormField,
  control: unknown,
  style = "",
  hint = "",
  more: unknown = nothing,
): TemplateResult {
  const { place, title, node, shape } = field;
  const id = idOf(place);
  const fallback =
    "default" in shape.keywords ? `, default ${JSON.stringify(shape.keywords["default"])}` : "";
  const absent = node === undefined ? `Not set${fallback}` : node.type === "null" ? "Is null" : "";
  const notes = [textIn(shape, "description"), hint, absent].filter(Boolean).join(" · ");
  return html`<div class="field ${style}">
    <div>
      <label for=${id}>${title}</label>
      ${isChanged(form, field) ? html`<span class="badge">not saved</span>` : nothing}
      <div id="${id}-notes">${notes === "" ? nothing : html`<p class="empty">${notes}</p>`}${problemAt(form, place)}</div>
    </div>
    <div class="control">${control}${removeButton(form, field)}</div>
    ${more}
  </div>`;
}

export function groupOf(
  form: FormState,
  field: FormField,
  content: TemplateResult,
): TemplateResult {
  const { place, title, shape } = field;
  const description = textIn(shape, "description");
  const notes = html`${description === undefined ? nothing : html`<p class="empty">${description}</p>`}${problemAt(form, place)}`;
  if (place.length === 0)
    return html`${
      description === undefined && form.violation?.pointer !== ""
        ? nothing
        : html`<div class="rest">${notes}</div>`
    }${content}`;
  return html`<div class="group" role="group" aria-label=${title}>
    <div class="field switched"><div><h3>${title}</h3>${notes}</div>${removeButton(form, field)}</div>
    <div class="members">${content}</div>
  </div>`;
}

export function problemAt(form: FormState, place: JsonPlace): Markup {
  if (form.violation?.pointer !== pointerOf(place)) return nothing;
  const { problem } = form.violation;
  return html`<p class="problem">${icon("bad")}${problem.charAt(0).toUpperCase()}${problem.slice(1)}</p>`;
}

export function removeButton(form: FormState, field: FormField): Markup {
  const { place, title } = field;
  if (!mayRemove(form, field)) return nothing;
  // After the first click of a double click, the next row's button is under the pointer.
  const remove = ({ detail }: MouseEvent): void => {
    if (detail > 1) return;
    erase(form, field);
    form.focusLater(place);
  };
  const verb = isFlag(form, field) ? "Delete" : "Remove";
  return html`<button class="quiet delete" title=${verb} @click=${remove}>${icon(verb === "Delete" ? "delete" : "close")}<span class="unseen">${verb} ${title}</span></button>`;
}

function isChanged(form: FormState, { place, node }: FormField): boolean {
  const before = nodeAt(form.baseRoot, place);
  return (before && sourceOf(form.base, before)) !== (node && sourceOf(form.text, node));
}
