/** Checks a draft with the hub's own validator, so both give the same verdict. */
import { compileSchema, finished, sentenceOf, violationIn } from "@copse/schemas";
import type { ValueSchema } from "../model/policies.ts";
import { nodeAt, pointerOf, treeOf } from "./json-text.ts";

const signs = { "<": "below", "<=": "at most", ">": "above", ">=": "at least" } as const;

export interface DraftViolation {
  /** As the hub would report it: the pointer, then the problem. */
  readonly message: string;
  readonly pointer: string;
  /** In words, without the pointer. */
  readonly problem: string;
  /** In the text, in UTF-16 units. */
  readonly from: number;
  readonly to: number;
}

/** Returns null if the text is valid, or can't be judged here. */
export type DraftCheck = (text: string) => DraftViolation | null;

export function checkFor(schema: ValueSchema): DraftCheck {
  const whole = typeof schema === "boolean" ? { allOf: [schema] } : schema;
  const compiled = finished(compileSchema(whole));
  if (typeof compiled === "string") return () => null;
  return (text) => {
    const root = treeOf(text);
    if (root === null) return null;
    const violation = finished(violationIn(compiled, JSON.parse(text), { steps: 0 }));
    if (violation === null) return null;
    const { place, problem, bound } = violation;
    const node = nodeAt(root, place) ?? root;
    return {
      message: sentenceOf(violation),
      pointer: pointerOf(place),
      problem: bound === undefined ? problem : `must be ${signs[bound.sign]} ${bound.limit}`,
      from: node.parent?.type === "property" ? node.parent.offset : node.offset,
      // Of an object or array, only the first line is marked.
      to: node.offset + (node.children === undefined ? node.length : 1),
    };
  };
}
