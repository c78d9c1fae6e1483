/** For each kind of setting: how its value is read from a file and a flag, and its JSON schema. */
import {
  defaultBudgets,
  defaultClassBudgets,
  defaultHandshakes,
  defaultLimits,
  type SettingKind,
} from "@copse/server";
import { durationPattern } from "@copse/server/duration";
import { collect, duration, integer, millisecondsOf } from "./flags.ts";
import {
  budgetMeanings,
  classMeanings,
  handshakeMeanings,
  limitMeanings,
} from "./limit-meanings.ts";

export interface KindRules {
  /** Completes "must be …". */
  readonly wanted: string;
  /** Returns undefined if the JSON value is of another kind. */
  readonly fromFile: (value: unknown) => unknown;
  /** Absent if the flag's text is the value. */
  readonly fromFlag?: (text: string, before: never) => unknown;
  readonly schema: object;
  /** The defaults inside an object; text if one depends on the machine. */
  readonly members?: Readonly<Record<string, number | string>>;
  readonly meanings?: Readonly<Record<string, string>>;
}

const heap = "an eighth of the heap, at least 64 MiB";
const heapPerAddress = "a quarter of the member's budget";
const sharesOfHeap: Partial<Record<keyof typeof defaultBudgets, string>> = {
  receivedBytes: heap,
  receivedBytesPerAddress: heapPerAddress,
  unsentBytes: heap,
  unsentBytesPerAddress: heapPerAddress,
  followedBytes: heap,
  followedBytesPerAddress: heapPerAddress,
  replyBytesPerAddress: heapPerAddress,
};

const integerSchema = { type: "integer", minimum: 1 };
const positiveSchema = { type: "number", exclusiveMinimum: 0 };
const durationSchema = { type: "string", pattern: durationPattern };

export const kindRules: Readonly<Record<SettingKind, KindRules>> = {
  text: {
    wanted: "text",
    fromFile: (value) => (isText(value) ? value : undefined),
    schema: { type: "string" },
  },
  numberOrWord: {
    wanted: "an integer or a string",
    fromFile: (value) => (isText(value) || Number.isSafeInteger(value) ? String(value) : undefined),
    schema: { type: ["string", "integer"] },
  },
  texts: {
    wanted: "an array of strings",
    fromFile: (value) => (Array.isArray(value) && value.every(isText) ? value : undefined),
    fromFlag: collect,
    schema: { type: "array", items: { type: "string" } },
  },
  flag: {
    wanted: "true or false",
    fromFile: (value) => (typeof value === "boolean" ? value : undefined),
    schema: { type: "boolean" },
  },
  number: {
    wanted: "a positive integer",
    fromFile: positiveInteger,
    fromFlag: integer,
    schema: integerSchema,
  },
  count: {
    wanted: "a positive integer, or 0",
    fromFile: (value) => (value === 0 ? 0 : positiveInteger(value)),
    fromFlag: integer,
    schema: { ...integerSchema, minimum: 0 },
  },
  duration: {
    wanted: "milliseconds, or a time such as 5s or 10m",
    fromFile: (value) => positiveInteger(isText(value) ? millisecondsOf(value) : value),
    fromFlag: duration,
    schema: { anyOf: [integerSchema, durationSchema] },
  },
  limits: numbers({ ...defaultLimits }, limitMeanings),
  handshakes: numbers({ ...defaultHandshakes }, handshakeMeanings),
  budgets: numbers({ ...defaultBudgets, ...sharesOfHeap }, budgetMeanings),
  classes: {
    wanted: "an object",
    fromFile: (value) => (isObject(value) ? withMilliseconds(value) : undefined),
    schema: objectSchema(Object.keys(defaultClassBudgets), () => numbersSchema(classMeanings)),
    meanings: classMeanings,
  },
};

function numbers(
  members: Readonly<Record<string, number | string>>,
  meanings: Readonly<Record<string, string>>,
): KindRules {
  const fromFile = (value: unknown): unknown => {
    if (!isObject(value)) return undefined;
    const read = withMilliseconds(value);
    return Object.values(read).every((one) => typeof one === "number" && one > 0)
      ? read
      : undefined;
  };
  const schema = numbersSchema(meanings);
  return { wanted: "an object of positive numbers", fromFile, schema, members, meanings };
}

/** Inside objects, the name says which numbers are times: "5s" becomes 5000. */
function withMilliseconds(object: object): Record<string, unknown> {
  const entries = Object.entries(object).map(([name, value]) => {
    if (isObject(value)) return [name, withMilliseconds(value)];
    return [name, isTime(name) && isText(value) ? (millisecondsOf(value) ?? value) : value];
  });
  return Object.fromEntries(entries);
}

function numbersSchema(meanings: Readonly<Record<string, string>>): object {
  return objectSchema(Object.keys(meanings), (name) => ({
    ...(isTime(name) ? { anyOf: [positiveSchema, durationSchema] } : positiveSchema),
    description: meanings[name],
  }));
}

function objectSchema(names: readonly string[], schemaOf: (name: string) => object): object {
  const properties = Object.fromEntries(names.map((name) => [name, schemaOf(name)]));
  return { type: "object", additionalProperties: false, properties };
}

function positiveInteger(value: unknown): unknown {
  return Number.isSafeInteger(value) && (value as number) > 0 ? value : undefined;
}

function isTime(name: string): boolean {
  return /Ms(Min|Max|Default)?$/.test(name);
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
