/** Feature flags in a form: their switches, shares and variants, and a new flag. */

import { differencesOf } from "@copse/analysis/differences";
import {
  isSwitchedOn,
  rememberedShare,
  switchedOff,
  switchedOn,
  withShare,
} from "@copse/analysis/flag-switch";
import { effectOf, flagIn, stateOf } from "@copse/analysis/flag-words";
import {
  entriesOf,
  type JsonNode,
  type JsonPlace,
  nodeAt,
  sourceOf,
} from "@copse/analysis/json-text";
import { flagFaultOf } from "@copse/protocol/layouts";
import { html, noChange, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { icon } from "../parts/icons.ts";
import { flagKindOf } from "../parts/kinds.ts";
import type { Markup } from "../parts/page-element.ts";
import { asJsonNumber, choiceOf, switchOf } from "./form-controls.ts";
import {
  childOf,
  type FormField,
  type FormState,
  idOf,
  isFixed,
  isFlag,
  mayChange,
  typedIn,
  valueAt,
} from "./form-field.ts";
import { problemAt, rowOf } from "./form-rows.ts";
import { namedUsers } from "./named-users.ts";
import { type FieldShape, shapeOf } from "./shapes.ts";
import { shareOf } from "./unfinished.ts";

export function flagOf(
  form: FormState,
  field: FormField,
  kind: "share" | "variants",
): TemplateResult {
  const { title, node } = field;
  const entries = entriesOf(node);
  const flag = flagIn(sourceOf(form.text, node!));
  const isOn = isSwitchedOn(flag);
  const control = switchOf(field, isOn, (on) => turn(form, field, on), stateOf(flag));
  // A flag that is off has its share and lists in `metadata`, where they can be prepared.
  const isParked = rememberedShare(flag) !== undefined;
  const terms = isParked ? childOf(form, field, "metadata", entries.get("metadata"), {}) : field;
  const part = (key: string, schema: object): FormField => ({
    ...childOf(form, terms, key, entriesOf(terms.node).get(key), schema),
    isRequired: true,
  });
  const { description } = flag;
  const effect = effectOf(flag).replace(/^./, (first) => first.toUpperCase());
  const hint =
    typeof description === "string" && description !== "" ? `${description} · ${effect}` : effect;
  if (kind === "variants" && !isParked) {
    const names = [...entriesOf(entries.get("variants")).keys()];
    const variant = part("defaultVariant", { enum: names });
    const more = html`<div class="more"><label for=${idOf(variant.place)}>Variant<span
      class="unseen"> of ${title}</span></label>${choiceOf(form, variant, variant.shape.choices!)}</div>${shareButton(form, field)}`;
    return rowOf(form, field, control, "switched", hint, more);
  }
  const share = part("share", { minimum: 0, maximum: 100 });
  const lists = `${idOf([...terms.place, "for"])} `;
  const listed = entriesOf(terms.node).get("for");
  const named = namedUsers({
    title,
    lists: listed === undefined ? "" : sourceOf(form.text, listed),
    typing: form.typing?.startsWith(lists) ? form.typing.slice(lists.length) : null,
    change: (json, key) => {
      form.typing = form.shadowRoot!.activeElement?.matches("textarea") ? lists + key : null;
      form.set([...terms.place, "for"], json);
    },
  });
  const more = html`<fieldset class="terms" ?disabled=${isFixed(field.shape)}><div class="more">
    <input type="range" min="0" max="100" aria-label="Share of ${title}"
      aria-valuetext="${share.node!.value} %" .value=${live(String(share.node!.value))}
      @input=${(event: Event) => form.set(share.place, typedIn(event))} />
    <input type="number" min="0" max="100" step="any" aria-label="Percent for ${title}"
      .value=${form.typing === idOf(share.place) ? noChange : live(String(share.node!.value))}
      @input=${(event: Event) => typeShare(form, share.place, event)}
      @blur=${(event: Event) => ((event.target as HTMLInputElement).value = String(share.node!.value))} />
    <span class="empty">% of users</span>
  </div>${problemAt(form, share.place)}${named}</fieldset>`;
  return rowOf(form, field, control, "switched", hint, more);
}

/** A flag that is switched back gets its former text, so that nothing is left to save. */
function turn(form: FormState, { place, node }: FormField, on: boolean): void {
  const source = sourceOf(form.text, node!);
  const saved = nodeAt(form.baseRoot, place);
  const before = saved?.type === "object" ? sourceOf(form.base, saved) : "{}";
  const wasOn = isSwitchedOn(JSON.parse(before));
  const isBack =
    wasOn === on &&
    (on || flagFaultOf(JSON.parse(before)) === null) &&
    differencesOf((on ? switchedOff : switchedOn)(before), source)?.length === 0;
  form.set(place, isBack ? before : (on ? switchedOn : switchedOff)(source));
}

/** An empty field has the saved share, because a flag without a share would lose its form. */
function typeShare(form: FormState, place: JsonPlace, event: Event): void {
  const typed = typedIn(event);
  form.typing = typed === asJsonNumber(typed) ? null : idOf(place);
  const saved = nodeAt(form.baseRoot, place.slice(0, 1));
  const share = saved && shareOf(JSON.parse(sourceOf(form.base, saved)));
  form.set(place, asJsonNumber(typed || String(share ?? 0)));
}

export function shareButton(form: FormState, field: FormField): Markup {
  const { place, title, node, shape } = field;
  if (!isFlag(form, field) || !mayChange(form, shape) || shape.type === "boolean") return nothing;
  const shared = withShare(sourceOf(form.text, node!));
  if (shared === null) return nothing;
  const convert = (): void => {
    form.set(place, shared);
    form.focusLater(place);
  };
  return html`<div class="more"><button class="plain" @click=${convert}>Choose who gets it<span class="unseen"> (${title})</span></button></div>`;
}

/** A flag that is not saved yet comes first, next to the form that has added it. */
export function listedFlags(
  form: FormState,
  keys: JsonPlace,
  entries: ReturnType<typeof entriesOf>,
): JsonPlace {
  const wanted = form.filter.trim().toLowerCase();
  const saved = entriesOf(form.baseRoot ?? undefined);
  const rankOf = (key: string | number): number => (entries.has(key) && !saved.has(key) ? 0 : 1);
  const about = (key: string | number): unknown =>
    entriesOf(entries.get(key)).get("description")?.value ?? "";
  return keys
    .filter((key) => `${key}\n${about(key)}`.toLowerCase().includes(wanted))
    .sort((one, other) => rankOf(one) - rankOf(other));
}

export function newFlag(
  form: FormState,
  flags: JsonNode | undefined,
  { keywords }: FieldShape,
): TemplateResult {
  const areBooleans = shapeOf(keywords["additionalProperties"], form.schema).type === "boolean";
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    const inputs = event.target as HTMLFormElement;
    const [input, about] = [...inputs.querySelectorAll("input")] as [
      HTMLInputElement,
      HTMLInputElement,
    ];
    const name = input.value.trim();
    input.setCustomValidity(entriesOf(flags).has(name) ? "This flag exists already." : "");
    if (!input.reportValidity()) return;
    const description = about.value.trim() || undefined;
    const flag = JSON.stringify({ description, share: 100, on: true, off: false });
    // A program that reads plain booleans would take any object for true.
    const isPlain =
      areBooleans ||
      (description === undefined &&
        [...entriesOf(flags).values()].every((one) => flagKindOf(valueAt(form, one)) === null));
    form.set([name], isPlain ? "false" : switchedOff(flag));
    form.filter = "";
    inputs.reset();
  };
  return html`<details><summary class="button">${icon("plus")}New flag</summary><form class="named" data-draft @submit=${add}>
    <label>Name<input aria-label="Name of the new flag" required pattern=".*\\S.*" autocomplete="off"
      autocapitalize="off" @input=${(event: Event) => (event.target as HTMLInputElement).setCustomValidity("")} /></label>
    <label>Description<input aria-label="Description of the new flag" autocomplete="off" ?disabled=${areBooleans} /></label>
    <button>Add</button>
  </form></details>`;
}
