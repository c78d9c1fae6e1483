/** A field of a form, and the state that all fields share. */

import { type JsonNode, type JsonPlace, pointerOf, sourceOf } from "@copse/analysis/json-text";
import type { DraftViolation } from "./draft-check.ts";
import { type FieldShape, shapeOf, textIn } from "./shapes.ts";

export interface FormField {
  readonly place: JsonPlace;
  readonly title: string;
  /** Undefined if the value has no such key. */
  readonly node: JsonNode | undefined;
  readonly shape: FieldShape;
  readonly isRequired: boolean;
  /** The schema names its key, so the field stays in the form without a value. */
  readonly isDeclared: boolean;
  readonly parent: FormField | null;
}

export interface FormState {
  readonly text: string;
  /** The text that the hub has. */
  readonly base: string;
  readonly baseRoot: JsonNode | null;
  readonly schema: unknown;
  readonly hasFlags: boolean;
  readonly violation: DraftViolation | null;
  readonly isLocked: boolean;
  readonly shadowRoot: ShadowRoot | null;
  /** A part of the name or the description of the flags to show. */
  filter: string;
  /** The number of fields in this render so far. */
  fields: number;
  /** The id of the field whose unfinished spelling must stay, such as "1e" or an empty line. */
  typing: string | null;
  /** The id of the object that asks for a new key. */
  adding: string | null;
  /** Where typing goes on after a paste, which may have replaced the field. */
  caret: { readonly id: string; readonly at: number } | null;
  /** The ids of the fields that have had several lines. */
  readonly multiline: Set<string>;
  /** The ids of the numbers that have been emptied, which makes them null. */
  readonly emptied: Set<string>;
  /**
   * @param json null removes the key or item
   * @param isEmptied for a number that becomes null: true if it is only unfinished
   */
  set(place: JsonPlace, json: string | null, isEmptied?: boolean): void;
  /** For a button that its own click removes. */
  focusLater(place: JsonPlace): void;
}

export function childOf(
  form: FormState,
  parent: FormField,
  key: string | number,
  node: JsonNode | undefined,
  schema: unknown,
  name = String(key),
): FormField {
  const own = shapeOf(schema, form.schema);
  const shape = isFixed(parent.shape)
    ? { ...own, keywords: { ...own.keywords, readOnly: true } }
    : own;
  const isItem = typeof key === "number";
  const title = (isItem ? undefined : textIn(shape, "title")) ?? name;
  const isRequired = isItem || parent.shape.required.includes(key);
  const isDeclared = !isItem && parent.shape.properties.has(key);
  return { place: [...parent.place, key], title, node, shape, isRequired, isDeclared, parent };
}

export function valueAt(form: FormState, node: JsonNode): unknown {
  return JSON.parse(sourceOf(form.text, node));
}

export function isFlag(form: FormState, { place, node }: FormField): boolean {
  return form.hasFlags && place.length === 1 && node !== undefined;
}

export function idOf(place: JsonPlace): string {
  return `field${pointerOf(place).replace(/[^\w/]/g, (unit) => `-${unit.charCodeAt(0)}-`)}`;
}

export function typedIn({ target }: Event): string {
  return (target as HTMLInputElement).value;
}

export function isFixed({ keywords }: FieldShape): boolean {
  return keywords["readOnly"] === true;
}

export function mayChange(form: FormState, shape: FieldShape): boolean {
  return !form.isLocked && !isFixed(shape);
}
