/**
 * The switch of a flag, as changes to the flag's JSON text.
 *
 * Invariant: a flag with `on` and `off` that is switched off gives everyone `off`, also with the
 * providers of released builds. They need no `targetingKey` for variants, and ignore `metadata`, so
 * such a flag is written as variants, and its share and lists wait in `metadata`.
 */

import {
  flagFaultOf,
  flagKindOf,
  isDisabled,
  isFields,
  type JsonFields,
} from "@copse/protocol/layouts";
import { nodeAt, sourceOf, treeOf, withValue } from "./json-text.ts";

const sides = ["on", "off"];
const remembered = ["share", "for"];

export function hasSides(flag: JsonFields): boolean {
  const { variants } = flag;
  return (
    flagKindOf(flag) === "share" || (isFields(variants) && sides.every((side) => side in variants))
  );
}

export function isSwitchedOn(flag: JsonFields): boolean {
  const isOff =
    flagKindOf(flag) === "variants" && hasSides(flag) && flag["defaultVariant"] === "off";
  return !isDisabled(flag) && !isOff;
}

/** Gives a flag a share without changing who gets it. Null unless it has exactly two sides. */
export function withShare(source: string): string | null {
  const flag: unknown = JSON.parse(source);
  if (typeof flag === "boolean")
    return JSON.stringify({ share: flag ? 100 : 0, on: true, off: false });
  if (!isFields(flag) || flagKindOf(flag) !== "variants" || isDisabled(flag)) return null;
  const { defaultVariant: side } = flag;
  if (side !== "on" && side !== "off") return null;
  const off = withValue(switchedOff(source), ["metadata", "share"], side === "on" ? "100" : "0");
  return rememberedShare(JSON.parse(off)) === undefined ? null : switchedOn(off);
}

/** Undefined unless the flag is a share that was switched off. */
export function rememberedShare(flag: JsonFields): number | undefined {
  const { metadata, variants, defaultVariant } = flag;
  const isPair = isFields(variants) && hasSides(flag) && Object.keys(variants).length === 2;
  const share = isPair && defaultVariant === "off" && isFields(metadata) && metadata["share"];
  return typeof share === "number" ? share : undefined;
}

/** True for a flag with a share that is switched off, so that the share waits in `metadata`. */
export function isFolded(flag: JsonFields): boolean {
  return rememberedShare(flag) !== undefined && !isDisabled(flag);
}

/** The one form in which merges, undo and drift compare a flag: its share and lists at its top. */
export function unfolded(source: string): string {
  return isFolded(JSON.parse(source)) ? switchedOn(source) : source;
}

export function switchedOff(source: string): string {
  const flag = JSON.parse(source) as JsonFields;
  if (!hasSides(flag)) return withValue(source, ["state"], '"DISABLED"');
  let text = source;
  if (flagKindOf(flag) === "share") {
    for (const side of sides) text = moved(text, [side], ["variants", side]);
    for (const key of remembered) text = moved(text, [key], ["metadata", key]);
  }
  text = withValue(text, ["defaultVariant"], '"off"');
  // Programs keep the last valid form of a flag with a typo, and that form may be on.
  for (const [key, json] of Object.entries({ state: '"ENABLED"', disabled: "false" }))
    if (flagFaultOf(JSON.parse(text))?.kind === key) text = withValue(text, [key], json);
  return text;
}

export function switchedOn(source: string): string {
  const flag = JSON.parse(source) as JsonFields;
  let text = source;
  if (flag["disabled"] === true) text = withValue(text, ["disabled"], "false");
  // flagd's definitions need a state, and a share does not.
  if (flag["state"] === "DISABLED")
    text = withValue(text, ["state"], flagKindOf(flag) === "share" ? null : '"ENABLED"');
  if (isSwitchedOn(JSON.parse(text))) return text;
  if (rememberedShare(flag) === undefined) return withValue(text, ["defaultVariant"], '"on"');
  for (const key of remembered) text = moved(text, ["metadata", key], [key]);
  for (const side of sides) text = moved(text, ["variants", side], [side]);
  const isEmpty = nodeAt(treeOf(text), ["metadata"])!.children!.length === 0;
  for (const key of ["variants", "defaultVariant", ...(isEmpty ? ["metadata"] : [])])
    text = withValue(text, [key], null);
  return text;
}

function moved(text: string, from: readonly string[], to: readonly string[]): string {
  const node = nodeAt(treeOf(text), from);
  return node === undefined
    ? text
    : withValue(withValue(text, to, sourceOf(text, node)), from, null);
}
