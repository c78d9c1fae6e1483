/**
 * The writes that are probably mistakes: no data in place of a value, and flags that no program can
 * evaluate. The command, plain HTTP and `defineFlags` refuse them with these functions.
 *
 * Invariant: a flag that was invalid before never keeps another flag from being switched off.
 */
import { fieldsOf, isFields, jsonIn } from "./fields.ts";
import { type FlagFault, flagFaultOf } from "./flag-faults.ts";
import { flagFaultText } from "./flag-values.ts";
import { flagKindOf, hasAllKeysOfShare, hasFlags } from "./flags.ts";

interface PresentData {
  /** Null without data, and for bytes that are no text. */
  readonly data?: string | null;
  readonly stat: { readonly dataLength: number };
}

/** @param text null for bytes that are no text */
export function replacementMistakes(
  path: string,
  { data = null, stat: { dataLength } }: PresentData,
  text: string | null,
): string[] {
  if (text?.trim() === "" && dataLength > 0 && data?.trim() !== "")
    return [`the new value is empty, and ${path} has ${dataLength} bytes`];
  const held = /^\s*[[{]/.test(data ?? "") ? jsonIn(data!.trim()) : undefined;
  const value = jsonIn(text);
  const isEmpty = Object.keys(fieldsOf(held)).length === 0;
  if (value !== undefined && !isFields(value) && !isEmpty && hasFlags(path, held))
    return [`${path} holds flags, and the new value is no object`];
  return held !== undefined && value === undefined
    ? [`${path} holds JSON, and the new value is not JSON`]
    : [];
}

/** Readers take a share of `"100"` for an object flag's value, so only a write refuses it. */
export function writtenFlagFaultOf(flag: unknown): FlagFault | null {
  return hasAllKeysOfShare(flag) && !flagKindOf(flag) ? { kind: "shareType" } : flagFaultOf(flag);
}

/** Returns a sentence for each fault that `flags` has and `before` lacks. */
export function newFlagFaults(flags: unknown, before?: unknown): string[] {
  return Object.entries(fieldsOf(flags)).flatMap(([name, flag]) => {
    const former = fieldsOf(before)[name];
    const text = faultTextOf(name, flag) ?? halvedFlagText(name, flag, flagKindOf(former));
    return text && text !== faultTextOf(name, former) ? text : [];
  });
}

/**
 * Returns a sentence for each flag that has lost a part of its definition.
 * @param before without it, an object counts even if it was no definition
 */
export function halvedFlags(flags: unknown, before?: unknown): string[] {
  return Object.entries(fieldsOf(flags)).flatMap(([name, flag]) => {
    // `newFlagFaults` has the better sentence for a share in quotes.
    if (hasAllKeysOfShare(flag)) return [];
    const text =
      before === undefined
        ? (halvedFlagText(name, flag, "share") ?? halvedFlagText(name, flag, "variants"))
        : halvedFlagText(name, flag, flagKindOf(fieldsOf(before)[name]));
    return text ?? [];
  });
}

/**
 * With a key missing or misspelt, a definition would pass for the value of an object flag. It
 * counts as halved if it has kept its first key, or lost only one.
 * @param kind of its former definition
 */
export function halvedFlagText(
  name: string,
  flag: unknown,
  kind: ReturnType<typeof flagKindOf>,
): string | undefined {
  if (!kind || flagKindOf(flag)) return undefined;
  const keys = kind === "share" ? [kind, "on", "off"] : [kind, "defaultVariant"];
  const lost = keys.filter((key) => !(key in fieldsOf(flag)));
  if (lost[1] && lost[0] === kind) return undefined;
  return `flag ${name} must keep a valid "${(lost[0] ? lost : keys).join('" and "')}"`;
}

function faultTextOf(name: string, flag: unknown): string | null {
  const fault = writtenFlagFaultOf(flag);
  return fault && flagFaultText(name, flag, fault);
}
