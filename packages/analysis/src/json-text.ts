/**
 * Reads and changes JSON in its text.
 *
 * Invariant: a change touches only its own place. All other keys stay, with their order, their
 * layout and every digit. Of two equal keys the last one counts, as in `JSON.parse`.
 */
import { type Node, parseTree } from "jsonc-parser";
import { jsonUnitsMax } from "./kinds.ts";

export type JsonNode = Node;
export type JsonPlace = readonly (string | number)[];

/** Null unless the text is JSON of a moderate size and depth. */
export function treeOf(text: string, unitsMax: number = jsonUnitsMax): JsonNode | null {
  if (text.length > unitsMax) return null;
  try {
    // The other parser also accepts comments and faults.
    JSON.parse(text);
    return parseTree(text) ?? null;
  } catch {
    return null;
  }
}

/** The values of an object by key, or those of an array by index. */
export function entriesOf(node: JsonNode | undefined): ReadonlyMap<string | number, JsonNode> {
  const children = node?.children ?? [];
  if (node?.type === "array") return new Map(children.entries());
  return new Map(children.map(({ children: pair }) => [pair![0]!.value as string, pair![1]!]));
}

export function nodeAt(root: JsonNode | null, place: JsonPlace): JsonNode | undefined {
  return place.reduce<JsonNode | undefined>(
    (node, key) => entriesOf(node).get(key),
    root ?? undefined,
  );
}

export function sourceOf(text: string, { offset, length }: JsonNode): string {
  return text.slice(offset, offset + length);
}

/** The JSON of each field with all its digits; null unless the text is an object. */
export function fieldTextsOf(text: string): ReadonlyMap<string, string> | null {
  const root = treeOf(text);
  if (root?.type !== "object") return null;
  return new Map([...entriesOf(root)].map(([key, node]) => [String(key), sourceOf(text, node)]));
}

export function pointerOf(place: JsonPlace): string {
  return place.map((key) => `/${String(key).replaceAll("~", "~0").replaceAll("/", "~1")}`).join("");
}

/**
 * Creates the objects and arrays that are missing on the way.
 * @param json the new value as text; null removes the key or item
 */
export function withValue(text: string, place: JsonPlace, json: string | null): string {
  const root = treeOf(text);
  const key = place.at(-1);
  if (key === undefined)
    return root === null ? (json ?? "") : spliced(text, root.offset, endOf(root), json ?? "");
  const above = place.slice(0, -1);
  const parent = nodeAt(root, above);
  const isIndex = typeof key === "number";
  if (parent?.type !== (isIndex ? "array" : "object"))
    return json === null
      ? text
      : withValue(withValue(text, above, isIndex ? "[]" : "{}"), place, json);
  const node = entriesOf(parent).get(key);
  if (json === null) {
    if (node === undefined) return text;
    if (isIndex) return without(text, parent, node);
    // An earlier copy of the key would take its place.
    return withValue(without(text, parent, node.parent!), place, null);
  }
  if (node !== undefined) return spliced(text, node.offset, endOf(node), json);
  return appended(text, parent, isIndex ? json : [JSON.stringify(key), json].join(": "));
}

/** The text of an object or array with other entries, in its own layout. */
export function withEntries(text: string, parent: JsonNode, entries: readonly string[]): string {
  const [first, ...others] = parent.children!;
  if (first === undefined || entries.length === 0)
    return text[parent.offset] + entries.join(",") + text[endOf(parent) - 1];
  const opening = text.slice(parent.offset, first.offset);
  const commas = others.map(({ offset }, at) => text.slice(endOf(parent.children![at]!), offset));
  const joined = entries.map((entry, at) =>
    at === 0 ? entry : (commas[at - 1] ?? commas.at(-1) ?? `,${opening.slice(1)}`) + entry,
  );
  return opening + joined.join("") + text.slice(endOf(others.at(-1) ?? first), endOf(parent));
}

function appended(text: string, parent: JsonNode, entry: string): string {
  const last = parent.children!.at(-1);
  if (last === undefined) return spliced(text, parent.offset + 1, endOf(parent) - 1, entry);
  const gap = text.slice(text.slice(0, last.offset).trimEnd().length, last.offset);
  return spliced(text, endOf(last), endOf(last), `,${gap}${entry}`);
}

function without(text: string, parent: JsonNode, entry: JsonNode): string {
  const entries = parent.children!;
  const at = entries.indexOf(entry);
  const [before, after] = [entries[at - 1], entries[at + 1]];
  if (before !== undefined) return spliced(text, endOf(before), endOf(entry), "");
  if (after !== undefined) return spliced(text, entry.offset, after.offset, "");
  return spliced(text, parent.offset + 1, endOf(parent) - 1, "");
}

function endOf({ offset, length }: JsonNode): number {
  return offset + length;
}

function spliced(text: string, from: number, to: number, inserted: string): string {
  return text.slice(0, from) + inserted + text.slice(to);
}
