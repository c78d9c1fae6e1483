/**
 * Finds what a draft has only because its edit isn't finished. Such a draft can't be saved.
 *
 * Invariant: what the saved value has already is never a fault, so every value stays editable.
 */
import { isFolded } from "@copse/analysis/flag-switch";
import {
  entriesOf,
  type JsonNode,
  type JsonPlace,
  pointerOf,
  treeOf,
} from "@copse/analysis/json-text";
import { markerLinesOf } from "@copse/analysis/line-merge";
import type { Edit } from "../model/edit.ts";
import { flagKindOf, isFields, type JsonFields, parsed } from "../parts/kinds.ts";
import type { DraftViolation } from "./draft-check.ts";

/** Deeper than any field of a form. */
const depthMax = 8;

/** The line of a marker that a merge has left, or null. */
export function markerIn({ base, text, ownMarkers }: Edit): number | null {
  const [named, all] = [false, true].map((withSeparators) => markerLinesOf(text, withSeparators));
  if (named!.length > markerLinesOf(base, false).length) return named![0]!;
  // A heading in Markdown may have the line between the two sides, too.
  return ownMarkers !== undefined && all!.length > ownMarkers ? all![0]! : null;
}

/** The same for all items of a list, because they move when one is removed. */
export function kindOfPlace(place: JsonPlace): string {
  return JSON.stringify(place.map((key) => (typeof key === "number" ? 0 : key)));
}

/** A number that was emptied, or a share that is out of range. */
export function unfinishedField(edit: Edit, hasFlags: boolean): DraftViolation | null {
  const violationAt = (place: JsonPlace, problem: string): DraftViolation => {
    const pointer = pointerOf(place);
    return { message: `${pointer} ${problem}`, pointer, problem, from: 0, to: 0 };
  };
  for (const kind of edit.emptied ?? []) {
    const [saved, drafted] = [edit.base, edit.text].map((text) =>
      nullsIn(treeOf(text) ?? undefined, []).filter((place) => kindOfPlace(place) === kind),
    );
    const known = new Set(saved!.map(pointerOf));
    if (drafted!.length > saved!.length)
      return violationAt(drafted!.find((one) => !known.has(pointerOf(one)))!, "needs a number");
  }
  const [before, after] = [parsed(edit.base), parsed(edit.text)];
  for (const [name, flag] of hasFlags && isFields(after) ? Object.entries(after) : []) {
    const share = shareOf(flag);
    if (share === null || (share >= 0 && share <= 100)) continue;
    if (isFields(before) && shareOf(before[name]) === share) continue;
    const terms = isFolded(flag as JsonFields) ? [name, "metadata"] : [name];
    return violationAt([...terms, "share"], "must be from 0 to 100");
  }
  return null;
}

/** Null unless it is a flag with a share, on or off. */
export function shareOf(flag: unknown): number | null {
  if (!isFields(flag)) return null;
  if (isFolded(flag)) return (flag["metadata"] as JsonFields)["share"] as number;
  return flagKindOf(flag) === "share" ? (flag["share"] as number) : null;
}

function nullsIn(node: JsonNode | undefined, place: JsonPlace): readonly JsonPlace[] {
  if (node?.type === "null") return [place];
  if (place.length >= depthMax) return [];
  return [...entriesOf(node)].flatMap(([key, child]) => nullsIn(child, [...place, key]));
}
