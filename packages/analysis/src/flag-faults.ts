/** Says why programs can't evaluate a flag. It needs no parser, because each `set` loads it. */
import { withoutByteOrderMark } from "@copse/client/internal";
import {
  flagFaultOf,
  isFields,
  type JsonFields,
  writtenFlagFaultOf,
} from "@copse/protocol/layouts";
import { hasFlags, parsed } from "./kinds.ts";
import { shortened } from "./shortened.ts";

const nameUnitsMax = 80;

/** Names each invalid flag of a value and its correction. */
export function invalidFlagsIn(path: string, data: string): readonly string[] {
  const value = parsed(withoutByteOrderMark(data));
  if (!isFields(value) || !hasFlags(path, value)) return [];
  return Object.entries(value).flatMap(([name, flag]) => {
    const fault = isFields(flag) ? faultOf(flag, writtenFlagFaultOf(flag)) : null;
    return fault === null ? [] : `the flag “${shortened(name, nameUnitsMax)}” is invalid: ${fault}`;
  });
}

/** The first entry that lacks its brackets, with them. */
function exampleOf(lists: unknown): string {
  const wrong = Object.entries(isFields(lists) ? lists : {}).find(([, one]) => !Array.isArray(one));
  const [key, value] = wrong ?? ["targetingKey", "ann"];
  const item = typeof value === "object" ? "…" : value;
  return shortened(JSON.stringify({ [key]: [item] }), nameUnitsMax);
}

export function faultOf(
  flag: JsonFields,
  fault: ReturnType<typeof flagFaultOf> = flagFaultOf(flag),
): string | null {
  switch (fault?.kind) {
    case undefined:
      return null;
    case "foreign":
      return `copse does not evaluate “${fault.key}”`;
    case "state":
      return "its state must be ENABLED or DISABLED";
    case "disabled":
      return "“disabled” must be true or false";
    case "defaultVariant":
      return `it has no variant “${flag["defaultVariant"]}”`;
    case "for":
      return `“for” needs a list for each key, such as ${exampleOf(flag["for"])}`;
    case "share":
      return "its share must be from 0 to 100";
    case "shareType":
      return "its share must be a number without quotes";
  }
}
