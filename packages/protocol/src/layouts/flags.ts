/**
 * The definitions of feature flags. Any other value of a flag is the same for everyone.
 *
 * Variants have the form of flagd's definitions. Keys with which other products restrict a flag,
 * such as `targeting`, are not evaluated. All other keys are notes.
 */
import { isFields, type JsonFields } from "./fields.ts";

export function flagKindOf(flag: unknown): "share" | "variants" | null {
  if (!isFields(flag)) return null;
  const { variants, defaultVariant, state, share } = flag;
  // Without either key, it is the value of an object flag.
  const isChosen =
    typeof defaultVariant === "string" || state === "ENABLED" || state === "DISABLED";
  if (isFields(variants) && isChosen) return "variants";
  return typeof share === "number" && "on" in flag && "off" in flag ? "share" : null;
}

/** In flagd's form or OpenFeature's. Programs then use their own default. */
export function isDisabled(flag: JsonFields): boolean {
  return flag["state"] === "DISABLED" || flag["disabled"] === true;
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

export function hasAllKeysOfShare(flag: unknown): boolean {
  return isFields(flag) && "share" in flag && "on" in flag && "off" in flag;
}
