/** `JSON.parse` keeps the last of two equal keys, although its author may have meant the first. */
import { type Node, parseTree } from "jsonc-parser";

/** Yields each repetition, at any depth. */
export function* repeatedKeys({ type, children = [] }: Node): Generator<Node> {
  const seen = new Set<string>();
  for (const child of children) {
    const key = type === "object" ? child.children![0]! : null;
    if (key !== null && seen.has(key.value)) yield key;
    seen.add(key?.value);
    yield* repeatedKeys(child);
  }
}

/** Describes the first repetition in valid JSON, or returns null. */
export function repeatedKeyFault(json: string): string | null {
  const [key] = repeatedKeys(parseTree(json)!);
  if (key === undefined) return null;
  return `line ${json.slice(0, key.offset).split("\n").length}: ${JSON.stringify(key.value)} is set twice`;
}
