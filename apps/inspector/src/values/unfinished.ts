/**
 * Finds what a draft has only because its edit isn't finished. Such a draft can't be saved.
 *
 * Invariant: what the saved value has already is never a fault, so every value stays editable.
 */
import { invalidFlagsIn } from "@copse/analysis/flag-faults";
import { isFolded } from "@copse/analysis/flag-switch";
import {
  entriesOf,
  type JsonNode,
  type JsonPlace,
  pointerOf,
  treeOf,
} from "@copse/analysis/json-text";
import { markerLinesOf } from "@copse/analysis/line-merge";
import { repeatedKeysIn } from "@copse/analysis/repeated-keys";
import { halvedFlags, hasFlags, replacementMistakes } from "@copse/protocol/layouts";
import type { Edit } from "../model/edit.ts";
import { flagKindOf, isFields, type JsonFields, jsonUnitsMax, parsed } from "../parts/kinds.ts";
import type { DraftViolation } from "./draft-check.ts";

/** Deeper than any field of a form. */
const depthMax = 8;

const inputs = ["path", "base", "text", "ownMarkers"] as const;
/** The review asks several times in each render. */
let last: { readonly of: Edit; readonly mistake: string | null } | undefined;

/** A marker of a conflict, or what the command refuses too: a repeated key or broken flags. */
export function mistakeIn(edit: Edit): string | null {
  const marker = markerIn(edit);
  if (marker !== null) return `line ${marker} still marks a conflict`;
  if (!last || inputs.some((name) => last!.of[name] !== edit[name]))
    last = { of: { ...edit }, mistake: newRepetitionIn(edit) ?? newInvalidFlagIn(edit) ?? null };
  return last.mistake;
}

function newRepetitionIn({ base, text, ownMarkers }: Edit): string | undefined {
  // A long text is too slow to parse at each keystroke, unless a conflict makes it suspect.
  if (text.length > jsonUnitsMax && ownMarkers === undefined) return undefined;
  const drafted = repeatedKeysIn(text);
  const saved = drafted.length === 0 ? [] : repeatedKeysIn(base);
  const countIn = (all: typeof saved, key: string): number =>
    all.filter((one) => one.key === key).length;
  return drafted.find(({ key }) => countIn(drafted, key) > countIn(saved, key))?.words;
}

function newInvalidFlagIn({ path, base, text }: Edit): string | undefined {
  const saved = invalidFlagsIn(path, base);
  const invalid = invalidFlagsIn(path, text).find((fault) => !saved.includes(fault));
  const before = parsed(base) ?? null;
  // Other values may be emptied or become text, because the page has no `--force`.
  const present = { data: base, stat: { dataLength: new Blob([base]).size } };
  const [lost] = hasFlags(path, before) ? replacementMistakes(path, present, text) : [];
  return invalid ?? lost ?? halvedFlags(parsed(text), before)[0];
}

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
export function unfinishedField(edit: Edit, isFlags: boolean): DraftViolation | null {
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
  for (const [name, flag] of isFlags && isFields(after) ? Object.entries(after) : []) {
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
