/**
 * The writes that are probably mistakes: no data in place of a value, and flags that no program can
 * evaluate. The command, plain HTTP and `defineFlags` refuse them with these functions.
 *
 * Invariant: a flag that was invalid before never keeps another flag from being switched off.
 */
import { fieldsOf, isFields, jsonIn } from "./fields.ts";
import { type FlagFault, flagFaultOf } from "./flag-faults.ts";
import { flagFaultText } from "./flag-values.ts";
import { flagKindOf } from "./flags.ts";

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
  const held = /^\s*[[{]/.test(data ?? "") ? jsonIn(data) : undefined;
  const value = jsonIn(text);
  if (value === null && hasFlags(path, held))
    return [`${path} holds flags, and the new value is null`];
  return held !== undefined && value === undefined
    ? [`${path} holds JSON, and the new value is not JSON`]
    : [];
}

/** True for one boolean, and for an object that has flags by its content or by its name. */
export function hasFlags(path: string, value: unknown): boolean {
  if (!isFields(value)) return typeof value === "boolean";
  const flags = Object.values(value);
  return (
    /(^|[-_.])(flags|features|toggles)($|[-_.])/i.test(path.slice(path.lastIndexOf("/") + 1)) ||
    flags.some((flag) => flagKindOf(flag) !== null || hasAllKeysOfShare(flag)) ||
    (flags.length > 0 && flags.every((flag) => typeof flag === "boolean"))
  );
}

/** Readers take a share of `"100"` for an object flag's value, so only a write refuses it. */
export function writtenFlagFaultOf(flag: unknown): FlagFault | null {
  const isMistyped = flagKindOf(flag) === null && hasAllKeysOfShare(flag);
  return isMistyped ? { kind: "shareType" } : flagFaultOf(flag);
}

/** Returns a sentence for each fault that `flags` has and `before` lacks. */
export function newFlagFaults(flags: unknown, before?: unknown): string[] {
  const former = new Set(faultTextsOf(before));
  return faultTextsOf(flags).filter((text) => !former.has(text));
}

/**
 * A share without one of its three keys is an object, which programs take for the flag's value.
 * Returns a sentence for each flag that has kept `share`, or both of `on` and `off`, but not all.
 * @param before without it, an object counts even if it was no share
 */
export function halvedShares(flags: unknown, before?: unknown): string[] {
  return Object.entries(fieldsOf(flags)).flatMap(([name, flag]) => {
    if (!isFields(flag) || !("share" in flag || ("on" in flag && "off" in flag))) return [];
    const lost = ["share", "on", "off"].filter((key) => !(key in flag)).join('" and "');
    const wasShare = before === undefined || flagKindOf(fieldsOf(before)[name]) === "share";
    return wasShare && lost !== "" ? `the flag ${name} must keep "${lost}"` : [];
  });
}

function faultTextsOf(flags: unknown): string[] {
  return Object.entries(fieldsOf(flags)).flatMap(([name, flag]) => {
    const fault = writtenFlagFaultOf(flag);
    return fault === null ? [] : flagFaultText(name, flag, fault);
  });
}

function hasAllKeysOfShare(flag: unknown): boolean {
  return isFields(flag) && "share" in flag && "on" in flag && "off" in flag;
}
