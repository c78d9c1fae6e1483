/**
 * The controls for a boolean, a choice, a number and a string.
 *
 * Invariant: typing never removes the control that is being typed in.
 */

import { type JsonPlace, nodeAt, pointerOf, sourceOf } from "@copse/analysis/json-text";
import { html, noChange, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { type FormField, type FormState, idOf, isFixed, typedIn, valueAt } from "./form-field.ts";
import { erase } from "./form-keys.ts";
import { withInserted, withLineFeeds, withTyped } from "./line-breaks.ts";
import { type FormChoice, isNullable, numberIn } from "./shapes.ts";

/** A longer string gets a field of several lines. */
const lineUnitsMax = 80;
/** A browser rounds a number with more digits when it steps it. */
const steppedDigitsMax = 15;

export function switchOf(
  { place, shape }: FormField,
  isOn: boolean,
  turn: (isOn: boolean) => void,
  state: string = isOn ? "On" : "Off",
): TemplateResult {
  const id = idOf(place);
  return html`<span class="state" aria-hidden="true">${state}</span>
    <button id=${id} role="switch" data-state=${state} aria-checked=${isOn} aria-describedby="${id}-notes"
      ?disabled=${isFixed(shape)} @click=${() => turn(!isOn)}></button>`;
}

export function choiceOf(
  form: FormState,
  field: FormField,
  choices: readonly FormChoice[],
): TemplateResult {
  const { place, node, shape, isRequired, isDeclared } = field;
  const id = idOf(place);
  const present = node === undefined ? "" : JSON.stringify(valueAt(form, node));
  const offered = [
    ...((isRequired || !isDeclared) && node !== undefined ? [] : [{ json: "", title: "Not set" }]),
    ...choices,
  ];
  if (!offered.some(({ json }) => json === present))
    offered.push({ json: present, title: present });
  return html`<select id=${id} aria-describedby="${id}-notes" ?disabled=${isFixed(shape)}
    @change=${(event: Event) => (typedIn(event) === "" ? erase(form, field) : form.set(place, typedIn(event)))}>
    ${offered.map(({ json, title }) => html`<option value=${json} .selected=${live(json === present)}>${title}</option>`)}
  </select>`;
}

export function numberInput(form: FormState, field: FormField): TemplateResult {
  const { place, node, shape, isRequired, isDeclared } = field;
  const mayBeAbsent = isDeclared && (!isRequired || nodeAt(form.baseRoot, place) === undefined);
  const id = idOf(place);
  const present = node?.type === "number" ? sourceOf(form.text, node) : "";
  const onInput = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    // Firefox gives a step this type, and the other browsers give it none.
    const { inputType = "insertReplacementText" } = event as Partial<InputEvent>;
    if (
      inputType === "insertReplacementText" &&
      present.replace(/\D/g, "").length > steppedDigitsMax
    ) {
      input.value = present;
      return;
    }
    form.typing = input.value === asJsonNumber(input.value) ? null : id;
    const { badInput } = input.validity;
    if (input.value !== "") form.set(place, asJsonNumber(input.value));
    // A half-typed number must not pass for an absent one.
    else if (mayBeAbsent && !badInput) erase(form, field);
    else {
      form.emptied.add(id);
      form.set(place, "null", badInput || !isNullable(shape));
    }
  };
  return html`<input id=${id} type="number" aria-describedby="${id}-notes"
    aria-invalid=${form.violation?.pointer === pointerOf(place)} ?readonly=${isFixed(shape)}
    min=${numberIn(shape, "minimum") ?? nothing} max=${numberIn(shape, "maximum") ?? nothing}
    step=${numberIn(shape, "multipleOf") ?? (shape.type === "integer" ? 1 : "any")}
    .value=${form.typing === id ? noChange : live(present)} @input=${onInput} />`;
}

/** Corrects the spelling of a number field's value, such as 007 or .5, and keeps every digit. */
export function asJsonNumber(typed: string): string {
  return typed.replace(/^\+?(-?)0*(\d*)(?:(\.\d+)|\.)?/, (_, sign, whole, fraction = "") =>
    [sign, whole || "0", fraction].join(""),
  );
}

export function isEmptiedNumber(form: FormState, { place, node }: FormField): boolean {
  return (
    node?.type === "null" &&
    (form.emptied.has(idOf(place)) || nodeAt(form.baseRoot, place)?.type === "number")
  );
}

export function stringInput(form: FormState, field: FormField): TemplateResult {
  const { place, node, shape, isDeclared } = field;
  const id = idOf(place);
  const value = node?.type === "string" ? (node.value as string) : "";
  const before = nodeAt(form.baseRoot, place);
  const wasAbsent = before === undefined && isDeclared;
  const onInput = (event: Event): void => {
    const { value: typed, selectionEnd } = event.target as HTMLTextAreaElement;
    const json = JSON.stringify(withTyped(value, typed, selectionEnd));
    if (typed === "" && wasAbsent) erase(form, field);
    else form.set(place, json);
  };
  const onPaste = (event: ClipboardEvent): void =>
    insertLines(form, event, place, value, event.clipboardData?.getData("text/plain"));
  const onInsert = (event: InputEvent): void =>
    insertLines(form, event, place, value, event.data ?? undefined);
  const isInvalid = form.violation?.pointer === pointerOf(place);
  // An input would drop line breaks. A field that got some stays a textarea, to keep the focus.
  if (/[\r\n]/.test(value + String(before?.value))) form.multiline.add(id);
  return String(before?.value).length > lineUnitsMax || form.multiline.has(id)
    ? html`<textarea id=${id} rows="4" aria-describedby="${id}-notes" aria-invalid=${isInvalid}
      ?readonly=${isFixed(shape)} .value=${live(withLineFeeds(value))} @input=${onInput} @paste=${onPaste}></textarea>`
    : html`<input id=${id} autocomplete="off" autocapitalize="off" aria-describedby="${id}-notes"
      aria-invalid=${isInvalid} ?readonly=${isFixed(shape)} .value=${live(value)}
      @input=${onInput} @paste=${onPaste} @beforeinput=${onInsert} />`;
}

/** Inserts text whose line breaks the browser would change. */
function insertLines(
  form: FormState,
  event: Event,
  place: JsonPlace,
  value: string,
  text = "",
): void {
  const field = event.target as HTMLTextAreaElement;
  // One line that was copied with its end is still one line.
  const isAtRisk = field.matches("input")
    ? /[\r\n]/.test(text.trim())
    : /[\r\n]/.test(text) && (value + text).includes("\r");
  if (!isAtRisk || field.readOnly) return;
  event.preventDefault();
  const { id, selectionStart: from, selectionEnd: to } = field;
  const next = withInserted(value, from, to, text);
  if (next === value) return;
  form.caret = { id, at: from + withLineFeeds(text).length };
  form.set(place, JSON.stringify(next));
}
