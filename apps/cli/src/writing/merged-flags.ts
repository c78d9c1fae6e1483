/**
 * Finds the merges that don't do to a feature flag what they seem to do. RFC 7396 can't store
 * `null` and can't replace an object, but a flag's definition is an object that may hold `null`.
 */
import { flagKindOf, isFields } from "@copse/protocol/layouts";

const commonKeys = ["state", "disabled"];
const noteKeys = ["metadata", "description"];
const keysOf = {
  share: ["share", "on", "off", "for", ...commonKeys],
  variants: ["variants", "defaultVariant", ...commonKeys],
};
const [mistakesMax, nameUnitsMax] = [20, 80];

/** Returns a sentence for each such flag. All three texts are JSON objects. */
export function mergeMistakes(before: string, patch: string, after: string): readonly string[] {
  const [was, is] = [before, after].map((text) => new Map(Object.entries(JSON.parse(text))));
  return Object.entries(JSON.parse(patch))
    .flatMap(([name, change]) => {
      const why = surpriseOf(was!.get(name), change, is!.get(name));
      return why === null ? [] : `the flag ${JSON.stringify(name.slice(0, nameUnitsMax))} ${why}`;
    })
    .slice(0, mistakesMax);
}

function surpriseOf(before: unknown, change: unknown, after: unknown): string | null {
  const kind = flagKindOf(before) ?? flagKindOf(change);
  if (kind === null || !isFields(change) || !isFields(after)) return null;
  const keys = Object.keys(change).filter((key) => !noteKeys.includes(key));
  const needed = kind === "share" ? ["on", "off"] : ["defaultVariant"];
  const lost = needed.find((key) => change[key] === null);
  if (lost !== undefined && kind in after && flagKindOf(after) === null)
    return `would be no valid definition, because null deletes its "${lost}". Store null with the inspector or without --merge`;
  const isUntouched = keys.length > 0 && !keys.some((key) => keysOf[kind].includes(key));
  if (!isUntouched || flagKindOf(after) !== kind) return null;
  const remedy =
    kind === "share" ? 'Merge {"share":100} or {"share":0,"for":null}' : 'Merge a "defaultVariant"';
  return `would keep its ${kind}, because a merged object only adds its keys to the definition. ${remedy}, or replace the flag in the inspector`;
}
