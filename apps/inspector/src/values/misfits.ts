/** Checks a draft with the hub's own validator, so both give the same verdict. */
import { jsonSchemas } from "@copse/replica/json-schemas";
import type { ValueSchema } from "../model/policies.ts";
import { entriesOf, pointerOf, treeOf } from "./json-text.ts";

const signs: Readonly<Record<string, string>> = {
  "<": "below",
  "<=": "at most",
  ">": "above",
  ">=": "at least",
};

export interface PlacedMisfit {
  /** As the hub would report it: the pointer, then the problem. */
  readonly message: string;
  readonly pointer: string;
  /** In words, without the pointer. */
  readonly problem: string;
  /** In the text, in UTF-16 units. */
  readonly from: number;
  readonly to: number;
}

/** Returns null if the text fits, or can't be judged here. */
export type DraftCheck = (text: string) => PlacedMisfit | null;

export function checkFor(schema: ValueSchema): DraftCheck {
  const check = jsonSchemas.compile(typeof schema === "boolean" ? { allOf: [schema] } : schema);
  if (typeof check === "string") return () => null;
  return (text) => {
    const root = treeOf(text);
    const message = root && check(JSON.parse(text));
    if (root === null || message === null) return null;
    // Keys may contain spaces, so only the value itself shows where the pointer ends.
    let [node, pointer] = [root, ""];
    for (;;) {
      const [found] = [...entriesOf(node)]
        .map(([key, child]) => [child, pointer + pointerOf([key])] as const)
        .filter(([, own]) => message.startsWith(own) && /[ /]/.test(message[own.length] ?? ""))
        .sort(([, one], [, other]) => other.length - one.length);
      if (found === undefined) break;
      [node, pointer] = found;
    }
    const problem = message
      .slice(pointer.length)
      .replace(/^(the value)? /, "")
      .replace(/^must be ([<>]=?) /, (_, sign: string) => `must be ${signs[sign]} `);
    const from = node.parent?.type === "property" ? node.parent.offset : node.offset;
    // Of an object or array, only the first line is marked.
    const to = node.offset + (node.children === undefined ? node.length : 1);
    return { message, pointer, problem, from, to };
  };
}
