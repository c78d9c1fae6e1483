/**
 * A three-way merge of JSON in its text. Members are matched by key, and items by name or content.
 *
 * Invariants:
 * - Nothing is matched by its position. A list whose items can't be told apart is a conflict.
 * - Each value keeps the text that one side gave it, and the layout is theirs.
 * - A flag is merged in one form: its switch is apart from its share, and its lists are sets.
 */
import { formatJson } from "@copse/client/subtree-text";
import { flagKindOf, type JsonFields } from "@copse/protocol/layouts";
import { isFolded, switchedOff, unfolded } from "./flag-switch.ts";
import { entriesOf, type JsonNode, sourceOf, treeOf, withEntries } from "./json-text.ts";
import { jsonUnitsMax } from "./kinds.ts";
import { mergeLines } from "./line-merge.ts";

/** Below it, changes of both sides are a conflict. */
const depthMax = 64;
/** The switch edits a flag's text, which may then have the parts of both sides. */
const flagUnitsMax = jsonUnitsMax / 4;
const namingKeys = ["id", "key", "name"];

/** A value in one of the three texts. */
interface MergeSide {
  readonly text: string;
  readonly node: JsonNode;
}

type Three<T> = readonly [base: T, mine: T, theirs: T];
type NamedSides = ReadonlyMap<string, MergeSide>;
/** The index of the side that wins each conflict. */
type ConflictWinner = 1 | 2;

/**
 * Returns two texts: in the first I win each conflict, and in the second they do. So they are equal
 * if there is none. Null if a text is nested too deeply.
 */
export function mergeJson(...texts: Three<string>): readonly [string, string] | null {
  const roots = eachOf(texts, (text) => {
    const node = treeOf(text.replace(/^\ufeff/, " "), Number.POSITIVE_INFINITY);
    return node === null ? undefined : { text, node };
  });
  if (roots.includes(undefined)) return null;
  const { text, node } = roots[2]!;
  const isCompact = formatJson(text, 0) === text.trim();
  const wonBy = (winner: ConflictWinner): string => {
    const json = merged(roots, winner, 0)!;
    const [before, after] = [text.slice(0, node.offset), text.slice(node.offset + node.length)];
    return before + (isCompact ? formatJson(json, 0) : json) + after;
  };
  return [wonBy(1), wonBy(2)];
}

/** Undefined stands for a value that is missing. */
function merged(
  sides: Three<MergeSide | undefined>,
  winner: ConflictWinner,
  depth: number,
): string | undefined {
  const sources = eachOf(sides, (side) => side && sourceOf(side.text, side.node));
  const [base, mine, theirs] = eachOf(sides, (side) => side && contentOf(side));
  if (mine === base || mine === theirs) return sources[2];
  if (theirs === base) return sources[1];
  const type = sides[0]?.node.type;
  const isList = type === "array";
  const isAlike = sides.every((side) => side?.node.type === type);
  if (!isAlike || (!isList && type !== "object") || depth > depthMax) return sources[winner];
  const whole = sides as Three<MergeSide>;
  // Flags are the keys of a value.
  if (depth === 1 && whole[0].node.parent!.type === "property" && whole.some(hasShare))
    return mergedFlag(whole, winner) ?? sources[winner];
  const parts = isList ? itemsOf(whole) : eachOf(whole, membersOf);
  const order = parts && (isList ? orderOfItems(parts) : orderOfKeys(parts));
  if (parts === null || order === null) return sources[winner];
  return joined(whole, parts, order, (own) => merged(own, winner, depth + 1));
}

/** The text of an object or list with the merged entries. */
function joined(
  whole: Three<MergeSide>,
  parts: Three<NamedSides>,
  order: Iterable<string>,
  mergeEntry: (own: Three<MergeSide | undefined>, name: string) => string | undefined,
): string {
  const entries = [...order].flatMap((name) => {
    const own = eachOf(parts, (part) => part.get(name));
    const json = mergeEntry(own, name);
    if (json === undefined) return [];
    const { text, node } = (own[2] ?? own[1])!;
    return node.parent!.type === "array"
      ? json
      : text.slice(node.parent!.offset, node.offset) + json;
  });
  const { text, node } = whole[2].node.children!.length > 0 ? whole[2] : whole[1];
  return withEntries(text, node, entries);
}

function hasShare({ text, node }: MergeSide): boolean {
  const flag = JSON.parse(sourceOf(text, node)) as JsonFields;
  return flagKindOf(flag) === "share" || isFolded(flag);
}

/** Null for a conflict of the whole flag, such as with a side that has no share. */
function mergedFlag(flags: Three<MergeSide>, winner: ConflictWinner): string | null {
  if (!flags.every((flag) => hasShare(flag) && flag.node.length <= flagUnitsMax)) return null;
  const sources = eachOf(flags, ({ text, node }) => sourceOf(text, node));
  const [wasOff, isMineOff, isTheirsOff] = eachOf(sources, (one) => isFolded(JSON.parse(one)));
  const isOff = isMineOff === wasOff ? isTheirsOff : isMineOff;
  const open = eachOf(sources, (source) => sideOf(unfolded(source)));
  // The switch changes the order of the keys, so that order means nothing.
  const json = unordered(open, eachOf(open, membersOf), (own, key) =>
    key === "for" ? mergedLists(own, winner) : merged(own, winner, 2),
  );
  if (isOff === isTheirsOff && contentOf(sideOf(json)) === contentOf(open[2])) return sources[2];
  return isOff ? switchedOff(json) : json;
}

