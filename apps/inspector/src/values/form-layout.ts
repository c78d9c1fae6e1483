/** Chooses the control for each value, and lays out the members of objects and lists. */

import { entriesOf, type JsonNode, nodeAt, sourceOf } from "@copse/analysis/json-text";
import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { icon } from "../parts/icons.ts";
import { flagKindOf, isFields } from "../parts/kinds.ts";
import type { Markup } from "../parts/page-element.ts";
import { choiceOf, isEmptiedNumber, numberInput, stringInput, switchOf } from "./form-controls.ts";
import { childOf, type FormField, type FormState, idOf, isFixed, valueAt } from "./form-field.ts";
import { flagOf, listedFlags, shareButton } from "./form-flags.ts";
import { blankOf, newKey } from "./form-keys.ts";
import { groupOf, removeButton, rowOf } from "./form-rows.ts";
import { shortened } from "./marked-text.ts";
import { boundsOf, shapeOf } from "./shapes.ts";

export const fieldsMax = 500;
const depthMax = 6;
const unshownMax = 20;

export function fieldOf(form: FormState, field: FormField): Markup {
  if (++form.fields > fieldsMax) return nothing;
  const { place, node, shape } = field;
  const kind =
    node?.type === "object" && place.length === 1 && form.hasFlags
      ? flagKindOf(valueAt(form, node))
      : null;
  if (kind !== null) return flagOf(form, field, kind);
  if (shape.choices !== null) return rowOf(form, field, choiceOf(form, field, shape.choices));
  const wanted = shape.type === "integer" ? "number" : shape.type;
  // A value of another type keeps its own control, so that it is not shown as what it is not.
  const own = isEmptiedNumber(form, field) ? "number" : node?.type;
  const type = own === undefined || own === "null" ? wanted : own;
  const isDeep = place.length >= depthMax;
  if (type === "boolean")
    return rowOf(
      form,
      field,
      switchOf(
        field,
        (node === undefined ? shape.keywords["default"] : node.value) === true,
        (isOn) => form.set(place, String(isOn)),
      ),
      "switched",
      "",
      shareButton(form, field),
    );
  // A browser's field would be empty for 1e400.
  if (type === "number" && Number.isFinite(node?.value ?? 0))
    return rowOf(form, field, numberInput(form, field), "", boundsOf(shape));
  if (type === "string") return rowOf(form, field, stringInput(form, field));
  if (type === "object" && !isDeep && (wanted === type || place.length === 0))
    return objectOf(form, field);
  if (
    type === "array" &&
    !isDeep &&
    isFields(shape.keywords["items"]) &&
    !("prefixItems" in shape.keywords)
  )
    return listOf(form, field);
  const shown = node === undefined ? "" : shortened(sourceOf(form.text, node).replace(/\s+/g, " "));
  return rowOf(
    form,
    field,
    html`<output id=${idOf(place)}><code>${shown}</code></output>`,
    "",
    "Change it in JSON",
  );
}

function objectOf(form: FormState, field: FormField): TemplateResult {
  const { place, node, shape } = field;
  const entries = entriesOf(node);
  const others = shape.keywords["additionalProperties"];
  const saved = entriesOf(nodeAt(form.baseRoot, place));
  const isList = form.hasFlags && place.length === 0;
  const isMap = isFields(others) && Object.keys(others).length > 0;
  const showsAll = isList || isMap || form.schema === null || shape.properties.size === 0;
  const unknown = [...entries.keys()].filter((key) => !shape.properties.has(String(key)));
  const unshown = new Set(showsAll ? [] : unknown.filter((key) => saved.has(key)));
  // Without a schema, only the saved value has declared the key.
  const isRemoved = (key: string): boolean =>
    form.schema === null && shape.required.includes(key) && saved.has(key) && !entries.has(key);
  const keys = [
    ...[...shape.properties.keys()].filter((key) => !isRemoved(key)),
    ...unknown.filter((key) => !unshown.has(key)),
  ];
  const shown = isList ? listedFlags(form, keys, entries) : keys;
  if (shown.length === 0 && keys.length > 0)
    return html`<p class="rest" role="status">No flag matches the filter.</p>`;
  const member = (key: string | number): FormField => {
    const own = entries.get(key);
    const schema =
      shape.properties.get(String(key)) ?? (isList || isMap ? others : openSchemaOf(own!));
    return childOf(form, field, key, own, schema);
  };
  const fields = shown.map((key) => fieldOf(form, member(key)));
  const named = [...unshown]
    .slice(0, unshownMax)
    .map((key) => html` <span class="kept">${key}${removeButton(form, member(key))}</span>`);
  const kept =
    unshown.size === 0
      ? nothing
      : html`<p class="rest">Only in JSON, and kept as they are:${named}${unshown.size > unshownMax ? " …" : ""}</p>`;
  return groupOf(
    form,
    field,
    html`${repeat(
      shown,
      (key) => key,
      (_, at) => fields[at],
    )}${kept}${isList ? nothing : newKey(form, field)}`,
  );
}

function listOf(form: FormState, field: FormField): TemplateResult {
  const { place, title, node, shape } = field;
  const { items } = shape.keywords;
  const nodes = node?.children ?? [];
  const blank = blankOf(shapeOf(items, form.schema)) ?? '""';
  return groupOf(
    form,
    field,
    html`${nodes.map((item, at) => fieldOf(form, childOf(form, field, at, item, items, `${title} ${at + 1}`)))}
    <p class="rest"><button ?disabled=${isFixed(shape)} @click=${() => form.set([...place, nodes.length], blank)}>${icon("plus")}Add to ${title}</button></p>`,
  );
}

/** For a key that no schema describes. New items of a list are like the first. */
function openSchemaOf({ type, children }: JsonNode): object {
  return { type, items: { type: children?.[0]?.type ?? "string" } };
}
