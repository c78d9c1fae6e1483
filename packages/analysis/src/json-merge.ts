/**
 * A three-way merge of JSON in its text. Members are matched by key, and items by name or content.
 *
 * Invariants:
 * - Nothing is matched by its position. A list whose items can't be told apart is a conflict.
 * - Each value keeps the text that one side gave it, and the layout is theirs.
 */
import { formatJson } from "@copse/client/subtree-text";
import { entriesOf, type JsonNode, sourceOf, treeOf, withEntries } from "./json-text.ts";
import { mergeLines } from "./line-merge.ts";

/** Below it, changes of both sides are a conflict. */
const depthMax = 64;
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
  const parts = isList ? itemsOf(whole) : eachOf(whole, membersOf);
  const order = parts && (isList ? orderOfItems(parts) : orderOfKeys(parts));
  if (parts === null || order === null) return sources[winner];
  const entries = order.flatMap((name) => {
    const own = eachOf(parts, (part) => part.get(name));
    const json = merged(own, winner, depth + 1);
    if (json === undefined) return [];
    const { text, node } = (own[2] ?? own[1])!;
    return isList ? json : text.slice(node.parent!.offset, node.offset) + json;
  });
  const { text, node } = whole[2].node.children!.length > 0 ? whole[2] : whole[1];
  return withEntries(text, node, entries);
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

/** Null if both have reordered the keys, each in their own way. */
function orderOfKeys(parts: Three<NamedSides>): readonly string[] | null {
  const isShared = (key: string): boolean => parts.every((part) => part.has(key));
  const [base, mine, theirs] = eachOf(parts, (part) =>
    JSON.stringify([...part.keys()].filter(isShared)),
  );
  if (new Set([base, mine, theirs]).size === 3) return null;
  const [leading, other] = mine === base ? [parts[2], parts[1]] : [parts[1], parts[2]];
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
