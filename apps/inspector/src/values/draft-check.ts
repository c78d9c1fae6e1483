/** Checks a draft with the hub's own validator, so both give the same verdict. */

import { nodeAt, pointerOf, treeOf } from "@copse/analysis/json-text";
import { compileSchema, finished, sentenceOf, violationIn } from "@copse/schemas";
import type { ValueSchema } from "../model/policies.ts";

const signs = { "<": "below", "<=": "at most", ">": "above", ">=": "at least" } as const;

const unionProblem = /^must match (a|exactly one) schema in \w+$/;

const formatNames: ReadonlyMap<unknown, string> = new Map([
  ["email", "an email address"],
  ["uuid", "a UUID"],
  ["date", "a date, such as 2027-03-01"],
  ["date-time", "a date and time, such as 2027-03-01T12:00:00Z"],
  ["ipv4", "an IPv4 address"],
  ["ipv6", "an IPv6 address"],
  ["cidrv4", "a range of IPv4 addresses, such as 10.0.0.0/8"],
  ["cidrv6", "a range of IPv6 addresses, such as 2001:db8::/32"],
  ["hostname", "a host name, such as shop.example.com"],
  ["e164", "a phone number with its country code, such as +14155550123"],
  ["time", "a time, such as 12:00:00"],
  ["duration", "a duration, such as PT15M"],
  ["base64", "Base64"],
]);

export interface DraftViolation {
  /** The pointer, then the problem. */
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
  const plainProblems = problemsOfPatterns(whole);
  const withoutUnions = finished(compileSchema(withNullsAsConditions(whole)));
  return (text) => {
    const root = treeOf(text);
    if (root === null) return null;
    const violation = finished(violationIn(compiled, JSON.parse(text), { steps: 0 }));
    if (violation === null) return null;
    const closer =
      unionProblem.test(violation.problem) && typeof withoutUnions !== "string"
        ? finished(violationIn(withoutUnions, JSON.parse(text), { steps: 0 }))
        : null;
    const { place, problem, bound } = closer ?? violation;
    const node = nodeAt(root, place) ?? root;
    const words =
      bound === undefined
        ? inWords(problem, plainProblems)
        : `must be ${signs[bound.sign]} ${bound.limit}`;
    return {
      message: sentenceOf({ place, problem: bound === undefined ? words : problem }),
      pointer: pointerOf(place),
      problem: words,
      from: node.parent?.type === "property" ? node.parent.offset : node.offset,
      // Of an object or array, only the first line is marked.
      to: node.offset + (node.children === undefined ? node.length : 1),
    };
  };
}

function inWords(problem: string, plainProblems: ReadonlyMap<string, string>): string {
  return problem
    .replace(unionProblem, "must have one of the allowed forms")
    .replace(
      /must match pattern .*/s,
      (raw) => plainProblems.get(raw) ?? "must have the required format",
    );
}

/** The validator can't say which branch of a union was meant, but beside null there is only one. */
function withNullsAsConditions(schema: object): object {
  return JSON.parse(JSON.stringify(schema), (_, part) => {
    if (!Array.isArray(part?.anyOf) || "if" in part) return part;
    const { anyOf, ...rest } = part as { anyOf: readonly { type?: unknown }[] };
    const others = anyOf.filter((one) => one?.type !== "null");
    return anyOf.length === 2 && others.length === 1
      ? { ...rest, if: { type: "null" }, else: others[0] }
      : part;
  });
}

/** Nobody can read a pattern, so it gets words where it has any. By the validator's message. */
function problemsOfPatterns(schema: object): ReadonlyMap<string, string> {
  const problems = new Map<string, string>();
  JSON.stringify(schema, (_, part) => {
    if (typeof part?.pattern !== "string") return part;
    const name = formatNames.get(part.format);
    const words = name === undefined ? literalOf(part.pattern) : `must be ${name}`;
    if (words !== null) problems.set(`must match pattern "${part.pattern}"`, words);
    return part;
  });
  return problems;
}

/** For the patterns of `startsWith`, `endsWith` and `includes`. */
function literalOf(pattern: string): string | null {
  const [, start, escaped, end] =
    /^(\^|\.\*)?((?:\\\W|[^\\^$.*+?()[\]{}|])+)(\$|\.\*)?$/.exec(pattern) ?? [];
  if (escaped === undefined) return null;
  const [isFirst, isLast] = [start === "^", end === "$"];
  const verb = isFirst ? (isLast ? "be" : "begin with") : isLast ? "end with" : "contain";
  return `must ${verb} “${escaped.replace(/\\(.)/gs, "$1")}”`;
}