/** The lists of a flag's `for`. A list that is missing is empty, and an empty list is removed. */
function mergedLists(
  sides: Three<MergeSide | undefined>,
  winner: ConflictWinner,
): string | undefined {
  const lists = eachOf(sides, (side) => side ?? sideOf("{}"));
  const parts = eachOf(lists, membersOf);
  const isValid =
    lists.every(({ node }) => node.type === "object") &&
    parts.every((part) => [...part.values()].every(({ node }) => node.type === "array"));
  if (!isValid) return merged(sides, winner, 2);
  const json = unordered(lists, parts, (own) => {
    const whole = eachOf(own, (side) => side ?? sideOf("[]"));
    const list = unordered(whole, eachOf(whole, listedOf), ([base, mine, theirs]) => {
      const kept = base === undefined ? (theirs ?? mine) : mine && theirs;
      return kept && sourceOf(kept.text, kept.node);
    });
    return list === "[]" ? undefined : list;
  });
  return json === "{}" ? undefined : json;
}

/** Their entries come first. */
function unordered(
  whole: Three<MergeSide>,
  parts: Three<NamedSides>,
  mergeEntry: Parameters<typeof joined>[3],
): string {
  return joined(whole, parts, new Set([...parts[2].keys(), ...parts[1].keys()]), mergeEntry);
}

/** A number and the string with its digits list the same user. */
function listedOf({ text, node }: MergeSide): NamedSides {
  return new Map(
    node.children!.map((item) => [
      item.type === "string" ? (item.value as string) : sourceOf(text, item),
      { text, node: item },
    ]),
  );
}

function sideOf(text: string): MergeSide {
  return { text, node: treeOf(text, Number.POSITIVE_INFINITY)! };
}

/** Its text without the layout, and with one spelling for each string. */
function contentOf({ text, node }: MergeSide): string {
  return sourceOf(text, node).replace(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, (_, string?: string) =>
    string?.includes("\\") ? JSON.stringify(JSON.parse(string)) : (string ?? ""),
  );
}

function membersOf({ text, node }: MergeSide): NamedSides {
  const entries = node.type === "object" ? [...entriesOf(node)] : [];
  return new Map(entries.map(([key, member]) => [String(key), { text, node: member }]));
}

/** If both have reordered the keys, their order stays, because it means nothing to programs. */
function orderOfKeys(parts: Three<NamedSides>): readonly string[] {
  const isShared = (key: string): boolean => parts.every((part) => part.has(key));
  const [base, mine, theirs] = eachOf(parts, (part) =>
    JSON.stringify([...part.keys()].filter(isShared)),
  );
  const isMine = mine !== base && (theirs === base || theirs === mine);
  const [leading, other] = isMine ? [parts[1], parts[2]] : [parts[2], parts[1]];
  // A key that only the other side has stays behind its neighbour.
  let run: string[] = [];
  const [first, runs] = [run, new Map<string, string[]>()];
  for (const key of other.keys())
    if (leading.has(key)) {
      run = [];
      runs.set(key, run);
    } else run.push(key);
  return [...first, ...[...leading.keys()].flatMap((key) => [key, ...(runs.get(key) ?? [])])];
}

/** The items by a name that they keep in all three lists. Null if they have none. */
function itemsOf(lists: Three<MergeSide>): Three<NamedSides> | null {
  const items = eachOf(lists, ({ text, node }) =>
    node.children!.map((item): MergeSide => ({ text, node: item })),
  );
  const byKey = (key: string) => (item: MergeSide) => {
    const member = membersOf(item).get(key);
    return member && contentOf(member);
  };
  for (const nameOf of [...namingKeys.map(byKey), stringsOf]) {
    const named = eachOf(items, (list) => new Map(list.map((item) => [nameOf(item), item])));
    if (named.every((list, at) => list.size === items[at]!.length && !list.has(undefined)))
      return named as Three<NamedSides>;
  }
  // Equal items are numbered, which is right only if nobody has added or removed one of them.
  const counts = eachOf(items, () => new Map<string, number>());
  const numbered = eachOf(items, (list, at) => {
    const entries = list.map((item) => {
      const content = contentOf(item);
      const count = (counts[at]!.get(content) ?? 0) + 1;
      counts[at]!.set(content, count);
      return [`${count} ${content}`, item] as const;
    });
    return new Map(entries);
  });
  const isCounted = ([content, count]: [string, number]): boolean =>
    count === 1 || counts.every((other) => other.get(content) === count);
  return counts.every((list) => [...list].every(isCounted)) ? numbered : null;
}

/** All strings of an object whose first field is one, such as a route's path and method. */
function stringsOf(item: MergeSide): string | undefined {
  const members = [...membersOf(item)];
  if (members[0]?.[1].node.type !== "string") return undefined;
  const strings = members.filter(([, { node }]) => node.type === "string");
  return JSON.stringify(strings.map(([key, { node }]) => [key, node.value]));
}

/** Null if the two sides disagree about an item's place, or about its removal. */
function orderOfItems(parts: Three<NamedSides>): readonly string[] | null {
  const [base, mine, theirs] = parts;
  const { lines, hasConflict } = mergeLines(...eachOf(parts, (part) => [...part.keys()]));
  const kept = new Set(lines);
  if (hasConflict || kept.size < lines.length) return null;
  const added = [...mine.keys(), ...theirs.keys()].filter((name) => !base.has(name));
  const isAddedByOne = added.some((name) => mine.has(name) !== theirs.has(name));
  for (const [name, item] of base) {
    const [left, other] = [mine, theirs].flatMap((side) => side.get(name) ?? []);
    if (kept.has(name) !== (other !== undefined)) return null;
    // What both seem to have removed, one of them may have changed and moved.
    if (left === undefined ? isAddedByOne : !other && contentOf(left) !== contentOf(item))
      return null;
  }
  return lines;
}

function eachOf<From, To>(three: Three<From>, map: (one: From, at: number) => To): Three<To> {
  return [map(three[0], 0), map(three[1], 1), map(three[2], 2)];
}
