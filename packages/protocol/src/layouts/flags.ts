/**
 * The definitions of feature flags. Any other value of a flag is the same for everyone.
 *
 * Variants have the form of flagd's definitions. Keys with which other products restrict a flag,
 * such as `targeting`, are not evaluated. All other keys are notes.
 */
import { isFields, type JsonFields } from "./fields.ts";

/** The key that makes a definition unusable. */
export type FlagFault =
  | { readonly kind: "foreign"; readonly key: string }
  | { readonly kind: "state" | "disabled" | "share" | "for" | "defaultVariant" };

const restrictingKeys = ["targeting", "rules", "segments", "conditions", "strategies", "enabled"];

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

/** A disabled flag has no fault, because nothing else in it is read. */
export function flagFaultOf(flag: unknown): FlagFault | null {
  const kind = flagKindOf(flag);
  if (kind === null || !isFields(flag) || isDisabled(flag)) return null;
  const { share, variants, defaultVariant, state = "ENABLED", for: lists = {} } = flag;
  if (state !== "ENABLED") return { kind: "state" };
  const { disabled } = flag;
  const saysNo = typeof disabled === "string" && /^(?:false|no|off|0)$/i.test(disabled);
  if (disabled && !saysNo) return { kind: "disabled" };
  // Tools for flagd write an empty rule for a flag without one.
  const key = restrictingKeys.find(
    (one) => one in flag && !(one === "targeting" && JSON.stringify(flag[one]) === "{}"),
  );
  if (key !== undefined) return { kind: "foreign", key };
  if (kind === "variants") {
    const isKnown =
      typeof defaultVariant !== "string" || Object.hasOwn(variants as object, defaultVariant);
    return isKnown ? null : { kind: "defaultVariant" };
  }
  if (!(Number(share) >= 0 && Number(share) <= 100)) return { kind: "share" };
  return isFields(lists) && Object.values(lists).every(Array.isArray) ? null : { kind: "for" };
}
