/**
 * Compares, key by key, what `apply` last wrote (the base), what the file says, and what the hub
 * has. A key gets the file's value if the hub has that value or the base. Other keys have drifted.
 *
 * Invariants:
 * - `kept` has the hub's value for each drifted key, and the file's value for all other keys.
 * - Layout, the order of keys and the spelling of numbers are no drift.
 * - A flag is compared in one form: being switched off is one key, beside its share and lists.
 */
import { flagFaultOf, flagKindOf, type JsonFields } from "@copse/protocol/layouts";
import { isFolded, isSwitchedOn, switchedOff, unfolded } from "./flag-switch.ts";
import { entriesOf, type JsonNode, sourceOf, treeOf, withEntries } from "./json-text.ts";
import { jsonUnitsMax } from "./kinds.ts";
import { merge } from "./merge.ts";

/** Undefined stands for a key or a znode that is missing. */
export interface DriftedKey {
  /** Empty for the whole value. */
  readonly place: readonly string[];
  readonly base: string | undefined;
  readonly file: string | undefined;
  readonly hub: string | undefined;
}

export interface Reconciled {
  readonly drifted: readonly DriftedKey[];
  readonly kept: string | undefined;
}

/** `node` is null for text that is not JSON. */
type ComparedSide = { readonly text: string; readonly node: JsonNode | null } | undefined;

/** Deeper values are compared as a whole, by their text. */
const depthMax = 64;

export function reconcile(
  base: string | undefined,
  file: string | undefined,
  hub: string | undefined,
): Reconciled {
  if (hub === base || hub === file) return { drifted: [], kept: file };
  return compare(sideOf(base), sideOf(file), sideOf(hub), []);
}

export function isSameContent(one: string, other: string): boolean {
  return isSame(sideOf(one), sideOf(other));
}

function compare(
  base: ComparedSide,
  file: ComparedSide,
  hub: ComparedSide,
  place: readonly string[],
): Reconciled {
  const texts = { base: textOf(base), file: textOf(file), hub: textOf(hub) };
  const accepted = { drifted: [], kept: texts.file };
  const whole = { drifted: [{ place, ...texts }], kept: texts.hub };
  if (isSame(hub, base) || isSame(hub, file)) return accepted;
  // Flags are the keys of a value.
  const [baseFlag, fileFlag, hubFlag] = [base, file, hub].map((side) =>
    place.length === 1 ? flagOf(side) : null,
  );
  if (texts.file === "false" && hubFlag && !isSwitchedOn(hubFlag)) return accepted;
  if (!isObject(file) || !isObject(hub) || place.length >= depthMax)
    return containsChange(texts) ? accepted : whole;
  if (base !== undefined && !isObject(base)) return whole;
  if (!fileFlag && !hubFlag) return compareKeys(base, file, hub, place);
  if (!baseFlag || !fileFlag || !hubFlag) return whole;

  const [wasOff, isOffInFile, isOff] = [baseFlag, fileFlag, hubFlag].map(isFolded);
  const open = [base, file, hub].map((side) => sideOf(unfolded(textOf(side)!)));
  if (new Set(open.map((side) => flagKindOf(flagOf(side)))).size > 1) return whole;
  const inner = compareKeys(open[0], open[1], open[2], place);
  const isSwitched = isOff !== wasOff && isOff !== isOffInFile;
  if (!isSwitched && inner.drifted.length === 0) return accepted;
  const kept = (isSwitched ? isOff : isOffInFile) ? switchedOff(inner.kept!) : inner.kept!;
  if (flagFaultOf(JSON.parse(kept)) !== null) return whole;
  return { drifted: isSwitched ? whole.drifted : inner.drifted, kept };
}

/** All sides are objects, but the base may be missing. */
function compareKeys(
  base: ComparedSide,
  file: ComparedSide,
  hub: ComparedSide,
  place: readonly string[],
): Reconciled {
  const [was, wanted, is] = [membersOf(base), membersOf(file), membersOf(hub)];
  const results = [...new Set([...wanted.keys(), ...is.keys()])].map(
    (key) => [key, compare(was.get(key), wanted.get(key), is.get(key), [...place, key])] as const,
  );
  const drifted = results.flatMap(([, result]) => result.drifted);
  if (drifted.length === 0) return { drifted, kept: textOf(file) };
  const colon = /":\s/.test(textOf(file)!) ? ": " : ":";
  const entries = results.flatMap(([key, { kept }]) =>
    kept === undefined ? [] : JSON.stringify(key) + colon + kept,
  );
  return { drifted, kept: withEntries(file!.text, file!.node!, entries) };
}

/** A list or a text has no keys, but the file may have the hub's change beside its own. */
function containsChange({ base, file, hub }: Omit<DriftedKey, "place">): boolean {
  if (base === undefined || file === undefined || hub === undefined) return false;
  const { text, hasConflict } = merge(base, hub, file);
  return !hasConflict && isSame(sideOf(text), sideOf(file));
}

function isSame(one: ComparedSide, other: ComparedSide, depth = 0): boolean {
  if (textOf(one) === textOf(other)) return true;
  const type = one?.node?.type;
  if (type === undefined || type !== other?.node?.type || depth > depthMax) return false;
  if (type === "object" || type === "array") {
    const [ours, theirs] = [membersOf(one), membersOf(other)];
    const isShared = ([key, side]: [string, ComparedSide]): boolean =>
      isSame(side, theirs.get(key), depth + 1);
    return ours.size === theirs.size && [...ours].every(isShared);
  }
  // Long integers must not become equal by rounding.
  const isInteger = (side: ComparedSide): boolean => /^-?\d+$/.test(textOf(side)!);
  return one!.node!.value === other.node.value && !(isInteger(one) && isInteger(other));
}

function flagOf(side: ComparedSide): JsonFields | null {
  if (!isObject(side) || side!.node!.length > jsonUnitsMax) return null;
  const value = JSON.parse(textOf(side)!) as JsonFields;
  return flagKindOf(value) === null ? null : value;
}

function isObject(side: ComparedSide): boolean {
  return side?.node?.type === "object";
}

function membersOf(side: ComparedSide): ReadonlyMap<string, ComparedSide> {
  const entries = [...entriesOf(side?.node ?? undefined)];
  return new Map(entries.map(([key, node]) => [String(key), { text: side!.text, node }]));
}

function sideOf(text: string | undefined): ComparedSide {
  return text === undefined ? undefined : { text, node: treeOf(text, Number.POSITIVE_INFINITY) };
}

function textOf(side: ComparedSide): string | undefined {
  return side?.node == null ? side?.text : sourceOf(side.text, side.node);
}
