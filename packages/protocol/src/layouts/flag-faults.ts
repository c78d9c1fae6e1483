/** Checks the definition of a feature flag (`flags.ts`). */
import { isFields } from "./fields.ts";
import { flagKindOf, isDisabled } from "./flags.ts";

/** The key that makes a definition unusable. */
export type FlagFault =
  | { readonly kind: "foreign"; readonly key: string }
  | { readonly kind: "state" | "disabled" | "share" | "shareType" | "for" | "defaultVariant" };

const restrictingKeys = ["targeting", "rules", "segments", "conditions", "strategies", "enabled"];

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
  const isEmpty = isFields(flag["targeting"]) && Object.keys(flag["targeting"]).length === 0;
  const key = restrictingKeys.find((one) => one in flag && !(one === "targeting" && isEmpty));
  if (key !== undefined) return { kind: "foreign", key };
  if (kind === "variants") {
    const isKnown =
      typeof defaultVariant !== "string" || Object.hasOwn(variants as object, defaultVariant);
    return isKnown ? null : { kind: "defaultVariant" };
  }
  if (!(Number(share) >= 0 && Number(share) <= 100)) return { kind: "share" };
  return isFields(lists) && Object.values(lists).every(Array.isArray) ? null : { kind: "for" };
}
