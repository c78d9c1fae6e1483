/**
 * Checks the fields of peers' messages: their build may have errors. All functions throw an Error.
 */
import { type Configuration, type Payload, partsOf, payloadText } from "@copse/raft";

export type MessageHead = Readonly<Record<string, unknown>>;

export function decodeConfiguration(given: unknown): Configuration {
  const { voters, outgoing, learners, learnersNext, autoLeave } = record(given);
  const ids = (value: unknown): number[] => list(value).map(count);
  return {
    voters: ids(voters),
    outgoing: ids(outgoing),
    learners: ids(learners),
    learnersNext: ids(learnersNext),
    autoLeave: autoLeave === true,
  };
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= countMax;
}

/** Far more terms, indexes and numbers than a cluster ever reaches. */
const countMax = 2 ** 50;

export function count(value: unknown): number {
  if (!isCount(value)) throw new Error("a peer's message holds a number that is not a valid count");
  return value;
}

/** An import or a restore may begin far above any count. */
export function decodeZxid(value: unknown): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0)
    throw new Error("a peer's message holds a number that is not a valid zxid");
  return value as number;
}

export function text(value: unknown): string {
  if (typeof value !== "string")
    throw new Error("a peer's message holds a value that is not a string");
  return value;
}

export function list(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new Error("a peer's message holds a value that is not an array");
  return value;
}

export function record(value: unknown): MessageHead {
  if (typeof value !== "object" || value === null)
    throw new Error("a peer's message holds a value that is not an object");
  return value as MessageHead;
}

export type NextLines = (count: number) => Payload[];

/** Parts are of use only if some are values. */
export function plainPayload(line: Payload): Payload {
  return partsOf(line).length === 1 ? payloadText(line) : line;
}
