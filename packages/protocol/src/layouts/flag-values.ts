/**
 * The value of a feature flag (`flags.ts`) for a context. Users keep their side of a share.
 *
 * Invariant: a value depends only on the flag, its name and the context, so pages, servers and the
 * hub agree.
 */
import { fieldsOf, isFields, type JsonFields } from "./fields.ts";
import { type FlagFault, flagFaultOf } from "./flag-faults.ts";
import { flagKindOf, isDisabled } from "./flags.ts";
import { hashOf } from "./hash.ts";

export interface FlagResolution {
  /** Absent if the caller's default applies. */
  readonly value?: unknown;
  readonly reason: "STATIC" | "DISABLED" | "DEFAULT" | "TARGETING_MATCH" | "SPLIT";
  readonly variant?: string;
}

export interface FlagFailure {
  readonly errorCode: "PARSE_ERROR" | "TARGETING_KEY_MISSING";
  readonly errorDetails: string;
}

type ListsByAttribute = Readonly<Record<string, readonly unknown[]>>;

export function resolveFlag(
  name: string,
  given: unknown,
  context: JsonFields,
): FlagResolution | FlagFailure {
  const kind = flagKindOf(given);
  if (kind === null) return { value: given, reason: "STATIC" };
  const flag = given as JsonFields;
  if (isDisabled(flag)) return { reason: "DISABLED" };
  const fault = flagFaultOf(flag);
  if (fault !== null)
    return { errorCode: "PARSE_ERROR", errorDetails: flagFaultText(name, flag, fault) };
  if (kind === "share") return resolveShare(name, flag, context);
  const variant = flag["defaultVariant"];
  if (typeof variant !== "string") return { reason: "DEFAULT" };
  return { value: (flag["variants"] as JsonFields)[variant], reason: "STATIC", variant };
}

/** @param flag a share that is enabled and has no fault */
export function resolveShare(
  name: string,
  flag: JsonFields,
  context: JsonFields,
): FlagResolution | FlagFailure {
  const id = usableId(context["targetingKey"]);
  const lists = flag["for"] as ListsByAttribute | undefined;
  for (const key in lists)
    if (isListed(key === "targetingKey" ? id : context[key], lists[key]!))
      return { value: flag["on"], reason: "TARGETING_MATCH", variant: "on" };
  const share = flag["share"] as number;
  if (id === undefined && share > 0 && share < 100)
    return {
      errorCode: "TARGETING_KEY_MISSING",
      errorDetails: `flag ${name} is on for ${share} % of the users, so the context needs a targetingKey`,
    };
  const variant = (hashOf(`${name} ${id}`) / 2 ** 32) * 100 < share ? "on" : "off";
  return { value: flag[variant], reason: "SPLIT", variant };
}

/** All visitors without an id would share one blank string or null, and so one side of a share. */
function usableId(id: unknown): unknown {
  const isUsable =
    typeof id === "string" ? id.trim() : Number.isFinite(id) || typeof id === "bigint";
  return isUsable ? id : undefined;
}

/** The names in each frozen list. Stores freeze their values, and any other list may change. */
const namesByList: WeakMap<readonly unknown[], ReadonlySet<unknown>> = new WeakMap();

function isListed(value: unknown, list: readonly unknown[]): boolean {
  // The caller has lost the last digits, so only the others can be compared.
  if (isRounded(value)) return list.some((one) => typeof one !== "object" && Number(one) === value);
  const given = comparable(value);
  if (!namesByList.has(list) && Object.isFrozen(list))
    namesByList.set(list, new Set(list.map(comparable)));
  return namesByList.get(list)?.has(given) ?? list.some((one) => comparable(one) === given);
}

/** A form writes strings and YAML guesses types, so 42 and "42" are the same. */
function comparable(value: unknown): unknown {
  return isScalar(value) || typeof value === "bigint" ? `${value}` : value;
}

/**
 * Parses the data of a znode. An id in `for` that JavaScript would round becomes the equivalent
 * string.
 * @returns a string with the problem, unless the data has flags
 */
export function flagsIn(data: string | null): JsonFields | string {
  const json = (data ?? "").replace(/^\ufeff/, "");
  try {
    const flags = JSON.parse(json);
    if (!isFields(flags)) return "flags must be an object of names and values";
    const quoted = withQuotedIntegers(json, (digits) => isRounded(+digits));
    if (quoted !== json)
      for (const [name, flag] of Object.entries<JsonFields>(JSON.parse(quoted)))
        if (flagKindOf(flag) === "share" && flag["for"])
          (flags[name] as { for: unknown }).for = flag["for"];
    return flags;
  } catch {
    return "the flags are not JSON";
  }
}

/** @param json must be valid */
export function withQuotedIntegers(json: string, isChosen: (digits: string) => boolean): string {
  return json.replace(/"[^"\\]*(\\.[^"\\]*)*"|[\d.eE+-]+/g, (text) =>
    /^-?\d+$/.test(text) && isChosen(text) ? `"${text}"` : text,
  );
}

function isRounded(value: unknown): boolean {
  return typeof value === "number" && Math.abs(value) >= 2 ** 53;
}

function isScalar(value: unknown): value is string | number | boolean {
  return typeof value === "string" || typeof value === "number" || typeof value === "boolean";
}

/** OpenFeature allows only scalars there. */
export function flagMetadataOf(
  flag: unknown,
): Record<string, string | number | boolean> | undefined {
  const metadata = flagKindOf(flag) && (flag as JsonFields)["metadata"];
  if (!isFields(metadata)) return undefined;
  const scalars = Object.entries(metadata).filter(([, value]) => isScalar(value));
  return Object.fromEntries(scalars as [string, string | number | boolean][]);
}

export function flagFaultText(name: string, flag: unknown, fault: FlagFault): string {
  switch (fault.kind) {
    case "foreign":
      return `flag ${name} has "${fault.key}", which copse does not evaluate`;
    case "state":
      return `the state of flag ${name} must be "ENABLED" or "DISABLED"`;
    case "disabled":
      return `"disabled" of flag ${name} must be true or false`;
    case "defaultVariant":
      return `flag ${name} has no variant ${fieldsOf(flag)["defaultVariant"]}`;
    case "for":
      return `"for" of flag ${name} must have a list for each key`;
    case "share":
      return `flag ${name} must have a share from 0 to 100`;
    case "shareType":
      return `the share of flag ${name} must be a number without quotes`;
  }
}
