/**
 * JSON Merge Patch (RFC 7396), applied to the text of an object instead of its parsed value.
 *
 * Invariants:
 * - What the patch doesn't name keeps its text, and so do the numbers and strings of the patch.
 * - Keys are only compared, and never become properties, so `__proto__` is an ordinary key.
 */

import { formatJson, jsonFaultAt, placeIn } from "@copse/client/subtree-text";
import { type Node, parseTree } from "jsonc-parser";
import { tooDeepAt } from "../files/text-files.ts";

/** The parser and the merge are recursive. */
export const nestingMax = 1_000;

export interface JsonObjectText {
  readonly text: string;
  readonly root: Node;
}

interface ObjectMember {
  /** The text before its key: white space, and a comma unless it is the first member. */
  readonly gap: string;
  /** The text from its key to its value. */
  readonly head: string;
  readonly key: string;
  readonly value: Node;
}

/** Returns the cause, such as "is not JSON: line 1, column 2", if the text is no JSON object. */
export function objectIn(text: string): JsonObjectText | string {
  if (text.trim() === "") return "is empty, not a JSON object";
  if (text.startsWith("\ufeff")) return "is not JSON: it begins with a byte-order mark";
  if (tooDeepAt(text, nestingMax) >= 0)
    return `is nested deeper than the limit of ${nestingMax} levels`;
  const faultAt = jsonFaultAt(text);
  if (faultAt >= 0) return `is not JSON: ${placeIn(text, faultAt)}`;
  const root = parseTree(text)!;
  if (root.type === "object") return { text, root };
  const kind = { array: "an array", null: "null" }[root.type as string] ?? `a ${root.type}`;
  return `is ${kind}, not a JSON object`;
}

/** Like `objectIn`, but a patch that names a key twice has no clear meaning. */
export function patchIn(text: string): JsonObjectText | string {
  const patch = objectIn(text);
  const key = typeof patch === "string" ? undefined : repeatedKeyIn(patch.root);
  return key === undefined
    ? patch
    : `repeats the key ${JSON.stringify(key.value)}: ${placeIn(text, key.offset)}`;
}

/** Returns the text of `target` with the changes of `patch`. */
export function merged(target: JsonObjectText, patch: JsonObjectText): string {
  const { text, root } = target;
  const step = /\n([ \t]*)$/.exec(membersOf(text, root)[0]?.gap ?? "")?.[1] ?? "";

  /** A value that is new in the target gets the indentation of its member. */
  const added = (value: Node, gap: string): string => {
    const compact = withoutNulls(patch.text, value);
    const margin = /\r?\n[ \t]*$/.exec(gap)?.[0];
    if (margin === undefined) return compact;
    return formatJson(compact, 1).replace(
      /\n( *)/g,
      (_, { length }) => margin + step.repeat(length),
    );
  };

  const mergeObject = (object: Node, changes: Node, outerGap: string): string => {
    const members = membersOf(text, object);
    const [first, last] = [members[0], members.at(-1)];
    if (first === undefined || last === undefined) {
      const fresh = added(changes, outerGap);
      return fresh === "{}" ? textOf(text, object) : fresh;
    }
    const named = new Map(membersOf(patch.text, changes).map((one) => [one.key, one]));
    // Of a repeated key, parsers show the last value.
    const shown = new Map(members.map((one) => [one.key, one]));
    const parts: (readonly [gap: string, member: string])[] = [];
    for (const member of members) {
      const { gap, head, key, value } = member;
      const change = named.get(key)?.value;
      if (change === undefined) parts.push([gap, head + textOf(text, value)]);
      else if (change.type === "null" || shown.get(key) !== member) continue;
      else if (change.type === "object" && value.type === "object")
        parts.push([gap, head + mergeObject(value, change, gap)]);
      else parts.push([gap, head + added(change, gap)]);
    }
    const colon = last.head.slice(last.head.lastIndexOf('"') + 1);
    const gap = last === first ? `,${first.gap || (colon === ": " ? " " : "")}` : last.gap;
    for (const { head, key, value } of named.values())
      if (!shown.has(key) && value.type !== "null")
        parts.push([gap, head.slice(0, head.lastIndexOf('"') + 1) + colon + added(value, gap)]);
    if (parts.length === 0) return "{}";
    const inside = parts.map(([before, member], at) => (at === 0 ? first.gap : before) + member);
    return `{${inside.join("")}${text.slice(endOf(last.value), endOf(object))}`;
  };

  return text.slice(0, root.offset) + mergeObject(root, patch.root, "") + text.slice(endOf(root));
}

/** The result of merging a value into nothing, on one line. An array keeps its nulls. */
function withoutNulls(text: string, node: Node): string {
  if (node.type !== "object") return formatJson(textOf(text, node), 0);
  const members = membersOf(text, node)
    .filter(({ value }) => value.type !== "null")
    .map(({ head, value }) => formatJson(head, 0) + withoutNulls(text, value));
  return `{${members.join(",")}}`;
}

function membersOf(text: string, { offset, children = [] }: Node): readonly ObjectMember[] {
  return children.map((member, at) => {
    const [key, value] = member.children as [Node, Node];
    const gap = text.slice(at === 0 ? offset + 1 : endOf(children[at - 1]!), key.offset);
    return { gap, head: text.slice(key.offset, value.offset), key: key.value as string, value };
  });
}

function repeatedKeyIn({ type, children = [] }: Node): Node | undefined {
  const seen = new Set<string>();
  for (const member of type === "object" ? children : []) {
    const [key, value] = member.children as [Node, Node];
    const repeated = seen.has(key.value) ? key : repeatedKeyIn(value);
    if (repeated !== undefined) return repeated;
    seen.add(key.value);
  }
  return undefined;
}

function textOf(text: string, node: Node): string {
  return text.slice(node.offset, endOf(node));
}

function endOf({ offset, length }: Node): number {
  return offset + length;
}
