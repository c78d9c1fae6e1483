/**
 * The keywords that judge a value without a subschema: its type, bounds and length.
 *
 * Validation messages are taken from Ajv (MIT): see THIRD-PARTY-NOTICES.md.
 */

import type { Keywords } from "./keywords.ts";
import { type Assertion, failure, isJsonObject, type NumberBound } from "./part.ts";
import type { SchemaEffort } from "./task.ts";

/** UTF-16 units of a string that are read in the time of one step. */
export const unitsPerStep = 32;
const stepsOfDivision = 32;

const types: ReadonlyMap<unknown, (value: unknown) => boolean> = new Map([
  ["array", Array.isArray],
  ["boolean", (value: unknown) => typeof value === "boolean"],
  ["integer", Number.isInteger],
  ["null", (value: unknown) => value === null],
  // JSON.parse turns 1e999 into Infinity, which no reader can use as the number that was meant.
  ["number", Number.isFinite],
  ["object", isJsonObject],
  ["string", (value: unknown) => typeof value === "string"],
]);

export function assertionsOf(keywords: Keywords): Assertion[] {
  return [
    typeOf(keywords),
    ...boundsOf(keywords, "maximum", "exclusiveMaximum", "<"),
    ...boundsOf(keywords, "minimum", "exclusiveMinimum", ">"),
    multipleOf(keywords),
    ...lengthsOf(keywords),
  ].filter((assertion) => assertion !== null);
}

function assertion(message: string, holds: Assertion["holds"]): Assertion {
  return { holds, failure: failure(message) };
}

function typeOf(keywords: Keywords): Assertion | null {
  const given = keywords.any("type");
  if (given === undefined) return null;
  const names = new Set<unknown>(Array.isArray(given) ? given : [given]);
  if (names.size === 0 || [...names].some((name) => !types.has(name)))
    throw keywords.fault("type", `must be one or more of ${[...types.keys()].join(", ")}`);
  const message = `must be ${[...names].join(",")}`;
  // OpenAPI 3.0 and Kubernetes write this in place of the type "null".
  if (keywords.any("nullable") === true) names.add("null");
  const tests = [...names].map((name) => types.get(name)!);
  return assertion(
    message,
    tests.length === 1 ? tests[0]! : (value) => tests.some((test) => test(value)),
  );
}

function boundsOf(
  keywords: Keywords,
  inclusive: string,
  exclusive: string,
  sign: "<" | ">",
): (Assertion | null)[] {
  const bound = (limit: number | undefined, mayEqual: boolean): Assertion | null => {
    if (limit === undefined) return null;
    const range: NumberBound = { sign: mayEqual ? `${sign}=` : sign, limit };
    return {
      holds: (value) =>
        typeof value !== "number" ||
        (value === limit ? mayEqual : value < limit === (sign === "<")),
      failure: { ...failure(`must be ${range.sign} ${limit}`), bound: range },
    };
  };
  // In draft-04, the second keyword is a switch for the first.
  const isExclusive = keywords.any(exclusive);
  return typeof isExclusive === "boolean"
    ? [bound(keywords.number(inclusive), !isExclusive)]
    : [bound(keywords.number(inclusive), true), bound(keywords.number(exclusive), false)];
}

function multipleOf(keywords: Keywords): Assertion | null {
  const divisor = keywords.number("multipleOf");
  if (divisor === undefined) return null;
  if (divisor <= 0) throw keywords.fault("multipleOf", "must be greater than 0");
  return assertion(
    `must be multiple of ${divisor}`,
    (value, effort) => typeof value !== "number" || isMultiple(value, divisor, effort),
  );
}

/** Divides the decimal numbers that the author wrote: in binary, 19.99 / 0.01 is no integer. */
function isMultiple(value: number, divisor: number, effort: SchemaEffort): boolean {
  if (Number.isSafeInteger(value) && Number.isSafeInteger(divisor)) return value % divisor === 0;
  if (!Number.isFinite(value)) return false;
  effort.steps += stepsOfDivision;
  const top = decimalOf(value);
  const bottom = decimalOf(divisor);
  const shift = BigInt(top.exponent - bottom.exponent);
  return shift >= 0n
    ? (top.digits * 10n ** shift) % bottom.digits === 0n
    : top.digits % (bottom.digits * 10n ** -shift) === 0n;
}

/** The number is `digits` × 10 ^ `exponent`. */
function decimalOf(number: number): { readonly digits: bigint; readonly exponent: number } {
  const [mantissa = "", exponent = ""] = number.toExponential().split("e");
  const [whole = "", fraction = ""] = mantissa.split(".");
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}

function lengthsOf(keywords: Keywords): (Assertion | null)[] {
  const bound = (
    keyword: string,
    units: string,
    lengthOf: (value: unknown, limit: number, effort: SchemaEffort) => number | null,
  ): Assertion | null => {
    const limit = keywords.count(keyword);
    if (limit === undefined) return null;
    const isMax = keyword.startsWith("max");
    const message = `must NOT have ${isMax ? "more" : "fewer"} than ${limit} ${units}`;
    return assertion(message, (value, effort) => {
      const length = lengthOf(value, limit, effort);
      return length === null || (isMax ? length <= limit : length >= limit);
    });
  };
  const itemsOf = (value: unknown): number | null => (Array.isArray(value) ? value.length : null);
  return [
    bound("maxLength", "characters", charactersOf),
    bound("minLength", "characters", charactersOf),
    bound("maxItems", "items", itemsOf),
    bound("minItems", "items", itemsOf),
  ];
}

/**
 * Counts code points, but only if the number of UTF-16 units could be on the limit's other side.
 */
function charactersOf(value: unknown, limit: number, effort: SchemaEffort): number | null {
  if (typeof value !== "string") return null;
  if (value.length < limit || value.length > 2 * limit) return value.length;
  effort.steps += value.length / unitsPerStep;
  let count = 0;
  for (let at = 0; at < value.length; at += value.codePointAt(at)! > 0xffff ? 2 : 1) count++;
  return count;
}
