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
