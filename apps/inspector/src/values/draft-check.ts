/** Checks a draft with the hub's own validator, so both give the same verdict. */

import { nodeAt, pointerOf, treeOf } from "@copse/analysis/json-text";
import { compileSchema, finished, sentenceOf, violationIn } from "@copse/schemas";
import type { ValueSchema } from "../model/policies.ts";

const signs = { "<": "below", "<=": "at most", ">": "above", ">=": "at least" } as const;

const formatNames: ReadonlyMap<unknown, string> = new Map([
  ["email", "an email address"],
  ["uuid", "a UUID"],
  ["date", "a date, such as 2027-03-01"],
  ["date-time", "a date and time, such as 2027-03-01T12:00:00Z"],
  ["ipv4", "an IPv4 address"],
  ["ipv6", "an IPv6 address"],
]);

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
  const plainProblems = problemsOfFormats(whole);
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
      problem:
        bound === undefined
          ? (plainProblems.get(problem) ?? problem)
          : `must be ${signs[bound.sign]} ${bound.limit}`,
      from: node.parent?.type === "property" ? node.parent.offset : node.offset,
      // Of an object or array, only the first line is marked.
      to: node.offset + (node.children === undefined ? node.length : 1),
    };
  };
}

/** zod writes a format beside a pattern that nobody can read. By the validator's words for it. */
function problemsOfFormats(schema: object): ReadonlyMap<string, string> {
  const problems = new Map<string, string>();
  JSON.stringify(schema, (_, part) => {
    const name = formatNames.get(part?.format);
    if (name !== undefined && typeof part.pattern === "string")
      problems.set(`must match pattern "${part.pattern}"`, `must be ${name}`);
    return part;
  });
  return problems;
}
